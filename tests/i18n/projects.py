"""A small project with one CRD, and the steps that a translator takes in it."""

import json
from concurrent.futures import ThreadPoolExecutor

import yaml
from apiglot.diagnostics.registry import CATEGORIES
from apiglot.i18n.po.files import format_po, read_po
from apiglot.i18n.po.stored_entries import interpret_entry
from msgspec.structs import replace

from tests.support.command_line import run_apiglot
from tests.support.small_sources import use_full_layout

DESCRIPTIONS = {
    "colour": "The colour of the bulb.",
    "delay": "The node waits 30 seconds.",
    "watts": "The power of the bulb.",
}
TEXT_CATEGORIES = ("Meaning", "Code, names and numbers", "Placeholders", "Formatting")
LOWERED_CHECKS = {"levels": {check: "warning" for name in TEXT_CATEGORIES for check in CATEGORIES[name]}}
"""The `checks` of an owner who publishes translations that a build refuses by default."""


def invoke(*words, code=0):
    return run_apiglot(*words, exit_code=code).output


def run(project, *words, code=0):
    return invoke("--project", project, *words, code=code)


def run_in_thread(*words, code=0):
    """Run a command that starts an event loop. Playwright leaves one running in the main thread."""
    with ThreadPoolExecutor(1) as pool:
        return pool.submit(run, *words, code=code).result()


def write_crd(project, descriptions):
    fields = {name: {"type": "string", "description": text} for name, text in descriptions.items()}
    schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": fields}}}
    crd = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "lamps.light.example.com"},
        "spec": {
            "group": "light.example.com",
            "names": {"kind": "Lamp", "plural": "lamps"},
            "scope": "Namespaced",
            "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}],
        },
    }
    (project / "lamp.yaml").write_text(yaml.safe_dump(crd))
    return project / "lamp.yaml"


def make_project(folder, locales, descriptions=DESCRIPTIONS):
    project = folder / "project"
    invoke("init", project, "--locales", locales)
    use_full_layout(project)
    run(project, "import", write_crd(project, descriptions))
    run(project, "update")
    return project


def configure(project, **settings):
    file = project / "apiglot.yml"
    file.write_text(yaml.safe_dump(yaml.safe_load(file.read_bytes()) | settings))


def po_file(project, locale, domain="light"):
    return project / "locales" / locale / "LC_MESSAGES" / f"{domain}.po"


def read_entries(project, locale, domain="light"):
    catalog = read_po(po_file(project, locale, domain).read_bytes(), "", domain)
    return {entry.msgid: interpret_entry(entry) for entry in catalog.entries}


def edit_entry(project, locale, msgid, domain="light", **changes):
    file = po_file(project, locale, domain)
    catalog = read_po(file.read_bytes(), "", domain)
    assert any(entry.msgid == msgid for entry in catalog.by_key.values())
    edited = catalog.mapped(lambda entry: replace(entry, **changes) if entry.msgid == msgid else entry)
    file.write_bytes(format_po(edited).encode())


def render_page(project, locale):
    run(project, "generate", "--locale", locale)
    return (project / "docs" / locale / "reference/light/lamp-v1.md").read_text(encoding="utf-8")


def read_stats(project, locale, *options):
    return json.loads(run(project, "stats", "--locale", locale, "--format", "json", *options))["locales"][0]
