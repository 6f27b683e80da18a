"""The smallest project with each thing that 0.17.0 was the first to store. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, write
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.17"
LEVELS = "checks:\n  levels:\n    page-broken: error\n"
UMBRELLA = "Парасолька напрокат."


def make_project_of_0_17(project, run):
    """Store a level for the check `page-broken`."""
    shutil.copy(INPUTS / "api.yaml", project)
    run("init . api.yaml --locales en,uk")
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text(encoding="utf-8") + LEVELS)
    run("sync")
    edit_entry(project, "An umbrella for hire.", UMBRELLA)
    finish_with_a_break(project, run)
