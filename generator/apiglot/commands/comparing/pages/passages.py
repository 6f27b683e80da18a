"""Split a rendered page into the passages that a reader sees, and find those that differ between two pages.

This is a line diff with HTML blocks in place of lines. `<h2 id="spec">Spec</h2><p>The power.</p>` has two passages,
both with the anchor `spec`. A passage consists of runs, which are pieces of either plain text or code.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from difflib import SequenceMatcher
from functools import cache
from itertools import chain, groupby
from typing import Any, NamedTuple

import lxml.html

from apiglot.changes.pages import Role, Runs, TextRun, join_runs
from apiglot.changes.reports.words import merge_runs

_HEADINGS = frozenset({"h1", "h2", "h3", "h4", "h5", "h6"})
_INLINE = frozenset({"a", "abbr", "b", "br", "code", "del", "em", "i", "img", "ins", "kbd", "mark", "small", "span"})
_INLINE |= {"s", "strong", "sub", "sup", "td", "th", "u"}
_INVISIBLE = frozenset({"script", "style", "template"})
_SPACES = re.compile(r"[ \t\r\n]+")
"""What browsers collapse. A no-break space is text."""
_SECTION_START = re.compile(r'\n(?=<h[2-6] (?:[^<>]* )?id=")')
"""A heading with an anchor determines the position of all that follows, so each section can be read on its own."""
_PART_START = re.compile(r'\n(?=<(?:h[2-6]|dt) (?:[^<>]* )?id=")')
"""The line break before `<dt id="` or `<h2 id="`. A part is a field or a parameter, or the start of a section."""
_PART_TITLE = re.compile(r"<(h[2-6]|dt) .*?</\1>", re.DOTALL)
"""The element that opens a part, such as `<dt id="watts">watts</dt>`."""
_HIDDEN_TEXT = re.compile(r"<(?:!--(?!.*-->)|script|style|template)")
"""Opens a comment of several lines, or an invisible element. A heading inside one starts no section."""
_ROLES: dict[str, Role] = {"dt": "term", **dict.fromkeys(_HEADINGS, "heading")}
_BACK_REFERENCE_CLASSES = frozenset({"used", "takers"})
"""The lists of the fields that use a type, and of the operations that take a parameter."""
_ROW_TAGS = frozenset({"dt", "dd", "tr", "li"})
_MAX_REPEATS = 30
_CELL_SEPARATOR = " | "
_LABEL_SEPARATOR = " > "


class Row(NamedTuple):
    """A term with its definition, a row of a table, or a list item with an anchor."""

    anchor: str
    name: str
    """What tells it from the other rows, if it has no anchor."""
    target: str
    """The URL of its first link."""


class Passage(NamedTuple):
    """A heading, term, paragraph, list item, table row or code block."""

    runs: Runs
    anchor: str
    """The nearest anchor at or before the passage."""
    label: str
    """The heading and the term that the passage is under."""
    role: Role = "text"
    classes: frozenset[str] = frozenset()
    """Those of the elements around it."""
    section: str = ""
    """The anchor of the heading that it is under."""
    heading: str = ""
    row: Row | None = None
    """The row that it is in. Unlike `anchor`, that does not extend to the text after the row."""

    @property
    def is_back_reference(self) -> bool:
        """Whether it is in a list such as "Appears in"."""
        return not _BACK_REFERENCE_CLASSES.isdisjoint(self.classes)

    @property
    def key(self) -> tuple[str, Runs]:
        """What identifies the passage on its page."""
        return self.anchor, self.runs


class Hunk(NamedTuple):
    """Consecutive passages, and those that replace them. One of the two may be empty."""

    before: Sequence[Passage]
    after: Sequence[Passage]

    @property
    def texts(self) -> tuple[Runs, Runs]:
        """The old and the new text."""
        return join_passages(self.before), join_passages(self.after)

    @property
    def is_back_reference(self) -> bool:
        """Whether it has only lists such as "Appears in"."""
        return all(passage.is_back_reference for passage in (*self.before, *self.after))

    def select(self, is_kept: Callable[[Passage], bool]) -> Hunk:
        """Return the hunk with only some passages of each side."""
        return Hunk(list(filter(is_kept, self.before)), list(filter(is_kept, self.after)))


def split_passages(html: str) -> list[Passage]:
    """Return the passages of a page's content in reading order, including those in collapsed sections."""
    reader = _Reader()
    reader.read(lxml.html.document_fromstring(f"<body>{html}").find("body"))
    return reader.passages


