"""Which Python the Makefile chooses, and what the tests do on one that lacks the CEL library."""

import os
import shutil
import subprocess
import sys

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.slow
PYENV = 'import sysconfig; sysconfig.get_config_vars()["CONFIG_ARGS"] = "{}"; sys.base_prefix = ".pyenv"'
NEEDS_CEL = "tests/kubernetes/validation/test_validation.py::test_a_failed_rule_reports_its_computed_message"


def write_python(path, minor, setup=""):
    """Write a program that runs `-c CODE` as a Python of another version would."""
    code = f'import sys; sys.version_info = (3, {minor}, 0); sys.base_prefix = "/usr"\n{setup}\nexec(sys.argv[2])'
    path.write_text(f"#!/bin/sh\nexec '{sys.executable}' -c '{code}' \"$@\"\n", encoding="utf-8")
    path.chmod(0o755)


def choose_python(**environment):
    command = [shutil.which("make"), "--silent", "--file", "Makefile", "--file", "-", "SYSTEM_PYTHON=system", "show"]
    rule = "show: ; $(info $(PYTHON))"
    return subprocess.check_output(command, input=rule, cwd=ROOT, env=environment, text=True).strip()


@pytest.mark.parametrize(
    ("installed", "chosen"),
    [
        ({"python3": 15, "python3.14": 14}, "python3.14"),
        ({"python3": 14, "python3.14": 14}, "python3"),
        ({"python3": 15}, "python3"),
        ({"python3": 13, "python3.15": 15}, "python3.15"),
        ({"python3": 13}, ""),
    ],
)
def test_make_prefers_a_python_that_has_the_cel_library(tmp_path, installed, chosen):
    for name, minor in installed.items():
        write_python(tmp_path / name, minor)

    assert chosen == choose_python(PATH=str(tmp_path))


def test_make_finds_a_python_that_pyenv_hides_in_the_clone(tmp_path):
    write_python(tmp_path / "python3", 15, 'import os; os.path.exists(".python-version") and sys.exit(127)')

    assert sys.executable == choose_python(PATH=str(tmp_path))


@pytest.mark.parametrize(
    ("default", "system", "environment", "chosen"),
    [
        ((14, PYENV.format("")), (14,), {}, "system"),
        ((14, PYENV.format("")), (14,), {"PYTHON": "mine"}, "mine"),
        ((14, PYENV.format("")), (15,), {}, "python3"),
        ((14, PYENV.format("")), (14, 'sys.modules["ensurepip"] = None'), {}, "python3"),
        ((14, PYENV.format("--enable-optimizations")), (14,), {}, "python3"),
        ((14,), (14,), {}, "python3"),
    ],
)
def test_make_prefers_the_system_python_to_an_unoptimized_one(tmp_path, default, system, environment, chosen):
    write_python(tmp_path / "python3", *default)
    write_python(tmp_path / "system", *system)

    assert chosen == choose_python(PATH=str(tmp_path), **environment)


@pytest.mark.parametrize(("required", "status", "outcome"), [("", 0, "1 skipped"), ("true", 1, "1 error")])
def test_a_test_that_needs_the_library_is_skipped_unless_it_is_required(root, tmp_path, required, status, outcome):
    (tmp_path / "sitecustomize.py").write_text('import sys\nsys.modules["cel_expr_python"] = None\n', encoding="utf-8")
    environment = os.environ | {"PYTHONPATH": str(tmp_path), "APIGLOT_REQUIRE_CEL": required, "CI": "true"}
    command = [sys.executable, "-m", "pytest", "-p", "no:cacheprovider", "-ra", NEEDS_CEL]

    result = subprocess.run(command, cwd=root, env=environment, capture_output=True, text=True, check=False)

    assert status == result.returncode
    assert outcome in result.stdout
    assert "needs the CEL library: cel-expr-python is not installed" in result.stdout
