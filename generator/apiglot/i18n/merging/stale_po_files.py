"""Match the entries of a stale PO file to the current messages, as `msgmerge` does with fuzzy matching.

A translator takes a copy of a PO file, and returns it after the source text has changed and `update` has run:

    the returned file                       the POT file now
    #. light/v1 Lamp.watts (integer)        #. light/v1 Lamp.watts (integer)
    msgid "The power."                      msgid "The power in watts."
    msgstr "Die Leistung."                  msgstr ""

`predecessors.py` cannot pair these two, because no POT file has "The power." any more. This module pairs them by the
field in the `#.` comment, or else by similar words. The old entry is the "predecessor" of the new message: gettext's
previous msgid.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from collections.abc import Set as AbstractSet

from apiglot.i18n.extraction.messages import PLACEHOLDER_FLAG, Message
from apiglot.i18n.extraction.texts import ARCHIVE, UI
from apiglot.i18n.merging.block_pairs import find_closest, pair_blocks
from apiglot.i18n.merging.predecessors import Predecessor
from apiglot.i18n.merging.prefilled import has_own_text
from apiglot.i18n.merging.rewordings import is_paired_by_wording, pair_rewordings
from apiglot.i18n.po.entries import HINTS, Catalog, MessageKey, PoEntry, is_guide_text, split_guide_context

# The parts of a comment such as `storage/v1 CSIDriver.spec (CSIDriverSpec), paragraph 2`.
_VERSION = re.compile(r"(?:^|/)v\d\w*(?=\s)")  # `/v1`
_TYPE = re.compile(r"\([^,]*\)")  # `(CSIDriverSpec)`
_BLOCK = re.compile(r",\s+(?:(?:paragraph|list\s+item|cell)\s+\d+|value\s+\S+)")  # `, paragraph 2`
_HINT = re.compile("|".join(re.escape("".join(hint.split())) for hint in HINTS))
"""The start of any advice that follows, such as "Has a built-in translation.", without its white space."""

_Match = tuple[MessageKey, Predecessor]
"""A current message, and the entry that it replaced."""


def find_stale_predecessors(
    catalogs: Sequence[Catalog], messages: Sequence[Message], known: AbstractSet[MessageKey]
) -> dict[MessageKey, list[Predecessor]]:
    """Map messages to the entries that they replaced, in the PO files that are older than the POT files.

    Args:
        catalogs: The PO files of one locale.
        messages: The current messages.
        known: The keys of the entries of the POT files.
    """
    descriptions = [message for message in messages if message.domain != UI and not _has_placeholders(message)]
    api_catalogs = [catalog for catalog in catalogs if catalog.domain not in {UI, ARCHIVE}]
    valid_keys = known | {message.key for message in messages}
    # A message that another file has is not missing. It is moving, because a second group now uses it.
    keys_in_no_file = known - {key for catalog in api_catalogs for key in catalog.by_key}
    archived = set(_iter_archived_translations(catalogs))

    predecessors: dict[MessageKey, list[Predecessor]] = {}
    for catalog in api_catalogs:
        # A file is out of date if it lacks messages of its POT file, or has obsolete ones.
        expected = [message.key for message in descriptions if message.domain == catalog.domain]
        missing = [key for key in expected if key in keys_in_no_file]
        obsolete = []
        for key, entry in catalog.by_key.items():
            # A platform's export can keep the entries that an earlier update has already archived.
            if key not in valid_keys and (key, entry.forms) not in archived:
                obsolete.append(key)
        if not missing and not obsolete:
            continue

        matches = list(_match_stale_file(catalog, descriptions, missing))
        if not missing and not matches:
            # The file has every new entry, and old ones as well.
            matches = list(_match_combined_file(catalog, descriptions, obsolete))
        for key, predecessor in matches:
            predecessors.setdefault(key, []).append(predecessor)

    for catalog in catalogs:
        if catalog.domain == UI:
            for key, predecessor in _match_site_texts(catalog, messages, known, archived):
                predecessors.setdefault(key, []).append(predecessor)
    return predecessors


def _match_site_texts(
    catalog: Catalog,
    messages: Sequence[Message],
    known: AbstractSet[MessageKey],
    archived: AbstractSet[tuple[MessageKey, tuple[str, ...]]],
) -> Iterator[_Match]:
    """Yield the predecessors of the titles and the strings of templates that a file has not translated."""
    labels = (message for message in messages if message.domain == UI and message.concerns(catalog.locale))
    texts = {label.key: label for label in labels if is_paired_by_wording(label)}
    obsolete = [entry for key, entry in catalog.by_key.items() if key not in known and key not in texts]
    is_stale = any(key in known and key not in catalog.by_key for key in texts)
    if not is_stale:
        # A platform's export can keep the entries that an earlier update has already archived.
        obsolete = [entry for entry in obsolete if (entry.key, entry.forms) not in archived]
    translated = {key for key, entry in catalog.by_key.items() if key in texts and has_own_text(entry)}
    untranslated = [message for key, message in texts.items() if key not in translated]
    for new_key, old_key in pair_rewordings(obsolete, untranslated):
        yield new_key, Predecessor(old_key, field="")


def _iter_archived_translations(catalogs: Iterable[Catalog]) -> Iterator[tuple[MessageKey, tuple[str, ...]]]:
    for catalog in catalogs:
        if catalog.domain == ARCHIVE:
            for entry in catalog.entries:
                yield entry.key, entry.forms


def _match_stale_file(catalog: Catalog, messages: Sequence[Message], missing: Sequence[MessageKey]) -> Iterator[_Match]:
    """Yield the predecessors of the messages that a file lacks. The `missing` ones belong in that file."""
    new_messages = [message for message in messages if message.key not in catalog.by_key]
    field_names = _index_field_names(new_messages)

    # First, align the old and the new paragraphs of each field.
    old_paragraphs = group_by_field(catalog.by_key.values())
    matched = set()
    for field, new_paragraphs in group_by_field(messages).items():
        if field not in old_paragraphs:
            continue
        for old_keys, new_key in pair_blocks(old_paragraphs[field], new_paragraphs):
            is_new_message = new_key in field_names
            if is_new_message:
                matched.add(new_key)
                yield new_key, Predecessor(old_keys[0], field_names[new_key], joined=tuple(old_keys[1:]))

    # Then compare words. A comment names only the first of the fields that share a text, and some tools drop comments.
    unmatched = [key for key in missing if key not in matched]
    translated = [key for key, entry in catalog.by_key.items() if _is_translated_description(entry)]
    for new_key, old_key in find_closest(unmatched, translated):
        yield new_key, Predecessor(old_key, field_names[new_key])


def _match_combined_file(
    catalog: Catalog, messages: Sequence[Message], obsolete: Sequence[MessageKey]
) -> Iterator[_Match]:
    """Yield the predecessors in a file that has the old and the new entries, as after a conflict that kept both."""
    entries = catalog.by_key
    in_file = [message for message in messages if message.key in entries]
    untranslated = [message for message in in_file if not has_own_text(entries[message.key])]
    field_names = _index_field_names(untranslated)
    translated = [key for key in obsolete if _is_translated_description(entries[key])]
    # The search starts from the old entries, so each translation goes to at most one message.
    for old_key, new_key in find_closest(translated, field_names.keys()):
        yield new_key, Predecessor(old_key, field_names[new_key])


def _has_placeholders(item: PoEntry | Message) -> bool:
    """Return whether a message is a pattern such as "Read a {kind}.", which belongs to no single field."""
    return PLACEHOLDER_FLAG in item.flags


def _is_translated_description(entry: PoEntry) -> bool:
    return has_own_text(entry) and not _has_placeholders(entry)


def _index_field_names(messages: Iterable[Message]) -> dict[MessageKey, str]:
    return {message.key: message.paths[0].field for message in messages}


def group_by_field(items: Iterable[PoEntry | Message]) -> dict[str, list[MessageKey]]:
    """Return the paragraphs of each field that the `#.` comments name, and of each hand-written page."""
    fields: dict[str, list[MessageKey]] = {}
    for item in items:
        if (field := identify_owner(item)) and not _has_placeholders(item):
            fields.setdefault(field, []).append(item.key)
    return fields


def identify_owner(item: PoEntry | Message) -> str:
    """Return the field or the page that has a paragraph. Only a page is part of the key."""
    return split_guide_context(item.msgctxt)[0] if is_guide_text(item.key) else identify_field(item.comment)


def read_field_name(comment: str) -> str:
    """Return the name of the field in a `#.` comment, such as `spec`."""
    return identify_field(comment).rpartition(".")[2]


def identify_field(comment: str) -> str:
    """Return the part of a `#.` comment that stays the same when a field's text, type or API version changes.

    >>> identify_field("storage/v1 CSIDriver.spec (CSIDriverSpec), paragraph 2")
    'storageCSIDriver.spec'
    """
    label = _VERSION.sub("", comment, count=1)
    label = _BLOCK.sub("", label)
    label = "".join(label.split())  # Editors wrap comments, so white space does not count.
    label = _HINT.split(label, maxsplit=1)[0]
    return _TYPE.sub("", label)
