"""Keep a field that a subtype withholds from returning through its parent.

With `hide: [Bulb.species]`, Seed still publishes `species`. Bulb extends Seed, so it becomes a `NarrowedType` that
names this field. Samples and the OpenAPI document then combine Bulb with a copy of Seed that lacks it.
"""

from collections.abc import Container, Mapping

from msgspec.structs import asdict, replace

from apiglot.model.api import Api, Definition
from apiglot.model.inheritance import NarrowedType, get_withheld_fields
from apiglot.model.types import Json
from apiglot.model.views.hidden_values import ValueFilter
from apiglot.model.views.hiding import remove_fields
from apiglot.model.views.nested_objects import list_field_sources
from apiglot.model.views.retargeting import rewrite_definitions


def mark_narrowed_types(api: Api, before: Mapping[str, Definition], removed: Container[str]) -> Api:
    """Return a model whose subtypes know which inherited fields they withhold.

    Args:
        api: The model without the removed fields.
        before: Its types as they were with those fields, by name.
        removed: The full names of those fields.
    """
    definitions = {definition.name: definition for definition in api.definitions()}

    def mark(child: Definition) -> Definition:
        parents = list_field_sources(child, definitions)
        inherited = {field.name for parent in parents for field in parent.documented_fields}
        withheld = frozenset(name for name in inherited if f"{child.name}.{name}" in removed)
        # A type that has lost all its own fields would otherwise pass for an alias, which lists none.
        has_only_inherited_fields = inherited and before[child.name].fields and not child.fields
        return _add_withheld_fields(child, withheld) if withheld or has_only_inherited_fields else child

    return rewrite_definitions(api, removed=(), rewrite=mark)


def unmark_narrowed_types(api: Api) -> Api:
    """Return a model of plain definitions. The diff compares records key by key, and has no rule for the mark."""

    def unmark(definition: Definition) -> Definition:
        if not isinstance(definition, NarrowedType):
            return definition
        return Definition(**{key: getattr(definition, key) for key in Definition.__struct_fields__})

    return rewrite_definitions(api, removed=(), rewrite=unmark)


def narrow_parent(parent: Definition, withheld: frozenset[str]) -> Definition:
    """Return a type without the fields that a subtype withholds, and without the rules and values that name them."""
    if not withheld:
        return parent
    values = ValueFilter({parent.name: parent}, {f"{parent.name}.{name}" for name in withheld}, obeys_marks=False)
    narrowed = remove_fields(values.filter_keywords(parent.type, parent), withheld)
    quoted_names = [Json(name).text for name in withheld]
    rules = [rule for rule in narrowed.other_rules if not any(name in rule.text for name in quoted_names)]
    return _add_withheld_fields(replace(narrowed, other_rules=tuple(rules)), withheld)


def _add_withheld_fields(definition: Definition, names: frozenset[str]) -> NarrowedType:
    return replace(NarrowedType(**asdict(definition)), withheld_fields=get_withheld_fields(definition) | names)
