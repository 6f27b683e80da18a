"""Compare the constraints and texts of one value. `KEYWORD_COMPARISONS` has a row for each attribute of `Keywords`."""

import re
from collections.abc import Iterator
from fractions import Fraction
from typing import Any, NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.location import WRITE_ONLY, Location
from apiglot.changes.rules import classify
from apiglot.changes.schemas.pairing import compare_choices, compare_validations
from apiglot.changes.schemas.raw_rules import judge_raw_rules
from apiglot.changes.tables import Comparison, compare_records, flag_row, format_value, optional_row, value_row
from apiglot.changes.verdicts.effects import find_refused_string
from apiglot.model.api import Keywords, Number
from apiglot.model.types import Json
from apiglot.model.views.idioms import move_enum_to_items
from apiglot.text.blocks import EnumTable
from apiglot.text.description import parse_description
from apiglot.text.openings import drop_added_opening


def align_list_enums(base: Any, revision: Any, location: Location) -> tuple[Any, Any]:
    """Return two values' keywords with the enum on the items, if one REST list has it there and the other on itself."""

    def is_moved(source: Keywords, target: Keywords) -> bool:
        item_enum = source.items.enum if source.items else ()
        is_on_list = source.enum and item_enum in ((), source.enum)  # Some documents repeat it in both places.
        return bool(is_on_list and not target.enum and target.items and target.items.enum)

    if not (location.is_rest and (is_moved(base, revision) or is_moved(revision, base))):
        return base, revision
    old, new = location.context.old, location.context.new
    return move_enum_to_items(old.type, base), move_enum_to_items(new.type, revision)


