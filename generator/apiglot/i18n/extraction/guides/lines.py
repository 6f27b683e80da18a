"""Find the lines of the texts of a guide. Catalogs record none, or each edit would change later entries."""

import re
from typing import NamedTuple


class Position(NamedTuple):
    """A place in a file, counted from 1."""

    line: int
    column: int


def find_first_line(content: bytes, markdown: str) -> int:
    """Return the line of a file at which its Markdown starts, after any front matter."""
    return content.count(b"\n") - markdown.count("\n") + 1


def locate_meta_text(content: bytes, meta_key: str, msgid: str) -> Position:
    """Return where a text of a file's front matter starts."""
    # The title of `nav_sections.1` is itself a key.
    key = rf".*{re.escape(msgid)}" if "." in meta_key else rf"[\"']?{meta_key}"
    match = re.search(rf"^{key}[\"']? *:".encode(), content, re.MULTILINE | re.IGNORECASE)
    offset = match.start() if match else 0
    return Position(content.count(b"\n", 0, offset) + 1, 1)
