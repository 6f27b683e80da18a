"""A hand-written REST API gives a translated OpenAPI document: as an export, as the download, and beside a source."""

import json
import shutil
from contextlib import chdir

import polib
import pytest
import yaml
from openapi_spec_validator import validate

from tests.support.command_line import run_apiglot
from tests.support.outputs import WRITTEN_OPENAPI
from tests.support.small_sources import rest_document, snapshot, write

pytestmark = pytest.mark.slow

MODEL = {
    "model/discovery.yaml": """\
title: Library
description: Lends books.<!-- secret note -->
servers: [https://library.example, {url: 'https://secret.example', internal: true}]
tags: [{name: Books, description: All the books.}, {name: Secrets, internal: true}]
all: {tag: Books, consumes: [application/json], produces: [application/json]}
operations:
- id: listBooks
  summary: List books
  description: |
    Returns the books.

    See [how to add one](#operation/addBook).
  method: GET
  path: /books
  parameters: [limit, debug, trace]
  responses: [{code: 200, description: The book., type: '[]Book'}]
- id: addBook
  summary: Add a book
  method: POST
  path: /books
  body: {type: Book, examples: [{value: {title: Kobzar, secretCost: 1, secretShelf: a}}]}
  responses: [{code: 201, description: The book., type: Book}]
- {id: secretPurge, method: DELETE, path: /books, internal: true, body: {type: SecretAudit}}
- {id: secretCount, method: GET, path: /secret-count}
- {tag: Secrets, method: GET, path: /secret-staff}
""",
    "model/parameters.yaml": """\
parameters:
- {key: limit, name: limit, in: query, type: integer, description: The most items.}
- {key: debug, name: secretDebug, in: query, type: boolean, internal: true}
- {key: trace, name: secretTrace, in: query, type: boolean}
""",
    "model/definitions/book.yaml": """\
definitions:
- name: Book
  fields:
  - {name: title, type: string, description: The title.}
  - {name: secretCost, type: integer, internal: true}
  - {name: secretShelf, type: string, required: true}
""",
    "model/definitions/secret-audit.yaml": "definitions: [{name: SecretAudit, fields: [{name: by, type: string}]}]\n",
    "model/overlay/definitions/book.yaml": "patch: {definitions: {Book: {fields: {title: {max_length: 9}}}}}\n",
}
SETTINGS = """\
hide: [secretCount, parameters/secretTrace, Book.secretShelf]
message_contexts: [{path: operations/addBook//response.201, context: added}]
"""
UKRAINIAN = {
    "Books": "Книжки",
    "List books": "Перелік книжок",
    "Returns the books.": "Повертає книжки.",
    "The most items.": "Найбільша кількість.",
    "The title.": "Назва.",
    "The book.": "Книжка.",
}
OUTPUT = "outputs: [{format: source, folder: 'api/{locale}.yaml'}]\n"


def configure(project, settings):
    with (project / "apiglot.yml").open("a", encoding="utf-8") as file:
        file.write(settings)


def read(path):
    return yaml.safe_load(path.read_text(encoding="utf-8"))


@pytest.fixture
def project(once, tmp_path):
    def start(folder):
        root = folder / "project"
        run_apiglot("init", root, "--locales", "en,uk")
        configure(write(root, MODEL), SETTINGS)
        run_apiglot("sync", "--project", root)
        catalog = polib.pofile(root / "locales/uk/LC_MESSAGES/common.po", wrapwidth=0)
        for entry in catalog:
            entry.msgstr = "Додана книжка." if entry.msgctxt == "added" else UKRAINIAN.get(entry.msgid, "")
        catalog.save()
        run_apiglot("sync", "--project", root)

    root = shutil.copytree(once("written-openapi", start)[0] / "project", tmp_path / "project")
    with chdir(root):
        yield root


@pytest.mark.parametrize("output", WRITTEN_OPENAPI, ids=str)
def test_the_document_is_valid_translated_and_says_what_the_pages_say(project, output):
    output.produce(project)

    (file,) = output.list_files(project, "uk")
    text = file.read_text(encoding="utf-8")
    document = json.loads(text) if file.suffix == ".json" else read(file)
    validate(document)
    assert "secret" not in text.lower()
    listing, adding = document["paths"]["/books"]["get"], document["paths"]["/books"]["post"]
    assert listing["summary"] == "Перелік книжок"
    assert listing["description"] == "Повертає книжки.\n\nSee [how to add one](#operation/addBook).\n"
    assert (listing["responses"]["200"]["description"], adding["responses"]["201"]["description"]) == (
        "Книжка.",
        "Додана книжка.",
    )
    assert document["tags"] == [{"name": "Books", "description": "All the books.", "x-displayName": "Книжки"}]
    assert document["components"]["parameters"]["limit"]["description"] == "Найбільша кількість."
    title = {"description": "Назва.", "type": "string", "maxLength": 9}
    assert document["components"]["schemas"] == {"Book": {"type": "object", "properties": {"title": title}}}


