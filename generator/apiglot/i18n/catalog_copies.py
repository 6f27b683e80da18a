"""Find the copies that people make of Apiglot's catalogs, such as backups. They are neither read nor removed.

A copy has the signature of its original, but not the name that Apiglot gives to its content.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from apiglot.i18n.entries import Catalog
from apiglot.i18n.own_catalogs import CatalogFile, FindKeys
from apiglot.i18n.texts import ARCHIVE, COMMON, CORE, UI
from apiglot.journal import is_catalog_copy


def find_copies(files: Sequence[CatalogFile], find_keys: FindKeys) -> list[CatalogFile]:
    """Return those of some signed or recognized catalogs that have the name of no present or former domain."""
    domains = {UI, COMMON, CORE, ARCHIVE}
    # Those that a killed command left are Apiglot's own.
    domains.update(file.domain for file in files if is_catalog_copy(f"{file.domain}.po"))
    for file in files:
        if file.domain not in domains and file.locale and _refers_to_its_domain(file):
            domains.add(file.domain)
    domains.update(filter(find_keys, {file.domain for file in files} - domains))

    pots = [file for file in files if not file.locale]
    originals = [pot for pot in pots if pot.domain in domains]
    domains.update([pot.domain for pot in pots if pot not in originals and _is_former_pot(pot, originals)])
    # A broken file cannot be judged. It is reported, and nothing is written until it is fixed.
    return [file for file in files if file.domain not in domains and isinstance(file.parsed, Catalog)]


def _refers_to_its_domain(file: CatalogFile) -> bool:
    """Return whether a PO file refers to a model file whose texts belong to a catalog of its name."""
    if not isinstance(file.content, bytes):
        return False
    paths = [f"model/{file.domain.removesuffix('~')}/", f"model/{file.domain}/"]
    if file.domain.startswith(f"{CORE}-"):
        paths.append(f"model/{CORE}/{file.domain.removeprefix(f'{CORE}-')}-v")
    return any(path.encode(errors="replace") in file.content for path in paths)


def _is_former_pot(file: CatalogFile, originals: Sequence[CatalogFile]) -> bool:
    """Judge a POT file that has no PO file. Its comments start with its group, and no message is in two domains."""
    if not isinstance(pot := file.parsed, Catalog):
        return False
    others = [each.parsed for each in originals if isinstance(each.parsed, Catalog)]
    if any(not pot.by_key.keys().isdisjoint(other.by_key) for other in others):
        return False
    labels = {entry.comment.partition(" ")[0] for entry in pot.entries}
    if file.domain.startswith(f"{CORE}-"):
        return any(re.fullmatch(r"v\d\w*", label) for label in labels)
    return any(label.startswith(f"{file.domain.removesuffix('~')}/") for label in labels)
