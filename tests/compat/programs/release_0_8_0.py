"""A program written against release 0.8.0. Run it in an empty directory, with two versions of a REST API."""

import sys
from pathlib import Path

from apiglot import Project

TIDE = "definitions:\n- {name: Tide, description: Our own tide., fields: [{name: height, type: integer}]}\n"


def import_beside_handwritten_type(source):
    project = Project.create("tides", locales=["en"])
    file = Path("tides/model/definitions/tide.yaml")
    file.parent.mkdir(parents=True)
    file.write_text(TIDE, encoding="utf-8")
    project.reload()

    intake = project.import_and_update(source, edits="discard")

    assert file.read_text(encoding="utf-8") == TIDE
    assert any("Tide.height was removed" in line for line in intake.imported.notices)


def hear_of_replaced_edit():
    page = Path("tides/docs/en/reference/definitions/tide.md")
    page.write_text(page.read_text(encoding="utf-8").replace("Our own", "An edited"), encoding="utf-8")
    warnings = []

    Project.load("tides", log=print, warn=warnings.append).import_and_update(if_present=True)

    assert any("tide.md" in line for line in warnings)


if __name__ == "__main__":
    import_beside_handwritten_type(sys.argv[2])
    hear_of_replaced_edit()
