"""A report never points at a line that has nothing to do with the change."""

import pytest
from apiglot import Project

from tests.commands.comparing.bakery import diff, read_report
from tests.commands.comparing.farm import check_edit, get, save_api, write_api
from tests.commands.comparing.ovens import format_crd
from tests.commands.comparing.pages.lamps import commit, write

pytestmark = pytest.mark.slow


def locate_errors(report):
    return [(change["file"], change["line"]) for change in report["changes"] if change["level"] == "error"]


def test_removed_operation_has_a_file_and_no_line(empty):
    save_api(empty, {"/fields": get(), "/harvests": get(), "/tractors": get()})
    write_api(empty, {"/fields": get(), "/tractors": get()})

    reports = {
        form: diff("HEAD", "api.json", "--api-only", "--format", form).stdout
        for form in ("github", "text", "markdown", "html")
    }

    assert "::error title=operation-removed,file=api.json::" in reports.pop("github")
    assert all(
        "api.json" in report and "api.json:" not in report.replace("to api.json:", "") for report in reports.values()
    )


def test_removed_method_is_shown_at_its_path(empty):
    save_api(empty, {"/fields": get(), "/harvests": get() | {"post": get()["get"]}})
    write_api(empty, {"/harvests": get(), "/fields": get()})

    ((_, line),) = locate_errors(check_edit())

    assert '"/harvests"' in (empty / "api.json").read_text().splitlines()[line - 1]


def test_removed_operation_is_not_shown_at_another_url_with_its_path(empty):
    save_api(empty, {"/api/fields": get(), "/fields": get()})
    write_api(empty, {"/fields": get()}, servers=[{"url": "/api"}])

    assert [("api.json", 0)] == locate_errors(check_edit())


def test_kind_removed_from_a_file_of_several_has_no_line(empty):
    write(empty, "crds.yaml", format_crd("speed", kind="Mixer") + "---\n" + format_crd("heat"))
    commit(empty)
    write(empty, "crds.yaml", format_crd("heat"))

    assert [("crds.yaml", 0)] == locate_errors(read_report("HEAD", "crds.yaml", "--api-only"))


def test_operation_removed_from_a_model_is_not_shown_at_a_shorter_path(empty):
    write_api(empty, {"/fields": get(), "/fields/old": get(), "/tractors": get()})
    Project.create(empty, locales=("en",)).import_sources(empty / "api.json")
    commit(empty)
    write_api(empty, {"/fields": get(), "/tractors": get()})
    Project.load(empty).import_sources(empty / "api.json")

    assert [("model/discovery.yaml", 0)] == locate_errors(read_report("HEAD", "--api-only"))
