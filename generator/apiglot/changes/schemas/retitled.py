"""Recognize inline alternatives whose title changed.

The importer names a `oneOf` or `anyOf` branch after its title. A title is prose, so a new one is no change of the API.
"""

from __future__ import annotations

from collections.abc import Iterator

from apiglot.model.api import Api, Definition
from apiglot.model.types import Array, Map, OneOf, Ref, Type


def find_retitled(base: Api, revision: Api) -> dict[str, str]:
    """Map the old name of each alternative to its new one, if it has the same position and the same fields."""
    old, new = ({definition.name: definition for definition in api.definitions()} for api in (base, revision))
    if old.keys() <= new.keys() or new.keys() <= old.keys():
        return {}

    successors = _index_options(revision)
    renames = {}
    for position, name in _index_options(base).items():
        successor = successors.get(position, "")
        if name not in old or name in new or successor not in new or successor in old:
            continue
        is_inline = bool(old[name].heading and new[successor].heading)
        if is_inline and _outline(old[name]) == _outline(new[successor]):
            renames[name] = successor
    return renames


def _outline(definition: Definition) -> object:
    return definition.enum, [(field.name, field.enum) for field in definition.fields]


def _index_options(api: Api) -> dict[tuple[str, int], str]:
    """Return the name of each alternative by its owner and its position."""
    types: list[Type | None] = [parameter.type for parameter in api.parameters]
    for definition in api.definitions():
        types += [definition.type, *(field.type for field in definition.documented_fields)]
    for operation in api.operations():
        for payload in (operation.body, *operation.responses):
            if payload:
                types += [payload.type, *(media.type for media in payload.content)]

    options = {}
    for type_ in types:
        for index, name in _iter_options(type_):
            options[name.rpartition(".")[0], index] = name
    return options


def _iter_options(type_: Type | None, index: int | None = None) -> Iterator[tuple[int, str]]:
    match type_:
        case OneOf(options):
            for position, option in enumerate(options):
                yield from _iter_options(option, position)
        case Array(inner) | Map(inner):
            yield from _iter_options(inner, index)
        case Ref(name) if index is not None:
            yield index, name
