"""Drop the hits that a translator has dismissed with a comment or a flag in the PO entry."""

import re
from collections.abc import Iterable, Iterator

from apiglot.diagnostics.registry import IDS_BY_NAME
from apiglot.diagnostics.suppression import describe_unknown_check
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.po.entries import PoEntry

_COMMENT = re.compile(r"^[ \t#]*apiglot-ignore:?[ \t]*([\w-]+(?:[ \t]*,[ \t]*[\w-]+)*)", re.MULTILINE | re.IGNORECASE)
"""Captures the two ids in `apiglot-ignore: tag-left, number-different (a reason)`.

Poedit adds its own `#` to the one that a translator types.
"""


def remove_dismissed(hits: Iterable[Hit], entry: PoEntry) -> Iterator[Hit]:
    """Drop the hits that an entry dismisses."""
    dismissed = list_dismissed_checks(entry)
    return (problem for problem in hits if problem.check not in dismissed)


def list_dismissed_checks(entry: PoEntry) -> set[str]:
    """Return the checks that an entry dismisses with `# apiglot-ignore: ID` or the flag `ignore-ID`."""
    flags = [flag.removeprefix("ignore-") for flag in entry.flags if flag.startswith("ignore-")]
    return {id_ for name in flags + _read_comments(entry) for id_ in IDS_BY_NAME.get(name, ())}


def check_dismissals(entry: PoEntry) -> Iterator[Hit]:
    """Report unknown ids in comments. Unknown flags are left alone: Weblate has its own `ignore-` flags."""
    for name in _read_comments(entry):
        if name not in IDS_BY_NAME:
            yield hit("ignore-wrong", what=describe_unknown_check(name, "apiglot-ignore")).as_warning()


def _read_comments(entry: PoEntry) -> list[str]:
    """Return the checks that an entry's `apiglot-ignore` comments name."""
    names = []
    for listing in _COMMENT.findall(entry.notes):
        names += [name.strip().lower() for name in listing.split(",")]
    return names
