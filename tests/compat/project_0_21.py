"""A small project of 0.21.0, which stored nothing new. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.21"
CASK_SIZE = "Вона вміщує 1 літр."
STACK_SIZE = "У штабелі 24 штуки."


def make_project_of_0_21(project, run):
    """Store an error that a flag dismisses, one that a comment does, and a patch that adds to a grown list."""
    shutil.copy(INPUTS / "api.yaml", project)
    run("init . api.yaml --locales en,uk")
    shutil.copytree(INPUTS, project, dirs_exist_ok=True)
    run("sync")
    edit_entry(project, "It holds 100 centilitres.", CASK_SIZE)
    edit_entry(project, "A stack has 2 dozen.", STACK_SIZE)
    catalog = project / "locales/uk/LC_MESSAGES/common.po"
    replace_text(catalog, 'msgid "It holds', '#, ignore-number-different\nmsgid "It holds')
    replace_text(catalog, "#. Cask.stack", "# apiglot-ignore: number-different\n#. Cask.stack")
    replace_text(project / "api.yaml", "oak, chestnut", "oak, chestnut, acacia")
    finish_with_a_break(project, run)
