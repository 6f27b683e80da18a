"""A program written against release 0.18.0. Run it in an empty directory, with two versions of a source."""

import shutil
import sys
from pathlib import Path

from apiglot import Project

BOAT = "definitions:\n- name: Boat\n  description: Set `oars` before `sail.\n"


def find_an_unpaired_backtick(source):
    Project.create("sauna", shutil.copy(source, "."), locales=["en", "uk"])
    Path("sauna/model/definitions").mkdir(exist_ok=True)
    Path("sauna/model/definitions/boat.yaml").write_text(BOAT, encoding="utf-8")

    findings = Project.load("sauna").check()

    assert "model/definitions/boat.yaml" in [finding.file for finding in findings if finding.check == "model-invalid"]


if __name__ == "__main__":
    find_an_unpaired_backtick(sys.argv[2])
