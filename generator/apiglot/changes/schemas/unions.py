"""See a union of objects as its clients do, so that it can be compared with the object that was split into it.

If `Pet` becomes `oneOf: [Cat, Dog]`, and both have `name`, the union still has `name`. Fields that stand beside the
`oneOf` belong to each alternative. If Cat has only `kind: cat`, it is compared with the pets of that kind.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.model.api import Definition, Field
from apiglot.model.types import Array, IntOrString, Json, Object, OneOf, Ref, Scalar, Type

FieldValue = Json | None
"""None stands for an optional field that is left out, which often selects the default subtype."""


def list_alternatives(node: SchemaNode) -> list[SchemaNode]:
    """Return the alternatives of a union as they are written. Any other type is its own only alternative."""
    match node.type:
        case OneOf(options):
            return [SchemaNode(option, None, node.definitions) for option in options]
        case IntOrString():
            return [SchemaNode(Scalar(name), None, node.definitions) for name in ("integer", "string")]
    return [SchemaNode(node.declared_type, None, node.definitions)]


def is_split(whole: SchemaNode, union: SchemaNode) -> bool:
    """Return whether one schema is a single object with fields, and the other a union."""
    return isinstance(whole.type, Object) and bool(whole.fields) and isinstance(union.type, OneOf)


def list_field_owners(union: SchemaNode, name: str) -> list[SchemaNode]:
    """Return the alternatives that declare a field, at any depth, or nothing unless every object has it."""
    owners = []
    seen: set[Type] = set()  # A union can be among its own alternatives.
    pending = [union]
    for node in pending:  # The list grows during the loop.
        if name in node.fields:
            owners.append(node)
        elif isinstance(node.type, OneOf):
            pending += [option for option in list_alternatives(node) if option.declared_type not in seen]
            seen.update(node.type.options)
        elif not isinstance(node.type, Scalar | Array):  # These have no fields to lose.
            return []
    return owners


def add_union_fields(option: SchemaNode, union: SchemaNode) -> SchemaNode:
    """Return an alternative with the fields that stand beside its `oneOf`."""
    if not isinstance(option.type, Object | OneOf):
        return option
    fields = []
    for name, field in union.fields.items():
        if name not in option.fields:
            fields.append(field)
        elif field.required and not option.fields[name].required:
            fields.append(replace(option.fields[name], required=True))
    return _override_fields(option, fields) if fields else option


def iter_cases(whole: SchemaNode, option: SchemaNode) -> Iterator[tuple[str, set[FieldValue], SchemaNode]]:
    """Yield each field of which an alternative allows only some values, those values, and the objects with them."""
    if not (isinstance(whole.type, Object) and isinstance(option.type, Object)):
        return
    for name in whole.fields:
        if name in option.fields:
            all_values = list_values(whole, name)
            values = all_values & list_values(option, name)
            if values - {None} and values != all_values:
                yield name, values, narrow_field(whole, name, values)


def narrow_field(whole: SchemaNode, name: str, values: set[FieldValue]) -> SchemaNode:
    """Return the objects in which a field has one of some values."""
    enum = sorted((value for value in values if value is not None), key=str)
    return _override_fields(whole, [replace(whole.fields[name], enum=tuple(enum), required=None not in values)])


def list_values(owner: SchemaNode, name: str) -> set[FieldValue]:
    """Return the values of a field that is an enum or a boolean."""
    field = owner.get_child(name)
    values: set[FieldValue] = set(
        map(Json, field.list_all_values()) if field.scalar == "boolean" else field.keywords.enum
    )
    return values if owner.fields[name].required else values | {None}


def _override_fields(parent: SchemaNode, fields: Iterable[Field]) -> SchemaNode:
    """Return a subtype of a schema. Its name tells it from every other, because comparisons are cached by name."""
    fields = tuple(fields)
    subtype = Definition(name=f"{parent.declared_type} with {fields!r}", type=parent.declared_type, fields=fields)
    return SchemaNode(Ref(subtype.name), None, {**parent.definitions, subtype.name: subtype})
