"""Keep the line wrapping that gettext, Poedit or Weblate gave a PO file."""

from __future__ import annotations

import re
import unicodedata

from apiglot.errors import CatalogError
from apiglot.i18n.po.files import format_string, quote
from apiglot.i18n.po.syntax import parse_entries

_WIDTH = 79
"""The default of the gettext tools and of Poedit."""
_STRING = re.compile(r'^(msgctxt|msgid|msgid_plural|msgstr(?:\[\d+\])?) (".*"(?:\n".*")*)$', re.MULTILINE)
_PIECE = re.compile(r"[^ \n]*(?:\n| +\n?)|[^ \n]+")


class Wrapping:
    """How one file wraps its strings."""

    def __init__(self, text: str) -> None:
        """Learn from the text of a PO file."""
        self._lines: dict[tuple[str, str], list[str]] = {}
        wrapped = unwrapped = 0
        for match in _STRING.finditer(text):
            value, lines = _parse_string(match[2]), match[0].split("\n")
            if not value:
                continue
            if lines != format_string(match[1], value):
                self._lines[match[1], value] = lines
                wrapped += len(lines) > 1
            elif lines != _wrap(match[1], value):
                self._lines[match[1], value] = lines
                unwrapped += 1
        self._is_wrapped = wrapped > unwrapped

    def format_string(self, keyword: str, text: str) -> list[str]:
        """Return the lines that a string has in the file. A new string is wrapped if most of the others are."""
        if lines := self._lines.get((keyword, text)):
            return lines
        return _wrap(keyword, text) if self._is_wrapped else format_string(keyword, text)


def _parse_string(quoted: str) -> str:
    try:
        return parse_entries(f'msgid {quoted}\nmsgstr ""\n', "")[0].msgid
    except CatalogError:
        return ""


def _wrap(keyword: str, text: str) -> list[str]:
    """Break a string after spaces. gettext also breaks in some other places, such as after a hyphen."""
    line = f"{keyword} {quote(text)}"
    if _width(line) <= _WIDTH and "\n" not in text[:-1]:
        return [line]
    lines = [""]
    for piece in _PIECE.findall(text):
        if lines[-1].endswith("\n") or (lines[-1] and _width(quote(lines[-1] + piece)) > _WIDTH):
            lines.append("")
        lines[-1] += piece
    return [f'{keyword} ""', *map(quote, lines)]


def _width(text: str) -> int:
    return len(text) + (0 if text.isascii() else sum(unicodedata.east_asian_width(each) in "WF" for each in text))
