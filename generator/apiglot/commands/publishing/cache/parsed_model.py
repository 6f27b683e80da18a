"""Serialize what a project derives from its model alone. Loading it takes a tenth of the time of deriving it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from apiglot.commands.publishing.cache.record_pickles import pickle_record, unpickle_record
from apiglot.document.nodes import Outline
from apiglot.i18n.extraction.messages import Message
from apiglot.model.api import Api
from apiglot.model.views.hiding import Visible
from apiglot.record import Record

if TYPE_CHECKING:
    from apiglot.workspace.state import ProjectState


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
    project.imported, project.api, project.visible = parsed.imported, parsed.api, parsed.visible
    project.outline, project.languages.api_messages = parsed.outline, parsed.messages
