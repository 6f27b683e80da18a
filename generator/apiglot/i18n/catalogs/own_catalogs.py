"""Tell Apiglot's catalogs from those of an application that keeps its own in the same folder.

Nearly all of Apiglot's are signed. One that has lost its header and its references in a translation tool, or that an
early release wrote, is recognized by its relation to a signed one.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from functools import cached_property
from pathlib import PurePosixPath

from apiglot.errors import CatalogError
from apiglot.files.ownership.signatures import is_signed_catalog
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.po.entries import Catalog, MessageKey
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.formats import read_format, require_known_format

FindKeys = Callable[[str], Collection[MessageKey]]
"""Returns the current messages of a domain."""
_TITLE = "Project-Id-Version"


class CatalogFile:
    """A POT or PO file, which is parsed on first use. A POT file has no locale."""

    def __init__(self, where: str, locale: str, content: bytes | OSError) -> None:
        self.where = where
        self.locale = locale
        self.domain = PurePosixPath(where).stem
        self.content = content
        self.is_signed = isinstance(content, bytes) and is_signed_catalog(content)

    @cached_property
    def parsed(self) -> Catalog | CatalogError:
        """The catalog, or why it cannot be read."""
        if isinstance(self.content, OSError):
            return CatalogError(f"cannot be read: {self.content.strerror}; fix that and run again", where=self.where)
        try:
            catalog = read_po(self.content, self.where, self.domain, self.locale)
            require_known_format(catalog)
        except CatalogError as error:
            return error
        return catalog


def select_own_files(files: Sequence[CatalogFile], find_keys: FindKeys) -> list[CatalogFile]:
    """Return Apiglot's files, in their order."""
    signed = [file for file in files if file.is_signed]
    if len(signed) == len(files):
        return signed
    pots = {file.domain: file for file in files if not file.locale and _is_own_pot(file, signed)}

    def is_own(file: CatalogFile) -> bool:
        if not file.locale:
            return file.domain in pots
        if file.is_signed:
            return True
        if file.domain == ARCHIVE:
            return _is_own_archive(file, [*signed, *pots.values()])
        return _translates(file, pots.get(file.domain), find_keys)

    return list(filter(is_own, files))


def _is_own_pot(file: CatalogFile, signed: Sequence[CatalogFile]) -> bool:
    """Format 1 signed only ui.pot and the PO files. All its POT files have the same header."""
    if file.is_signed:
        return True
    has_translation = any(other.domain == file.domain for other in signed)
    if not isinstance(pot := file.parsed, Catalog):
        return has_translation
    for other in signed:
        if isinstance(catalog := other.parsed, Catalog):
            if not other.locale and catalog.header == pot.header and not read_format(catalog):
                return True
            if other.domain == file.domain and _is_mostly_among(pot, catalog.by_key):
                return True
    return False


def _is_own_archive(file: CatalogFile, others: Sequence[CatalogFile]) -> bool:
    """Before format 4, an archive had only the project's title in common with the other catalogs."""
    if not isinstance(archive := file.parsed, Catalog):
        return bool(others)
    if any(entry.references for entry in archive.entries):
        return False
    titles = {dict(other.parsed.header).get(_TITLE) for other in others if isinstance(other.parsed, Catalog)}
    return dict(archive.header).get(_TITLE) in titles - {None}


def _translates(file: CatalogFile, pot: CatalogFile | None, find_keys: FindKeys) -> bool:
    """Return whether a PO file has both the name and the messages of one of Apiglot's domains."""
    keys = {*find_keys(file.domain)}
    if pot and isinstance(pot.parsed, Catalog):
        keys.update(pot.parsed.by_key)
    if not keys:
        return False
    # Nothing is written while a catalog is unreadable, so reporting it is safe.
    return not isinstance(file.parsed, Catalog) or _is_mostly_among(file.parsed, keys)


def _is_mostly_among(catalog: Catalog, keys: Collection[MessageKey]) -> bool:
    return 2 * sum(key in keys for key in catalog.by_key) >= len(catalog.by_key)
