"""The everyday commands load none of the optional parts that a project does not use."""

import subprocess
import sys
import tomllib

import pytest

from tests.support.paths import ROOT

SCRIPT = """
import sys
from apiglot.cli import main

main(["init", ".", sys.argv[1], "--locales", "en,uk"], standalone_mode=False)
for command in ("sync", "check", "stats", "diff ."):
    try:
        main(command.split())
    except SystemExit as end:
        assert not end.code, command
print(*sys.modules)
"""


@pytest.mark.slow
def test_the_core_runs_without_the_optional_parts(tmp_path):
    contracts = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["tool"]["importlinter"]["contracts"]
    (optional,) = (each["protected_modules"] for each in contracts if each["type"] == "protected")
    command = [sys.executable, "-c", SCRIPT, ROOT / "tests/guest/lights.yaml"]

    run = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert run.returncode == 0, run.stderr
    loaded = set(run.stdout.splitlines()[-1].split())
    assert "apiglot.commands.checking.runner" in loaded
    assert loaded.intersection(optional) == set()
