"""A locale's list of model-written entries. Their comments say the same, but some tools drop those."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from apiglot.files.plan import read_files
from apiglot.i18n.merging.provenance import is_model_written, record_model_written
from apiglot.i18n.merging.supplied import checksum_text
from apiglot.i18n.po.entries import WRITTEN_FOR, Catalog, Entry

MODEL_WRITTEN_FILE = "model-written.txt"
_HEADER = "# Checksums of the model-written entries, in case a tool drops their comments. Written by `apiglot update`."


def read_model_written(root: Path, path: str) -> bytes:
    """Return a locale's list, or nothing if the file is missing or not Apiglot's."""
    content = read_files(root, [path]).get(path, b"")
    return content if _HEADER.encode() in content else b""


def format_model_written(catalogs: Iterable[Catalog]) -> bytes:
    """Return the list for the PO files of one locale, or nothing if they have no such entry."""
    checksums = {_checksum(entry) for catalog in catalogs for entry in catalog.entries if is_model_written(entry)}
    # The blank lines let git merge the removal of neighbouring checksums.
    return ("\n\n".join([_HEADER, *sorted(checksums)]) + "\n").encode() if checksums else b""


def restore_model_written(catalog: Catalog, listing: bytes) -> Catalog:
    """Mark the listed entries as model-written. If the file still has some records, a person deleted the others."""
    if any(entry.has_note(WRITTEN_FOR) for entry in catalog.entries):
        return catalog
    checksums = set(listing.decode(errors="replace").split())

    def restore(entry: Entry) -> Entry:
        return record_model_written(entry) if entry.translated and _checksum(entry) in checksums else entry

    return catalog.mapped(restore)


def _checksum(entry: Entry) -> str:
    return checksum_text(*entry.key, *entry.forms)
