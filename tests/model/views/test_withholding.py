"""An internal or hidden part leaves no trace in the published model, and takes no public part with it."""

import json

import pytest
from apiglot.model.api import Example
from apiglot.model.inheritance import get_withheld_fields, list_parents
from apiglot.model.overlays.overlay import apply_overlays, load_overlays
from apiglot.model.types import Json, Ref
from apiglot.model.views.hidden_values import ValueFilter
from apiglot.model.views.withholding import withhold_hidden, withhold_internal

from tests.changes.schemas.families import define, field, write_model
from tests.model.views.schemas import INTERNAL, TEXT, record, ref
from tests.sources.build import api, definition, v3


def get(name, **more):
    response = {"description": "OK", "content": {"application/json": {"schema": ref(name)}}}
    return {"get": {"responses": {"200": response}, **more}}


def shop(**schemas):
    """Import an API whose only operation returns an Order."""
    return api(v3(schemas, {"/order": get("Order")}))


def list_fields(model, name="Order"):
    return [field.name for field in definition(model, name).fields]


def list_types(model):
    return {each.name for each in model.definitions()}


def test_the_fields_of_an_internal_type_are_withheld_from_the_types_that_inherit_them():
    model = shop(Order={"allOf": [ref("Audit"), record(id=TEXT)]}, Audit=record(margin=TEXT) | INTERNAL)

    withheld = withhold_internal(model)

    assert list_fields(withheld.api) == ["id"]
    assert withheld.fields == ("Order.margin",)


def test_a_named_list_of_an_internal_type_is_internal_too():
    model = shop(
        Order=record(id=TEXT, trail=ref("Trail")),
        Trail={"type": "array", "items": ref("Audit")},
        Audit=record(margin=TEXT) | INTERNAL,
    )

    public = withhold_internal(model).api

    assert list_fields(public) == ["id"]
    assert list_types(public) == {"Order"}


def test_a_choice_loses_only_its_internal_alternative():
    mapping = {"card": ref("Card")["$ref"], "voucher": ref("Voucher")["$ref"]}
    model = shop(
        Order=record(payment=ref("Payment")),
        Payment={"oneOf": [ref("Card"), ref("Voucher")], "discriminator": {"propertyName": "by", "mapping": mapping}},
        Card=record(by=TEXT),
        Voucher=record(by=TEXT) | INTERNAL,
    )

    public = withhold_internal(model).api

    assert list_types(public) == {"Order", "Payment", "Card"}
    assert definition(public, "Payment").discriminator.mapping == (("card", "Card"),)
    assert "voucher" not in repr(public).lower()


def test_a_mapping_with_short_names_loses_its_internal_alternative():
    selector = {"field": "by", "mapping": [["card", "Card"], ["gift", "Voucher"]]}
    examples = [{"value": {"by": "card"}}, {"value": {"by": "gift"}}]
    types = [
        define("com.acme.Payment", type="oneOf(Card, Voucher)", discriminator=selector, examples=examples),
        define("com.acme.Card", field("by")),
        define("com.acme.Voucher", field("by"), internal=True),
    ]
    model = write_model(types, "Payment")

    public = withhold_internal(model).api

    assert definition(public, "com.acme.Payment").discriminator.mapping == (("card", "com.acme.Card"),)
    assert "gift" not in repr(public)


@pytest.mark.parametrize(("others", "kept"), [([], ["card"]), (["com.shop.Voucher"], ["card", "gift"])])
def test_a_short_name_in_an_overlays_mapping_is_withheld_unless_a_public_type_has_it(others, kept):
    examples = [{"value": {"by": "card"}}, {"value": {"by": "gift"}}]
    types = [
        define("com.acme.Payment", type="oneOf(Card, com.acme.Voucher)", examples=examples),
        define("com.acme.Card", field("by")),
        define("com.acme.Voucher", field("by"), internal=True),
        *map(define, others),
    ]
    selector = {"field": "by", "mapping": [["card", "Card"], ["gift", "Voucher"]]}
    overlay = {"patch": {"definitions": {"com.acme.Payment": {"discriminator": selector}}}}
    overlays = load_overlays({"overlay/definitions/payment.yaml": json.dumps(overlay)})

    public = withhold_internal(apply_overlays(write_model(types, "Payment"), overlays)).api

    payment = definition(public, "com.acme.Payment")
    assert [value for value, _ in payment.discriminator.mapping] == kept
    assert [example.value.value["by"] for example in payment.examples] == kept


