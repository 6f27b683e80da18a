"""The catalogs of the labels and of the built-in model."""

import pytest
from apiglot import Project
from apiglot.bundled import bundled_path

from tools.built_in_catalogs import format_catalogs


def test_the_catalogs_are_up_to_date():
    stale = [path for path, content in format_catalogs().items() if bundled_path(path).read_bytes() != content]

    assert [] == stale, "run `make golden`"


@pytest.mark.slow
def test_the_translations_pass_the_checks(sample):
    findings = Project.load(sample).check(only=["catalogs"])

    assert [] == [finding for finding in findings if finding.severity != "notice"]
