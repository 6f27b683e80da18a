"""Keep the translations of descriptions that lost an author's words as boilerplate before catalog format 9.

The operation "List the lit lamps. It is slow." had the msgid "It is slow." Its translation stays published, after the
missing sentence in English.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from apiglot.i18n.extraction.contexts import Splits
from apiglot.i18n.extraction.texts import TextPath, iter_descriptions
from apiglot.i18n.migrations.carrying import MigratedEntry, list_keys, move_entry, note_untranslated
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.po.formats import read_format
from apiglot.model.api import Api
from apiglot.model.views.boilerplate import remove_conventions_link
from apiglot.text.sentences import split_sentences

_WHOLE_SINCE = 9
# What the earlier formats cut: from a verb to the first dot, and "the object metadata." at the end of any sentence.
_TITLE = re.compile(
    r"(?:create|read|replace|delete|list|watch|partially update|update parts of|connect [A-Z]+ requests to)\b"
    r"[^.]*(?:\.\s*|$)",
    re.IGNORECASE,
)
"""Matches the first sentence of `List the lit lamps. It is slow.`"""
_METADATA = re.compile(
    r"(?:`?metadata`? (?:is|contains) )?(?:the )?"
    r"(?:(?:standard )?(?:object|list)(?:'s)? metadata|standard metadata of the (?:object|list))"
    r"(?:[.;]|(?= More info:)|$)",
    re.IGNORECASE,
)
"""Matches `Standard object's metadata.` and `metadata is the standard metadata of the list.`"""


class RestoredMessage(NamedTuple):
    """A whole message, and the cut one that it replaces."""

    old: MessageKey
    new: MessageKey
    domain: str


def has_whole_sentences(catalog: Catalog) -> bool:
    """Return whether a catalog records a format that leaves out only known boilerplate."""
    return (read_format(catalog) or 0) >= _WHOLE_SINCE


def find_restored_messages(api: Api, splits: Splits) -> Iterator[RestoredMessage]:
    """Yield the messages that format 9 changed."""
    cut_texts = {path: text for path, text in _iter_cut_texts(api) if text}
    if not cut_texts:
        return
    for described in iter_descriptions(api):
        if described.path not in cut_texts:
            continue
        old_keys = list_keys(str(cut_texts[described.path]), described.path, splits)
        new_keys = list_keys(str(described.text), described.path, splits)
        # Pair them from the end, because the cut can have removed the first paragraphs.
        for old, new in zip(reversed(old_keys), reversed(new_keys), strict=False):
            _, old_msgid = old
            _, new_msgid = new
            only_gained_words = all(word in new_msgid for word in old_msgid.split())
            if old != new and only_gained_words:
                yield RestoredMessage(old, new, described.place.domain)


def _iter_cut_texts(api: Api) -> Iterator[tuple[TextPath, str]]:
    """Yield the descriptions that the earlier formats shortened, as they left them."""
    for operation in api.operations():
        if operation.action and (title := _TITLE.match(operation.description)):
            yield TextPath(owner=f"operations/{operation.id}"), operation.description[title.end() :]
    for owner in api.definitions():
        for field in owner.fields:
            if field.name == "metadata" and len(owner.kinds) == 1:
                rest = _METADATA.sub("", field.description, count=1)
                yield TextPath(owner=owner.name, field=field.name), remove_conventions_link(rest)


def restore_sentences(
    messages: Iterable[RestoredMessage], entries: Mapping[MessageKey, PoEntry]
) -> Iterator[MigratedEntry]:
    """Yield an entry for each whole message whose cut form is translated in a locale's `entries`."""
    for message in messages:
        old = entries.get(message.old)
        if old is None or not old.msgstr:
            continue
        _, msgid = message.new
        missing = " ".join(sentence for sentence in split_sentences(msgid) if sentence not in old.msgid)
        msgstr = f"{missing} {old.msgstr}" if msgid.startswith(missing) else f"{old.msgstr} {missing}"
        entry = move_entry(old, message.new, msgstr.strip())
        yield MigratedEntry(note_untranslated(entry, missing), message.old, message.domain)
