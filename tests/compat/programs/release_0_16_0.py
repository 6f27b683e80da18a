"""A program written against release 0.16.0. Run it in an empty directory, with two versions of a source."""

import shutil
import sys
from pathlib import Path

from apiglot import Project


def raise_a_warning(source):
    Project.create("locker", shutil.copy(source, "."), locales=["en", "uk"])
    shutil.copytree("locker/locales/uk", "locker/locales/de")
    with Path("locker/apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("checks: {levels: {locale-unread: error}}\n")

    findings = Project.load("locker").check(only=["catalogs"])

    assert ["error"] == [finding.severity for finding in findings if finding.check == "locale-unread"]


if __name__ == "__main__":
    raise_a_warning(sys.argv[2])
