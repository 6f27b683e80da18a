"""A small REST project in German, and a model that knows its translations."""

from functools import cache

import yaml
from apiglot import Project
from apiglot.bundled import bundled_path
from apiglot.i18n.po.files import read_po

from tests.i18n.chat_server import reverse_words
from tests.i18n.projects import configure, invoke, read_entries, run, run_in_thread
from tests.support.small_sources import use_full_layout

FIELDS = {
    "berth": "The berth that the ferry leaves from.",
    "deck": "The deck that takes cars on this crossing.",
    "fare": "The fare for one adult on this crossing.",
    "pets": "Pets are allowed on this crossing.",
}
BERTH, DECK, FARE, PETS = FIELDS.values()
CHILD_FARE = "The fare for one child on this crossing."
GERMAN = {
    "Ferry API": "Fähren-API",
    "Crossings": "Überfahrten",
    "Book crossings between the islands.": "Buchen Sie Überfahrten zwischen den Inseln.",
    "## Timetable": "## Fahrplan",
    "List all crossings": "Alle Überfahrten auflisten",
    "The crossings that match.": "Die passenden Überfahrten.",
    BERTH: "Der Liegeplatz, von dem die Fähre ablegt.",
    DECK: "Das Deck, das auf dieser Überfahrt Autos aufnimmt.",
    FARE: "Der Fahrpreis für einen Erwachsenen auf dieser Überfahrt.",
    PETS: "Haustiere sind auf dieser Überfahrt erlaubt.",
    CHILD_FARE: "Der Fahrpreis für ein Kind auf dieser Überfahrt.",
}
MESSAGES = len(GERMAN) - 1


def import_ferry(project, fields=FIELDS):
    schema = {"$ref": "#/components/schemas/Crossing"}
    response = {"description": "The crossings that match.", "content": {"application/json": {"schema": schema}}}
    operation = {"tags": ["Crossings"], "operationId": "list", "summary": "List all crossings"}
    properties = {name: {"type": "string", "description": text} for name, text in fields.items()}
    document = {
        "openapi": "3.1.0",
        "info": {
            "title": "Ferry API",
            "version": "1",
            "description": "Book crossings between the islands.\n\n## Timetable",
        },
        "paths": {"/crossings": {"get": operation | {"responses": {"200": response}}}},
        "components": {"schemas": {"Crossing": {"type": "object", "properties": properties}}},
    }
    (project / "api.yaml").write_text(yaml.safe_dump(document))
    run(project, "import", project / "api.yaml")
    run(project, "update")


def make_ferry(project, locales="en,de"):
    invoke("init", project, "--locales", locales)
    import_ferry(project)
    return project


def teach_german(server, answers=()):
    """Make a server follow batches and answer in German. It repeats a text that it does not know.

    It imitates German for Apiglot's labels, which it is asked for whenever the built-in German lags behind the English.
    """
    known = imitate_labels() | GERMAN | dict(answers)
    server.follows_batches = True
    server.translate = lambda message: known.get(message["text"], message["text"])


@cache
def imitate_labels():
    labels = read_po(bundled_path("locales/ui.pot").read_bytes(), "ui.pot", "ui").entries
    return {label.msgid: reverse_words(label.msgid) for label in labels}


def translate(project, server, *options, code=0):
    return run_in_thread(project, "translate", "--base-url", server.url, "--model", "tiny", *options, code=code)


def draft_external_secrets(data, project, server):
    """Draft a real API in imitated German, and return the number of its English words."""
    invoke("init", project, "--locales", "en,de")
    use_full_layout(project)
    run(project, "import", data / "bench/external-secrets")
    words = sum(len(entry.msgid.split()) for _, entry in Project.load(project).list_untranslated("de"))
    server.follows_batches = True
    server.translate = lambda message: reverse_words(message["text"])
    translate(project, server)
    return words


def set_machine(project, **settings):
    configure(project, translations={"machine": settings})


def read_german(project, domain="common"):
    return read_entries(project, "de", domain)
