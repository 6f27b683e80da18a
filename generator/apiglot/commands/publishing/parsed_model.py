"""Serialize what a project derives from its model alone. Loading it takes a tenth of the time of deriving it.

The format is pickle, because it keeps the classes of nodes and shares their repeated parts. The reader admits only
records, so the data cannot run code.
"""

from __future__ import annotations

import io
import pickle
import sys
from typing import TYPE_CHECKING, Any

from apiglot.document.nodes import Outline
from apiglot.i18n.messages import Message
from apiglot.model.api import Api
from apiglot.model.hiding import Visible
from apiglot.record import Record

if TYPE_CHECKING:
    from apiglot.workspace.state import ProjectState

_OTHER_NAMES = frozenset(
    {
        ("apiglot.i18n.texts", "Path"),
        ("apiglot.model.types", "Json"),
        ("apiglot.model.types", "parse_type"),
        ("msgspec._core", "UNSET"),
        ("msgspec._utils", "rebuild"),
    }
)
"""What the records contain besides records, and what msgspec builds them with."""


class _ParsedModel(Record, frozen=True, kw_only=True):
    imported: Api
    api: Api
    visible: Visible
    outline: Outline
    messages: tuple[Message, ...]


class _RecordReader(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        found = getattr(sys.modules.get(module), name, None)
        is_record = isinstance(found, type) and issubclass(found, Record)
        if found is None or not (is_record or (module, name) in _OTHER_NAMES):
            raise pickle.UnpicklingError(name)
        return found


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
    try:
        return pickle.dumps(parsed)
    except RecursionError:
        return b""


def restore_parsed_model(project: ProjectState, data: bytes) -> None:
    """Give a project the result of `dump_parsed_model` for the same model and settings. Unusable data is ignored."""
    try:
        parsed: _ParsedModel = _RecordReader(io.BytesIO(data)).load()
    except (pickle.UnpicklingError, EOFError):
        return
    project.imported, project.api, project.visible = parsed.imported, parsed.api, parsed.visible
    project.outline, project.languages.api_messages = parsed.outline, parsed.messages
