"""Record in the POT files which source text the last edit of a message replaced. `update --accept` relies on it.

"Includes the lamps that are lit." becomes "Excludes the lamps that are lit.", and then "Excludes the lit lamps." The
POT entry gets the second text as its `#| msgid`. So a translation of the first is known to have missed an earlier edit.

A PO file cannot keep this fact: platforms drop its comments, and a merge can bring a translation that missed an edit.
"""

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from apiglot.i18n.extraction.guides.places import number_guide_texts
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.predecessors import list_places
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry

FROM_ONE_BRANCH = "Changed on one side of a merge."
"""A note in a POT file whose conflict `sync` has resolved, until the update that follows rewrites the file."""


def read_replaced_texts(pots: Iterable[Catalog]) -> dict[MessageKey, str]:
    """Return the text that the last edit replaced, for each message that records one."""
    texts: dict[MessageKey, str] = {}
    for pot in pots:
        texts.update((entry.key, entry.previous) for entry in pot.entries if entry.previous)
    return texts


def find_merged_messages(old: Iterable[PoEntry], messages: Iterable[Message]) -> set[MessageKey]:
    """Return the messages of each description that has a `FROM_ONE_BRANCH` entry in the `old` POT files.

    A new text there combines two branches, and is nobody's edit: one of its sentences may have changed its meaning
    before its author reworded it.
    """
    merged_places = set(list_places(number_guide_texts(entry for entry in old if entry.has_note(FROM_ONE_BRANCH))))
    if not merged_places:
        return set()
    return {message.key for message in messages if not merged_places.isdisjoint(list_places([message]))}


def is_reached_by_two_edits(key: MessageKey, base: Catalog, ours: Catalog, theirs: Catalog) -> bool:
    """Return whether both sides of a POT file's conflict have added a message, in place of different texts.

    One writer corrects "evry" to "every", and another changes "no" to "every". The first cannot vouch for "no".
    """
    if key in base.by_key or key not in ours.by_key or key not in theirs.by_key:
        return False
    our_text, their_text = ours.by_key[key].previous, theirs.by_key[key].previous
    if our_text and their_text:
        return our_text != their_text
    # A side without outdated translations records no text. It may have made the same edit, if that is one of the base.
    recorded = our_text or their_text
    return bool(recorded) and all(msgid != recorded for _, msgid in base.by_key)


def set_replaced_texts(pots: Iterable[Catalog], texts: Mapping[MessageKey, str]) -> tuple[Catalog, ...]:
    """Return POT files that record these replaced texts, and no others."""

    def set_text(entry: PoEntry) -> PoEntry:
        text = texts.get(entry.key, "")
        return entry if text == entry.previous else replace(entry, previous=text)

    return tuple(pot.mapped(set_text) for pot in pots)


def drop_unneeded_texts(pots: tuple[Catalog, ...], catalogs: Iterable[Catalog]) -> tuple[Catalog, ...]:
    """Return POT files that keep a replaced text only while some language has an outdated translation of it.

    The edit may have removed a customer's name, and POT files go to outside translators.
    """
    recorded = read_replaced_texts(pots)
    if not recorded:
        return pots
    needed = {}
    for catalog in catalogs:
        if catalog.domain == ARCHIVE:
            continue
        for key in recorded.keys() & catalog.by_key.keys():
            entry = catalog.by_key[key]
            if entry.state == "outdated" and entry.previous == recorded[key]:
                needed[key] = entry.previous
    return pots if needed == recorded else set_replaced_texts(pots, needed)
