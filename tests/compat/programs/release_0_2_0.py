"""A program written against release 0.2.0. Run it in an empty directory, with two versions of a CRD as arguments."""

import subprocess
import sys
from pathlib import Path

from apiglot import ApiglotError, BuildReport, Finding, Output, Plan, Project, Report, SourceError

if __name__ == "__main__":
    before, after = sys.argv[1:]
    subprocess.run([sys.executable, "-m", "apiglot", "init", "reference", "--locales", "en,de"], check=True)
    project = Project.load("reference", on_scaffold=print)
    assert project.import_sources(after, dry_run=True).plan.added
    imported = project.import_sources(after, only=["light.example.com"], name="lamps", strict=True, edits="keep")
    assert [source.name for source in imported.api.sources] == ["lamps"]
    assert isinstance(imported.notices, tuple)
    update = project.update_catalogs(fix=True, accept=["*"])
    assert [each.locale for each in update.report.locales] == ["de"]
    assert "locales/de/LC_MESSAGES/light.po" in [file.path for file in update.plan.added]

    plans = project.generate()
    assert isinstance(plans["docs"], Plan)
    assert all(file.path.endswith(".md") and file.content for file in plans["docs"].added)
    assert not project.generate(locales=["de"])["docs"]
    export = project.generate(locales=["de"], output=Output(format="markdown", folder="api/{locale}", by="all"))
    assert [file.path for file in export["api/de"].added] == ["reference.md"]
    assert (export["api/de"].changed, export["api/de"].removed) == ((), ())

    project.reload()
    findings = project.check(only=["model", "pages", "catalogs", "links"])
    assert all(isinstance(each, Finding) and each.severity != "error" for each in findings)
    report = project.diff(before, stability="stable")
    assert isinstance(report, Report)
    assert {change.rule for change in report.changes} == {"field-removed"}
    assert all(change.level and change.path for change in report.changes)
    assert not report.acknowledged
    with project.lock():
        assert project.config.locale_codes == ("en", "de")
    built = project.build(strict=True, progress=lambda *_: None, on_generated=print)
    assert isinstance(built, BuildReport)
    assert (built.published, built.warnings, built.pages > 0) == (True, (), True)
    assert Path("reference/site/de/reference/light/lamp-v1/index.html").is_file()

    in_memory = Project.from_sources(after, settings={"title": "Lamps"})
    in_memory.generate(output=Output(format="hugo", folder="content"))
    assert Path("content/light/lamp-v1.md").is_file()
    assert in_memory.build(site_dir="public").published
    assert Path("public/en/reference/light/lamp-v1/index.html").is_file()

    errors = []
    try:
        Project.from_sources("missing.yaml")
    except ApiglotError as error:
        errors.append((type(error), error.where, bool(error.message)))
    assert errors == [(SourceError, "missing.yaml", True)]
