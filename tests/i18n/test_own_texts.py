"""A team's texts get only the team's translations, and titles that only repeat a name are not work to do."""

import json
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import polib
import pytest
from apiglot import Project
from apiglot.commands.publishing.coverage import measure_coverage
from apiglot.commands.translating.machine.draft_tasks import select_tasks
from apiglot.i18n.extraction.generated_titles import repeats_field_name, repeats_operation_id, repeats_type_name

from tests.sources.build import crd_data
from tests.support.command_line import run_apiglot

Run = Callable[..., str]
SETTINGS = 'locales: [en, de, uk]\noutputs: [{format: source, folder: "{locale}.json"}]\n'
GENERATED = {"BikeOut", "Station Id", "Type", "Response List Bikes Bikes Get", "X-Token", "Body_upload_file_post"}


def describe_kilns() -> dict[str, Any]:
    """Its texts equal a label, a title of a Kubernetes group, and a description that Apiglot adds to CRDs."""
    operation = {
        "tags": ["Authentication"],
        "summary": "Create a Kiln.",
        "description": "Lists the kilns.",
        "responses": {"200": {"description": "OK"}},
    }
    return {
        "openapi": "3.0.3",
        "info": {"title": "Fields", "version": "1"},
        "x-tagGroups": [{"name": "Storage", "tags": ["Authentication"]}],
        "security": [{"key": []}],
        "paths": {"/kilns": {"get": operation}},
        "components": {"securitySchemes": {"key": {"type": "apiKey", "in": "header", "name": "Key"}}},
    }


def describe_bikes(version: str = "3.1.0") -> dict[str, Any]:
    """Its titles are spelled as FastAPI writes them, except for that of `frame_no`."""
    bikes = {"type": "array", "items": {"$ref": "#/components/schemas/BikeOut"}}
    content = {"application/json": {"schema": {**bikes, "title": "Response List Bikes Bikes Get"}}}
    upload = {"multipart/form-data": {"schema": {"$ref": "#/components/schemas/Body_upload_file_post"}}}
    operation = {
        "tags": ["bikes"],
        "operationId": "list_bikes_bikes_get",
        "parameters": [{"name": "x-token", "in": "header", "schema": {"type": "string", "title": "X-Token"}}],
        "requestBody": {"content": upload},
        "responses": {"200": {"description": "Successful Response", "content": content}},
    }
    titles = {"station_id": "Station Id", "type": "Type", "frame_no": "Frame number"}
    fields = {name: {"type": "string", "title": title} for name, title in titles.items()}
    body = {"type": "object", "title": "Body_upload_file_post", "properties": {"type": fields["type"]}}
    schemas = {"BikeOut": {"type": "object", "title": "BikeOut", "properties": fields}, "Body_upload_file_post": body}
    return {
        "openapi": version,
        "info": {"title": "Bike rental", "version": "1"},
        "paths": {"/bikes": {"post": operation}},
        "components": {"schemas": schemas},
    }


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Run:
    monkeypatch.chdir(tmp_path)
    Path("apiglot.yml").write_text(SETTINGS, encoding="utf-8")
    return lambda *words: run_apiglot(*words).output


def write(name: str, document: dict[str, Any], **translations: str) -> None:
    text = json.dumps(document)
    for old, new in translations.items():
        text = text.replace(old, new)
    Path(name).write_text(text, encoding="utf-8")


def start(run: Run) -> None:
    run("import", "en.json")
    run("update")


def read(name: str) -> Any:
    return json.loads(Path(name).read_text(encoding="utf-8"))


def read_pages(locale: str) -> str:
    return "".join(file.read_text(encoding="utf-8") for file in sorted(Path("docs", locale).rglob("*.md")))


def list_msgids(file: str) -> set[str]:
    return {entry.msgid for entry in polib.pofile(file)}


