"""An example that was written for a request is shown and sent as written, and no reference names nothing."""

import json
import shlex

import pytest
import yaml
from apiglot.document.rest.bodies.labels import list_labels
from apiglot.document.rest.bodies.samples import BodySamples
from apiglot.model.views.idioms import resolve_idioms
from apiglot.sources import InputFile

from tests.rest import oracle
from tests.rest.bodies import STRING, list_choices, ref, requiring
from tests.rest.documents import REST_DOCUMENTS
from tests.rest.pages import render, text_of
from tests.sources.build import SPECS, api

READ_ONLY = STRING | {"readOnly": True}
USER = {"const": "user"}


def test_commands_send_the_authors_ids_even_if_the_example_is_stale():
    page = render(yaml.safe_load((SPECS / "rest/hollow.yaml").read_text()), "operations/harvests")

    commands = [code.text_content() for code in page.iter("pre") if code.text_content().startswith("curl")]

    assert [
        {"sources": [{"id": "H-101"}, {"id": "H-102"}]},
        {"title": "Late pears", "plot": {"id": "P-7"}, "note": "Bring ladders"},
        {"title": "string", "plot": {"id": "string"}},
    ] == [json.loads(shlex.split(command)[-1]) for command in commands]
    assert 1 == text_of(page).count("does not match the schema")


@pytest.mark.parametrize("place", ["example", "examples", "schema"])
def test_a_written_example_keeps_its_read_only_fields(place):
    value, schema = {"id": "7", "a": "b"}, requiring(id=READ_ONLY, a=STRING)
    media = {"example": {"example": value}, "examples": {"examples": {"one": {"value": value}}}}.get(place, {})

    default = list_choices(schema if media else schema | {"example": value}, **media).default

    assert (value, ()) == (default.value, list_labels(default))


def test_a_stale_written_example_precedes_that_of_its_type():
    schemas = {"Pet": requiring(a=STRING) | {"example": {"a": "b"}}}

    choices = list_choices(ref("Pet"), schemas=schemas, example={"a": 1})

    assert ({"a": 1}, [{"a": 1}, {"a": "b"}]) == (choices.default.value, [each.value for each in choices.samples])


def test_a_wrong_borrowed_example_follows_the_generated_sample():
    schemas = {"Pet": requiring(a=STRING) | {"example": {"a": 1}}}

    assert "generated" == list_choices(ref("Pet"), schemas=schemas).default.origin


def test_a_borrowed_example_loses_its_read_only_fields_but_not_its_references():
    owner = {"properties": {"id": READ_ONLY, "seen": READ_ONLY, "type": USER, "name": STRING}}
    example = {"id": "1", "name": "Rex", "owners": [{"id": "2", "seen": "today", "type": "user"}]}
    pet = requiring(id=READ_ONLY, name=STRING, owners={"type": "array", "items": owner}) | {"example": example}

    default = list_choices(ref("Pet"), schemas={"Pet": pet}).default

    assert {"name": "Rex", "owners": [{"id": "2", "type": "user"}]} == default.value
    assert ["The read-only fields of this example are left out."] == list(map(str, list_labels(default)))


@pytest.mark.parametrize(
    ("reference", "expected"),
    [
        (requiring(sku=READ_ONLY), ["sku"]),
        ({"properties": {"createdAt": READ_ONLY, "userId": READ_ONLY}}, ["userId"]),
        (requiring(id=READ_ONLY, type=USER), ["id", "type"]),
        (requiring(id=READ_ONLY, type=USER | {"readOnly": True}), ["id", "type"]),
        ({"required": ["type"], "properties": {"type": USER, "note": STRING, "id": STRING}}, ["type", "id"]),
        (requiring(id=READ_ONLY) | {"example": {"id": "7"}}, ["id"]),
        (requiring(id=READ_ONLY, name=STRING), ["name"]),
    ],
)
def test_a_generated_reference_names_its_target(reference, expected):
    body = requiring(a=requiring(b=requiring(c=requiring(target=ref("Reference")))))

    value = list_choices(body, schemas={"Reference": reference}).default.value

    assert expected == list(value["a"]["b"]["c"]["target"])


def iter_values(value, path=()):
    """Yield each scalar and empty collection with its place. A form or XML has no types, so scalars are text."""
    if value and isinstance(value, dict | list):
        for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
            yield from iter_values(inner, (*path, key))
    elif isinstance(value, str) and value.isdecimal():
        yield path, str(int(value))  # An unquoted 0108 is a number in YAML 1.2, but a string to the oracle's loader.
    else:
        yield path, value if isinstance(value, str) else json.dumps(value, default=str)


def list_written_examples(media):
    """Return the examples of a Media Type object and of its inline schema."""
    schema = {key: value for key, value in media.get("schema", {}).items() if key != "$ref"}
    return oracle.list_examples(media | {"schema": schema})


@pytest.mark.slow
@pytest.mark.data
@pytest.mark.repeats("test_commands_send_the_authors_ids_even_if_the_example_is_stale")
def test_every_value_of_every_request_example_of_real_documents_is_in_its_sample(data):
    checked = 0
    for path in (data / name for name in REST_DOCUMENTS):
        model = resolve_idioms(api(InputFile(name=path.name, source="test", data=path.read_bytes(), path=path)))
        samples = BodySamples({each.name: each for each in model.definitions()})
        for operation in (each for each in model.standalone_operations if each.body):
            choices = samples.list_choices(operation, operation.body)
            for media in operation.list_content(operation.body):
                written = list_written_examples(oracle.find_media(path, operation, None, media.name))
                offered = [each for each in choices.samples if each.example and each.text]
                shown = [json.loads(each.text) if each.language == "json" else each.value for each in offered]
                for example in written:
                    values = set(iter_values(example))
                    missing = min((values - set(iter_values(each)) for each in shown), key=len, default=values)
                    assert not missing, (path.name, operation.request)
                    assert choices.default.example, (path.name, operation.request)
                    checked += 1

    assert checked > 100
