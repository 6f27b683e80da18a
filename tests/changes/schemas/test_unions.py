"""An object that is split into subtypes, and the reverse."""

import re

import pytest
from apiglot.changes.diff import find_changes
from apiglot.changes.rules import format_change
from apiglot.changes.verdicts.acknowledgements import Ack, apply_acknowledgements

from tests.changes.verdict_cases import parse_table, schema, worst_effect
from tests.sources.build import api, document

TYPES = """
    Base: {properties: {name: STR, grams: INT}, required: [name]},
    Plain: {allOf: [@Base]},
    Whole: {allOf: [@Base, {required: [cut], properties: {cut: {enum: [whole]}}}]},
    Sliced: {allOf: [@Base, {required: [cut], properties: {cut: {enum: [sliced]}}}]},
    Either: {oneOf: [@Whole, @Sliced]},
    Crumb: {required: [name, cut], properties: {name: STR, cut: {enum: [crumb]}}},
    Vague: {required: [name, cut], properties: {name: STR, grams: STR, cut: {enum: [vague]}}},
    Cob: {allOf: [@Crust]},
    Bagel: {allOf: [@Crust, {required: [hole], properties: {hole: INT}}]},
    Bap: {allOf: [@Crust, {properties: {dust: STR}}]},
    Crust: {FLOUR},
    Rye: {required: [flour], properties: {flour: {type: string, enum: [rye]}}},
    Wheat: {required: [flour], properties: {flour: {type: string, enum: [wheat]}}}
"""
SHORTHANDS = {
    "LOAF": "properties: {name: STR, grams: INT}, required: [name]",
    "FLOUR": "required: [flour], properties: {flour: {type: string, enum: [rye, wheat]}}",
    "BLEND": "properties: {flour: {enum: [rye, wheat]}}",
    "BY": "discriminator: {propertyName:",
}
SPLITS = """
LOAF | oneOf: [@Whole, @Sliced] | breaking | compatible
LOAF | oneOf: [@Plain, @Sliced] | compatible | compatible
LOAF | anyOf: [@Plain, @Vague] | compatible | breaking
LOAF | oneOf: [@Plain, STR] | compatible | breaking
LOAF | oneOf: [INT, STR] | breaking | breaking
LOAF | anyOf: [@Plain, @Either] | compatible | compatible
LOAF | anyOf: [@Plain, @Crumb] | breaking | breaking
LOAF | anyOf: [@Plain, @Sliced], BY cut} | breaking | compatible
LOAF | oneOf: [@Whole, @Sliced], BY cut} | breaking | compatible
LOAF | oneOf: [@Plain, @Base] | breaking | compatible
LOAF | anyOf: [@Plain, @Base] | compatible | compatible
LOAF | LOAF, oneOf: [properties: {a: STR}, {properties: {b: STR}, required: [b]}] | compatible | compatible
FLOUR | oneOf: [@Rye, @Wheat] | compatible | compatible
FLOUR | oneOf: [@Rye, @Wheat], BY flour, mapping: {rye: Rye, wheat: Wheat}} | compatible | compatible
FLOUR | oneOf: [@Cob, @Bap], BY flour, mapping: {rye: Cob, wheat: Bap}} | compatible | compatible
FLOUR | oneOf: [@Cob, @Bagel], BY flour, mapping: {rye: Cob, wheat: Bagel}} | breaking | compatible
FLOUR | oneOf: [@Rye, @Wheat], BY flour, mapping: {rye: Wheat, wheat: Rye}} | breaking | compatible
oneOf: [STR, {FLOUR}] | oneOf: [STR, @Rye, @Wheat] | compatible | compatible
BLEND | oneOf: [@Rye, properties: {flour: {enum: [wheat]}}] | compatible | compatible
BLEND | oneOf: [@Rye, @Wheat] | breaking | compatible
FLOUR | oneOf: [@Rye, @Whole] | breaking | breaking
anyOf: [@Plain, @Base] | LOAF | compatible | compatible
anyOf: [@Rye, @Plain] | oneOf: [@Rye, @Plain] | breaking | compatible
anyOf: [@Rye, @Plain] | oneOf: [@Plain, STR, @Rye] | breaking | breaking
anyOf: [@Rye, @Plain, type: 'null'] | oneOf: [@Rye, @Plain, type: 'null'] | breaking | compatible
anyOf: [INT, type: number] | oneOf: [INT, type: number] | breaking | compatible
items: {anyOf: [@Rye, @Plain]} | items: {oneOf: [@Rye, @Plain]} | breaking | compatible
additionalProperties: {anyOf: [@Rye, @Plain]} | additionalProperties: {oneOf: [@Rye, @Plain]} | breaking | compatible
properties: {a: {anyOf: [@Rye, @Plain]}} | properties: {a: {oneOf: [@Rye, @Plain]}} | breaking | compatible
anyOf: [{LOAF}, {FLOUR}] | oneOf: [{LOAF}, {FLOUR}] | breaking | compatible
anyOf: [@Rye, @Wheat] | oneOf: [@Rye, @Wheat] | compatible | compatible
anyOf: [@Rye, STR, INT] | oneOf: [@Rye, STR, INT] | compatible | compatible
anyOf: [@Rye, @Absent] | oneOf: [@Rye, @Absent] | compatible | compatible
anyOf: [@Cob, @Bap], BY flour} | oneOf: [@Cob, @Bap], BY flour} | compatible | compatible
oneOf: [@Rye, @Plain] | anyOf: [@Rye, @Plain] | compatible | compatible
oneOf: [@Whole, @Sliced] | LOAF | breaking | breaking
properties: {grams: INT}, oneOf: [@Whole, @Sliced] | oneOf: [@Whole, @Sliced] | compatible | compatible
properties: {grams: INT}, oneOf: [@Whole, @Vague] | oneOf: [@Whole, @Vague] | breaking | breaking
"""


