"""Describe the keywords of a schema as constraints and rules.

To show a new keyword in every output format, yield a phrase for it here.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from itertools import chain
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import Phrase, Rule
from apiglot.model.api import Definition, Facts, Number, Parameter, RequiredSet, Union, Validation
from apiglot.model.types import Json
from apiglot.model.yaml_writer import needs_quotes
from apiglot.sources.keywords import FACTS
from apiglot.text.blocks import Block, EnumTable, EnumValue
from apiglot.text.description import parse_description

IMMUTABLE_RULES = frozenset({"self == oldSelf", "oldSelf == self"})
_SETS = {
    "exactly-one": phrases.EXACTLY_ONE,
    "at-least-one": phrases.AT_LEAST_ONE,
    "at-most-one": phrases.AT_MOST_ONE,
    "none": phrases.NONE_OF,
}


def list_constraints(of: Facts, *, listed: bool = True) -> tuple[Phrase, ...]:
    """Return the constraints of a schema in page order. `listed` includes its enum."""
    enum = (phrases.VALID_VALUES.filled(values=tuple(map(format_value, of.enum))),) if of.enum and listed else ()
    others = chain.from_iterable(map(_describe_fragment, of.other_rules))
    return (
        *enum,
        *_describe_values(of),
        *_describe_bounds(of),
        *_describe_sizes(of),
        *_describe_merging(of),
        *_describe_object(of),
        *others,
    )


def list_rules(of: Facts, *, marked: bool) -> tuple[Rule, ...]:
    """Return the CEL rules, then the JSON Schema fragments that no constraint expresses.

    With `marked`, a rule that only repeats the immutable badge is left out.
    """
    if not (of.validations or of.other_rules):
        return ()
    cel = (
        _build_rule(rule, parse_description(rule.message).blocks)
        for rule in of.validations
        if not (marked and _is_plain_immutability_rule(rule))
    )
    return (*cel, *(Rule(code=str(rule), language="json") for rule in of.other_rules if not _describe_fragment(rule)))


def _describe_fragment(rule: Json) -> tuple[Phrase, ...]:
    """Return the constraints of a JSON Schema fragment, or nothing if it has to be shown as code."""
    content = rule.value
    return (
        tuple(_describe_keyword(*next(iter(content.items())))) or _describe_combination(content)
        if isinstance(content, dict) and len(content) == 1
        else ()
    )


def _describe_keyword(keyword: str, content: Any) -> Iterator[Phrase]:
    match keyword, content:
        case "required", [*names]:
            yield phrases.ALSO_REQUIRED.filled(fields=tuple(map(str, names)))
        case "additionalProperties", False:
            yield phrases.CLOSED
        case "writeOnly", True:
            yield phrases.WRITE_ONLY
        case "discriminator", str():
            yield phrases.DISCRIMINATOR.filled(field=content)
        case "discriminator", {"propertyName": str(), **others} if others.keys() <= {"mapping"}:
            yield phrases.DISCRIMINATOR.filled(field=content["propertyName"])
            yield from _describe_mapping(content.get("mapping") or {})
        case "examples", {} if content and all("value" in each for each in content.values()):
            yield phrases.EXAMPLE.filled(value=tuple(format_value(Json(each["value"])) for each in content.values()))
        case "oneOf", [{"properties": dict(first)}, {"properties": dict(second)}] if phrase := _describe_conditional_ip(
            first, second
        ):
            yield phrase
        case "anyOf" | "oneOf", [*branches] if all(branch.keys() == {"format"} for branch in branches):
            formats = tuple(sorted(str(branch["format"]) for branch in branches))
            yield phrases.IP_ADDRESS if formats == ("ipv4", "ipv6") else phrases.FORMATS.filled(formats=formats)


def _describe_combination(content: Any) -> tuple[Phrase, ...]:
    """Spell out allOf, oneOf or anyOf over plain constraints. Return nothing if a branch has any other keyword."""
    try:
        ((keyword, branches),) = content.items()
        found = {"allOf": [], "oneOf": [phrases.ONE_ALTERNATIVE], "anyOf": [phrases.ANY_ALTERNATIVE]}[keyword]
        for number, branch in enumerate(branches, 1):
            if keyword != "allOf":
                found.append(phrases.ALTERNATIVE.filled(number=str(number)))
            found += _describe_branch(branch, "")
    except (KeyError, ValueError, TypeError, AttributeError):
        return ()
    return tuple(found)


def _describe_branch(schema: dict[str, Any], path: str) -> Iterator[Phrase]:
    keywords = schema.keys() - {"properties", "required", "format"}
    if keywords & {"description", "title", "readOnly", "deprecated", "x-kubernetes-validations"}:
        raise KeyError
    own = list(list_constraints(Facts(**{FACTS[key][0]: FACTS[key][1](schema[key]) for key in keywords})))
    own += [phrases.FORMATS.filled(formats=str(schema["format"]))] if "format" in schema else []
    own += _describe_keyword("required", schema.get("required") or None)
    if own and path:
        yield phrases.IN_FIELD.filled(field=path)
    yield from own
    for name, inner in schema.get("properties", {}).items():
        yield from _describe_branch(inner, f"{path}.{name}" if path else name)


def _describe_conditional_ip(first: dict[str, Any], second: dict[str, Any]) -> Phrase | None:
    """Recognize "is an IP address if another field has this value", as in a Gateway's addresses."""
    addresses = {"anyOf": [{"format": "ipv4"}, {"format": "ipv6"}]}
    chosen = {name: content["enum"] for name, content in first.items() if content.keys() == {"enum"}}
    others = [name for name, content in first.items() if content == addresses]
    if len(chosen) != 1 or len(others) != 1 or second != {name: {"not": first[name]} for name in chosen}:
        return None
    ((field, values),) = chosen.items()
    return phrases.IP_ADDRESS_IF.filled(field=field, value=tuple(map(str, values)), other=others[0])