def test_an_internal_operation_takes_only_the_types_that_nothing_public_uses():
    schemas = {"Order": record(total=ref("Money")), "Audit": record(margin=ref("Money")), "Money": record(sum=TEXT)}
    model = api(v3(schemas, {"/order": get("Order"), "/audit": get("Audit", **INTERNAL)}))

    assert list_types(withhold_internal(model).api) == {"Order", "Money"}


def test_used_types_publishes_only_the_internal_types_that_a_public_operation_uses():
    model = shop(Order=record(id=TEXT) | INTERNAL, Audit=record(margin=TEXT) | INTERNAL)

    assert list_types(withhold_internal(model, show="used-types").api) == {"Order"}


@pytest.mark.parametrize(
    ("security", "shown"),
    [
        ([{"staff": []}, {"customer": []}], {"customer"}),
        ([{"staff": []}], {"customer", "staff"}),
        ([{"staff": [], "customer": []}], {"customer", "staff"}),
    ],
    ids=["either", "only the internal one", "both"],
)
def test_an_internal_credential_is_shown_only_if_an_operation_cannot_do_without_it(security, shown):
    bearer = {"type": "http", "scheme": "bearer"}
    schemes = {"customer": bearer, "staff": bearer | INTERNAL}
    model = api(v3({"Order": record(id=TEXT)}, {"/order": get("Order", security=security)}, securitySchemes=schemes))

    (source,) = withhold_internal(model).api.sources

    assert {scheme.name for scheme in source.security_schemes} == shown


@pytest.mark.parametrize("keyword", ["default", "example"])
def test_a_hidden_field_is_removed_from_the_values_of_its_type(keyword):
    model = shop(Order=record(id=TEXT, margin=TEXT) | {keyword: {"id": "a", "margin": "9%"}})

    public = withhold_hidden(model, lambda name: name == "Order.margin").api

    assert getattr(definition(public, "Order"), keyword).value == {"id": "a"}


CARD = {"by": "Card", "digits": "1"}
VOUCHER = {"by": "Voucher", "code": "2"}
CHOICE = {"oneOf": [ref("Card"), ref("Voucher")]}
SELECTOR = {"discriminator": {"propertyName": "by"}}
MAPPED = {"discriminator": {"propertyName": "by", "mapping": {"gift": ref("Voucher")["$ref"]}}}


def take_payments(item, parent, voucher, examples):
    """Import an Order whose field `paid` is a list of Cards and Vouchers, which extend Payment."""
    return shop(
        Order=record(paid={"type": "array", "items": item, "example": examples}),
        Payment=record(by=TEXT) | parent,
        Choice=CHOICE,
        Card={"allOf": [ref("Payment"), record(digits=TEXT)]},
        Voucher={"allOf": [ref("Payment"), record(code=TEXT)]} | voucher,
    )


@pytest.mark.parametrize(
    ("item", "parent", "example"),
    [
        (CHOICE, {}, VOUCHER),
        (ref("Choice"), {}, VOUCHER),
        (ref("Payment"), SELECTOR, VOUCHER),
        (ref("Payment"), SELECTOR, {"by": "Voucher"}),
        (ref("Payment"), MAPPED, {"by": "gift"}),
    ],
)
def test_the_example_of_a_withheld_subtype_is_withheld(item, parent, example):
    internal = withhold_internal(take_payments(item, parent, INTERNAL, [CARD, example]))
    hidden = withhold_hidden(take_payments(item, parent, {}, [CARD, example]), lambda name: name == "Voucher")

    assert [[CARD], [CARD]] == [definition(shown.api, "Order").fields[0].example.value for shown in (internal, hidden)]


def test_a_subtype_that_no_mapping_lists_withholds_a_field_only_from_its_own_examples():
    model = take_payments(ref("Payment"), SELECTOR, {}, [CARD | {"code": "1"}, VOUCHER])

    public = withhold_hidden(model, lambda name: name == "Voucher.code").api

    assert definition(public, "Order").fields[0].example.value == [CARD | {"code": "1"}, {"by": "Voucher"}]


def test_a_discriminator_does_not_select_an_unrelated_type_of_the_same_name():
    model = shop(Order=record(by=TEXT) | SELECTOR | {"example": {"by": "Audit"}}, Audit=record(by=TEXT) | INTERNAL)

    assert definition(withhold_internal(model).api, "Order").example.value == {"by": "Audit"}


