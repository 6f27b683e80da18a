"""A small project of 0.18.0, which stored nothing new. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.18"
STAYS_ON = "Не вимикається."


def make_project_of_0_18(project, run):
    """Store an outdated copy of a translation that another field still uses."""
    shutil.copy(INPUTS / "api.yaml", project)
    run("init . api.yaml --locales en,uk")
    run("sync")
    edit_entry(project, "It stays on.", STAYS_ON)
    stove = "stove: {type: boolean, description: It stays on"
    replace_text(project / "api.yaml", stove, f"{stove} all night")
    finish_with_a_break(project, run)
