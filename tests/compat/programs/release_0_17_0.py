"""A program written against release 0.17.0. Run it in an empty directory, with two versions of a source."""

import shutil
import sys
from pathlib import Path

from apiglot import Project


def find_a_broken_page(source):
    Project.create("umbrella", shutil.copy(source, "."), locales=["en", "uk"])
    conflict = "<<<<<<< HEAD\nOne euro.\n=======\nTwo euros.\n>>>>>>> topic\n"
    Path("umbrella/docs/en/fees.md").write_text(f"# Fees\n\n{conflict}", encoding="utf-8")

    findings = Project.load("umbrella").check()

    assert ["docs/en/fees.md"] == [finding.file for finding in findings if finding.check == "page-broken"]


if __name__ == "__main__":
    find_a_broken_page(sys.argv[2])
