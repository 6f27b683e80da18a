"""Find the slips in a glossary that would silently switch a rule off, such as the column `forbiden`."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from apiglot.i18n.glossary.spreadsheet import Table
from apiglot.model.suggestions import find_near_match

_RULE_COLUMNS = ("forbidden", "unless", "stems", "forms", "reading", "search_synonyms")
"""The optional columns whose loss nothing else would show."""
# The `{1,2}` and `[,]` of a regular expression, whose commas are meant.
_PATTERN_SYNTAX = re.compile(r"\{\d*,\d*\}|\[[^\]]*\]|\\.")
# A comma, the commas and the semicolon of Chinese, Japanese and Arabic, or the sign in `a / b` and `a | b`.
_WRONG_SEPARATOR = re.compile(r"[,\uff0c\u3001\uff1b\u060c\u061b]|(?<= )[/|]|[/|](?= )")


class Mistake(NamedTuple):
    """A column or cell that has no effect."""

    lineno: int
    advice: str


def find_column_mistakes(table: Table) -> Iterator[Mistake]:
    """Yield the columns that repeat or nearly name one of Apiglot's. Any other is the team's own."""
    absent = [name for name in _RULE_COLUMNS if name not in table.columns]
    for column in dict.fromkeys(table.columns):
        if column in _RULE_COLUMNS:
            if table.columns.count(column) > 1:
                yield Mistake(table.header_line, f"only the last column {column!r} is read; merge them into one")
            continue
        unnumbered = column.rstrip("0123456789_.")
        if unnumbered in _RULE_COLUMNS and unnumbered not in absent:
            yield Mistake(table.header_line, f"the column {column!r} is ignored; move its values to {unnumbered!r}")
        elif meant := _find_meant_column(unnumbered, absent):
            yield Mistake(table.header_line, f"the column {column!r} is ignored; did you mean {meant!r}?")


def _find_meant_column(column: str, names: list[str]) -> str:
    """Return `forbidden` for `forbiden` and for `forbidden_words`, or "" if a column resembles none of the names."""
    first_word = re.split(r"[\W_]", column)[0]
    return find_near_match(column, names) or find_near_match(first_word, {"forbidden"}.intersection(names))


def find_separator_mistakes(forbidden: Iterable[str], lineno: int) -> Iterator[Mistake]:
    """Yield the values of a `forbidden` cell that seem to be several, as `машина, нода` does."""
    for value in forbidden:
        if separator := _WRONG_SEPARATOR.search(_PATTERN_SYNTAX.sub("x", value)):
            advice = f"“{value}” is forbidden only as one phrase; separate words with `;`"
            yield Mistake(lineno, f"{advice}, or write `[{separator[0]}]` if it is a phrase")
