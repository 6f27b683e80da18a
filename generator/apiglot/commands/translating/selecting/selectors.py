"""Resolve the values of `update --review` and `--accept`, which select the same entries.

A value is tried in this order:

    term:node                       the messages that have a term
    uk, Deployment, locales/uk/*    a locale, domain, kind, PO file or harvested page
    ObjectMeta, a URL               the messages of a page (page_selectors.py)
    The type of the provisioner.    text that was copied from a page (sentence_search.py)
"""

import os
import re
from collections.abc import Container, Iterable, Iterator, Sequence
from contextlib import suppress
from fnmatch import fnmatchcase
from functools import cached_property
from pathlib import Path

from apiglot.commands.translating.selecting.page_selectors import NamedPages, PageFinder
from apiglot.commands.translating.selecting.sentence_search import SearchableText, find_passages, iter_page_passages
from apiglot.errors import ConfigError
from apiglot.files.plan import relative_path
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.glossary.term_search import TermSearch
from apiglot.i18n.merging.prefilled import has_own_text
from apiglot.i18n.po.entries import BUILT_IN_COPY, Catalog, MessageKey, PoEntry, is_guide_text
from apiglot.i18n.review.coverage import kind_messages
from apiglot.i18n.review.drafts import selector_names
from apiglot.model.suggestions import find_similar_name
from apiglot.output import truncate_middle
from apiglot.workspace.state import ProjectState

TERM_PREFIX = "term:"
_MAX_QUOTED = 80

Selection = set[tuple[str, MessageKey]]
"""(locale, message) pairs."""


class UnusedTermError(ConfigError):
    """No message has the term of a `term:` selector."""


class UnknownTextError(ConfigError):
    """A value is no name, and no text has its words."""


