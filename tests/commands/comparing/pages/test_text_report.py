"""The text report says each change once. Its whole output is pinned, so that a new line is a decision."""

import re
import shutil
from pathlib import Path

import pytest
from apiglot.changes.pages import PageChange, PageDiff, PassageChange, PassagePosition
from apiglot.changes.reports.content import Report
from apiglot.changes.reports.page_summary import to_runs
from apiglot.changes.reports.text import render_text, strip_styles

from tests.commands.comparing.pages.lamps import commit, git, override, regenerate, run, substitute, translate, write

KIND = """\
group: {group}.example.com
version: v1
kind: {kind}
plural: {plural}
scope: Cluster
operations:
- {{id: list{kind}, method: GET, path: /apis/{group}.example.com/v1/{plural}, action: list, parameters: [district]}}
definitions:
- name: {group}.v1.{kind}
  description: One of the town's {plural}.
  fields:
  - {{name: name, type: string, description: The name on the sign.}}
"""
DISTRICT = "Returns the objects of one `district`."


def add_kind(project: Path, group: str, kind: str) -> None:
    text = KIND.format(group=group, kind=kind, plural=f"{kind.lower()}s")
    write(project, f"model/{group}/{kind.lower()}-v1.yaml", text)


@pytest.fixture(scope="module")
def committed_town(tmp_path_factory: pytest.TempPathFactory) -> Path:
    project = tmp_path_factory.mktemp("town")
    run(project, "init", project, "--locales", "en,uk,ko")
    parameter = f"{{key: district, name: district, in: query, type: string, description: '{DISTRICT}'}}"
    write(project, "model/parameters.yaml", f"parameters: [{parameter}]\n")
    add_kind(project, "roads", "Street")
    add_kind(project, "roads", "Bridge")
    regenerate(project)
    translate(project, "uk", DISTRICT, "Повертає обʼєкти одного `district`.")
    translate(project, "uk", "The name on the sign.", "Назва на табличці.")
    translate(project, "ko", DISTRICT, "한 `district`의 오브젝트를 반환한다.")
    regenerate(project)
    git(project, "init", "-q", "-b", "main")
    commit(project)
    return project


@pytest.fixture
def town(committed_town: Path, tmp_path: Path) -> Path:
    return Path(shutil.copytree(committed_town, tmp_path / "town"))


def diff(project: Path) -> str:
    """Return the output, with N for each line number in a PO file."""
    return re.sub(r"\.po:\d+", ".po:N", run(project, "diff", "HEAD").output)


def reword_parameter(project: Path) -> None:
    substitute(project, "model/parameters.yaml", "Returns the objects", "Lists the objects")
    regenerate(project)


@pytest.mark.slow
def test_an_idle_run(town: Path):
    assert diff(town) == "Passed: no errors\n\nHEAD to the working tree: no changes\n"


@pytest.mark.slow
def test_a_reworded_parameter(town: Path):
    reword_parameter(town)

    assert (
        diff(town)
        == """\
Passed: no errors

Operations
  note    The description of query district changed; in GET /apis/roads.example.com/v1/bridges, \
GET /apis/roads.example.com/v1/streets  [description-changed 2c9e2651650a] model/parameters.yaml:1

Pages
  en, uk, ko: 1 page changed in each

Changed passages
  en district  (API; a partial on 1 page)
    [-Returns-]{+Lists+} the objects of one district.

Translations
  uk: 1 outdated, 1 (6 words) to translate
  ko: 1 outdated, 1 (6 words) to translate
  outdated uk query parameter district (string)  (locales/uk/LC_MESSAGES/common.po:N)
           uk: [-Повертає обʼєкти одного `district`.-]
  outdated ko query parameter district (string)  (locales/ko/LC_MESSAGES/common.po:N)
           ko: [-한 `district`의 오브젝트를 반환한다.-]

HEAD to the working tree: 1 note; 3 pages changed; 2 translations outdated
"""
    )


