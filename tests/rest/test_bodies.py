"""The samples that a reader sends are valid, or are skeletons."""

import pytest
from apiglot.document.rest.bodies.samples import BodySamples
from apiglot.model.media_types import find_syntax
from apiglot.model.views.idioms import resolve_idioms
from apiglot.sources import InputFile

from tests.rest import oracle
from tests.rest.bodies import STRING, build_samples, ref, requiring
from tests.rest.documents import CORE_DOCUMENTS, SMALL_DOCUMENTS
from tests.sources.build import SPECS, api


def check_every_body(path):
    """Validate examples and generated requests against the document. Return the origins of the JSON defaults."""
    model = resolve_idioms(api(InputFile(name=path.name, source="test", data=path.read_bytes(), path=path)))
    samples = BodySamples({each.name: each for each in model.definitions()})
    origins = []
    for operation in model.standalone_operations:
        for code, payload in ((None, operation.body), *((each.code, each) for each in operation.responses)):
            for media in operation.list_content(payload) if payload else ():
                default = samples.build(operation, payload, media)
                origins += [default.origin] if default and find_syntax(media.name) == "json" else []
                schema = oracle.find_schema(path, operation, code, media.name) or {}
                for sample in samples.list_choices(operation, payload).samples:
                    has_data = sample.language == "json" or isinstance(sample.value, dict | list)
                    is_request = (code is None) != operation.webhook
                    if sample.media_type == media.name and has_data and (is_request or sample.origin == "author"):
                        errors = oracle.find_errors(schema, sample.value, is_request=is_request)
                        if sample.example and not sample.is_borrowed:
                            errors = [each for each in errors if not each.endswith((" is readOnly", " is writeOnly"))]
                        assert bool(errors) == bool(sample.problem), (operation.request, code, sample.name, errors)
    return origins


@pytest.mark.slow
@pytest.mark.data
@pytest.mark.parametrize("name", CORE_DOCUMENTS)
@pytest.mark.ci_cases(name=SMALL_DOCUMENTS)
def test_an_independent_validator_agrees_on_every_sample_of_a_real_document(data, name):
    origins = check_every_body(data / name)

    assert origins
    assert "skeleton" not in origins


def test_an_independent_validator_accepts_composed_and_inherited_bodies():
    assert ["generated", "generated", "generated", "generated"] == [
        each for each in check_every_body(SPECS / "rest/curl-bodies.yaml") if each != "author"
    ]


def test_the_independent_validator_finds_mistakes():
    schema = requiring(id={"readOnly": True}, name=STRING, size={"minimum": 1, "exclusiveMinimum": True})

    assert 3 == len(oracle.find_errors(schema, {"id": 1, "size": 1}, is_request=True))


@pytest.mark.parametrize(
    "schema",
    [
        {"type": "integer", "exclusiveMinimum": 10, "multipleOf": 7},
        {"type": "number", "exclusiveMinimum": 0, "exclusiveMaximum": 1},
        {"type": "integer", "maximum": -3},
        {"type": "string", "minLength": 12},
        {"type": "string", "maxLength": 2},
        {"type": "string", "pattern": "^[A-Z]{3}-\\d{2}$"},
        {"type": "string", "format": "uuid"},
        {"type": "string", "enum": ["a", "b"], "not": {"const": "a"}},
        {"type": "integer", "example": "seven", "default": 7},
        {"type": "array", "items": STRING, "minItems": 3},
        {"type": "array", "items": STRING, "maxItems": 0},
        {"type": "object", "additionalProperties": {"type": "integer", "minimum": 5}, "minProperties": 1},
        {"type": "object", "required": ["unlisted"]},
        {"properties": {"a": STRING, "b": STRING}, "oneOf": [{"required": ["a"]}, {"required": ["b"]}]},
        {"properties": {"a": STRING, "b": STRING}, "required": ["a"], "dependentRequired": {"a": ["b"]}},
        {"oneOf": [requiring(a=STRING), requiring(a=STRING, b=STRING)]},
        {"anyOf": [STRING, {"type": "string", "enum": ["a"]}]},
        requiring(inner=requiring(a=STRING) | {"additionalProperties": False, "example": {"a": "x", "b": "y"}}),
    ],
)
def test_a_generated_body_satisfies_its_constraints(schema):
    request, _ = build_samples(schema)

    assert "generated" == request.origin
    assert [] == oracle.find_errors(schema, request.value, is_request=True)


@pytest.mark.parametrize(
    "field",
    [
        {"type": "integer", "minimum": 2, "maximum": 1},
        {"type": "integer", "if": {"minimum": 0}, "then": False, "else": False},
        {"oneOf": [{"type": "integer"}, {"type": "integer", "title": "Again"}]},
    ],
)
def test_a_schema_without_a_known_valid_value_gets_a_skeleton(field):
    request, _ = build_samples(requiring(size=field))

    assert ("skeleton", '{\n  "size": <integer>\n}') == (request.origin, request.text)


