"""Describe the keywords of a schema as constraints and rules.

To show a new keyword in every output format, yield a phrase for it here.
"""

from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import Phrase, Rule
from apiglot.model.api import Definition, Keywords, Number, Parameter, RequiredSet, Union, Validation
from apiglot.model.storage.yaml_writer import needs_quotes
from apiglot.model.types import Json
from apiglot.sources.prose.public_keys import remove_notes
from apiglot.sources.schemas.keywords import READERS
from apiglot.text.blocks import Block, EnumTable, EnumValue
from apiglot.text.description import parse_description

IMMUTABLE_RULES = frozenset({"self == oldSelf", "oldSelf == self"})
_REQUIRED_SET_PHRASES = {
    "exactly-one": phrases.EXACTLY_ONE,
    "at-least-one": phrases.AT_LEAST_ONE,
    "at-most-one": phrases.AT_MOST_ONE,
    "none": phrases.NONE_OF,
}
_COMBINATION_HEADINGS = {"allOf": (), "oneOf": (phrases.ONE_ALTERNATIVE,), "anyOf": (phrases.ANY_ALTERNATIVE,)}
_KEYWORDS_WITHOUT_PHRASE = frozenset({"description", "title", "readOnly", "deprecated", "x-kubernetes-validations"})
"""`Keywords` can hold these, but `list_constraints` does not show them."""
_OPEN = (Json({"additionalProperties": True}), Json({"additionalProperties": {}}))
"""These restrict nothing. The model keeps them, because they admit further fields in examples."""
_ANY_IP_ADDRESS = {"anyOf": [{"format": "ipv4"}, {"format": "ipv6"}]}


def list_constraints(keywords: Keywords, *, listed: bool = True) -> tuple[Phrase, ...]:
    """Return the constraints of a schema in page order, without those of its list items or map values.

    Pass `listed=False` to leave out the enum, if the page shows it as a table of values.
    """
    constraints = []
    if keywords.enum and listed:
        constraints.append(_describe_enum(keywords))
    constraints += _describe_values(keywords)
    constraints += _describe_bounds(keywords)
    constraints += _describe_sizes(keywords)
    constraints += _describe_merging(keywords)
    constraints += _describe_object(keywords)
    for fragment in keywords.other_rules:
        constraints += _describe_fragment(fragment)
    return tuple(constraints)


def _describe_enum(keywords: Keywords) -> Phrase:
    rows = name_values((EnumValue(value=format_value(value)) for value in keywords.enum), keywords)
    phrase = phrases.VALID_VALUES.filled(values=tuple(row.label for row in rows))
    if any(row.name for row in rows):
        return replace(phrase, named_values=tuple((row.value, row.name) for row in rows))
    return phrase


def name_values(rows: Iterable[EnumValue], keywords: Keywords) -> tuple[EnumValue, ...]:
    """Return the rows of an enum, with the names that the schema gives its values."""
    names = {entry.value.text: entry.name for entry in keywords.values if entry.name}
    return tuple(replace(row, name=names[row.value]) if row.value in names else row for row in rows)


def list_rules(keywords: Keywords, *, marked: bool) -> tuple[Rule, ...]:
    """Return the CEL rules, then the JSON Schema fragments that no constraint expresses.

    `marked` says that the value has the immutable badge. A rule that only repeats that badge is then left out.
    """
    rules = []
    for validation in keywords.validations:
        if marked and _is_plain_immutability_rule(validation):
            continue
        rules.append(_build_rule(validation))
    for fragment in keywords.other_rules:
        if _describe_fragment(fragment) or fragment in _OPEN:
            continue
        kept = fragment.value
        if isinstance(kept, dict):
            # Only nested notes go. The top-level keyword restricts the value, even if it is an extension.
            kept |= remove_notes(kept)
        rules.append(Rule(code=str(Json(kept, keep_order=True)), language="json"))
    return tuple(rules)


def _describe_fragment(fragment: Json) -> tuple[Phrase, ...]:
    """Return the constraints of a JSON Schema fragment, or nothing if it has to be shown as code."""
    if not isinstance(fragment.value, dict) or len(fragment.value) != 1:
        return ()
    [(keyword, content)] = fragment.value.items()
    return tuple(_describe_keyword(keyword, content)) or _describe_combination(keyword, content)