def test_the_example_of_a_public_subtype_stays_if_its_parent_is_hidden():
    public = withhold_hidden(take_payments(ref("Card"), SELECTOR, {}, [CARD]), lambda name: name == "Payment").api

    assert definition(public, "Order").fields[0].example.value == [CARD]


def test_an_example_keeps_its_serialized_form_only_if_it_has_no_hidden_field():
    order = definition(shop(Order=record(id=TEXT, margin=TEXT)), "Order")
    values = ValueFilter({"Order": order}, {"Order.margin"}, obeys_marks=False)
    plain = Example(name="plain", value=Json({"id": "a"}), serialized="id=a")
    full = Example(name="full", value=Json({"id": "a", "margin": "9"}), serialized="id=a&margin=9")

    assert values.filter_examples(Ref("Order"), (plain, full)) == (plain, Example(name="full", value=plain.value))


def test_a_hidden_field_leaves_the_examples_of_a_model_without_operations():
    model = api(v3({"Order": record(id=TEXT, margin=TEXT) | {"example": {"id": "a", "margin": "9%"}}}))

    public = withhold_hidden(model, lambda name: name == "Order.margin").api

    assert definition(public, "Order").example.value == {"id": "a"}


def test_a_list_is_withheld_if_only_its_items_are_marked():
    model = shop(Order=record(id=TEXT, codes={"type": "array", "items": TEXT | INTERNAL}))

    assert list_fields(withhold_internal(model).api) == ["id"]


@pytest.mark.parametrize(
    ("rule", "is_kept"),
    [({"required": ["id"]}, True), ({"minProperties": 3} | INTERNAL, False), (ref("Audit"), False)],
    ids=["names a public field", "is marked", "names an internal type"],
)
def test_a_raw_rule_is_withheld_only_if_it_reveals_something(rule, is_kept):
    model = shop(Order=record(id=TEXT, note=TEXT) | {"propertyNames": rule}, Audit=record(margin=TEXT) | INTERNAL)

    public, hidden = withhold_internal(model).api, withhold_hidden(model, lambda name: name == "Order.note").api

    assert [bool(definition(shown, "Order").other_rules) for shown in (public, hidden)] == [is_kept, True]


def test_a_subtype_does_not_name_its_internal_parent():
    model = shop(Order={"allOf": [ref("Audit"), record(id=TEXT)]}, Audit=record(margin=TEXT) | INTERNAL)

    assert "Audit" not in repr(withhold_internal(model).api)


@pytest.mark.parametrize(
    ("inherited", "is_withheld"), [({"internal": True}, True), ({"type": "Audit"}, False)], ids=["mark", "type"]
)
def test_a_subtype_can_replace_the_internal_type_of_a_field_but_not_its_mark(inherited, is_withheld):
    types = [
        define("com.acme.Order", field("id"), field("note") | {"type": "integer"}, bases=["com.acme.Base"]),
        define("com.acme.Base", field("id"), field("note") | inherited),
        define("com.acme.Audit", field("margin"), internal=True),
    ]

    public = withhold_internal(write_model(types, "Order")).api

    assert ("note" not in list_fields(public, "com.acme.Order")) == is_withheld


def test_a_choice_that_offers_itself_loses_its_internal_alternative():
    model = shop(Order={"oneOf": [ref("Order"), ref("Voucher")]} | MAPPED, Voucher=record(by=TEXT) | INTERNAL)

    assert definition(withhold_internal(model).api, "Order").discriminator.mapping == ()


def test_a_model_with_nothing_to_withhold_is_not_copied():
    model = shop(Order=record(id=TEXT))

    assert withhold_internal(model).api is model
    assert withhold_hidden(model, lambda _: False).api is model


def test_used_types_does_not_publish_a_marked_inline_alternative():
    model = shop(Order=record(payment={"oneOf": [record(card=TEXT), record(voucher=TEXT) | INTERNAL]}))

    assert "voucher" not in repr(withhold_internal(model, show="used-types").api)


def test_hidden_types_and_fields_are_listed_apart():
    model = shop(Order=record(id=TEXT, margin=TEXT), Audit=record(id=TEXT))

    withheld = withhold_hidden(model, lambda name: name in {"Audit", "Order.margin"})

    assert (withheld.types, withheld.fields) == (("Audit",), ("Order.margin",))


