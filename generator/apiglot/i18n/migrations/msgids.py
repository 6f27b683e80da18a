"""Carry the translations of earlier releases over to today's msgids.

Catalogs are migrated in memory when they are read, so `build` publishes the same before and after `update`. Migration
only adds translations: the old entries stay, and `update` moves them to the archive.

    carrying.py          the steps that the migrations share
    msgid_boilerplate.py the sentences of authors that were taken for boilerplate before format 9
    msgid_changes.py     the current messages that had another msgid in 0.1.0
    msgid_commonmark.py  REST descriptions, which had another parser before format 6
    msgid_cuts.py        the sentences that the second 0.1.0 release cut out
    msgid_quotes.py      block quotes, which had a message for each line before format 3
    msgid_rewrites.py    an old translation, adapted to the new msgid
    msgid_sentences.py   sentences that a number or a wrapped line divided before format 10
    repository_copies.py the authors of the catalogs in a copy of Apiglot's repository
    ui_strings.py        reworded UI strings

Each step derives the old and the new msgids from the current API. For "A lamp. Read-only.", it finds that 0.1.0 had "A
lamp.", and adapts that entry.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path

from msgspec.structs import replace

from apiglot.i18n.catalogs.folder import Catalogs
from apiglot.i18n.extraction.contexts import Splits
from apiglot.i18n.extraction.messages import PLACEHOLDER_FLAG, find_msgid, match_pattern
from apiglot.i18n.extraction.texts import ARCHIVE, UI, Described
from apiglot.i18n.glossary.terms import Glossary
from apiglot.i18n.languages.grammar import fill_placeholders
from apiglot.i18n.migrations.carrying import ENGLISH_NOTE, MigratedEntry, move_entry, note_untranslated
from apiglot.i18n.migrations.msgid_boilerplate import (
    RestoredMessage,
    find_restored_messages,
    has_whole_sentences,
    restore_sentences,
)
from apiglot.i18n.migrations.msgid_changes import MsgidChange, find_msgid_changes
from apiglot.i18n.migrations.msgid_commonmark import (
    ReparsedDescription,
    carry_translations,
    find_reparsed_descriptions,
    has_commonmark_messages,
    has_reparsed_types,
    select_pending,
)
from apiglot.i18n.migrations.msgid_quotes import (
    JoinedQuote,
    find_joined_quotes,
    has_joined_quotes,
    has_quoted_lines,
    join_translations,
)
from apiglot.i18n.migrations.msgid_rewrites import (
    append_cut_sentences,
    drop_operation_title,
    split_translation,
    stock_wording,
)
from apiglot.i18n.migrations.msgid_sentences import (
    carry_unwrapped,
    find_candidates,
    has_unbroken_sentences,
    join_fragments,
    unwrap_archive,
)
from apiglot.i18n.migrations.repository_copies import is_repository_copy, record_authors
from apiglot.i18n.migrations.ui_strings import migrate_ui_strings
from apiglot.i18n.po.entries import PROPOSED_FROM, Catalog, MessageKey, PoEntry
from apiglot.i18n.po.formats import expects_first_format, read_format
from apiglot.model.api import Api


def migrate_catalogs(
    catalogs: Catalogs,
    load_api: Callable[[], Api],
    splits: Splits,
    *,
    whole: Api | None = None,
    folder: Path | None = None,
) -> Catalogs:
    """Return the catalogs with each translation of an earlier msgid also stored under the current msgid.

    Args:
        catalogs: A project's catalogs, or those that it shares, as read from disk.
        load_api: Returns the API as the pages show it. It is called only if a locale needs migration.
        splits: The `message_contexts` setting.
        whole: The API with its hidden parts, if it may have hand-written shared types.
        folder: The project's locales folder, which may be a copy of Apiglot's own.
    """
    if folder and is_repository_copy(folder):
        catalogs = replace(catalogs, catalogs=tuple(map(record_authors, catalogs.catalogs)))
    # No format number records that hand-written REST types got another parser.
    has_new_parser = whole is not None and has_reparsed_types(whole)

    @cache
    def find_changes() -> list[MsgidChange]:
        changes = find_msgid_changes(load_api(), splits, _collect_msgids(catalogs.catalogs))
        # One paragraph may have been cut differently in two places. The translation that covers the most goes first.
        return sorted(changes, key=lambda change: len(change.cut))

    find_quotes = cache(lambda: list(find_joined_quotes(load_api(), splits)))
    find_reparsed = cache(lambda: list(find_reparsed_descriptions(load_api(), splits)))
    find_restored = cache(lambda: list(find_restored_messages(load_api(), splits)))
    find_divided = cache(lambda: list(find_candidates(load_api())))

    pots = catalogs.pots
    migrated: list[Catalog] = []
    for locale in dict.fromkeys(catalog.locale for catalog in catalogs.catalogs):
        files = [migrate_ui_strings(file) if file.domain == UI else file for file in catalogs.of(locale)]
        if _has_first_format(files, pots):
            files = _migrate_first_format(files, find_changes(), catalogs.glossary(locale))
        if has_quoted_lines(files, pots):
            files = _migrate_quotes(files, find_quotes(), pots)
        if _has_unmigrated_translations(files, pots, has_commonmark_messages):
            files = _migrate_commonmark(files, find_reparsed(), pots)
        if _has_unmigrated_translations(files, pots, has_whole_sentences) and find_restored():
            files = _migrate_boilerplate(files, find_restored())
        if _has_unmigrated_translations(files, pots, has_unbroken_sentences) and find_divided():
            files = _migrate_sentences(files, find_divided(), splits, pots)
        if has_new_parser:
            files = _migrate_pending(files, find_reparsed(), pots)
        migrated += unwrap_archive(files)
    return replace(catalogs, catalogs=tuple(migrated))


def _collect_msgids(catalogs: Iterable[Catalog]) -> set[str]:
    msgids: set[str] = set()
    for catalog in catalogs:
        for entry in catalog.entries:
            msgids.update((entry.msgid, entry.previous))
    return msgids


def _has_first_format(files: Iterable[Catalog], pots: Sequence[Catalog]) -> bool:
    """Return whether a locale has translations of format 1.

    In a later format, a msgid that gains "Defaults to 5." was edited, and its translation must become outdated.
    """
    return expects_first_format(pots) and _has_unmigrated_translations(files, pots, _is_after_first_format)


def _is_after_first_format(catalog: Catalog) -> bool:
    """Format 1 recorded no number."""
    return bool(read_format(catalog))


def _has_unmigrated_translations(
    files: Iterable[Catalog], pots: Sequence[Catalog], is_migrated: Callable[[Catalog], bool]
) -> bool:
    """Return whether a file of an older format translates a message that no migrated POT file has."""
    migrated_pots = [pot for pot in pots if is_migrated(pot)]
    current = {key for pot in migrated_pots for key in pot.by_key}
    for catalog in files:
        if catalog.domain in {UI, ARCHIVE} or is_migrated(catalog):
            continue
        for key, entry in catalog.by_key.items():
            if entry.msgstr and key not in current:
                return True
    return False


def _migrate_first_format(
    files: Sequence[Catalog], changes: Iterable[MsgidChange], glossary: Glossary
) -> list[Catalog]:
    index = _EntryIndex(files)
    return index.add_to_files(_FirstFormatMigration(index, glossary).iter_entries(changes))


def _migrate_quotes(files: Sequence[Catalog], quotes: Iterable[JoinedQuote], pots: Sequence[Catalog]) -> list[Catalog]:
    index = _EntryIndex(files)
    migrated = join_translations(quotes, index.entries)
    if any(map(has_joined_quotes, pots)):
        migrated = _skip_partly_translated(migrated)
    return index.add_to_files(migrated)


def _migrate_commonmark(
    files: Sequence[Catalog], descriptions: Iterable[ReparsedDescription], pots: Sequence[Catalog]
) -> list[Catalog]:
    index = _EntryIndex(files)
    migrated = carry_translations(descriptions, index.entries)
    if any(map(has_commonmark_messages, pots)):
        migrated = _skip_partly_translated(migrated)
    return index.add_to_files(migrated)


def _migrate_pending(
    files: Sequence[Catalog], descriptions: Iterable[ReparsedDescription], pots: Sequence[Catalog]
) -> list[Catalog]:
    index = _EntryIndex(files)
    migrated: list[MigratedEntry] = []
    for description in select_pending(descriptions, index.entries):
        entries = carry_translations([description], index.entries)
        is_stale = not all(any(key in pot.by_key for pot in pots) for key in description.old)
        migrated += _skip_partly_translated(entries) if is_stale else entries
    return index.add_to_files(migrated)


def _migrate_boilerplate(files: Sequence[Catalog], messages: Iterable[RestoredMessage]) -> list[Catalog]:
    index = _EntryIndex(files)
    return index.add_to_files(restore_sentences(messages, index.entries))


def _migrate_sentences(
    files: Sequence[Catalog], descriptions: Sequence[Described], splits: Splits, pots: Sequence[Catalog]
) -> list[Catalog]:
    index = _EntryIndex(files)
    # The POT files count too, because a platform's export can leave out the untranslated messages.
    old_msgids: set[str] = set()
    for catalog in (*files, *pots):
        if catalog.domain not in {UI, ARCHIVE} and not has_unbroken_sentences(catalog):
            old_msgids.update(msgid for _, msgid in catalog.by_key)
    joined = join_fragments(descriptions, splits, index.entries, old_msgids)
    return index.add_to_files((*carry_unwrapped(descriptions, splits, index.entries), *joined))


def _skip_partly_translated(candidates: Iterable[MigratedEntry]) -> Iterator[MigratedEntry]:
    """Filter the entries of a PO file that arrives in an old format after the POT files were upgraded.

    A part without a translation may be one that an author has added since. Such a message is left to the merge, which
    marks it as outdated.
    """
    return (candidate for candidate in candidates if not candidate.entry.has_note(ENGLISH_NOTE))


def _rank(entry: PoEntry | None) -> int:
    """Return 0 for no translation, 1 for an unpublished one and 2 for a published one."""
    if entry is None or not entry.msgstr:
        return 0
    return 2 if entry.is_published else 1


class _EntryIndex:
    """The entries of one locale's PO files, by message."""

    def __init__(self, files: Sequence[Catalog]) -> None:
        self.files = files
        self.entries: dict[MessageKey, PoEntry] = {}
        """The best entry of each message outside the archive."""
        self.domains: dict[MessageKey, str] = {}
        """The file that has each of those entries."""
        self.retired: dict[MessageKey, PoEntry] = {}
        """Translations that the second 0.1.0 release archived or made fuzzy, by the msgid that they translate."""
        for catalog in files:
            for key, entry in catalog.by_key.items():
                if catalog.domain == ARCHIVE:
                    self.retired.setdefault(key, entry)
                elif _rank(entry) >= _rank(self.entries.get(key)):
                    self.entries[key] = entry
                    self.domains[key] = catalog.domain
                    # A proposal has a previous msgid too, but was never reviewed for it.
                    if entry.state == "outdated" and entry.previous and not entry.has_note(PROPOSED_FROM):
                        self.retired[entry.msgctxt, entry.previous] = entry.as_reviewed()

    def add_to_files(self, candidates: Iterable[MigratedEntry]) -> list[Catalog]:
        """Return the files with the migrated entries. A published translation or a draft is never replaced."""
        api_domains = [catalog.domain for catalog in self.files if catalog.domain not in {UI, ARCHIVE}]
        domains = dict(self.domains)
        added: dict[MessageKey, PoEntry] = {}
        for entry, old_key, domain in candidates:
            existing = added.get(entry.key) or self.entries.get(entry.key)
            has_draft = existing is not None and existing.state == "draft"
            if has_draft or _rank(entry) <= _rank(existing):
                continue
            added[entry.key] = entry
            if entry.key not in domains:
                # Any existing file will do, since `update` moves each entry to its domain.
                fallback = domain if domain in api_domains else api_domains[0]
                domains[entry.key] = domains.get(old_key, fallback)

        files = []
        for catalog in self.files:
            entries = {key: entry for key, entry in added.items() if domains[key] == catalog.domain}
            files.append(_put_entries(catalog, entries))
        return files


