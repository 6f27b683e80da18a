"""The guides of one side, which are the guides that `translations.pages` names, and their edited blocks."""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from functools import cached_property
from itertools import groupby
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from apiglot.commands.comparing.sides.loading import Inputs
from apiglot.errors import ConfigError
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.site_texts import map_guide_uris
from apiglot.i18n.merging.block_pairs import pair_blocks
from apiglot.i18n.po.entries import ALL_GUIDES, read_guide_uri
from apiglot.listing.files import split_page
from apiglot.model.storage.oversized import read_project_file
from apiglot.workspace.messages import list_targets

if TYPE_CHECKING:
    from apiglot.i18n.extraction.guides.texts import GuideText

_ONLY_MARKS = re.compile(r"(?:[\s>#|*+:-]|\d+\.)*(?:!!! \w+ *)?")
"""Matches `1. ` or `| | |`, which is what remains of a list item or a row without its texts, and
`!!! note`, whose type is its title."""


class Edit(NamedTuple):
    """Consecutive texts of a guide, and those that replace them. Unchanged texts are on both sides."""

    before: Sequence[GuideText]
    after: Sequence[GuideText]


@dataclass(frozen=True)
class Guide:
    """A page in the source language."""

    src_uri: str
    content: bytes

    @cached_property
    def texts(self) -> list[GuideText]:
        """Its texts in reading order, with repeats. Those in a condition may be private; `rest` has them."""
        from apiglot.i18n.extraction.guides.conditions import drop_conditional_texts  # noqa: PLC0415 - for guides only
        from apiglot.i18n.extraction.guides.texts import read_guide_texts  # noqa: PLC0415

        markdown, meta = split_page(self.content)
        return drop_conditional_texts(read_guide_texts(self.src_uri, self.content, markdown, meta), markdown)

    @cached_property
    def rest(self) -> list[str]:
        """The lines that remain without the texts, such as code samples and the other front matter."""
        markdown, meta = split_page(self.content)
        pieces: list[str] = []
        position = 0
        for block in filter(None, (text.block for text in self.texts)):
            pieces += (markdown[position : block.start], block.attributes)
            position = block.end
        pieces.append(markdown[position:])
        lines = [line for line in "".join(pieces).splitlines() if not _ONLY_MARKS.fullmatch(line)]
        compared = {"redirect_from", *(text.meta_key for text in self.texts)}
        return lines + [f"{name}: {value}" for name, value in meta.items() if name not in compared]


class Guides(NamedTuple):
    """The guides of a side as its files have them, whether or not `sync` has run since."""

    pages: Mapping[str, Guide]
    """By `src_uri`."""
    messages: Sequence[Message]


def read_guides(inputs: Inputs) -> Guides | None:
    """Return the guides of a side whose pages are on disk, or None if it is unknown which ones are published."""
    config = inputs.config
    if not (inputs.is_project and config.translations.pages):
        return Guides({}, ())
    if not (config.site or inputs.host):
        return None
    from apiglot.workspace.guides.messages import read_guide_messages  # noqa: PLC0415 - few projects need it

    locales = [locale for locale in list_targets(config) if locale != config.source_locale]
    try:
        messages = read_guide_messages(inputs.root, config, locales)
    except ConfigError:  # `check` and the build report it.
        return None

    pages = {}
    for owner, src_uri in map_guide_uris(messages).items():
        file = Path(os.path.normpath(inputs.root.resolve() / owner))
        # No report may quote the target of a link, which can be any file of the machine.
        if inputs.tree.contains(file) and not inputs.tree.is_link(file):
            pages[src_uri] = Guide(src_uri, read_project_file(file))
    readable = [text for text in messages if text.msgctxt == ALL_GUIDES or read_guide_uri(text.msgctxt) in pages]
    return Guides(pages, readable)


def align_texts(before: Sequence[GuideText], after: Sequence[GuideText]) -> Iterator[Edit]:
    """Yield each unchanged or reworded text with its earlier version, and each run of added or removed texts."""
    matcher = SequenceMatcher(None, [text.msgid for text in before], [text.msgid for text in after], autojunk=False)
    for tag, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        old_texts, new_texts = before[old_start:old_end], after[new_start:new_end]
        if tag == "equal":
            yield from (Edit([old], [new]) for old, new in zip(old_texts, new_texts, strict=True))
        else:
            yield from _pair_changed_texts(old_texts, new_texts)


def _pair_changed_texts(before: Sequence[GuideText], after: Sequence[GuideText]) -> Iterator[Edit]:
    """Pair texts by their words, as `sync` does when it marks a translation as outdated."""
    old_by_key = {text.key: text for text in before}
    origins = {new: old for old, new in pair_blocks([text.key for text in before], [text.key for text in after])}
    continued = {key for keys in origins.values() for key in keys}
    if removed := [text for text in before if text.key not in continued]:
        yield Edit(removed, [])
    for is_reworded, texts in groupby(after, lambda text: text.key in origins):
        if not is_reworded:
            yield Edit([], list(texts))
            continue
        for text in texts:
            yield Edit([old_by_key[key] for key in origins[text.key]], [text])
