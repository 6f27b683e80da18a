"""Give the entries of a guide the keys of the page that has their texts now.

That happens before any merge, as git follows a renamed file. An entry keeps its text, its review state and its
comments, and nothing goes to the archive. So a translation has one entry, and a correction leaves no copy behind.

    msgctxt "page: start.md"                  msgctxt "page: admin/start.md"
    msgid "See the [fees](fees.md)."          msgid "See the [fees](../fees.md)."
    msgstr "Siehe [Preise](fees.md)."         msgstr "Siehe [Preise](../fees.md)."
"""

from collections.abc import Mapping
from typing import NamedTuple
from urllib.parse import quote, unquote

from msgspec.structs import replace

from apiglot.i18n.extraction.guides.places import is_sentence
from apiglot.i18n.merging.addresses import has_own_address
from apiglot.i18n.merging.cosmetic import carry_translation
from apiglot.i18n.merging.provenance import carry_provenance
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry, make_sentence_context, split_guide_context


class Moves(NamedTuple):
    """The new msgctxt of each renamed page, and the new key of each text that has moved."""

    pages: Mapping[str, str]
    texts: Mapping[MessageKey, MessageKey]
    """A key without the place of a short text stands for all its places in the page."""

    def follow(self, key: MessageKey) -> MessageKey:
        """Return a message's new key. A renamed page also takes its reworded and archived texts along."""
        context, msgid = key
        if key in self.texts:
            return self.texts[key]
        page, _ = split_guide_context(context)
        target, msgid = self.texts.get((page, msgid)) or (self.pages.get(page, page), msgid)
        # With a full stop, a short text loses its place.
        suffix = (make_sentence_context(context) if is_sentence(msgid) else context).removeprefix(page)
        return split_guide_context(target)[0] + suffix, msgid

    def apply(self, catalog: Catalog) -> Catalog:
        """Return a catalog whose entries have their new keys."""
        if not self.texts:
            return catalog
        return catalog.mapped(lambda entry: _move_entry(self._rename_file(entry), self.follow(entry.key)))

    def _rename_file(self, entry: PoEntry) -> PoEntry:
        """Let the references name a renamed page's new file, so that its edited blocks are paired within that page."""
        page, _ = split_guide_context(entry.msgctxt)
        if page not in self.pages:
            return entry
        old_uri, new_uri = (context.partition(" ")[2] for context in (page, self.pages[page]))
        references = []
        for reference in entry.references:
            path, colon, number = reference.partition(":")  # Only format 11 has a number.
            if unquote(path).endswith(old_uri):
                path = quote(unquote(path).removesuffix(old_uri) + new_uri)
            references.append(path + colon + number)
        return replace(entry, references=tuple(references))


def _move_entry(entry: PoEntry, key: MessageKey) -> PoEntry:
    """Return an entry under another key, whose msgid can have other addresses or another spelling."""
    context, msgid = key
    if key == entry.key:
        return entry
    if msgid == entry.msgid or not entry.has_text:
        return replace(entry, msgctxt=context, msgid=msgid)
    msgstr = carry_translation(entry.msgstr, entry.msgid, msgid)
    if msgstr is None or has_own_address(entry.msgstr, entry.msgid, msgid):
        # The entry goes to the archive, from which it can return, and the block gets a draft of it.
        return entry
    previous = msgid if entry.previous == entry.msgid else entry.previous
    return carry_provenance(entry, replace(entry, msgctxt=context, msgid=msgid, msgstr=msgstr, previous=previous))
