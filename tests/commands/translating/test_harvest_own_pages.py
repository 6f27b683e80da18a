"""`harvest` moves the translated files of a site's own pages into own_pages.po."""

import json
import shutil

import lxml.html
import pytest

from tests.i18n.guides import FEES, UKRAINIAN, make_guides, read_blocks, translate_text, write_translation
from tests.i18n.projects import configure, edit_entry, po_file, run
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git
from tests.support.small_sources import snapshot, write

FILE = "docs/uk/guides/fees.md"
TRANSLATED = translate_text(FEES)
RETRY, WAITS, CALL = "You can safely retry a payment.", "A parcel waits for 3 days.", "Call the desk."


@pytest.fixture(scope="module")
def pristine(tmp_path_factory):
    return make_guides(tmp_path_factory.mktemp("own-pages"))


@pytest.fixture
def project(pristine, tmp_path):
    project = shutil.copytree(pristine, tmp_path / "project")
    write_translation(project, TRANSLATED)
    return project


def harvest(project, *words, path="docs/uk/guides"):
    """Return the report of each file."""
    result = run_apiglot("harvest", "--locale", "uk", "--format", "json", path, *words, cwd=project)
    return {page["page"]: page for page in json.loads(result.stdout)["pages"]}


def write_pair(project, english, ukrainian, name="fees.md"):
    write(project, {f"docs/en/guides/{name}": english})
    write_translation(project, ukrainian, name)


def list_states(project):
    return {msgid: entry.state for msgid, entry in read_blocks(project).items()}


def test_a_whole_file_is_approved_and_stays(project):
    files = snapshot(project / "docs")

    output = run_apiglot("harvest", "--locale", "uk", "docs/uk/guides", "--accept", cwd=project).output

    assert f"{FILE}: whole, so you can delete it; 2 headings will get the anchor of the original\n" in output
    assert {msgid: entry.msgstr for msgid, entry in read_blocks(project).items() if entry.translated} == UKRAINIAN
    assert snapshot(project / "docs") == files
    run(project, "check", "--only", "catalogs")


@pytest.mark.slow
def test_the_page_is_the_same_without_a_whole_file(project):
    extra = "\n!!! note\n\n    Keep it.\n\n| Size | Coins |\n|---|--:|\n| Small | 1 |\n\n```sh\npay --now\n```\n"
    translated = (
        extra.replace("note", 'note "Примітка"').replace("Keep it", "Збережіть її").replace("---|", " ------ |")
    )
    translated = translated.replace("Size", "Розмір").replace("Coins", "Монети").replace("Small", "Малий")
    anchored = TRANSLATED.replace("Тарифи", "Тарифи { #fees }").replace("Повернення", "Повернення {#refunds}")
    write_pair(project, FEES + extra, anchored.replace("- ", "* ") + translated)

    def build():
        run(project, "build", "--locale", "uk", "--strict")
        (article,) = lxml.html.parse(project / "site/uk/guides/fees/index.html").xpath("//article")
        return article.text_content().split(), article.xpath(".//@id")

    assert harvest(project, "--accept")[FILE]["verdict"] == "whole, so you can delete it"
    with_file = build()
    (project / FILE).unlink()

    assert build() == with_file


def test_drafts_wait_in_the_catalog_while_the_file_exists(project):
    report = harvest(project)[FILE]
    run(project, "sync")

    assert (report["whole"], report["verdict"]) == (False, "taken, but not whole: 6 blocks to review")
    assert set(list_states(project).values()) == {"draft"}
    run(project, "check")

    run(project, "update", "--locale", "uk", "--accept", FILE)

    assert harvest(project)[FILE]["whole"]


def test_a_file_that_is_taken_off_the_list_keeps_its_translations_in_the_archive(project):
    harvest(project, "--accept")
    (project / "locales/uk/harvested-pages.txt").unlink()
    run(project, "sync")
    assert not po_file(project, "uk", "own_pages").exists() or not read_blocks(project)

    (project / FILE).unlink()
    run(project, "sync")

    assert set(list_states(project).values()) == {"translated"}


