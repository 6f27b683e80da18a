"""`make test` selects tests by their fixtures, and the tests for maintainers run only on request."""

import sys

import pytest

from tests.support.programs import run_program


@pytest.fixture
def project(tmp_path):
    return tmp_path / "project"


def test_a_test_without_a_folder_is_quick(request):
    assert not request.node.get_closest_marker("disk")


@pytest.mark.usefixtures("project")
def test_a_test_whose_fixture_needs_a_folder_is_not_quick(request):
    assert request.node.get_closest_marker("disk")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("markers", "variable", "is_selected"),
    [("", "", False), ("maintainer", "", True), ("", "true", True), ("not extended", "true", False)],
)
def test_a_test_for_maintainers_runs_only_on_request(root, markers, variable, is_selected):
    command = [sys.executable, "-m", "pytest", "--collect-only", "-m", markers, "tests/i18n/test_interface.py"]

    printed = run_program(*command, cwd=root, APIGLOT_MAINTAINER=variable).stdout

    assert is_selected == ("test_every_short_ui_string_has_a_comment" in printed)
