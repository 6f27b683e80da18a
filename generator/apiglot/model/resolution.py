"""Resolve the references of a type, so that a schema means the same inline, named and inherited.

A field with `maximum: 9` refers to the type `Count`, an integer with `minimum: 0`. The resolved type is `integer`, and
it has two layers of schema keywords: the field's, and then those of `Count`.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from msgspec.structs import replace

from apiglot.model.api import Definition, Field, Keywords, Xml
from apiglot.model.inheritance import get_withheld_fields
from apiglot.model.types import Json, Ref, Type


class ResolvedType:
    """A type together with each definition that it refers to or inherits from.

    Attributes:
        type: The type behind all references. It is a `Ref` only if the definition is missing or circular.
        layers: The schema keywords that apply to the value, starting with those written beside the type.
        names: The full names of the definitions among the layers.
        fields: The fields of an object by name, including inherited ones.
        definitions: All definitions of the API, by full name.
    """

    def __init__(self, type_: Type, keywords: Keywords, definitions: Mapping[str, Definition]) -> None:
        self.type = type_
        self.definitions = definitions
        self.layers: list[Keywords] = []
        self.names: list[str] = []
        self.fields: dict[str, Field] = {}
        self._add_layer(type_, keywords, withheld=frozenset())

    def _add_layer(self, type_: Type, keywords: Keywords, withheld: frozenset[str]) -> None:
        """Add a schema and then its parents, depth first. Its own fields override inherited ones.

        `withheld` has the fields that the subtypes among the earlier layers leave out.
        """
        self.type = type_  # Each parent overwrites this, so the last layer decides.
        self.layers.append(keywords)
        if isinstance(keywords, Definition):
            self.names.append(keywords.name)
            layer_fields = {field.name: field for field in keywords.fields if field.name not in withheld}
            self.fields = layer_fields | self.fields  # Those of the earlier, outer layers win.
            withheld |= get_withheld_fields(keywords)
        parents = [_find_parent_name(rule) for rule in keywords.other_rules]
        if isinstance(type_, Ref):
            parents.append(type_.name)
        for name in parents:
            if name and name in self.definitions and name not in self.names:
                self._add_layer(self.definitions[name].type, self.definitions[name], withheld)
        # This follows the parents, because a rule can require one of their fields.
        for rule in keywords.other_rules:
            for field_name in self._list_required_fields(rule):
                self.fields[field_name] = replace(self.fields[field_name], required=True)

    def has_applied(self, rule: Json) -> bool:
        """Return whether the layers and fields already express a raw JSON Schema rule."""
        return _find_parent_name(rule) in self.names or bool(self._list_required_fields(rule))

    def _list_required_fields(self, rule: Json) -> list[str]:
        """Return the inherited fields that a rule requires, if that is all it does."""
        match rule.value:
            case {"required": list(names), **rest} if not rest and all(str(name) in self.fields for name in names):
                return list(map(str, names))
        return []


def merge_xml(layers: Sequence[Keywords]) -> Xml:
    """Combine the `xml` beside a reference with that of its type. The outer one wins."""
    stated = [layer.xml for layer in layers if layer.xml]
    merged: dict[str, Any] = {}
    for hints in reversed(stated):
        merged |= {key: getattr(hints, key) for key in Xml.__struct_fields__ if getattr(hints, key)}
    return Xml(**merged)


def _find_parent_name(rule: Json) -> str | None:
    """Return the type that a rule inherits from. The model keeps a second `allOf` reference as raw JSON Schema."""
    match rule.value:
        case {"allOf": [{"$ref": str(ref), **rest}]} if not rest:
            return ref.rpartition("/")[2]
    return None
