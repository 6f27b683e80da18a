"""The samples that a reader can choose from: their order, names, syntax, labels and size."""

import json
import random

import pytest
from apiglot.document.rest.bodies.abridging import MAX_NESTED_LINES
from apiglot.document.rest.bodies.labels import list_labels
from apiglot.document.rest.bodies.samples import BodySamples
from msgspec.structs import replace

from tests.rest.bodies import INTEGER, STRING, XML, build_samples, list_choices, load, ref, requiring
from tests.sources.build import api, document, spec


def choose(operation_id, *, response=False):
    operations, samples = load(spec("rest/choices.yaml"))
    operation = operations[operation_id]
    return samples.list_choices(operation, operation.responses[0] if response else operation.body)


def test_examples_and_their_keys_keep_the_authors_order():
    choices = choose("createKey")

    assert ["Own gate", "Master key"] == [sample.name for sample in choices.samples]
    assert '{"holder": {"berth": 12}, "gates": "one", "days": 7}' == json.dumps(json.loads(choices.default.text))
    assert () == list_labels(choices.default)


def test_a_wrong_example_of_a_response_is_labelled_and_precedes_the_generated_sample():
    choices = choose("createKey", response=True)

    wrong, generated = choices.samples
    assert ["The example does not match the schema: $.id breaks the rule type: integer."] == list(
        map(str, list_labels(wrong))
    )
    assert (wrong, {"id": 0}) == (choices.default, generated.value)


def test_the_default_is_the_first_example_that_is_not_wrong():
    examples = {"z": {"value": {"a": 1}}, "y": {"externalValue": "a.json"}, "x": {"value": {"a": "b"}}}

    choices = list_choices(requiring(a=STRING), examples=examples)

    assert (["z", "y", "x"], "x") == ([sample.name for sample in choices.samples], choices.default.name)


@pytest.mark.parametrize("field", [{"pattern": "^(?!x)"}, ref("Missing"), {"$dynamicRef": "#a"}])
def test_an_example_that_cannot_be_checked_is_used(field):
    default = list_choices(requiring(a=field), example={"a": "b"}).default

    assert ("author", {"a": "b"}) == (default.origin, default.value)


def test_a_discriminator_decides_between_alternatives_that_overlap():
    samples = choose("enter").samples

    assert [("pin", "ByPin", {"how": "pin", "pin": "4410"}), ("wave", "ByWave", {"how": "wave"})] == [
        (sample.name, sample.alternative, sample.value) for sample in samples
    ]


def test_an_example_stands_for_its_alternative():
    schemas = {"Card": requiring(number=STRING), "Cash": requiring(amount=INTEGER) | {"title": "In cash"}}

    choices = list_choices({"oneOf": [ref("Card"), ref("Cash")]}, schemas=schemas, example={"amount": 5})

    assert [("In cash", "Cash", "author"), ("Card", "Card", "generated")] == [
        (sample.name, sample.alternative, sample.origin) for sample in choices.samples
    ]


def test_a_constant_names_an_alternative_that_has_no_mapping():
    schemas = {name: requiring(kind={"const": name.lower()}) for name in ("Cat", "Dog")}
    pets = {"type": "array", "items": {"anyOf": [ref("Cat"), ref("Dog")], "discriminator": {"propertyName": "kind"}}}

    assert [("cat", [{"kind": "cat"}]), ("dog", [{"kind": "dog"}])] == [
        (sample.name, sample.value) for sample in list_choices(pets, schemas=schemas).samples
    ]


@pytest.mark.parametrize("parent", [{}, {"oneOf": [ref("Cat"), ref("Dog")]}])
def test_the_subtypes_of_a_type_with_a_discriminator_are_its_alternatives(parent):
    schemas = {
        "Pet": requiring(kind=STRING) | {"discriminator": {"propertyName": "kind"}} | parent,
        "Cat": {"allOf": [ref("Pet"), requiring(lives=INTEGER)]},
        "Dog": {"allOf": [ref("Pet"), {"properties": {"breed": STRING}}]},
    }

    assert [{"kind": "Cat", "lives": 0}, {"kind": "Dog", "breed": "string"}] == [
        sample.value for sample in list_choices(ref("Pet"), schemas=schemas).samples
    ]


