"""See a union of objects as its clients do, so that it can be compared with the object that was split into it.

If `Pet` becomes `oneOf: [Cat, Dog]`, and both have `name`, the union still has `name`. Fields that stand beside the
`oneOf` belong to each alternative. If Cat has only `kind: cat`, it is compared with the pets of that kind.
"""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from msgspec.structs import asdict, replace

from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.model.api import Definition, Field
from apiglot.model.inheritance import list_ancestors
from apiglot.model.types import Array, IntOrString, Json, Object, OneOf, Ref, Scalar, Type

FieldValue = Json | None
"""None stands for an optional field that is left out, which often selects the default subtype."""
_FURTHER_CHOICE = re.compile(r"\.choice\d+_*$")
"""A parent such as `Booking.choice2` only presents a raw rule, which is compared."""


class Alternative(NamedTuple):
    """One alternative of a union."""

    written: SchemaNode
    whole: SchemaNode
    """With the fields beside the `oneOf`, if the other side is a single object."""


def list_alternatives(node: SchemaNode) -> list[SchemaNode]:
    """Return the alternatives of a union as they are written. Any other type is its own only alternative."""
    match node.type:
        case OneOf(options):
            return [SchemaNode(option, None, node.definitions) for option in options]
        case IntOrString():
            return [SchemaNode(Scalar(name), None, node.definitions) for name in ("integer", "string")]
    return [SchemaNode(node.declared_type, None, node.definitions)]


def expand_alternatives(node: SchemaNode, other: SchemaNode) -> list[Alternative]:
    """Return the alternatives of a schema, for a comparison with another one."""
    options = list_alternatives(node)
    if is_split(other, node):
        return [Alternative(option, add_union_fields(option, node)) for option in options]
    return [Alternative(option, option) for option in options]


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
    return _override_fields(option, fields) if fields or extends_own_union(option) else option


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


class _Derived(Definition, frozen=True, kw_only=True):
    """A subtype that no model has: a written type, with some fields added or replaced."""

    origin: Type
    overrides: tuple[Field, ...]


def _override_fields(parent: SchemaNode, fields: Iterable[Field]) -> SchemaNode:
    """Return a subtype of a schema.

    Comparisons are cached by name, which is what ends them on recursive types. So the name depends only on the written
    type and on the resulting fields, and not on the steps that led there: there are finitely many such names.
    """
    previous = parent.definitions[parent.names[0]] if parent.names else None
    if isinstance(previous, _Derived):
        parent = SchemaNode(previous.origin, None, parent.definitions)
        fields = (*previous.overrides, *fields)
    by_name = {field.name: field for field in fields}
    origin, overrides = parent.declared_type, tuple(by_name[name] for name in sorted(by_name))
    subtype = _Derived(name=f"{origin} with {overrides!r}", origin=origin, overrides=overrides)
    if extends_own_union(parent):
        # A cat is an object, and not again a choice between cats and dogs.
        subtype = replace(subtype, fields=tuple((parent.fields | by_name).values()), **asdict(parent.keywords))
    else:
        subtype = replace(subtype, type=origin, fields=overrides)
    return SchemaNode(Ref(subtype.name), None, {**parent.definitions, subtype.name: subtype})


def extends_own_union(option: SchemaNode) -> bool:
    """Return whether a type inherits a union that lists it, as Cat does if it extends `Pet: oneOf: [Cat, Dog]`."""
    subtypes = option.names[:-1]  # The last name is that of the union.
    return isinstance(option.type, OneOf) and any(Ref(name) in option.type.options for name in subtypes)


def index_inherited_unions(node: SchemaNode, other: SchemaNode) -> dict[str, SchemaNode]:
    """Return the named unions that a type stands for or extends, except those with `other` as an alternative."""
    if not node.names:
        return {}
    ancestors = list_ancestors(node.definitions[node.names[0]], node.definitions)
    # An alternative can be a subtype of its option. A type that keeps its name is no alternative through its parent.
    other_names = other.names[:1] if other.names[:1] == node.names[:1] else other.names
    unions = {}
    for name in (*node.names, *(ancestor.name for ancestor in ancestors)):
        union = node.definitions[name].type
        if not isinstance(union, OneOf) or _FURTHER_CHOICE.search(name):
            continue
        if not any(Ref(option) in union.options for option in other_names):
            unions[name] = SchemaNode(Ref(name), None, node.definitions)
    return unions
