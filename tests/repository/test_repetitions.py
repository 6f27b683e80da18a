"""CI leaves out only repetitions: each has a test, or a case, that stays."""

import re
import subprocess
import sys

import pytest

CONFTEST = """
import pytest
from tests.support.repetitions import mark_repetitions

@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items):
    mark_repetitions(items)
"""
TESTS = """
import pytest

@pytest.fixture(params=["small", "large"])
def document(): ...

@pytest.mark.parametrize("seed", [1, 2])
def test_unmarked(seed): ...

@pytest.mark.repeats("test_unmarked")
def test_larger(): ...

@pytest.mark.parametrize("seed", [1, 2])
@pytest.mark.ci_cases(document=["small"])
def test_listed(document, seed): ...

@pytest.mark.ci_cases(document=["renamed"])
def test_unmatched(document): ...

@pytest.mark.parametrize("locale", ["en", "uk"])
@pytest.mark.parametrize("page", ["a", "b", "c", "d"])
@pytest.mark.ci_each_value
def test_combined(page, locale): ...
"""
REPETITION = re.compile(r"^@pytest\.mark\.repeats\(([^)]*)\)\ndef (\w+)", re.MULTILINE)


@pytest.mark.slow
def test_ci_has_the_unmarked_tests_and_the_chosen_cases(root, tmp_path):
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "test_cases.py").write_text(TESTS)
    command = [sys.executable, "-m", "pytest", "--collect-only", "--quiet", "-m", "not exhaustive", tmp_path]

    printed = subprocess.check_output(command, cwd=root, text=True)

    assert re.findall(r"test_cases\.py::test_(\S+)", printed) == [
        *("unmarked[1]", "unmarked[2]", "listed[small-1]", "listed[small-2]", "unmatched[small]", "unmatched[large]"),
        *("combined[a-en]", "combined[b-uk]", "combined[c-en]", "combined[d-uk]"),
    ]


def test_a_repetition_names_tests_that_stay_in_ci(root):
    files = [path for path in root.glob("tests/**/test_*.py") if path.name != "test_repetitions.py"]
    source = "".join(path.read_text(encoding="utf-8") for path in files)
    repetitions = {name: re.findall(r"test_\w+", arguments) for arguments, name in REPETITION.findall(source)}
    in_ci = set(re.findall(r"^def (test_\w+)", source, re.MULTILINE)) - repetitions.keys()

    assert source.count("mark.repeats") == len(repetitions) > 0, "put `repeats` directly above the function"
    assert {} == {name: named for name, named in repetitions.items() if not named or not in_ci.issuperset(named)}