def _describe_keyword(keyword: str, content: Any) -> Iterator[Phrase]:
    """Yield the phrases for one raw keyword, or nothing if its content has none of these forms."""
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
        case "examples", {} if content and all("value" in example for example in content.values()):
            values = [Json(example["value"]) for example in content.values()]
            yield phrases.EXAMPLE.filled(value=tuple(map(format_value, values)))
        case "oneOf", [{"properties": dict(first)}, {"properties": dict(second)}]:
            yield from _describe_conditional_ip(first, second)
        case "anyOf" | "oneOf", [*branches] if all(branch.keys() == {"format"} for branch in branches):
            formats = tuple(sorted(str(branch["format"]) for branch in branches))
            yield phrases.IP_ADDRESS if formats == ("ipv4", "ipv6") else phrases.FORMATS.filled(formats=formats)


def _describe_combination(keyword: str, branches: Any) -> tuple[Phrase, ...]:
    """Spell out allOf, oneOf or anyOf over plain constraints. Return nothing if a branch has any other keyword."""
    if keyword not in _COMBINATION_HEADINGS:
        return ()
    constraints = list(_COMBINATION_HEADINGS[keyword])
    try:
        for number, branch in enumerate(branches, 1):
            if keyword != "allOf":
                constraints.append(phrases.ALTERNATIVE.filled(number=str(number)))
            constraints += _describe_branch(branch, path="")
    except KeyError, ValueError, TypeError, AttributeError:  # Raw JSON can have any shape.
        return ()
    return tuple(constraints)


def _describe_branch(schema: dict[str, Any], path: str) -> Iterator[Phrase]:
    """Yield the constraints of a raw schema and its properties. `path` leads from the branch to this schema.

    Raises:
        KeyError: No phrase expresses one of the keywords.
    """
    attributes = {}
    for keyword in schema.keys() - {"properties", "required", "format"}:
        if keyword in _KEYWORDS_WITHOUT_PHRASE:
            raise KeyError(keyword)
        attribute, convert = READERS[keyword]
        attributes[attribute] = convert(schema[keyword])

    constraints = list(list_constraints(Keywords(**attributes)))
    if "format" in schema:
        constraints.append(phrases.FORMATS.filled(formats=str(schema["format"])))
    if schema.get("required"):
        constraints += _describe_keyword("required", schema["required"])
    if constraints and path:
        yield phrases.IN_FIELD.filled(field=path)
    yield from constraints

    for name, property_schema in schema.get("properties", {}).items():
        yield from _describe_branch(property_schema, f"{path}.{name}" if path else name)


def _describe_conditional_ip(first: dict[str, Any], second: dict[str, Any]) -> Iterator[Phrase]:
    """Recognize "is an IP address if another field has this value", as in a Gateway's addresses.

    The arguments are the properties of the two branches of a `oneOf`:

        {"type": {"enum": ["IPAddress"]}, "value": {"anyOf": [{"format": "ipv4"}, {"format": "ipv6"}]}}
        {"type": {"not": {"enum": ["IPAddress"]}}}
    """
    selectors = [name for name, schema in first.items() if schema.keys() == {"enum"}]
    addresses = [name for name, schema in first.items() if schema == _ANY_IP_ADDRESS]
    if len(selectors) != 1 or len(addresses) != 1:
        return
    selector = selectors[0]
    if second == {selector: {"not": first[selector]}}:
        values = tuple(map(str, first[selector]["enum"]))
        yield phrases.IP_ADDRESS_IF.filled(field=selector, value=values, other=addresses[0])


def _describe_mapping(mapping: dict[str, str]) -> Iterator[Phrase]:
    for value, reference in mapping.items():
        full_name = reference.rpartition("/")[2]
        yield phrases.DISCRIMINATOR_VALUE.filled(value=value, type=full_name.rpartition(".")[2])


def _build_rule(validation: Validation) -> Rule:
    details = []
    if validation.reason:
        details.append(phrases.RULE_REASON.filled(reason=validation.reason))
    if validation.field_path:
        details.append(phrases.RULE_FIELD.filled(path=validation.field_path))
    if validation.optional_old_self:
        details.append(phrases.RULE_OLD_SELF)
    return Rule(
        message=parse_description(validation.message).blocks,
        code=validation.rule,
        computed=validation.message_expression,
        facts=tuple(details),
    )