@pytest.mark.slow
def test_a_new_group(town: Path):
    add_kind(town, "parks", "Fountain")
    regenerate(town)

    assert (
        diff(town)
        == """\
Passed: no errors

group parks.example.com
  info    The group parks.example.com is new: Fountain  [group-added e28da87151a0]

Pages
  en, uk, ko: 2 pages changed, 2 added in each
  added    Fountain v1  en/reference/parks/fountain-v1/  (en, uk, ko; API)
  added    Parks  en/reference/parks/  (en, uk, ko; API)

Changed passages
  en API groups: Parks  (API)
    {+Parks parks.example.com ¶ Fountain+}
  en API reference: Kinds  (API)
    {+Fountain parks.example.com/v1 One of the town's fountains.+}

Translations
  uk: 2 (6 words) to translate
  ko: 2 (6 words) to translate

HEAD to the working tree: 1 info; 6 pages changed, 6 added
"""
    )


@pytest.mark.slow
def test_a_translation_has_its_english_whether_or_not_that_changed(town: Path):
    reword_parameter(town)
    translate(town, "ko", "Lists the objects", "한 `district`의 오브젝트를 나열한다.")
    translate(town, "uk", "The name on the sign.", "Напис на табличці.")
    regenerate(town)

    report = diff(town)

    assert " en: [-Returns-]{+Lists+} the objects of one `district`.\n           ko: " in report
    assert " en: The name on the sign.\n           uk: [-Назва-]{+Напис+} на табличці.\n" in report
    assert "  uk Bridge v1: Поля > name  (translation; the same edit on 2 pages)  see Translations\n" in report
    assert (1, 1) == (report.count("나열한다"), report.count("Напис"))


@pytest.mark.slow
def test_a_footer_is_shown_again_only_where_its_words_differ(town: Path):
    footer = "{{ 'Call us.' if _('Fields') == '필드' else 'Ask us.' }}\n\n{% block footer %}"
    override(town, "resource.md.j2", "{% block footer %}", footer)

    assert (
        diff(town).partition("Changed passages\n")[2].partition("\n\n")[0]
        == """\
  en Bridge v1  (template; the same edit on 2 pages)
    {+Ask us.+}
  ko Bridge v1  (template; the same edit on 2 pages)
    {+Call us.+}"""
    )


@pytest.mark.slow
def test_another_text_with_the_same_edit_is_quoted(town: Path):
    substitute(town, "model/parameters.yaml", "Returns the", "Returns each")
    substitute(town, "model/roads/street-v1.yaml", "on the sign", "on each sign")
    substitute(town, "model/roads/bridge-v1.yaml", "of the town", "of each town")
    regenerate(town)

    report = diff(town)

    assert "One of [-the-]{+each+} town's bridges." in report
    assert "+ One of each town's bridges." not in report
    assert "          - The name on the sign.\n          + The name on each sign.\n" in report


@pytest.mark.slow
def test_the_translation_of_a_new_footer_is_shown_once(town: Path):
    override(town, "resource.md.j2", "{% block footer %}", "{{ _('Ask us.') }}\n\n{% block footer %}")
    regenerate(town)
    translate(town, "uk", "Ask us.", "Питайте нас.")
    regenerate(town)

    assert diff(town).count("Питайте нас.") == 1


def page(name: str, state: str, causes: tuple = ("api",), **more: str) -> PageChange:
    return PageChange(
        locale="en", src_uri=name, url=f"en/{name}/", title=name.title(), state=state, causes=causes, **more
    )


def passage(name: str, before: str, after: str, causes: tuple = ("api",)) -> PassageChange:
    places = (PassagePosition(src_uri=name),)
    return PassageChange(locale="en", before=to_runs(before), after=to_runs(after), causes=causes, places=places)


def render(**attributes: object) -> list[str]:
    report = Report(base="old", revision="new", pages=PageDiff(locales=("en",), **attributes))
    return [strip_styles(line) for line in render_text(report)]


def test_only_a_page_whose_passage_has_a_cause_goes_unnamed():
    added = [page(f"new{number}", "added") for number in range(12)]
    pages = (page("edited", "changed"), page("odd", "changed", ()), page("silent", "changed"), *added)
    pages += (page("bold", "restyled", ("template",)), page("old", "removed", redirect="en/new0/"))

    lines = render(pages=pages, passages=(passage("edited", "a", "b"), passage("odd", "c", "d", ())))

    assert lines[lines.index("Pages") + 2 : lines.index("Changed passages") - 1] == [
        "  removed  Old  en/old/  (API; redirects to en/new0/)",
        *(f"  added    New{number}  en/new{number}/  (API)" for number in range(12)),
        "  changed  Odd  en/odd/  (cause unknown)",
        "  changed  Silent  en/silent/  (API)",
        "  restyled Bold  en/bold/  (template)",
    ]


