"""The input of a check of one translation, besides the two texts."""

from collections.abc import Callable, Mapping
from functools import cached_property
from typing import cast

import msgspec

from apiglot.config import language_of
from apiglot.diagnostics.registry import CHECKS
from apiglot.i18n.checks.pair import Names
from apiglot.i18n.checks.schemas import FieldSchema
from apiglot.i18n.extraction.texts import parse_reference
from apiglot.i18n.glossary.kind_names import KindNames
from apiglot.i18n.glossary.terms import Glossary
from apiglot.i18n.languages.source_language import SourceLanguage
from apiglot.i18n.po.entries import MessageKey, PoEntry, is_guide_text, is_site_text
from apiglot.record import Record


class CheckContext(Record, frozen=True, kw_only=True, dict=True):
    """The project data that checks need for one locale."""

    locale: str
    source: SourceLanguage = SourceLanguage()
    names: Names = Names()
    glossary: Glossary = Glossary()
    others: tuple[tuple[str, Glossary], ...] = ()
    """(locale, glossary) for the project's other locales."""
    paths: Mapping[MessageKey, tuple[str, ...]] = msgspec.field(default_factory=dict)
    """Every path of each message, the defining one first."""
    guide_lines: Mapping[MessageKey, int] = msgspec.field(default_factory=dict)
    """The line of each block of a hand-written page, if it is known."""
    schemas: Mapping[MessageKey, FieldSchema] = msgspec.field(default_factory=dict)
    """The values and the default of the field that a message describes, if it has any."""
    commonmark: frozenset[str] = frozenset()
    """The msgids that pages read as CommonMark."""
    fillers: tuple[str, ...] = ()
    """The kinds of the API, which fill placeholders."""
    house_style: bool = False
    """Whether the built-in glossary and the stylistic checks apply."""
    publish_drafts: bool = False
    errors_only: bool = False
    """Whether to skip the checks of a text that by default give at most a warning. They take most of the time."""
    raised: tuple[str, ...] = ()
    """The checks to run despite `errors_only`. Each is a key of `SEPARATE_CHECKS`."""

    @cached_property
    def language(self) -> str:
        """The locale without its region: `uk` for `uk-UA`."""
        return language_of(self.locale)

    @cached_property
    def kind_names(self) -> KindNames:
        """The names that this locale's prose may use in place of the Latin ones."""
        return KindNames(self.locale, self.glossary)

    def find_source_locale(self, entry: PoEntry) -> str:
        """Return the language that an entry's msgid was written in."""
        if self.source.is_english or is_site_text(entry.key) or is_guide_text(entry.key):
            return self.source.locale
        if self.source.is_native(self.locale, self.source.of_label(entry.msgid)):
            # The locale needs no such label, so this is a text of the API with the same spelling.
            return self.source.of(entry.msgid)
        # Only the path of a UI string has no block number.
        path = self.path(entry.key)
        is_label = bool(entry.msgid_plural) or (bool(path) and not parse_reference(path).block)
        return self.source.of_label(entry.msgid) if is_label else self.source.of(entry.msgid)

    def is_enabled(self, check: str) -> bool:
        """Return whether a check applies to this project."""
        return self.house_style or not CHECKS[check].house_style

    def index[IndexT](self, build: Callable[[Glossary], IndexT]) -> IndexT:
        """Return `build(glossary)`, computed once."""
        if build not in self._indexes:
            self._indexes[build] = build(self.glossary)
        return cast("IndexT", self._indexes[build])

    @cached_property
    def _indexes(self) -> dict[object, object]:
        return {}

    def path(self, key: MessageKey) -> str:
        """Return the defining path of a message, or an empty string."""
        return next(iter(self.paths.get(key, ())), "")

    def find_page(self, key: MessageKey) -> str:
        """Return the hand-written page that defines a message, such as `docs/en/fees.md`, or an empty string."""
        return parse_reference(self.path(key)).owner if is_guide_text(key) else ""

    def describe_place(self, key: MessageKey) -> str:
        """Return the `path` of a message for a finding: `docs/en/fees.md:12` for a block of a hand-written page."""
        if key in self.guide_lines:
            return f"{self.find_page(key)}:{self.guide_lines[key]}"
        return self.find_page(key) or self.path(key)
