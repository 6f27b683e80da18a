"""Tell Apiglot's catalogs from those of an application that keeps its own in the same folder.

Nearly all of Apiglot's are signed. One that has lost its header and its references in a translation tool, or that an
early release wrote, is recognized by its relation to a signed one.

A copy, such as a backup, has the signature of its original, but not the name that Apiglot gives to its content. Copies
are neither read nor removed.

"Signed" means that `is_signed_catalog` finds Apiglot's header or references in the file. So `storage.po` is Apiglot's,
an application's `django.po` is foreign, and a backup named `storage-old.po` is a copy.
"""

import re
from collections.abc import Callable, Collection, Container, Sequence
from functools import cached_property
from pathlib import PurePosixPath

from apiglot.errors import CatalogError, explain_capital_suffix
from apiglot.files.journal import is_catalog_copy
from apiglot.files.ownership.signatures import is_signed_catalog
from apiglot.i18n.extraction.texts import ARCHIVE, COMMON, CORE, GUIDES_DOMAIN, UI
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
        self.is_pot = not locale
        self.domain = PurePosixPath(where).stem
        self.content = content
        self.is_signed = isinstance(content, bytes) and is_signed_catalog(content)

    @cached_property
    def parsed(self) -> Catalog | CatalogError:
        """The catalog, or why it cannot be read."""
        if isinstance(self.content, OSError):
            return CatalogError(f"cannot be read: {self.content.strerror}; fix that and run again", where=self.where)
        if not self.where.endswith((".po", ".pot")):
            return CatalogError(explain_capital_suffix(self.where), where=self.where)
        # gettext writes nothing for a catalog without messages, which ui.po and archive.po can be.
        may_be_empty = self.is_pot or self.domain in {UI, ARCHIVE}
        if not self.content and not may_be_empty:
            return CatalogError("is empty; restore it, or delete it to start without translations", where=self.where)
        try:
            catalog = read_po(self.content, self.where, self.domain, self.locale)
            require_known_format(catalog)
        except CatalogError as error:
            return error
        return catalog


def select_own_files(files: Sequence[CatalogFile], find_keys: FindKeys) -> list[CatalogFile]:
    """Return the files that are Apiglot's catalogs and not an application's, in their given order.

    `find_keys` returns the current messages of a domain, by which an unsigned PO file can be recognized.
    """
    signed = [file for file in files if file.is_signed]
    if len(signed) == len(files):
        return signed
    pots = {file.domain: file for file in files if file.is_pot and _is_own_pot(file, signed)}

    def is_own(file: CatalogFile) -> bool:
        if file.is_pot:
            return file.domain in pots
        if file.is_signed:
            return True
        if file.domain == ARCHIVE:
            return _is_own_archive(file, [*signed, *pots.values()])
        return _translates(file, pots.get(file.domain), find_keys)

    return list(filter(is_own, files))


def _is_own_pot(file: CatalogFile, signed: Sequence[CatalogFile]) -> bool:
    """Return whether a POT file is signed, or shares its header or most of its messages with a signed file.

    Format 1 signed only ui.pot and the PO files. All its POT files have the same header.
    """
    if file.is_signed:
        return True
    pot = file.parsed
    if not isinstance(pot, Catalog):
        # An unreadable file can be judged only by its name.
        return any(other.domain == file.domain for other in signed)
    for other in signed:
        catalog = other.parsed
        if not isinstance(catalog, Catalog):
            continue
        # Only the later formats state their number in the header.
        is_format_1_pot = other.is_pot and not read_format(catalog)
        if is_format_1_pot and catalog.header == pot.header:
            return True
        if other.domain == file.domain and _is_mostly_among(pot, catalog.by_key):
            return True
    return False


def _is_own_archive(file: CatalogFile, others: Sequence[CatalogFile]) -> bool:
    """Return whether an unsigned archive.po is Apiglot's, which has no references.

    Before format 4, an archive had only the project's title in common with the other catalogs.
    """
    archive = file.parsed
    if not isinstance(archive, Catalog):
        return bool(others)
    if any(entry.references for entry in archive.entries):
        return False
    titles = {dict(other.parsed.header).get(_TITLE) for other in others if isinstance(other.parsed, Catalog)}
    title = dict(archive.header).get(_TITLE)
    return title is not None and title in titles