@pytest.mark.parametrize("options", [(), ("--accept",)], ids=["drafts", "accept"])
def test_a_second_harvest_changes_nothing(project, options):
    write_pair(
        project,
        "Linux\n\nFree\n\nFree\n\nIt is in English.\n",
        "Linux\n\nВільно\n\nДарма\n\nIt is in English.\n",
        "a.md",
    )
    write_pair(project, "Wait 3 days.\n\nPay now.\n", "Чекайте 4 дні.\n\nСплатіть зараз.\n", "b.md")
    write_pair(project, "Never pay twice.\n", "Сплачуйте двічі.\n", "c.md")
    first = harvest(project, *options)
    run(project, "sync")
    files = snapshot(project / "locales")

    second = harvest(project, *options)

    assert snapshot(project / "locales") == files
    assert [page["verdict"] for page in second.values()] == [page["verdict"] for page in first.values()]


@pytest.mark.parametrize(
    ("line", "problem"), [("title: ''", "it has no `translated_from`"), ("translated_from: v00000000", "git has no")]
)
def test_without_its_original_a_file_is_unverified_until_its_checksum_is_pasted(project, line, problem):
    write(project, {FILE: f"---\n{line}\n---\n{TRANSLATED}"})

    report = harvest(project, "--accept")[FILE]

    assert problem in report["verdict"]
    assert set(list_states(project).values()) == {"unverified"}
    write_translation(project, TRANSLATED)
    assert harvest(project, "--accept")[FILE]["whole"]


def test_a_file_that_is_behind_is_paired_with_the_original_in_git(project):
    git(project, "init")
    git(project, "add", "docs/en/guides")
    git(project, "commit", "-m", "Write the guide")
    english = FEES.replace("You can safely retry", "You can never retry").replace("- Show the receipt.\n", "")
    write(project, {"docs/en/guides/fees.md": english.replace("# Fees\n", "# Fees\n\nPrices include tax.\n")})

    report = harvest(project, "--accept")[FILE]

    entries = read_blocks(project)
    assert (entries["You can never retry a payment."].state, entries[WAITS].state) == ("outdated", "translated")
    assert entries["You can never retry a payment."].previous == RETRY
    assert report["missing"] == ["docs/en/guides/fees.md:3:1"]
    assert report["verdict"] == (
        "keep it, since it has text that was not taken: 1 block not taken (line 14), 1 block to review, "
        "1 block to translate, it is behind its original"
    )


def test_shifted_paragraphs_are_not_approved_and_follow_the_corrected_file(project):
    english = ["Bring a bag.", "The desk is by the door.", "Staff will help you. They carry heavy parcels to the car."]
    ukrainian = ["Візьміть сумку.", "Стійка біля дверей.", "Персонал допоможе вам.", "Він несе важкі посилки до авто."]
    write_pair(project, "\n\n".join(english), "{} {}\n\n{}\n\n{}".format(*ukrainian))

    assert "a check doubts line" in harvest(project, "--accept")[FILE]["verdict"]
    assert set(list_states(project).values()) <= {"unverified", "doubtful"}

    write_translation(project, "{}\n\n{}\n\n{} {}".format(*ukrainian))

    assert harvest(project, "--accept")[FILE]["whole"]
    assert read_blocks(project)[english[1]].msgstr == ukrainian[1]


def test_approving_the_doubted_pair_verifies_the_others(project):
    write_translation(project, TRANSLATED.replace("повторити.", "повторити. Це нічого не коштує, і ми не заперечуємо."))
    assert not harvest(project, "--accept")[FILE]["whole"]

    edit_entry(project, "uk", RETRY, "own_pages", flags=())

    assert harvest(project, "--accept")[FILE]["whole"]


def test_a_check_of_meaning_holds_back_a_block_in_spite_of_the_checksum(project):
    write_pair(project, FEES.replace(RETRY, "You must not retry a payment."), TRANSLATED)

    assert harvest(project, "--accept")[FILE]["verdict"] == "taken, but not whole: 1 block to review"
    assert list_states(project)["You must not retry a payment."] == "draft"


def test_a_translation_that_pages_refuse_is_never_whole(project):
    write_translation(project, TRANSLATED.replace("стійку", "[стійку](desk.md)"))
    harvest(project, "--accept")
    assert list_states(project)[CALL] == "doubtful"

    for msgid in UKRAINIAN:
        edit_entry(project, "uk", msgid, "own_pages", flags=())

    assert "1 block to correct" in harvest(project, "--accept")[FILE]["verdict"]


