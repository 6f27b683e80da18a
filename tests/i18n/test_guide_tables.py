"""A guide with a table, through the commands and git."""

import json
import shutil
from contextlib import suppress
from subprocess import CalledProcessError

import pytest

from tests.i18n.catalog_guides import create_guides, edit_guides, find_entry, list_shown, read_built_page, translate
from tests.i18n.projects import run, run_in_thread
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

RETRY = "You can safely retry."
BASIC = "| Basic | Free | max_parcels |\n"
FEES = f"# Fees\n\n{RETRY}\n\n| Plan | Price | Limit |\n|-|-|-|\n{BASIC}| Pro | Paid | internal |\n\nCall us today.\n"
UKRAINIAN = {
    "Fees": "Тарифи",
    RETRY: "Можна безпечно повторити.",
    "Plan": "План",
    "Price": "Ціна",
    "Limit": "Межа",
    "Basic": "Базовий",
    "Free": "Безкоштовно",
    "Pro": "Pro",
    "Paid": "Платно",
    "internal": "internal",
    "Call us today.": "Зателефонуйте нам сьогодні.",
}


@pytest.fixture(scope="module")
def translated(tmp_path_factory):
    project = create_guides(tmp_path_factory.mktemp("translated"), {"fees.md": FEES})
    translate(project, UKRAINIAN)
    git(project, "init", "-qb", "main")
    commit(project)
    return project


@pytest.fixture
def project(translated, tmp_path):
    return shutil.copytree(translated, tmp_path / "project")


def commit(project):
    git(project, "add", "--all")
    git(project, "commit", "--message", "Edit")


def save(project, markdown):
    edit_guides(project, {"fees.md": markdown})
    commit(project)


def delete_pot_files(project):
    for path in project.glob("locales/*.pot"):
        path.unlink()


def test_two_writers_add_paragraphs_without_a_conflict(project):
    git(project, "switch", "-qc", "writer")
    save(project, FEES.replace(RETRY, f"Read this first.\n\nIt is short.\n\n{RETRY}"))
    git(project, "switch", "-q", "main")
    save(project, FEES.replace("Call us", "Or write.\n\nCall us"))

    git(project, "merge", "--no-edit", "writer")

    run(project, "check")


@pytest.mark.parametrize(
    "edits",
    [
        pytest.param([FEES.replace(BASIC, f"{BASIC}| Trial | Free | max_parcels |\n")], id="new row"),
        pytest.param([FEES.replace("Fees", "Plans"), FEES.replace("Fees", "Plans").replace(BASIC, "")], id="removed"),
    ],
)
def test_a_cell_that_another_branch_withdrew_is_not_published(project, edits):
    git(project, "switch", "-qc", "translator")
    translate(project, {"Free": UKRAINIAN["Free"]}, fuzzy=True, comment="Doubtful: wrong word")
    commit(project)
    git(project, "switch", "-q", "main")
    for markdown in edits:
        save(project, markdown)

    with suppress(CalledProcessError):
        git(project, "merge", "--no-edit", "translator")
    run(project, "sync")
    edit_guides(project, {"fees.md": edits[0]})

    assert "Free" not in list_shown(project, "fees.md")
    assert "wrong word" in find_entry(project, "fees.md", "Free").tcomment


def test_nobody_is_told_to_translate_a_name_or_a_copied_word(project):
    report = json.loads(run_apiglot("check", "--format", "json", cwd=project).stdout)

    assert [finding for finding in report["findings"] if "own_pages" in finding["file"]] == []
    assert "max_parcels" not in run(project, "stats", "--next", "50", "--locale", "uk")
    assert "own_pages" not in edit_guides(project, {"fees.md": FEES.replace("max_parcels", "max_letters")})


def test_sync_writes_a_missing_pot_file_and_still_finds_a_rewording(project):
    reworded = "You can safely retry twice."
    delete_pot_files(project)

    edit_guides(project, {"fees.md": FEES.replace(RETRY, reworded)})

    assert find_entry(project, "fees.md", reworded).previous_msgid == RETRY
    assert {*UKRAINIAN} - {*list_shown(project, "fees.md")} == {RETRY}
    run(project, "check")


def test_a_model_gets_no_name_and_nothing_that_a_condition_hides(project, server):
    staff, released = "Staff pay half after the merger.", "Couriers pay two coins, and one after the merger."
    hidden = f"{{% if staff %}}\n\n{staff}\n\nThe merger is in May.\n\n{{}}\n\n{{% endif %}}\n\n"
    edit_guides(project, {"fees.md": hidden.replace("{}", released) + FEES})
    translate(project, {staff: "Після злиття персонал платить половину.", released: "Після злиття — одна монета."})
    public = "Couriers pay two coins.\n\nStaff pay half after a year.\n\n"
    edit_guides(project, {"fees.md": hidden.replace("{}", "") + public + FEES})

    options = ("--locale", "uk", "--domain", "own_pages", "--base-url", server.url, "--model", "tiny")
    output = run_in_thread(project, "translate", *options)

    requests = json.dumps(server.bodies, ensure_ascii=False)
    assert "left out 1 text inside {% if %}" in output
    assert "Staff pay half after a year." in requests
    assert [word for word in ("merger", "злиття", "max_parcels") if word in requests] == []
    assert find_entry(project, "fees.md", "Couriers pay two coins.").msgstr == "Після злиття — одна монета."


@pytest.mark.slow
def test_a_clone_without_pot_files_publishes_and_counts_the_translations(project):
    index = '---\nnav_sections:\n  Money: [fees.md]\n---\n\n[Fees](fees.md "All prices")\n'
    edit_guides(project, {"index.md": index})
    translate(project, {"Money": "Гроші", "All prices": 'Усі "ціни"'})
    delete_pot_files(project)

    run(project, "build", "--strict", "--locale", "uk")

    page = read_built_page(project, "uk/guides/fees")
    assert [cell.text for cell in page.xpath("//tbody/tr[1]/td")] == ["Базовий", "Безкоштовно", "max_parcels"]
    assert page.xpath("//article//*[@lang='en']") == []
    assert page.xpath("//nav//*[normalize-space(text())='Гроші']")
    assert read_built_page(project, "uk/guides").xpath("//article//a[@href='fees/']/@title") == ['Усі "ціни"']
    assert "guides/fees" in (project / "site/uk/coverage/index.html").read_text(encoding="utf-8")
