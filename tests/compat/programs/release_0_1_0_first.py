"""A program written against release 0e8087c. Run it in an empty directory, with two versions of a CRD as arguments."""

import sys
from pathlib import Path

from generator.bundled import bundled_path

from generator import (
    ImportRequest,
    Languages,
    NewProject,
    Project,
    apply,
    build_site,
    compared,
    covered,
    find_project,
    findings,
    locked,
    new_project,
    pages_plan,
    planned_import,
    planned_update,
    progress_plan,
    sides,
    site,
)

if __name__ == "__main__":
    before, after = sys.argv[1:]
    root = Path("reference").absolute()
    assert "apiglot.yml" in new_project(root, NewProject(locales=("en", "de")))
    assert find_project(root / "docs") == root
    with locked(root):
        imported = planned_import(Project(root), ImportRequest(sources=(after,)))
        apply(imported.plan, root / "model")
    assert (imported.report.documents, imported.report.kinds, imported.new, imported.kept) == (1, 2, ("crd.yaml",), ())
    project = Project(root)
    apply(planned_update(project, Languages(project)).plan, root)
    languages = Languages(project)
    apply(pages_plan(project, languages, ("en", "de")), root / "docs")
    assert not [each for each in findings(project, languages) if each.severity == "error"]
    (stats,) = covered(project, languages)
    assert (stats.locale, stats.total.share, stats.total.complete) == ("de", 0, False)
    assert (bundled_path("templates") / "resource.md.j2").is_file()
    apply(progress_plan(project, languages), root)
    built = build_site(site(project, languages), strict=True)
    report = compared(*sides(project, languages, before, None), languages)
    assert {change.rule for change in report.changes} == {"field-removed"}
    assert built.published
    assert (root / "site/de/reference/light/lamp-v1/index.html").is_file()
