"""Suggest a correction for a misspelled name."""

from __future__ import annotations

import difflib
from collections.abc import Iterable


def suggest_name(name: str, names: Iterable[str]) -> str:
    """Return `; did you mean attachRequired?` for the end of a message, or "" if no name is similar."""
    close = difflib.get_close_matches(name, sorted(names), n=1)
    return f"; did you mean {close[0]}?" if close else ""
