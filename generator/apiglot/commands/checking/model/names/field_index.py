"""Tell which fields a value can have. In doubt it can have any, so that a correct name is never reported."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import NamedTuple

from apiglot.model.api import Definition, Field, Keywords
from apiglot.model.inheritance import collect_field_names, list_parents
from apiglot.model.types import AnyType, Array, Json, Map, Object, OneOf, Ref, Type, iter_references

_IMPLIED_FIELDS = ("apiVersion", "kind", "metadata")
_SUBSCRIPT = re.compile(r"\[(?:\?\(.*?\)|[-\d:,* ]*)\]")
"""A step of a JSONPath that selects list items: `[0]`, `[*]` or `[?(@.type=="Ready")]`."""
_PLAIN_STEPS = re.compile(r"(?:\.[\w-]+(?=[.\[]|\Z))*")
"""The names at the start of a JSONPath: `.spec.labels` of `.spec.labels['a.b']` or `.spec.labels.*`."""
_DECLARES_FIELDS = re.compile(r'"(?:properties|patternProperties|additionalProperties|\$ref)"')
"""A keyword by which raw JSON Schema adds fields, as in `{"then": {"properties": ...}}`."""
_CLOSED = Json({"additionalProperties": False})


class MissingField(NamedTuple):
    """A name that a value lacks, and the names that it has."""

    name: str
    known: list[str]


class FieldIndex:
    """The fields of a model's types, including hidden and inherited ones."""

    def __init__(self, definitions: Iterable[Definition]) -> None:
        self.definitions = {definition.name: definition for definition in definitions}

    def list_fields(self, types: Iterable[Type]) -> list[Field] | None:
        """Return the fields that a value of some types, or each of its items, can have. None means any field."""
        fields: list[Field] = []
        pending = list(types)
        for type_ in pending:  # The list grows during the loop.
            inner: Iterable[Type] = ()
            match type_:
                case AnyType() | Object() | Map():
                    return None
                case Array(items):
                    inner = [items]
                case OneOf(options):
                    inner = options
                case Ref(name):
                    definition = self.definitions.get(name)
                    if definition is None or is_free_form(definition):
                        return None
                    fields += definition.fields
                    inner = _list_parts(definition)
            pending += [part for part in inner if part not in pending]
        return fields

    def collect_added_names(self, type_: Type) -> set[str]:
        """Return the names of the fields that other types add to a type. A parent's rule can name those of subtypes."""
        owners = list(iter_references(type_))
        names: set[str] = set()
        for owner in owners:  # The list grows during the loop.
            for extender in self._extenders.get(owner, ()):
                if extender.name not in owners:
                    owners.append(extender.name)
                    names |= collect_field_names(extender, self.definitions)
        return names

    def find_missing_step(self, kind: Definition, path: str) -> MissingField | None:
        """Return the first name in a JSONPath such as `.spec.replicas` that a kind cannot have."""
        plain = _PLAIN_STEPS.match(f".{_SUBSCRIPT.sub('', path).removeprefix('.')}")
        names = plain[0].split(".")[1:] if plain else []
        if names and names[0] in _IMPLIED_FIELDS:
            return None  # The API server adds these, whatever the schema lists.
        types: list[Type] = [Ref(kind.name)]
        for name in names:
            fields = self.list_fields(types)
            if fields is None:
                return None
            matches = [field for field in fields if field.name == name]
            if not matches:
                return MissingField(name, [field.name for field in fields])
            if any(map(is_free_form, matches)):
                return None
            types = [field.type for field in matches]
        return None

    @cached_property
    def _extenders(self) -> Mapping[str, list[Definition]]:
        """The subtypes of each type, and the unions that have it as a member beside fields of their own."""
        extenders: defaultdict[str, list[Definition]] = defaultdict(list)
        for definition in self.definitions.values():
            names = list(list_parents(definition))
            if isinstance(definition.type, OneOf) and (definition.fields or definition.bases):
                names += iter_references(definition.type)
            for name in names:
                extenders[name].append(definition)
        return extenders


def is_free_form(keywords: Keywords) -> bool:
    """Return whether a value, or each of its items, can have fields that its type does not list."""
    has_patterns = isinstance(keywords, Definition) and keywords.pattern_fields
    if keywords.preserve_unknown_fields or keywords.embedded_resource or has_patterns:
        return True
    if any(rule != _CLOSED and _DECLARES_FIELDS.search(str(rule)) for rule in keywords.other_rules):
        return True
    return keywords.items is not None and is_free_form(keywords.items)


def _list_parts(definition: Definition) -> list[Type]:
    """Return the types from which a definition gets further fields."""
    bases: list[Type] = [Ref(name) for name in definition.bases]
    is_listed_object = isinstance(definition.type, Object) and (definition.fields or bases)
    return bases if is_listed_object else [definition.type, *bases]
