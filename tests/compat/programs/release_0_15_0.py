"""A program written against release 0.15.0. Run it in an empty directory, with two versions of a source."""

import shutil
import sys

from apiglot import Finding, Project


def find_removed_language(source):
    Project.create("ferry", shutil.copy(source, "."), locales=["en", "uk"])
    shutil.copytree("ferry/locales/uk", "ferry/locales/de")

    findings = Project.load("ferry").check(only=["catalogs"])

    [unread] = [finding for finding in findings if finding.check == "locale-unread"]
    assert isinstance(unread, Finding)
    assert unread.severity != "error"


if __name__ == "__main__":
    find_removed_language(sys.argv[2])
