"""Fit the collapsible parts of a Markdown report into a size limit, and count what is left out.

The parts are filled greedily, in order of importance. Once an item does not fit, nothing less important is shown.
To make room, the entries after the acknowledgements can lose their rule, fingerprint and file.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from itertools import accumulate
from typing import NamedTuple

from apiglot.changes.reports.new_pages import share_room
from apiglot.output import code_span, format_count

_SHORTEST_EXCERPT = 2000
"""The least room that is worth giving to one of many long added pages."""
_FRAME_SIZE = len("<details open><summary></summary></details>") + 8
"""The size of the element around a part, with its line breaks."""
Measure = Callable[[str], int]
"""Returns the size of a text in the unit of a limit."""


class Item(NamedTuple):
    """A list item or block of the report."""

    text: str
    heading: str = ""
    """Printed above the first of the items that share it."""
    counterexample: str = ""
    brief: Item | None = None
    """A shorter form, for a report that is too long."""


@dataclass
class Part:
    """A part of the report, and how much of it fits."""

    title: str
    noun: str
    """What an item is called when some are left out."""
    items: list[Item]
    is_open: bool = False
    shown_items: int = 0
    shown_counterexamples: int = 0

    def abridge(self) -> None:
        """Replace the items that have a shorter form."""
        self.items = [item.brief or item for item in self.items]
        self.items.sort(key=lambda item: bool(item.heading))  # No item must seem to be under another's heading.

    def measure_items(self, measure: Measure) -> Iterator[int]:
        """Yield the size that each item adds."""
        for position, item in enumerate(self.items):
            size = measure(self._format_heading(position) + item.text) + len("\n")
            if position == 0:
                size += measure(self.title) + _FRAME_SIZE
            yield size

    def measure_counterexamples(self, measure: Measure) -> Iterator[int]:
        """Yield the size that each counterexample adds."""
        return (measure(item.counterexample) for item in self.items if item.counterexample)

    def render(self) -> Iterator[str]:
        """Yield the lines of what fits."""
        if not self.shown_items:
            return
        yield from (f"<details{' open' if self.is_open else ''}><summary>{self.title}</summary>", "")
        counterexamples_left = self.shown_counterexamples
        for position, item in enumerate(self.items[: self.shown_items]):
            text = self._format_heading(position) + item.text
            if item.counterexample and counterexamples_left:
                text += item.counterexample
                counterexamples_left -= 1
            yield text
        yield from ("", "</details>")

    def _format_heading(self, position: int) -> str:
        heading = self.items[position].heading
        is_repeated = position > 0 and heading == self.items[position - 1].heading
        if not heading or is_repeated:
            return ""
        blank_line = "\n" if position > 0 else ""
        return f"{blank_line}**{code_span(heading)}**\n\n"


class Room:
    """The space that is left in a report. A part renders only the items that it was given room for."""

    def __init__(self, size: int, measure: Measure) -> None:
        self._size = size
        self._measure = measure
        self._is_full = False
        self._missing: Counter[str] = Counter()
        self._missing_lines = 0

    def can_hold(self, *parts: Part) -> bool:
        """Return whether all items of some parts would fit."""
        return sum(sum(part.measure_items(self._measure)) for part in parts) <= self._size

    def fill(self, *parts: Part) -> None:
        """Give room to the items of some parts, and then to their counterexamples."""
        for part in parts:
            part.shown_items = self._take(part.measure_items(self._measure), part.noun)
        for part in parts:
            part.shown_counterexamples = self._take(part.measure_counterexamples(self._measure), "counterexample")

    def fill_first(self, part: Part, count: int | None) -> None:
        """Give room to the first items of a part, or to all if `count` is None."""
        sizes = list(part.measure_items(self._measure))
        part.shown_items = self._take(sizes[:count], part.noun)
        if rest := len(sizes) - len(sizes[:count]):
            self._missing[part.noun] += rest

    def fill_or_skip(self, part: Part) -> None:
        """Give room to a part that cannot be divided. If it is too large, smaller items may still use the room."""
        was_full = self._is_full
        self.fill(part)
        self._is_full = was_full

    def share(self, pages: list[Part]) -> None:
        """Give each added page a fair share of the rest. Later pages get none, so that the first get enough to read."""
        room = 0 if self._is_full else self._size
        sizes = [list(page.measure_items(self._measure)) for page in pages]
        totals = [sum(item_sizes) for item_sizes in sizes]
        least_needed = accumulate(min(total, _SHORTEST_EXCERPT) for total in totals)
        count = max(sum(needed <= room for needed in least_needed), 1)
        for page, item_sizes, share in zip(pages, sizes, share_room(totals[:count], room), strict=False):
            page.shown_items = sum(used <= share for used in accumulate(item_sizes))
            self._size -= sum(item_sizes[: page.shown_items])
        for page in pages:
            if page.shown_items:
                self._missing_lines += len(page.items) - page.shown_items
            elif page.items:
                self._missing["added page"] += 1

    def count_missing(self) -> list[str]:
        """Return what did not fit, such as `3 new types`."""
        counts = [format_count(number, noun) for noun, number in self._missing.items()]
        if self._missing_lines:
            pages = "other added pages" if "added page" in self._missing else "added pages"
            counts.append(f"{format_count(self._missing_lines, 'line')} of {pages}")
        return counts

    def _take(self, sizes: Iterable[int], noun: str) -> int:
        """Return how many of the items fit, and count the others as missing."""
        taken = 0
        for size in sizes:
            self._is_full = self._is_full or size > self._size
            if self._is_full:
                self._missing[noun] += 1
            else:
                self._size -= size
                taken += 1
        return taken