def _translates(file: CatalogFile, pot: CatalogFile | None, find_keys: FindKeys) -> bool:
    """Return whether a PO file has both the name and the messages of one of Apiglot's domains."""
    current_keys = find_keys(file.domain)
    readable_pot = pot.parsed if pot and isinstance(pot.parsed, Catalog) else None
    domain_keys = set(current_keys)
    if readable_pot is not None:
        domain_keys.update(readable_pot.by_key)
    if not domain_keys:
        return False
    # Nothing is written while a catalog is unreadable, so reporting it is safe.
    if not isinstance(file.parsed, Catalog):
        return True
    if _is_mostly_among(file.parsed, domain_keys):
        return True
    # A platform's export can also have every key that was ever removed. It still covers most of the POT file.
    return readable_pot is not None and _is_mostly_among(readable_pot, file.parsed.by_key)


def _is_mostly_among(catalog: Catalog, keys: Collection[MessageKey]) -> bool:
    shared_keys = [key for key in catalog.by_key if key in keys]
    return len(shared_keys) >= len(catalog.by_key) / 2


def find_copies(files: Sequence[CatalogFile], find_keys: FindKeys) -> list[CatalogFile]:
    """Return the backup copies among Apiglot's catalogs: the files named after no present or former domain."""
    known_domains = _find_known_domains(files, find_keys)
    suspects = [file for file in files if file.domain not in known_domains]
    if not suspects:
        return []
    former_domains = _find_former_domains(files, known_domains)
    # A broken file cannot be judged. It is reported, and nothing is written until it is fixed.
    return [file for file in suspects if file.domain not in former_domains and isinstance(file.parsed, Catalog)]


def _find_known_domains(files: Sequence[CatalogFile], find_keys: FindKeys) -> set[str]:
    """Return the domains that are recognized by their name, by the references of a PO file, or by current messages."""
    domains = {UI, COMMON, CORE, ARCHIVE, GUIDES_DOMAIN}
    for file in files:
        if file.domain in domains:
            continue
        # The safety copies that a killed command left are Apiglot's own.
        is_safety_copy = is_catalog_copy(f"{file.domain}.po")
        if is_safety_copy or (not file.is_pot and _refers_to_its_domain(file)):
            domains.add(file.domain)
    undecided = {file.domain for file in files} - domains
    return domains | {domain for domain in undecided if find_keys(domain)}


def _find_former_domains(files: Sequence[CatalogFile], known: Container[str]) -> list[str]:
    """Return the domains that no longer have messages, but still have a POT file that is not a copy.

    Their PO files are no evidence: they may be gone, or have the references that `msgmerge` gave them.
    """
    pots = [file.parsed for file in files if file.is_pot and isinstance(file.parsed, Catalog)]
    translated = {file.domain for file in files if not file.is_pot}
    candidates = [pot for pot in pots if pot.domain not in known]
    candidates = [pot for pot in candidates if pot.domain in translated or _is_named_in_comments(pot)]

    # No message is in two domains, so a file that repeats one is a copy.
    known_pots = [pot for pot in pots if pot.domain in known]
    taken = {key for pot in known_pots for key in pot.by_key}
    # The likely original goes first: a file named after the group in its comments, then the shorter name, as
    # with `storage` before `storage-old`.
    candidates.sort(key=lambda pot: (not _is_named_in_comments(pot), len(pot.domain)))
    former = []
    for pot in candidates:
        if taken.isdisjoint(pot.by_key):
            taken.update(pot.by_key)
            former.append(pot.domain)
    return former


def _refers_to_its_domain(file: CatalogFile) -> bool:
    """Return whether a PO file refers to a model file whose texts belong to a catalog of its name."""
    if not isinstance(file.content, bytes):
        return False
    # The domain of a group called `common` is `common~`, and `core-pod` belongs to `model/core/pod-v1.yaml`.
    paths = [f"model/{file.domain.removesuffix('~')}/", f"model/{file.domain}/"]
    if file.domain.startswith(f"{CORE}-"):
        page = file.domain.removeprefix(f"{CORE}-")
        paths.append(f"model/{CORE}/{page}-v")
    return any(path.encode(errors="replace") in file.content for path in paths)


def _is_named_in_comments(pot: Catalog) -> bool:
    """Return whether the comments of a POT file start with the group that it is named after."""
    # A comment starts like `storage/v1 CSIDriver`, or like `v1 Pod` in the core group.
    labels = {entry.comment.partition(" ")[0] for entry in pot.entries}
    if pot.domain.startswith(f"{CORE}-"):
        return any(re.fullmatch(r"v\d\w*", label) for label in labels)
    return any(label.startswith(f"{pot.domain.removesuffix('~')}/") for label in labels)