def _put_entries(catalog: Catalog, entries: Mapping[MessageKey, PoEntry]) -> Catalog:
    if not entries:
        return catalog
    kept = (entry for entry in catalog.entries if entry.obsolete or entry.key not in entries)
    return replace(catalog, entries=(*kept, *entries.values()))


class _FirstFormatMigration:
    """Adapts one locale's translations from the two 0.1.0 releases. msgid_changes.py has an example of each change."""

    def __init__(self, index: _EntryIndex, glossary: Glossary) -> None:
        self._index = index
        self._locale = index.files[0].locale
        self._glossary = glossary
        self._upgraded_domains = {catalog.domain for catalog in index.files if _is_after_first_format(catalog)}
        """The domains whose files record a format, and so have no msgids of format 1."""
        self._stock = stock_wording(self._locale, index.entries)

    def iter_entries(self, changes: Iterable[MsgidChange]) -> Iterator[MigratedEntry]:
        for change in changes:
            for entry in self._iter_candidates(change):
                yield MigratedEntry(entry, change.old, change.domain)

    def _iter_candidates(self, change: MsgidChange) -> Iterator[PoEntry]:
        """Yield entries for the new msgids, in order of preference."""
        old = self._find_old_entry(change)
        if old and old.is_published:
            yield from self._rewrite(old, change)
        # The first release cut no sentences, so a translation that the second one retired can fit today's msgid.
        for msgctxt, msgid in change.new:
            if retired := self._index.retired.get((msgctxt, msgid)):
                yield replace(retired, msgid=msgid)
        _, old_msgid = change.old
        was_cut_entirely = not old_msgid
        if old and not old.is_published:
            yield from self._rewrite(old, change)
        elif was_cut_entirely:
            yield from self._translate_cut_paragraph(change)

    def _translate_cut_paragraph(self, change: MsgidChange) -> Iterator[PoEntry]:
        """Yield a stock translation for a paragraph that 0.1.0 left out of its catalogs, such as "Read-only."."""
        if change.siblings and not any(map(self._is_translated, change.siblings)):
            # The rest of the description is untranslated too.
            return
        msgstr, untranslated = append_cut_sentences("", change.cut, self._stock)
        # Without stock wording for every sentence it gets no entry, so the page marks it as English.
        if not untranslated:
            msgctxt, msgid = change.new[0]
            yield PoEntry(msgctxt=msgctxt, msgid=msgid, msgstr=msgstr)

    def _is_translated(self, key: MessageKey) -> bool:
        msgctxt, text = key
        entry = self._index.entries.get((msgctxt, find_msgid(text)))
        return entry is not None and entry.is_published

    def _find_old_entry(self, change: MsgidChange) -> PoEntry | None:
        """Return the translated format 1 entry that a change replaces, without placeholders, or None."""
        msgctxt, text = change.old
        key = (msgctxt, find_msgid(text))
        if self._index.domains.get(key) in self._upgraded_domains:
            return None
        entry = self._index.entries.get(key)
        if entry is None and not change.cut:
            # A msgid without a cut can be from the first release, and the second may have retired it.
            entry = self._index.retired.get(key)
        if entry is None or not entry.msgstr:
            return None

        pattern = match_pattern(text)
        if pattern is None:
            return entry
        # The old text matched a pattern such as "The name of the {kind}.", which the new msgid does not.
        _, values = pattern
        if change.trimmed:
            msgstr = drop_operation_title(entry.msgstr)
        else:
            msgstr = fill_placeholders(entry.msgstr, values, self._locale, self._glossary)
        return replace(entry, msgstr=msgstr, flags=tuple(flag for flag in entry.flags if flag != PLACEHOLDER_FLAG))

    def _rewrite(self, old: PoEntry, change: MsgidChange) -> Iterator[PoEntry]:
        """Yield an entry for each new msgid: the old translation, extended, unchanged or split."""
        if change.cut:
            extended, untranslated = append_cut_sentences(old.msgstr, change.cut, self._stock)
            old = note_untranslated(old, untranslated)
            translations = [extended]
        elif change.trimmed:
            translations = [old.msgstr]
        else:
            translations = split_translation(old.msgstr, [msgid for _, msgid in change.new])
        for key, translation in zip(change.new, translations, strict=False):
            yield move_entry(old, key, translation)
