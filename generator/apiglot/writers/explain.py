"""X."""

from __future__ import annotations

import json
import re
import unicodedata
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from apiglot.changes.report_text import Line, Styled
from apiglot.document import phrases
from apiglot.document.briefs import Brief, TypeBrief
from apiglot.document.phrases import SEPARATOR
from apiglot.document.query import Answer, Reference
from apiglot.model.text_blocks import Block, Paragraph, split_first_sentence
from apiglot.model.text_inline import leaves
from apiglot.output import one_line
from apiglot.writers import markdown
from apiglot.writers.plain_text import Row, layout_blocks, plain_lines, plain_text

_PARTS = re.compile(r"\s+|\S+")


SCHEMA_VERSION = 1
"""Of the JSON; the guide has its schema."""


class Speaker(NamedTuple):
    """Writes the answers of one reference: for a terminal, as Markdown and as JSON."""

    reference: Reference
    width: int = 80
    """How many columns a line of prose has."""
    recursive: bool = False
    """Whether all fields below are wanted, too, by their names alone."""

    def kinds(self) -> Iterator[Line]:
        """Every kind by the names that a person may type."""
        layout_blocks = [
            (kind.plural, kind.kind, kind.api_version, ", ".join(kind.short_names)) for kind in self.reference.kinds
        ]
        widths = [max(map(len, column)) for column in zip(*layout_blocks, strict=True)]
        for row in layout_blocks:
            plural, *others = (f"{one_line(cell):{width}}" for cell, width in zip(row, widths, strict=True))
            yield (Styled(plural, "code"), Styled(f"  {'  '.join(others)}".rstrip()))

    def lines(self, answer: Answer) -> Iterator[Line]:
        """The answer for a terminal."""
        brief = answer.brief
        yield (Styled(_title(answer), "heading"), *_beside(brief))
        if answer.kind:
            others = f" ({', '.join(answer.versions)})" if answer.versions else ""
            yield (Styled(answer.kind.api_version), Styled(others, "faint"))
        for blocks in (brief.text, self._values(brief), brief.more):
            if blocks:
                yield ()
                yield from self._wrapped(layout_blocks(blocks))
        if answer.type:
            yield ()
            yield (Styled(self.reference.labels[phrases.FIELDS_LABEL.msgid], "heading"),)
            for depth, field in self._below(answer.type):
                yield (Styled("  " * (depth + 1)), Styled(one_line(field.name), "code"), *_beside(field))
                if first := self._first(field):
                    yield from self._wrapped([Row("      ", "      ", first)])
        yield ()
        for line in answer.type.uses if answer.type else ():
            yield from self._wrapped([Row("", "", line)])
        yield (Styled(brief.address, "faint"),)

    def _values(self, brief: Brief) -> tuple[Block, ...]:
        if brief.values is None:
            return ()
        label = (phrases.KNOWN_VALUES if brief.values.open else phrases.VALUES_LABEL).msgid
        return (Paragraph(text=self.reference.labels[label]), brief.values)

    def _below(self, type_: TypeBrief, above: tuple[str, ...] = ()) -> Iterator[tuple[int, Brief]]:
        """The fields of a type, each with its depth; one that leads back to a type above ends there."""
        for field in type_.fields:
            yield len(above), field
            inner = self.reference.types.get(field.target)
            if self.recursive and inner and field.target not in above:
                yield from self._below(inner, (*above, field.target))

    def _first(self, field: Brief) -> str:
        """The first sentence on a field; none in a tree of names."""
        first = None if self.recursive else split_first_sentence(field.text)[0]
        return first.text if first else ""

    def _wrapped(self, found: Iterable[Row]) -> Iterator[Line]:
        for row in found:
            if row.literal:
                yield (Styled(row.first), Styled(_visible(row.text), "code")) if row.text else ()
            else:
                yield from self._paragraph(row)

    def _paragraph(self, row: Row) -> Iterator[Line]:
        line: list[Styled] = []
        used = self.width
        for word in _words(row.text):
            length = sum(_columns(part.text) for part in word)
            if used + 1 + length > self.width:
                if line:
                    yield tuple(line)
                line = [Styled(row.others if line else row.first), *word]
                used = len(line[0].text) + length
            else:
                line += (Styled(" "), *word)
                used += 1 + length
        yield tuple(line)

    def markdown(self, answer: Answer) -> str:
        """The answer as Markdown."""
        brief = answer.brief
        parts = [markdown.heading(_title(answer), 1)]
        parts.append(SEPARATOR.join((*([f"`{answer.kind.api_version}`"] if answer.kind else []), *_marks(brief))))
        parts.append(markdown.blocks((*brief.text, *self._values(brief), *brief.more)))
        if answer.type:
            parts.append(markdown.heading(self.reference.labels[phrases.FIELDS_LABEL.msgid].rstrip(":"), 2))
            parts.append("\n".join(f"{'  ' * depth}{self._item(field)}" for depth, field in self._below(answer.type)))
            parts.extend(map(markdown.inline, answer.type.uses))
        parts.append(f"<{brief.address}>" if "://" in brief.address else markdown.code_span(brief.address))
        return "\n\n".join(filter(None, parts))

    def _item(self, field: Brief) -> str:
        said = f": {markdown.inline(first)}" if (first := self._first(field)) else ""
        return f"- {SEPARATOR.join((markdown.code_span(field.name), *_marks(field)))}{said}"

    def json(self, answer: Answer) -> str:
        """The answer as JSON."""
        kind = answer.kind
        said = {
            "schema_version": SCHEMA_VERSION,
            "api_version": kind.api_version if kind else None,
            "kind": kind.kind if kind else None,
            "path": ".".join(answer.path),
            **self._said(answer.brief),
            "fields": self._data(answer.type, ()) if answer.type else [],
            "used_in": [plain_text(line) for line in answer.type.uses] if answer.type else [],
        }
        return json.dumps(said, ensure_ascii=False, indent=2)

    def _data(self, type_: TypeBrief, above: tuple[str, ...]) -> list[dict[str, Any]]:
        found = []
        for field in type_.fields:
            inner = self.reference.types.get(field.target)
            deeper = self.recursive and inner and field.target not in above
            below = {"fields": self._data(inner, (*above, field.target))} if deeper and inner else {}
            found.append({**self._said(field), **below})
        return found

    @staticmethod
    def _said(brief: Brief) -> dict[str, Any]:
        values = brief.values.values if brief.values else ()
        return {
            "name": brief.name,
            "type": brief.type or "object",
            "required": brief.required,
            "deprecated": brief.deprecated,
            "marks": list(map(plain_text, brief.marks)),
            "description": "\n".join(plain_lines(brief.text)),
            "values": [{"value": value.value, "description": plain_text(value.text)} for value in values],
            "facts": [line for line in plain_lines(brief.more) if line],
            "url": brief.address,
        }


