"""Facts of a schema in words."""

from typing import Any

import pytest
from apiglot.document.fields.constraints import list_constraints, list_rules, split_values
from apiglot.document.nodes import Phrase
from apiglot.model.api import BadgeOverrides, Keywords, RequiredSet, Union, Validation
from apiglot.model.types import Json
from apiglot.text.blocks import EnumTable, EnumValue, Paragraph

from tests.document.builders import details_of, field


def constraint_texts(badges: BadgeOverrides | None = None, **stated: Any) -> list[str]:
    return list(map(str, details_of(field("a", badges=badges, **stated)).constraints))


@pytest.mark.parametrize(
    ("expected", "stated"),
    [
        ("Default: false", {"default": Json(False)}),
        *((f'Default: "{text}"', {"default": Json(text)}) for text in ("True", "1", "*", "n", "1e3", "a: b", "a #b")),
        ("Default: 25%", {"default": Json("25%")}),
        ("Default: 0", {"default": Json(0)}),
        ('Default: ""', {"default": Json("")}),
        ("Default: []", {"default": Json([])}),
        ("Default: {}", {"default": Json({})}),
        ("Default: null", {"default": Json(None)}),
        ('Default: {"a": 1, "b": 2}', {"default": Json({"b": 2, "a": 1})}),
        ("Example: Oak", {"example": Json("Oak")}),
        ("May be null", {"nullable": True}),
        ("Minimum: 0", {"minimum": 0}),
        ("Minimum: 1", {"minimum": 1.0}),
        ("Minimum: 0.5", {"minimum": 0.5}),
        ("Greater than 0", {"minimum": 0, "exclusive_minimum": True}),
        ("Maximum: 9", {"maximum": 9}),
        ("Less than 9", {"maximum": 9, "exclusive_maximum": True}),
        ("Multiple of 5", {"multiple_of": 5}),
        ("Minimum length: 0", {"min_length": 0}),
        ("Maximum length: 63", {"max_length": 63}),
        ("Minimum number of items: 1", {"min_items": 1}),
        ("Maximum number of items: 8", {"max_items": 8}),
        ("Unique items", {"unique_items": True}),
        ("Minimum number of keys: 1", {"min_properties": 1}),
        ("Maximum number of keys: 8", {"max_properties": 8}),
        ("Pattern: ^a|b$", {"pattern": "^a|b$"}),
        ('Pattern: ""', {"pattern": ""}),
        ('Pattern: " ^a"', {"pattern": " ^a"}),
        ('Default: "if x:\\n \\u0020run"', {"default": Json("if x:\n  run")}),
        ("An IPv4 or IPv6 address", {"other_rules": (Json({"anyOf": [{"format": "ipv6"}, {"format": "ipv4"}]}),)}),
        (
            "One of the formats cidr, ipv4",
            {"other_rules": (Json({"oneOf": [{"format": "ipv4"}, {"format": "cidr"}]}),)},
        ),
        ("Also required: a, b", {"other_rules": (Json({"required": ["a", "b"]}),)}),
        ("No other fields are allowed", {"other_rules": (Json({"additionalProperties": False}),)}),
        ("Write-only", {"other_rules": (Json({"writeOnly": True}),)}),
        ("Type selected by type", {"other_rules": (Json({"discriminator": "type"}),)}),
        ("Example: x, 1", {"other_rules": (Json({"examples": {"a": {"value": "x"}, "b": {"value": 1}}}),)}),
        ("List type: atomic, replaced as a whole", {"list_type": "atomic"}),
        ("List type: set, unique values", {"list_type": "set"}),
        ("List type: map, merged by the key a, b", {"list_type": "map", "list_map_keys": ("a", "b")}),
        ("List type: map", {"list_type": "map"}),
        ("Map type: atomic, replaced as a whole", {"map_type": "atomic"}),
        ("Map type: granular, merged key by key", {"map_type": "granular"}),
        ("patch strategy: merge on key type", {"patch_strategy": "merge", "patch_merge_key": "type"}),
        ("patch strategy: merge", {"patch_strategy": "merge"}),
        (
            "patch strategy: merge on key name, retainKeys",
            {"patch_strategy": "merge,retainKeys", "patch_merge_key": "name"},
        ),
        ("patch strategy: retainKeys", {"patch_strategy": "retainKeys"}),
        ("patch strategy: merge, retainKeys", {"patch_strategy": "merge,retainKeys"}),
        ("patch merge key: name", {"patch_merge_key": "name"}),
        ("Unknown fields are preserved", {"preserve_unknown_fields": True}),
        ("Holds a complete object with its own apiVersion, kind and metadata", {"embedded_resource": True}),
        ("At most one of a, b may be set", {"unions": (Union(fields=(("a", "A"), ("b", "B"))),)}),
        (
            "At most one of a, b may be set, selected by type",
            {"unions": (Union(discriminator="type", fields=(("a", "A"), ("b", "B"))),)},
        ),
        (
            "Exactly one of a, b + c must be set",
            {"required_sets": (RequiredSet(rule="exactly-one", members=(("a",), ("b", "c"))),)},
        ),
        ("None of a, b may be set", {"required_sets": (RequiredSet(rule="none", members=(("a",), ("b",))),)}),
        ("a must not be set", {"required_sets": (RequiredSet(rule="none", members=(("a",),)),)}),
        ("a must be set", {"required_sets": (RequiredSet(rule="exactly-one", members=(("a",),)),)}),
        (
            "The value of type decides whether a may be set",
            {"unions": (Union(discriminator="type", fields=(("a", "A"),)),)},
        ),
    ],
)
def test_a_fact_is_said_in_words(expected: str, stated: dict[str, Any]):
    assert [expected] == constraint_texts(**stated)


