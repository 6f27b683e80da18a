"""The smallest project with each thing that 0.23.0 was the first to store. freeze.py makes it with that release."""

import shutil
import subprocess

from tests.compat.editing import edit_entry, replace_text
from tests.compat.project_0_13 import finish_with_a_break
from tests.compat.project_0_22 import INPUTS, harvest_oven

FLOUR = "З чого спечено хлібину."
OUTDATED_SUMMARY = "Прочитати хлібину"
LONG_ANSWER = "요청한 빵이며, 주문할 때 고른 밀가루의 종류와 화덕에서 구운 시각에 대한 정보를 모두 함께 담고 있다."
"""gettext wraps it."""


def make_project_of_0_23(project, run):
    """Store harvested places of format 2, a filler in a wrapped file, an outdated text and a recorded description."""
    shutil.copytree(INPUTS / "project", project, dirs_exist_ok=True)
    run("init . api.yaml kubernetes.yaml --locales en,uk,ko")
    run("sync")
    harvest_oven(project, run)
    edit_entry(project, "Read a loaf", OUTDATED_SUMMARY)
    edit_entry(project, "The loaf.", LONG_ANSWER, locale="ko")
    for path in project.glob("locales/ko/*/*.po"):
        subprocess.run(["msgcat", "--output", path, path], check=True)

    shutil.copytree(project / "model", project.parent / "1.0")
    replace_text(project / "api.yaml", "What it is baked from.", "What the loaf is baked from.")
    replace_text(project / "api.yaml", "Read a loaf", "Weigh a loaf")
    run("sync")
    edit_entry(project, "What the loaf is baked from.", FLOUR)
    run("diff ../1.0 --record 1.1 --fail-on none")
    finish_with_a_break(project, run)
