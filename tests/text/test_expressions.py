"""Regular expressions mean the same on every supported Python."""

import re
from pathlib import Path

import apiglot

POSSESSIVE_GROUP = re.compile(r"(?<![(\\])\)(?:[*+?]|\{+[\d,]+\}+)\+")


def test_no_group_has_a_possessive_quantifier():
    """Before 3.11.5, as in Debian 12, `(?:ab)*+` can keep part of a failed repetition. Write `(?>(?:ab)*)`."""
    modules = Path(apiglot.__file__).parent.rglob("*.py")

    assert [path.name for path in modules if POSSESSIVE_GROUP.search(path.read_text(encoding="utf-8"))] == []