def store(locale: str, domain: str, msgid: str, msgstr: str) -> None:
    catalog = polib.pofile(f"locales/{locale}/LC_MESSAGES/{domain}.po")
    if catalog.find(msgid) is None:
        catalog.append(polib.POEntry(msgid=msgid))
    catalog.find(msgid).msgstr = msgstr
    catalog.save()


def list_tasks(locale: str) -> set[str]:
    return {task.entry.msgid for task in select_tasks(Project.load(), [locale])[locale]}


@pytest.mark.slow
def test_built_in_text_translates_nothing_of_a_rest_api(run: Run) -> None:
    write("en.json", describe_kilns())
    start(run)
    run("generate")

    for locale, label in {"de": "Authentifizierung", "uk": "Автентифікація"}.items():
        assert read(f"{locale}.json") == describe_kilns()
        assert "\n# Authentication" in read_pages(locale)
        assert label in read_pages(locale)
        assert {"Authentication", "Fields", "Storage", "Create a {kind}."} <= list_tasks(locale)
    totals = [each.total for each in measure_coverage(Project.load())]
    assert [(each.messages, each.translated) for each in totals] == [(6, 0), (6, 0)]
    # Only the source has the API's title, and a translator's copy of the project may lack the source.
    Path("en.json").unlink()
    assert "Fields" in list_tasks("uk")


@pytest.mark.slow
def test_a_harvested_translation_gains_no_notice(run: Run) -> None:
    write("en.json", describe_kilns())
    write("de.json", describe_kilns(), **{"Lists the kilns.": "Listet die Öfen auf."})
    translation = read("de.json")
    start(run)

    run("harvest", "--locale", "de", "de.json", "--source-pages", "en.json", "--accept")
    run("generate", "--replace-harvested")

    assert read("de.json") == translation


@pytest.mark.slow
@pytest.mark.parametrize("is_edited", [False, True])
def test_the_labels_in_a_document_of_an_earlier_release_are_no_edit(run: Run, *, is_edited: bool) -> None:
    write("en.json", describe_kilns())
    start(run)
    run("generate")
    shutil.rmtree(".apiglot-checksums")
    shutil.rmtree(".apiglot")
    edit = {"Lists the kilns.": "Перелічує печі."} if is_edited else {}
    tags = [{"name": "Authentication", "x-displayName": "Автентифікація"}]
    write("uk.json", {**describe_kilns(), "tags": tags}, Fields="Поля", **edit)

    if is_edited:
        run("harvest", "--locale", "uk", "uk.json", "--accept")
    output = run("generate")

    write("expected.json", describe_kilns(), **edit)
    assert read("uk.json") == read("expected.json")
    assert "edit" not in output


@pytest.mark.slow
def test_a_stored_translation_of_a_label_still_translates_the_tag(run: Run) -> None:
    write("en.json", describe_kilns())
    start(run)
    # The second equals the built-in label.
    stored = {"de": "Anmeldung", "uk": "Автентифікація"}
    for locale, text in stored.items():
        store(locale, "ui", "Authentication", text)

    run("update")
    run("generate")

    for locale, text in stored.items():
        assert read(f"{locale}.json")["tags"] == [{"name": "Authentication", "x-displayName": text}]
        assert "description" not in read(f"{locale}.json")["info"]
        assert f"\n# {text}" in read_pages(locale)
        assert "Authentication" not in list_tasks(locale)


@pytest.mark.slow
def test_labels_and_group_titles_do_not_translate_the_descriptions_of_a_crd(run: Run) -> None:
    fields = {name.lower(): {"type": "string", "description": name} for name in ("Fields", "Storage")}
    write("en.json", crd_data({"type": "object", "properties": fields}))
    start(run)
    run("generate")

    assert read("uk.json") == read("de.json") == read("en.json")


