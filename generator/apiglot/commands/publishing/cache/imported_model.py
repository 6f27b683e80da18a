"""Keep the result of an import in the build cache, so that the next command need not parse the model files."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from apiglot.commands.publishing.cache.record_pickles import pickle_record, unpickle_record
from apiglot.model.api import Api
from apiglot.record import Record
from apiglot.site.cache import digest, digest_values, read_entry, write_entry

_ENTRY = "imported"


class _ImportedModel(Record, frozen=True, kw_only=True):
    files: str
    """A digest of the model folder that has this model."""
    pickled: bytes


def store_imported_model(root: Path, files: Mapping[str, bytes], api: Api) -> None:
    """Store the model that an import has just written.

    Args:
        root: The project's folder.
        files: The content of the model folder after the import, by path.
        api: The model in those files, without overlays.
    """
    write_entry(root, _ENTRY, _ImportedModel(files=_digest_files(files), pickled=pickle_record(api)))


def load_imported_model(root: Path, files: Mapping[str, bytes]) -> Api | None:
    """Return the model of the last import, or None unless the model folder is exactly as that import left it."""
    entry = read_entry(root, _ENTRY, _ImportedModel)
    if entry is None or entry.files != _digest_files(files):
        return None
    return unpickle_record(entry.pickled, Api)


def _digest_files(files: Mapping[str, bytes]) -> str:
    return digest_values(sorted((path, digest(content)) for path, content in files.items()))
