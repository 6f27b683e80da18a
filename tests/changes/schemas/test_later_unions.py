"""A named union after the first parent of an `allOf` cannot come, go or be replaced unnoticed."""

import pytest

from tests.changes.schemas.families import define, field, import_model, list_findings, ref, write_model

OBJECTS = ("Base", "Mixin", "Card", "Cash", "Gift")
UNIONS = {"CardOrCash": ("Card", "Cash"), "Renamed": ("Cash", "Card"), "CardOrGift": ("Card", "Gift")}
SUBTYPES = {"Alias": ("CardOrCash",), "Paid": ("Mixin", "CardOrCash"), "Gifted": ("Mixin", "CardOrGift")}


def extend(*parents):
    return {"allOf": [ref(name) for name in parents]}


def list_schemas():
    schemas = {name: {"required": [name.lower()], "properties": {name.lower(): {"type": "string"}}} for name in OBJECTS}
    schemas["Mixin"]["required"] = []
    schemas |= {name: {"oneOf": [ref(option) for option in options]} for name, options in UNIONS.items()}
    return schemas | {name: extend(*parents) for name, parents in SUBTYPES.items()}


def import_order(parents, name="Order", direction="request"):
    return import_model(list_schemas() | {name: extend(*parents.split())}, **{direction: name})


def write_order(parents, name="Order", direction="request"):
    types = [define(name, field(name.lower(), required=name != "Mixin")) for name in OBJECTS]
    types += [define(name, type=f"oneOf({', '.join(options)})") for name, options in UNIONS.items()]
    for subtype, (first, *later) in (SUBTYPES | {name: parents.split()}).items():
        types.append(define(subtype, type=first, bases=later))
    return write_model(types, **{direction: name})


def list_unclassified(base, revision):
    return [(change.level, change.path) for change in list_findings(base, revision) if change.rule == "unclassified"]


@pytest.mark.parametrize("create", [import_order, write_order])
@pytest.mark.parametrize("direction", ["request", "response"])
@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Base", "Base CardOrCash"),
        ("Base CardOrCash", "Base CardOrGift"),
        ("Base CardOrCash", "Base CardOrCash CardOrGift"),
        ("CardOrCash", "CardOrCash CardOrGift"),
        ("Card", "Card CardOrGift"),
        ("Card CardOrCash", "Card CardOrGift"),
        ("Base", "Base Alias"),
        ("Base Mixin", "Base Paid"),
        ("Paid", "Gifted"),
    ],
)
def test_a_later_union_that_comes_or_goes_is_one_error(create, direction, old, new):
    base, revision = create(old, direction=direction), create(new, direction=direction)

    assert list_unclassified(base, revision) == list_unclassified(revision, base) == [("error", "Order bases")]


@pytest.mark.parametrize("create", [import_order, write_order])
@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Base CardOrCash", "Base CardOrCash Mixin"),
        ("Base CardOrCash", "Base Alias"),
        ("Base CardOrCash", "Base Renamed"),
        ("Base CardOrCash", "CardOrCash Base"),
        ("Base CardOrCash CardOrGift", "Base CardOrGift CardOrCash"),
        ("Base Mixin CardOrCash", "Base Paid"),
        ("CardOrCash Base", "CardOrGift Base"),
    ],
)
def test_other_edits_of_the_parents_are_left_to_their_own_rules(create, old, new):
    assert list_unclassified(create(old), create(new)) == list_unclassified(create(new), create(old)) == []


@pytest.mark.parametrize("create", [import_order, write_order])
@pytest.mark.parametrize(("parents", "errors"), [("Base CardOrCash", 0), ("Base CardOrGift", 1)])
def test_a_renamed_type_is_compared_with_its_later_unions(create, parents, errors):
    assert len(list_unclassified(create("Base CardOrCash"), create(parents, name="Purchase"))) == errors


def test_an_edit_of_an_alias_is_reported_only_for_the_alias():
    schemas = list_schemas() | {"Order": extend("Base", "Alias")}
    edited = {"Alias": extend("CardOrGift"), "Order": schemas["Order"] | {"description": "An order."}}

    findings = list_findings(import_model(schemas, "Order"), import_model(schemas | edited, "Order"))

    assert [change.type for change in findings if change.level == "error"] == ["Alias"]


def test_a_type_that_becomes_an_alternative_keeps_its_later_union():
    schemas = list_schemas() | {"Order": extend("Base", "CardOrCash")}
    widened = import_model(schemas, {"oneOf": [ref("Order"), {"type": "string"}]})

    assert list_unclassified(import_model(schemas, "Order"), widened) == []


@pytest.mark.parametrize(
    "order", [extend("CardOrCash", "Base"), {"allOf": [ref("Base"), list_schemas()["CardOrCash"]]}]
)
def test_a_response_may_move_or_inline_its_later_union(order):
    base = import_order("Base CardOrCash", direction="response")
    revision = import_model(list_schemas() | {"Order": order}, response="Order")

    assert [change for change in list_findings(base, revision) if change.level == "error"] == []


def test_a_second_inline_choice_is_left_to_its_raw_rule():
    first, second = ({"oneOf": [ref(option) for option in UNIONS[name]]} for name in ("CardOrCash", "CardOrGift"))
    base = import_model(list_schemas() | {"Order": {"allOf": [ref("Base"), first]}}, "Order")
    revision = import_model(list_schemas() | {"Order": {"allOf": [ref("Base"), first, second]}}, "Order")

    assert list_findings(base, revision)
    assert list_unclassified(base, revision) == []
