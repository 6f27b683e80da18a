"""Keep the unquoted values of a string as they were typed: `NO`, `01001`, `2.10`.

YAML reads those as false, 1001 and 2.1. Only the `type` of an example, default or enum tells that they are texts.
The reader of a file restores them if that file has the type, and whatever follows references restores the others.
A value that prints as it was typed, such as `5`, keeps its YAML type unless a neighbour changes, so the model files
that an import wrote always read the same.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import reduce
from operator import getitem
from typing import Any, NamedTuple

from yaml.representer import SafeRepresenter

VALUE_KEYS = frozenset({"const", "default", "enum", "example", "examples", "x-example", "values", "minimum", "maximum"})
OCTAL = re.compile(r"0(?<![\w.]0)0*[1-7][0-7]+\b")  # 0644, but not 07, which is 7 either way
OwnerTypes = Mapping[tuple[str, ...], str]
"""The types that a file does not state itself, by path: `{("examples", "Address.zip"): "string"}` in an overlay."""
Follow = Callable[[str, Any], tuple[Any, Any] | None]
"""Takes a `$ref` and its file, and returns the target and its file. The caller chooses what stands for a file."""
Path = tuple[Any, ...]
_MAX_HOPS = 8


class PlainScalar(NamedTuple):
    """An unquoted number or boolean."""

    path: Path
    value: int | float
    text: str
    line: int

    @property
    def is_respelled(self) -> bool:
        """Whether its value would be written in another way."""
        if self.text == str(self.value).lower():
            return False
        return bool(self.text != SafeRepresenter().represent_data(self.value).value)


class TypedScalar(NamedTuple):
    """A scalar in one of its uses."""

    scalar: PlainScalar
    holder: Any
    """The mapping or list that has it."""
    file: Any = None
    type: str = ""
    is_restored: bool = False
    """Whether its text must take the place of its value."""


class Spellings:
    """The unquoted scalars of one or several files, and the search for their types."""

    def __init__(self, follow: Follow, types: OwnerTypes | None = None) -> None:
        self._follow = follow
        self._types = types or {}
        self._scalars: dict[tuple[int, Any], TypedScalar] = {}
        """By the identity of the mapping or list that holds each, which all aliases and references share."""

    def add(self, document: Any, scalars: Iterable[PlainScalar]) -> None:
        """Take the scalars that were read with a document."""
        for scalar in scalars:
            holder = reduce(getitem, scalar.path[:-1], document)
            self._scalars[id(holder), scalar.path[-1]] = TypedScalar(scalar, holder)

    def find_types(self, document: Any, file: Any = None) -> Iterator[TypedScalar]:
        """Yield the scalars of a document and of the examples that it refers to, once for each use."""
        uses = [(use, self._find_owner(document, file, path)) for path, use in self._iter_scalars(document, file)]
        # In `enum: [09, 10]`, both values must become strings.
        changed = {owner for use, (owner, type_) in uses if type_ == "string" and use.scalar.is_respelled}
        for use, (owner, type_) in uses:
            yield use._replace(type=type_, is_restored=type_ == "string" and owner in changed)

    def restore_strings(self, document: Any, file: Any = None) -> list[TypedScalar]:
        """Put the texts of strings into a document and its examples, and return the other scalars."""
        uses = list(self.find_types(document, file))
        for use in uses:
            if use.is_restored:
                use.holder[use.scalar.path[-1]] = use.scalar.text
        return [use for use in uses if not use.is_restored]

    def _iter_scalars(self, document: Any, start: Any) -> Iterator[tuple[Path, TypedScalar]]:
        """Yield each scalar with the path that it would have if examples stood in place of their references."""
        pending: list[tuple[Path, Any, Any, int]] = [((), document, start, 0)]
        for path, holder, file, hops in pending:  # The loop also visits the values that it appends.
            is_followed = hops < _MAX_HOPS and _is_example_reference(path, holder)
            if is_followed and (target := self._follow(holder["$ref"], file)):
                pending.append((path, *target, hops + 1))
            if isinstance(holder, dict | list):
                for key, value in holder.items() if isinstance(holder, dict) else enumerate(holder):
                    if isinstance(value, dict | list):
                        pending.append(((*path, key), value, file, hops))
                    elif use := self._scalars.get((id(holder), key)):
                        yield (*path, key), use._replace(file=file)

    def _find_owner(self, document: Any, file: Any, path: Path) -> tuple[Path, str]:
        """Return the path of the schema, field or parameter that a value belongs to, and the value's type or ""."""
        for index, key in enumerate(path):
            owner, below = path[:index], path[index + 1 :]
            if key not in VALUE_KEYS or _is_name(path[: index + 1]):
                continue
            if owner[-4::2] == ("servers", "variables"):
                return owner, "string"  # A server variable has no `type`, and is always a string.
            while owner and owner[-1] in ("items", "schema", "badges") and not _is_name(owner):
                owner = owner[:-1]
            if key in ("examples", "values"):  # The value is at `0`, `application/json`, `0/value` or `first/value`.
                below = below[2:] if below[1:2] in (("value",), ("dataValue",)) else below[1:]
            if index == 0 and path[:2] in self._types:  # In an overlay's `examples`, the owner follows the key.
                owner = path[:2]
            schema = {"type": self._types[owner]} if owner in self._types else _descend(document, owner)
            layers = self._list_layers([(schema, file)])
            for name in (step for step in below if isinstance(step, str)):
                layers = self._list_layers((_get_property(layer, name), where) for layer, where in layers)
            if len(scalar_types := _list_types(layer for layer, _ in layers)) == 1:
                return owner, "number" if key in ("minimum", "maximum") else scalar_types.pop()
        return (), ""

    def _list_layers(self, schemas: Iterable[tuple[Any, Any]]) -> list[tuple[dict[str, Any], Any]]:
        """Return some schemas with their files, and those that they combine, refer to or have as items."""
        layers: dict[int, tuple[dict[str, Any], Any]] = {}
        pending = list(schemas)
        for schema, file in pending:  # The loop also visits the schemas that it appends.
            if isinstance(schema, dict) and id(schema) not in layers:
                layers[id(schema)] = schema, file
                pending += [(schema.get("schema"), file), (schema.get("items"), file)]
                for key in ("allOf", "anyOf", "oneOf"):
                    with suppress(LookupError, TypeError):  # The importer reports what is malformed.
                        pending += [(member, file) for member in schema[key]]
                if isinstance(schema.get("$ref"), str):
                    # An unread target may be a number, as in `oneOf: [{$ref: price.yaml}, {type: string}]`.
                    unread = {"type": schema.get("type", ["string", "number"])}
                    pending.append(self._follow(schema["$ref"], file) or (unread, file))
        return list(layers.values())