def split_versions(versions: Sequence[str]) -> list[list[Passage]]:
    """Return the passages of each version of a page. Of the parts that all share, only the title is read."""
    if any(_HIDDEN_TEXT.search(html) for html in versions):
        return [split_passages(html) for html in versions]
    parts = [_PART_START.split(html) for html in versions]
    titles = _find_titles_of_shared_parts(parts)
    read_section = cache(split_passages)
    passages = []
    for version in parts:
        sections = _SECTION_START.split("\n".join(titles.get(part, part) for part in version))
        passages.append([passage for section in sections for passage in read_section(section)])
    return passages


def _find_titles_of_shared_parts(versions: Sequence[Sequence[str]]) -> dict[str, str]:
    """Map the HTML of each part that all versions have to that of its title.

    The title stands in for the part, so that the changes before and after it remain apart.
    """
    shared = set(versions[0]).intersection(*versions[1:])
    orders = {tuple(part for part in parts if part in shared) for parts in versions}
    if len(orders) > 1:
        return {}  # Parts have moved, which is a change.
    titles = {}
    for part in shared:
        if title := _PART_TITLE.match(part):
            titles[part] = title[0]
    return titles


def join_passages(passages: Sequence[Passage]) -> Runs:
    """Return passages as one text, each on its own line."""
    runs: list[TextRun] = []
    for position, passage in enumerate(passages):
        if position > 0:
            runs.append(TextRun("\n"))
        runs += passage.runs
    return merge_runs(tuple(runs))


def find_hunks(before: Sequence[Passage], after: Sequence[Passage]) -> Iterator[Hunk]:
    """Yield the differences in reading order, one for each changed field or section."""
    if [passage.runs for passage in before] == [passage.runs for passage in after]:
        return
    old_keys = [passage.key for passage in before]
    new_keys = [passage.key for passage in after]
    # A passage that one field repeats, such as the label of each rule, would make the matching cubic.
    repeats = max(Counter(new_keys).values(), default=0)
    matcher = SequenceMatcher(None, old_keys, new_keys, autojunk=repeats > _MAX_REPEATS)
    for tag, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        if tag != "equal":
            yield from _split_by_anchor(before[old_start:old_end], after[new_start:new_end])


def _split_by_anchor(before: Sequence[Passage], after: Sequence[Passage]) -> Iterator[Hunk]:
    """Split a run of changed passages, so that edits of two neighbouring fields are two hunks."""
    old, new = _group_by_anchor(before), _group_by_anchor(after)
    old_anchors = [group[0].anchor for group in old]
    new_anchors = [group[0].anchor for group in new]
    matcher = SequenceMatcher(None, old_anchors, new_anchors, autojunk=False)
    for _, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        old_groups, new_groups = old[old_start:old_end], new[new_start:new_end]
        if len(old_groups) == len(new_groups):
            hunks = list(map(Hunk, old_groups, new_groups, strict=True))
        else:
            hunks = [Hunk(list(chain(*old_groups)), list(chain(*new_groups)))]
        for hunk in hunks:
            old_text, new_text = hunk.texts
            if old_text != new_text:  # Passages whose anchor alone changed read the same.
                yield hunk


def _group_by_anchor(passages: Sequence[Passage]) -> list[list[Passage]]:
    return [list(group) for _, group in groupby(passages, lambda passage: passage.anchor)]


