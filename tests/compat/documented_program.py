"""A program that follows the manual of the last release. Run it in an empty folder, on two versions of a source."""

import shutil
import sys
from pathlib import Path

from apiglot import ApiglotError, Output, Project, SourceError


def work_with_a_project(before, source):
    Project.create("reference", shutil.copy(source, "."), locales=["en", "uk"])
    project = Project.load("reference")
    with project.writing():
        project.import_and_update(if_present=True)
        project.update_catalogs()
        project.generate()
    project.reload()

    assert not [finding for finding in project.check() if finding.severity == "error"]
    assert "operation-removed" in [change.rule for change in project.diff(before).changes]
    assert project.stats().coverage
    assert project.list_untranslated("uk")
    assert project.build(strict=True).published


def work_without_a_project(before, source):
    project = Project.from_sources(source, settings={"title": "Kilns"})
    project.generate(output=Output(format="markdown", folder="api"))

    assert list(Path("api").rglob("*.md"))
    assert "error" in [change.level for change in project.diff(before).changes]


def handle_an_error():
    try:
        Project.from_sources("missing.yaml").generate(output=Output(format="markdown", folder="none"))
    except ApiglotError as error:
        failure = error

    assert isinstance(failure, SourceError)
    assert "missing.yaml" in f"{failure.where} {failure.message}"


if __name__ == "__main__":
    work_with_a_project(*sys.argv[1:])
    work_without_a_project(*sys.argv[1:])
    handle_an_error()
