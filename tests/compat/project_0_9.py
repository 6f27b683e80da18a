"""The smallest project with each thing that 0.9.0 was the first to store. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text, write
from tests.compat.project_0_7 import MODEL_WRITTEN, acknowledge_break, record_model_written_entry

INPUTS = Path(__file__).parent / "inputs-0.9"
SETTINGS = """\
sources: {api: api.yaml, pond: pond.yaml}
commit_pages: false
"""
POND_TRANSLATIONS = {
    "The width in metres.": "Ширина в метрах.",
    "A layer of puddled clay.": "Шар утрамбованої глини.",
    "https://example.com/digging": "https://example.com/uk/digging",
}
SEED_TRANSLATIONS = {"The name on the packet.": "Назва на пакетику."}
OUTDATED = "Місяць уповні."


def change_source(project, run):
    """Make one translation outdated, and acknowledge the removal of a field."""
    source = project / "api.yaml"
    shutil.copy(source, project / "before.yaml")
    replace_text(source, "The moon is full.", "The moon is never full.")
    replace_text(source, "[height, rising]", "[rising]")
    replace_text(source, "        height: {type: integer}\n", "")
    run("sync")
    acknowledge_break(project, run)


def make_project_of_0_9(project, run):
    """Store the meanings of an enum, a kind that shadows its source, a translated URL and an approved draft."""
    run("init . --locales en,uk --title Garden")
    shutil.copytree(INPUTS, project, dirs_exist_ok=True)
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text() + SETTINGS)
    run("sync")
    for msgid, msgstr in (POND_TRANSLATIONS | SEED_TRANSLATIONS | {"The moon is full.": OUTDATED}).items():
        edit_entry(project, msgid, msgstr)
    record_model_written_entry(project, run, catalog_format=9)
    change_source(project, run)
    edit_entry(project, "The referent's name.", MODEL_WRITTEN)
    run("sync")
    run("check")
    run("build --strict")
    # A build writes these pages again.
    for folder in (*project.glob("docs/*/reference"), *project.glob("docs/*/_partials")):
        shutil.rmtree(folder)
