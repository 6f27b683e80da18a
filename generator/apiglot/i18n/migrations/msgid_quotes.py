"""Join the translations of a block quote, which had one message for each line before catalog format 3.

"> Switch it off" and "> before you leave." are now "> Switch it off before you leave." Their translations are joined in
the same way.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from apiglot.i18n.extraction.contexts import Splits
from apiglot.i18n.extraction.texts import ARCHIVE, UI, iter_descriptions
from apiglot.i18n.migrations.carrying import MigratedEntry, combine_entries, list_keys, note_untranslated
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.po.formats import read_format
from apiglot.model.api import Api
from apiglot.text.go.parser import split_quote

_JOINED_SINCE = 3
"""The first format that has one message for a paragraph of a quote."""
_QUOTED_LINE = re.compile(r"\n(?=[ \t]*>)")


class JoinedQuote(NamedTuple):
    """A message and the old messages that it replaces."""

    old: tuple[MessageKey, ...]
    """The lines of a quote; or one later text, if its new block number gives it another `split` context."""
    new: MessageKey
    domain: str


def has_joined_quotes(catalog: Catalog) -> bool:
    """Return whether a catalog records a format in which the lines of a quote are joined."""
    return (read_format(catalog) or 0) >= _JOINED_SINCE


def has_quoted_lines(files: Iterable[Catalog], pots: Sequence[Catalog]) -> bool:
    """Return whether a file that may be older than format 3 translates quoted text that no later POT file has."""
    current = [pot.by_key for pot in pots if has_joined_quotes(pot)]
    for catalog in files:
        if catalog.domain in {UI, ARCHIVE} or has_joined_quotes(catalog):
            continue
        for key in catalog.by_key:
            _, msgid = key
            if msgid.startswith(">") and not any(key in pot_keys for pot_keys in current):
                return True
    return False


def find_joined_quotes(api: Api, splits: Splits) -> Iterator[JoinedQuote]:
    """Yield the messages that format 3 changed."""
    for described in iter_descriptions(api):
        if not _QUOTED_LINE.search(described.text):
            continue
        # With a blank line above each quoted line, the parser splits the text as it used to.
        separated = _QUOTED_LINE.sub("\n\n", described.text)
        old_keys = list_keys(separated, described.path, splits)
        old_msgids = [msgid for _, msgid in old_keys]
        start = 0
        for key in list_keys(str(described.text), described.path, splits):
            _, msgid = key
            lines = _find_lines(msgid, old_msgids, start)
            if lines is None:
                continue
            start = lines.stop
            if old_keys[lines] != (key,):
                yield JoinedQuote(old_keys[lines], key, described.place.domain)


def _find_lines(text: str, old_msgids: Sequence[str], start: int) -> slice | None:
    """Return the first run of old messages, from `start` on, that make up a text."""
    for first in range(start, len(old_msgids)):
        joined = old_msgids[first]
        end = first + 1
        while end < len(old_msgids) and text.startswith(f"{joined} "):
            joined += f" {_strip_quote_marker(old_msgids[end])}"
            end += 1
        if joined == text:
            return slice(first, end)
    return None


def join_translations(quotes: Iterable[JoinedQuote], entries: Mapping[MessageKey, PoEntry]) -> Iterator[MigratedEntry]:
    """Yield an entry for each quote of which a line is translated in a locale's `entries`.

    The entry needs review if any line does. A line without a translation stays English, and a comment says so.
    """
    for quote in quotes:
        lines, translated, untranslated = [], [], []
        for msgctxt, msgid in quote.old:
            old = entries.get((msgctxt, msgid))
            if old and old.msgstr:
                lines.append(old.msgstr)
                translated.append(old)
            else:
                lines.append(msgid)
                untranslated.append(_strip_quote_marker(msgid))
        if translated:
            first, *others = lines
            msgstr = " ".join([first, *map(_strip_quote_marker, others)])
            entry = combine_entries(translated, quote.new, msgstr)
            yield MigratedEntry(note_untranslated(entry, " ".join(untranslated)), quote.old[0], quote.domain)


def _strip_quote_marker(line: str) -> str:
    _, text = split_quote(line)
    return text
