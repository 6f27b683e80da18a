"""An example of an internal alternative is withheld if enums tell it from the public alternatives."""

import pytest
from apiglot.model.views.withholding import withhold_internal

from tests.rest.downloads import open_sources, read_copy
from tests.rest.pages import OK, describe_api, json_body, ref
from tests.rest.seeds import Seeds, post
from tests.sources import build

TEXT = {"type": "string"}
UNION = {"oneOf": [ref("Card"), ref("Waiver")]}


def record(**fields):
    return {"type": "object", "properties": fields}


def enum(*values):
    return TEXT | {"enum": list(values)}


def describe_payments(operation, card, waiver, /, **schemas):
    schemas |= {"Card": card, "Waiver": waiver | {"x-internal": True}}
    return describe_api({"/payments": {"post": operation | {"responses": OK}}}, schemas)


def publish(document):
    return repr(withhold_internal(build.api(build.document(document))).api)


SUBTYPES = {
    "enum": lambda by: record(by=enum(by), note=TEXT),
    "const": lambda by: record(by={"const": by}, note=TEXT),
    "titled constants": lambda by: record(by={"oneOf": [{"const": by, "title": "A"}, {"const": by * 2}]}, note=TEXT),
    "named enum": lambda by: record(by=ref(by), note=TEXT),
    "parent": lambda by: {"allOf": [ref("Open"), record(by=enum(by))]},
    "parent with enum": lambda by: {"allOf": [ref("Closed"), record(by=enum(by))]},
}
PLACES = {
    "body": (UNION, lambda value: value),
    "field": (record(payment=UNION), lambda value: {"payment": value}),
    "list": ({"type": "array", "items": UNION}, lambda value: [value]),
    "map": ({"type": "object", "additionalProperties": UNION}, lambda value: {"a": value}),
    "nested": ({"anyOf": [UNION, record(note=TEXT), {"type": "null"}]}, lambda value: value),
    "parameter": (UNION, lambda value: value),
}


@pytest.mark.parametrize(
    ("subtype", "place"), [*((name, "body") for name in SUBTYPES), *(("parent", name) for name in list(PLACES)[1:])]
)
def test_only_the_internal_example_is_withheld(tmp_path, subtype, place):
    schema, wrap = PLACES[place]
    examples = {by: {"value": wrap({"by": by, "note": f"paid by {by}"})} for by in ("card", "crew")}
    operation = {"requestBody": json_body(schema, examples=examples)}
    if place == "parameter":
        operation = {"parameters": [{"name": "payment", "in": "query", "schema": schema, "examples": examples}]}
    parents = {"Open": record(by=TEXT, note=TEXT), "Closed": record(by=enum("card", "crew"), note=TEXT)}
    subtypes = map(SUBTYPES[subtype], ("card", "crew"))
    document = describe_payments(operation, *subtypes, card=enum("card"), crew=enum("crew"), **parents)

    for published in (publish(document), str(read_copy(open_sources(tmp_path, document)))):
        assert "paid by card" in published
        assert "paid by crew" not in published


@pytest.mark.parametrize(
    ("card", "waiver", "value"),
    [
        ({"by": enum("card") | {"nullable": True}}, {"by": enum("crew", None)}, {"by": None}),
        ({"by": enum("card")}, {"by": TEXT}, {"by": "stale"}),
        ({"by": enum("card")}, {"by": enum("crew")}, {"by": "stale"}),
        ({"by": TEXT}, {"by": enum("crew")}, {"by": "crew"}),
        ({"by": enum("card", "crew")}, {"by": enum("crew")}, {"by": "crew"}),
        ({"by": enum("card"), "in": enum("EUR")}, {"by": enum("crew"), "in": enum("DEM")}, {"by": "card", "in": "DEM"}),
        ({"in": enum("EUR"), "number": TEXT}, {"in": enum("DEM")}, {"in": "DEM", "number": "4"}),
    ],
)
def test_an_example_that_may_be_public_stays(card, waiver, value):
    operation = {"requestBody": json_body(UNION, example=value | {"note": "paid"})}

    assert "paid" in publish(describe_payments(operation, record(note=TEXT, **card), record(note=TEXT, **waiver)))


@pytest.mark.slow
def test_a_handwritten_union_withholds_it_too(tmp_path):
    examples = "[{value: {by: card, note: paid}}, {value: {by: crew, note: waived}}]"
    types = [
        f"{{name: Seed, fields: [{{name: payment, type: 'oneOf(Card, Waiver)', examples: {examples}}}]}}",
        "{name: Payment, fields: [{name: by, type: string}, {name: note, type: string}]}",
        "{name: Card, type: Payment, fields: [{name: by, type: string, enum: [card]}]}",
        "{name: Waiver, type: Payment, internal: true, fields: [{name: by, type: string, enum: [crew]}]}",
    ]

    published = Seeds(tmp_path, post("sow", "Seed"), types).published

    assert "paid" in published
    assert "waived" not in published
