"""A REST project whose source is harmless, and whose translations the test chooses."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import polib

from tests.i18n.projects import LOWERED_CHECKS, configure
from tests.security.hostile import LOCALE
from tests.support.command_line import run_apiglot
from tests.support.outputs import EXPORTS
from tests.support.small_sources import write

TRANSLATED = next(output for output in EXPORTS if output.name == "source-file")


def describe_fields(descriptions: list[str]) -> dict[str, Any]:
    """Return a document with prose at each kind of place, and a request body with one field for each description."""
    fields = {f"f{number}": {"type": "string", "description": text} for number, text in enumerate(descriptions)}
    example = {"summary": "Example summary", "description": "Example text", "value": {}}
    schema = {"title": "Schema title", "type": "object", "properties": fields}
    operation = {
        "summary": "Operation summary",
        "description": "Operation text",
        "tags": ["Tag name"],
        "externalDocs": {"url": "https://example.org/", "description": "Link title"},
        "parameters": [
            {
                "name": "size",
                "in": "query",
                "description": "Parameter text",
                "schema": {"type": "string", "enum": ["s"], "x-enumDescriptions": {"s": "Value text"}},
            }
        ],
        "requestBody": {
            "description": "Body text",
            "content": {"application/json": {"schema": schema, "examples": {"one": example, "two": example}}},
        },
        "responses": {"200": {"description": "Response text"}},
    }
    flow = {"tokenUrl": "https://example.org/token", "scopes": {"book": "Scope text"}}
    scheme = {"type": "oauth2", "description": "Scheme text", "flows": {"clientCredentials": flow}}
    return {
        "openapi": "3.1.0",
        "info": {"title": "Harbour title", "summary": "Harbour summary", "description": "Harbour text", "version": "1"},
        "servers": [{"url": "https://example.org/", "description": "Server text"}],
        "tags": [{"name": "Tag name", "description": "Tag text"}],
        "security": [{"login": ["book"]}],
        "paths": {"/berths": {"post": operation}},
        "components": {"securitySchemes": {"login": scheme}},
    }


PLAIN_PLACES = ("Harbour title", "Tag name", "Operation summary", "Schema title", "Example summary")
MARKDOWN_PLACES = (
    "Harbour summary", "Harbour text", "Server text", "Tag text", "Operation text", "Parameter text", "Value text",
    "Body text", "Example text", "Response text", "Scheme text", "Scope text",
)  # fmt: skip


def start_project(folder: Path, document: Mapping[str, Any]) -> Path:
    """Create a project with a site and a translated source."""
    write(folder, {"api.json": json.dumps(document)})
    run_apiglot("init", folder, folder / "api.json", "--locales", f"en,{LOCALE}")
    TRANSLATED.configure(folder)
    run_apiglot("--project", folder, "update")
    return folder


def translate(project: Path, translations: Mapping[str, str]) -> None:
    """Put reviewed translations into the catalogs, by their English, and let the checks accept them."""
    configure(project, checks=LOWERED_CHECKS)
    waiting = dict(translations)
    for path in (project / "locales" / LOCALE / "LC_MESSAGES").glob("*.po"):
        catalog = polib.pofile(str(path), wrapwidth=0)
        for entry in catalog:
            entry.msgstr = waiting.pop(entry.msgid, entry.msgstr)
        catalog.save()
    assert waiting == {}
