"""The inputs and the result of looking up a name."""

from collections.abc import Collection
from typing import NamedTuple

from apiglot.commands.checking.model.names.field_index import FieldIndex
from apiglot.commands.checking.model.written_files import WrittenFile
from apiglot.model.api import Body, Keywords, Operation, Response
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.suggestions import find_near_match, find_similar_name
from apiglot.model.types import Type
from apiglot.workspace.state import ProjectState

Fault = tuple[EntryPath, str]
"""The path of a name below its key, and a message."""


class Context(NamedTuple):
    """The file that is being checked, and the model in which its names are looked up."""

    project: ProjectState
    fields: FieldIndex
    file: WrittenFile
    tags: Collection[str]
    """The declared tags, if the file has REST operations."""


class Schema(NamedTuple):
    """The keys of a type, field, parameter, body or list item, with the type that they describe."""

    keywords: Keywords
    type: Type


class Payload(NamedTuple):
    """The body or a response of a REST operation."""

    record: Body | Response
    operation: Operation


def advise(name: str, known: Collection[str], otherwise: str) -> str:
    """Return the end of a message: the most similar of the known names, or else some other advice."""
    similar = find_near_match(name, known) or find_similar_name(name, known)
    return f"; did you mean {similar}?" if similar else f"; {otherwise}"
