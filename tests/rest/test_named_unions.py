"""A named union whose discriminator is on the parent of its members sends the value that selects a member."""

import json

import pytest

from tests.rest.bodies import STRING, requiring
from tests.rest.pages import OK, describe_api, json_body, render, text_of


def refer(name):
    return {"$ref": f"#/components/schemas/{name}"}


MEMBERS = {"oneOf": [refer("Gas"), refer("Wood")]}
MAPPING = {"gas": "Gas", "wood": "Wood"}


@pytest.mark.parametrize(
    ("union", "mapping", "values"),
    [
        pytest.param(MEMBERS, MAPPING, {"gas", "wood"}, id="mapped members"),
        pytest.param(MEMBERS, {}, {"Gas", "Wood"}, id="no mapping"),
        pytest.param(refer("Fired"), MAPPING, {"gas", "wood"}, id="alias"),
        pytest.param({"anyOf": [refer("Fired"), refer("Wood")]}, MAPPING, {"gas", "wood"}, id="nested"),
        pytest.param(MEMBERS | {"allOf": [refer("Kiln")]}, MAPPING, {"gas", "wood"}, id="extends the parent"),
        pytest.param(MEMBERS, {"any": "AnyKiln"}, {"any"}, id="mapped union"),
        pytest.param(
            {"allOf": [refer("Kiln")], "oneOf": [refer("Small"), refer("Large")]}, {}, {"AnyKiln"}, id="subtype"
        ),
    ],
)
def test_the_discriminator_selects_a_type(union, mapping, values):
    operation = {"tags": ["Kilns"], "requestBody": json_body(refer("AnyKiln")), "responses": OK}
    document = describe_api({"/kilns": {"post": operation}})
    targets = {value: refer(name)["$ref"] for value, name in mapping.items()}
    document["components"]["schemas"] = {
        "AnyKiln": union,
        "Fired": MEMBERS,
        "Kiln": requiring(fuel=STRING) | {"discriminator": {"propertyName": "fuel", "mapping": targets}},
        "Gas": {"allOf": [refer("Kiln"), requiring(burner=STRING)]},
        "Wood": {"allOf": [refer("Kiln"), requiring(log=STRING)]},
        "Small": requiring(shelf=STRING),
        "Large": requiring(hall=STRING),
    }
    bodies = render(document, "operations/kilns").find_class("payload")

    assert {json.loads(text_of(body))["fuel"] for body in bodies} == values
