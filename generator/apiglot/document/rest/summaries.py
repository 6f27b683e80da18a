"""Give an operation its title: the summary, or else a first sentence, or else the words of its ID."""

from __future__ import annotations

import re

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.alerts import is_marker
from apiglot.document.nodes import OperationSection, Phrase
from apiglot.model.api import Operation
from apiglot.text.blocks import Block, Item, ListBlock, Paragraph, split_first_sentence
from apiglot.text.description import parse_description
from apiglot.text.html_tags import is_only_block_tags
from apiglot.text.inline import has_only_images, parse_spans, plain_text

_MAX_HEADING_LENGTH = 100
_SHORTENED_LENGTH = 80
_NUMBER = re.compile(r"\s*(\w+[.)]) ")
_WORD_BREAK = re.compile(r"[\W_]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})")
_DIGEST = re.compile(r"[0-9a-fA-F-]{16,}|[\d\W_]*")
"""An ID without words, as some generators write it."""
_NOTICE = re.compile(r"\W*(?:caution|deprecated|important|note|warning)\s*(?:[:.!]|\Z)", re.IGNORECASE)
"""The start of a sentence that does not say what an operation does."""


def add_title(section: OperationSection, operation: Operation) -> OperationSection:
    """Return a section with its title. A summary that a heading cannot show whole precedes the description.

    The parser reads `1. List the trips` as a list, so its message is `List the trips`. The number becomes part of the
    title's phrase, and precedes every translation.
    """
    blocks = parse_description(operation.summary).blocks
    match blocks:
        case [Paragraph(text=text)] if _fits_heading(text):
            return replace(section, summary=blocks, title=phrases.VERBATIM.filled(text=plain_text(text)))
        case [ListBlock(items=[Item(text=text, context=context, blocks=[])])] if _fits_heading(text):
            number = _NUMBER.match(operation.summary)
            title = Phrase(msgid=f"{number[1]} {{text}}") if number else phrases.VERBATIM
            heading = Paragraph(text=text, context=context)
            return replace(section, summary=(heading,), title=title.filled(text=plain_text(text)))
    section = replace(section, blocks=blocks + section.blocks)
    return _derive_title(section, operation) if operation.is_rest else section


def _derive_title(section: OperationSection, operation: Operation) -> OperationSection:
    for source in (operation.summary, operation.description):
        blocks = parse_description(source).blocks
        sentence = find_opening_sentence(blocks)
        if sentence and not _NOTICE.match(plain_text(sentence.text)):
            title = phrases.VERBATIM.filled(text=format_title(sentence))
            kept = () if blocks == section.blocks and is_only_title(blocks) else section.blocks
            return replace(section, title=title, title_source=source, summary=(sentence,), blocks=kept)
    # The path of a webhook is its name already.
    if operation.webhook or operation.id == f"{operation.method.lower()}{operation.path}":
        return section
    if _DIGEST.fullmatch(operation.id):
        return section
    return replace(section, title=phrases.VERBATIM.filled(text=_spell_id(operation.id)))


def find_opening_sentence(blocks: tuple[Block, ...]) -> Paragraph | None:
    """Return the first sentence of the first paragraph of prose, in a description or in its translation."""
    paragraphs = [block for block in blocks if isinstance(block, Paragraph) and _is_prose(block)]
    # A heading, such as "Usage", counts only if there is nothing else.
    paragraphs.sort(key=_is_heading)
    return split_first_sentence(tuple(paragraphs))[0]


def format_title(sentence: Paragraph) -> str:
    """Return a sentence as plain text without its full stop. A long one is cut, if possible between words."""
    text = " ".join(plain_text(sentence.text).lstrip("# ").split()).rstrip(".。:")
    if len(text) <= _MAX_HEADING_LENGTH:
        return text
    start = text[:_SHORTENED_LENGTH]
    whole_words = start.rpartition(" ")[0]
    kept = whole_words if len(whole_words) > _SHORTENED_LENGTH // 2 else start
    return kept.rstrip(",;: ") + "…"


def is_only_title(blocks: tuple[Block, ...]) -> bool:
    """Return whether a description says nothing that its title does not, so that a page need not repeat it."""
    match blocks:
        case [Paragraph(text=text)] if _fits_heading(text):
            return not split_first_sentence(blocks)[1]
    return False


def _is_prose(paragraph: Paragraph) -> bool:
    """Return whether a paragraph has words, and is no quote, callout, image or line of HTML tags."""
    text = paragraph.text
    if paragraph.quoted or text.startswith(">") or is_marker(text):
        return False
    return any(map(str.isalpha, text)) and not (is_only_block_tags(text) or has_only_images(text))


def _is_heading(paragraph: Paragraph) -> bool:
    """Return whether a paragraph is a heading, which is bold text once its markup has been read."""
    return paragraph.text.startswith("#") or all(span.kind == "strong" for span in parse_spans(paragraph.text))


def _spell_id(operation_id: str) -> str:
    """Return `List pets by ID` for `listPetsByID`."""
    words = filter(None, _WORD_BREAK.split(operation_id))
    text = " ".join(word.lower() if word.istitle() else word for word in words)
    return text[:1].upper() + text[1:]


def _fits_heading(text: str) -> bool:
    is_plain = all(span.kind == "text" for span in parse_spans(text))
    return is_plain and len(plain_text(text)) <= _MAX_HEADING_LENGTH