def restore_in_file(document: Any, scalars: list[PlainScalar], types: OwnerTypes) -> Iterator[tuple[PlainScalar, str]]:
    """Restore the strings whose type is in the same file. Yield each other scalar that may be octal, and advice."""
    if not any(scalar.is_respelled for scalar in scalars):
        return

    def follow(ref: str, file: Any) -> tuple[Any, Any] | None:
        return (_descend(document, ref.split("/")[1:]), file) if ref.startswith("#/") else None

    spellings = Spellings(follow, types)
    spellings.add(document, scalars)
    for use in sorted(spellings.restore_strings(document), key=lambda use: use.scalar.line):
        scalar = use.scalar
        if OCTAL.fullmatch(scalar.text.lstrip("+-")):
            as_text = "" if use.type else ", or put a text in quotes"
            yield scalar, f"write {int(scalar.text, 8)} if it is octal, or else {scalar.value}{as_text}"


def _descend(document: Any, path: Iterable[Any]) -> Any:
    """Return the value at a path, or None."""
    with suppress(LookupError, TypeError):
        return reduce(getitem, path, document)
    return None


def _is_example_reference(path: Path, value: Any) -> bool:
    """Return whether a value refers to an Example object or to data, and not to a schema or a response."""
    if not isinstance(value, dict) or not isinstance(value.get("$ref"), str):
        return False
    for index, key in enumerate(path):
        if key in ("example", "examples", "enum") and not _is_name(path[: index + 1]):
            below = path[index + 1 :]
            # Further inside the data, `$ref` is an ordinary key.
            return not below or (key == "examples" and below[1:] in ((), ("value",), ("dataValue",)))
    return False


def _is_name(path: Path) -> bool:
    """Return whether the last key is no keyword, but the name of a field: `properties/default`."""
    return path[-2:-1] in (("properties",), ("fields",))


def _get_property(schema: dict[str, Any], name: str) -> Any:
    properties = schema.get("properties")
    if isinstance(properties, dict) and name in properties:
        return properties[name]
    # In a model file, `map[string]string` also states the type of the values.
    return schema if "map[" in str(schema.get("type")) else schema.get("additionalProperties")


def _list_types(layers: Iterable[dict[str, Any]]) -> set[str]:
    """Return the scalar types of some schemas. A model file can write `[]string` or `string(date)`."""
    written = " ".join(str(layer.get("type")) for layer in layers).replace("[string]", "[]")
    return set(re.findall(r"(?<![\w.-])(?:string|integer|number|boolean)(?![\w.-])", written))