@pytest.mark.slow
@pytest.mark.parametrize("version", ["3.0.2", "3.1.0"])
def test_generated_titles_are_not_work_to_do(run: Run, version: str) -> None:
    write("en.json", describe_bikes(version))
    start(run)
    work = {"Bike rental", "bikes", "Frame number", "Successful Response", "List bikes bikes get"}

    assert list_msgids("locales/common.pot") == list_tasks("de") == list_tasks("uk") == work
    for msgid in work:
        store("de", "common", msgid, f"Deutsch: {msgid}")
    run("generate")

    assert measure_coverage(Project.load())[0].total.percent == 100
    assert "lang=en" not in read_pages("de")
    assert all(f'"title": "{title}"' in Path("de.json").read_text(encoding="utf-8") for title in GENERATED)
    assert read("uk.json") == read("en.json")


@pytest.mark.slow
def test_a_generated_title_is_work_if_it_is_also_prose(run: Run) -> None:
    document = describe_bikes("3.0.2")
    document["info"]["title"] = "Station Id"
    write("en.json", document)
    start(run)

    assert "Station Id" in list_tasks("uk")


@pytest.mark.slow
def test_a_stored_translation_of_a_generated_title_is_used_in_its_language_alone(run: Run) -> None:
    write("en.json", describe_bikes("3.0.2"))
    start(run)
    store("de", "common", "Station Id", "Stationsnummer")

    run("update")
    run("generate")

    assert "Station Id" in list_msgids("locales/de/LC_MESSAGES/common.po")
    assert "Station Id" not in list_msgids("locales/uk/LC_MESSAGES/common.po")
    assert "Stationsnummer" in read_pages("de")
    assert "Stationsnummer" in Path("de.json").read_text(encoding="utf-8")


@pytest.mark.slow
@pytest.mark.parametrize("is_generated", [False, True])
def test_harvest_takes_the_generated_titles_that_a_team_translated(run: Run, *, is_generated: bool) -> None:
    write("en.json", describe_bikes())
    start(run)
    if is_generated:
        run("generate")
    write("uk.json", describe_bikes(), **{"Station Id": "Номер станції", '"Type"': '"Різновид"'})
    translation = read("uk.json")

    original = () if is_generated else ("--source-pages", "en.json")
    run("harvest", "--locale", "uk", "uk.json", *original, "--accept")
    run("generate", "--replace-harvested")

    assert read("uk.json") == translation
    assert list_msgids("locales/uk/LC_MESSAGES/common.po") & GENERATED == {"Station Id"}
    assert not list_tasks("de") & GENERATED
    run("check", "--only", "catalogs")
    Path("en.json").unlink()
    assert not list_tasks("de") & GENERATED


@pytest.mark.parametrize(
    ("repeats", "name", "generated", "written"),
    [
        (repeats_field_name, "station_id", "Station Id", "Station number"),
        (repeats_field_name, "first_name", "First Name", "First name"),
        (repeats_field_name, "maxLoadKg", "Maxloadkg", "Max load (kg)"),
        (repeats_field_name, "ipv4_addr2x", "Ipv4 Addr2X", "IPv4 address"),
        (repeats_field_name, "user-agent", "User-Agent", "Browser"),
        (repeats_field_name, "_links", "Links", "Related"),
        (repeats_type_name, "BikeOut", "BikeOut", "Bike"),
        (repeats_type_name, "Bike-Input", "Bike", "Input"),
        (repeats_type_name, "Page_dict_str__int__", "Page[dict[str, int]]", "Page"),
        (repeats_type_name, "app__v1__Bike", "Bike", "A bike"),
        (repeats_type_name, "Card_payment", "Card_payment", "Card payment"),
        (repeats_operation_id, "setIds", "Response Setids", "Response"),
        (repeats_operation_id, "get_bikes__id__get", "Response 404 Get Bikes  Id  Get", "Response With Bikes"),
    ],
)
def test_only_the_spelling_of_a_generator_counts(
    repeats: Callable[[str, str], bool], name: str, generated: str, written: str
) -> None:
    assert repeats(generated, name)
    assert not repeats(written, name)
