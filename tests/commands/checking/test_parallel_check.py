"""`check` says the same whether one process looks at a project or two do."""

from __future__ import annotations

from pathlib import Path

import pytest
from apiglot.commands.checking.runner import run_checks, should_check_in_parallel
from apiglot.errors import RenderError
from apiglot.workspace.state import ProjectState

from tests.commands.conftest import edited
from tests.site.projects import write_files

pytestmark = pytest.mark.slow


def test_findings_of_both_processes_stand_in_one_order(imported: Path):
    edited(imported)

    found = run_checks(ProjectState(imported), parallel=True)

    assert {"catalog-stale", "page-stale"} <= {finding.check for finding in found}
    assert run_checks(ProjectState(imported)) == found


def test_a_broken_catalog_is_one_finding(imported: Path):
    write_files(imported, {"locales/uk/LC_MESSAGES/light.po": 'msgid "'})

    found = run_checks(ProjectState(imported), parallel=True)

    assert ["catalog-broken"] == [finding.check for finding in found if finding.severity == "error"]


def test_a_template_that_fails_in_the_other_process_is_named_with_its_line(imported: Path):
    write_files(imported, {"templates/resource.md.j2": "\n{{ nothing() }}"})

    with pytest.raises(RenderError, match=r"^templates/resource\.md\.j2:2: 'nothing' is undefined"):
        run_checks(ProjectState(imported), parallel=True)


def test_a_small_project_is_checked_by_one_process(root: Path):
    assert not should_check_in_parallel(ProjectState(root))