def test_a_notice_is_left_out_of_the_passage_that_it_adjoins():
    passages = (passage("lamp", "A lamp.\n90% done.", "A light.\n80% done."), passage("lamp", "", "80% done."))

    lines = render(
        pages=(page("lamp", "changed"),), passages=passages, coverage_notices=frozenset({"90% done.", "80% done."})
    )

    assert lines[lines.index("Changed passages") + 1 : -2] == ["  en Lamp  (API)", "    A [-lamp-]{+light+}."]


def list_named_pages(lines: list[str]) -> list[str]:
    section = lines[lines.index("Pages") + 2 :]
    return section[: section.index("")]


@pytest.mark.parametrize("has_footer", [False, True])
def test_a_page_past_the_tenth_passage_is_named(has_footer):
    passages = [passage("barn", "Opens.", f"Opens gate {number}.") for number in range(9 if has_footer else 10)]
    passages.append(passage("silo", "See silos.", "See slios."))
    if has_footer:  # This passage is printed, but under the name of the first page.
        passages += [passage(name, "", "Ask us.", ("template",)) for name in ("barn", "silo")]

    lines = render(pages=(page("barn", "changed"), page("silo", "changed")), passages=tuple(passages))

    assert list_named_pages(lines) == ["  changed  Silo  en/silo/  (API)"]


@pytest.mark.parametrize("state", ["added", "removed", "changed", "restyled"])
def test_the_pages_of_a_state_stop_at_twenty_unless_their_cause_is_unknown(state: str):
    known = [page(f"shed{number}", state) for number in range(23)]
    unknown = [page(f"odd{number}", state, ()) for number in range(22)]

    *named, rest = list_named_pages(render(pages=(*known, *unknown)))

    assert [line.split()[1] for line in named] == [each.title for each in (*known[:20], *unknown)]
    assert rest == "  and 3 more in the HTML report (`--format html`)"


def test_each_state_has_its_own_twenty_pages_and_count():
    pages = [page(f"{state}{number}", state) for state in ("added", "removed") for number in range(21)]

    lines = list_named_pages(render(pages=tuple(pages)))

    assert [line.split()[0] for line in lines] == [*["removed"] * 20, "and", *["added"] * 20, "and"]


@pytest.mark.slow
def test_a_new_language_names_twenty_pages(town: Path):
    for number in range(25):
        add_kind(town, "parks", f"Park{number}")
    regenerate(town)
    commit(town)
    substitute(town, "apiglot.yml", "uk, ko]", "uk, ko, de]")

    assert diff(town).count("\n  added ") == 20


@pytest.mark.slow
@pytest.mark.parametrize("is_removed", [False, True])
def test_a_long_edit_keeps_its_middle(town: Path, is_removed):
    short = "One of the town's bridges."
    long = f"{short} It opens{' and closes' * 19}. Never stop on it. The lights show how long the next ship will take."
    substitute(town, "model/roads/bridge-v1.yaml", short, long)
    if is_removed:
        regenerate(town)
        commit(town)
        substitute(town, "model/roads/bridge-v1.yaml", long, short)
    regenerate(town)

    assert "Never stop on it." in diff(town)


@pytest.mark.slow
def test_the_eleventh_correction_is_in_the_text_and_in_the_comment(town: Path):
    gates = range(10, 20)
    fields = "".join(f"  - {{name: gate{gate}, type: string, description: Opens gate {gate}.}}\n" for gate in gates)
    substitute(town, "model/roads/bridge-v1.yaml", "  fields:\n", f"  fields:\n{fields}")
    regenerate(town)
    for word in ("двері", "браму"):
        commit(town)
        for gate in gates:
            translate(town, "uk", f"Opens gate {gate}.", f"Відчиняє {word} {gate}.")
        regenerate(town)
    translate(town, "ko", DISTRICT, "한 `district`의 오브젝트를 삭제한다.")
    regenerate(town)

    comment = run(town, "diff", "HEAD", "--format", "markdown").output

    assert "{+삭제한다+}" in diff(town)
    assert "<ins>삭제한다</ins>" in comment.partition("<details><summary>More translations: 1</summary>")[2]
    assert "<summary>Translations: 10 of 11</summary>" in comment
    assert "more in the HTML report" not in comment
