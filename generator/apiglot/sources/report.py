"""Collect and format the omissions and warnings of an import."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from pathlib import PurePath

from apiglot.errors import SourceError
from apiglot.model.api import Omission
from apiglot.output import format_list
from apiglot.record import Record


class LeftOut(Record, frozen=True, kw_only=True):
    """A part of a document that is not in the model."""

    reason: str
    """A stable id: `unserved-version`, `not-selected`, `vendor-extension`, `internal-text`, `other-object`, ..."""
    what: str
    """Its name in the document; for an object that describes no API, its kind."""
    explanation: str
    """Why, in a few words."""
    where: str = ""
    """Its first occurrence, as `file#pointer`."""
    count: int = 1
    """How often it occurs."""


class BrokenReference(Record, frozen=True, kw_only=True):
    """A `$ref` to a part of a local file, which has no target."""

    ref: str
    name: str
    """The last segment of the reference."""
    where: str
    """Its place, as `file#pointer`."""
    cause: str = ""
    """Why it has no target, if there is more to say than that the name is not defined."""


_MAX_NAMES = 8
_HARMLESS = frozenset(
    {
        "bad-sample",
        "crossplane-discards",
        "extra-tag",
        "unused-component",
        "idle-keyword",
        "internal-text",
        "no-type",
        "other-object",
        "same-again",
        "unserved-version",
    }
)
"""Reasons that cannot hide a change of the API."""


def left_out_lines(left_out: Iterable[LeftOut]) -> Iterator[str]:
    """Yield one line per explanation: `Role (12 times), Service (13 in all): not an API description, first in a`."""
    groups: defaultdict[tuple[str, str], list[LeftOut]] = defaultdict(list)
    for item in left_out:
        groups[item.reason, item.explanation].append(item)
    for (reason, explanation), items in sorted(groups.items()):
        items.sort(key=lambda item: (-item.count, item.what))
        names = [f"{item.what} ({item.count} times)" if item.count > 1 else item.what for item in items]
        # An unsupported key can stand for a whole operation, so none is hidden.
        line = format_list(names, len(names) if reason == "operation-keyword" else _MAX_NAMES)
        total = sum(item.count for item in items)
        if len(items) > 1:
            line += f" ({total} in all)"
        line += f": {explanation}"
        if places := [item.where for item in items if item.where]:
            line += f", first in {min(places)}" if total > 1 else f", in {min(places)}"
        yield line


class Notes:
    """Collects omissions and warnings while documents are read."""

    def __init__(self) -> None:
        self._places: defaultdict[tuple[str, str, str], list[str]] = defaultdict(list)
        """The occurrences of each omission, by its `reason`, `what` and `explanation`."""
        self._by_source: defaultdict[str, set[tuple[str, str, str]]] = defaultdict(set)
        self.warnings: dict[str, str] = {}
        """Each message with its kind, if it can repeat."""
        self.errors: dict[str, SourceError] = {}
        """The first error of each file that was skipped in whole or in part."""
        self.referenced_files: set[str] = set()
        self.broken_references: set[BrokenReference] = set()
        self.source = ""
        """The source that is being read."""

    def add(self, reason: str, what: str, explanation: str, *, where: str = "", pointer: str = "") -> None:
        """Record one occurrence of an omission."""
        self._places[reason, what, explanation].append(f"{where}#{pointer}" if pointer else where)
        if reason not in _HARMLESS:
            self._by_source[self.source].add((reason, what, explanation))

    def warn(self, message: str, *, kind: str = "") -> None:
        """Note something that is imported, but is probably not what the author wants."""
        self.warnings[message] = kind

    def retract_files(self, names: set[str]) -> None:
        """Forget that files were skipped, because a document references them."""
        self.referenced_files |= names
        for reason, what, explanation in list(self._places):
            if reason == "other-object" and what in names:
                del self._places[reason, what, explanation]

    def list_omissions(self, source: str) -> tuple[Omission, ...]:
        """Return the omissions that the model records for a source. They have no paths, which vary by checkout."""
        return tuple(
            Omission(
                reason=reason,
                what=PurePath(what).name if reason in ("other-file", "patch") else what,
                explanation="already defined in another document" if reason == "second-definition" else explanation,
            )
            for reason, what, explanation in sorted(self._by_source[source])
        )

    def left_out(self) -> tuple[LeftOut, ...]:
        """Return the omissions, with the number of times that each occurs."""
        return tuple(
            LeftOut(reason=reason, what=what, explanation=explanation, where=min(places), count=len(places))
            for (reason, what, explanation), places in sorted(self._places.items())
        )
