"""Find the lines of the texts of a hand-written page. Catalogs record none, or each edit would change later entries."""

import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from apiglot.text.page_blocks import PageBlock


class Position(NamedTuple):
    """A place in a file, counted from 1."""

    line: int
    column: int


def find_first_line(content: bytes, markdown: str) -> int:
    """Return the line of a file at which its Markdown starts, after any front matter."""
    return content.count(b"\n") - markdown.count("\n") + 1


def locate_page_texts(
    content: bytes, markdown: str, meta_texts: Mapping[str, str], blocks: Iterable[PageBlock]
) -> list[Position]:
    """Return where each text of a file starts: those of some keys of its front matter, and then its blocks."""
    positions = []
    for name, msgid in meta_texts.items():
        # The title of `nav_sections.1` is itself a key.
        key = rf".*{re.escape(msgid)}" if "." in name else rf"[\"']?{name}"
        match = re.search(rf"^{key}[\"']? *:".encode(), content, re.MULTILINE | re.IGNORECASE)
        offset = match.start() if match else 0
        positions.append(Position(content.count(b"\n", 0, offset) + 1, 1))

    line, offset = find_first_line(content, markdown), 0
    for block in blocks:
        line += markdown.count("\n", offset, block.start)
        offset = block.start
        positions.append(Position(line, offset - markdown.rfind("\n", 0, offset)))
    return positions
