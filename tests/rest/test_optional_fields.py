"""The optional fields of a generated request do not spoil it."""

import json

import pytest

from tests.rest.pages import OK, describe_api, json_body, ref, render

STRING = {"type": "string"}
OPERATOR = {"type": "string", "enum": ["all", "any"], "default": "all"}


def having(*required, **properties):
    return {"type": "object", "properties": properties, **({"required": list(required)} if required else {})}


def tagged(name, **properties):
    return having(**properties, type={"type": "string", "const": name, "default": name})


def generate(schema, **schemas):
    operation = {"tags": ["Shop"], "requestBody": json_body(schema), "responses": OK}
    page = render(describe_api({"/a": {"post": operation}}, schemas), "operations/shop")
    return json.loads(page.find_class("payload")[0].find(".//pre").text_content())


@pytest.mark.parametrize(
    "loans",
    [
        ref("Filter"),
        {"anyOf": [ref("Filter"), {"type": "null"}]},
        {"type": "array", "items": ref("Filter")},
        having(inner=ref("Filter")),
    ],
    ids=["plain", "nullable", "list", "nested"],
)
def test_an_optional_object_with_only_defaults_is_left_out(loans):
    schema = having(offset={"type": "integer", "default": 0}, loans=loans)
    assert generate(schema, Filter=having(operator=OPERATOR, name=STRING)) == {"offset": 0}


def test_an_object_with_only_defaults_stays_if_the_schema_needs_it():
    loans = having(operator=OPERATOR)
    assert generate(having("loans", loans=loans)) == {"loans": {"operator": "all"}}
    assert generate(having(loans=loans) | {"minProperties": 1}) == {"loans": {"operator": "all"}}


def test_an_optional_object_with_an_example_stays():
    assert generate(having(loans=having(operator=OPERATOR | {"example": "all"}))) == {"loans": {"operator": "all"}}


@pytest.mark.parametrize("choice", ["anyOf", "oneOf"])
def test_an_alternative_keeps_the_constant_that_names_it(choice):
    actions = {"type": "array", "items": {choice: [ref("Remind"), ref("Lock")]}}
    schema = having("actions", note=STRING, actions=actions)

    assert generate(schema, Remind=tagged("remind"), Lock=tagged("lock")) == {"actions": [{"type": "remind"}]}
    with_text = generate(schema, Remind=tagged("remind", text=STRING), Lock=tagged("lock"))
    assert with_text == {"actions": [{"text": "string", "type": "remind"}]}


def test_an_optional_alternative_that_has_only_its_constant_stays():
    schema = having(action={"anyOf": [ref("Remind"), ref("Lock")]})
    assert generate(schema, Remind=tagged("remind"), Lock=tagged("lock")) == {"action": {"type": "remind"}}


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ("approver approvers comment deposit due title tool", "title"),
        ("active admin email limit login name title", "name title"),
        ("tool due comment deposit approver note Name", "tool due comment deposit Name"),
        ("age name", "age name"),
        ("a b c d e f", "a b c d e"),
    ],
)
def test_a_name_or_title_is_preferred_to_the_alphabet(fields, expected):
    assert list(generate(having(**dict.fromkeys(fields.split(), STRING)))) == expected.split()


def test_a_wrapped_object_gets_its_title():
    schema = having("loan", loan=having(approver=STRING, title=STRING))
    assert generate(schema) == {"loan": {"title": "string"}}
