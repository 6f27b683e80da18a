"""A program written against release 0.3.0. Run it in an empty directory, with two versions of a CRD as arguments."""

import sys
from pathlib import Path

from apiglot import Plan, Project, QueryError

if __name__ == "__main__":
    before, after = sys.argv[1:]
    created = []
    project = Project.create(
        "reference", locales=["en", "uk"], title="Lamps", on_created=lambda files, _: created.extend(files)
    )
    assert "apiglot.yml" in created
    project.import_sources(after)

    adopted = project.adopt(Path(after).with_name("old-api.md"), path="api/spec.md")
    assert (adopted.file.name, adopted.matched > 0, list(adopted.unmatched)) == ("adopted.yaml", True, [])

    project.update_catalogs(review=["uk"])
    project.update_catalogs(accept=["uk"], doubtful=True)
    assert isinstance(project.export_glossaries(), Plan)
    stats = project.stats(locales=["uk"])
    assert stats.coverage
    assert stats.steps is not None

    report = project.diff(before)
    release = project.record_release("1.1", report)
    assert {change.rule for change in release.changes} == {"field-removed"}
    assert "The power." in str(project.explain("lamp.spec", locale="en", api_version="light.example.com/v1"))
    assert project.write_schemas("schemas", locales=["uk"]).added
    assert [file.path for file in project.copy_template("resource.md.j2").added] == ["templates/resource.md.j2"]

    assert project.prepare_site(["en"]).added
    assert project.build(strict=True).published
    assert Path("reference/site/api/spec/index.html").is_file()

    in_memory = Project.from_sources(after, adopted=adopted.file)
    assert in_memory.build(site_dir="public").published
    assert Path("public/en/api/spec/index.html").is_file()

    errors = []
    try:
        project.explain("nothing")
    except QueryError as error:
        errors.append(error.message)
    assert errors
