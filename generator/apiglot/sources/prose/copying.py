"""Copy a file of a source with the changes that withholding.py has recorded."""

from collections.abc import Mapping
from functools import reduce
from operator import getitem
from typing import Any, NamedTuple

from msgspec import UNSET

from apiglot.errors import SourceError
from apiglot.sources.prose.files import Pointer
from apiglot.sources.prose.places import REF, SourceNode


class Inlined(NamedTuple):
    """A change that replaces a reference with its target, because the copy does not have that in its old place."""

    target: SourceNode
    is_possible: bool


def apply_changes(value: Any, changes: Mapping[Pointer, Any], pointer: Pointer = ()) -> Any:
    """Return a copy of `value` with one file's `InternalParts.changes` applied. `pointer` is its place in that file.

    Raises:
        SourceError: A reference cannot be replaced with its target.
    """
    whole_file = None if pointer else value  # Unlike a node, it has the translations.

    def copy(value: Any, pointer: Pointer, inlining: tuple[Pointer, ...]) -> Any:
        inlined = {}
        if isinstance(change := changes.get(pointer), Inlined):
            target = change.target
            if not change.is_possible or pointer in inlining:
                ref = value[REF] if isinstance(value, dict) else value
                problem = f"the export would lack the target of {ref!r}, because unpublished parts are left out"
                raise SourceError(f"{problem}; move it to `components`", where=target.file.document.name)
            stated = reduce(getitem, target.pointer, whole_file or target.file.values)
            inlined = copy(stated, target.pointer, (*inlining, pointer))
            if not isinstance(inlined, dict):
                return inlined
            value = {key: sibling for key, sibling in value.items() if key != REF}
        elif pointer in changes:
            return change
        if isinstance(value, dict):
            members = {key: copy(inner, (*pointer, key), inlining) for key, inner in value.items()}
            return {key: inner for key, inner in (inlined | members).items() if inner is not UNSET}
        if isinstance(value, list):
            items = (copy(inner, (*pointer, index), inlining) for index, inner in enumerate(value))
            return [item for item in items if item is not UNSET]
        return value

    return copy(value, pointer, ())
