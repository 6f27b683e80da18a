"""The messages for the hand-written pages that `translations.pages` names: one for each paragraph, heading or cell.

A message belongs to its page, since "Free" is a price in one table and an empty locker in another. Its msgctxt is like
`page: guides/fees.md`. Only the title that `!!! note` implies is shared by all pages, with the msgctxt `page: *`.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple
from urllib.parse import quote

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.page_lines import locate_page_texts
from apiglot.i18n.extraction.texts import OWN_PAGES, TextPath
from apiglot.i18n.po.entries import PAGE_TEXT, MessageKey, format_page_context
from apiglot.text.page_msgids import create_msgid

if TYPE_CHECKING:
    from apiglot.text.page_blocks import PageBlock


class PageText(NamedTuple):
    """One use of a message in a page."""

    key: MessageKey
    place: str
    """For the translator: `cell under “Prices”`. With a number, a new paragraph would change every later entry."""
    line: int


class SplitPage(NamedTuple):
    """The texts of a page."""

    file: str
    """Relative to the project."""
    texts: Sequence[PageText]
    locales: tuple[str, ...]
    """The locales that translate it."""


def list_meta_texts(meta: Mapping[str, Any]) -> dict[str, str]:
    """Return the msgids of the front matter that readers see, by key."""
    msgids = {}
    for name in ("title", "description"):
        text = meta.get(name)
        if isinstance(text, str) and (msgid := create_msgid(text.strip(), {})):
            msgids[name] = msgid
    return msgids


def list_page_keys(src_uri: str, meta: Mapping[str, Any], blocks: Sequence[PageBlock]) -> list[MessageKey]:
    """Return the key of each text of a page: those of the front matter, and then those of its blocks."""
    context = format_page_context(src_uri)
    keys = [(context, msgid) for msgid in list_meta_texts(meta).values()]
    for block in blocks:
        keys.append((PAGE_TEXT if block.is_implicit else context, block.msgid))
    return keys


def list_page_texts(src_uri: str, content: bytes, markdown: str, meta: Mapping[str, Any]) -> list[PageText]:
    """Return the texts of a file in the order of `list_page_keys`, also the repeated ones."""
    from apiglot.text.page_blocks import find_page_blocks  # noqa: PLC0415 - it loads Python-Markdown

    blocks = find_page_blocks(markdown)
    places = [f"the page's {name}" for name in list_meta_texts(meta)]
    section = ""
    for block in blocks:
        if block.kind == "heading":
            places.append("heading")
            section = f" under “{block.msgid}”"
        else:
            places.append(block.kind + section)
    lines = [position.line for position in locate_page_texts(content, markdown, list_meta_texts(meta), blocks)]
    return list(map(PageText, list_page_keys(src_uri, meta, blocks), places, lines, strict=True))


def create_page_messages(pages: Iterable[SplitPage]) -> list[Message]:
    """Return one message for each distinct key, with the paths and locales of all its uses."""
    first_uses: dict[MessageKey, tuple[str, str, int]] = {}
    paths: dict[MessageKey, list[TextPath]] = {}
    locales: dict[MessageKey, tuple[str, ...]] = {}
    for page in pages:
        file = quote(page.file)
        for number, (key, place, line) in enumerate(page.texts, 1):
            first_uses.setdefault(key, (file, f"{page.file}, {place}", line))
            paths.setdefault(key, []).append(TextPath(owner=page.file, block=number))
            if locales.setdefault(key, page.locales) != page.locales:
                locales[key] = tuple(dict.fromkeys((*locales[key], *page.locales)))

    messages = []
    for key, (file, comment, line) in first_uses.items():
        context, msgid = key
        message = Message(
            msgid=msgid,
            msgctxt=context,
            domain=OWN_PAGES,
            comment=comment,
            paths=tuple(paths[key]),
            file=file,
            line=line,
            locales=locales[key],
            is_counted=False,
        )
        messages.append(message)
    return messages
