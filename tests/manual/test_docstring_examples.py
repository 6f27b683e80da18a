"""The examples in the generator's docstrings give the results that they show."""

import doctest
import importlib
from pathlib import Path

import apiglot
import pytest

PACKAGE = Path(apiglot.__file__).parent


def list_modules_with_examples():
    names = []
    for file in sorted(PACKAGE.rglob("*.py")):
        lines = file.read_text(encoding="utf-8").splitlines()
        if any(line.lstrip().startswith(">>> ") for line in lines):
            parts = file.relative_to(PACKAGE.parent).with_suffix("").parts
            names.append(".".join(parts).removesuffix(".__init__"))
    return names


@pytest.mark.parametrize("name", list_modules_with_examples())
def test_the_examples_of_a_module_are_true(name):
    result = doctest.testmod(importlib.import_module(name), verbose=False)

    assert result.attempted
    assert not result.failed
