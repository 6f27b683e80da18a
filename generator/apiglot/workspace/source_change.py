"""Refuse a new first locale if `locales` was only reordered, and the API is still in its recorded language.

Changing `[en, de]` to `[de, en]` would declare the English descriptions to be German, and drop their translations.
"""

from collections.abc import Iterable, Sequence
from pathlib import Path

from msgspec.structs import replace

from apiglot.config import FILE_NAME
from apiglot.errors import ConfigError
from apiglot.i18n.catalogs.folder import Layout, read_catalogs
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import ARCHIVE, UI
from apiglot.i18n.languages.source_language import SourceLanguage, name_language
from apiglot.i18n.po.entries import Catalog
from apiglot.i18n.po.headers import primary_language, read_source_locale


def find_former_source_locale(pots: Sequence[Catalog], layout: Layout) -> str | None:
    """Return the source locale that the POT files record, if the first locale now has another language."""
    if not pots:
        return None
    recorded = read_source_locale(pots[0])
    return None if primary_language(recorded) == primary_language(layout.source) else recorded


def refuse_reordered_locales(
    root: Path, layout: Layout, former: str, source: SourceLanguage, messages: Iterable[Message]
) -> None:
    """Raise a ConfigError if the first locale translates the API's messages, and would lose those translations."""
    locale = layout.source
    translated = set()
    for catalog in read_catalogs(root, replace(layout, locales=(locale,))).catalogs:
        if catalog.domain not in {UI, ARCHIVE}:
            translated |= {entry.key for entry in catalog.entries if entry.has_text and not entry.is_source_copy}

    current = [message.msgid for message in messages if message.key in translated]
    # After an import in the new language, most of the old msgids are gone.
    is_same_api = 2 * len(current) > len(translated)
    if is_same_api and any(source.is_native(locale, source.of(msgid)) for msgid in current):
        raise ConfigError(
            f"the first locale is {locale}, but the catalogs translate from {name_language(former)}; "
            f"put {former} first again, or run `apiglot import` with sources in {name_language(locale)}",
            where=FILE_NAME,
        )