def test_the_number_of_generated_alternatives_is_limited():
    choices = list_choices({"oneOf": [requiring(**{f"field{number}": STRING}) for number in range(20)]})

    assert 12 == len({sample.name for sample in choices.samples})


def test_the_api_sends_the_request_of_a_webhook_and_the_reader_its_response():
    assert {"id": 41, "name": "Tern", "flags": ["string"]} == choose("boatArrived").default.value
    assert {"name": "Tern", "lockCode": "7731"} == choose("boatArrived", response=True).default.value


def test_each_media_type_has_its_own_syntax():
    assert [
        ("json", '{\n  "name": "Tern",\n  "lockCode": "7731"\n}'),
        ("", "name=Sea%20%26%20Sky"),
        ("xml", "<boat>\n  <name>Tern</name>\n  <lockCode>7731</lockCode>\n</boat>"),
    ] == [(sample.language, sample.text) for sample in choose("addBoat").samples]


def test_xml_follows_the_names_attributes_wrappers_and_namespaces_of_the_schema():
    words = {"type": "array", "items": STRING | {"xml": {"name": "word"}}}
    fields = {
        "id": INTEGER | {"xml": {"attribute": True}},
        "name": STRING | {"xml": {"name": "title", "prefix": "b", "namespace": "urn:boats"}},
        "tags": words | {"xml": {"wrapped": True}},
        "notes": words,
    }
    example = {"id": 1, "name": "<&>", "tags": ["a"], "notes": ["b", "c"]}

    sample = list_choices(ref("Boat"), XML, {"Boat": requiring(**fields)}, example=example).default

    assert (
        '<Boat id="1"><b:title xmlns:b="urn:boats">&lt;&amp;&gt;</b:title><tags><word>a</word></tags>'
        "<word>b</word><word>c</word></Boat>"
    ) == "".join(line.strip() for line in sample.text.splitlines())


@pytest.mark.parametrize(
    ("media_type", "schema"),
    [
        (XML, requiring(**{"no name": INTEGER}) | {"xml": {"name": "a"}}),
        ("text/csv", requiring(id=INTEGER)),
        ("application/pdf", STRING),
    ],
)
def test_a_value_that_has_no_known_form_in_its_media_type_has_no_sample(media_type, schema):
    assert [("none", "")] == [(sample.origin, sample.text) for sample in list_choices(schema, media_type).samples]


@pytest.mark.parametrize(
    ("items", "name"), [(requiring(id=INTEGER) | {"xml": {"name": "a"}}, "a"), (ref("Boat"), "Boat")]
)
def test_the_items_of_an_xml_list_without_a_root_keep_their_names(items, name):
    sample = list_choices({"type": "array", "items": items}, XML, {"Boat": requiring(id=INTEGER)}).default

    assert f"<root><{name}><id>0</id></{name}></root>" == "".join(sample.text.split())
    assert not sample.is_sendable


def test_an_example_is_not_shown_as_json_under_another_media_type():
    texts = [sample.text for sample in choose("addPicture", response=True).samples]

    assert ['{\n  "id": 5\n}', "<root>\n  <id>5</id>\n</root>"] == texts


def test_a_model_of_format_3_has_no_xml_sample_because_it_lacks_the_names():
    operations, _ = load(spec("rest/choices.yaml"))
    body = operations["addBoat"].body
    body = replace(body, content=tuple(replace(media, xml_root="") for media in body.content))
    definitions = {each.name: replace(each, xml=None) for each in api(spec("rest/choices.yaml")).definitions()}

    samples = BodySamples(definitions).list_choices(operations["addBoat"], body).samples

    assert ["generated", "author", "none"] == [sample.origin for sample in samples]