class _Reader:
    """Collects inline text until a block starts or ends."""

    def __init__(self) -> None:
        self.passages: list[Passage] = []
        self._runs: list[TextRun] = []
        self._anchor = self._section = self._heading = self._term = ""
        self._classes: frozenset[str] = frozenset()
        self._row: Row | None = None

    def read(self, element: Any, *, is_code: bool = False) -> None:
        tag = element.tag
        if not isinstance(tag, str) or tag in _INVISIBLE:  # In lxml, the tag of a comment is a function.
            return
        if tag not in _INLINE:
            self._end_passage()
        self._anchor = element.get("id") or self._anchor
        if tag == "pre":
            self._add_passage((TextRun(element.text_content().strip("\n"), is_code=True),), "code")
            return
        outer_classes, outer_row = self._classes, self._row
        if classes := element.get("class"):
            self._classes = outer_classes.union(classes.split())
        if tag in _ROW_TAGS:
            self._row = _find_row(element, outer_row)
        is_code = is_code or tag == "code"
        self._add_text(_describe_start(element))
        self._add_text(element.text, is_code=is_code)
        for child in element:
            self.read(child, is_code=is_code)
            self._add_text(child.tail, is_code=is_code)
        self._add_text(_describe_target(element))
        if tag not in _INLINE:
            self._remember_heading_or_term(element)
            self._end_passage(_ROLES.get(tag, "text"))
        self._classes, self._row = outer_classes, outer_row

    def _remember_heading_or_term(self, element: Any) -> None:
        if element.tag in _HEADINGS:
            self._heading = "" if element.tag == "h1" else join_runs(tuple(self._runs)).strip()
            self._section = element.get("id", "")
            self._term = ""
        elif element.tag == "dt" and element.get("id") and self._runs:
            self._term = self._runs[0].text.strip()

    def _add_text(self, text: str | None, *, is_code: bool = False) -> None:
        if not text:
            return
        text = _SPACES.sub(" ", text)
        if not self._runs or self._runs[-1].text.endswith(" "):
            text = text.lstrip(" ")
        if text:
            self._runs.append(TextRun(text, is_code))

    def _end_passage(self, role: Role = "text") -> None:
        if self._runs:
            last = self._runs.pop()
            self._add_passage(merge_runs((*self._runs, TextRun(last.text.rstrip(" "), last.is_code))), role)
            self._runs = []

    def _add_passage(self, runs: Runs, role: Role) -> None:
        term = self._term if self._row else ""  # The text after a list of fields is not about the last one.
        label = _LABEL_SEPARATOR.join(filter(None, (self._heading, term)))
        passage = Passage(runs, self._anchor, label, role, self._classes, self._section, self._heading, self._row)
        self.passages.append(passage)


def _find_row(element: Any, outer: Row | None) -> Row | None:
    """Return the row that an element starts or continues. Only one with an anchor can be inside another."""
    head = next(element.itersiblings("dt", preceding=True), element) if element.tag == "dd" else element
    link = head.find(".//a")
    target = "" if link is None else link.get("href", "")
    if head.tag == "li":  # The responses of a Kubernetes operation are a list, and their links have the anchors.
        anchor = "" if link is None else link.get("id", "")
        return Row(anchor, "", target) if anchor else outer
    if anchor := head.get("id"):
        return Row(anchor, "", target)
    return outer or Row("", head.text_content().strip() if head.tag == "dt" else "", target)


def _describe_start(element: Any) -> str:
    """Return the text that stands for an opening tag: a separator before a cell, a space, or an image's `alt`."""
    if element.tag in {"td", "th"} and element.getprevious() is not None:
        return _CELL_SEPARATOR
    return " " if element.tag == "br" else element.get("alt", "")


def _describe_target(element: Any) -> str:
    """Return the URL of a link to another site or of an image there. It can change although no word does."""
    url = element.get("src" if element.tag == "img" else "href", "")
    return f" <{url}>" if "//" in url and url != element.text_content() else ""
