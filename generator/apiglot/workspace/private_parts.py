"""Find the private parts of a model: those that its full form has, and its published form lacks, for whatever reason.

A part is named as in a recorded change: `Oven.spec.pin`, `GET /ovens query limit` or `bakery/v1 Oven`. A public part
can have private items, each a key with a text, such as `("enum", '"steam"')` or `("categories", "staff")`.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import accumulate
from typing import Any

from msgspec.structs import replace

from apiglot.model.api import Api, Source
from apiglot.model.overlays.outdated import PatchedKey, iter_patched_keys
from apiglot.model.overlays.overlay import Content, Overlay, split_model
from apiglot.model.overlays.patches import to_data
from apiglot.model.types import Json, Type, iter_references
from apiglot.model.views.idioms import resolve_idioms
from apiglot.model.views.nested_objects import collect_all_field_names
from apiglot.model.views.patched_parts import follow_patches
from apiglot.record import Record

Item = tuple[str, str]
SOURCES = "api.yaml"
"""The part that has the servers and security schemes of all sources."""
VALUE_KEYS = ("enum", "default", "example", "value")
"""The keys whose items are JSON values."""
STEP = re.compile(r"(?=[ .\[])")
"""Splits `GET /plots query filter.size` where the name of a part can end."""
_NAME_KEYS = ("name", "url", "scheme", "rule", "message")
"""The keys that name an item of a list, such as a column, a server, a credential or a validation rule."""
_LISTED_PARTS = {"parameters": ("query", "header", "path", "cookie"), "responses": ("response",)}
"""The lists of an operation whose items are parts of their own, with the words that start their names."""


class PrivateParts:
    """A container of the private names. `is_hidden` can also match a part that the model no longer has."""

    def __init__(self, model: Api, published: Api, is_hidden: Callable[[str], bool] = lambda _: False) -> None:
        self.model, self.published, self.is_hidden = model, published, is_hidden
        self.definitions = {definition.name: definition for definition in model.definitions()}
        self.full, self.shown = _index_parts(model), _index_parts(published)
        self.public = set(self.shown)
        """Also has the public parts of other releases."""
        self.removed = self.full.keys() - self.public
        self.items: defaultdict[str, set[Item]] = defaultdict(set)
        """The private items of each public part."""
        for name in self.full.keys() & self.public:
            if self.full[name] != self.shown[name]:
                self.items[name] = collect_items(self.full[name]) - collect_items(self.shown[name])

    def __contains__(self, name: object) -> bool:
        return name in self.removed or self.is_hidden(str(name))

    def covers(self, name: str) -> bool:
        """Return whether a type or field is private, or is gone from a private one."""
        names = [name] if name in self.shown else accumulate(name.split("."), "{}.{}".format)
        return any(prefix in self for prefix in names)

    def add_overlays(self, overlays: Sequence[Overlay], documents: Sequence[Api] = ()) -> None:
        """Add the parts that a patch names though the source has dropped them, and those of other releases of it."""
        self.removed.update(name for overlay in overlays for name in _iter_null_entries(overlay.file.patch))
        for document in documents:
            self._add_document(document, overlays)

    def _add_document(self, document: Api, overlays: Sequence[Overlay]) -> None:
        """Add the parts that only another release of the source has, and that the patches would leave out.

        Once the source drops "steam", `enum: [bake]` omits nothing, but an old document still has that value.
        """
        parts = _index_parts(document)
        for name, patched in _iter_limited_lists(self.model, overlays):
            key = "enum" if patched.key == "type" else patched.key  # A `oneOf` of constants.
            listed = set(_iter_items(patched.value, key)) if isinstance(patched.value, list) else set()
            if words := _LISTED_PARTS.get(key):
                starts = tuple(f"{name} {word} " for word in words)
                kept = {
                    str(entry["code"] if isinstance(entry, dict) else entry).lower() for entry in patched.value or ()
                }
                gone = (part for part in parts.keys() - self.shown.keys() if part.startswith(starts))
                self.removed.update(part for part in gone if part.removeprefix(name).split()[1].lower() not in kept)
                continue
            stated = [data[key] for data in map(to_data, parts.get(name, ())) if key in data]
            items = {item for value in stated for item in _iter_items(value, key)}
            self.items[name] |= items - listed - collect_items(self.shown.get(name, ()))
        self.public |= {name for name in parts if self.removed.isdisjoint(accumulate(STEP.split(name)))}
        operations = []
        for operation in document.standalone_operations:
            if (request := operation.request) in self.public:
                responses = (each for each in operation.responses if f"{request} response {each.code}" in self.public)
                operations.append(replace(operation, responses=tuple(responses)))
        # The inline types of an operation or a response are named after it.
        pruned = follow_patches(document, replace(document, standalone_operations=tuple(operations)))
        self.removed |= {type_.name for type_ in document.definitions()} - {
            type_.name for type_ in pruned.definitions()
        }


def fold_header(name: str) -> str:
    """Return the name of a part with its header in lowercase, since the case of a header means nothing."""
    owner, word, header = name.partition(" header ")
    return owner + word + header.lower()


def collect_items(records: Iterable[Record]) -> set[Item]:
    """Return the values of a part, the members of its lists, and the types that it refers to."""
    items: set[Item] = set()
    for record in records:
        items.update(_iter_items(to_data(record)))
        if isinstance(type_ := getattr(record, "type", None), Type):
            items.update(("type", name) for name in iter_references(type_))
    return items


def _iter_items(data: Any, key: str = "") -> Iterator[Item]:
    if key in (*VALUE_KEYS, "other_rules"):
        values = data if key in ("enum", "other_rules") else [data]
        yield from ((key, Json(value).text) for value in values)
    elif isinstance(data, dict):
        for inner, member in data.items():
            if inner in (*VALUE_KEYS, *_NAME_KEYS) or isinstance(member, dict | list | tuple):
                yield from _iter_items(member, inner)
    elif isinstance(data, list | tuple):
        for member in data:
            yield from _iter_items(member, key)
    else:
        yield key, str(data)


def _index_parts(api: Api) -> dict[str, tuple[Record, ...]]:
    """Return the records of each part by its name."""
    api = resolve_idioms(api, moves_enums=False)  # As for the diff, a `oneOf` of constants is an `enum`.
    parts: dict[str, tuple[Record, ...]] = {fold_header(name): (part,) for name, part in _iter_request_parts(api)}
    parts[SOURCES] = tuple(
        Source(name="", format=source.format, servers=source.servers, security_schemes=source.security_schemes)
        for source in api.sources
    )
    parts |= {f"tag {tag.name}": () for source in api.sources for tag in source.tags}
    for kind in api.resources:
        parts[str(kind.gvk)] = (replace(kind, definitions=(), operations=()),)
        parts[f"group {kind.group}"] = parts[f"kind {kind.group} {kind.kind}"] = ()
    definitions = {definition.name: definition for definition in api.definitions()}
    for name, definition in definitions.items():
        parts |= {f"{name}.{field}": () for field in collect_all_field_names(definition, definitions)}
        parts |= {f"{name}.{field.name}": (field,) for field in definition.fields}
    for name, definition in definitions.items():  # An inline type has the name of its field.
        parts[name] = (*parts.get(name, ()), replace(definition, fields=()))
    return parts


def _iter_request_parts(api: Api) -> Iterator[tuple[str, Record]]:
    """Yield the operations, and their parameters, bodies, responses and headers."""
    parameters = {parameter.key: parameter for parameter in api.parameters}
    for operation in api.operations():
        yield operation.request, replace(operation, parameters=(), body=None, responses=())
        for parameter in map(parameters.__getitem__, operation.parameters):
            yield f"{operation.request} {parameter.location} {parameter.name}", parameter
        if operation.body:
            yield f"{operation.request} body", operation.body
        for response in operation.responses:
            name = f"{operation.request} response {response.code}"
            yield name, replace(response, headers=())
            yield from ((f"{name} header {header.name}", header) for header in response.headers)


def _iter_limited_lists(imported: Api, overlays: Iterable[Overlay]) -> Iterator[tuple[str, PatchedKey]]:
    """Yield the name of each part in which a patch may omit items, with the patched key."""
    contents = split_model(imported)
    for overlay in overlays:
        content = contents[overlay.page]
        for patched in iter_patched_keys(overlay.file.patch, to_data(content)):
            if patched.may_omit_items(overlay.file.based_on.get(patched.pointer, Json(patched.stated)).value):
                yield from ((name, patched) for name in _name_owners(patched, content, imported))


def _name_owners(patched: PatchedKey, content: Content, api: Api) -> list[str]:
    """Return the names of the parts that have a patched key."""
    match patched.location:
        case ("sources", _):
            return [SOURCES]
        case ("parameters", key):
            return [fold_header(name) for name, part in _iter_request_parts(api) if getattr(part, "key", "") == key]
    return [".".join(patched.location[1::2]) or str(getattr(content, "gvk", ""))]


def _iter_null_entries(patch: Mapping[str, Any]) -> Iterator[str]:
    """Yield the full name of each type, field and operation that a patch removes."""
    for section in ("definitions", "operations"):
        for name, changes in (patch.get(section) or {}).items():
            if changes is None:
                yield name
            else:
                yield from (f"{name}.{key}" for key, field in (changes.get("fields") or {}).items() if field is None)
