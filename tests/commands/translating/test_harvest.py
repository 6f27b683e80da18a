"""Pages become proposals that a translator confirms, alone or in bulk; nothing that is confirmed is touched."""

import json
from pathlib import Path

import polib
import pytest
from apiglot.commands.publishing.building import create_indexer
from apiglot.files.plan import read_tree
from apiglot.indexes.records import encode_indexes
from apiglot.workspace.documents import build_document
from apiglot.workspace.state import ProjectState

from tests.commands.projects import copied
from tests.harvest.lanterns import PACKAGE, new_layout, openapi
from tests.support.command_line import Apiglot

KEEPER = "Keeper fills the lantern."
PAGE = new_layout(
    ("keeper", "Keeper наповнює ліхтар."), ("weight", "Weight — це грами."), lead="LanternSpec — це опис."
)


@pytest.fixture(scope="module")
def lantern_project(apiglot: Apiglot, tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("lanterns") / "project"
    assert 0 == apiglot("init", folder, "--locales", "en,uk,ru").exit_code
    (folder / "harbour.json").write_bytes(openapi().data)
    for words in (("import", folder / "harbour.json"), ("update",)):
        assert 0 == apiglot("--project", folder, *words).exit_code
    return folder


@pytest.fixture
def lanterns(lantern_project: Path, tmp_path: Path) -> Path:
    """A project about lanterns, without translations, and beside it a folder of pages."""
    (tmp_path / "pages").mkdir()
    (tmp_path / "pages" / "lantern-v1.md").write_text(PAGE, encoding="utf-8")
    return copied(lantern_project, tmp_path)


def catalog(project: Path, locale: str = "uk") -> Path:
    return project / "locales" / locale / "LC_MESSAGES" / "harbour.po"


def entry(project: Path, msgid: str, locale: str = "uk") -> polib.POEntry:
    found = polib.pofile(str(catalog(project, locale))).find(msgid)
    assert found is not None
    return found


def confirmed(project: Path, msgid: str, msgstr: str) -> None:
    file = polib.pofile(str(catalog(project)), wrapwidth=0)
    found = file.find(msgid)
    assert found is not None
    found.msgstr, found.flags = msgstr, []
    file.save()


def test_a_translation_comes_as_fuzzy_with_its_page(lanterns: Path, apiglot: Apiglot):
    done = apiglot("--project", lanterns, "harvest", "--locale", "uk", lanterns.parent / "pages")
    found = entry(lanterns, KEEPER)

    assert 0 == done.exit_code
    assert ("Keeper наповнює ліхтар.", True) == (found.msgstr, found.fuzzy)
    assert "Proposed from lantern-v1.md as a draft." == found.tcomment.splitlines()[0].partition(" [")[0]


def test_a_doubtful_text_is_fuzzy_and_never_accepted_in_bulk(lanterns: Path, apiglot: Apiglot):
    apiglot("--project", lanterns, "harvest", "--locale", "uk", lanterns.parent / "pages")
    apiglot("--project", lanterns, "update", "--accept", "harbour", "--unverified")
    found = entry(lanterns, "Weight is given in grams.")

    assert ("Weight — це грами.", True) == (found.msgstr, found.fuzzy)
    assert "\nDoubtful: the page " in found.tcomment


def test_proposals_are_counted_as_fuzzy_and_shown_on_no_page(lanterns: Path, apiglot: Apiglot):
    apiglot("--project", lanterns, "harvest", "--locale", "uk", lanterns.parent / "pages")
    apiglot("--project", lanterns, "generate")
    told = json.loads(apiglot("--project", lanterns, "stats", "--format", "json").stdout)["locales"][0]

    assert 3 == told["total"]["fuzzy"]
    assert not [name for name, data in read_tree(lanterns, "docs/uk").items() if "наповнює".encode() in data]


@pytest.mark.parametrize("proposals", [True, False])
def test_only_a_live_preview_gets_proposals(lanterns: Path, apiglot: Apiglot, proposals: bool):  # noqa: FBT001
    apiglot("--project", lanterns, "harvest", "--locale", "uk", lanterns.parent / "pages")
    project = ProjectState(lanterns)
    indexes = create_indexer(project, build_document(project, "uk"), suggestions=proposals).index_all()

    assert proposals == ("Keeper наповнює ліхтар.".encode() in encode_indexes(indexes))


def test_harvesting_twice_changes_nothing(lanterns: Path, apiglot: Apiglot):
    words = ("--project", lanterns, "harvest", "--locale", "uk", "--format", "json", lanterns.parent / "pages")
    first = apiglot(*words).stdout
    standing = read_tree(lanterns, "locales")

    assert first == apiglot(*words).stdout
    assert standing == read_tree(lanterns, "locales")
    apiglot("--project", lanterns, "update")
    assert standing == read_tree(lanterns, "locales")


def test_a_confirmed_translation_is_never_touched(lanterns: Path, apiglot: Apiglot):
    confirmed(lanterns, KEEPER, "Доглядач наповнює ліхтар.")
    done = apiglot("--project", lanterns, "harvest", "--locale", "uk", "--format", "json", lanterns.parent / "pages")
    found = entry(lanterns, KEEPER)

    assert ("Доглядач наповнює ліхтар.", False) == (found.msgstr, found.fuzzy)
    assert "Also translated as: Keeper наповнює ліхтар." == found.tcomment
    assert 1 == json.loads(done.stdout)["summary"]["kept"]


@pytest.mark.parametrize("source", ["lantern-v1.md", "lantern-*", "harbour", "locales/uk/LC_MESSAGES/harbour.po"])
def test_reviewed_proposals_are_confirmed_in_bulk(lanterns: Path, apiglot: Apiglot, source: str):
    other = lanterns.parent / "other.md"
    other.write_text(new_layout(("names", "Names має `lanternNames`. '*' — усі.")), encoding="utf-8")
    apiglot("--project", lanterns, "harvest", "--locale", "uk", lanterns.parent / "pages", other)
    done = apiglot("--project", lanterns, "update", "--accept", source, "--unverified")
    found = entry(lanterns, KEEPER)

    assert ("Keeper наповнює ліхтар.", False, "") == (found.msgstr, found.fuzzy, found.tcomment)
    assert (
        source.startswith("lantern") == entry(lanterns, "Names are what `lanternNames` has. '*' is all of them.").fuzzy
    )
    assert f"{2 if source.startswith('lantern') else 3} messages accepted" in done.stderr


def test_accepting_leaves_fuzzy_texts_of_translators_alone(lanterns: Path, apiglot: Apiglot):
    confirmed(lanterns, KEEPER, "Доглядач наповнює ліхтар.")
    model = next(path for path in (lanterns / "model").rglob("*.yaml") if KEEPER in path.read_text(encoding="utf-8"))
    model.write_text(model.read_text(encoding="utf-8").replace(KEEPER, "Keeper lights the lantern."), encoding="utf-8")
    apiglot("--project", lanterns, "update")
    apiglot("--project", lanterns, "update", "--accept", "harbour")

    assert entry(lanterns, "Keeper lights the lantern.").fuzzy


def test_proposals_for_another_english_are_not_accepted(lanterns: Path, apiglot: Apiglot):
    page = new_layout(("keeper", "<!-- Keeper trims the wick. -->Keeper підрізає ґніт."))
    (lanterns.parent / "pages" / "lantern-v1.md").write_text(page, encoding="utf-8")
    apiglot("--project", lanterns, "harvest", "--locale", "uk", lanterns.parent / "pages")
    apiglot("--project", lanterns, "update", "--accept", "harbour")
    found = entry(lanterns, KEEPER)

    assert (True, "Keeper trims the wick.") == (found.fuzzy, found.previous_msgid)


def test_shipped_proposals_with_the_same_english_are_accepted_too(lanterns: Path, apiglot: Apiglot):
    text = "A list of {kind} objects."
    before = polib.pofile(str(lanterns / "locales/uk/LC_MESSAGES/common.po"))
    apiglot("--project", lanterns, "update", "--proposals", "--accept", "common")
    after = polib.pofile(str(lanterns / "locales/uk/LC_MESSAGES/common.po"))

    assert text not in {each.msgid for each in before.translated_entries()}
    assert [] == [each.msgid for each in after if each.fuzzy and each.previous_msgid in {None, each.msgid}]


def test_a_language_that_does_not_ship_works_like_any_other(lanterns: Path, apiglot: Apiglot):
    page = new_layout(("keeper", "Keeper наполняет фонарь."))
    (lanterns.parent / "pages" / "lantern-v1.md").write_text(page, encoding="utf-8")
    apiglot("--project", lanterns, "harvest", "--locale", "ru", lanterns.parent / "pages")

    assert "Keeper наполняет фонарь." == entry(lanterns, KEEPER, "ru").msgstr


@pytest.mark.parametrize(("least", "code"), [(22, 0), (23, 1)])
def test_a_share_that_is_missed_fails_the_run(lanterns: Path, apiglot: Apiglot, least: int, code: int):
    pages = lanterns.parent / "pages"
    done = apiglot("--quiet", "--project", lanterns, "harvest", "--locale", "uk", "--fail-under", least, pages)

    assert code == done.exit_code
    assert bool(code) == ("below --fail-under" in done.stderr)


def test_the_report_says_what_became_of_each_text(lanterns: Path, apiglot: Apiglot):
    page = lanterns.parent / "pages" / "lantern-v1.md"
    done = apiglot("--project", lanterns, "harvest", "--locale", "uk", "--format", "json", page)
    told = json.loads(done.stdout)
    (keeper,) = (text for text in told["pages"][0]["texts"] if text["label"] == "LanternSpec.keeper")

    assert {"schema_version": 1, "locale": "uk"} == {name: told[name] for name in ("schema_version", "locale")}
    assert {
        "texts": 3,
        "taken": 2,
        "kept": 0,
        "doubtful": 1,
        "orphan": 0,
        "english": 0,
        "missing": 6,
        "expected": 9,
        "unverified": 2,
        "percent": 22,
    } == told["summary"]
    assert {
        "label": "LanternSpec.keeper",
        "path": f"{PACKAGE}.LanternSpec/keeper",
        "state": "taken",
        "why": "",
        "verified": False,
        "messages": [KEEPER],
    } == keeper


def test_the_guide_shows_the_report_as_it_is(lanterns: Path, apiglot: Apiglot, root: Path):
    told = json.loads(
        apiglot(
            "--project", lanterns, "harvest", "--locale", "uk", "--format", "json", lanterns.parent / "pages"
        ).stdout
    )
    for locale in ("en", "uk", "ko"):
        guide = (root / "docs" / locale / "guides" / "harvesting.md").read_text(encoding="utf-8")
        shown = json.loads(guide.partition("```json\n")[2].partition("```")[0])

        assert told.keys() == shown.keys()
        assert told["summary"].keys() == shown["summary"].keys()
        assert told["pages"][0].keys() == shown["pages"][0].keys()
        assert told["pages"][0]["texts"][0].keys() == shown["pages"][0]["texts"][0].keys()


def test_a_page_in_another_encoding_is_read_and_reported_in_one_line(lanterns: Path, apiglot: Apiglot):
    (lanterns.parent / "pages" / "lantern-v1.md").write_bytes(PAGE.replace("—", "-").encode("cp1251"))
    done = apiglot("--project", lanterns, "harvest", "--locale", "uk", lanterns.parent / "pages")

    assert "Keeper наповнює ліхтар." == entry(lanterns, KEEPER).msgstr
    assert 1 == done.stdout.count("is not UTF-8; read as ")


def test_what_is_no_text_is_reported_in_one_line(lanterns: Path, apiglot: Apiglot):
    (lanterns.parent / "pages" / "lantern-v1.md").write_bytes(bytes(range(256)) * 40)
    done = apiglot("--project", lanterns, "harvest", "--locale", "uk", lanterns.parent / "pages")

    assert 0 == done.exit_code
    assert 1 == done.stdout.count("lantern-v1.md: ")


def test_a_page_that_is_not_there_and_a_strange_locale_are_reported(lanterns: Path, apiglot: Apiglot):
    page = apiglot("--project", lanterns, "harvest", "--locale", "uk", lanterns / "none.md")
    locale = apiglot("--project", lanterns, "harvest", "--locale", "de", lanterns.parent / "pages")

    assert [3, 3] == [page.exit_code, locale.exit_code]
    assert "none.md: does not exist; pass a page or a folder of pages" in page.stderr
    assert "apiglot.yml: 'de' is not a translated locale; add it to `locales`" in locale.stderr
