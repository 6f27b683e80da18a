"""Measure translation coverage by locale, domain and kind.

Percentages count words, since a paragraph is more work than a label. Hand-written pages have figures of their own, or a
new guide could take a language below its `min_coverage`.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping
from functools import cache, partial
from typing import NamedTuple

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.po.entries import ALL_GUIDES, MessageKey
from apiglot.i18n.translations import Translations
from apiglot.model.api import Api
from apiglot.record import Record
from apiglot.text.blocks import TextOrigin


class Coverage(Record, frozen=True, kw_only=True):
    """The translation status of a set of messages."""

    messages: int = 0
    translated: int = 0
    fuzzy: int = 0
    words: int = 0
    """The words of all msgids, as `count_words` counts them."""
    translated_words: int = 0
    drafts: int = 0
    """The fuzzy messages that translate the current English."""
    draft_words: int = 0
    built_in: int = 0
    """The translated messages whose translation comes with Apiglot."""
    built_in_words: int = 0
    shared: int = 0
    """The translated messages whose translation is in a shared catalog."""
    shared_words: int = 0
    reviewed: int = 0
    """The translated messages whose translation someone wrote or approved, here or in a shared catalog."""
    reviewed_words: int = 0
    unreviewed: int = 0
    """The messages with a text that waits for review: built-in or fuzzy. One that is both counts once."""
    unreviewed_words: int = 0
    covered_words: int = 0
    """The words that are translated or have a draft. A published draft is both."""

    @property
    def percent(self) -> int:
        """The percentage of translated words: 100 only if nothing is left, and 0 only if nothing is done."""
        return self._to_percent(self.translated_words)

    @property
    def reviewed_percent(self) -> int:
        """The percentage of all words that have a reviewed translation, rounded like `percent`."""
        return self._to_percent(self.reviewed_words)

    @property
    def draft_percent(self) -> int:
        """The percentage of all words that have a draft, rounded like `percent`."""
        return self._to_percent(self.draft_words) if self.words else 0

    @property
    def covered_percent(self) -> int:
        """The percentage of all words that are translated or have a draft, rounded like `percent`."""
        return self._to_percent(self.covered_words)

    @property
    def is_finished(self) -> bool:
        """Whether nothing is left to translate or to review."""
        return self.reviewed == self.messages and not self.unreviewed

    def _to_percent(self, words: int) -> int:
        if not self.words:
            return 100
        percent = words * 100 // self.words
        return max(percent, 1) if words else 0


class CoveragePart(Record, frozen=True, kw_only=True):
    """The coverage of one domain, kind or hand-written page."""

    name: str
    """A domain, `storage.k8s.io/v1 CSIDriver` or `guides/fees.md`."""
    coverage: Coverage


class GuidesCoverage(Record, frozen=True, kw_only=True):
    """The coverage of the hand-written pages that a locale translates in a PO file."""

    total: Coverage
    pages: tuple[CoveragePart, ...]
    """Sorted by `src_uri`, which is their name."""


class LocaleStats(Record, frozen=True, kw_only=True):
    """The coverage of one locale."""

    locale: str
    total: Coverage
    domains: tuple[CoveragePart, ...] = ()
    """Sorted by name."""
    kinds: tuple[CoveragePart, ...] = ()
    """In the order of the API; a text that two kinds share counts for each."""
    built_in_labels: int = 0
    """The labels that the figures leave out. They would lift an untranslated language over its `min_coverage`."""
    built_in_descriptions: int = 0
    """The descriptions that the figures leave out for the same reason: those that Apiglot adds to a CRD."""
    is_source: bool = False
    """Whether the API is written in this locale. Its own text then counts as translated and reviewed."""
    own_pages: GuidesCoverage | None = None
    """None if the locale translates no page in a PO file. The other figures leave these pages out."""


def measure_locales(api: Api, messages: Iterable[Message], locales: Iterable[Translations]) -> tuple[LocaleStats, ...]:
    """Return the coverage of each locale, given the messages that the site shows."""
    messages = tuple(messages)
    kinds = kind_messages(api, messages)
    return tuple(_measure_locale(translations, messages, kinds) for translations in locales)


def kind_messages(api: Api, messages: Iterable[Message]) -> dict[str, list[Message]]:
    """Map each kind to the messages of its own types and operations, without the shared parameters."""
    # The inner dictionaries are ordered sets of messages.
    by_owner: dict[str, dict[int, Message]] = {}
    for message in messages:
        for path in message.paths:
            by_owner.setdefault(path.owner, {})[id(message)] = message
    by_kind: dict[str, list[Message]] = {}
    for resource in api.resources:
        owners = [definition.name for definition in resource.definitions]
        owners += [f"operations/{operation.id}" for operation in resource.operations]
        unique: dict[int, Message] = {}
        for owner in owners:
            unique.update(by_owner.get(owner, {}))
        by_kind[str(resource.gvk)] = list(unique.values())
    return by_kind


def _measure_locale(
    translations: Translations, messages: Iterable[Message], kinds: dict[str, list[Message]]
) -> LocaleStats:
    applies = partial(_applies_to_locale, translations)
    shown = list(filter(applies, messages))
    # These messages, such as inherited labels, are counted apart from the coverage.
    left_out = {message.key: message.domain for message in shown if translations.inherits_own_text(message.key)}
    label_count = sum(domain == UI for domain in left_out.values())
    shown_by_kind = {name: list(filter(applies, members)) for name, members in kinds.items()}

    domains: dict[str, list[Message]] = {}
    for message in shown:
        if message.key not in left_out:
            domains.setdefault(message.domain, []).append(message)
    # A message counts for the total, for its domain and for each of its kinds.
    find_status = cache(partial(_find_status, translations))

    def measure(members: Iterable[Message]) -> Coverage:
        return _add_up((message for message in members if message.key not in left_out), find_status)

    return LocaleStats(
        locale=translations.locale,
        total=measure(shown),
        domains=tuple(CoveragePart(name=name, coverage=measure(domains[name])) for name in sorted(domains)),
        kinds=tuple(CoveragePart(name=name, coverage=measure(members)) for name, members in shown_by_kind.items()),
        built_in_labels=label_count,
        built_in_descriptions=len(left_out) - label_count,
        is_source=translations.locale == translations.source.locale,
    )


def _applies_to_locale(translations: Translations, message: Message) -> bool:
    """Return whether a locale's coverage includes a message. That of the source locale includes the API's own text."""
    if message.concerns(translations.locale):
        return True
    return message.domain != UI and _is_original(translations, message.msgid)


def _is_original(translations: Translations, text: str) -> bool:
    return translations.locale == translations.source.locale and translations.is_native(text)


class _Status(NamedTuple):
    origin: TextOrigin
    """Empty if the message is untranslated."""
    is_fuzzy: bool
    is_draft: bool

    @property
    def needs_review(self) -> bool:
        return self.is_fuzzy or self.origin == "built-in"


def _find_status(translations: Translations, key: MessageKey) -> _Status:
    context, msgid = key
    entry = translations.entry(msgid, context)
    if entry is None and _is_original(translations, msgid):
        return _Status("project", is_fuzzy=False, is_draft=False)
    if entry is None or not (entry.has_text and entry.fuzzy):
        return _Status(translations.origin(key), is_fuzzy=False, is_draft=False)
    return _Status(translations.origin(key), is_fuzzy=True, is_draft=entry.state == "draft")


def measure_messages(messages: Iterable[Message], translations: Translations) -> Coverage:
    """Return the coverage of some messages in one locale, by the same rule as `measure_locales`."""
    return _measure_locale(translations, messages, kinds={}).total


def measure_guides(
    messages: Iterable[Message], translations: Translations, src_uris: Mapping[str, str]
) -> GuidesCoverage | None:
    """Return the coverage of the blocks of hand-written pages. `src_uris` has the name of each, by its file."""
    blocks = [message for message in messages if message.concerns(translations.locale) and not message.is_optional]
    blocks = [message for message in blocks if not translations.inherits_own_text(message.key)]
    if not blocks:
        return None
    by_file: dict[str, list[Message]] = {}
    for message in blocks:
        for file in {path.owner for path in message.paths}:
            by_file.setdefault(file, []).append(message)

    find_status = cache(partial(_find_status, translations))
    pages = []
    for file, members in sorted(by_file.items()):
        # All pages share the title of `!!! note`, so it also names those that this locale translates as files.
        if any(message.msgctxt != ALL_GUIDES for message in members):
            pages.append(CoveragePart(name=src_uris[file], coverage=_add_up(members, find_status)))
    return GuidesCoverage(total=_add_up(blocks, find_status), pages=tuple(pages))


def _add_up(messages: Iterable[Message], find_status: Callable[[MessageKey], _Status]) -> Coverage:
    lengths: defaultdict[_Status, list[int]] = defaultdict(list)
    for message in messages:
        lengths[find_status(message.key)].append(count_words(message.msgid))

    counts: Counter[str] = Counter()
    for status, word_counts in lengths.items():
        number, words = len(word_counts), sum(word_counts)
        counts.update(messages=number, words=words)
        is_translated = bool(status.origin)
        if is_translated:
            counts.update(translated=number, translated_words=words)
        if status.origin == "built-in":
            counts.update(built_in=number, built_in_words=words)
        elif is_translated:
            counts.update(reviewed=number, reviewed_words=words)
        if status.origin == "shared":
            counts.update(shared=number, shared_words=words)
        if status.needs_review:
            counts.update(unreviewed=number, unreviewed_words=words)
        if status.is_fuzzy:
            counts.update(fuzzy=number)
        if status.is_draft:
            counts.update(drafts=number, draft_words=words)
        is_covered = is_translated or status.is_draft
        counts.update(covered_words=words if is_covered else 0)
    return Coverage(**counts)


def needs_review(message: Message, translations: Translations) -> bool:
    """Return whether a message has a text that no one has approved: a fuzzy entry, or a built-in translation in use."""
    return _find_status(translations, message.key).needs_review
