"""Keep a value that a patch removes from an `enum` out of the defaults and examples, at any depth."""

from collections.abc import Iterator, Mapping
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.model.api import Api, Definition
from apiglot.model.types import AnyType, Json, Ref, Type, iter_references

_Schema = tuple[Type, Any]
"""The type of a value, and the record that may have its `enum`."""


class RemovedValues:
    """Follows a value through its type in two forms of a model."""

    def __init__(self, full: Api, published: Api) -> None:
        self.full, self._published = ({each.name: each for each in api.definitions()} for api in (full, published))

    def is_in(self, value: Any, type_: Type, part: object = None, source: object = None) -> bool:
        """Return whether some data has a value that only the full model lists, where `part` has the form `source`."""
        before = _iter_enums(value, [(type_, None), (getattr(source, "type", None) or type_, source)], self.full)
        after = _iter_enums(value, [(type_, part)], self._published)
        return any(new and scalar in old - new for (scalar, old), (_, new) in zip(before, after, strict=True))

    def drop(self, part: Any, source: object = None, outer: Type | None = None) -> Any:
        """Return a record without the defaults and examples that have such a value. Cut short, they could be false."""
        type_ = Ref(part.name) if isinstance(part, Definition) else getattr(part, "type", None) or outer or AnyType()

        def is_removed(value: object) -> bool:
            return isinstance(value, Json) and self.is_in(value.value, type_, part, source)

        changes: dict[str, Any] = {key: UNSET for key in ("default", "example") if is_removed(getattr(part, key, None))}
        if examples := getattr(part, "examples", ()):
            changes["examples"] = tuple(example for example in examples if not is_removed(example.value))
        for key in ("items", "facts", "body"):
            if inner := getattr(part, key, None):
                changes[key] = self.drop(inner, getattr(source, key, None), type_)
        for key in ("fields", "responses", "content", "headers"):
            if members := getattr(part, key, ()):
                sources = {field.name: field for field in getattr(source, "fields", ())}
                changes[key] = tuple(self.drop(each, sources.get(getattr(each, "name", "")), type_) for each in members)
        return replace(part, **changes) if changes else part


def _iter_enums(
    value: Any, schemas: list[_Schema], types: Mapping[str, Definition]
) -> Iterator[tuple[Json, set[Json]]]:
    """Yield each scalar in some data, with the values that its schemas list."""
    reached: dict[str, Definition] = {}
    names = [name for type_, _ in schemas for name in iter_references(type_)]
    for name in names:  # The list grows by aliases, alternatives and parents.
        if name in types and name not in reached:
            reached[name] = types[name]
            names += (*iter_references(types[name].type), *types[name].bases)
    if isinstance(value, dict | list):
        fields = [field for owner in reached.values() for field in owner.fields]
        for key, member in value.items() if isinstance(value, dict) else enumerate(value):
            # The items of a list, and the values of a map, have the schemas of their collection.
            inner: list[_Schema] = [(field.type, field) for field in fields if field.name == key]
            yield from _iter_enums(member, inner or schemas, types)
        return
    owners = [*reached.values(), *(part for _, part in schemas)]
    for owner in owners:  # The list grows by the keywords of items.
        owners += [owner.items] if getattr(owner, "items", None) else []
    yield Json(value), {listed for owner in owners for listed in getattr(owner, "enum", ())}
