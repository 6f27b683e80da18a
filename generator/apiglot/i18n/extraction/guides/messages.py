"""Make the messages of guides: one for each distinct key, with all its uses."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple
from urllib.parse import quote

from apiglot.i18n.extraction.guides.places import is_optional
from apiglot.i18n.extraction.guides.texts import read_guide_texts
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import GUIDES_DOMAIN, TextPath
from apiglot.i18n.po.entries import (
    ALL_GUIDES,
    IN_CONDITION,
    MAY_BE_NAME,
    MessageKey,
)
from apiglot.text.guides.msgids import create_label

_CONDITION_TAG = re.compile(
    # The start of `{% if beta %}` or `{%- endif %}`, also with the other usual delimiters of mkdocs-macros.
    r"[{\[<(]%[-+]?\s*(?:(?P<start>if)|(?P<end>endif))\b"
    r"|\{%[-+]?\s*raw\b.*?\{%[-+]?\s*endraw\b|\{#.*?#\}",  # A sample or a comment, whose tags have no effect.
    re.DOTALL,
)


class TextUse(NamedTuple):
    """What a message needs to know about one `GuideText`. The cache keeps these."""

    key: MessageKey
    place: str
    """For the translator: `cell, column “Price”, row “Basic”`."""
    line: int
    is_conditional: bool


class SplitGuide(NamedTuple):
    """The texts of a page."""

    file: str
    """Relative to the project."""
    texts: Sequence[TextUse]
    locales: tuple[str, ...]
    """The locales that translate it."""


def _find_conditions(markdown: str) -> list[range]:
    """Return the span from each `{% if %}` to its `{% endif %}`. mkdocs-macros reads these tags even in code."""
    starts, spans = [], []
    for tag in _CONDITION_TAG.finditer(markdown):
        if tag["start"]:
            starts.append(tag.start())
        elif tag["end"] and starts:
            spans.append(range(starts.pop(), tag.start()))
    return spans


def list_text_uses(src_uri: str, content: bytes, markdown: str, meta: Mapping[str, Any]) -> list[TextUse]:
    """Return a use for each text of a file, of which MkDocs has read `markdown` and `meta`."""
    conditions = _find_conditions(markdown)
    uses = []
    for text in read_guide_texts(src_uri, content, markdown, meta):
        place, is_conditional = text.place, False
        if block := text.block:
            if block.cell and (row := create_label(block.cell.row)):
                place += f", row “{row}”"
            is_conditional = any(span.start < block.end and block.start < span.stop for span in conditions)
        uses.append(TextUse(text.key, place, text.position.line, is_conditional))
    return uses


def create_guide_messages(pages: Iterable[SplitGuide]) -> list[Message]:
    """Return one message for each distinct key, with the paths and locales of all its uses."""
    uses: dict[MessageKey, list[tuple[SplitGuide, TextUse]]] = {}
    for page in pages:
        for text in page.texts:
            uses.setdefault(text.key, []).append((page, text))

    messages = []
    numbers: Counter[str] = Counter()
    # At its first use, a shared title would move when a writer adds a note above it.
    for key in sorted(uses, key=lambda key: key if key[0] == ALL_GUIDES else ()):
        context, msgid = key
        locales = dict.fromkeys(locale for page, _ in uses[key] for locale in page.locales)
        files = [page.file for page, _ in uses[key]]
        numbers.update(set(files))
        first_page, first_text = uses[key][0]
        is_conditional = all(text.is_conditional for _, text in uses[key])
        message = Message(
            msgid=msgid,
            msgctxt=context,
            domain=GUIDES_DOMAIN,
            comment=_write_comment(key, uses[key]),
            paths=tuple(TextPath(owner=file, block=numbers[file]) for file in files),
            file=quote(first_page.file),
            line=first_text.line,
            locales=tuple(locales),
            is_optional=is_optional(key),
            is_conditional=is_conditional,
            is_counted=False,
        )
        messages.append(message)
    return messages


def _write_comment(key: MessageKey, uses: Sequence[tuple[SplitGuide, TextUse]]) -> str:
    # A model gets the comment of a text that is public anywhere, so it must not name a row that a condition hides.
    page, text = min(uses, key=lambda use: use[1].is_conditional)
    lines = [f"{page.file}, {text.place}"]
    if is_optional(key):
        lines.append(MAY_BE_NAME)
    if text.is_conditional:
        lines.append(IN_CONDITION)
    return "\n".join(lines)
