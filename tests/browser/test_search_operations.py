"""Search leads to the operations of a REST API."""

import json
import shutil
import subprocess
from pathlib import Path

import polib
import pytest
from apiglot import Project
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.search_worker import ask_worker
from tests.rest.documents import build_real_site
from tests.rest.pages import OK, describe_api, json_body, ref
from tests.sources.build import SPECS

PETS = "reference/operations/pets/"
FLOOR = "path=owner.home.floor&tree=post-pets-body-fields"
SCHEMAS = {
    "Pet": {
        "properties": {
            "nickname": {"type": "string", "description": "What its friends call it."},
            "owner": ref("Owner"),
            "coat": {"type": "integer", "enum": [0], "x-enumNames": ["Brindle"]},
            "gait": {"type": "integer", "enum": [0], "x-enumNames": ["Canter"], "x-enumDescriptions": {"0": "Fast."}},
            "mood": {"type": "string", "enum": ["asleep", "awake"]},
            "chip": {"type": "string", "readOnly": True},
        }
    },
    "Owner": {"properties": {"home": {"oneOf": [ref("Farm"), ref("Flat")]}}},
    "Farm": {"properties": {"acres": {"type": "integer"}}},
    "Flat": {
        "properties": {
            "floor": {"type": "integer", "description": "Zero is the basement."},
            "cadastre": {"type": "string", "readOnly": True},
        }
    },
    "Unused": {"properties": {"relic": {"type": "string"}}},
}
ERRORS = {
    "400": {"description": "The `nickname` or `floor` is unknown to the JSON gateway, or it is `asleep`."},
    "402": {"description": "`card_declined`: nothing was booked."},
    "409": {"description": "- **`LeashMissing`**: bring one.\n- GALE_WARNING: stay at home."},
    "default": {"description": "| Code | Meaning |\n|---|---|\n| `E1042` | Tired |\n| pet_not_listed | Unknown |"},
}
PATHS = {
    "/pets": {
        "get": {"summary": "List pets", "responses": {"200": json_body({"type": "array", "items": ref("Pet")})}},
        "post": {"summary": "Create a pet", "requestBody": json_body(ref("Pet")), "responses": OK},
    },
    "/pets/{id}": {
        "get": {"summary": "Get a pet", "operationId": "showPetById", "responses": OK},
        "delete": {"summary": "Delete a pet", "responses": OK},
    },
    "/pets/{id}/walk": {"post": {"summary": "Start a walk", "responses": OK | ERRORS}},
}
DOCUMENTS = {
    "docker": "rest-large/docker.yaml",
    "harbor": "rest-large/harbor.yaml",
    "qdrant": "rest-large/qdrant.json",
    "openai": "rest-large/openai.yaml",
    "petstore": "rest/petstore.yaml",
    "museum": "rest/museum.yaml",
}
LEAST_RATE = 60


@pytest.fixture(scope="module")
def address(apiglot, tmp_path_factory):
    """A site with two REST APIs and a CRD, in English and Ukrainian."""
    folder = tmp_path_factory.mktemp("operations")
    assert apiglot("init", folder, "--locales", "en,uk").exit_code == 0
    info = {"description": "Pets.\n\n# Rate limits\n\nTen a minute."}
    (folder / "pets.json").write_text(json.dumps(describe_api(PATHS, SCHEMAS, info=info)))
    project = Project.load(folder)
    project.import_sources(folder / "pets.json", SPECS / "rest/gallery.yaml", SPECS / "lamp.yaml")
    project.update_catalogs()
    catalog = polib.pofile(str(folder / "locales/uk/LC_MESSAGES/common.po"))
    catalog.find("Start a walk").msgstr = "Почати прогулянку"
    catalog.find("Zero is the basement.").msgstr = "Нуль означає підвал."
    catalog.save()
    result = apiglot("--project", folder, "build", "--strict")
    assert result.exit_code == 0, result.output
    with serving(folder / "site") as served:
        yield served


@pytest.fixture(scope="module")
def search(browser, address):
    with browser.new_page() as page:

        def ask(query, locale="en"):
            if page.url != f"{address}{locale}/":
                page.goto(f"{address}{locale}/")
            return ask_worker(page, [query])[0]

        yield ask