def test_an_example_in_the_syntax_of_its_media_type_is_shown_as_written():
    sample = list_choices(requiring(id=INTEGER), XML, example="<a id='1'/>").default

    assert ("<a id='1'/>", "xml", "") == (sample.text, sample.language, sample.problem)


def test_a_sample_does_not_depend_on_other_operations():
    schemas = {
        "Negation": requiring(negated=ref("Clause")),
        "Clause": requiring(condition={"oneOf": [ref("Negation"), ref("Match")]}),
        "Match": requiring(field=STRING | {"example": "colour"}),
    }
    paths = {
        f"/{name}": {"post": {"requestBody": {"content": {"application/json": {"schema": ref(name)}}}}}
        for name in ("Clause", "Negation")
    }
    operations, samples = load(document({"openapi": "3.0.3", "paths": paths, "components": {"schemas": schemas}}))

    assert [{"condition": {"field": "colour"}}, {"negated": {"condition": {"field": "colour"}}}] == [
        samples.build(operation, operation.body).value for operation in operations.values()
    ]


def test_a_sample_of_linked_types_is_short_and_says_so():
    pick = random.Random(1).randrange
    strings = {f"s{index}": STRING for index in range(12)}
    schemas = {
        f"T{number}": {"properties": strings | {f"to{index}": ref(f"T{pick(10)}") for index in range(12)}}
        for number in range(10)
    }

    _, response = build_samples(ref("T0"), schemas=schemas)

    assert 24 == len(response.value)
    assert len(response.text.splitlines()) <= 2 + 24 + MAX_NESTED_LINES
    assert "Fields are left out where you see “…”." in map(str, list_labels(response))


def test_a_complete_sample_is_not_labelled_as_shortened():
    _, response = build_samples({"properties": {"a": {"properties": {"b": STRING, "c": STRING}}}})

    assert ({"a": {"b": "string", "c": "string"}}, False) == (response.value, response.is_shortened)


def test_the_authors_example_is_never_cut():
    numbers = list(range(30_000))

    assert numbers == json.loads(list_choices({"type": "array", "items": INTEGER}, example=numbers).default.text)


@pytest.mark.parametrize(
    ("keyword", "last", "origin"),
    [("anyOf", STRING, "generated"), ("anyOf", {"type": "integer", "minimum": 2, "maximum": 1}, "skeleton")],
)
def test_sixty_levels_of_shared_alternatives_do_not_multiply(keyword, last, origin):
    schemas = {
        f"{name}{level}": {keyword: [ref(f"T{level + 1}"), ref(f"U{level + 1}")]} if level < 60 else last
        for level in range(61)
        for name in "TU"
    }

    assert origin == build_samples(requiring(a=ref("T0")), schemas=schemas)[0].origin


def test_required_fields_that_multiply_give_a_skeleton():
    schemas = {f"T{level}": requiring(**dict.fromkeys("abcd", ref(f"T{level + 1}"))) for level in range(20)}

    assert "skeleton" == build_samples(ref("T0"), schemas=schemas | {"T20": STRING})[0].origin


@pytest.mark.cel
@pytest.mark.parametrize(
    ("field", "is_labelled"),
    [
        ({"pattern": "^(?=.*[A-Z]).{8,}$"}, True),
        ({"pattern": "^(?=.*[A-Z]).{8,}$", "example": "Harbour-7"}, False),
        ({"pattern": "^[A-Z]{8}$"}, False),
        ({"format": "licence-plate"}, False),
    ],
)
def test_a_placeholder_that_may_break_a_pattern_is_labelled(field, is_labelled):
    sample = list_choices(requiring(codes={"type": "array", "items": STRING | field})).default

    assert is_labelled == any("may not match" in str(label) for label in list_labels(sample))


def test_the_prefix_xml_needs_no_namespace():
    language = STRING | {"example": "en", "xml": {"attribute": True, "prefix": "xml"}}

    sample = list_choices(requiring(lang=language) | {"xml": {"name": "book"}}, XML).default

    assert '<book xml:lang="en"/>' == sample.text