def _title(answer: Answer) -> str:
    return one_line(".".join((answer.start, *answer.path)))


def _marks(brief: Brief) -> tuple[str, ...]:
    return (*([markdown.code_span(brief.type)] if brief.type else []), *brief.marks)


def _beside(brief: Brief) -> Iterator[Styled]:
    """Type and marks, behind a name."""
    if brief.type:
        yield Styled(f"  {one_line(brief.type)}")
    if brief.marks:
        yield Styled(
            f"  {one_line(plain_text(SEPARATOR.join(brief.marks)))}", "warning" if brief.deprecated else "faint"
        )


def _words(text: str) -> Iterator[list[Styled]]:
    """What stands between two spaces, each word in parts of one style; an address stands behind its link."""
    word: list[Styled] = []
    for span in leaves(text):
        shown = span.typed or span.text
        if span.href and span.href != shown:
            shown = f"{shown} ({span.href})"
        for part in _PARTS.findall(_visible(shown)):
            if part.isspace():
                yield word
                word = []
            else:
                word.append(Styled(part, "code" if span.kind == "code" else ""))
    yield word


def _visible(text: str) -> str:
    return "".join(letter if letter.isprintable() else " " for letter in text)


def _columns(text: str) -> int:
    """How many columns a terminal needs: letters of East Asian scripts take two."""
    return len(text) if text.isascii() else len(text) + sum(unicodedata.east_asian_width(each) in "WF" for each in text)