def _describe_mapping(mapping: dict[str, str]) -> Iterator[Phrase]:
    for value, target in mapping.items():
        yield phrases.DISCRIMINATOR_VALUE.filled(value=value, type=target.rpartition("/")[2].rpartition(".")[2])


def _build_rule(of: Validation, message: tuple[Block, ...]) -> Rule:
    return Rule(
        message=message,
        code=of.rule,
        computed=of.message_expression,
        facts=(
            *([phrases.RULE_REASON.filled(reason=of.reason)] if of.reason else ()),
            *([phrases.RULE_FIELD.filled(path=of.field_path)] if of.field_path else ()),
            *([phrases.RULE_OLD_SELF] if of.optional_old_self else ()),
        ),
    )


def _is_plain_immutability_rule(of: Validation) -> bool:
    return of.rule.strip() in IMMUTABLE_RULES and not of.message and not of.message_expression


def split_values(blocks: tuple[Block, ...], of: Facts) -> tuple[tuple[Block, ...], EnumTable | None]:
    """Separate a description from its table of values, and add the enum values that the table lacks.

    If the description has no such table, the result has none: the enum is shown as a constraint.
    """
    prose = tuple(block for block in blocks if not isinstance(block, EnumTable))
    tables = [block for block in blocks if isinstance(block, EnumTable)]
    if not tables:
        return blocks, None
    described = tuple(value for table in tables for value in table.values)
    names = {value.value for value in described}
    others = tuple(
        EnumValue(value=format_value(value), text="") for value in _enum(of) if format_value(value) not in names
    )
    return prose, EnumTable(values=(*described, *others), open=all(table.open for table in tables) and not _enum(of))


def _enum(of: Facts) -> tuple[Json, ...]:
    """Return the enum of a value or of its items, which descriptions do not distinguish."""
    return of.enum or (of.items.enum if of.items else ())


def fixed_values(of: Definition) -> dict[str, str]:
    """Return the values of `apiVersion` and `kind`, unless the type has several kinds, as DeleteOptions has."""
    if len(of.kinds) != 1:
        return {}
    return {"apiVersion": of.kinds[0].api_version, "kind": of.kinds[0].kind}


def format_value(value: Json) -> str:
    """Format a string as it is, unless its whitespace matters, and any other value as JSON."""
    plain = value.value
    if isinstance(plain, str) and plain and plain == " ".join(plain.split()):
        return plain
    # HTML collapses consecutive spaces.
    return str(value).replace("  ", " \\u0020") if isinstance(plain, str) else str(value)


@lru_cache(maxsize=4096)
def format_default(value: Json) -> str:
    """Format a value so that it can be pasted into a manifest: a string that YAML would misread gets quotes."""
    text = format_value(value)
    return str(value) if text == value.value and needs_quotes(text) else text


def value_phrase(phrase: Phrase, value: Json) -> Phrase:
    """Fill a phrase with one JSON value."""
    return phrase.filled(value=format_value(value))


