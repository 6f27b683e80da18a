"""Keep the harvested message contexts at their texts when an import gives those other paths.

A path has the `operationId`, the name of a type, or the position of a server, an example or an alternative. If it
stayed as it is, a translation would be lost, or be shown for whatever now has that path.

For example, two servers have the same description but different translations. If the source inserts a server before
them, each context moves to the next position. The "owner" of a path is its type or operation.
"""

from collections.abc import Hashable, Iterator, Mapping
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.i18n.extraction.contexts import format_harvested_contexts
from apiglot.i18n.extraction.texts import TextPath, iter_descriptions, iter_parameter_uses
from apiglot.model.api import Api, Definition, Operation
from apiglot.model.overlays.overlay import HARVESTED_CONTEXTS
from apiglot.model.types import Array, Map, OneOf, Ref, Scalar, Type
from apiglot.workspace.state import ProjectState


class _StableKey(NamedTuple):
    """Identifies a text in a list, whatever its position is."""

    path: TextPath
    """The text's path without that position."""
    identity: tuple[str, ...]
    """The names of its item, such as the URL of a server."""


def follow_moved_texts(project: ProjectState, imported: Api) -> dict[str, str]:
    """Return the file of harvested contexts for a new model, by its path in the model folder, if it must change."""
    if not project.contexts.harvested or imported == project.imported:
        return {}
    old, new = project.complete(project.imported), project.complete(imported)
    successors = _OwnerPairing(old, new).successors
    successor_names = set(successors.values())
    old_keys = {path: key for key, path in _index_numbered_texts(old).items()}
    new_paths = _index_numbered_texts(new)

    def follow(path: TextPath) -> TextPath | None:
        # The old owner has no successor, and its name now belongs to another one.
        if path.owner in successor_names and path.owner not in successors:
            return None
        owner = successors.get(path.owner, path.owner)
        if path not in old_keys:
            return replace(path, owner=owner)
        key = old_keys[path]
        return new_paths.get(_StableKey(replace(key.path, owner=owner), key.identity))

    contexts = project.contexts.change_paths(follow)
    if contexts is project.contexts:  # No path has changed.
        return {}
    return {HARVESTED_CONTEXTS: format_harvested_contexts(contexts, project.model_texts[HARVESTED_CONTEXTS])}


def _index_numbered_texts(api: Api) -> dict[_StableKey, TextPath]:
    """Return the paths that contain a position in a list."""
    texts = [(described, described.path) for described in iter_descriptions(api)]
    paths: dict[_StableKey, TextPath] = {}
    for described, path in (*texts, *iter_parameter_uses(api)):
        is_named_list_item = any(described.identity)
        if is_named_list_item:
            # The first of several namesakes stands for the name; the others keep their positions.
            paths.setdefault(_StableKey(_drop_number(path), described.identity), path)
    return paths


def _drop_number(path: TextPath) -> TextPath:
    """Remove the last number from the dotted part of a path."""
    steps = path.part.split(".")
    last = max(index for index, step in enumerate(steps) if step.isdecimal())
    return replace(path, part=".".join(steps[:last] + steps[last + 1 :]))


class _OwnerPairing:
    """Pairs the operations and types of two models. A renamed type is recognized by the field or body that has it.

    Attributes:
        successors: The new `TextPath.owner` of each old one that has a certain counterpart.
    """

    def __init__(self, old: Api, new: Api) -> None:
        self._old = {definition.name: definition for definition in old.definitions()}
        self._new = {definition.name: definition for definition in new.definitions()}
        self.successors: dict[str, str] = {}

        # Start from the named types. An inline type is named after its position.
        waiting: list[tuple[Type | None, Type | None]] = [
            (Ref(name), Ref(name)) for name, definition in self._old.items() if not _is_inline(definition)
        ]
        for before, after in _pair_operations(old, new):
            self.successors[f"operations/{before.id}"] = f"operations/{after.id}"
            waiting += _pair_payloads(before, after)
        # A breadth-first walk through both models at once: the list grows while it is read.
        for pair in waiting:
            waiting += self._pair_parts(*pair)

    def _pair_parts(self, old: Type | None, new: Type | None) -> Iterator[tuple[Type, Type]]:
        """Record two types as counterparts, and yield the pairs of types in them."""
        match old, new:
            case (Array(before), Array(after)) | (Map(before), Map(after)):
                yield before, after
            case OneOf(options), OneOf(others):
                yield from self._pair_options(options, others)
            case Ref(name), Ref(other) if self._is_successor(name, other):
                self.successors[name] = other
                yield self._old[name].type, self._new[other].type
                types = {field.name: field.type for field in self._new[other].fields}
                yield from ((field.type, types[field.name]) for field in self._old[name].fields if field.name in types)

    def _is_successor(self, old_name: str, new_name: str) -> bool:
        if old_name not in self._old or new_name not in self._new or old_name in self.successors:
            return False
        if old_name == new_name:
            return True
        is_inline = _is_inline(self._old[old_name]) and _is_inline(self._new[new_name])
        is_renamed = old_name not in self._new and new_name not in self._old
        return (is_inline or is_renamed) and new_name not in self.successors.values()

    def _pair_options(self, old: tuple[Type, ...], new: tuple[Type, ...]) -> Iterator[tuple[Type, Type]]:
        """Pair the alternatives that have the same shape, and then the only one that was edited."""
        unmatched = list(new)
        shapes = [_describe_shape(option, self._new) for option in new]
        edited = []
        for option in old:
            shape = _describe_shape(option, self._old)
            if shape in shapes:
                index = shapes.index(shape)
                del shapes[index]
                yield option, unmatched.pop(index)
            else:
                edited.append(option)
        if len(edited) == len(unmatched) == 1:
            yield edited[0], unmatched[0]


def _is_inline(definition: Definition) -> bool:
    return bool(definition.heading)


def _describe_shape(option: Type, definitions: Mapping[str, Definition]) -> Hashable:
    """Return what tells an alternative from the others, wherever it is in the list."""
    definition = definitions.get(option.name) if isinstance(option, Ref) else None
    if definition is None or not _is_inline(definition):
        return str(option)
    fields = []
    for field in definition.fields:
        # The name of any other type may depend on the position.
        scalar_type = str(field.type) if isinstance(field.type, Scalar) else None
        fields.append((field.name, field.enum, scalar_type))
    return str(definition.title), definition.enum, frozenset(fields)


def _pair_operations(old: Api, new: Api) -> Iterator[tuple[Operation, Operation]]:
    """Pair the operations that have the same `operationId`, or else the same method and path."""
    old_ids = {operation.id for operation in old.operations()}
    by_id = {operation.id: operation for operation in new.operations()}
    with_new_id = [operation for operation in new.operations() if operation.id not in old_ids]
    renamed = {(operation.source, operation.request): operation for operation in with_new_id}
    for operation in old.operations():
        if successor := by_id.get(operation.id) or renamed.get((operation.source, operation.request)):
            yield operation, successor


def _pair_payloads(old: Operation, new: Operation) -> Iterator[tuple[Type | None, Type | None]]:
    if old.body and new.body:
        yield old.body.type, new.body.type
    types = {response.code: response.type for response in new.responses}
    yield from ((response.type, types.get(response.code)) for response in old.responses)
