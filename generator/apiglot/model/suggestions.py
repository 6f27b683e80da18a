"""Suggest a correction for a misspelled name."""

from __future__ import annotations

import difflib
from collections.abc import Collection, Iterable


def suggest_name(name: str, names: Iterable[str], *, prefix: str = "") -> str:
    """Return `; did you mean attachRequired?` for the end of a message, or "" if no name is similar.

    `prefix` is shown before the suggested name, but is not compared.
    """
    close = difflib.get_close_matches(name, sorted(names), n=1)
    return f"; did you mean {prefix}{close[0]}?" if close else ""


def suggest_choice(name: str, names: Collection[str]) -> str:
    """Like `suggest_name`, but list all the names if none is similar."""
    return suggest_name(name, names) or (f"; use one of {', '.join(sorted(names))}" if names else "; remove it")
