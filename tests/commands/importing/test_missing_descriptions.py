"""CRDs that controller-gen wrote with `maxDescLen=0`."""

import json
import re

import pytest
import yaml

from tests.guest.hosts import CRDS, OLD_PAGE
from tests.support.small_sources import write


def remove_description(schema):
    return {key: value for key, value in schema.items() if key != "description"}


@pytest.fixture(autouse=True)
def _work_beside_stripped_crds(tmp_path, monkeypatch):
    crds = json.dumps(list(yaml.safe_load_all(CRDS.read_text("utf-8"))))
    stripped = yaml.safe_dump_all(json.loads(crds, object_hook=remove_description))
    monkeypatch.chdir(write(tmp_path, {"stripped.yaml": stripped, "strict.yml": "strict: true"}))


@pytest.mark.parametrize(("source", "warnings"), [("stripped.yaml", 1), (str(CRDS), 0)], ids=["stripped", "whole"])
def test_one_warning_has_the_command_and_fails_no_strict_check(apiglot, source, warnings):
    export = ("generate", source, "--format", "markdown", "--output", "api", "--settings", "strict.yml")

    for result in (apiglot(*export), apiglot(*export, "--check")):
        assert (0, warnings) == (result.exit_code, result.output.count("controller-gen crd"))


def test_adopt_counts_the_descriptions_that_would_be_lost(apiglot):
    output = apiglot("adopt", str(OLD_PAGE.with_name("crd-ref-docs.md")), "stripped.yaml").output

    assert re.search(r"^(\d+) of \1 field descriptions of the old page would be lost", output, re.MULTILINE)
    assert "move it to the field" not in output
