"""A short name in a discriminator's `mapping` means the same type as in `type`."""

import json

import pytest
from apiglot.model.storage.files import load_model

from tests.changes.schemas.families import define, field

UNION = "oneOf(com.acme.Card, com.acme.Cash)"


def select(*names):
    return {"discriminator": {"field": "by", "mapping": [[f"v{index}", name] for index, name in enumerate(names)]}}


def load(files):
    types = {f"definitions/{name.lower()}": {"definitions": [define(f"com.acme.{name}")]} for name in ("Card", "Cash")}
    return load_model({f"{stem}.yaml": json.dumps(content) for stem, content in (types | files).items()})


def in_order(*fields, **keys):
    return {"definitions/order": {"definitions": [define("com.acme.Order", *fields, **keys)]}}


def in_operation(**keys):
    operation = {"tag": "T", "method": "POST", "path": "/t", "responses": [{"code": 200, "description": "OK"}]}
    return {"discovery": {"title": "T", "operations": [operation | keys]}}


PLACES = {
    "parent": lambda keys: in_order(field("by"), **keys),
    "union": lambda keys: in_order(type="oneOf(Card, Cash)", **keys),
    "field": lambda keys: in_order(field("payment", type=UNION, **keys)),
    "items": lambda keys: in_order(field("payments", type=f"[]{UNION}", items=keys)),
    "body": lambda keys: in_operation(body={"type": UNION, "facts": keys}),
}


@pytest.mark.parametrize("place", PLACES.values(), ids=PLACES)
def test_short_names_give_the_same_model_as_full_ones(place):
    assert load(place(select("com.acme.Card", "com.acme.Cash"))) == load(place(select("Card", "Cash")))


@pytest.mark.parametrize(
    ("others", "name", "meaning"),
    [
        (["com.bank.Card"], "Card", "com.acme.Card"),
        (["Card"], "Card", "Card"),
        (["com.bank.Gift", "com.shop.Gift"], "Gift", "Gift"),
        ([], "Gift", "Gift"),
    ],
    ids=["own package first", "already a full name", "ambiguous", "unknown"],
)
def test_a_name_changes_only_if_it_is_short_for_one_type(others, name, meaning):
    files = {"definitions/other": {"definitions": list(map(define, ["com.other.Other", *others]))}}

    model = load(files | in_order(field("by"), **select(name)))

    (order,) = (definition for definition in model.definitions() if definition.short_name == "Order")
    assert (("v0", meaning),) == order.discriminator.mapping


def test_a_parameter_stays_as_written_because_an_import_may_own_it():
    parameter = {"key": "p", "name": "p", "in": "query", "type": UNION, **select("Card")}

    (loaded,) = load({"parameters": {"parameters": [parameter]}}).parameters

    assert (("v0", "Card"),) == loaded.discriminator.mapping


def test_an_example_that_looks_like_a_discriminator_stays_as_written():
    model = load(in_order(field("rule", type="object", default=select("Card"))))

    (order,) = (definition for definition in model.definitions() if definition.short_name == "Order")
    assert select("Card") == order.fields[0].default.value