def test_the_overview_links_to_the_download_and_a_change_reaches_it(project):
    run_apiglot("build")
    assert (
        'href="../../../openapi.json"'
        in (project / "site/uk/reference/operations/about-library/index.html").read_text()
    )

    write(project, {"model/discovery.yaml": MODEL["model/discovery.yaml"].replace("GET\n  path", "QUERY\n  path")})
    result = run_apiglot("build")

    assert result.output.count("the OpenAPI document omits an operation whose method OpenAPI 3.1 lacks: QUERY") == 1
    assert ["post"] == list(read(project / "site/uk/openapi.json")["paths"]["/books"])


def test_an_output_reuses_the_message_of_the_title_and_is_checked_and_stable(project):
    def list_msgids():
        return {entry.msgid for entry in polib.pofile(project / "locales/common.pot")}

    msgids = list_msgids()
    configure(project, OUTPUT)
    assert "warning" not in run_apiglot("sync").output
    assert msgids | {"Library"} == list_msgids() == msgids

    catalog = project / "locales/uk/LC_MESSAGES/common.po"
    text = catalog.read_text(encoding="utf-8").replace('"Library"\nmsgstr ""', '"Library"\nmsgstr "Бібліотека"')
    catalog.write_text(text, encoding="utf-8")
    run_apiglot("sync")
    before = snapshot(project / "api")
    run_apiglot("check")
    run_apiglot("sync")

    assert (before, "Бібліотека") == (snapshot(project / "api"), read(project / "api/uk.yaml")["info"]["title"])
    write(project, {"model/parameters.yaml": MODEL["model/parameters.yaml"].replace("integer", "number")})
    assert "api/uk.yaml" in run_apiglot("check", exit_code=None).output


def test_an_edit_of_the_document_is_kept_and_can_be_harvested(project):
    configure(project, OUTPUT)
    run_apiglot("sync")
    file = project / "api/uk.yaml"
    edited = file.read_text(encoding="utf-8").replace("Перелік книжок", "Список книжок")
    file.write_text(edited, encoding="utf-8")

    assert "apiglot harvest --locale uk api/uk.yaml --accept" in run_apiglot("generate", exit_code=None).output
    assert edited == file.read_text(encoding="utf-8")

    run_apiglot("harvest", "--locale", "uk", "api/uk.yaml", "--accept")
    run_apiglot("sync")
    assert 'msgstr "Список книжок"' in (project / "locales/uk/LC_MESSAGES/common.po").read_text(encoding="utf-8")
    run_apiglot("check")


def test_a_file_of_the_user_is_not_replaced(project):
    write(project, {"api/en.yaml": "mine: true\n"})
    configure(project, OUTPUT)

    assert run_apiglot("generate", exit_code=None).exit_code == 3
    assert read(project / "api/en.yaml") == {"mine": True}


def test_a_source_keeps_its_download_and_its_output_beside_a_hand_written_api(project):
    write(project, {"openapi.yaml": rest_document("/pets", "/hidden")})
    text = (project / "apiglot.yml").read_text().replace("hide: [", "hide: [GET /hidden, ")
    outputs = OUTPUT.replace("}]", "}, {format: source, folder: 'all/{locale}'}]")
    write(project, {"apiglot.yml": f"{text}sources: {{shop: openapi.yaml}}\n{outputs}"})

    assert "api/{locale}.yaml has only the imported document" in run_apiglot("sync").output
    run_apiglot("check")
    run_apiglot("build")

    def list_paths(name):
        return list(read(project / name)["paths"])

    assert ["/pets"] == list_paths("api/uk.yaml") == list_paths("all/uk/openapi.yaml")
    assert ["/pets"] == list_paths("site/uk/openapi.json")
    assert ["/books"] == list_paths("all/uk/model-openapi.yaml") == list_paths("site/uk/openapi-library.json")

    # A source that has changed loses its download, and its URL does not go to the other document.
    write(project, {"openapi.yaml": rest_document("/pets", "/hidden", "/new")})
    run_apiglot("build")
    assert ["openapi-library.json"] == [path.name for path in (project / "site/uk").glob("openapi*")]


def test_the_home_page_does_not_offer_a_few_added_operations_as_the_whole_api(tmp_path):
    run_apiglot("init", tmp_path, "--locales", "en")
    write(tmp_path, {"pets.yaml": rest_document("/pets")})
    write(tmp_path, {"model/discovery.yaml": "operations: [{tag: Status, method: GET, path: /status}]\n"})
    configure(tmp_path, "sources: {shop: pets.yaml}\n")

    run_apiglot("sync", "--project", tmp_path)
    run_apiglot("build", "--project", tmp_path)

    (added,) = (tmp_path / "site/en").glob("openapi-*.json")
    assert ["/status"] == list(read(added)["paths"])
    assert added.name not in (tmp_path / "site/en/index.html").read_text(encoding="utf-8")