def test_a_type_that_requires_itself_gets_a_skeleton():
    request, _ = build_samples(ref("Node"), schemas={"Node": requiring(next=ref("Node"))})

    assert "skeleton" == request.origin


def test_each_side_leaves_out_the_fields_of_the_other_and_keeps_the_authors_order():
    schema = requiring(name=STRING, id=ref("Id"), password={"type": "string", "writeOnly": True})
    example = {"id": 7, "name": "Tern", "password": "secret"}

    samples = build_samples(
        ref("Boat"), schemas={"Id": {"type": "integer", "readOnly": True}, "Boat": schema | {"example": example}}
    )

    assert [("author", ["name", "password"]), ("author", ["id", "name"])] == [
        (each.origin, list(each.value)) for each in samples
    ]


def test_json_written_as_a_string_is_parsed():
    request, _ = build_samples(requiring(a=STRING), example='{"a": "x"}')

    assert ("author", {"a": "x"}) == (request.origin, request.value)


def test_invented_values_are_flagged():
    assert [True, False] == [
        build_samples(requiring(a=field))[0].has_placeholders for field in (STRING, {"type": "string", "example": "x"})
    ]


def test_a_discriminator_without_a_mapping_uses_the_name_of_the_type():
    schema = {"oneOf": [ref("Cat"), ref("Dog")], "discriminator": {"propertyName": "kind"}}
    schemas = {"Cat": requiring(kind=STRING, lives={"type": "integer"}), "Dog": requiring(kind=STRING, breed=STRING)}

    assert {"kind": "Cat", "lives": 0} == build_samples(schema, schemas=schemas)[0].value


def test_a_parent_type_with_a_discriminator_is_shown_as_a_subtype():
    pet = requiring(kind=STRING) | {"discriminator": {"propertyName": "kind", "mapping": {"cat": "Cat"}}}
    schemas = {"Pet": pet, "Cat": {"allOf": [ref("Pet"), requiring(lives={"type": "integer"})]}}

    assert {"kind": "cat", "lives": 0} == build_samples(ref("Pet"), schemas=schemas)[0].value


def test_a_required_field_of_an_undefined_type_gives_a_skeleton():
    assert "skeleton" == build_samples(requiring(a=ref("Missing")))[0].origin


def test_a_file_has_no_sample():
    assert (None, None) == build_samples({"type": "string", "format": "binary"}, "image/png")


@pytest.mark.parametrize(
    ("field", "expected"),
    [
        ({"prefixItems": [{"type": "number", "example": 4.5}, {"enum": ["n", "s"]}], "items": False}, [4.5, "n"]),
        ({"prefixItems": [ref("Id"), requiring(a={"type": "integer", "minimum": 3})]}, [7, {"a": 3}]),
        ({"prefixItems": [{"const": "x"}], "items": {"type": "boolean"}, "minItems": 2}, ["x", False]),
        ({"items": [{"type": "integer"}, STRING], "minItems": 2}, [0, "string"]),
        ({"items": STRING, "uniqueItems": True, "minItems": 3}, ["string", "string1", "string2"]),
        ({"items": {"enum": ["a", "b", "c"]}, "uniqueItems": True, "minItems": 2}, ["a", "b"]),
        ({"items": requiring(id=ref("Id")), "uniqueItems": True, "minItems": 2}, [{"id": 7}, {"id": 8}]),
    ],
)
def test_a_tuple_or_a_list_of_unique_items_is_generated(field, expected):
    schemas = {"Id": {"type": "integer", "example": 7}}

    request, _ = build_samples(requiring(list={"type": "array", **field}), schemas=schemas)

    assert {"list": expected} == request.value


def test_too_few_distinct_values_give_a_skeleton():
    schema = {"type": "array", "items": {"type": "boolean"}, "uniqueItems": True, "minItems": 3}

    assert "skeleton" == build_samples(schema)[0].origin


@pytest.mark.cel
@pytest.mark.parametrize(
    ("rules", "expected"),
    [
        ({"patternProperties": {"^[0-9]{2}h$": {"enum": [5]}}}, {"00h": 5}),
        ({"propertyNames": {"pattern": "^x-"}, "additionalProperties": {"enum": [5]}}, {"x-": 5}),
        ({"propertyNames": {"enum": ["en", "uk"]}, "additionalProperties": {"enum": [5]}}, {"en": 5}),
    ],
)
def test_an_invented_key_follows_the_rules_for_names(rules, expected):
    request, _ = build_samples({"type": "object", **rules})

    assert (expected, True) == (request.value, request.has_placeholders)
