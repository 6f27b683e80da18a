"""`update --accept SENTENCE` after a harmless rewording: publish the translations of the earlier text again.

The author corrects "It is checked evry minute.", and passes "It is checked every minute.". She has read no translation,
and may not have seen another writer's edit of the paragraph. So a translation is "held", and stays outdated, unless:

- it translates the text that the last edit replaced (i18n/merging/last_edits.py);
- she quotes every sentence that differs between that text and today's (quoted_changes.py);
- no translator has corrected or withdrawn a copy of it since (i18n/merging/accepted_copies.py).
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from apiglot.commands.translating.quoted_changes import describe_unquoted
from apiglot.commands.translating.reviewing import iter_live_entries
from apiglot.commands.translating.selecting.selectors import Selection
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.accepted_copies import AcceptedCopies, make_link
from apiglot.i18n.merging.archive import add_to_archive
from apiglot.i18n.merging.cosmetic import normalize_wording
from apiglot.i18n.merging.last_edits import read_replaced_texts
from apiglot.i18n.merging.merge import Merged
from apiglot.i18n.po.entries import Catalog, PoEntry, is_guide_text
from apiglot.i18n.review.drafts import HeldDrafts, Originals

_ASK_A_READER = "someone who reads the language must check the msgstr and remove the fuzzy flag"


def find_corrected(catalogs: Iterable[Catalog], selection: Selection) -> tuple[Selection, Originals]:
    """Return the entries of the one outdated message that a sentence selects, and their published originals.

    `--accept` publishes those that have one again, as after the correction of a typo, unless they are held.
    With several messages, both are empty, unless they are one correction in several hand-written pages.
    """
    catalogs = tuple(catalogs)
    originals: dict[tuple[str, str, tuple[str, ...]], PoEntry] = {}
    for catalog in catalogs:
        originals.update(((catalog.locale, old.msgid, old.forms), old) for old in catalog.entries if old.is_published)

    outdated, published, edits = set(), {}, set()
    for catalog, entry in iter_live_entries(catalogs):
        message = (catalog.locale, entry.key)
        if message in selection and entry.state == "outdated":
            outdated.add(message)
            edits.add((entry.previous, entry.msgid))
            if original := originals.get((catalog.locale, entry.previous, entry.forms)):
                published[message] = original
    distinct_keys = {key for _, key in outdated}
    if len(distinct_keys) != 1 and not (len(edits) == 1 and all(map(is_guide_text, distinct_keys))):
        return set(), {}
    return outdated, published


def find_held_translations(merged: Merged, corrected: Originals, quotes: Mapping[str, Selection]) -> HeldDrafts:
    """Return the `corrected` translations that the author cannot vouch for, each with the reason.

    Args:
        merged: The catalogs before `--accept`.
        corrected: The outdated translations that were published for an earlier source text.
        quotes: The entries that each copied text selects.
    """
    replaced_texts = read_replaced_texts(merged.pots)
    copies = {}
    for locale in {locale for locale, _ in corrected}:
        files = [catalog for catalog in merged.catalogs if catalog.locale == locale]
        copies[locale] = AcceptedCopies(entry for file in files for entry in file.entries)

    held = {}
    for catalog, entry in iter_live_entries(merged.catalogs):
        message = (catalog.locale, entry.key)
        if message not in corrected:
            continue
        own_quotes = [quote for quote, selection in quotes.items() if message in selection]
        if entry.previous != replaced_texts.get(entry.key):
            held[message] = f"translates “{entry.previous}”, which may predate the last edit; {_ASK_A_READER}"
        elif copies[catalog.locale].find_corrections(replace(entry, msgid=entry.previous)):
            held[message] = f"was corrected or withdrawn under another wording of the source text; {_ASK_A_READER}"
        elif changes := describe_unquoted(entry.previous, entry.msgid, own_quotes):
            held[message] = f"you did not quote every change: {changes}"
    return held


def _iter_restored(before: Iterable[Catalog], after: Iterable[Catalog]) -> Iterator[tuple[str, PoEntry]]:
    """Yield the locale and the outdated entry of each translation that `--accept` has published again."""
    for (catalog, old), (_, new) in zip(iter_live_entries(before), iter_live_entries(after), strict=True):
        if new is not old and old.state == "outdated" and new.is_published:
            yield catalog.locale, old


def list_restored_texts(before: Iterable[Catalog], after: Iterable[Catalog]) -> tuple[str, ...]:
    """Return the source texts whose outdated translations `--accept` has published again."""
    return tuple(dict.fromkeys(entry.previous for _, entry in _iter_restored(before, after)))


def link_restored_copies(before: Iterable[Catalog], after: Sequence[Catalog]) -> tuple[Catalog, ...]:
    """Return the catalogs `after` `--accept`, with a link from each restored translation to its archived original.

    An original that other places still use is not archived, and gets no link: it stays a message of its own.
    """
    restored = defaultdict(list)
    for locale, entry in _iter_restored(before, after):
        restored[locale].append(entry)

    catalogs = []
    for catalog in after:
        links = _list_links(catalog, restored[catalog.locale]) if catalog.domain == ARCHIVE else []
        catalogs.append(add_to_archive(catalog, links) if links else catalog)
    return tuple(catalogs)


def _list_links(archive: Catalog, copies: Iterable[PoEntry]) -> list[PoEntry]:
    """Link each copy to its original, and to the earlier spellings from which that one was carried."""

    def fold(entry: PoEntry, msgid: str) -> tuple[str, str, str]:
        return entry.msgctxt, normalize_wording(msgid), normalize_wording(entry.msgstr)

    links = []
    for copy in copies:
        wording = fold(copy, copy.previous)
        for archived in archive.entries:
            if archived.is_published and fold(archived, archived.msgid) == wording:
                links.append(make_link(archived, copy))
    return links
