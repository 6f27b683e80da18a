"""Compare separate query parameters with an object that groups them.

In the exploded `form` style, an object `paging` with the members `page` and `size` is sent as `?page=1&size=2`. Its own
name is not in the request, so its members are compared as parameters. They are not matched for another style, such as
`deepObject`, or when a parameter moves into or out of an object that both sides have.
"""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.model.api import Definition, Keywords, Parameter
from apiglot.model.inheritance import list_ancestors
from apiglot.model.types import Json, Map, Object

ParameterKey = tuple[str, str | int]
"""Where a parameter is sent, and its name or position there: `("query", "limit")`, `("path", 0)`."""
_CLOSED = Json({"additionalProperties": False})
_RULES = ("default", "enum", "min_properties", "max_properties", "required_sets", "unions", "validations")


class Parameters(NamedTuple):
    """The parameters of an operation on one side, with the types of that side."""

    by_key: dict[ParameterKey, Parameter]
    definitions: Mapping[str, Definition]


class QueryObject(NamedTuple):
    """An object whose members are separate parameters on the other side."""

    members: dict[ParameterKey, Parameter]
    rules: Parameter
    """The object without its members, but with the rules that span them, such as "exactly one of"."""


def find_query_objects(side: Parameters, other: Parameters, *, is_revision: bool) -> Iterator[QueryObject]:
    """Yield the objects of one side that stand for separate parameters of the other."""
    taken = set(side.by_key)
    for key, parameter in side.by_key.items():
        counterpart = other.by_key.get(key)
        if counterpart == parameter:
            continue
        node = _resolve_exploded_object(parameter, side.definitions)
        if node is None or (counterpart and _resolve_exploded_object(counterpart, other.definitions)):
            continue
        # Separate parameters cannot replace an object that takes any name.
        if not is_revision and _takes_other_members(node):
            continue
        members = _index_members(parameter, node, is_revision=is_revision)
        separate = [other.by_key[name] for name in members if name in other.by_key]
        # A member can have the name of its own object, but must not hide another parameter.
        if not separate or members.keys() & (taken - {key}):
            continue
        # OpenAPI does not define how a nested object is sent: `max=1` may become `size.max=1` or `size[max]=1`.
        if any(isinstance(node.get_child(member.name).type, Map | Object) for member in separate):
            continue
        taken.update(members)
        # A required object needs some member. That says nothing more if a particular one is required.
        has_required_member = any(member.required for member in (*members.values(), *separate))
        yield QueryObject(
            members, _keep_rules(parameter, node, required=parameter.required and not has_required_member)
        )


def _resolve_exploded_object(parameter: Parameter, definitions: Mapping[str, Definition]) -> SchemaNode | None:
    if parameter.location != "query" or parameter.serialization != ("form", True):
        return None
    node = SchemaNode(parameter.type, parameter, definitions)
    # A node has the fields of the parents under `bases`, but not their rules.
    if node.names:
        ancestors = list_ancestors(definitions[node.names[0]], definitions)
        node.layers += [ancestor for ancestor in ancestors if ancestor.name not in node.names]
    return node if isinstance(node.type, Object) and not node.keywords.discriminator else None


def _takes_other_members(node: SchemaNode) -> bool:
    rules = [rule.value for rule in node.keywords.other_rules if rule != _CLOSED and isinstance(rule.value, dict)]
    has_open_rule = any(rule.keys() & {"additionalProperties", "patternProperties"} for rule in rules)
    has_patterns = any(isinstance(layer, Definition) and layer.pattern_fields for layer in node.layers)
    return has_open_rule or has_patterns or node.keywords.preserve_unknown_fields


def _index_members(parameter: Parameter, node: SchemaNode, *, is_revision: bool) -> dict[ParameterKey, Parameter]:
    """Return the members that clients can send, as parameters."""
    fields = [field for field in node.fields.values() if not node.get_child(field.name).keywords.read_only]
    # An optional object requires a member only once another one is sent. So old clients may have left that member
    # out, and a new server may insist on it.
    enforces_required = parameter.required or (is_revision and len(fields) > 1)
    members: dict[ParameterKey, Parameter] = {}
    for field in fields:
        keywords = {name: getattr(field, name) for name in Keywords.__struct_fields__}
        for name in ("deprecated", "sunset", "internal"):
            keywords[name] = keywords[name] or getattr(parameter, name)
        required = field.required and enforces_required
        members["query", field.name] = Parameter(
            key=field.name, name=field.name, location="query", type=field.type, required=required, **keywords
        )
    return members


def _keep_rules(parameter: Parameter, node: SchemaNode, *, required: bool) -> Parameter:
    rules = {name: getattr(node.keywords, name) for name in _RULES}
    # Separate parameters promise nothing about other names either.
    rules["other_rules"] = tuple(rule for rule in node.keywords.other_rules if rule != _CLOSED)
    return Parameter(key="", name=parameter.name, location="query", type=Object(), required=required, **rules)
