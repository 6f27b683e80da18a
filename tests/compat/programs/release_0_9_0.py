"""A program written against release 0.9.0. Run it in an empty directory, with two versions of a REST API."""

import sys
from pathlib import Path

from apiglot import Project

TIDE = "definitions:\n- {name: Tide, fields: [{name: height, type: integer, required: true}]}\n"


def check_handwritten_type_against_source(source):
    Project.create("tides", locales=["en"])
    Path("tides/api.yaml").write_bytes(Path(source).read_bytes())
    with Path("tides/apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("sources: {api: api.yaml}\n")
    file = Path("tides/model/definitions/tide.yaml")
    file.parent.mkdir(parents=True)
    file.write_text(TIDE, encoding="utf-8")
    project = Project.load("tides")
    project.import_and_update()

    differences = [finding for finding in project.check() if finding.check == "source-differs"]

    assert any("height" in finding.advice and finding.severity == "error" for finding in differences)


if __name__ == "__main__":
    check_handwritten_type_against_source(sys.argv[2])
