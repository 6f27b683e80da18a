"""A program written against release 0.4.0. Run it in an empty directory, with two versions of a CRD as arguments."""

import shutil
import sys
from pathlib import Path

from apiglot import ConfigError, Project

if __name__ == "__main__":
    before, after = sys.argv[1:]
    Project.create("reference", locales=["en", "uk"], title="Lamps", commit_pages=False)
    scaffolds = []
    project = Project.load("reference", on_scaffold=scaffolds.append)

    project.import_and_update(shutil.copy(before, "reference/lamps-1.0.yaml"))
    intake = project.import_and_update(shutil.copy(after, "reference/lamps-1.1.yaml"), edits="keep")
    assert [source.name for source in intake.imported.api.sources] == ["lamps-1.0.yaml"]
    assert any(notice.startswith("replaced:") for notice in intake.imported.notices)
    assert intake.update.plan
    assert intake.generated["docs"].changed
    assert len(intake.backlogs) == 1
    assert not project.import_sources(dry_run=True).plan

    update = project.update_catalogs(review=["term:namespace"], locales=["uk"])
    assert update.warnings == ()
    assert project.stats(locales=["uk"]).review_steps is not None
    assert "The power." in [entry.msgid for _, entry in project.list_untranslated("uk", kinds=["Lamp"])]

    with project.lock():
        assert Path("reference/apiglot.yml").is_file()
    project.reload()
    assert "docs" in project.generate(locales=["en", "uk"], replace_harvested=True)
    assert [finding for finding in project.check() if finding.severity == "error"] == []

    report = project.diff(before, api_only=True)
    assert {change.rule for change in report.changes} == {"field-removed"}
    assert [notice for notice in report.notices if notice.reason == "base-fault"] == []

    shop = Project.from_sources(Path(after).with_name("shop.yaml"), settings={"title": "Shop"})
    built = shop.build(site_dir="public", strict=True)
    assert built.published
    assert list(built.wrong_examples) == []

    errors = []
    try:
        project.check(only=["nothing"])
    except ConfigError as error:
        errors.append(error.where)
    assert errors == ["only"]