def test_a_subtype_remembers_the_hidden_field_that_its_parent_still_has():
    model = shop(Order={"allOf": [ref("Base"), record(id=TEXT)]}, Base=record(margin=TEXT))

    public = withhold_hidden(model, lambda name: name == "Order.margin").api

    assert get_withheld_fields(definition(public, "Order")) == {"margin"}


@pytest.mark.parametrize("is_marked", [True, False], ids=["internal", "hidden"])
def test_a_validation_rule_goes_with_the_field_that_it_names(is_marked):
    rules = [{"rule": "has(self.id)"}, {"rule": "has(self.margin)"}]
    model = write_model([define("Order", field("id"), field("margin", internal=is_marked), validations=rules)], "Order")

    withheld = withhold_internal(model) if is_marked else withhold_hidden(model, lambda name: name == "Order.margin")

    assert [cel.rule for cel in definition(withheld.api, "Order").validations] == ["has(self.id)"]


def test_the_discriminator_of_an_inline_choice_identifies_the_example_of_an_internal_alternative():
    examples = [{"by": "Card"}, {"by": "gift"}]
    model = take_payments(CHOICE | MAPPED, {}, INTERNAL, examples)

    assert definition(withhold_internal(model).api, "Order").fields[0].example.value == examples[:1]


def test_the_mapping_of_a_lists_items_loses_its_internal_alternative():
    model = take_payments(CHOICE | MAPPED, {}, INTERNAL, [])

    assert definition(withhold_internal(model).api, "Order").fields[0].items.discriminator.mapping == ()


def test_a_marked_alternative_leaves_the_mapping_although_another_one_is_a_list_of_its_type():
    choice = {"oneOf": [ref("Voucher") | INTERNAL, ref("Booklet")]}
    model = shop(Order=choice | MAPPED, Booklet={"type": "array", "items": ref("Voucher")}, Voucher=record(by=TEXT))

    assert definition(withhold_internal(model).api, "Order").discriminator.mapping == ()


def test_a_discriminator_goes_with_its_internal_field():
    model = shop(Order=record(id=TEXT, by=TEXT | INTERNAL) | SELECTOR)

    assert definition(withhold_internal(model).api, "Order").discriminator is None


@pytest.mark.parametrize(("first", "second"), [("Audit", "Base"), ("Base", "Audit")])
def test_a_type_that_only_combines_its_parents_keeps_the_public_one(first, second):
    types = [
        define("Order", type=first, bases=[second]),
        define("Base", field("id")),
        define("Audit", field("margin"), internal=True),
    ]

    public = withhold_internal(write_model(types, "Order")).api

    assert list_parents(definition(public, "Order")) == ("Base",)


def test_a_rule_does_not_name_a_field_of_an_internal_type_through_an_alias():
    types = [
        define("Cart", field("order", type="Order", other_rules=[{"required": ["audit"]}])),
        define("Order", type="Base"),
        define("Base", field("id"), field("audit", type="Audit")),
        define("Audit", field("margin"), internal=True),
    ]

    assert definition(withhold_internal(write_model(types, "Cart")).api, "Cart").fields[0].other_rules == ()


def test_a_field_stays_if_the_model_does_not_define_its_type():
    model = write_model(
        [define("Order", field("card", type="com.other.Card"), field("margin", internal=True))], "Order"
    )

    assert list_fields(withhold_internal(model).api) == ["card"]


@pytest.mark.parametrize(("is_marked", "types"), [(True, set()), (False, {"Order"})])
def test_a_file_goes_whole_only_if_its_first_type_is_marked_itself(is_marked, types):
    first = define("Trail", type="[]Audit", internal=is_marked)
    model = write_model([first, define("Audit", field("margin"), internal=True), define("Order", field("id"))], "Order")

    assert list_types(withhold_internal(model).api) == types


def test_a_choice_keeps_an_alternative_that_the_model_does_not_define():
    selector = {"field": "by", "mapping": [["card", "com.other.Card"], ["gift", "Voucher"]]}
    types = [
        define("Payment", type="oneOf(com.other.Card, Voucher)", discriminator=selector),
        define("Voucher", field("by"), internal=True),
    ]

    public = withhold_internal(write_model(types, "Payment")).api

    assert definition(public, "Payment").discriminator.mapping == (("card", "com.other.Card"),)
