"""The Python API that the manual of the last release teaches keeps working."""

import subprocess
import sys

import pytest

from tests.compat.archives import NEWEST, unpack
from tests.compat.freeze import HERE, name_source


@pytest.mark.slow
def test_a_program_that_follows_the_manual_runs(tmp_path, tmp_path_factory):
    project = unpack(f"{NEWEST}/project", tmp_path)
    command = [sys.executable, HERE / "documented_program.py", project / "before.yaml", project / name_source(project)]

    result = subprocess.run(command, cwd=tmp_path_factory.mktemp("empty"), capture_output=True, text=True, check=False)

    assert result.returncode == 0, result.stderr
