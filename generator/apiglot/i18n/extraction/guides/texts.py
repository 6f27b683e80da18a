"""List the texts of a guide: those of its front matter, and each paragraph, heading or cell.

A text belongs to its page, with a msgctxt like `page: guides/fees.md`. A short text also belongs to its place there;
see places.py. Only the title that `!!! note` implies is shared by all pages, with the msgctxt `page: *`.
"""

import re
from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from apiglot.i18n.extraction.guides.lines import Position, find_first_line, locate_meta_text
from apiglot.i18n.extraction.guides.places import NAV_SECTION_PLACE, is_sentence
from apiglot.i18n.po.entries import ALL_GUIDES, WRITERS_CONTEXT, MessageKey, format_guide_context, make_sentence_context
from apiglot.text.guides.msgids import create_label, create_msgid

if TYPE_CHECKING:
    from apiglot.text.guides.blocks import GuideBlock

NAV_SECTIONS = "nav_sections"
_CONTEXT = re.compile(r"<!--\s*context:(?P<text>.*?)-->")
"""`<!-- context: of a map -->`, with which a writer gives one use of a text its own entry."""


class GuideText(NamedTuple):
    """One text of a guide. It has either a `meta_key` or a `block`."""

    key: MessageKey
    place: str
    """`cell, column “Price”`. It names no section: a renamed heading would change every entry below it."""
    meta_key: str = ""
    """Its key in the front matter. The first title of `nav_sections` is `nav_sections.1`."""
    block: GuideBlock | None = None
    position: Position = Position(0, 0)
    """Only `read_guide_texts` knows it: a build has the Markdown of a page, but not always a file."""

    @property
    def msgid(self) -> str:
        """Its Markdown on one line."""
        return self.key[1]

    @property
    def is_heading(self) -> bool:
        """Whether it is a heading, or the `title` of the front matter."""
        return self.block.kind == "heading" if self.block else self.meta_key == "title"


def list_guide_texts(src_uri: str, meta: Mapping[str, Any], blocks: Iterable[GuideBlock]) -> list[GuideText]:
    """Return the texts of the front matter and then those of the blocks, also the repeated ones."""
    texts = []
    for name, msgid in _find_meta_msgids(meta).items():
        place = NAV_SECTION_PLACE if name.startswith(NAV_SECTIONS) else f"the page's {name}"
        # A title usually repeats the first heading, and then shares its entry.
        key = _create_key(src_uri, "heading" if name == "title" else place, msgid)
        texts.append(GuideText(key, place, meta_key=name))
    for block in blocks:
        place = place_in_key = _describe_block(block)
        if context := _CONTEXT.search("".join(block.comments)):
            place_in_key += f", {WRITERS_CONTEXT}{create_label(context['text'])}”"
        key = (ALL_GUIDES, block.msgid) if block.is_implicit else _create_key(src_uri, place_in_key, block.msgid)
        texts.append(GuideText(key, place, block=block))
    return texts


def read_guide_texts(src_uri: str, content: bytes, markdown: str, meta: Mapping[str, Any]) -> list[GuideText]:
    """Return the same texts with their positions, for a file of which MkDocs has read `markdown` and `meta`."""
    from apiglot.text.guides.blocks import find_guide_blocks  # noqa: PLC0415 - it loads Python-Markdown

    texts = []
    line, offset = find_first_line(content, markdown), 0
    for text in list_guide_texts(src_uri, meta, find_guide_blocks(markdown)):
        if text.block:
            line += markdown.count("\n", offset, text.block.start)
            offset = text.block.start
            position = Position(line, offset - markdown.rfind("\n", 0, offset))
        else:
            position = locate_meta_text(content, text.meta_key, text.msgid)
        texts.append(text._replace(position=position))
    return texts


def _find_meta_msgids(meta: Mapping[str, Any]) -> dict[str, str]:
    """Return the msgids of the front matter that readers see, by key."""
    texts = {name: meta.get(name) for name in ("title", "description")}
    if isinstance(sections := meta.get(NAV_SECTIONS), dict):
        texts |= {f"{NAV_SECTIONS}.{number}": title for number, title in enumerate(sections, 1)}
    msgids = {}
    for name, text in texts.items():
        if isinstance(text, str) and (msgid := create_msgid(text.strip(), {})):
            msgids[name] = msgid
    return msgids


def _create_key(src_uri: str, place: str, msgid: str) -> MessageKey:
    context = format_guide_context(src_uri, place)
    return make_sentence_context(context) if is_sentence(msgid) else context, msgid


def _describe_block(block: GuideBlock) -> str:
    if block.cell is None:
        return block.kind
    if block.cell.is_heading:
        return "column heading"
    return f"{block.kind}, column “{create_label(block.cell.column)}”"
