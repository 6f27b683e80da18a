"""Give an operation its title: the summary, or else a first sentence, or else the words of its ID."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.alerts import is_marker
from apiglot.document.nodes import OperationSection, Phrase
from apiglot.document.structure.operation_titles import path_title
from apiglot.model.api import Operation
from apiglot.text.blocks import Block, Item, ListBlock, Paragraph, split_first_sentence
from apiglot.text.description import parse_description
from apiglot.text.html_tags import is_only_block_tags
from apiglot.text.inline import has_only_images, parse_spans, plain_text

_MAX_HEADING_LENGTH = 100
_SHORTENED_LENGTH = 80
_NUMBER = re.compile(r"\s*(\w+[.)]) ")
"""The list marker in `1. List the trips`."""
_WORD_BREAK = re.compile(r"[\W_]+|(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})")
"""The gap between the words of `list_pets`, `listPets` or `HTTPProxy`. `IDs` stays one word."""
_DIGEST = re.compile(r"[0-9a-fA-F-]{16,}|[\d\W_]*")
"""An ID without words, as some generators write it: `3f2a9c0d1b7e4a65`, `42`."""
_NOTICE = re.compile(r"\W*(?:caution|deprecated|important|note|warning)\s*(?:[:.!]|\Z)", re.IGNORECASE)
"""The start of a sentence that does not say what an operation does, such as `Deprecated: use v2.`"""


class _Title(NamedTuple):
    """A title that an operation can have."""

    phrase: Phrase
    summary: tuple[Block, ...] = ()
    """The author's text that it shows."""
    source: str = ""
    """The long summary or the description whose first sentence it is."""


class OperationTitles:
    """The titles of the operations of one API.

    A derived title that repeats on a page gives way to the next candidate. For example, drf-spectacular gives all six
    operations of a view the same description, so they are titled by their IDs.
    """

    def __init__(self, pages: Collection[Sequence[Operation]]) -> None:
        """Take the operations that each page describes or links to."""
        self._candidates: dict[str, list[_Title]] = {}
        """The possible titles of each operation, by its method and path. The first is the current one."""
        rest_pages = []
        for operations in pages:
            rest_pages.append([operation for operation in operations if operation.is_rest])
        for page in rest_pages:
            for operation in page:
                written = _read_summary(operation)
                self._candidates[operation.request] = [written] if written else list(_derive_titles(operation))
        # The next candidate can repeat too, also on the page of the operation's other tag.
        while repeated := set(self._iter_repeated(rest_pages)):
            for request in repeated:
                del self._candidates[request][0]

    def _iter_repeated(self, pages: list[list[Operation]]) -> Iterator[str]:
        """Yield the requests that share their title with another on some page, and have a further candidate."""
        for page in pages:
            texts = {}
            for operation in page:
                title = self._candidates[operation.request][0]
                texts[operation.request] = str(title.phrase).casefold()
            counts = Counter(texts.values())
            for request, text in texts.items():
                if counts[text] > 1 and len(self._candidates[request]) > 1:
                    yield request

    def add_title(self, section: OperationSection, operation: Operation) -> OperationSection:
        """Return a section with its title. A summary that a heading cannot show whole precedes the description."""
        if written := _read_summary(operation):
            return replace(section, title=written.phrase, summary=written.summary)
        blocks = parse_description(operation.summary).blocks + section.blocks
        if operation.request not in self._candidates:  # A Kubernetes operation keeps its title.
            return replace(section, blocks=blocks)
        title = self._candidates[operation.request][0]
        repeats_title = blocks == parse_description(title.source).blocks and is_only_title(blocks)
        if repeats_title:
            blocks = ()
        return replace(section, title=title.phrase, title_source=title.source, summary=title.summary, blocks=blocks)


def _read_summary(operation: Operation) -> _Title | None:
    """Return the summary as a title, if a heading can show it whole.

    The parser reads `1. List the trips` as a list, so its message is `List the trips`. The number becomes part of the
    title's phrase, and precedes every translation.
    """
    blocks = parse_description(operation.summary).blocks
    match blocks:
        case [Paragraph(text=text)] if _fits_heading(text):
            return _Title(phrases.VERBATIM.filled(text=plain_text(text)), blocks)
        case [ListBlock(items=[Item(text=text, context=context, blocks=[])])] if _fits_heading(text):
            number = _NUMBER.match(operation.summary)
            phrase = Phrase(msgid=f"{number[1]} {{text}}") if number else phrases.VERBATIM
            return _Title(phrase.filled(text=plain_text(text)), (Paragraph(text=text, context=context),))
    return None


def _derive_titles(operation: Operation) -> Iterator[_Title]:
    """Yield a first sentence, the words of the ID, and the method and path, as far as an operation has them."""
    for source in (operation.summary, operation.description):
        sentence = find_opening_sentence(parse_description(source).blocks)
        if sentence and not _NOTICE.match(plain_text(sentence.text)):
            yield _Title(phrases.VERBATIM.filled(text=format_title(sentence)), (sentence,), source)
            break
    # An ID such as `get/pets` is made up by the import for an operation without an `operationId`.
    has_own_id = operation.id != f"{operation.method.lower()}{operation.path}"
    # The path of a webhook is its name already.
    if has_own_id and not operation.webhook and not _DIGEST.fullmatch(operation.id):
        yield _Title(phrases.VERBATIM.filled(text=_spell_id(operation.id)))
    yield _Title(path_title(operation))


def find_opening_sentence(blocks: tuple[Block, ...]) -> Paragraph | None:
    """Return the first sentence of the first paragraph of prose, in a description or in its translation."""
    paragraphs = [block for block in blocks if isinstance(block, Paragraph) and _is_prose(block)]
    # A heading, such as "Usage", counts only if there is nothing else.
    paragraphs.sort(key=_is_heading)
    sentence, _ = split_first_sentence(tuple(paragraphs))
    return sentence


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
            _, rest = split_first_sentence(blocks)
            return not rest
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
