"""The built-in translations apply to real imports."""

import pytest
from apiglot import Project
from apiglot.i18n.built_in import match_built_in
from apiglot.i18n.drafts import find_errors
from apiglot.i18n.entries import Entry
from apiglot.workspace.documents import build_document
from msgspec.structs import replace

from tests.i18n.builders import message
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


@pytest.fixture(scope="module", params=["1.35", "1.36"])
def kubernetes(request, data, tmp_path_factory):
    folder = tmp_path_factory.mktemp("built-in") / "project"
    invoke("init", folder, "--locales", "en,uk,ko")
    run(folder, "import", data / f"openapi/kubernetes-{request.param}-swagger.json")
    return Project.load(folder)


@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_storage_flow_control_common_types_and_parameters_have_no_english_left(kubernetes, locale):
    document = build_document(kubernetes, locale)
    folders = ("reference/storage/", "reference/flowcontrol/", "reference/definitions/meta-")
    pages = tuple(document.page(page.src_uri) for page in document.outline.pages if page.src_uri.startswith(folders))

    assert len(pages) > 25
    assert {
        text.text for text in document.iter_texts((pages, document.partials)) if text.state != "translated"
    } == set()
    assert {title.key for title in kubernetes.languages.group_titles} <= kubernetes.languages.built_in(locale).keys()


@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_they_pass_the_checks_against_the_real_english(kubernetes, locale):
    languages = kubernetes.languages
    built_in, context = languages.built_in(locale), languages.check_context(locale)
    matched = [each for each in languages.messages if each.key in built_in]
    entries = [Entry(msgid=each.msgid, msgstr=built_in[each.key], flags=each.flags) for each in matched]

    assert [error for entry in entries for error in find_errors(entry, context)] == []


def test_a_description_matches_at_any_path_but_not_after_a_change(kubernetes):
    path = "io.k8s.api.storage.v1.StorageClass/provisioner"
    (original,) = (each for each in kubernetes.languages.messages if f"{path}:1" in each.references)

    assert match_built_in("uk", [message(original.msgid, "com.example.v1.Lamp/provisioner:1")])
    assert not match_built_in("uk", [replace(original, msgid=f"{original.msgid} Ignored by lamps.")])
    assert not match_built_in("uk", [original], is_kubernetes=False)


@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_an_english_plural_is_not_taken_for_the_name_of_a_kind(kubernetes, locale):
    translations = kubernetes.languages.translations(locale)

    assert "StorageClass " in translations.lookup("items is the list of StorageClasses").text.replace(".", " ")
    assert "Endpoints" in translations.lookup("items is the list of Endpoints").text


def test_a_draft_that_equals_the_summary_of_a_built_in_text_is_not_reported_as_published(lamps):
    render_page(lamps, "uk")
    summary = (lamps / "docs/uk/_partials/first/dryRun.md").read_text(encoding="utf-8").strip(": \n")

    edit_entry(lamps, "uk", "The power of the bulb.", msgstr=summary, flags=("fuzzy",))

    assert "fuzzy-published" not in invoke("--project", lamps, "check", "--only", "catalogs")
