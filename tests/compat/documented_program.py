"""A program that follows the manual of the last release. Run it in an empty folder, on two versions of a source."""

import shutil
import sys
from pathlib import Path

from apiglot import ApiglotError, Output, Project, SourceError


def read(result, attributes):
    return [getattr(result, name) for name in attributes.split()]


def work_with_a_project(before, source):
    Project.create("reference", shutil.copy(source, "."), locales=["en", "uk"])
    project = Project.load("reference")
    with project.writing():
        read(project.import_sources(Path(source).name), "plan notices")
        read(project.import_and_update(if_present=True), "imported update generated backlogs")
        read(project.update_catalogs(), "plan report warnings")
        read(project.copy_template("parts/term.md.j2"), "added changed removed")
        project.generate()
    project.reload()

    assert not [finding for finding in project.check() if finding.severity == "error"]
    assert "operation-removed" in [change.rule for change in project.diff(before).changes]
    read(project.diff(before), "changes acknowledged translations pages")
    read(project.stats(), "coverage steps review_steps")
    assert project.list_untranslated("uk")
    report = project.build(strict=True)
    read(report, "pages warnings source_warning")
    assert report.published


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
