"""What an import left out and why.

In: notes that the readers make while they go. Out: records sorted by reason, and the lines in which the summary says
what was left out: one for each reason, however many things it has.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import groupby
from pathlib import PurePath

from apiglot.model.api import Omission
from apiglot.model.record import Record
from apiglot.output import listed


class LeftOut(Record, frozen=True, kw_only=True):
    """One thing of a document that has no place in the model."""

    reason: str
    """A stable id: `unserved-version`, `not-selected`, `vendor-extension`, `internal-text`, `other-object`, ..."""
    what: str
    """The thing itself, by its name in the document; of objects that describe no API, their kind."""
    explanation: str
    """Why, in a few words."""
    where: str = ""
    """The first place where it stands: file, and JSON Pointer after a '#'."""
    count: int = 1
    """How often it occurs."""


_NAMED = 8
_HARMLESS = frozenset(
    {
        "bad-sample",
        "idle-keyword",
        "internal-text",
        "no-type",
        "other-object",
        "patch",
        "same-again",
        "unserved-version",
    }
)
"""Reasons that cannot hide a change of the API."""


def left_out_lines(left_out: Iterable[LeftOut]) -> Iterator[str]:
    """A line for each explanation: `Role (12 times), Service (13 in all): no description of an API, first in a`."""
    for (_, explanation), group in groupby(
        sorted(left_out, key=lambda item: (item.reason, item.explanation, -item.count, item.what)),
        key=lambda item: (item.reason, item.explanation),
    ):
        items = tuple(group)
        names = [f"{item.what} ({item.count} times)" if item.count > 1 else item.what for item in items]
        total = sum(item.count for item in items)
        all_ = f" ({total} in all)" if len(items) > 1 else ""
        places = sorted(filter(None, (item.where for item in items)))
        place = f", {'first ' if total > 1 else ''}in {places[0]}" if places else ""
        yield f"{listed(names, _NAMED)}{all_}: {explanation}{place}"


class Notes:
    """Collects what is left out while documents are read."""

    def __init__(self) -> None:
        self._places: defaultdict[tuple[str, str, str], list[str]] = defaultdict(list)
        self._by_source: defaultdict[str, set[tuple[str, str, str]]] = defaultdict(set)
        self.source = ""
        """The source that is being read."""

    def add(self, reason: str, what: str, explanation: str, *, where: str = "", pointer: str = "") -> None:
        """Notes one occurrence."""
        self._places[reason, what, explanation].append(f"{where}#{pointer}" if pointer else where)
        if reason not in _HARMLESS:
            self._by_source[self.source].add((reason, what, explanation))

    def list_omissions(self, source: str) -> tuple[Omission, ...]:
        """Return the omissions that the model records for a source. They have no paths, which vary by checkout."""
        return tuple(
            Omission(
                reason=reason,
                what=PurePath(what).name if reason == "other-file" else what,
                explanation="another document defines it first" if reason == "second-definition" else explanation,
            )
            for reason, what, explanation in sorted(self._by_source[source])
        )

    def left_out(self) -> tuple[LeftOut, ...]:
        """Every note, equal ones counted."""
        return tuple(
            LeftOut(reason=reason, what=what, explanation=explanation, where=min(places), count=len(places))
            for (reason, what, explanation), places in sorted(self._places.items())
        )
