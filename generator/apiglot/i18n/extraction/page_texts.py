"""The messages for the hand-written pages that `translations.pages` names: one for each paragraph, heading or cell.

A message belongs to its page, with a msgctxt like `page: guides/fees.md`. A short text also belongs to its place there;
see page_places.py. Only the title that `!!! note` implies is shared by all pages, with the msgctxt `page: *`.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple
from urllib.parse import quote

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.page_lines import locate_page_texts
from apiglot.i18n.extraction.page_places import NAV_SECTION_PLACE, is_optional, is_sentence
from apiglot.i18n.extraction.texts import OWN_PAGES, TextPath
from apiglot.i18n.po.entries import (
    IN_CONDITION,
    MAY_BE_NAME,
    PAGE_TEXT,
    WRITERS_CONTEXT,
    MessageKey,
    format_page_context,
    make_sentence_context,
)
from apiglot.text.page_msgids import create_label, create_msgid

if TYPE_CHECKING:
    from apiglot.text.page_blocks import PageBlock

NAV_SECTIONS = "nav_sections"
_CONDITION_TAG = re.compile(
    # The start of `{% if beta %}` or `{%- endif %}`, also with the other usual delimiters of mkdocs-macros.
    r"[{\[<(]%[-+]?\s*(?:(?P<start>if)|(?P<end>endif))\b"
    r"|\{%[-+]?\s*raw\b.*?\{%[-+]?\s*endraw\b|\{#.*?#\}",  # A sample or a comment, whose tags have no effect.
    re.DOTALL,
)
_CONTEXT = re.compile(r"<!--\s*context:(?P<text>.*?)-->")
"""`<!-- context: of a map -->`, with which a writer gives one use of a text its own entry."""


class PageText(NamedTuple):
    """One use of a message in a page."""

    key: MessageKey
    place: str
    """For the translator: `cell, column “Price”, row “Basic”`. It names no section: a renamed heading would change
    every entry below it, and conflict with other edits."""
    line: int
    is_conditional: bool


class SplitPage(NamedTuple):
    """The texts of a page."""

    file: str
    """Relative to the project."""
    texts: Sequence[PageText]
    locales: tuple[str, ...]
    """The locales that translate it."""


def list_meta_texts(meta: Mapping[str, Any]) -> dict[str, str]:
    """Return the msgids of the front matter that readers see, by key. The first section is `nav_sections.1`."""
    texts = {name: meta.get(name) for name in ("title", "description")}
    if isinstance(sections := meta.get(NAV_SECTIONS), dict):
        texts |= {f"{NAV_SECTIONS}.{number}": title for number, title in enumerate(sections, 1)}
    msgids = {}
    for name, text in texts.items():
        if isinstance(text, str) and (msgid := create_msgid(text.strip(), {})):
            msgids[name] = msgid
    return msgids


def list_page_keys(src_uri: str, meta: Mapping[str, Any], blocks: Iterable[PageBlock]) -> list[MessageKey]:
    """Return the key of each text of a page: those of the front matter, and then those of its blocks."""
    keys = []
    for name, msgid in list_meta_texts(meta).items():
        # A title usually repeats the first heading, and then shares its entry.
        place = "heading" if name == "title" else _describe_meta_text(name)
        keys.append(_create_key(src_uri, place, msgid))
    for block in blocks:
        place = _describe_block(block)
        if context := _CONTEXT.search("".join(block.comments)):
            place += f", {WRITERS_CONTEXT}{create_label(context['text'])}”"
        keys.append((PAGE_TEXT, block.msgid) if block.is_implicit else _create_key(src_uri, place, block.msgid))
    return keys


def _create_key(src_uri: str, place: str, msgid: str) -> MessageKey:
    context = format_page_context(src_uri, place)
    return make_sentence_context(context) if is_sentence(msgid) else context, msgid


def _describe_meta_text(name: str) -> str:
    return NAV_SECTION_PLACE if name.startswith(NAV_SECTIONS) else f"the page's {name}"


def _describe_block(block: PageBlock) -> str:
    if block.cell is None:
        return block.kind
    if block.cell.is_heading:
        return "column heading"
    return f"{block.kind}, column “{create_label(block.cell.column)}”"


def _find_conditions(markdown: str) -> list[range]:
    """Return the span from each `{% if %}` to its `{% endif %}`. mkdocs-macros reads these tags even in code."""
    starts, spans = [], []
    for tag in _CONDITION_TAG.finditer(markdown):
        if tag["start"]:
            starts.append(tag.start())
        elif tag["end"] and starts:
            spans.append(range(starts.pop(), tag.start()))
    return spans


def list_page_texts(src_uri: str, content: bytes, markdown: str, meta: Mapping[str, Any]) -> list[PageText]:
    """Return the texts of a file in the order of `list_page_keys`, also the repeated ones."""
    from apiglot.text.page_blocks import find_page_blocks  # noqa: PLC0415 - it loads Python-Markdown

    blocks, meta_texts = find_page_blocks(markdown), list_meta_texts(meta)
    positions = locate_page_texts(content, markdown, meta_texts, blocks)
    placed = zip(list_page_keys(src_uri, meta, blocks), positions, strict=True)
    texts = []
    for name in meta_texts:
        key, position = next(placed)
        texts.append(PageText(key, _describe_meta_text(name), position.line, is_conditional=False))
    conditions = _find_conditions(markdown)
    for block, (key, position) in zip(blocks, placed, strict=True):
        row = create_label(block.cell.row) if block.cell else ""
        place = _describe_block(block) + (f", row “{row}”" if row else "")
        is_conditional = any(span.start < block.end and block.start < span.stop for span in conditions)
        texts.append(PageText(key, place, position.line, is_conditional))
    return texts


def create_page_messages(pages: Iterable[SplitPage]) -> list[Message]:
    """Return one message for each distinct key, with the paths and locales of all its uses."""
    uses: dict[MessageKey, list[tuple[SplitPage, PageText]]] = {}
    for page in pages:
        for text in page.texts:
            uses.setdefault(text.key, []).append((page, text))

    messages = []
    numbers: Counter[str] = Counter()
    # At its first use, a shared title would move when a writer adds a note above it.
    for key in sorted(uses, key=lambda key: key if key[0] == PAGE_TEXT else ()):
        context, msgid = key
        locales = dict.fromkeys(locale for page, _ in uses[key] for locale in page.locales)
        files = [page.file for page, _ in uses[key]]
        numbers.update(set(files))
        first_page, first_text = uses[key][0]
        is_conditional = all(text.is_conditional for _, text in uses[key])
        message = Message(
            msgid=msgid,
            msgctxt=context,
            domain=OWN_PAGES,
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


def _write_comment(key: MessageKey, uses: Sequence[tuple[SplitPage, PageText]]) -> str:
    # A model gets the comment of a text that is public anywhere, so it must not name a row that a condition hides.
    page, text = min(uses, key=lambda use: use[1].is_conditional)
    lines = [f"{page.file}, {text.place}"]
    if is_optional(key):
        lines.append(MAY_BE_NAME)
    if text.is_conditional:
        lines.append(IN_CONDITION)
    return "\n".join(lines)
