"""A small project of 0.20.0, which first stored overlays of format 2. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.20"
LOOM_OVERLAY = "model/overlay/definitions/loom.yaml"
FRAME_NAME = "Назва на рамі."


def make_project_of_0_20(project, run):
    """Store two patches that wait for a review, because the source changed the values that they override."""
    shutil.copy(INPUTS / "api.yaml", project)
    run("init . api.yaml --locales en,uk")
    shutil.copytree(INPUTS, project, dirs_exist_ok=True)
    run("sync")
    edit_entry(project, "The name on the frame.", FRAME_NAME)
    replace_text(project / "api.yaml", "maxLength: 300", "maxLength: 200")
    replace_text(project / "api.yaml", "wool, linen, nettle", "wool, nettle")
    finish_with_a_break(project, run)