class Selectors:
    """Finds entries by locale, domain, kind, page, PO file, harvested page, term or sentence."""

    def __init__(
        self,
        project: ProjectState,
        catalogs: Sequence[Catalog],
        locales: Sequence[str],
        unused_labels: Container[MessageKey] = (),
    ) -> None:
        """Search the merged `catalogs` of a project, but select only in those of `locales`."""
        self._unused_labels = unused_labels
        self._project = project
        self._catalogs = catalogs
        self._locales = locales
        self._pages = PageFinder(project)
        self.found_passages: dict[SearchableText, None] = {}
        """An ordered set of the passages that `select` has found for copied text."""
        self.on_pages: Selection = set()
        """The entries that `select` has found on the pages that a value names."""
        self.copied_texts: set[str] = set()
        """The values that `select` has taken for copied text."""

    def select_all(self, values: Iterable[str], option: str) -> Selection:
        """Return the entries that any of the values selects, with the errors of `select`."""
        selection: Selection = set()
        for value in values:
            selection |= self.select(value, option)
        return selection

    def select(self, value: str, option: str) -> Selection:
        """Return the entries that one value of an option selects.

        Copied text is also recorded in `copied_texts` and `found_passages`.

        Raises:
            ConfigError: The value matches nothing, or only catalogs of other locales.
        """
        if value.startswith(TERM_PREFIX):
            return self._select_term(value.removeprefix(TERM_PREFIX).strip(), option)

        patterns = self._list_patterns(value)
        keys_of_kind = self._keys_by_kind.get(value, set())
        selection: Selection = set()
        matched_locales = set()
        for catalog in self._catalogs:
            for entry in catalog.entries:
                if entry.key in keys_of_kind or _matches(selector_names(catalog, entry), patterns):
                    matched_locales.add(catalog.locale)
                    if catalog.locale in self._locales and catalog.domain != ARCHIVE:
                        selection.add((catalog.locale, entry.key))

        if matched_locales and matched_locales.isdisjoint(self._locales):
            others = ", ".join(sorted(matched_locales))
            raise ConfigError(f"{value!r} matches only catalogs of {others}, which --locale leaves out", where=option)
        if matched_locales or value in self._keys_by_kind:
            return selection
        if pages := self._pages.find(value):
            return self._select_pages(pages, value, option)
        # `*` gets here if the catalogs are empty.
        # A harvested page is forgotten once its proposals are accepted, and naming it again is no mistake.
        if value == "*" or os.path.isfile(value):  # noqa: PTH113
            return set()
        return self._select_text(value, option)

    def _select_pages(self, pages: NamedPages, value: str, option: str) -> Selection:
        if pages.locale and pages.locale not in self._locales:
            raise ConfigError(f"{value!r} is a page in {pages.locale}, which --locale leaves out", where=option)
        keys = self._pages.list_keys(pages)
        selection: Selection = set()
        locales = (pages.locale,) if pages.locale else self._locales
        for locale in locales:
            selection.update((locale, entry.key) for _, entry in self._iter_entries(locale) if entry.key in keys)
        self.on_pages |= selection
        return selection

    def _list_patterns(self, value: str) -> list[str]:
        """Return the patterns for a value, which may be a path relative to the working directory."""
        root = self._project.root.resolve()
        file = Path(value).resolve()
        patterns = [value, relative_path(file, root)]  # The pages of a host are outside the project.
        if os.path.isdir(file):  # noqa: PTH112 - `Path` raises an error for a sentence that is too long for a name
            patterns += [f"{pattern.rstrip('/')}/*" for pattern in patterns]
        return patterns

    @cached_property
    def _keys_by_kind(self) -> dict[str, set[MessageKey]]:
        """The messages of each kind's pages, in all its versions."""
        api = self._project.visible.api
        by_version = kind_messages(api, self._project.languages.messages)
        keys: dict[str, set[MessageKey]] = {}
        for resource in api.resources:
            keys.setdefault(resource.kind, set()).update(message.key for message in by_version[str(resource.gvk)])
        return keys

    def _select_text(self, value: str, option: str) -> Selection:
        """Return the entries that have a text which was copied from a page."""
        quoted = repr(truncate_middle(" ".join(value.split()), _MAX_QUOTED))
        names = "locale, domain, kind, page or PO file"
        is_one_word = len(value.split()) <= 1
        if is_one_word and (similar := find_similar_name(value, self._list_names())):
            raise ConfigError(f"{quoted} matches no {names}. Did you mean {similar!r}?", where=option)

        is_path_or_glob = is_one_word and value.isascii() and re.search(r"[*/]", value)
        passages = [] if is_path_or_glob else find_passages(value, self._passages, option)
        # Nothing in the archive can be accepted.
        archived = self._find_archived(value, option) if option == "--review" and not is_path_or_glob else []
        if not passages and not archived:
            advice = f"Copy a few words from the page, or use '{TERM_PREFIX}WORD' for a term or '*' for everything."
            raise UnknownTextError(f"{quoted} matches no text, {names}. {advice}", where=option)
        self.found_passages.update(dict.fromkeys((*passages, *archived)))
        self.copied_texts.add(value)
        return {(passage.locale, passage.key) for passage in passages if not passage.is_hand_written}

    def _find_archived(self, value: str, option: str) -> list[SearchableText]:
        """Return the archived translations that match a text at least as well as any current message does."""
        archived = []
        for catalog in self._catalogs:
            if catalog.locale not in self._locales or catalog.domain != ARCHIVE:
                continue
            for entry in catalog.by_key.values():
                # A guide has no older releases, so no page shows its archived blocks.
                if entry.is_published and not is_guide_text(entry.key):
                    texts = (entry.msgid, *entry.forms)
                    archived.append(SearchableText(catalog.locale, texts, entry.key, is_archived=True))
        if archived:
            with suppress(ConfigError):  # A text that the archive has too often may still select current messages.
                matches = find_passages(value, self._passages + archived, option)
                return [passage for passage in matches if passage.is_archived]
        return []

    def _list_names(self) -> list[str]:
        names = {*self._keys_by_kind, *self._pages.names}
        for locale in self._locales:
            for catalog, entry in self._iter_entries(locale):
                names.update(selector_names(catalog, entry))
        return sorted(names)

    @cached_property
    def _passages(self) -> list[SearchableText]:
        """Everything that the site can show in the selected locales."""
        languages = self._project.languages
        passages = []
        for locale in self._locales:
            inherited = languages.inherited(locale)
            # A locale whose built-in labels are complete has no entries for them.
            labels_without_entry = dict(languages.shipped_labels(locale).by_key)
            for _, entry in self._iter_entries(locale):
                label = labels_without_entry.pop(entry.key, None)
                texts = [entry.msgid, entry.msgid_plural, *entry.forms]
                if not entry.is_published:
                    # Pages show the built-in or shared translation in its place.
                    texts += label.forms if label else (inherited.get(entry.key, ""),)
                passages.append(SearchableText(locale, tuple(filter(None, texts)), entry.key))
            for key, label in labels_without_entry.items():
                if key not in self._unused_labels:
                    passages.append(SearchableText(locale, (label.msgid, label.msgid_plural, *label.forms), key))
            passages += iter_page_passages(self._project, locale)
        return passages

    def _select_term(self, term: str, option: str) -> Selection:
        if not re.match(r"\w", term):
            raise ConfigError(f"{TERM_PREFIX} must be followed by a word, as in {TERM_PREFIX}node", where=option)

        languages = self._project.languages
        selection: Selection = set()
        for locale in self._locales:
            search = TermSearch(term, languages.glossary(locale), (message.msgid for message in languages.messages))
            inherited = languages.inherited(locale)
            for _, entry in self._iter_entries(locale):
                if search.matches(entry.msgid, _list_translations(entry, inherited.get(entry.key, ""))):
                    selection.add((locale, entry.key))

        if not selection:
            message = f"no message has the term {term!r}, in the source text or in translation"
            raise UnusedTermError(message, where=option)
        return selection

    def _iter_entries(self, locale: str) -> Iterator[tuple[Catalog, PoEntry]]:
        for catalog in self._catalogs:
            if catalog.locale == locale and catalog.domain != ARCHIVE:
                yield from ((catalog, entry) for entry in catalog.entries)


def _matches(names: Iterable[str], patterns: Sequence[str]) -> bool:
    for name in names:
        for pattern in patterns:
            if name and fnmatchcase(name, pattern):
                return True
    return False


def _list_translations(entry: PoEntry, inherited: str) -> tuple[str, ...]:
    """Return the texts in which to look for a term. A copy stays selected after the term was replaced in it."""
    if has_own_text(entry) and not entry.has_note(BUILT_IN_COPY):
        return entry.forms
    return (*entry.forms, inherited)