@pytest.mark.parametrize(
    ("query", "anchor"),
    [
        ("nickname", "post-pets-body-fields-nickname"),
        ("what friends call it", "post-pets-body-fields-nickname"),
        ("Brindle", "post-pets-body-fields-coat"),
        ("Canter", "post-pets-body-fields-gait"),
        ("asleep", "post-pets-body-fields-mood"),
        ("floor", FLOOR),
        ("basement", FLOOR),
        ("owner.home", "path=owner.home&tree=post-pets-body-fields"),
        ("cadastre", "path=owner.home.cadastre&tree=get-pets-response-200-body-fields"),
        ("chip", "get-pets-response-200-body-fields-chip"),
        ("add a new pet", "post-pets"),
        ("I want to create pets", "post-pets"),
        ("how do I remove a pet", "delete-pets-id"),
        ("deleting a pet", "delete-pets-id"),
        ("filter pets by nickname", "get-pets-response-200-body-fields-nickname"),
        ("show all pets", "get-pets"),
        ("pet details", "get-pets-id"),
        ("showPetById", "get-pets-id"),
        ("begin walking", "post-pets-id-walk"),
        ("DELETE /pets/7", "delete-pets-id"),
    ],
)
def test_a_task_or_a_field_leads_to_its_operation(search, query, anchor):
    assert search(query).url == f"{PETS}#{anchor}"


@pytest.mark.parametrize(
    ("code", "status"),
    [
        ("card_declined", "402"),
        ("card declined", "402"),
        ("LeashMissing", "409"),
        ("gale_warning", "409"),
        ("E1042", "default"),
        ("pet_not_listed", "default"),
    ],
)
def test_an_error_code_leads_to_its_status(search, code, status):
    assert search(code).url == f"{PETS}#post-pets-id-walk-response-{status}"


def test_the_prose_of_a_status_is_not_indexed(search):
    assert not search("gateway").groups


def test_a_result_names_the_nested_field_that_matched(search):
    row = max(search("floor").rows, key=lambda row: row.score)

    assert row.title == "Create a pet"
    assert "owner.home.floor · Zero is the basement." in row.text


@pytest.mark.parametrize(
    ("query", "url"),
    [
        ("Owner", "reference/definitions/owner/"),
        ("Owner.home", "reference/definitions/owner/#Owner-home"),
        ("relic", "reference/definitions/unused/#Unused-relic"),
        ("pets", PETS),
        ("rate limits", "reference/operations/about-shop/#section-rate-limits"),
        ("lamp", "reference/light/lamp-v1/"),
        ("lamp watts", "reference/light/lamp-v1/#path=spec.watts"),
    ],
)
def test_the_name_of_a_type_tag_section_or_kind_still_leads_there(search, query, url):
    assert search(query).url == url


@pytest.mark.parametrize(
    ("query", "anchor"),
    [("прогулянка", "post-pets-id-walk"), ("підвал", FLOOR), ("walk", "post-pets-id-walk")],
)
def test_translations_are_searched(search, query, anchor):
    assert search(query, "uk").url == f"{PETS}#{anchor}"


def test_enter_opens_the_field_of_a_form_at_its_operation(opened, address):
    tab = opened()
    tab.page.goto(f"{address}en/")

    tab.page.locator(".md-search__input").press_sequentially("wood")
    expect(tab.page.locator(".md-search-result__list")).to_contain_text("Order a frame")
    tab.page.keyboard.press("Enter")

    expect(tab.page).to_have_url(f"{address}en/reference/operations/pictures/#post-frames-body-fields-wood")
    expect(tab.page.locator("#post-frames-body-fields-wood")).to_be_in_viewport()
    assert tab.troubles == []


def test_enter_opens_a_nested_field_inside_its_alternative(opened, address):
    tab = opened()
    tab.page.goto(f"{address}en/")

    tab.page.locator(".md-search__input").press_sequentially("basement")
    expect(tab.page.locator(".md-search-result__list")).to_contain_text("owner.home.floor")
    tab.page.keyboard.press("Enter")

    selected = tab.page.locator("[data-tree=post-pets-body-fields] [aria-selected=true]")
    expect(selected).to_contain_text("Zero is the basement.")
    expect(selected).to_be_in_viewport()
    assert tab.troubles == []


@pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")
@pytest.mark.parametrize("name", DOCUMENTS)
@pytest.mark.ci_cases(name=["museum"])
def test_tasks_on_real_documents(once, data, name):
    table = Path(__file__).with_name("rest_queries") / f"{name}.tsv"
    site = build_real_site(once, data, DOCUMENTS[name])
    command = ["node", table.parents[3] / "tools/score_search.mjs", site, table]

    report = subprocess.run(command, capture_output=True, encoding="utf-8", check=True).stdout

    assert int(report.rpartition("(")[2].rstrip("%)\n")) >= LEAST_RATE, report
