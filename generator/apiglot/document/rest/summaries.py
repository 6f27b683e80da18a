"""Show the summary of an operation as its title."""

from __future__ import annotations

import re

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import OperationSection, Phrase
from apiglot.text.blocks import Item, ListBlock, Paragraph
from apiglot.text.description import parse_description
from apiglot.text.inline import parse_spans, plain_text

_MAX_HEADING_LENGTH = 100
_NUMBER = re.compile(r"\s*(\w+[.)]) ")


def add_summary(section: OperationSection, summary: str) -> OperationSection:
    """Return a section with the summary as its title, or before its description if a heading cannot show it.

    The parser reads `1. List the trips` as a list, so its message is `List the trips`. The number becomes part of the
    title's phrase, and precedes every translation.
    """
    blocks = parse_description(summary).blocks
    match blocks:
        case [Paragraph(text=text)] if _fits_heading(text):
            return replace(section, summary=blocks, title=phrases.VERBATIM.filled(text=plain_text(text)))
        case [ListBlock(items=[Item(text=text, context=context, blocks=[])])] if _fits_heading(text):
            number = _NUMBER.match(summary)
            title = Phrase(msgid=f"{number[1]} {{text}}") if number else phrases.VERBATIM
            heading = Paragraph(text=text, context=context)
            return replace(section, summary=(heading,), title=title.filled(text=plain_text(text)))
    return replace(section, blocks=blocks + section.blocks)


def _fits_heading(text: str) -> bool:
    is_plain = all(span.kind == "text" for span in parse_spans(text))
    return is_plain and len(plain_text(text)) <= _MAX_HEADING_LENGTH
