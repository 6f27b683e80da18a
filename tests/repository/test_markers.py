"""`make test-quick` selects tests by their fixtures."""

import pytest


@pytest.fixture
def project(tmp_path):
    return tmp_path / "project"


def test_a_test_without_a_folder_is_quick(request):
    assert not request.node.get_closest_marker("disk")


@pytest.mark.usefixtures("project")
def test_a_test_whose_fixture_needs_a_folder_is_not_quick(request):
    assert request.node.get_closest_marker("disk")