def build(loaf, direction):
    source = f"{TYPES}, Loaf: {{{loaf}}}"
    for shorthand, text in SHORTHANDS.items():
        source = source.replace(shorthand, text)
    source = re.sub(r"@(\w+)", r"{$ref: '#/components/schemas/\1'}", source)
    message = {"description": "OK", "content": {"application/json": {"schema": {"$ref": "#/components/schemas/Loaf"}}}}
    operation = {} if direction == "response" else {"requestBody": message}
    operation |= {} if direction == "request" else {"responses": {"200": message}}
    paths = {"/loaves": {"post": operation}}
    return api(document({"openapi": "3.1.0", "paths": paths, "components": {"schemas": schema(source)}}))


def compare(old, new, direction):
    return list(find_changes(build(old, direction), build(new, direction)))


@pytest.mark.parametrize(("old", "new", "in_request", "in_response"), parse_table(SPLITS))
def test_a_split_in_each_direction(old, new, in_request, in_response):
    in_both = "breaking" if "breaking" in (in_request, in_response) else "compatible"

    effects = [worst_effect(compare(old, new, direction)) for direction in ("request", "response", "both")]

    assert [in_request, in_response, in_both] == effects


def test_an_overlap_in_a_new_one_of_is_shown_with_a_request():
    (change,) = compare("anyOf: [@Rye, @Plain]", "oneOf: [@Rye, @Plain]", "request")

    assert "Loaf changed from anyOf to oneOf" == format_change(change)
    assert re.match(r'{.*"rye".*} fits several', change.wording.reason)


def test_only_the_field_that_a_subtype_lacks_is_removed():
    changes = compare("LOAF", "oneOf: [@Whole, @Crumb]", "response")

    assert ["Loaf.grams"] == [change.path for change in changes if change.rule == "field-removed"]


def test_a_field_that_is_required_beside_the_alternatives_is_required_in_each():
    alternatives = "anyOf: [properties: {name: STR}, properties: {name: STR, cut: STR}]"
    changes = compare("LOAF", f"LOAF, {alternatives}", "response")

    assert "compatible" == worst_effect(changes)


def test_a_description_that_all_subtypes_changed_is_reported():
    changes = compare(
        "properties: {name: {type: string, description: Its name.}}", "oneOf: [@Whole, @Sliced]", "response"
    )

    assert ["Loaf.name"] == [change.path for change in changes if change.rule == "description-changed"]


def test_a_union_that_is_its_own_alternative_is_compared_to_the_end():
    assert "compatible" == worst_effect(compare("LOAF", "anyOf: [@Plain, @Loaf]", "both"))


ACKNOWLEDGED_WITH_0_9_0 = [
    ("LOAF", "oneOf: [@Whole, @Crumb]", "b6d66aa7fe33", ["ed86a93b9e76", "3cb3d3570285", "828b355c483f"]),
    (
        "properties: {grams: INT}, required: [grams], oneOf: [@Whole, @Sliced]",
        "oneOf: [@Whole, @Sliced]",
        "1a1eb714fe9c",
        ["3cb3d3570285"],
    ),
]


@pytest.mark.parametrize(("old", "new", "of_subtree", "of_each"), ACKNOWLEDGED_WITH_0_9_0)
def test_entries_that_call_a_moved_field_removed_still_match(old, new, of_subtree, of_each):
    changes = compare(old, new, "both")
    subtree = (Ack(subtree="Loaf", fingerprint=of_subtree, reason="Split."),)
    singles = tuple(Ack(fingerprint=fingerprint, reason="Split.") for fingerprint in of_each)

    for acks in (subtree, singles):
        result = apply_acknowledgements(changes, acks, spent=acks)

        assert ((), ()) == (result.remaining, result.unused)


def test_the_entry_of_a_moved_field_does_not_accept_a_field_that_a_subtype_lacks():
    acks = (Ack(rule="field-removed", path="Loaf.name", reason="Split."),)

    result = apply_acknowledgements(compare("LOAF", "oneOf: [@Whole, @Crumb]", "both"), acks)

    assert ["Loaf", "Loaf.grams"] == [change.path for change in result.remaining]
