"""A program written against release 0.13.0. Run it in an empty directory, with two versions of a source."""

import shutil
import sys
from pathlib import Path

from apiglot import Project


def add_nav_title(source):
    Project.create("tram", shutil.copy(source, "."), locales=["en", "uk"])
    with Path("tram/mkdocs.yml").open("a", encoding="utf-8") as settings:
        settings.write("nav:\n- Timetable: index.md\n")

    intake = Project.load("tram").import_and_update()

    assert intake.has_changes
    assert 'msgctxt "title in nav"\nmsgid "Timetable"' in Path("tram/locales/uk/LC_MESSAGES/ui.po").read_text("utf-8")


def find_misplaced_host_file():
    Path("tram/docs/en/_redirects").write_text("/old /en/ 301\n", encoding="utf-8")

    findings = Project.load("tram").check()

    assert [finding.file for finding in findings if finding.check == "host-file-misplaced"] == ["docs/en/_redirects"]


if __name__ == "__main__":
    add_nav_title(sys.argv[2])
    find_misplaced_host_file()
