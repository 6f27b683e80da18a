"""The smallest project with each thing that 0.15.0 was the first to store. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.15"
LOWER_DECK = "Під автомобілями."


def make_project_of_0_15(project, run):
    """Store the names of an integer enum's values, and the translation of a value's meaning."""
    shutil.copy(INPUTS / "api.yaml", project)
    run("init . api.yaml --locales en,uk")
    run("sync")
    edit_entry(project, "Below the cars.", LOWER_DECK)
    finish_with_a_break(project, run)
