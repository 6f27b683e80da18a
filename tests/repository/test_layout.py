"""The top of tests/ shows its structure, and shared code is in modules of its own."""

import re

import pytest

IMPORT = re.compile(r"^ *(?:from (tests[\w.]*|\.[\w.]*) import (\([^)]*|.*)|import (tests\..*))", re.MULTILINE)
"""Matches `from tests.rest import pages` and `import tests.rest.pages`. Parsing every file would take seconds."""


def find_forbidden_imports(source):
    """Return the imports of a test module or a conftest. Ruff and import-linter cannot match a part of a name."""
    statements = (match[0].strip() for match in IMPORT.finditer(source))
    return [statement for statement in statements if re.search(r"\b(test_\w+|conftest)\b", statement)]


def test_nothing_imports_from_a_test_module_or_a_conftest(root):
    paths = [path for folder in ("tests", "tools") for path in (root / folder).rglob("*.py")]
    found = {path.relative_to(root).as_posix(): find_forbidden_imports(path.read_text("utf-8")) for path in paths}

    assert {} == {name: imports for name, imports in found.items() if imports}, "move the code to a plain module"


@pytest.mark.parametrize(
    ("statement", "is_forbidden"),
    [
        ("from tests.rest.test_bodies import ref", True),
        ("from tests.rest import (\n    pages,\n    test_bodies,\n)", True),
        ("    import tests.conftest", True),
        ("from .conftest import git", True),
        ("from tests.rest.bodies import ref\ndef test_ref(): ...", False),
    ],
)
def test_each_form_of_import_is_found(statement, is_forbidden):
    assert is_forbidden == bool(find_forbidden_imports(statement))


def test_every_module_is_in_a_folder(root):
    assert ["__init__.py", "conftest.py"] == sorted(path.name for path in (root / "tests").glob("*.py"))
