"""Keep the unquoted values of a string as they were typed: `NO`, `01001`, `2.10`.

YAML reads those as false, 1001 and 2.1. Only the `type` beside an example, default or enum tells that they are texts.
A value that prints as it was typed, such as `5`, keeps its YAML type unless a neighbour changes, so the model files
that an import wrote always read the same.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from functools import reduce
from operator import getitem
from typing import Any, NamedTuple

from yaml.representer import SafeRepresenter

VALUE_KEYS = frozenset({"const", "default", "enum", "example", "examples", "x-example", "values", "minimum", "maximum"})
OCTAL = re.compile(r"0(?<![\w.]0)0*[1-7][0-7]+\b")  # 0644, but not 07, which is 7 either way
OwnerTypes = Mapping[tuple[str, ...], str]
"""The types that a file does not state itself, by path: `{("examples", "Address.zip"): "string"}` in an overlay."""


class PlainScalar(NamedTuple):
    """An unquoted number or boolean below one of `VALUE_KEYS`."""

    path: tuple[Any, ...]
    value: int | float
    text: str
    line: int

    @property
    def is_respelled(self) -> bool:
        """Whether its value would be written in another way."""
        return self.text not in (str(self.value).lower(), SafeRepresenter().represent_data(self.value).value)


def restore_strings(document: Any, scalars: list[PlainScalar], types: OwnerTypes) -> Iterator[tuple[PlainScalar, str]]:
    """Put the texts of strings into a document. Yield each other scalar that may be octal, and advice."""
    if not any(scalar.is_respelled for scalar in scalars):
        return
    located = [(scalar, *_find_owner(document, scalar.path, types)) for scalar in scalars]
    # In `enum: [09, 10]`, both values must become strings.
    changed_owners = {owner for scalar, owner, type_ in located if type_ == "string" and scalar.is_respelled}
    for scalar, owner, type_ in located:
        if type_ == "string" and owner in changed_owners:
            reduce(getitem, scalar.path[:-1], document)[scalar.path[-1]] = scalar.text
        elif OCTAL.fullmatch(scalar.text.lstrip("+-")):
            as_text = "" if type_ else ", or put a text in quotes"
            yield scalar, f"write {int(scalar.text, 8)} if it is octal, or else {scalar.value}{as_text}"


def _find_owner(document: Any, path: tuple[Any, ...], types: OwnerTypes) -> tuple[tuple[Any, ...], str]:
    """Return the path of the schema, field or parameter that a value belongs to, and the value's type or ""."""
    for index, key in enumerate(path):
        owner, below = path[:index], path[index + 1 :]
        if key not in VALUE_KEYS or _is_name(path[: index + 1]):
            continue
        while owner and owner[-1] in ("items", "schema", "badges") and not _is_name(owner):
            owner = owner[:-1]
        if key in ("examples", "values"):  # The value is at `0`, `application/json`, `0/value` or `first/value`.
            below = below[2:] if below[1:2] == ("value",) else below[1:]
        if index == 0 and path[:2] in types:  # In an overlay's `examples`, the owner follows the key.
            owner = path[:2]
        schema = {"type": types[owner]} if owner in types else reduce(getitem, owner, document)
        layers = _list_layers(document, [schema])
        for name in (step for step in below if isinstance(step, str)):
            layers = _list_layers(document, [_get_property(layer, name) for layer in layers])
        if len(scalar_types := _list_types(layers)) == 1:
            return owner, "number" if key in ("minimum", "maximum") else scalar_types.pop()
    return (), ""


def _is_name(path: tuple[Any, ...]) -> bool:
    """Return whether the last key is no keyword, but the name of a field: `properties/default`."""
    return path[-2:-1] in (("properties",), ("fields",))


def _list_layers(document: Any, schemas: Iterable[Any]) -> list[dict[str, Any]]:
    """Return some schemas, with those of their items and those that they refer to in the same file."""
    layers: dict[int, dict[str, Any]] = {}
    pending = list(schemas)
    for schema in pending:  # The loop also visits the schemas that it appends.
        if isinstance(schema, dict) and id(schema) not in layers:
            layers[id(schema)] = schema
            pending += (schema.get("schema"), schema.get("items"))
            with suppress(LookupError, TypeError):  # The importer reports what is malformed.
                pending += schema["allOf"]
            if str(schema.get("$ref")).startswith("#/"):
                with suppress(LookupError, TypeError):
                    pending.append(reduce(getitem, schema["$ref"].split("/")[1:], document))
    return list(layers.values())


def _get_property(schema: dict[str, Any], name: str) -> Any:
    properties = schema.get("properties")
    if isinstance(properties, dict) and name in properties:
        return properties[name]
    # In a model file, `map[string]string` also states the type of the values.
    return schema if "map[" in str(schema.get("type")) else schema.get("additionalProperties")


def _list_types(layers: list[dict[str, Any]]) -> set[str]:
    """Return the scalar types of some schemas. A model file can write `[]string` or `string(date)`."""
    written = " ".join(str(layer.get("type")) for layer in layers).replace("[string]", "[]")
    return set(re.findall(r"(?<![\w.-])(?:string|integer|number|boolean)(?![\w.-])", written))
