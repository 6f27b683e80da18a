"""A small project of 0.19.0, which stored nothing new. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.19"
DOOR_NAME = "Назва на дверцятах."
DOUBTED = "Як довго вона холоне."
DOUBT = "# Doubtful: it says cools, not burns"


def make_project_of_0_19(project, run):
    """Store a doubted translation, and a patch and a badge that do not record the values that they override."""
    shutil.copy(INPUTS / "api.yaml", project)
    run("init . api.yaml --locales en,uk")
    shutil.copytree(INPUTS, project, dirs_exist_ok=True)
    run("sync")
    edit_entry(project, "The name on the door.", DOOR_NAME)
    edit_entry(project, "How long it burns.", DOUBTED, fuzzy=True)
    replace_text(project / "locales/uk/LC_MESSAGES/common.po", "#. Kiln.hours", f"{DOUBT}\n#. Kiln.hours")
    finish_with_a_break(project, run)
