"""Enter translations from another project or from existing pages as fuzzy entries.

A proposal has a note that names its origin, and as `#| msgid` the English that it was translated from, if known.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import partial
from itertools import chain

from msgspec.structs import replace

from apiglot.i18n.entries import PROPOSED_FROM, Catalog, Entry, MessageKey
from apiglot.i18n.messages import FLAG
from apiglot.i18n.predecessors import Blocks, index_blocks
from apiglot.i18n.supplied import clear_supplied, has_own_text, is_unedited_sentence_draft
from apiglot.i18n.texts import ARCHIVE, UI

_REVIEW = "; review it before use."


def proposal_note(source: str, remark: str = "", text: str = "") -> str:
    """Return the note that names a proposal's origin, or that quotes an alternative `text` with a remark."""
    return f"{PROPOSED_FROM}{source}, {remark}: {text}" if text else f"{PROPOSED_FROM}{source}{_REVIEW}"


PROPOSED = proposal_note("another project")
"""The note of a translation that `update --proposals` entered."""


def is_proposal(entry: Entry) -> bool:
    """Return whether an entry has the note of a proposal."""
    return entry.has_note(PROPOSED_FROM)


def proposal_origin(entry: Entry) -> str:
    """Return the page or project that a proposal came from; empty for other entries."""
    notes = (line for line in entry.notes.split("\n") if line.startswith(PROPOSED_FROM) and line.endswith(_REVIEW))
    return next(notes, "").removeprefix(PROPOSED_FROM).removesuffix(_REVIEW)


def takes_proposal(entry: Entry, msgstr: str, previous: str) -> bool:
    """Return whether a proposal that was translated from the English `previous` may fill an entry.

    An unedited copy of a built-in translation gives way to a different text, unless only that text is outdated.
    """
    if not entry.has_text or (msgstr and is_unedited_sentence_draft(entry)):
        return True
    is_older = previous not in {"", entry.msgid} and entry.state != "outdated"
    return not (has_own_text(entry) or is_older or msgstr in {"", entry.msgstr})


def add_proposal(entry: Entry, msgstr: str, previous: str, notes: Iterable[str]) -> Entry:
    """Fill an untranslated entry with a proposal that was translated from the English `previous`."""
    entry = replace(clear_supplied(entry), msgstr=msgstr, previous=previous).with_notes(*notes)
    return entry.as_fuzzy() if msgstr else entry


def with_proposals(
    pots: Iterable[Catalog], catalogs: Iterable[Catalog], other_pots: Iterable[Catalog], other: Iterable[Catalog]
) -> tuple[Catalog, ...]:
    """Fill untranslated entries with the translations of another project.

    The same English is preferred, then the text at the same path: block by block if both descriptions have equally
    many, or all blocks joined if ours has only one.
    """
    ours = [entry for pot in pots for entry in pot.entries]
    references = {entry.key: entry.references for entry in ours}
    here, there = (
        index_blocks(ours),
        index_blocks(entry for pot in other_pots if pot.domain != UI for entry in pot.entries),
    )
    theirs: dict[str, dict[MessageKey, Entry]] = {}
    for catalog in other:
        if catalog.domain not in {ARCHIVE, UI}:
            translated = {entry.key: entry for entry in catalog.entries if entry.translated}
            theirs.setdefault(catalog.locale, {}).update(translated)

    def fill(entry: Entry, known: Mapping[MessageKey, Entry]) -> Entry:
        in_place = (_find_by_path(each, here, there, known) for each in references.get(entry.key, ()))
        found = next(filter(None, chain([known.get(entry.key)], in_place)), None) if not has_own_text(entry) else None
        # A sentence with placeholders is no proposal for one without: the braces would be text there.
        if found is None or (FLAG in found.flags) != (FLAG in entry.flags):
            return entry
        if not takes_proposal(entry, found.msgstr, found.msgid):
            return entry
        return add_proposal(entry, found.msgstr, found.msgid, [PROPOSED])

    return tuple(
        catalog
        if catalog.domain in {ARCHIVE, UI} or catalog.locale not in theirs
        else catalog.mapped(partial(fill, known=theirs[catalog.locale]))
        for catalog in catalogs
    )


def _find_by_path(reference: str, here: Blocks, there: Blocks, known: Mapping[MessageKey, Entry]) -> Entry | None:
    """Return the other project's translation at the path of one of our blocks."""
    place, _, number = reference.rpartition(":")
    if place not in there or not number.isdecimal():
        return None
    if len(there[place]) == len(here[place]):
        key = there[place].get(int(number))
        return known.get(key) if key else None
    if len(here[place]) > 1:
        return None
    # One paragraph here, several there: together they say the same.
    parts = [known.get(key) for _, key in sorted(there[place].items())]
    whole = [part for part in parts if part is not None and FLAG not in part.flags]
    if len(whole) != len(parts):
        return None
    return Entry(msgid=" ".join(part.msgid for part in whole), msgstr=" ".join(part.msgstr for part in whole))
