"""Documents with a text at each of several places, and the steps that harvest their translations."""

import json
from pathlib import Path

import yaml
from apiglot import Project
from apiglot.workspace.documents import build_document
from msgspec.structs import replace

from tests.sources.build import crd_data
from tests.support.command_line import run_line
from tests.support.small_sources import write

SETTINGS = 'locales: [en, de, fr]\nsources: {api: en.json}\noutputs: [{format: source, folder: "{locale}.json"}]\n'


def run_lines(*lines):
    """Run commands that must succeed, and return the last result."""
    results = [run_line(line) for line in lines]
    return results[-1]


def describe(texts, introduction="", path="/{}", *, ids=False):
    """Return a document with an operation for each text."""
    paths = {}
    for name, text in texts.items():
        operation = {"tags": ["kilns"], "description": text, "responses": {"200": {"description": "OK"}}}
        paths[path.format(name)] = {"get": operation | ({"operationId": name} if ids else {})}
    return {"openapi": "3.0.3", "info": {"title": "Kiln", "version": "1", "description": introduction}, "paths": paths}


def save(name, document):
    write(Path(), {name: json.dumps(document, ensure_ascii=False, indent=1)})


def load(name):
    return json.loads(Path(name).read_text(encoding="utf-8"))


def harvest(locale):
    return f"harvest --locale {locale} {locale}.json --source-pages en.json --accept"


def adopt(run, english, **translations):
    run("init . --locales en,de,fr")
    write(Path(), {"apiglot.yml": Path("apiglot.yml").read_text(encoding="utf-8") + SETTINGS.partition("\n")[2]})
    for locale, document in {"en": english, **translations}.items():
        save(f"{locale}.json", document)
    report = run("import", *map(harvest, translations))
    run("generate --replace-harvested")
    return report


def read_export(locale="de"):
    return {path.strip("/"): item["get"]["description"] for path, item in load(f"{locale}.json")["paths"].items()}


def read_site(locale="de"):
    """Return the texts that the pages show for each operation and each field."""
    document = build_document(Project.load(), locale)
    shown = {}
    for page in document.pages:
        for operation in getattr(page, "operations", ()):
            # A title that is taken from the description repeats its first sentence.
            is_repeated = operation.title_source and operation.blocks
            # No document has a title that is made from an ID, so there is nothing to harvest for it.
            is_from_id = any(block.context == "operation title" for block in operation.summary)
            described = replace(operation, summary=()) if is_repeated or is_from_id else operation
            shown[operation.path.strip("/")] = [text.text for text in document.iter_texts(described)]
        for section in getattr(page, "sections", ()):
            for field in section.fields:
                shown[f"{section.definition}.{field.name}"] = [text.text for text in document.iter_texts(field)]
    return shown


def describe_crd(texts):
    """Return a CRD whose objects all have the same shape, which the compact layout shows once."""
    fields = {}
    for name, text in texts.items():
        fields[name] = {"type": "object", "properties": {"name": {"type": "string", "description": text}}}
    return crd_data({"type": "object", "properties": {"spec": {"type": "object", "properties": fields}}})


def read_crd(name):
    schema = yaml.safe_load(Path(name).read_bytes())["spec"]["versions"][0]["schema"]["openAPIV3Schema"]
    fields = schema["properties"]["spec"]["properties"]
    return {name: field["properties"]["name"]["description"] for name, field in fields.items()}
