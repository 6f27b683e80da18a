"""Keep models in the build cache: the result of an import, and the outline that a project derives from its model.

Loading them takes a tenth of the time of parsing the model files again. The format is pickle, because it keeps the
classes of nodes and shares their repeated parts. A pull request can add any file to the project, so the reader admits
only records, and the data cannot run code.
"""

import io
import pickle
import sys
from collections.abc import Mapping
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Any

from apiglot.cache import digest, digest_values, read_entry, write_entry
from apiglot.document.nodes import Outline
from apiglot.i18n.extraction.messages import Message
from apiglot.model.api import Api
from apiglot.model.views.hiding import Visible
from apiglot.record import Record

_OTHER_NAMES = frozenset(
    {
        ("apiglot.model.types", "Json"),
        ("apiglot.model.types", "parse_type"),
        ("apiglot.text.commonmark", "CommonMark"),
        ("apiglot.text.contexts", "Contextual"),
        ("apiglot.text.contexts", "ContextualCommonMark"),
        ("msgspec._core", "UNSET"),
        ("msgspec._utils", "rebuild"),
    }
)
"""What the records contain besides records, and what msgspec builds them with."""
_RECORD_PACKAGES = tuple(f"apiglot.{name}." for name in ("document", "i18n", "kubernetes", "model", "schema", "text"))
_ENTRY = "imported"
if TYPE_CHECKING:
    from apiglot.workspace.state import ProjectState


class _RecordReader(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        if module.startswith(_RECORD_PACKAGES):
            import_module(module)  # With lazy imports, nothing may have loaded it yet.
        found = getattr(sys.modules.get(module), name, None)
        is_record = isinstance(found, type) and issubclass(found, Record)
        if found is None or not (is_record or (module, name) in _OTHER_NAMES):
            raise pickle.UnpicklingError(name)
        return found


def pickle_record(record: Record) -> bytes:
    """Return a record as bytes, or no bytes if it is nested too deeply."""
    try:
        return pickle.dumps(record)
    except RecursionError:
        return b""


def unpickle_record[AnyRecordT: Record](data: bytes, kind: type[AnyRecordT]) -> AnyRecordT | None:
    """Return the record that `pickle_record` wrote, or None if the data is unusable."""
    try:
        record = _RecordReader(io.BytesIO(data)).load()
    except pickle.UnpicklingError, EOFError, ImportError:
        return None
    return record if isinstance(record, kind) else None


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


class _ParsedModel(Record, frozen=True, kw_only=True):
    imported: Api
    api: Api
    visible: Visible
    outline: Outline
    messages: tuple[Message, ...]


def dump_parsed_model(project: ProjectState) -> bytes:
    """Return a project's model, outline and messages.

    Raises:
        ModelError: The model is invalid.
    """
    parsed = _ParsedModel(
        imported=project.imported,
        api=project.api,
        visible=project.visible,
        outline=project.outline,
        messages=project.languages.api_messages,
    )
    return pickle_record(parsed)


def restore_parsed_model(project: ProjectState, data: bytes) -> None:
    """Give a project the result of `dump_parsed_model` for the same model and settings. Unusable data is ignored."""
    parsed = unpickle_record(data, _ParsedModel)
    if parsed is None:
        return
    project.imported = parsed.imported
    project.api = parsed.api
    project.visible = parsed.visible
    project.outline = parsed.outline
    project.languages.api_messages = parsed.messages
