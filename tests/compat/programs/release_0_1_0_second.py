"""A program written against release 9a36c76. Run it in an empty directory, with two versions of a CRD as arguments."""

import sys
from pathlib import Path

from apiglot import (
    ImportRequest,
    NewProject,
    Project,
    answer,
    apply,
    build_site,
    compared,
    covered,
    find_project,
    findings,
    load_config,
    locked,
    new_project,
    pages_plan,
    planned_harvest,
    planned_import,
    planned_update,
    progress_plan,
    reference,
    schemas_plan,
    sides,
    site,
    template_plan,
)

if __name__ == "__main__":
    before, after = sys.argv[1:]
    root = Path("reference").absolute()
    assert "apiglot.yml" in new_project(root, NewProject(locales=("en", "de")))
    assert find_project(root / "docs") == root
    with locked(root):
        imported = planned_import(Project(root), ImportRequest(sources=(after,)))
        apply(imported.plan, root / "model")
    assert len(imported.result.api.resources) == 2
    apply(planned_update(Project(root)).plan, root)
    project = Project(root)
    apply(pages_plan(project, ("en", "de")), root, "docs")
    assert not [each for each in findings(project) if each.severity == "error"]
    (stats,) = covered(project)
    assert (stats.locale, stats.total.percent) == ("de", 0)
    assert answer(reference(root, load_config(root), "en"), "lamp.spec.watts").brief.name == "watts"
    assert "en/all.json" in [file.path for file in schemas_plan(project, ("en",), Path("schemas")).added]
    assert template_plan(project, "parts/example.md.j2").added
    assert planned_harvest(project, "de", [Path(after)])[1].locale == "de"
    apply(progress_plan(project), root)
    built = build_site(site(project), strict=True)
    report = compared(*sides(project, before, None), project)
    assert {change.rule for change in report.changes} == {"field-removed"}
    assert built.published
    assert (root / "site/de/reference/light/lamp-v1/index.html").is_file()
