"""The smallest project with each thing that 0.13.0 was the first to store. freeze.py makes it with that release."""

import re
import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text, write
from tests.compat.project_0_7 import acknowledge_break

INPUTS = Path(__file__).parent / "inputs-0.13"
NAV = "nav:\n- Home: index.md\n- Travel: [Prices: fares.md]\n- API: reference/index.md\n"
NAV_TITLES = {"Travel": "Подорожі", "Prices": "Ціни"}
"""The titles of a section and of a page. The others stay untranslated."""
ANNOUNCEMENT = "Нічний трамвай повернувся."
API_TITLE = "API трамваїв"
HOST_FILES = ("_redirects", ".well-known/security.txt")


def make_project_of_0_13(project, run):
    """Store translated `nav` titles, an override's string, a REST API's title, `root_redirects` and host files."""
    shutil.copy(INPUTS / "api.yaml", project)
    run("init . api.yaml --locales en,uk")
    shutil.copytree(INPUTS, project, dirs_exist_ok=True)
    for name, text in {"mkdocs.yml": NAV, "apiglot.yml": "root_redirects: true\n"}.items():
        write(project / name, (project / name).read_text(encoding="utf-8") + text)
    replace_text(project / "mkdocs.yml", "# custom_dir:", "custom_dir:")
    run("sync")
    for msgid, msgstr in {**NAV_TITLES, "The night tram is back.": ANNOUNCEMENT, "Tram API": API_TITLE}.items():
        edit_entry(project, msgid, msgstr)
    finish_with_a_break(project, run)


def finish_with_a_break(project, run):
    """Remove the DELETE operation of api.yaml, acknowledge that, and build the site."""
    shutil.copy(project / "api.yaml", project / "before.yaml")
    write(project / "api.yaml", re.sub(r".* delete:.*\n", "", (project / "api.yaml").read_text()))
    run("sync")
    acknowledge_break(project, run)
    run("check")
    run("build --strict")
    # A build writes these pages again.
    for folder in (*project.glob("docs/*/reference"), *project.glob("docs/*/_partials")):
        shutil.rmtree(folder)
