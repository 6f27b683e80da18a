"""Write the answers of `apiglot explain` as styled lines for a terminal."""

import re
import unicodedata
from collections.abc import Iterator
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.changes.reports.lines import Line, Styled
from apiglot.document import phrases
from apiglot.document.briefs import Brief
from apiglot.document.phrases import SEPARATOR
from apiglot.document.query import Answer, Reference, list_fields
from apiglot.document.texts import first_sentence
from apiglot.output import is_displayable, sanitize_value
from apiglot.text.inline import iter_leaf_spans
from apiglot.writers.plain_text import Row, as_typed, layout_blocks, spell_span
from apiglot.writers.terminal.explain import answer_sections, answer_title, flatten_fields

_SPACE = r"[^\S\u00a0\u202f]"
"""Any but a no-break space."""
_PARTS = re.compile(rf"(?P<space>{_SPACE}+)|(?:(?!{_SPACE}).)+")
"""A run of spaces, or of other characters."""
_WIDE = "[\u3001-\u30ff\u3400-\u9fff\uff01-\uff5e]"
"""Kana, Han characters and full-width punctuation."""
_NEVER_LAST = "（「『【《〈“‘(["  # noqa: RUF001
_NEVER_FIRST = "、。，．：；！？）」』】》〉”’・ー々ぁぃぅぇぉっゃゅょァィゥェォッャュョ)],.:;!?"  # noqa: RUF001
_UNSPACED_BREAK = re.compile(
    rf"(?:(?<={_WIDE})(?=.)|(?<=.)(?={_WIDE}))"  # Between two characters, of which one is wide.
    rf"(?<![{re.escape(_NEVER_LAST)}])(?![{re.escape(_NEVER_FIRST)}])"
)
"""Chinese and Japanese lines may end after almost any character."""


class _Word(NamedTuple):
    """Text that stays on one line."""

    space: str
    """What separates it from the word before it on the same line."""
    parts: list[Styled]


def format_kinds(reference: Reference) -> Iterator[Line]:
    """Yield a table of all kinds, with the names that a query can use and their status."""
    rows = [
        (
            kind.plural,
            kind.kind,
            kind.api_version,
            ", ".join(kind.short_names),
            _badges(reference.types[kind.definition].itself),
        )
        for kind in reference.kinds
    ]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        plural, *others = (f"{sanitize_value(cell):{width}}" for cell, width in zip(row, widths, strict=True))
        other_columns = "  " + "  ".join(others)
        yield (Styled(plural, "code"), Styled(other_columns.rstrip()))


def format_answer(reference: Reference, answer: Answer, *, width: int = 80, recursive: bool = False) -> Iterator[Line]:
    """Yield an answer wrapped to `width` columns. `recursive` lists nested fields too, without descriptions."""
    title = answer_title(answer)
    # An inline type is named after its path, which would then appear twice.
    brief = answer.brief
    if "." in title:
        brief = replace(brief, type_label=brief.type_label.replace(title, reference.labels[phrases.OBJECT.msgid]))
    yield (Styled(title, "heading"), *_type_and_badges(brief))
    if answer.kind:
        others = f" ({', '.join(answer.versions)})" if answer.versions else ""
        yield (Styled(answer.kind.api_version), Styled(others, "faint"))
    for blocks in answer_sections(reference, answer):
        yield ()
        for row in layout_blocks(blocks, punctuation=reference.punctuation):
            yield from _wrap(row, width)
    if answer.type and answer.type.fields:
        yield ()
        yield (Styled(reference.labels[phrases.FIELDS_LABEL.msgid], "heading"),)
    for depth, field in flatten_fields(list_fields(reference, answer, recursive=recursive)):
        yield (Styled("  " * (depth + 1)), Styled(sanitize_value(field.name), "code"), *_type_and_badges(field))
        if not recursive and (summary := first_sentence(field.text).text):
            yield from _wrap(Row("      ", "      ", summary), width)
    yield ()
    if answer.type:
        for line in answer.type.uses:
            yield from _wrap(Row("", "", line), width)
    yield (Styled(answer.brief.address, "faint"),)


def _wrap(row: Row, width: int) -> Iterator[Line]:
    if row.literal:
        yield (Styled(row.first), Styled(_replace_controls(row.text), "code")) if row.text else ()
        return
    line: list[Styled] = []
    used = 0
    for space, parts in _split_words(row.text):
        length = sum(_display_width(part.text) for part in parts)
        if not line:
            line = [Styled(row.first), *parts]
            used = len(row.first) + length
        elif used + len(space) + length > width:
            yield tuple(line)
            line = [Styled(row.others), *parts]
            used = len(row.others) + length
        else:
            line += (Styled(space), *parts)
            used += len(space) + length
    yield tuple(line)


def _badges(brief: Brief) -> str:
    return sanitize_value(as_typed(SEPARATOR.join(brief.marks)))


def _type_and_badges(brief: Brief) -> Iterator[Styled]:
    if brief.type:
        yield Styled(f"  {sanitize_value(brief.type_label)}")
    if brief.marks:
        yield Styled(f"  {_badges(brief)}", "warning" if brief.deprecated else "faint")


def _split_words(text: str) -> list[_Word]:
    """Split a text wherever a line may end. A link is followed by its URL."""
    words = [_Word("", [])]
    for span in iter_leaf_spans(text):
        is_code = span.kind == "code"
        for match in _PARTS.finditer(_replace_controls(spell_span(span))):
            if match["space"]:
                words.append(_Word(" ", []))
            elif is_code or "://" in match[0]:
                words[-1].parts.append(Styled(match[0], "code" if is_code else ""))
            else:
                _append_prose(words, match[0])
    return words


def _append_prose(words: list[_Word], text: str) -> None:
    """Continue the last word with a text that has no spaces, and start a new word at each break in it."""
    parts = words[-1].parts
    # Whether the line may end before the text depends on the character in front of it.
    previous_character = parts[-1].text[-1:] if parts else ""
    first, *others = _UNSPACED_BREAK.split(previous_character + text)
    parts.append(Styled(first.removeprefix(previous_character)))
    words.extend(_Word("", [Styled(piece)]) for piece in others)


def _replace_controls(text: str) -> str:
    return "".join(letter if is_displayable(letter) else " " for letter in text)


def _display_width(text: str) -> int:
    """Count terminal columns. East Asian characters take two."""
    if text.isascii():
        return len(text)
    return sum(2 if unicodedata.east_asian_width(letter) in {"W", "F"} else 1 for letter in text)
