"""The sample that a page opens with can work, and changes only what the reader chose."""

import json

import pytest

from tests.rest.bodies import FILE, MULTIPART, STRING, requiring
from tests.rest.operations import FLAG, JSON, WARNING, describe, offering
from tests.rest.pages import render, text_of


def show(*arguments, **media):
    return render(describe(*arguments, **media), "operations/club")


def read_first(page, part):
    return text_of(page.find_class("default")[0].find_class(part)[0])


@pytest.mark.parametrize("method", ["delete", "put", "patch"])
def test_the_reader_names_the_object_that_is_deleted_or_overwritten(method):
    page = show(method)

    assert '/plans/${CODE:?}"' in text_of(page)
    assert text_of(*page.find_class("needed")) == "Environment variables to set: CODE (for example, basic)"


@pytest.mark.parametrize(("method", "variable"), [("get", "$CODE"), ("post", "${CODE:?}")])
def test_other_requests_do_not_call_the_object_of_the_example(method, variable):
    page = show(method)

    assert f'/plans/{variable}"' in text_of(page)
    assert text_of(*page.find_class("needed")) == "Environment variables to set: CODE (for example, basic)"


@pytest.mark.parametrize(
    ("schema", "body"),
    [
        (offering(name=STRING, active=FLAG, internalNotes=STRING), {"internalNotes": "string"}),
        (offering(username=STRING, email=STRING | {"format": "email"}, active=FLAG), {"email": "user@example.com"}),
        (offering(owner_id=STRING, state={"enum": ["closed", "open"]}, title=STRING), {"title": "string"}),
        (offering(name=STRING, city=STRING | {"example": "Lviv"}, size={"example": 2}), {"city": "Lviv"}),
        (offering(name=STRING, notes=STRING | {"example": "Hi"}) | {"required": ["name"]}, {"name": "string"}),
        (offering(notes=STRING | {"readOnly": True}, name=STRING), {"name": "string"}),
        (offering(kind={"enum": ["a"]}, bio=STRING) | {"required": ["kind"]}, {"kind": "a", "bio": "string"}),
        (requiring(user=offering(active=FLAG, name=STRING, bio=STRING)), {"user": {"bio": "string"}}),
        (offering(a=FLAG, b=FLAG | {"default": False}, c=offering(d=FLAG), e={"type": "array", "items": FLAG}), {}),
        (offering(active=FLAG | {"example": True}), {"active": True}),
        (offering(state=STRING, plan=STRING, name=STRING), {"name": "string"}),
        (offering(email=STRING | {"example": "a@club.example"}, firstName=STRING), {"firstName": "string"}),
        (offering(roles={"type": "array", "items": STRING, "default": []}), {}),
        (offering(roles={"type": "array", "items": offering(active=FLAG)}), {}),
    ],
)
def test_a_patch_sends_its_required_fields_or_else_one(schema, body):
    assert json.loads(read_first(show("patch", schema), "payload")) == body


def test_a_json_patch_keeps_its_value():
    change = offering(op={"enum": ["add"]}, path=STRING, value={"example": 2}) | {"required": ["op", "path"]}

    assert '"value": 2' in read_first(show("patch", {"type": "array", "items": change}), "payload")


def test_the_reader_fills_in_a_boolean_that_a_patch_requires():
    page = show("patch", offering(active=FLAG, name=STRING) | {"required": ["active"]})

    assert read_first(page, "command").endswith("@body.json")
    assert read_first(page, "payload") == 'body.json { "active": <boolean> }'


def test_a_patch_does_not_also_replace_a_file():
    assert "photo" not in read_first(show("patch", offering(photo=FILE, title=STRING), [MULTIPART]), "command")


@pytest.mark.parametrize(("method", "warnings"), [("put", [WARNING]), ("patch", [WARNING]), ("post", [])])
def test_generated_values_that_overwrite_have_a_warning(method, warnings):
    assert list(map(text_of, show(method, requiring(name=STRING)).find_class("overwrites"))) == warnings


def test_an_example_of_a_patch_stays_as_written():
    example = {"name": "Gold", "active": False}
    page = show("patch", offering(name=STRING, active=FLAG), example=example)

    assert json.loads(read_first(page, "payload")) == example
    assert WARNING not in text_of(page)


def test_a_token_precedes_a_session_cookie():
    document = describe("post", STRING) | {"security": [{"session": []}, {"token": []}]}
    document["components"]["securitySchemes"] = {
        "session": {"type": "apiKey", "in": "cookie", "name": "sessionid"},
        "token": {"type": "http", "scheme": "bearer"},
    }

    assert "Bearer $TOKEN" in read_first(render(document, "operations/club"), "command")


@pytest.mark.parametrize(
    ("schema", "option"),
    [
        (requiring(scan=FILE), '-F "scan=@\\"$SCAN\\""'),
        (offering(scan={"type": "array", "items": FILE}), '-F "scan=@\\"$SCAN\\""'),
        (offering(name=STRING, scan=FILE) | {"required": ["name"]}, JSON),
    ],
)
def test_a_body_that_sends_a_file_opens_as_multipart(schema, option):
    page = show("post", schema, [JSON, "application/x-www-form-urlencoded", MULTIPART])

    assert option in read_first(page, "command")


@pytest.mark.parametrize(("whole", "places", "price"), [(6, 2, "1.00"), (6, 0, "1"), (0, 2, ".1")])
def test_a_decimal_is_a_number(whole, places, price):
    decimal = STRING | {"format": "decimal", "pattern": rf"^-?\d{{0,{whole}}}(?:\.\d{{0,{places}}})?$"}

    assert json.loads(read_first(show("post", requiring(price=decimal)), "payload")) == {"price": price}