def _is_plain_immutability_rule(validation: Validation) -> bool:
    has_message = validation.message or validation.message_expression
    return validation.rule.strip() in IMMUTABLE_RULES and not has_message


def split_values(blocks: tuple[Block, ...], keywords: Keywords) -> tuple[tuple[Block, ...], EnumTable | None]:
    """Separate a description from its table of values, and add the enum values that the table lacks.

    If the description has no such table, the result has none: the enum is shown as a constraint.
    """
    tables = [block for block in blocks if isinstance(block, EnumTable)]
    if not tables:
        return blocks, None
    prose = tuple(block for block in blocks if not isinstance(block, EnumTable))

    rows: list[EnumValue] = []
    for table in tables:
        rows += table.values
    described = {row.value for row in rows}
    enum = _enum(keywords)
    rows += [EnumValue(value=value, text="") for value in map(format_value, enum) if value not in described]

    is_open = not enum and all(table.open for table in tables)
    return prose, EnumTable(values=name_values(rows, keywords.items or keywords), open=is_open)


def _enum(keywords: Keywords) -> tuple[Json, ...]:
    """Return the enum of a value or of its items, which descriptions do not distinguish."""
    return keywords.enum or (keywords.items.enum if keywords.items else ())


def fixed_values(definition: Definition) -> dict[str, str]:
    """Return the values of `apiVersion` and `kind`, unless the type has several kinds, as DeleteOptions has."""
    if len(definition.kinds) != 1:
        return {}
    gvk = definition.kinds[0]
    return {"apiVersion": gvk.api_version, "kind": gvk.kind}


def format_value(value: Json) -> str:
    """Format a string as it is, unless it is empty or its whitespace matters, and any other value as JSON."""
    text = value.value
    if not isinstance(text, str):
        return str(value)
    if text and text == " ".join(text.split()):
        return text
    # HTML collapses consecutive spaces.
    return str(value).replace("  ", " \\u0020")


@lru_cache(maxsize=4096)
def format_default(value: Json) -> str:
    """Format a value so that it can be pasted into a manifest: a string that YAML would misread gets quotes."""
    text = format_value(value)
    is_bare_string = text == value.value
    return str(value) if is_bare_string and needs_quotes(text) else text


def value_phrase(phrase: Phrase, value: Json) -> Phrase:
    """Fill a phrase with one JSON value."""
    return phrase.filled(value=format_value(value))


def _describe_values(keywords: Keywords) -> Iterator[Phrase]:
    if keywords.default is not UNSET:
        # A parameter is not written in YAML, so its default needs no quotes.
        formatter = format_value if isinstance(keywords, Parameter) else format_default
        yield phrases.DEFAULT.filled(value=formatter(keywords.default))
    if keywords.example is not UNSET:
        yield value_phrase(phrases.EXAMPLE, keywords.example)
    if keywords.nullable:
        yield phrases.NULLABLE
    if isinstance(keywords, Parameter):
        yield from _describe_serialization(keywords)


def _describe_serialization(parameter: Parameter) -> Iterator[Phrase]:
    """Yield `style` and `explode`, unless they are the defaults for the parameter's location."""
    default = replace(parameter, style="", explode=None).serialization
    if parameter.serialization == default:
        return
    style, _ = parameter.serialization
    if parameter.explode is None:
        yield phrases.SERIALIZATION.filled(style=(style,))
    else:
        yield phrases.SERIALIZATION.filled(style=(style, f"explode: {Json(parameter.explode)}"))


def _describe_bounds(keywords: Keywords) -> Iterator[Phrase]:
    if keywords.minimum is not None:
        phrase = phrases.ABOVE if keywords.exclusive_minimum else phrases.MINIMUM
        yield phrase.filled(value=_format_number(keywords.minimum))
    if keywords.maximum is not None:
        phrase = phrases.BELOW if keywords.exclusive_maximum else phrases.MAXIMUM
        yield phrase.filled(value=_format_number(keywords.maximum))
    if keywords.multiple_of is not None:
        yield phrases.MULTIPLE_OF.filled(value=_format_number(keywords.multiple_of))


