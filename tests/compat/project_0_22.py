"""A small project of 0.22.0, which stored nothing new. freeze.py makes it with that release."""

import shutil
from pathlib import Path

from tests.compat.editing import edit_entry, replace_text
from tests.compat.project_0_13 import finish_with_a_break

INPUTS = Path(__file__).parent / "inputs-0.22"
OVEN_WORDINGS = ("Час останньої зміни.", "Момент останньої зміни.")
KOREAN_TIME = "마지막으로 변경된 시각이다."
HELD_BACK_DOOR = "Дверцята цієї духовки."


def harvest_oven(project, run):
    shutil.copytree(INPUTS / "pages", project.parent / "pages")
    run("harvest --locale uk ../pages/uk --source-pages ../pages/en --accept")


def make_project_of_0_22(project, run):
    """Store a message of Kubernetes that a harvest split, a draft that a check held back, and a recorded release."""
    shutil.copytree(INPUTS / "project", project, dirs_exist_ok=True)
    run("init . api.yaml kubernetes.yaml --locales en,uk,ko")
    run("sync")
    edit_entry(project, "The time of the last change.", KOREAN_TIME, locale="ko")
    harvest_oven(project, run)
    shutil.copytree(project / "model", project.parent / "1.0")
    replace_text(project / "api.yaml", "wheat, rye", "wheat, rye, spelt")
    run("sync")
    run("diff ../1.0 --record 1.1 --fail-on none")
    finish_with_a_break(project, run)
