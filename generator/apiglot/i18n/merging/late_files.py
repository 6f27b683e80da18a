"""Find the predecessors of messages in a PO file that a translator returned after the English changed.

The POT files no longer know such a file's msgids, and PO files have no paths. But each entry's comment names its field.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from collections.abc import Set as AbstractSet

from apiglot.i18n.extraction.messages import FLAG, Message
from apiglot.i18n.extraction.texts import ARCHIVE, UI
from apiglot.i18n.merging.predecessors import Predecessor, find_closest, pair_blocks
from apiglot.i18n.merging.supplied import has_own_text
from apiglot.i18n.po.entries import HINTS, Catalog, MessageKey, PoEntry

_HINT = re.compile("|".join(re.escape("".join(hint.split())) for hint in HINTS))
_BLOCK = re.compile(r",\s+(?:(?:paragraph|list\s+item|cell)\s+\d+|value\s+\S+)")
_TYPE = re.compile(r"\([^,]*\)")
_VERSION = re.compile(r"(?:^|/)v\d\w*(?=\s)")


def find_late_predecessors(
    catalogs: Sequence[Catalog], messages: Sequence[Message], known: AbstractSet[MessageKey]
) -> dict[MessageKey, list[Predecessor]]:
    """Map messages to the entries that they replaced, in the PO files that are older than the POT files.

    Args:
        catalogs: The PO files of one locale.
        messages: The current messages.
        known: The keys of the entries of the POT files.
    """
    descriptions = [message for message in messages if message.domain != UI and FLAG not in message.flags]
    usual = {*known, *(message.key for message in messages)}
    # An export can keep the entries that an earlier update has archived.
    archived = {(entry.key, entry.forms) for file in catalogs if file.domain == ARCHIVE for entry in file.entries}
    # A message that another file has is not missing. It is moving, because a second group now uses it.
    present = {key for file in catalogs if file.domain not in {UI, ARCHIVE} for key in file.by_key}
    found: dict[MessageKey, list[Predecessor]] = {}
    for catalog in catalogs:
        if catalog.domain in {UI, ARCHIVE}:
            continue
        expected = (message.key for message in descriptions if message.domain == catalog.domain)
        missing = [key for key in expected if key in known and key not in present]
        strays = [
            key for key, entry in catalog.by_key.items() if key not in usual and (key, entry.forms) not in archived
        ]
        pairs = list(_match_late_file(catalog, descriptions, missing)) if missing or strays else []
        if strays and not (missing or pairs):
            pairs = list(_match_combined_file(catalog, descriptions, strays))
        for key, predecessor in pairs:
            found.setdefault(key, []).append(predecessor)
    return found


def _match_late_file(
    catalog: Catalog, messages: Sequence[Message], missing: Sequence[MessageKey]
) -> Iterator[tuple[MessageKey, Predecessor]]:
    """Yield the predecessors of the messages that a file lacks. The `missing` ones belong in that file."""
    fields = {message.key: message.paths[0].field for message in messages if message.key not in catalog.by_key}
    before, now = _group_by_field(catalog.by_key.values()), _group_by_field(messages)
    matched = set()
    for label in filter(before.__contains__, now):
        for (old_key, *joined), key in pair_blocks(before[label], now[label]):
            if key in fields:
                matched.add(key)
                yield key, Predecessor(old_key, fields[key], tuple(joined))

    # A comment names only the first of the fields that share a text, and some tools drop comments.
    translated = [key for key, entry in catalog.by_key.items() if has_own_text(entry) and FLAG not in entry.flags]
    for key, old_key in find_closest((key for key in missing if key not in matched), translated):
        yield key, Predecessor(old_key, fields[key])


def _match_combined_file(
    catalog: Catalog, messages: Sequence[Message], strays: Sequence[MessageKey]
) -> Iterator[tuple[MessageKey, Predecessor]]:
    """Yield the predecessors in a file that has the old and the new entries, as after a conflict that kept both."""
    entries = catalog.by_key
    fields = {
        message.key: message.paths[0].field
        for message in messages
        if message.key in entries and not has_own_text(entries[message.key])
    }
    translated = (key for key in strays if has_own_text(entries[key]) and FLAG not in entries[key].flags)
    for old_key, key in find_closest(translated, fields):
        yield key, Predecessor(old_key, fields[key])


def _group_by_field(items: Iterable[PoEntry | Message]) -> dict[str, list[MessageKey]]:
    fields: dict[str, list[MessageKey]] = {}
    for item in items:
        if item.comment and FLAG not in item.flags:
            fields.setdefault(identify_field(item.comment), []).append(item.key)
    return fields


def identify_field(comment: str) -> str:
    """Reduce `storage/v1 CSIDriver.spec (CSIDriverSpec), paragraph 2` to `storageCSIDriver.spec`.

    White space does not count, because editors wrap comments.
    """
    label = "".join(_BLOCK.sub("", _VERSION.sub("", comment, count=1)).split())
    return _TYPE.sub("", _HINT.split(label, maxsplit=1)[0])