def test_at_most_one_of_one_field_is_no_constraint():
    assert [] == constraint_texts(unions=(Union(fields=(("a", "A"),)),))
    assert [] == constraint_texts(required_sets=(RequiredSet(rule="at-most-one", members=(("a",),)),))


def test_a_discriminator_says_which_value_means_which_type():
    rule = {"propertyName": "type", "mapping": {"round": "#/components/schemas/io.example.Circle", "even": "Square"}}

    assert ["Type selected by type", "even is Square", "round is Circle"] == constraint_texts(
        other_rules=(Json({"discriminator": rule}),)
    )


def test_an_address_that_another_field_asks_for_is_said_in_words():
    """The addresses of a Gateway."""
    address = {"anyOf": [{"format": "ipv4"}, {"format": "ipv6"}]}
    kind = {"enum": ["IPAddress"]}
    rule = {"oneOf": [{"properties": {"type": kind, "value": address}}, {"properties": {"type": {"not": kind}}}]}

    assert ["If type is IPAddress, value is an IPv4 or IPv6 address"] == constraint_texts(other_rules=(Json(rule),))
    assert [] == constraint_texts(other_rules=(Json({"oneOf": [*rule["oneOf"], {}]}),))


def test_schema_with_words_is_not_shown_as_code():
    stated = Keywords(other_rules=(Json({"additionalProperties": False}), Json({"not": {"pattern": "^a"}})))

    assert ['{"not": {"pattern": "^a"}}'] == [rule.code for rule in list_rules(stated, marked=False)]


def test_nothing_is_said_of_a_schema_that_states_nothing():
    assert [] == constraint_texts()


def test_facts_stand_in_one_order():
    expected = ["Default: 1", "Minimum: 0", "List type: set, unique values", "Feature gate: Grow (alpha)"]

    assert expected == constraint_texts(
        BadgeOverrides(feature_gate="Grow", stage="alpha"), list_type="set", minimum=0, default=Json(1)
    )


@pytest.mark.parametrize(
    ("expected", "marks"),
    [
        ("Feature gate: Grow", BadgeOverrides(feature_gate="Grow")),
        ("Feature gate: Grow (alpha)", BadgeOverrides(feature_gate="Grow", stage="alpha")),
        ("Feature gate: Grow (beta)", BadgeOverrides(feature_gate="Grow", stage="beta")),
    ],
)
def test_a_feature_gate_names_its_stage(expected: str, marks: BadgeOverrides):
    assert [expected] == constraint_texts(marks)