def _describe_values(of: Facts) -> Iterator[Phrase]:
    if of.default is not UNSET:
        formatter = format_value if isinstance(of, Parameter) else format_default
        yield phrases.DEFAULT.filled(value=formatter(of.default))
    if of.example is not UNSET:
        yield value_phrase(phrases.EXAMPLE, of.example)
    if of.nullable:
        yield phrases.NULLABLE
    if isinstance(of, Parameter) and of.serialization != replace(of, style="", explode=None).serialization:
        explode = () if of.explode is None else (f"explode: {Json(of.explode)}",)
        yield phrases.SERIALIZATION.filled(style=(of.serialization[0], *explode))


def _describe_bounds(of: Facts) -> Iterator[Phrase]:
    if of.minimum is not None:
        yield (phrases.ABOVE if of.exclusive_minimum else phrases.MINIMUM).filled(value=_format_number(of.minimum))
    if of.maximum is not None:
        yield (phrases.BELOW if of.exclusive_maximum else phrases.MAXIMUM).filled(value=_format_number(of.maximum))
    if of.multiple_of is not None:
        yield phrases.MULTIPLE_OF.filled(value=_format_number(of.multiple_of))


def _format_number(value: Number) -> str:
    return str(int(value)) if isinstance(value, float) and value.is_integer() else str(value)


def _describe_sizes(of: Facts) -> Iterator[Phrase]:
    sizes = (
        (phrases.MIN_LENGTH, of.min_length),
        (phrases.MAX_LENGTH, of.max_length),
        (phrases.MIN_ITEMS, of.min_items),
        (phrases.MAX_ITEMS, of.max_items),
        (phrases.MIN_PROPERTIES, of.min_properties),
        (phrases.MAX_PROPERTIES, of.max_properties),
    )
    for phrase, size in sizes:
        if size is not None:
            yield phrase.filled(value=str(size))
    if of.unique_items:
        yield phrases.UNIQUE_ITEMS
    if of.pattern is not None:
        yield phrases.PATTERN.filled(value=format_value(Json(of.pattern)))


def _describe_merging(of: Facts) -> Iterator[Phrase]:
    if of.list_type == "map":
        keys = phrases.LIST_MAP.filled(type="map", keys=of.list_map_keys)
        yield keys if of.list_map_keys else phrases.LIST_MAP_KEYLESS.filled(type="map")
    elif of.list_type:
        yield (phrases.LIST_SET if of.list_type == "set" else phrases.LIST_ATOMIC).filled(type=of.list_type)
    if of.map_type:
        yield (phrases.MAP_ATOMIC if of.map_type == "atomic" else phrases.MAP_GRANULAR).filled(type=of.map_type)
    yield from _describe_patching(of)


def _describe_patching(of: Facts) -> Iterator[Phrase]:
    """How a strategic merge patch treats the value."""
    if not (of.patch_strategy or of.patch_merge_key):
        return
    strategies = tuple(filter(None, of.patch_strategy.split(",")))
    others = tuple(strategy for strategy in strategies if strategy != "merge")
    if "merge" in strategies and of.patch_merge_key:
        phrase = phrases.PATCH_MERGE_AND if others else phrases.PATCH_MERGE_ON
        yield phrase.filled(key=of.patch_merge_key, strategy=others)
        return
    if strategies == ("merge",):
        yield phrases.PATCH_MERGE
    elif strategies:
        yield phrases.PATCH_STRATEGY.filled(strategy=strategies)
    if of.patch_merge_key:
        yield phrases.PATCH_MERGE_KEY.filled(key=of.patch_merge_key)


def _describe_object(of: Facts) -> Iterator[Phrase]:
    if of.preserve_unknown_fields:
        yield phrases.PRESERVE_UNKNOWN
    if of.embedded_resource:
        yield phrases.EMBEDDED_RESOURCE
    yield from map(_describe_union, of.unions)
    yield from map(_describe_required_set, of.required_sets)


def _describe_union(union: Union) -> Phrase:
    fields = tuple(name for name, _ in union.fields)
    if union.discriminator:
        return phrases.UNION_BY.filled(fields=fields, discriminator=union.discriminator)
    return phrases.UNION.filled(fields=fields)


def _describe_required_set(of: RequiredSet) -> Phrase:
    return _SETS[of.rule].filled(fields=tuple(" + ".join(member) for member in of.members))
