"""Merge two versions of a PO file entry by entry, where git would report a conflict between their lines."""

from __future__ import annotations

from collections import defaultdict

from msgspec.structs import replace

from apiglot.i18n.catalogs.english_copies import clear_english_copies
from apiglot.i18n.machine.drafting import may_be_persons_text, needs_draft
from apiglot.i18n.merging.supplied import has_own_text
from apiglot.i18n.po.entries import Catalog, Entry, MessageKey


def merge_versions(base: Catalog, ours: Catalog, theirs: Catalog) -> Catalog:
    """Merge our and their changes to `base`, entry by entry and in their order. No person's text is lost.

    If both sides changed an entry, a reviewed text wins over an unreviewed one, then a person's work over a model's,
    then ours. A losing text that a person wrote is quoted in the winner's comment. An entry that one side removed stays
    if a person on the other has worked on it, for `update` to archive.
    """
    ours, theirs = _clear_rival_copies(ours, theirs), _clear_rival_copies(theirs, ours)
    additions = _find_additions(base, ours, theirs)
    entries = list(additions[None])
    for key, their_entry in theirs.by_key.items():
        base_entry, our_entry = base.by_key.get(key), ours.by_key.get(key)
        if our_entry is not None:
            entries.append(_merge_entry(base_entry, our_entry, their_entry))
        elif _survives_alone(base_entry, their_entry):
            entries.append(their_entry)
        entries += additions[key]

    obsolete = {entry.key: entry for entry in (*theirs.entries, *ours.entries) if entry.obsolete}
    for entry in entries:
        obsolete.pop(entry.key, None)
    return replace(
        theirs,
        header=ours.header if theirs.header == base.header and ours.header else theirs.header,
        notes=ours.notes if theirs.notes == base.notes else theirs.notes,
        entries=(*entries, *obsolete.values()),
    )


def _clear_rival_copies(catalog: Catalog, other: Catalog) -> Catalog:
    """Empty the copies of the English that a platform wrote, where the other side has a translation.

    The rest stay, because the project's settings may mark them as intended.
    """
    cleared = clear_english_copies(catalog).by_key

    def clear(entry: Entry) -> Entry:
        rival = other.by_key.get(entry.key)
        has_rival = rival is not None and rival.has_text and not rival.has_english
        return cleared[entry.key] if has_rival and not entry.obsolete else entry

    return catalog.mapped(clear)


def _find_additions(base: Catalog, ours: Catalog, theirs: Catalog) -> defaultdict[MessageKey | None, list[Entry]]:
    """Return the entries to keep that only we have, by the shared entry that they follow; None at the start."""
    additions: defaultdict[MessageKey | None, list[Entry]] = defaultdict(list)
    last_shared = None
    for key, entry in ours.by_key.items():
        if key in theirs.by_key:
            last_shared = key
        elif _survives_alone(base.by_key.get(key), entry):
            additions[last_shared].append(entry)
    return additions


def _survives_alone(base: Entry | None, entry: Entry) -> bool:
    """Return whether to keep an entry that the other side lacks: it is new, or a person has worked on it."""
    return base is None or _is_persons_change(base, entry)


def _merge_entry(base: Entry | None, ours: Entry, theirs: Entry) -> Entry:
    if _describe_work(ours) == _describe_work(base):
        return theirs
    ours = replace(ours, comment=theirs.comment, references=theirs.references)
    if _describe_work(theirs) == _describe_work(base):
        return ours

    winner, loser = (ours, theirs) if _rank(base, ours) >= _rank(base, theirs) else (theirs, ours)
    remarks = [remark for remark in loser.remarks if base is None or remark not in base.notes]
    alternatives = loser.forms if may_be_persons_text(loser) else ()
    return winner.with_remarks(*remarks).with_alternatives(*alternatives)


def _rank(base: Entry | None, entry: Entry) -> tuple[bool, ...]:
    """Order the versions of an entry. An unrevised outdated text is there only because the English changed."""
    is_persons_work = entry.is_deleted_draft or (_is_persons_change(base, entry) and not needs_draft(entry))
    return entry.translated, is_persons_work, has_own_text(entry), entry.has_text


def _is_persons_change(base: Entry | None, entry: Entry) -> bool:
    return may_be_persons_text(entry) and _describe_work(entry) != _describe_work(base)


def _describe_work(entry: Entry | None) -> tuple[object, ...]:
    """Return the parts of an entry that translators and models write. An absent entry is like an empty one."""
    if entry is None or not (entry.has_text or entry.notes):
        return ()
    return entry.forms, entry.fuzzy, entry.notes, entry.previous, {flag for flag in entry.flags if "ignore" in flag}
