"""A program written against release 0.11.0. Run it in an empty directory, with two versions of a source."""

import shutil
import sys
from pathlib import Path

from apiglot import Project


def find_page_that_is_behind(source):
    Project.create("library", shutil.copy(source, "."), locales=["en", "uk"])
    Path("library/docs/en/fees.md").write_text("# Fees\n", encoding="utf-8")
    Path("library/docs/uk/fees.md").write_text("---\ntranslated_from: v00000000\n---\n# Штрафи\n", encoding="utf-8")

    findings = Project.load("library").check()

    assert [finding.file for finding in findings if finding.check == "page-behind"] == ["docs/uk/fees.md"]


if __name__ == "__main__":
    find_page_that_is_behind(sys.argv[2])
