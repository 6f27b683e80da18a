"""Read the catalogs that the `translations.shared` setting names, and match them to a project's messages.

Shared catalogs belong to another project, so they are only read, and only their reviewed entries are used.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from msgspec.structs import replace

from apiglot.config import FILE_NAME, load_config
from apiglot.errors import CatalogError, ConfigError
from apiglot.i18n.built_in.passages import BuiltInMatch, describe_case, digest_text, find_translation
from apiglot.i18n.catalogs.attribution import Attribution, read_attributions
from apiglot.i18n.catalogs.folder import Catalogs
from apiglot.i18n.extraction.contexts import Splits
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.merging.archive import withdraw_other_spellings
from apiglot.i18n.migrations.msgids import migrate_catalogs
from apiglot.i18n.po.entries import Catalog, MessageKey
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.formats import FORMAT_HEADER
from apiglot.i18n.po.stored_entries import interpret_entries
from apiglot.model.api import Api
from apiglot.model.storage.oversized import read_project_file
from apiglot.record import Record

_FORMAT_FIELD = FORMAT_HEADER[0]
_STATED_FORMAT = re.compile(rf"{_FORMAT_FIELD}: *(\d+)")
"""Matches `X-Apiglot-Catalog-Format: 10`."""
_FORMAT_WITHOUT_POT = "2"
"""Lone PO files get the migrations after this format. Those add a translation only where its English is the same."""


class SharedTranslations(Record, frozen=True, kw_only=True):
    """The part of the shared catalogs that applies to one locale of a project."""

    texts: Mapping[MessageKey, str]
    """The translation of each message that has one."""
    labels: tuple[Catalog, ...] = ()
    """The catalogs of UI strings, which have plural forms."""


def list_shared_folders(root: Path, sources: Sequence[str]) -> list[Path]:
    """Return where the shared catalogs are, for a preview to watch. Missing sources are skipped."""
    return [_find_catalog_folder(root, source).resolve() for source in sources if (root / source).exists()]


def list_shared_files(root: Path, sources: Sequence[str]) -> list[Path]:
    """Return the files that shared translations depend on, for the keys of caches."""
    folders = list_shared_folders(root, sources)
    files: list[Path] = []
    for folder in folders:
        files += _list_po_files(folder)
        files += _list_pot_files(folder)[:1]  # One is enough to tell the catalog format.
        files += folder.glob("*/attribution.yaml")
    return files


def read_shared_catalogs(root: Path, sources: Sequence[str], locale: str, domain: str = "") -> tuple[Catalog, ...]:
    """Return the shared PO files of one locale, in order of precedence.

    Args:
        root: The project, to which the sources are relative.
        sources: Apiglot projects, folders of PO files, or PO files.
        locale: Selects the files by their folder or name, or else by their `Language` header.
        domain: Read only the files of this name.

    Raises:
        ConfigError: A source does not exist, or has no PO files.
        CatalogError: A file cannot be read.
    """
    catalogs: list[Catalog] = []
    for source in sources:
        if not (root / source).exists():
            message = f"translations.shared: {source} does not exist; check it out there, or correct the path"
            raise ConfigError(message, where=FILE_NAME)
        folder = _find_catalog_folder(root, source)
        files = _list_po_files(folder)
        if not files:
            message = f"translations.shared: {source} has no PO files; name a translated project or its catalogs"
            raise ConfigError(message, where=FILE_NAME)
        selected = (file for file in files if not domain or file.stem == domain)
        # This puts the archive last, so that a current translation takes precedence.
        catalogs += withdraw_other_spellings(list(_read_locale(root, selected, locale)))
    return tuple(catalogs)


def read_migrated_catalogs(  # noqa: PLR0913 - it passes three on
    root: Path, sources: Sequence[str], locale: str, load_api: Callable[[], Api], splits: Splits, *, whole: Api
) -> tuple[Catalog, ...]:
    """Return the result of `read_shared_catalogs`, with the translations of older formats under today's msgids.

    The other project may stay on an earlier release, so its files are migrated in memory. The last three arguments are
    as in `migrate_catalogs`, for the project that uses the translations. It gets no `folder`: the texts in a copy of
    Apiglot's repository would become drafts, which are not shared.
    """
    migrated: list[Catalog] = []
    for source in sources:
        catalogs = read_shared_catalogs(root, [source], locale)
        header = _read_format_header(_find_catalog_folder(root, source))
        # Only the format of the POT files matters here, and parsing them would double the time.
        pots = tuple(replace(catalog, header=header) for catalog in catalogs)
        migrated += migrate_catalogs(Catalogs(pots=pots, catalogs=catalogs), load_api, splits, whole=whole).catalogs
    return tuple(migrated)


def read_shared_attributions(root: Path, sources: Sequence[str], locale: str) -> Iterator[Attribution]:
    """Yield the credits of the shared translations, which a site that shows them has to repeat."""
    for source in sources:
        yield from read_attributions(root, _display_path(root, _find_catalog_folder(root, source)), locale)


def match_shared(catalogs: Sequence[Catalog], messages: Iterable[Message]) -> SharedTranslations:
    """Find the messages in the shared catalogs: by context and msgid, or else as a CRD generator rewrites them."""
    if not catalogs:
        return SharedTranslations(texts={})
    by_key: dict[MessageKey, str] = {}
    by_digest: dict[str, list[BuiltInMatch]] = {}
    label_keys = set()
    for catalog in catalogs:
        translated = [entry for entry in catalog.by_key.values() if entry.translated]
        for entry in translated:
            by_key.setdefault(entry.key, entry.msgstr)
            if catalog.domain == UI:
                label_keys.add(entry.key)
            elif not entry.msgctxt:
                match = BuiltInMatch(text=entry.msgstr, is_whole=True, case=describe_case(entry.msgid))
                by_digest.setdefault(digest_text(entry.msgid), []).append(match)

    labels = tuple(catalog for catalog in catalogs if catalog.domain == UI)
    texts = {}
    for message in messages:
        if message.domain == UI:
            translation = by_key[message.key] if message.key in label_keys else ""
        else:
            translation = by_key.get(message.key) or find_translation(message.msgid, by_digest.get)
        if translation:
            texts[message.key] = translation
    return SharedTranslations(texts=texts, labels=labels)


def _find_catalog_folder(root: Path, source: str) -> Path:
    folder = root / source
    if not (folder / FILE_NAME).is_file():
        return folder
    try:
        return folder / load_config(folder).paths.locales
    except ConfigError as error:
        raise ConfigError(error.message, where=f"{source}/{error.where}") from None


def _list_po_files(folder: Path) -> list[Path]:
    if folder.is_file():
        return [folder] if folder.suffix.lower() == ".po" else []
    files = (file for file in folder.rglob("*.[pP][oO]") if file.is_file())
    return sorted(file for file in files if not _is_hidden(file.relative_to(folder)))


def _is_hidden(path: Path) -> bool:
    return any(part.startswith(".") for part in path.parts)


def _list_pot_files(source: Path) -> list[Path]:
    """Return the POT files of a source: a locales folder, or a folder or file of one language in it."""
    # The locales folder is at most three levels above the source: `locales/uk/LC_MESSAGES/core.po`.
    for folder in (source, *source.resolve().parents[:3]):
        if any(folder.glob("*/LC_MESSAGES")):
            return sorted(folder.glob("*.pot"))
    return []


def _read_format_header(source: Path) -> tuple[tuple[str, str], ...]:
    """Return the header field that states the format of a source. The POT files of the first format have none."""
    for file in _list_pot_files(source):
        with suppress(OSError):
            stated = _STATED_FORMAT.search(read_project_file(file).decode(errors="replace"))
            return ((_FORMAT_FIELD, stated[1]),) if stated else ()
    return ((_FORMAT_FIELD, _FORMAT_WITHOUT_POT),)


def _read_locale(root: Path, files: Iterable[Path], locale: str) -> Iterator[Catalog]:
    """Yield the catalogs of a locale: `uk/LC_MESSAGES/a.po`, `uk/a.po`, `uk.po`, or any other with `Language: uk`."""
    for file in files:
        in_gettext_layout = file.parent.name == "LC_MESSAGES"
        if in_gettext_layout and not _is_same_locale(file.parents[1].name, locale):
            continue
        where = _display_path(root, file)
        path_has_locale = in_gettext_layout or any(
            _is_same_locale(name, locale) for name in (file.stem, file.parent.name)
        )
        try:
            catalog = read_po(read_project_file(file), where, file.stem, locale if path_has_locale else "")
        except OSError as error:
            raise CatalogError(f"cannot be read: {error.strerror}; fix that and run again", where=where) from None
        if path_has_locale or _is_same_locale(dict(catalog.header).get("Language", ""), locale):
            yield interpret_entries(replace(catalog, locale=locale))


def _is_same_locale(name: str, locale: str) -> bool:
    return name.replace("_", "-").lower() == locale.replace("_", "-").lower()


def _display_path(root: Path, path: Path) -> str:
    return (path.relative_to(root) if path.is_relative_to(root) else path).as_posix()
