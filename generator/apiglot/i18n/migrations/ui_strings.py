"""Carry a project's translations of UI strings over to their new wording.

When you reword a UI string and its translations are still true, add an entry to a file in `reworded/`:

    - old: "Types: {number}"
      new: "{count} type"
      plural: "{count} types"         # if the string became plural; the old translation fills every form
      placeholders: {number: count}   # if placeholders were renamed
      suffix: " ({kind})"             # appended to the translation, to show a new placeholder
      old_context: ""                 # msgctxt, if any
      new_context: ""
      last_format: 5                  # if the old string stays in use; the last catalog format to migrate

Keep the entry when the string is reworded again: chains are followed.
"""

import re
from collections.abc import Sequence
from functools import cache
from pathlib import Path

import msgspec
from msgspec.structs import replace

from apiglot.i18n.merging.provenance import carry_provenance
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.po.formats import read_format
from apiglot.i18n.po.plurals import plural_rule
from apiglot.record import Record

_PLACEHOLDER_NAME = re.compile(r"(?<=\{)\w+(?=[}:|])")
"""The name in `{count}` or `{kind:gen}`."""


class Rewording(Record, frozen=True, kw_only=True):
    """A UI string whose wording changed while its meaning stayed."""

    old: str
    new: str
    plural: str = ""
    suffix: str = ""
    old_context: str = ""
    new_context: str = ""
    placeholders: dict[str, str] = msgspec.field(default_factory=dict)
    last_format: int | None = None

    def applies_to(self, catalog_format: int) -> bool:
        """Return whether a catalog of some format needs this migration."""
        return self.last_format is None or catalog_format <= self.last_format


@cache
def load_rewordings() -> tuple[Rewording, ...]:
    """Return the entries of all files in `reworded/`."""
    rewordings = []
    for file in sorted(Path(__file__).with_name("reworded").glob("*.yaml")):
        rewordings += msgspec.yaml.decode(file.read_bytes(), type=list[Rewording])
    return tuple(rewordings)


@cache
def map_plain_rewordings() -> dict[MessageKey, MessageKey]:
    """Return the new key of each UI string that is no longer in use, if the same values fill both wordings."""
    return {
        (each.old_context, each.old): (each.new_context, each.new)
        for each in load_rewordings()
        if not (each.plural or each.suffix or each.placeholders or each.last_format)
    }


def migrate_ui_strings(catalog: Catalog, rewordings: Sequence[Rewording] | None = None) -> Catalog:
    """Return a `ui` catalog that also has each old translation under its new msgid.

    The old entries stay, because a project's template overrides may still use them. A rewording is skipped if the
    catalog already lists the new msgid: the old one is then a separate string, like "immutable" beside "immutable in
    {kind}". It is also skipped if the catalog's format is later than its `last_format`: such a catalog lacks the new
    msgid only if the site does not use it.
    """
    catalog_format = read_format(catalog) or 0
    rewordings = load_rewordings() if rewordings is None else rewordings
    rewordings = [rewording for rewording in rewordings if rewording.applies_to(catalog_format)]
    added: dict[MessageKey, PoEntry] = {}
    previous_count = -1
    # Repeat until nothing is added, since the links of a chain can be in any order.
    while previous_count != len(added):
        previous_count = len(added)
        entries = catalog.by_key | added
        for rewording in rewordings:
            key = (rewording.new_context, rewording.new)
            old = entries.get((rewording.old_context, rewording.old))
            new = entries.get(key)
            # A string that only became plural keeps its key, so `new` is then the old entry.
            only_plural_changed = new is not None and new is old and rewording.plural != new.msgid_plural
            needed = new is None or only_plural_changed
            if old and old.msgstr and needed:
                added.setdefault(key, carry_provenance(old, _reword(old, rewording, catalog)))
    if not added:
        return catalog
    kept = (entry for entry in catalog.entries if entry.obsolete or entry.key not in added)
    return replace(catalog, entries=(*kept, *added.values()))


def _reword(entry: PoEntry, rewording: Rewording, catalog: Catalog) -> PoEntry:
    names = rewording.placeholders
    forms = [_PLACEHOLDER_NAME.sub(lambda match: names.get(match[0], match[0]), form) for form in entry.forms]
    forms = [form + rewording.suffix if form else "" for form in forms]
    if rewording.plural and not entry.msgid_plural:
        forms *= plural_rule(catalog.locale, catalog.header).size
    return replace(
        entry,
        msgctxt=rewording.new_context,
        msgid=rewording.new,
        msgid_plural=rewording.plural,
        msgstr=forms[0],
        plurals=tuple(forms[1:]) if rewording.plural else (),
        previous=rewording.new if entry.previous == entry.msgid else entry.previous,
    )
