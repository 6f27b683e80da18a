"""Refuse a new first locale if `locales` was only reordered, and the API is still in its recorded language."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from msgspec.structs import replace

from apiglot.config import FILE_NAME
from apiglot.errors import ConfigError
from apiglot.i18n.catalogs.folder import read_catalogs
from apiglot.i18n.extraction.texts import ARCHIVE, UI
from apiglot.i18n.languages.source_language import name_language
from apiglot.i18n.po.headers import primary_language, read_source_locale

if TYPE_CHECKING:
    from apiglot.workspace.languages import Languages


def refuse_reordered_locales(root: Path, languages: Languages) -> None:
    """Raise a ConfigError if the first locale is not the recorded one, and would lose its translations."""
    pots = languages.catalogs.pots
    if not pots:
        return
    locale, recorded = languages.layout.source, read_source_locale(pots[0])
    if primary_language(recorded) != primary_language(locale) and _translates_own_texts(root, languages):
        raise ConfigError(
            f"the first locale is {locale}, but the catalogs translate from {name_language(recorded)}; "
            f"put {recorded} first again, or run `apiglot import` with sources in {name_language(locale)}",
            where=FILE_NAME,
        )


def _translates_own_texts(root: Path, languages: Languages) -> bool:
    """Return whether the first locale translates the current API, including texts that now count as its own."""
    locale, source = languages.layout.source, languages.source
    translated = set()
    for catalog in read_catalogs(root, replace(languages.layout, locales=(locale,))).catalogs:
        if catalog.domain not in {UI, ARCHIVE}:
            translated |= {entry.key for entry in catalog.entries if entry.has_text and not entry.has_english}

    current = [message.msgid for message in languages.api_messages if message.key in translated]
    # After an import in the new language, most of the old msgids are gone.
    is_same_api = 2 * len(current) > len(translated)
    return is_same_api and any(source.is_native(locale, source.of(msgid)) for msgid in current)
