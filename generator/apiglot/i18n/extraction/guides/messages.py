"""Make the messages of guides: one for each distinct key, with all its uses."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple
from urllib.parse import quote

from apiglot.i18n.extraction.guides.conditions import find_conditions, is_in_condition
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


def list_text_uses(src_uri: str, content: bytes, markdown: str, meta: Mapping[str, Any]) -> list[TextUse]:
    """Return a use for each text of a file, of which MkDocs has read `markdown` and `meta`."""
    conditions = find_conditions(markdown)
    uses = []
    for text in read_guide_texts(src_uri, content, markdown, meta):
        place = text.place
        if text.block and text.block.cell and (row := create_label(text.block.cell.row)):
            place += f", row “{row}”"
        uses.append(TextUse(text.key, place, text.position.line, is_in_condition(text, conditions)))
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
