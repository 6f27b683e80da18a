"""Find the copies that people make of Apiglot's catalogs, such as backups. They are neither read nor removed.

A copy has the signature of its original, but not the name that Apiglot gives to its content.
"""

from __future__ import annotations

import re
from collections.abc import Container, Sequence

from apiglot.files.journal import is_catalog_copy
from apiglot.i18n.catalogs.own_catalogs import CatalogFile, FindKeys
from apiglot.i18n.extraction.texts import ARCHIVE, COMMON, CORE, UI
from apiglot.i18n.po.entries import Catalog


def find_copies(files: Sequence[CatalogFile], find_keys: FindKeys) -> list[CatalogFile]:
    """Return those of some signed or recognized catalogs that have the name of no present or former domain."""
    domains = {UI, COMMON, CORE, ARCHIVE}
    # Those that a killed command left are Apiglot's own.
    domains.update(file.domain for file in files if is_catalog_copy(f"{file.domain}.po"))
    for file in files:
        if file.domain not in domains and file.locale and _refers_to_its_domain(file):
            domains.add(file.domain)
    domains.update(filter(find_keys, {file.domain for file in files} - domains))

    if any(file.domain not in domains for file in files):
        domains.update(_find_former_domains(files, domains))
    # A broken file cannot be judged. It is reported, and nothing is written until it is fixed.
    return [file for file in files if file.domain not in domains and isinstance(file.parsed, Catalog)]


def _find_former_domains(files: Sequence[CatalogFile], known: Container[str]) -> list[str]:
    """Judge the other POT files. Their PO files may be gone, or have the references that `msgmerge` gave them."""
    pots = [file.parsed for file in files if not file.locale and isinstance(file.parsed, Catalog)]
    translated = {file.domain for file in files if file.locale}
    candidates = [pot for pot in pots if pot.domain not in known]
    candidates = [pot for pot in candidates if pot.domain in translated or _is_named_in_comments(pot)]

    # No message is in two domains, so a file that repeats one is a copy.
    taken = {key for pot in pots if pot.domain in known for key in pot.by_key}
    former = []
    for pot in sorted(candidates, key=lambda pot: (not _is_named_in_comments(pot), len(pot.domain))):
        if taken.isdisjoint(pot.by_key):
            taken.update(pot.by_key)
            former.append(pot.domain)
    return former


def _refers_to_its_domain(file: CatalogFile) -> bool:
    """Return whether a PO file refers to a model file whose texts belong to a catalog of its name."""
    if not isinstance(file.content, bytes):
        return False
    paths = [f"model/{file.domain.removesuffix('~')}/", f"model/{file.domain}/"]
    if file.domain.startswith(f"{CORE}-"):
        paths.append(f"model/{CORE}/{file.domain.removeprefix(f'{CORE}-')}-v")
    return any(path.encode(errors="replace") in file.content for path in paths)


def _is_named_in_comments(pot: Catalog) -> bool:
    """Return whether the comments of a POT file start with the group that it is named after."""
    labels = {entry.comment.partition(" ")[0] for entry in pot.entries}
    if pot.domain.startswith(f"{CORE}-"):
        return any(re.fullmatch(r"v\d\w*", label) for label in labels)
    return any(label.startswith(f"{pot.domain.removesuffix('~')}/") for label in labels)