def _compare_enums(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """Report each added or removed value, or the enum as a whole if only one side has one."""
    if not base.enum:
        rule = "enum-published" if location.enums_unpublished else "enum-added"
        yield location.create_change(rule, "", _format_enum(revision.enum))
    elif not revision.enum:
        rule = "enum-withdrawn" if location.enums_unpublished else "enum-removed"
        yield location.create_change(rule, _format_enum(base.enum), "")
    else:
        description = base.description or _find_field_description(location)
        variant = "open-set" if _is_open_set(description) else ""
        is_disjoint = set(base.enum).isdisjoint(revision.enum)
        for change in location.compare_sets("enum-value", base.enum, revision.enum, variant=variant):
            yield _escalate(change) if is_disjoint else change


def _find_field_description(location: Location) -> str:
    """Return the old description of the nearest field. It also describes that field's list items and map values."""
    context = location.context
    while not context.name and context.parent:  # Items and map values have no name.
        context = context.parent
    return context.old.keywords.description


def _escalate(change: Change) -> Change:
    """Raise the verdict of a change that leaves no old value valid: every response will now surprise old clients."""
    if change.adjustment == "surprises-readers":
        return classify(change, "all-values-new")
    return change


def _format_enum(enum: tuple[Json, ...]) -> str:
    return ", ".join(sorted(set(map(str, enum))))


class _Bound(NamedTuple):
    limit: Number
    is_exclusive: bool = False


def _bound_row(attribute: str, keyword: str, *, is_upper: bool) -> Comparison:
    """Return the row for a limit such as `max_items` (keyword `maxItems`), and its exclusive flag if it has one."""
    flag = f"exclusive_{attribute}"

    def read_bound(keywords: Keywords) -> _Bound | None:
        limit = getattr(keywords, attribute)
        if limit is None:
            return None
        return _Bound(limit, is_exclusive=getattr(keywords, flag, False))

    def compare(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
        old, new = read_bound(base), read_bound(revision)
        if old != new:
            old_text, new_text = _format_bound(keyword, old), _format_bound(keyword, new)
            is_tighter = _is_tighter(old, new, is_upper=is_upper)
            yield _bound_change(location, keyword, old_text, new_text, is_tighter=is_tighter)
        else:  # An exclusive flag without a limit.
            old_flag, new_flag = Json(getattr(base, flag)), Json(getattr(revision, flag))
            yield location.extend(f" {flag}").create_change("unclassified", old_flag, new_flag, adjustment="equivalent")

    if flag in Keywords.__struct_fields__:
        return (attribute, flag), compare
    return (attribute,), compare


def _is_tighter(old: _Bound | None, new: _Bound | None, *, is_upper: bool) -> bool:
    if old is None:
        return True
    if new is None:
        return False
    if new.limit == old.limit:
        return new.is_exclusive and not old.is_exclusive
    return new.limit < old.limit if is_upper else new.limit > old.limit


def _format_bound(keyword: str, bound: _Bound | None) -> str:
    """Format a limit with its keyword: `minimum 2`, `exclusiveMinimum 2`."""
    if bound is None:
        return ""
    if bound.is_exclusive:
        keyword = f"exclusive{keyword[0].upper()}{keyword[1:]}"
    return f"{keyword} {Json(bound.limit).text}"


def _bound_change(location: Location, keyword: str, base: str, revision: str, *, is_tighter: bool) -> Change:
    """Create the change for a limit. `base` and `revision` are formatted, and empty on a side without the limit."""
    rule = "bound-tightened" if is_tighter else "bound-loosened"
    variant = "" if base and revision else "alone"
    change = _locate_bound(location, keyword).create_change(rule, base, revision, variant=variant)
    if change.adjustment in ("equivalent", "implied"):
        return replace(change, variant="redundant")
    if _are_ranges_disjoint(location, keyword):
        return _escalate(change)
    return change


def _are_ranges_disjoint(location: Location, keyword: str) -> bool:
    """Return whether no number, or no size, is allowed both before and after."""
    old, new = location.context.old, location.context.new
    if keyword in ("minimum", "maximum"):
        old_low, old_high = old.value_range
        new_low, new_high = new.value_range
    else:
        old_low, old_high = old.size_range
        new_low, new_high = new.size_range
    return max(old_low, new_low) > min(old_high, new_high)


def _locate_bound(location: Location, keyword: str) -> Location:
    """Add the keyword to the path. The label does not need it, because the operands show it."""
    return replace(location, path=f"{location.path} {keyword}")


def _compare_multiples(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """Report `multipleOf` as a bound: 2 to 4 tightens it, 4 to 2 loosens it, and 2 to 3 does both."""
    old, new = base.multiple_of, revision.multiple_of
    old_text, new_text = _format_step(old), _format_step(new)
    if old is None or (new is not None and _is_multiple(new, of=old)):
        yield _bound_change(location, "multipleOf", old_text, new_text, is_tighter=True)
    elif new is None or _is_multiple(old, of=new):
        yield _bound_change(location, "multipleOf", old_text, new_text, is_tighter=False)
    else:
        yield _locate_bound(location, "multipleOf").create_change("bound-changed", old_text, new_text)


def _format_step(step: Number | None) -> str:
    return "" if step is None else _format_bound("multipleOf", _Bound(step))


def _is_multiple(number: Number, *, of: Number) -> bool:
    # As floats, 0.3 is not a multiple of 0.1.
    return of != 0 and Fraction(str(number)) % Fraction(str(of)) == 0


def _compare_uniqueness(_base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """Report `uniqueItems` as a bound."""
    if revision.unique_items:
        yield _bound_change(location, "uniqueItems", "", "uniqueItems", is_tighter=True)
    else:
        yield _bound_change(location, "uniqueItems", "uniqueItems", "", is_tighter=False)


def _compare_patterns(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """Report a changed pattern, if possible with a string that a REST request can no longer send.

    A CRD gets a whole manifest as its proof instead, from `counterexamples`.
    """
    change = location.compare_optional("pattern", base.pattern, revision.pattern)
    if base.pattern == "" and change.effect == "may-break" and location.direction == "response":
        change = classify(change, "response-only")  # The empty pattern allowed every string.

    is_replaced = base.pattern is not None and bool(revision.pattern)
    is_undecided = is_replaced and change.effect == "may-break"
    is_sent = location.direction in ("request", "both")
    if is_undecided and is_sent:
        refused = find_refused_string(location.context)
        if refused is not None:
            change = replace(change, detail=f"{Json(refused)} no longer matches")
            change = classify(change, "proven")
    yield change


def _compare_other_rules(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """Compare raw JSON Schema. `writeOnly` restricts responses, unlike every other keyword."""
    old, new = set(base.other_rules), set(revision.other_rules)
    changes = list(location.compare_sets("schema-rule", old - {WRITE_ONLY}, new - {WRITE_ONLY}))
    if location.is_rest and not location.is_unused:
        yield from judge_raw_rules(changes, location)
    else:
        yield from changes

    if WRITE_ONLY in old - new:
        yield location.compare_optional("schema-rule", WRITE_ONLY, None, variant="write-only")
    elif WRITE_ONLY in new - old:
        yield location.compare_optional("schema-rule", None, WRITE_ONLY, variant="write-only")


def _compare_documented_values(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """Compare the meanings of values as one description. `enum` decides which values are valid."""
    old, new = _describe_values(base), _describe_values(revision)
    if old != new:
        yield from compare_descriptions(Keywords(description=old), Keywords(description=new), location)
    else:  # A row that yields nothing would be reported as `unclassified`.
        yield replace(location.create_change("description-changed"), level="hidden")


def _describe_values(keywords: Keywords) -> str:
    paragraphs = [f"{value.value}: {value.title} {value.description}" for value in keywords.meanings]
    paragraphs += [f"{value.value} ({value.name})" for value in keywords.values if value.name]
    return "\n\n".join(sorted(paragraphs))


def _compare_read_only(_base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """Report `readOnly`. Once a required field of a REST API loses it, clients must send that field."""
    if revision.read_only:
        yield location.create_change("read-only-added")
    else:
        is_required = location.is_rest and getattr(revision, "required", False)
        yield location.create_change("read-only-removed", variant="required" if is_required else "")


def _compare_examples(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    yield location.create_change("example-changed", format_value(base.examples), format_value(revision.examples))


def _compare_items(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """Compare the constraints on list items or map values."""
    yield from compare_records(
        base.items or Keywords(), revision.items or Keywords(), location.enter_items(), KEYWORD_COMPARISONS
    )


_DEFAULT_MAP_TYPE = "granular"


def _compare_list_types(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """Report a new list type and its keys as one change."""
    if base.list_type == revision.list_type:
        yield location.create_change("map-keys-changed", _format_keys(base), _format_keys(revision))
        return

    if base.list_type is None:
        rule = "list-type-stated"
    elif revision.list_type is None:
        rule = "list-type-withdrawn"
    else:
        rule = "list-type-changed"
    yield location.create_change(rule, _format_list_type(base), _format_list_type(revision))


def _format_keys(keywords: Keywords) -> str:
    return ", ".join(sorted(keywords.list_map_keys))


def _format_list_type(keywords: Keywords) -> str:
    """Format a list type with its keys: `atomic`, `map (name, port)`."""
    list_type = keywords.list_type or ""
    keys = _format_keys(keywords)
    return f"{list_type} ({keys})".lstrip() if keys else list_type


def _compare_map_types(base: Keywords, revision: Keywords, location: Location) -> Iterator[Change]:
    """An absent map type means `granular`."""
    old, new = base.map_type or "", revision.map_type or ""
    is_same = (old or _DEFAULT_MAP_TYPE) == (new or _DEFAULT_MAP_TYPE)
    yield location.create_change("map-type-changed", old, new, variant="default" if is_same else "")


_OPEN_SET = re.compile(
    r"\b(?:additional|more|new|other|further)?\s*values\s+(?:may|might|can|could|are\s+considered\s+to)\s+be\s+added\b"
    r"|\b(?:list|set|enum)\s+(?:may|might|can|could)\s+be\s+(?:expanded|extended)\b"
    r"|\bhandle\s+(?:additional|new|other|unknown)\s+values\b",
    re.IGNORECASE,
)
"""Matches "new values may be added", "this list may be expanded" and "handle unknown values"."""


def compare_descriptions(base: Any, revision: Any, location: Location) -> Iterator[Change]:
    """Report a changed description. It is `restyled` if only letter case, white space or an added opening differ.

    `base` and `revision` are any records with a `description`. The caller must have found that the two differ.
    """
    old, new = base.description, drop_added_opening(base.description, revision.description, location.field)
    if new != revision.description:
        # A label such as "Image name" gets its full stop when it becomes a sentence.
        old, new = old.removesuffix("."), new.removesuffix(".")
    is_restyled = _normalize_text(old) == _normalize_text(new)
    variant = "restyled" if is_restyled else ""
    yield location.create_change("description-changed", base.description, revision.description, variant=variant)


def _normalize_text(text: str) -> str:
    return " ".join(text.split()).casefold()


def _is_open_set(description: str) -> bool:
    """Return whether a description announces that enum values may be added."""
    if _OPEN_SET.search(description):
        return True
    return any(isinstance(block, EnumTable) and block.open for block in parse_description(description).blocks)


KEYWORD_COMPARISONS: tuple[Comparison, ...] = (
    value_row("title", "title-changed"),
    (("description",), compare_descriptions),
    value_row("example", "example-changed"),
    (("examples",), _compare_examples),
    optional_row("default", "default"),
    (("enum",), _compare_enums),
    (("read_only",), _compare_read_only),
    flag_row("deprecated", "deprecation-added", "deprecation-removed"),
    value_row("sunset", "sunset-changed"),
    flag_row("nullable", "nullable-added", "nullable-removed"),
    _bound_row("minimum", "minimum", is_upper=False),
    _bound_row("maximum", "maximum", is_upper=True),
    (("multiple_of",), _compare_multiples),
    _bound_row("min_length", "minLength", is_upper=False),
    _bound_row("max_length", "maxLength", is_upper=True),
    _bound_row("min_items", "minItems", is_upper=False),
    _bound_row("max_items", "maxItems", is_upper=True),
    _bound_row("min_properties", "minProperties", is_upper=False),
    _bound_row("max_properties", "maxProperties", is_upper=True),
    (("unique_items",), _compare_uniqueness),
    (("pattern",), _compare_patterns),
    (("list_type", "list_map_keys"), _compare_list_types),
    (("map_type",), _compare_map_types),
    value_row("patch_strategy", "patch-strategy-changed"),
    value_row("patch_merge_key", "merge-key-changed"),
    flag_row("preserve_unknown_fields", "preserve-unknown-fields-added", "preserve-unknown-fields-removed"),
    flag_row("embedded_resource", "embedded-resource-added", "embedded-resource-removed"),
    (("validations",), compare_validations),
    (("unions", "required_sets"), compare_choices),
    (("other_rules",), _compare_other_rules),
    (("discriminator",), None),  # `SchemaComparer` compares it, because its values depend on the type.
    (("values",), _compare_documented_values),
    (("xml",), None),  # `XmlComparer` compares it, because it matters only in XML.
    (("badges", "any_of", "go_type", "internal"), None),
    (("items",), _compare_items),
)
"""How each attribute of `Keywords` is compared. A row's function runs only if one of its attributes differs."""
