"""Pair the inline alternatives of two models, whose names can change although the API does not.

The importer names a `oneOf` or `anyOf` branch after its title, or by position, as in `Payment.option2`. Without
pairing, a new title would count as a change, and inserting or moving a branch would compare unrelated schemas.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from itertools import chain, count, product
from typing import Any

from msgspec import Struct
from msgspec.structs import asdict

from apiglot.changes.rest.media_types import find_inline_renames
from apiglot.model.api import Api, Definition
from apiglot.model.types import Array, Map, OneOf, Ref, Type

_NUMBERED = re.compile(r"(?P<owner>.+)\.option\d+")

_Alternatives = dict[str, set[object]]
"""The features that tell the alternatives of one owner apart, by the name of each alternative."""


def align_alternatives(base: Api, revision: Api) -> Api:
    """Return the base with its alternatives and inline payloads renumbered after their counterparts in the revision."""
    if renames := find_inline_renames(base, revision):
        # `_rename` takes the first prefix that matches, so the longest must come first.
        base = _rename(base, {name: renames[name] for name in sorted(renames, key=len, reverse=True)})
    # An alternative inside another one is found once the outer one has its new name.
    while renames := find_retitled(base, revision):
        base = _rename(base, renames)
    old, new = _group_alternatives(base), _group_alternatives(revision)
    # Outer owners sort first. Renaming their alternatives also renames the nested owners, so `old` is rebuilt.
    for owner in sorted(new):
        if renames := _renumber(owner, old[owner], new[owner]):
            base = _rename(base, renames)
            old = _group_alternatives(base)
    return base


def _group_alternatives(api: Api) -> defaultdict[str, _Alternatives]:
    """Return the numbered alternatives of a model by their owner."""
    groups: defaultdict[str, _Alternatives] = defaultdict(dict)
    for definition in api.definitions():
        if match := _NUMBERED.fullmatch(definition.name):
            groups[match["owner"]][definition.name] = _collect_features(definition)
    return groups


def _collect_features(definition: Definition) -> set[object]:
    features: set[object] = {definition.type, definition.pattern, *definition.enum}
    for field in definition.fields:
        features.add(("field", field.name))
        features.update(("enum", field.name, value) for value in field.enum)
    return features


def _renumber(owner: str, old: _Alternatives, new: _Alternatives) -> dict[str, str]:
    """Return the new names of one owner's alternatives, by greedy matching.

    The pair with the fewest differing features goes first. In a tie, an alternative keeps its number.
    """
    if old == new:
        return {}
    ranked_pairs = []
    for before, after in product(old, new):
        differences = len(old[before] ^ new[after])
        is_renumbered = before != after
        ranked_pairs.append((differences, is_renumbered, before, after))

    names: dict[str, str] = {}
    for _, _, before, after in sorted(ranked_pairs):
        if before not in names and after not in names.values():
            names[before] = after
    # An alternative without a partner needs a name that no matched one has taken.
    candidates = chain(sorted(old), (f"{owner}.option{number}" for number in count(1)))
    for before in sorted(old.keys() - names.keys()):
        names[before] = next(name for name in candidates if name not in names.values())
    return {before: after for before, after in names.items() if before != after}


def _rename(value: Any, renames: dict[str, str]) -> Any:
    """Rename definitions, those nested in them and all references to them, anywhere in a record."""

    def convert(name: str) -> str:
        for old, new in renames.items():
            if name == old or name.startswith(f"{old}."):
                return new + name.removeprefix(old)
        return name

    match value:
        case Ref(name):
            return Ref(convert(name))
        case OneOf(options):
            return OneOf(_rename(options, renames))
        case Array(inner) | Map(inner):
            return type(value)(_rename(inner, renames))
        case tuple():
            return tuple(_rename(member, renames) for member in value)
        case Struct():
            attributes = {key: _rename(member, renames) for key, member in asdict(value).items()}
            if isinstance(value, Definition):
                attributes["name"] = convert(value.name)
            return type(value)(**attributes)
    return value


def find_retitled(base: Api, revision: Api) -> dict[str, str]:
    """Map the old name of each alternative to its new one, if it has the same position and the same fields."""
    old = {definition.name: definition for definition in base.definitions()}
    new = {definition.name: definition for definition in revision.definitions()}
    removed = old.keys() - new.keys()
    added = new.keys() - old.keys()
    if not removed or not added:
        return {}

    successors = _index_alternatives(revision)
    renames = {}
    for position, name in _index_alternatives(base).items():
        successor = successors.get(position, "")
        if name not in removed or successor not in added:
            continue
        is_inline = bool(old[name].heading and new[successor].heading)
        if is_inline and _summarize_shape(old[name]) == _summarize_shape(new[successor]):
            renames[name] = successor
    return renames


def _summarize_shape(definition: Definition) -> object:
    return definition.enum, [(field.name, field.enum) for field in definition.fields]


def _index_alternatives(api: Api) -> dict[tuple[str, int], str]:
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
        for index, name in _iter_alternatives(type_):
            owner, _, _ = name.rpartition(".")
            options[owner, index] = name
    return options


def _iter_alternatives(type_: Type | None, index: int | None = None) -> Iterator[tuple[int, str]]:
    """Yield the position and the name of each alternative in a type. `index` is the type's own position in a choice."""
    match type_:
        case OneOf(options):
            for position, option in enumerate(options):
                yield from _iter_alternatives(option, position)
        case Array(inner) | Map(inner):
            yield from _iter_alternatives(inner, index)
        case Ref(name) if index is not None:
            yield index, name
