"""The messages for the hand-written pages that `translations.pages` names: one for each paragraph, heading or cell.

A message belongs to its page, since "Free" is a price in one table and an empty locker in another. Its msgctxt is like
`page: guides/fees.md`. Only the title that `!!! note` implies is shared by all pages, with the msgctxt `page`.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any
from urllib.parse import quote

from msgspec.structs import replace

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import OWN_PAGES, TextPath
from apiglot.i18n.po.entries import PAGE_TEXT, MessageKey
from apiglot.text.page_blocks import PageBlock, find_page_blocks, has_prose


def list_meta_texts(meta: Mapping[str, Any]) -> dict[str, str]:
    """Return the msgids of the front matter that readers see, by key."""
    texts = {key: meta.get(key) for key in ("title", "description")}
    return {key: " ".join(text.split()) for key, text in texts.items() if isinstance(text, str) and has_prose(text)}


def list_page_keys(src_uri: str, meta: Mapping[str, Any], blocks: Sequence[PageBlock]) -> list[MessageKey]:
    """Return the key of each text of a page: those of the front matter, and then those of its blocks."""
    context = f"{PAGE_TEXT}: {src_uri}"
    keys = [(context, msgid) for msgid in list_meta_texts(meta).values()]
    return keys + [(PAGE_TEXT if block.is_implicit else context, block.msgid) for block in blocks]


def extract_page(file: str, src_uri: str, markdown: str, meta: Mapping[str, Any]) -> Iterator[Message]:
    """Yield a message for each text of a page, also for a repeated one. `file` is relative to the project."""
    blocks = find_page_blocks(markdown)
    # A comment names no block number, or a new paragraph would change every later entry of each PO file.
    places = [f"the page's {key}" for key in list_meta_texts(meta)]
    section = ""
    for block in blocks:
        if block.kind == "heading":
            places.append("heading")
            section = f" under “{block.msgid}”"
        else:
            places.append(block.kind + section)
    keys = list_page_keys(src_uri, meta, blocks)
    for number, ((context, msgid), place) in enumerate(zip(keys, places, strict=True), 1):
        path = TextPath(owner=file, block=number)
        yield Message(
            msgid=msgid,
            msgctxt=context,
            domain=OWN_PAGES,
            comment=f"{file}, {place}",
            paths=(path,),
            file=quote(file),
            is_counted=False,
        )


def join_page_messages(uses: Iterable[Message]) -> list[Message]:
    """Return one message for each distinct key, with the paths and locales of all its uses."""
    messages: dict[MessageKey, Message] = {}
    for use in uses:
        first = messages.setdefault(use.key, use)
        if first is not use:
            locales = dict.fromkeys((*(first.locales or ()), *(use.locales or ())))
            messages[use.key] = replace(first, paths=first.paths + use.paths, locales=tuple(locales))
    return list(messages.values())
