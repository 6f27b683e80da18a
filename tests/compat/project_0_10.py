"""The smallest project with each thing that 0.10.0 was the first to store. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text, write
from tests.compat.project_0_7 import acknowledge_break

INPUTS = Path(__file__).parent / "inputs-0.10"
SETTINGS = """\
sources: {api: api.yaml}
commit_pages: false
"""
TITLE_FROM_ID = {"Firings controller start firing": "Почати випалювання"}
TAG_TRANSLATIONS = {
    "Read [the safety rules](guides/safety.md) first.": "Спершу прочитайте [правила безпеки](guides/safety.md).",
    "The heat in degrees.": "Температура в градусах.",
}
GO_COMMENT = {"Fuel cannot change during a firing.": "Паливо не можна змінити під час випалювання."}


def make_project_of_0_10(project, run):
    """Store the keys of a hand-written API, a title from an ID, a Go type's comment and a named `--only` selection."""
    run("init . --locales en,uk --title Pottery")
    shutil.copytree(INPUTS, project, dirs_exist_ok=True)
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text() + SETTINGS)
    run("sync")
    run("import tools.yaml --source wheels --only studio.example.com/v1/Wheel")
    (project / "old-api.md").rename(project.parent / "old-api.md")
    run("adopt ../old-api.md --path old/api.md")
    run("sync")
    for msgid, msgstr in (TITLE_FROM_ID | TAG_TRANSLATIONS | GO_COMMENT).items():
        edit_entry(project, msgid, msgstr)

    shutil.copy(project / "api.yaml", project / "before.yaml")
    replace_text(project / "api.yaml", "              shelves: {type: integer}\n", "")
    run("sync")
    acknowledge_break(project, run)
    run("check")
    run("build --strict")
    # A build writes these pages again.
    for folder in (*project.glob("docs/*/reference"), *project.glob("docs/*/_partials")):
        shutil.rmtree(folder)