def test_values_of_an_enum_stay_what_they_are():
    [phrase] = list_constraints(Keywords(enum=(Json("!="), Json("="), Json(301), Json(True), Json(""))))

    assert 'Valid values: !=, =, 301, true, ""' == str(phrase)


def rules_of(*, marked: bool = True, **stated: Any) -> list[tuple[str, str]]:
    found = list_rules(Keywords(**stated), marked=marked)
    return [("".join(getattr(block, "text", "") for block in rule.message), rule.code) for rule in found]


def test_a_rule_has_its_message_first_and_its_expression():
    rule = Validation(rule="self.a > 0", message="a must be positive")

    assert [("a must be positive", "self.a > 0")] == rules_of(validations=(rule,))


def test_a_rule_says_how_it_is_reported():
    rule = Validation(
        rule="x",
        message_expression="'no ' + self.a",
        reason="FieldValueInvalid",
        field_path=".a",
        optional_old_self=True,
    )

    [found] = list_rules(Keywords(validations=(rule,)), marked=True)

    assert "'no ' + self.a" == found.computed
    assert ["Reason: FieldValueInvalid", "Reported at: .a", "Also checked when there is no previous value"] == list(
        map(str, found.facts)
    )


def test_a_rule_that_the_mark_immutable_says_is_not_repeated():
    rule = Validation(rule="self == oldSelf")

    assert [] == rules_of(validations=(rule,))
    assert ["immutable"] == [badge.id for badge in details_of(field("a", validations=(rule,))).badges]


def test_the_immutability_rule_is_shown_if_its_badge_is_turned_off():
    rule = Validation(rule="self == oldSelf")

    details = details_of(field("a", validations=(rule,), badges=BadgeOverrides(immutable=False)))

    assert details.badges == ()
    assert [each.code for each in details.rules] == ["self == oldSelf"]


def test_the_message_of_a_rule_is_shown_whatever_the_mark_says():
    rule = Validation(rule="self == oldSelf", message="Value is immutable")

    assert [("Value is immutable", "self == oldSelf")] == rules_of(validations=(rule,))


def test_an_item_has_no_mark_so_its_rule_stays():
    rule = Validation(rule="self == oldSelf")

    assert [("", "self == oldSelf")] == rules_of(marked=False, validations=(rule,))


def test_schema_without_words_of_its_own_is_shown_as_code():
    assert [("", '{"not": {"required": ["a"]}}')] == rules_of(other_rules=(Json({"not": {"required": ["a"]}}),))


def test_the_table_of_a_text_has_every_value_of_the_schema():
    told = EnumTable(values=(EnumValue(value="A", text="is first"),))
    blocks = (Paragraph(text="Which."), told)

    prose, table = split_values(blocks, Keywords(enum=(Json("A"), Json("B"))))

    assert (Paragraph(text="Which."),) == prose
    assert table is not None
    assert [("A", "is first"), ("B", "")] == [(value.value, value.text) for value in table.values]


def test_values_stated_for_a_list_are_those_of_its_items():
    blocks = (EnumTable(values=(EnumValue(value="A"),)),)

    _, table = split_values(blocks, Keywords(items=Keywords(enum=(Json("A"), Json("B")))))

    assert table is not None
    assert ["A", "B"] == [value.value for value in table.values]


@pytest.mark.parametrize(("expected", "enum"), [(True, ()), (False, (Json("A"),))])
def test_a_schema_with_an_enum_is_never_open(expected: bool, enum: tuple[Json, ...]):  # noqa: FBT001 - a row of the table
    """Prose that allows other values counts only where the schema lists none."""
    table = EnumTable(values=(EnumValue(value="A"),), open=True)

    _, found = split_values((table,), Keywords(enum=enum))

    assert found is not None
    assert expected is found.open


def test_a_phrase_without_values_is_its_message():
    assert "Braces {stay}" == str(Phrase(msgid="Braces {stay}"))
