"""The Python API that the manual of the last release teaches keeps working."""

import re
import subprocess
import sys

import apiglot
import pytest

from tests.compat.archives import NEWEST, read_file, read_interface, unpack
from tests.compat.freeze import HERE, name_source
from tests.compat.surface import list_parameters

GUIDE = read_file(f"{NEWEST}/guides/python-api.md")
METHODS = read_interface(NEWEST)["methods"]
DOCUMENTED_METHODS = sorted(METHODS.keys() & set(re.findall(r"(\w+)\(", GUIDE)))


@pytest.mark.parametrize("name", DOCUMENTED_METHODS)
def test_a_documented_method_accepts_the_same_arguments(name):
    current = list_parameters(apiglot.Project)[name]
    positional = [parameter for parameter in METHODS[name] if not parameter.endswith("=")]

    assert current[: len(positional)] == positional
    assert set(METHODS[name]) <= set(current)


def test_the_documented_classes_are_exported():
    names = set(re.findall(r"`([A-Z][a-z]\w+)`", GUIDE))

    assert {"ApiglotError", "Output", "Plan"} <= names <= set(apiglot.__all__)


@pytest.mark.slow
def test_a_program_that_follows_the_manual_runs(tmp_path, tmp_path_factory):
    project = unpack(f"{NEWEST}/project", tmp_path)
    command = [sys.executable, HERE / "documented_program.py", project / "before.yaml", project / name_source(project)]

    result = subprocess.run(command, cwd=tmp_path_factory.mktemp("empty"), capture_output=True, text=True, check=False)

    assert result.returncode == 0, result.stderr
