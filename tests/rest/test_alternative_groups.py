"""A body with several groups of alternatives shows all of them, with valid samples."""

import pytest

from tests.rest import oracle
from tests.rest.bodies import STRING, list_choices, requiring
from tests.rest.pages import OK, describe_api, json_body, ref, render, text_of


def describe_option(title, field):
    return requiring(**{field: STRING | {"description": f"The {field}."}}) | {"title": title}


ROUTE = requiring(route=STRING)
TRAVEL = {"oneOf": [describe_option("On foot", "walkers"), describe_option("By car", "plate")]}
PAY = {"oneOf": [describe_option("Voucher", "voucher"), describe_option("Invoice", "account")]}
SCHEMAS = {"Travel": TRAVEL, "Pay": PAY, "Route": ROUTE}
BODIES = [
    {"allOf": [ROUTE, TRAVEL, PAY]},
    {"allOf": [TRAVEL, PAY]},
    {"allOf": [ref("Travel"), ref("Pay")]},
    {"allOf": [ref("Route"), ref("Travel"), ref("Pay")]},
    {"allOf": [ref("Travel"), PAY]},
    ROUTE | TRAVEL | {"anyOf": PAY["oneOf"]},
]


@pytest.mark.parametrize("body", BODIES)
def test_an_operation_shows_the_fields_of_every_group(body):
    operation = {"tags": ["Crossings"], "requestBody": json_body(body), "responses": OK}

    text = text_of(render(describe_api({"/crossings": {"post": operation}}, SCHEMAS), "operations/crossings"))

    assert [] == [field for field in ("walkers", "plate", "voucher", "account") if f"The {field}." not in text]
    assert "Choice 2" in text
    assert '"oneOf"' not in text


@pytest.mark.parametrize("body", BODIES)
def test_every_sample_chooses_from_every_group(body):
    samples = list_choices(body, schemas=SCHEMAS).samples

    assert {"generated"} == {sample.origin for sample in samples}
    assert [] == [
        error for each in samples for error in oracle.find_errors({"allOf": [TRAVEL, PAY]}, each.value, is_request=True)
    ]
