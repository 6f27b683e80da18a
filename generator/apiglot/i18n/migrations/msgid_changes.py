"""Find the messages that an earlier release extracted from the same description under another msgid.

Two releases have the version 0.1.0. The second (9a36c76) cut out sentences that became badges. The first (0e8087c) kept
them, but also kept boilerplate ("Standard object's metadata."), and read some notes, lists, HTML tags and reference
links as part of one paragraph.

    Change        Old msgid                                 Today's msgids
    cut           The state.                                The state. Read-only.
    boilerplate   Standard object's metadata. It is set.    It is set.
    split         It glows.<br />It is hot.                 "It glows." and "It is hot."
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import NamedTuple

from apiglot.i18n.extraction.contexts import Splits, find_context
from apiglot.i18n.extraction.texts import Described, find_untrimmed_descriptions, iter_descriptions
from apiglot.i18n.migrations.carrying import list_keys
from apiglot.i18n.migrations.msgid_rewrites import BLOCK_MARKUP
from apiglot.i18n.po.entries import MessageKey
from apiglot.model.api import Api
from apiglot.text.blocks import EnumTable, Paragraph, iter_texts
from apiglot.text.description import parse_description

_LINK_DEFINITION = re.compile(r"^ *\[[^\[\]\n]+\]: *<?(https?://[^\s<>]+)", re.MULTILINE)
"""Captures the URL in `[lamps]: https://a.example/`."""
_LAYOUT = re.compile(rf"{BLOCK_MARKUP}|(?<=\])\[[^\[\]]*\]|(?<!\S)(?:\+|[a-z]\))(?= )|\s+")
"""The markup to ignore in a comparison: `<br/>`, the `[1]` of `[lamps][1]`, the markers `+` and `a)`, and spaces."""
_MAX_BLOCKS = 40
"""The most blocks that one old paragraph is matched against; the search is quadratic in this."""


class MsgidChange(NamedTuple):
    """An old message and the messages that replace it."""

    old: MessageKey
    """The text is empty if the whole paragraph was cut."""
    new: tuple[MessageKey, ...]
    domain: str
    cut: tuple[str, ...] = ()
    """The sentences that the old msgid lacks."""
    siblings: tuple[MessageKey, ...] = ()
    """All old messages of the description, if sentences were cut."""
    trimmed: bool = False
    """Whether the old msgid had boilerplate that the new one lacks."""


def find_msgid_changes(api: Api, splits: Splits, known: Collection[str]) -> Iterator[MsgidChange]:
    """Yield the changes for an API; `known` holds the msgids of the old catalogs."""
    untrimmed = find_untrimmed_descriptions(api)
    # Of two msgids that differ only in markup, the longer one wins.
    shortest_first = sorted(known, key=lambda text: (len(text), text))
    by_content = {_LAYOUT.sub("", msgid): msgid for msgid in shortest_first if msgid}
    seen = set()
    for described in iter_descriptions(api):
        path = described.path
        keys = list_keys(str(described.text), path, splits)
        is_main_description = not path.part
        had_badges = is_main_description and not path.owner.startswith("operations/")
        # Many places share a description, and would yield the same changes.
        case = (described.text, keys, had_badges, untrimmed.get(path))
        if case in seen:
            continue
        seen.add(case)
        if had_badges:
            yield from _find_cuts(described, keys, splits)
        if path in untrimmed:
            yield from _find_boilerplate(described, keys, untrimmed[path])
        may_have_several_blocks = "\n" in described.text or "<" in described.text
        if may_have_several_blocks:
            yield from _find_splits(described, keys, by_content)


def _find_cuts(described: Described, keys: Sequence[MessageKey], splits: Splits) -> Iterator[MsgidChange]:
    """Yield a change for each block that lost sentences or had another context, by replaying the old rules."""
    # Its patterns take long to compile, and few projects have anything to migrate.
    from apiglot.i18n.migrations.msgid_cuts import find_cut_sentences, split_as_released  # noqa: PLC0415

    blocks = parse_description(str(described.text)).blocks
    paragraphs = [block.text for block in blocks if isinstance(block, Paragraph)]
    enum_tables = [block for block in blocks if isinstance(block, EnumTable)]
    values = {row.value for table in enum_tables for row in table.values}
    cut = find_cut_sentences(paragraphs, values)
    if not cut:
        return
    changes: list[MsgidChange] = []
    siblings: list[MessageKey] = []
    for key in keys:
        context, text = key
        sentences = split_as_released(text) if text in paragraphs else []
        removed = tuple(sentence for sentence in sentences if sentence in cut)
        remaining = [sentence for sentence in sentences if sentence not in cut]
        old_text = " ".join(remaining) if removed else text
        # A paragraph that was cut entirely had no block number, and `message_contexts` addresses blocks by number.
        old_block_number = len(siblings) + 1
        old_context = find_context(splits, described.path.at(old_block_number))
        old_key = (old_context, old_text)
        if old_text:
            siblings.append(old_key)
        if old_key == key:
            continue
        if context and context != old_context:
            # The user has already renumbered the rule in `message_contexts`, so the old entry has today's msgctxt.
            changes.append(MsgidChange((context, old_text), (key,), described.place.domain, removed))
        changes.append(MsgidChange(old_key, (key,), described.place.domain, removed))
    yield from (change._replace(siblings=tuple(siblings)) for change in changes)


def _find_boilerplate(described: Described, keys: Sequence[MessageKey], untrimmed: str) -> Iterator[MsgidChange]:
    """Yield a change for each block whose old msgid still had its boilerplate."""
    old_texts = list(iter_texts(parse_description(str(untrimmed)).blocks))
    for context, text in keys:
        if text in old_texts:
            continue
        # Trimming only removes words, so the untrimmed block has all the words of the trimmed one.
        words = set(text.split())
        candidates = (old_text for old_text in old_texts if words <= set(old_text.split()))
        if old := next(candidates, ""):
            yield MsgidChange((context, old), ((context, text),), described.place.domain, trimmed=True)


def _find_splits(
    described: Described, keys: tuple[MessageKey, ...], by_content: Mapping[str, str]
) -> Iterator[MsgidChange]:
    """Yield each run of blocks that has the same characters as one old msgid, apart from markup."""
    contents = [_LAYOUT.sub("", text) for _, text in keys]
    # An old msgid had `[lamps]` where today's has `[lamps](https://a.example/)`.
    for url in _LINK_DEFINITION.findall(described.text):
        contents = [content.replace(f"]({url})", "]") for content in contents]
    for start, (context, text) in enumerate(keys):
        last_end = min(start + _MAX_BLOCKS, len(keys))
        for end in range(start + 1, last_end + 1):
            old = by_content.get("".join(contents[start:end]))
            if old is not None and old != text:
                yield MsgidChange((context, old), keys[start:end], described.place.domain)