def _format_number(value: Number) -> str:
    return str(int(value)) if isinstance(value, float) and value.is_integer() else str(value)


def _describe_sizes(keywords: Keywords) -> Iterator[Phrase]:
    sizes = (
        (phrases.MIN_LENGTH, keywords.min_length),
        (phrases.MAX_LENGTH, keywords.max_length),
        (phrases.MIN_ITEMS, keywords.min_items),
        (phrases.MAX_ITEMS, keywords.max_items),
        (phrases.MIN_PROPERTIES, keywords.min_properties),
        (phrases.MAX_PROPERTIES, keywords.max_properties),
    )
    for phrase, size in sizes:
        if size is not None:
            yield phrase.filled(value=str(size))
    if keywords.unique_items:
        yield phrases.UNIQUE_ITEMS
    if keywords.pattern is not None:
        yield phrases.PATTERN.filled(value=format_value(Json(keywords.pattern)))


def _describe_merging(keywords: Keywords) -> Iterator[Phrase]:
    """Yield how server-side apply, and then a strategic merge patch, treat the value."""
    if keywords.list_type == "map" and keywords.list_map_keys:
        yield phrases.LIST_MAP.filled(type="map", keys=keywords.list_map_keys)
    elif keywords.list_type == "map":
        yield phrases.LIST_MAP_KEYLESS.filled(type="map")
    elif keywords.list_type == "set":
        yield phrases.LIST_SET.filled(type="set")
    elif keywords.list_type:
        yield phrases.LIST_ATOMIC.filled(type=keywords.list_type)

    if keywords.map_type == "atomic":
        yield phrases.MAP_ATOMIC.filled(type="atomic")
    elif keywords.map_type:
        yield phrases.MAP_GRANULAR.filled(type=keywords.map_type)
    yield from _describe_patching(keywords)


def _describe_patching(keywords: Keywords) -> Iterator[Phrase]:
    """Yield how a strategic merge patch treats the value. The strategy can be a list: `merge,retainKeys`."""
    if not (keywords.patch_strategy or keywords.patch_merge_key):
        return
    strategies = tuple(filter(None, keywords.patch_strategy.split(",")))
    others = tuple(strategy for strategy in strategies if strategy != "merge")
    if "merge" in strategies and keywords.patch_merge_key:
        phrase = phrases.PATCH_MERGE_AND if others else phrases.PATCH_MERGE_ON
        yield phrase.filled(key=keywords.patch_merge_key, strategy=others)
        return
    if strategies == ("merge",):
        yield phrases.PATCH_MERGE
    elif strategies:
        yield phrases.PATCH_STRATEGY.filled(strategy=strategies)
    if keywords.patch_merge_key:
        yield phrases.PATCH_MERGE_KEY.filled(key=keywords.patch_merge_key)


def _describe_object(keywords: Keywords) -> Iterator[Phrase]:
    if keywords.preserve_unknown_fields:
        yield phrases.PRESERVE_UNKNOWN
    if keywords.embedded_resource:
        yield phrases.EMBEDDED_RESOURCE
    yield from filter(None, map(_describe_union, keywords.unions))
    yield from filter(None, map(_describe_required_set, keywords.required_sets))


def _describe_union(union: Union) -> Phrase | None:
    """Return None for one field without a discriminator, which restricts nothing."""
    fields = tuple(name for name, _ in union.fields)
    if len(fields) == 1:
        if not union.discriminator:
            return None
        return phrases.UNION_OF_ONE.filled(field=fields, discriminator=union.discriminator)
    if union.discriminator:
        return phrases.UNION_BY.filled(fields=fields, discriminator=union.discriminator)
    return phrases.UNION.filled(fields=fields)


def _describe_required_set(choice: RequiredSet) -> Phrase | None:
    alternatives = tuple(" + ".join(field_names) for field_names in choice.members)
    if len(alternatives) == 1:
        if choice.rule == "at-most-one":
            return None  # At most one of one restricts nothing.
        phrase = phrases.MUST_NOT_BE_SET if choice.rule == "none" else phrases.MUST_BE_SET
        return phrase.filled(field=alternatives)
    return _REQUIRED_SET_PHRASES[choice.rule].filled(fields=alternatives)