def test_the_work_of_reviewers_survives_another_harvest(project):
    write(project, {FILE: TRANSLATED})
    harvest(project)
    edit_entry(project, "uk", RETRY, "own_pages", msgstr="Повторюйте платіж сміливо.")
    edit_entry(project, "uk", WAITS, "own_pages", msgstr="Посилка лежить 3 дні.", flags=())
    edit_entry(project, "uk", CALL, "own_pages", notes=f"Doubtful: rude\n{read_blocks(project)[CALL].notes}")
    write_translation(project, TRANSLATED)

    report = harvest(project, "--accept")[FILE]

    entries = read_blocks(project)
    assert (entries[RETRY].msgstr, entries[RETRY].fuzzy) == ("Повторюйте платіж сміливо.", True)
    assert (entries[WAITS].msgstr, entries[WAITS].fuzzy) == ("Посилка лежить 3 дні.", False)
    assert entries[CALL].is_withdrawn
    assert "2 blocks not taken (line 7, line 9)" in report["verdict"]


def test_a_text_with_two_translations_is_not_approved(project):
    write_pair(project, "# Fees\n\nFree\n\nRefunds\n\nFree\n", "# Тарифи\n\nБезплатно\n\nПовернення\n\nВільно\n")

    report = harvest(project, "--accept")[FILE]

    assert list_states(project) == {"Fees": "translated", "Free": "doubtful", "Refunds": "translated"}
    assert "1 block not taken (line 11)" in report["verdict"]


def test_a_name_is_taken_as_the_file_spells_it(project):
    write_pair(project, "# Fees\n\n- WebSocket\n- fee_total\n", "# Тарифи\n\n- Вебсокет\n- fee_total\n")

    assert harvest(project, "--accept")[FILE]["whole"]
    assert list_states(project) == {"Fees": "translated", "WebSocket": "translated", "fee_total": "translated"}


def test_the_title_of_one_note_is_not_published_on_other_pages(project):
    write_pair(project, "!!! note\n    Call the desk.\n", '!!! note "Про тарифи"\n    Зателефонуйте на стійку.\n')
    write(project, {"docs/en/guides/maps.md": "!!! note\n    Look around.\n"})

    assert not harvest(project, "--accept")[FILE]["whole"]
    assert read_blocks(project, "*")["Note"].state == "doubtful"

    for name in ("a.md", "b.md", "c.md"):
        write_pair(
            project, "!!! note\n    Call the desk.\n", '!!! note "Примітка"\n    Зателефонуйте на стійку.\n', name
        )

    assert [report["whole"] for report in harvest(project, "--accept").values()] == [True, True, True, False]
    assert read_blocks(project, "*")["Note"].msgstr == "Примітка"


def test_a_file_with_other_blocks_gives_nothing(project):
    write_translation(project, TRANSLATED.replace("## Повернення", "Повернення"))
    files = snapshot(project / "locales")

    verdict = harvest(project, "--accept")[FILE]["verdict"]

    assert verdict.endswith("its paragraph (line 11) against the original's heading (line 7)")
    assert snapshot(project / "locales") == files


def test_every_other_file_is_named_with_its_reason(project):
    names = ("unpublished", "latin", "copy", "withheld")
    write(project, {f"docs/en/guides/{name}.md": "# A secret\n" for name in names} | {"docs/en/about.md": "# About\n"})
    write(project, {f"docs/uk/guides/{name}.md": "# Таємниця\n" for name in (*names, "orphan")})
    write(project, {"docs/uk/guides/copy.md": "# A secret\n", "docs/uk/about.md": "# Про нас\n"})
    (project / "docs/uk/guides/latin.md").write_bytes("# Таємниця\n".encode("cp1251"))
    for settings, name in (("mkdocs.en.yml", "withheld.md"), ("mkdocs.uk.yml", "unpublished.md")):
        with (project / settings).open("a") as file:
            file.write(f"draft_docs: {name}\n")

    reports = harvest(project, "--accept", path="docs/uk")

    assert reports.pop(FILE)["whole"]
    assert {name.rpartition("/")[2]: report["verdict"] for name, report in reports.items()} == {
        "about.md": "skipped: `translations.pages` does not name it",
        "copy.md": "skipped: it is a copy of its original, or a link to it",
        "index.md": "skipped: it is still the starter page",
        "latin.md": "skipped: it is not UTF-8; save it as that",
        "orphan.md": "skipped: the source language publishes no page with this path",
        "unpublished.md": "skipped: the site does not publish it",
        "withheld.md": "skipped: the source language publishes no page with this path",
    }
    assert "Таємниця" not in po_file(project, "uk", "own_pages").read_text("utf-8")


