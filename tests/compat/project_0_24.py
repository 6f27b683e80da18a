"""The smallest project with each thing that 0.24.0 was the first to store. freeze.py makes it with that release."""

import shlex
import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text, write
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.24"
RESTORED_LIMIT = "Найбільша кількість скибок у відповіді."
OUTDATED_WEIGHT = "Вага включає скоринку."
MILK = "З чого зроблено сир. На етикетці вказано ферму."
REVIEWED_FIELD = "Токен, який треба знайти."
REWORDED_LIMIT = "The most slices to return."
REVERSED_WEIGHT = "The weight excludes the rind."


def make_project_of_0_24(project, run):
    """Store catalogs of format 10, a restored and an outdated translation, a recorded paragraph and the console.

    The hand-written TokenReview has the operations of `standard`, although Kubernetes can only create one.
    """
    shutil.copy(INPUTS / "api.yaml", project)
    run("init . api.yaml --locales en,uk")
    shutil.copytree(INPUTS, project, dirs_exist_ok=True)
    write(project / "apiglot.yml", (project / "apiglot.yml").read_text(encoding="utf-8") + "console: true\n")
    run("sync")
    edit_entry(project, "The maximum number of slices to return.", RESTORED_LIMIT)
    edit_entry(project, "The weight includes the rind.", OUTDATED_WEIGHT)
    edit_entry(project, "The token to look up.", REVIEWED_FIELD)
    run("sync")

    shutil.copytree(project / "model", project.parent / "1.0")
    replace_text(project / "api.yaml", "The maximum number of slices to return.", REWORDED_LIMIT)
    replace_text(project / "api.yaml", "The weight includes the rind.", REVERSED_WEIGHT)
    replace_text(project / "api.yaml", "What it is made from.", "What the cheese is made from.")
    run("sync")
    run(f"update --accept {shlex.quote(REWORDED_LIMIT)}")
    edit_entry(project, "What the cheese is made from. The label names the farm.", MILK)
    run("diff ../1.0 --record 1.1 --fail-on none")
    finish_with_a_break(project, run)
