"""The smallest project with each thing that 0.7.0 was the first to store. freeze.py makes it with that release."""

import json
import shutil
from pathlib import Path

import polib

from tests.compat.editing import edit_entry, replace_text, write

INPUTS = Path(__file__).parent / "inputs-0.7"
CATALOGS = "locales/uk/LC_MESSAGES"
SETTINGS = """\
outputs: [{format: source, folder: "translated/{locale}", locales: [uk]}]
translations: {publish_drafts: true}
show_internal: used-types
servers: {api: ["https://stoves.example.com/v1"]}
console: scalar.js
"""
STOVE_TRANSLATIONS = {
    "A stove heats a room.": "Піч гріє кімнату.",
    "The volume of the firebox.": "Місткість топки.",
    "Looks into the stove.": "Зазирає в піч.",
    "Lights a Stove.": "Розпалює Stove.",
    "Only for small stoves.": "Лише для малих печей.",
    "Selects one room.": "Вибирає одну кімнату.",
    "Strikes no match.": "Не запалює сірника.",
}
TEMPLATE_TRANSLATIONS = {
    "Ask the chimney sweep.": "Запитайте сажотруса.",
    "Open a window first.": "Спершу відчиніть вікно.",
}
OTHER_TRANSLATIONS = {"Wood or coal.": "Дрова або вугілля.", "The roof keeps the rain out.": "Дах захищає від дощу."}
MODEL_WRITTEN = "Імʼя обʼєкта, на який вказує посилання."
"""The built-in translation of another English text, so a page can get it only from the project."""
UNSEGMENTED = "Бере поліно зі стосу, насамперед **сухе**."
ACCEPTED_LABEL = "Responses"
DOUBTFUL_DRAFT = "Засувка відчинена."
FILLER = "The log is long."


def harvest_unsegmented_description(project, run):
    """Harvest a copy of the document that has one paragraph in place of two."""
    copy = project.parent / "uk.yaml"
    shutil.copy(project / "api.yaml", copy)
    replace_text(copy, "Takes a log from the pile.\n\n        Dry logs come first.", UNSEGMENTED)
    run("harvest --locale uk ../uk.yaml --source-pages api.yaml --accept")


def record_model_written_entry(project, run, catalog_format=7):
    """Upgrade the project as a copy of the repository of 0.6.0, whose built-in texts then count as model-written."""
    edit_entry(project, "The referent's name.", MODEL_WRITTEN)
    replace_text(project / CATALOGS / "common.po", f"Catalog-Format: {catalog_format}", "Catalog-Format: 6")
    write(project / "locales/built-in/uk/titles.yaml", "{}\n")
    run("update")
    shutil.rmtree(project / "locales/built-in")


def rebuild_like_a_platform(path):
    """Keep only the texts and flags of a PO file, and the header fields that gettext knows."""
    catalog = polib.pofile(str(path), wrapwidth=0)
    del catalog.metadata["X-Apiglot-Catalog-Format"]
    for entry in catalog:
        entry.comment = entry.tcomment = ""
        entry.occurrences = []
    catalog.save()


def return_draft_without_comments(project, run):
    """Let a platform add a draft, then change a message, so that Apiglot writes the file with its doubt."""
    edit_entry(project, "The damper is open.", DOUBTFUL_DRAFT, fuzzy=True)
    rebuild_like_a_platform(project / CATALOGS / "heat.po")
    replace_text(project / "model/heat/poker-v1.yaml", "type: integer", "type: integer, description: In inches.")
    run("sync")


def change_source(project, run):
    """Reword an untranslated message, which gets a filler, and acknowledge a break inside a renamed type."""
    source = project / "api.yaml"
    shutil.copy(source, project / "before.yaml")
    replace_text(source, "The log is short.", FILLER)
    replace_text(source, "      required: [bark]\n", "")
    replace_text(source, "        bark: {type: string}\n", "")
    replace_text(source, "schemas/Log", "schemas/Billet")
    replace_text(source, "    Log:", "    Billet:")
    run("sync")
    acknowledge_break(project, run)


def acknowledge_break(project, run):
    """Write ack.yml for the one breaking change since before.yaml."""
    report = json.loads(run("diff before.yaml api.yaml --fail-on none --format json"))
    (fingerprint,) = [change["fingerprint"] for change in report["changes"] if change["level"] == "error"]
    write(project / "ack.yml", f'acknowledgements:\n- {{fingerprint: "{fingerprint}", reason: Intended.}}\n')


def make_project_of_0_7(project, run):
    """Store short forms, extending templates, the new settings, and each new kind of catalog entry."""
    shutil.copytree(INPUTS / "sources", project, dirs_exist_ok=True)
    run("init . api.yaml --locales en,uk --title Stoves")
    shutil.copytree(INPUTS / "hand-written", project, dirs_exist_ok=True)
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text() + SETTINGS)
    run("sync")
    for page in shutil.copytree(INPUTS / "old-pages", project.parent / "old").iterdir():
        run(f"adopt ../old/{page.name} --path old/{page.name}")

    translations = STOVE_TRANSLATIONS | TEMPLATE_TRANSLATIONS | OTHER_TRANSLATIONS
    for msgid, msgstr in translations.items():
        edit_entry(project, msgid, msgstr)
    record_model_written_entry(project, run)
    harvest_unsegmented_description(project, run)
    run(f"update --locale uk --review {ACCEPTED_LABEL}")
    run(f"update --locale uk --accept {ACCEPTED_LABEL}")
    return_draft_without_comments(project, run)
    change_source(project, run)
    run("check")
    run("build --strict")
    # Git ignores these pages in a project that was created with its sources. It keeps the forwarding pages.
    for folder in (*project.glob("docs/*/reference"), *project.glob("docs/*/_partials")):
        shutil.rmtree(folder)
