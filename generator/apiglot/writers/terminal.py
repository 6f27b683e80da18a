"""Write the answers of `apiglot explain` as styled lines for a terminal."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator

from msgspec.structs import replace

from apiglot.changes.reports.text import Line, Styled
from apiglot.document import phrases
from apiglot.document.briefs import Brief
from apiglot.document.phrases import SEPARATOR
from apiglot.document.query import Answer, Reference, list_fields
from apiglot.document.texts import first_sentence
from apiglot.output import is_displayable, sanitize_value
from apiglot.text.inline import iter_leaf_spans
from apiglot.writers.explain import answer_sections, answer_title, flatten_fields
from apiglot.writers.plain_text import Row, as_typed, layout_blocks, spell_span

_PARTS = re.compile(r"\s+|\S+")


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
        yield (Styled(plural, "code"), Styled(f"  {'  '.join(others)}".rstrip()))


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
    for line in answer.type.uses if answer.type else ():
        yield from _wrap(Row("", "", line), width)
    yield (Styled(answer.brief.address, "faint"),)


def _wrap(row: Row, width: int) -> Iterator[Line]:
    if row.literal:
        yield (Styled(row.first), Styled(_replace_controls(row.text), "code")) if row.text else ()
        return
    line: list[Styled] = []
    used = width
    for word in _split_words(row.text):
        length = sum(_display_width(part.text) for part in word)
        if used + 1 + length > width:
            if line:
                yield tuple(line)
            line = [Styled(row.others if line else row.first), *word]
            used = len(line[0].text) + length
        else:
            line += (Styled(" "), *word)
            used += 1 + length
    yield tuple(line)


def _badges(brief: Brief) -> str:
    return sanitize_value(as_typed(SEPARATOR.join(brief.marks)))


def _type_and_badges(brief: Brief) -> Iterator[Styled]:
    if brief.type:
        yield Styled(f"  {sanitize_value(brief.type_label)}")
    if brief.marks:
        yield Styled(f"  {_badges(brief)}", "warning" if brief.deprecated else "faint")


def _split_words(text: str) -> Iterator[list[Styled]]:
    """Yield each word as its styled parts. A link is followed by its URL."""
    word: list[Styled] = []
    for span in iter_leaf_spans(text):
        for part in _PARTS.findall(_replace_controls(spell_span(span))):
            if part.isspace():
                yield word
                word = []
            else:
                word.append(Styled(part, "code" if span.kind == "code" else ""))
    yield word


def _replace_controls(text: str) -> str:
    return "".join(letter if is_displayable(letter) else " " for letter in text)


def _display_width(text: str) -> int:
    """Count terminal columns. East Asian characters take two."""
    return len(text) if text.isascii() else len(text) + sum(unicodedata.east_asian_width(each) in "WF" for each in text)
