"""Schemas with their references resolved, so that inline, named and inherited types look the same.

A field with `maxLength: 10` that refers to a string type with a `pattern` becomes one string node with both
constraints. The field and each definition on the way are the node's `layers`, nearest first.
"""

import math
from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.kubernetes.schema import NO_KEYWORDS
from apiglot.model.api import Definition, Keywords
from apiglot.model.resolution import ResolvedType
from apiglot.model.types import AnyType, Array, Json, Map, Object, OneOf, Ref, Scalar, Type

Route = tuple[str | None, ...]
"""The field names that lead to a value. None stands for any list item or map value."""

INTEGER_LIMITS = {"int32": 2**31, "int64": 2**63}
_TEXTS = ("title", "description", "example", "examples", "values", "xml")
_CUMULATIVE = ("validations", "unions", "required_sets", "other_rules")
"""The attributes that add up over all layers. For any other constraint, the nearest layer that sets it wins."""
_MAX_LISTED_INTEGERS = 256


class SchemaNode(ResolvedType):
    """The schema of one value.

    Attributes:
        declared_type: The type as written.
        declared_keywords: The constraints written beside it.
        keywords: The declared constraints plus those of the referenced definitions.
    """

    def __init__(self, type_: Type, keywords: Keywords | None, definitions: Mapping[str, Definition]) -> None:
        self.declared_type = type_
        self.declared_keywords = keywords or NO_KEYWORDS
        super().__init__(type_, self.declared_keywords, definitions)
        self._children: dict[str, SchemaNode] = {}
        # Both steps can replace `type` with a simpler one, and the second sees the result of the first.
        self._normalize_open_choice()
        if isinstance(self.type, OneOf | AnyType):
            self._normalize_enum()

    def _normalize_open_choice(self) -> None:
        """Ignore the alternatives of an `anyOf` with `{}`, which restrict nothing. Format 3 did not store them."""
        if not isinstance(self.type, OneOf) or not any(layer.any_of for layer in self.layers):
            return
        options = self.type.options
        has_open_option = AnyType() in options or Object() in options
        if self.fields and has_open_option:
            self.type = Object()
        elif AnyType() in options:
            self.type = AnyType()
        else:
            # On import, `{}` takes the type that stands beside the `anyOf`. All options then have that type.
            types = {self._dereference(option) for option in options}
            shared = types.pop() if len(types) == 1 else None
            if isinstance(shared, Scalar | Object) and shared in options:
                self.type = shared

    def _get_definition(self, option: Type) -> Definition | None:
        return self.definitions.get(option.name) if isinstance(option, Ref) else None

    def _dereference(self, option: Type) -> Type:
        definition = self._get_definition(option)
        return definition.type if definition else option

    def _normalize_enum(self) -> None:
        """Read a choice between string constants, or an enum of strings without a type, as an enum of strings."""
        stated = next((layer.enum for layer in self.layers if layer.enum), ())
        if not isinstance(self.type, OneOf):
            enum = stated
        elif stated:
            return  # Both the enum and the alternatives restrict the value.
        else:
            enum = self._join_plain_enums(self.type)
        if enum and all(isinstance(member.value, str) for member in enum):
            self.type = Scalar("string")
            self.layers.append(Keywords(enum=enum))

    def _join_plain_enums(self, choice: OneOf) -> tuple[Json, ...]:
        """Return the values of all alternatives, or nothing unless each alternative is a plain enum."""
        values: list[Json] = []
        for option in choice.options:
            definition = self._get_definition(option)
            if definition is None or not _is_plain_enum(definition):
                return ()
            values += definition.enum
        return tuple(values)

    @cached_property
    def keywords(self) -> Keywords:
        """The merged constraints. Texts are not inherited."""
        merged: dict[str, Any] = {}
        for layer in self.layers:
            for name in Keywords.__struct_fields__:
                value = getattr(layer, name)
                if name in _CUMULATIVE:
                    merged[name] = merged.get(name, ()) + value
                elif name in _TEXTS or value != getattr(NO_KEYWORDS, name):
                    # The first layer sets every text, even an empty one, so that no later layer can.
                    merged.setdefault(name, value)
        merged["other_rules"] = tuple(rule for rule in merged["other_rules"] if not self.has_applied(rule))
        return Keywords(**merged)

    @cached_property
    def item(self) -> SchemaNode:
        """The schema of list items or map values."""
        match self.type:
            case Array(inner) | Map(inner):
                return SchemaNode(inner, self.keywords.items, self.definitions)
        return SchemaNode(AnyType(), self.keywords.items, self.definitions)

    def get_child(self, name: str) -> SchemaNode:
        """Return the schema of a field."""
        if name not in self._children:
            self._children[name] = SchemaNode(self.fields[name].type, self.fields[name], self.definitions)
        return self._children[name]

    def follow(self, route: Route) -> SchemaNode | None:
        """Return the schema at a route, or None if a field on the way does not exist."""
        node = self
        for step in route:
            if step is not None and step not in node.fields:
                return None
            node = node.item if step is None else node.get_child(step)
        return node

    def inline_keywords(self, depth: int = 4) -> Keywords:
        """Return the constraints, with those of referenced item types inlined too, up to `depth` lists or maps down."""
        if depth and isinstance(self.type, Array | Map):
            items = self.item.inline_keywords(depth - 1)
            return replace(self.keywords, items=None if items == NO_KEYWORDS else items)
        return self.keywords

    @property
    def scalar(self) -> str:
        """`boolean`, `integer`, `number` or `string`; empty for other types."""
        return self.type.type if isinstance(self.type, Scalar) else ""

    @property
    def format(self) -> str:
        """The format of a scalar."""
        return self.type.format if isinstance(self.type, Scalar) else ""

    @property
    def has_default(self) -> bool:
        """Whether the schema has a default."""
        return self.keywords.default is not UNSET

    @property
    def prunes(self) -> bool:
        """Whether an API server drops this object's unknown fields."""
        return isinstance(self.type, Object) and not self.keywords.preserve_unknown_fields

    def is_always_set(self, name: str) -> bool:
        """Return whether every valid custom resource has the field after defaulting."""
        return name in self.fields and (self.fields[name].required or self.get_child(name).has_default)

    @property
    def value_range(self) -> tuple[float, float]:
        """The lowest and highest allowed number, both inclusive."""
        keywords = self.keywords
        # Negating the minimum turns it into a maximum, so one function rounds both.
        negated_minimum = None if keywords.minimum is None else -keywords.minimum
        low = -self._make_inclusive(negated_minimum, exclusive=keywords.exclusive_minimum)
        high = self._make_inclusive(keywords.maximum, exclusive=keywords.exclusive_maximum)
        format_limit = INTEGER_LIMITS.get(self.format, math.inf)
        return max(low, -format_limit), min(high, format_limit - 1)

    def _make_inclusive(self, maximum: float | None, *, exclusive: bool) -> float:
        if maximum is None or not math.isfinite(maximum):
            return math.inf
        if self.scalar == "integer":
            return math.ceil(maximum) - 1 if exclusive else math.floor(maximum)
        return math.nextafter(maximum, -math.inf) if exclusive else maximum

    @property
    def size_range(self) -> tuple[int, float]:
        """The declared limits on the number of items, properties or characters."""
        keywords = self.keywords
        low, high = keywords.min_length, keywords.max_length
        if isinstance(self.type, Array):
            low, high = keywords.min_items, keywords.max_items
        elif isinstance(self.type, Map | Object):
            low, high = keywords.min_properties, keywords.max_properties
        return low or 0, math.inf if high is None else high

    def list_all_values(self) -> list[Any]:
        """Return a short list that contains every valid value except null, or [] if there is no such list."""
        if self.keywords.enum:
            return [member.value for member in self.keywords.enum if member.value is not None]
        low, high = self.value_range
        if self.scalar == "integer" and high - low < _MAX_LISTED_INTEGERS:
            return list(range(int(low), int(high) + 1))
        return [False, True] if self.scalar == "boolean" else []


def _is_plain_enum(definition: Definition) -> bool:
    """Return whether a definition is a list of values and has no other constraint."""
    if not definition.enum or definition.type not in (AnyType(), Scalar("string")):
        return False
    constraints = set(Keywords.__struct_fields__) - {"enum", *_TEXTS}
    return all(getattr(definition, name) == getattr(NO_KEYWORDS, name) for name in constraints)


def iter_json_leaves(value: Any) -> Iterator[Any]:
    """Yield every scalar in a JSON value."""
    if isinstance(value, dict | list):
        children = value.values() if isinstance(value, dict) else value
        for child in children:
            yield from iter_json_leaves(child)
    else:
        yield value
