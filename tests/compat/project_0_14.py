"""The smallest project with each thing that 0.14.0 was the first to store. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text, write
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.14"
DESCRIPTION = "Абонемент на всі підйомники."
OUTDATED_TITLE = "Зимовий сезон"


def make_project_of_0_14(project, run):
    """Store the outdated translation of a reworded `nav` title, a dotted type name and a `properties: {}` map."""
    shutil.copy(INPUTS / "api.yaml", project)
    run("init . api.yaml --locales en,uk")
    settings = project / "mkdocs.yml"
    write(
        settings, settings.read_text(encoding="utf-8") + "nav:\n- Winter season: index.md\n- API: reference/index.md\n"
    )
    run("sync")
    edit_entry(project, "A pass for all lifts.", DESCRIPTION)
    edit_entry(project, "Winter season", OUTDATED_TITLE)
    run("sync")
    replace_text(settings, "Winter season", "Summer season")
    finish_with_a_break(project, run)
