"""Sort the passages of a translated document by what the records prove about them."""

from __future__ import annotations

from contextlib import suppress
from functools import cache, partial
from pathlib import Path
from typing import NamedTuple

from apiglot.commands.publishing.documents import checksums
from apiglot.commands.publishing.documents.checksums import EditableText
from apiglot.errors import CatalogError
from apiglot.files.conflicts import find_marker_line
from apiglot.files.ownership.last_written import recall_document
from apiglot.files.ownership.records import Listing
from apiglot.files.plan import read_files
from apiglot.git_process import is_shallow_clone, read_committed_file, read_git_output
from apiglot.i18n.po.files import read_po
from apiglot.workspace.state import ProjectState


class Evidence(NamedTuple):
    """The passages of a document."""

    generated: list[EditableText]
    """Written by Apiglot, or else committed in a shallow clone and since retranslated. They need no keeping."""
    edited: list[EditableText]
    unproven: list[EditableText]
    """Either edited, or from a version whose checksums are missing."""
    contested: list[EditableText]
    """The edited passages whose translation has changed in the PO file too."""


def weigh_passages(project: ProjectState, listing: Listing, locale: str, old: bytes, new: bytes) -> Evidence:
    """Compare the `old` content of a document with its checksums, and with the `new` content that it would get.

    Raises:
        OutputError: The checksums cannot be read, or have a newer format.
    """
    parse = cache(partial(checksums.list_passages, listing.path, limits=project.config.limits))
    digest = cache(lambda content: {passage.checksum for passage in parse(content)})
    file, name = listing.folder / listing.path, checksums.name_checksums(listing.path)
    last_written, committed = recall_document(project.root, file), read_committed_file(file, "HEAD")
    stored = read_files(listing.folder, [name]).get(name, b"")
    recorded = checksums.parse_checksums(stored)
    if checksums.read_format(stored, name) < checksums.FORMAT:
        versions = filter(None, (old, last_written, committed, new))
        recorded = next((digest(each) for each in versions if checksums.has_recorded_lines(each, recorded)), set())
    if old == last_written or digest(old) <= recorded:
        return Evidence(parse(old), [], [], [])

    options = ("--all", "--full-history", "-m", "--format=", "--unified=0", "--no-color", "--text")
    ever_recorded = checksums.parse_checksums(read_git_output(listing.folder, "log", *options, "--", name))
    known = recorded | ever_recorded | digest(last_written) | digest(new)
    former, current = _collect_catalog_texts(project, file, locale)

    # Git changes committed checksums without touching an ignored document.
    has_own_record = bool(last_written or (recorded and (committed or not ever_recorded)))
    # Where the inputs have changed too, a passage may have been generated, and committed without its checksums.
    base = recorded if committed or not last_written else digest(last_written)
    successors = {
        (each.keys, each.number): each
        for each in parse(new)
        if each.checksum not in base and each.checksum not in digest(old)
    }

    # Without history, `former` lacks the translations that were corrected.
    lacks_history = is_shallow_clone(listing.folder)

    evidence = Evidence([], [], [], [])
    for passage in parse(old):
        successor = successors.get((passage.keys, passage.number))
        is_retranslated = bool(base and successor and _squeeze(successor.text) in current)
        is_committed = passage.checksum in digest(committed)
        is_former = _squeeze(passage.text) in former or (lacks_history and is_committed and is_retranslated)
        if passage.checksum in known or is_former:
            evidence.generated.append(passage)
        elif has_own_record and not (is_committed and (successor or not base)):
            evidence.edited.append(passage)
            if is_retranslated:
                evidence.contested.append(passage)
        else:
            evidence.unproven.append(passage)
    return evidence


def find_deleted_passages(project: ProjectState, listing: Listing, old: bytes, new: bytes) -> list[EditableText]:
    """Return the passages that a document was generated with and would get again, but that its `old` content lacks."""
    name = checksums.name_checksums(listing.path)
    stored = read_files(listing.folder, [name]).get(name, b"")
    # Git changes committed checksums without touching an ignored document, and a conflict has those of two documents.
    if old == recall_document(project.root, listing.folder / listing.path) or find_marker_line(stored):
        return []
    recorded = checksums.parse_checksums(stored)
    present = {passage.checksum for passage in checksums.list_passages(listing.path, old, project.config.limits)}
    if not present < recorded:
        return []
    missing = recorded - present
    passages = checksums.list_passages(listing.path, new, project.config.limits)
    return [passage for passage in passages if passage.checksum in missing]


def _collect_catalog_texts(project: ProjectState, file: Path, locale: str) -> tuple[set[str], set[str]]:
    """Return the translations that the PO files have lost since a document's last commit, and their current ones."""
    commit = read_git_output(file.parent, "rev-list", "-1", "HEAD", "--", file.name).decode().strip()
    earlier: set[str] = set()
    current: set[str] = set()
    for catalog in project.languages.catalogs.of(locale):
        current.update(_squeeze(entry.msgstr) for entry in catalog.entries)
        with suppress(CatalogError):
            content = read_committed_file(project.root / catalog.where, commit)
            earlier.update(_squeeze(entry.msgstr) for entry in read_po(content, catalog.where, catalog.domain).entries)
    return earlier - current, current


def _squeeze(text: str) -> str:
    return " ".join(text.split())