def test_no_file_is_whole_while_the_fallback_is_off(project):
    with (project / "mkdocs.en.yml").open("a") as settings:
        settings.write("hooks: [hide.py]\n")

    output = run_apiglot("harvest", "--locale", "uk", FILE, cwd=project, exit_code=3).output

    assert "this language would not get the original" in output


@pytest.mark.parametrize(
    ("words", "message"),
    [
        ((FILE, "docs/uk/guides/fess.md"), "fess.md: does not exist"),
        ((FILE, "lamp.yaml"), "lamp.yaml: is not one of the site's own pages"),
        ((FILE, "--credit", "The team"), "neither --source-pages nor --credit"),
        (("docs/uk/reference",), "only pages that Apiglot generated"),
    ],
)
def test_a_wrong_argument_changes_nothing(project, words, message):
    files = snapshot(project / "locales")

    assert message in run_apiglot("harvest", "--locale", "uk", *words, cwd=project, exit_code=3).output
    assert snapshot(project / "locales") == files


def test_a_list_of_a_newer_release_is_refused(project):
    write(project, {"locales/uk/harvested-pages.txt": "# The files. Format 2\n"})

    assert "written by a newer release" in run(project, "sync", code=3)


def test_an_include_of_the_languages_own_partial_is_no_difference(project):
    include = '\n--8<-- "{}/_partials/limit.md"\n'
    write_pair(project, FEES + include.format("en"), TRANSLATED + include.format("uk"))
    configure(project, translations={"pages": ["fees.md"]})

    assert harvest(project, "--accept", path=FILE)[FILE]["whole"]


def test_a_translation_of_the_starter_page_is_skipped(project):
    configure(project, translations={"pages": ["*.md"]})
    write(project, {"docs/uk/index.md": "# Лампи\n\nЛаскаво просимо.\n"})

    verdict = harvest(project, path="docs/uk")["docs/uk/index.md"]["verdict"]

    assert verdict == "skipped: its original is still the starter page"


def test_the_originals_are_not_harvested(tmp_path):
    """A source language other than English has catalogs too, for its labels."""
    run_apiglot("init", tmp_path, "--locales", "uk,en")
    configure(tmp_path, translations={"pages": ["guides/"]})
    write(tmp_path, {FILE: TRANSLATED})

    output = run_apiglot("harvest", "--locale", "uk", FILE, cwd=tmp_path, exit_code=3).output

    assert "uk is the language of the originals" in output


def test_a_sorted_list_waits_for_review_and_the_rest_is_approved(project):
    write_pair(project, "# Fees\n\n- Alcohol\n- Cloth\n- Water\n", "# Тарифи\n\n- Вода\n- Спирт\n- Тканина\n")

    assert not harvest(project, "--accept")[FILE]["whole"]
    assert {"Fees": "translated"} | dict.fromkeys(("Alcohol", "Cloth", "Water"), "doubtful") == list_states(project)


def test_a_sorted_list_is_held_again_until_a_person_approves_it(project):
    write_pair(project, "# Fees\n\n- Cloth\n\n- Water\n", "Тарифи\n===\n\n* Тканина\n* Вода\n")
    for options in ((), ("--accept",), ("--accept",)):
        report = harvest(project, *options)[FILE]

    assert report["verdict"] == "taken, but not whole: 2 blocks to review"
    assert "in another order" in read_blocks(project)["Water"].doubts[0]

    run(project, "update", "--locale", "uk", "--accept", FILE, "--doubtful")

    assert harvest(project, "--accept")[FILE]["whole"]
