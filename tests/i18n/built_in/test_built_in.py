"""The built-in translations apply to every project, unless it has its own."""

from apiglot import Project
from apiglot.workspace.documents import build_document

from tests.i18n.projects import configure, edit_entry, invoke, read_entries, read_stats, render_page, run

LIST = "A list of {kind} objects."


def test_the_parameters_of_a_crd_are_translated_from_the_start(lamps):
    common = read_stats(lamps, "uk")["domains"]["common"]

    assert common["built_in_words"] == common["translated_words"] == common["words"] > 1000
    assert "Built-in translations (model-written)" in run(lamps, "stats", "--locale", "uk")
    assert "Has a built-in translation" in read_entries(lamps, "uk")[LIST].comment


def test_a_projects_translation_overrides_the_built_in_one(lamps):
    assert "Список обʼєктів Lamp." in render_page(lamps, "uk")

    edit_entry(lamps, "uk", LIST, msgstr="Перелік {kind}.")

    assert "Перелік Lamp." in render_page(lamps, "uk")


def test_a_setting_turns_them_off(lamps):
    configure(lamps, translations={"built_in": False})

    assert "A list of Lamp objects." in render_page(lamps, "uk")
    assert read_stats(lamps, "uk")["total"]["translated"] == 0


def test_a_groups_title_can_be_translated(lamps):
    edit_entry(lamps, "uk", "Light", domain="ui", msgstr="Світло")

    assert build_document(Project.load(lamps), "uk").page("reference/light/index.md").title == "Світло"


def test_a_draft_that_equals_the_summary_of_a_built_in_text_is_not_reported_as_published(lamps):
    render_page(lamps, "uk")
    summary = (lamps / "docs/uk/_partials/first/dryRun.md").read_text(encoding="utf-8").partition("<")[0].strip(": ")

    edit_entry(lamps, "uk", "The power of the bulb.", msgstr=summary, flags=("fuzzy",))

    assert "fuzzy-published" not in invoke("--project", lamps, "check", "--only", "catalogs")
