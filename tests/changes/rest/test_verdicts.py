"""Verdicts on REST media types, discriminators, idioms and raw keywords."""

import pytest
from apiglot.changes.diff import find_changes
from apiglot.changes.reports.content import group_entries
from apiglot.model.api import Discriminator
from apiglot.model.types import Json
from msgspec.structs import replace

from tests.changes.builders import of_field
from tests.changes.verdict_cases import PAIRS, compare_pair, parse_table, schema, worst_effect
from tests.sources import real
from tests.sources.build import api, document, text

BREAKING = """dependent-required discriminator-member-removed discriminator-renamed media-dropped media-swapped
    nullable-ref-swapped response-const tuple-retyped"""
COMPATIBLE = "default-null error-response-removed media-added nullable-moved"
TYPES = """
    Van: {properties: {kind: STR, plate: STR}}, Truck: {properties: {kind: STR, plate: STR}},
    Bike: {properties: {kind: STR, gears: INT}}, Word: STR, Count: INT,
    Cat: {required: [kind], properties: {kind: {enum: [cat]}}}, Feline: {required: [kind], properties: {kind: {enum: [cat]}}},
    Dog: {required: [kind], properties: {kind: {enum: [dog]}}}
"""  # noqa: E501 - a table


@pytest.mark.parametrize("name", [*BREAKING.split(), *COMPATIBLE.split()])
def test_a_pair(name):
    assert ("breaking" if name in BREAKING.split() else "compatible") == worst_effect(compare_pair(f"rest-{name}"))


def judge_in_each_direction(*contents):
    def build(content, direction):
        for name in schema(TYPES):
            content = content.replace(f"@{name}", f"{{$ref: '#/components/schemas/{name}'}}")
        message = {"description": "OK", "content": schema(content)}
        operation = {"requestBody": message} if direction == "request" else {"responses": {"200": message}}
        paths = {"/lamps": {"post": operation}}
        return api(document({"openapi": "3.1.0", "paths": paths, "components": {"schemas": schema(TYPES)}}))

    return [
        worst_effect(find_changes(*(build(each, direction) for each in contents)))
        for direction in ("request", "response")
    ]


MEDIA_CHANGES = """
b/json: A | a/csv: B, b/json: A | compatible | compatible
a/csv: B, b/json: A | b/json: A | breaking | breaking
a/csv: B, b/json: A | a/csv: A, b/json: B | breaking | breaking
a/csv: A, b/json: A | a/csv: B, b/json: A | breaking | breaking
a/csv: {schema: STR}, b/json: {schema: INT} | a/csv: {schema: INT}, b/json: {schema: STR} | breaking | breaking
a/csv: A, b/json: {schema: STR} | a/csv: A, b/json: {schema: {type: string, maxLength: 3}} | breaking | compatible
b/json: {} | a/csv: B, b/json: {} | compatible | compatible
a/csv: B, b/json: A | a/csv: B, b/*: A | compatible | compatible
b/json: A | b/json; charset=utf-8: A | compatible | compatible
"""


@pytest.mark.parametrize(("old", "new", "in_request", "in_response"), parse_table(MEDIA_CHANGES))
def test_each_media_type_is_compared_with_its_own_schema(old, new, in_request, in_response):
    contents = (
        each.replace(": A", ": {schema: {properties: {a: STR}}}").replace(": B", ": {schema: {properties: {b: INT}}}")
        for each in (old, new)
    )

    assert [in_request, in_response] == judge_in_each_direction(*contents)


SCHEMA_CHANGES = """
oneOf: [@Van, @Bike], KIND} | oneOf: [@Van, @Bike], KIND, mapping: {Van: Van}} | compatible | compatible
oneOf: [@Van, @Bike], KIND} | oneOf: [@Van, @Bike], KIND, mapping: {van: Van}} | breaking | breaking
oneOf: [@Van, @Bike], KIND} | oneOf: [@Truck, @Bike], KIND} | breaking | may-break
oneOf: [@Van, @Bike], KIND} | oneOf: [@Truck, @Bike], KIND, mapping: {Van: Truck}} | compatible | compatible
oneOf: [@Van, @Bike], KIND} | oneOf: [@Van, @Bike], KIND, mapping: {Van: Bike, Bike: Van}} | breaking | breaking
oneOf: [@Van, @Bike], KIND} | oneOf: [@Van, @Truck, @Bike], KIND} | compatible | may-break
oneOf: [@Van, @Bike], KIND} | oneOf: [@Van, @Bike], discriminator: {propertyName: type} | breaking | breaking
oneOf: [@Van, @Bike] | oneOf: [@Van, @Bike], KIND} | may-break | compatible
oneOf: [@Van, @Bike], KIND} | oneOf: [{allOf: [@Van], title: A}, @Bike], KIND} | compatible | compatible
oneOf: [@Cat, @Dog] | oneOf: [@Cat, @Dog], KIND} | compatible | compatible
oneOf: [@Cat, @Dog], KIND} | oneOf: [@Feline, @Dog], KIND} | compatible | compatible
items: {oneOf: [@Van, @Truck], KIND}} | items: {oneOf: [@Van, @Truck], KIND, mapping: {t: Truck}}} | breaking | breaking
type: array, prefixItems: [@Word] | type: array, prefixItems: [@Count] | breaking | breaking
type: array, prefixItems: [INT] | type: array, prefixItems: [{type: number}] | compatible | breaking
type: array, prefixItems: [STR] | type: array, prefixItems: [{type: string, title: Name}] | compatible | compatible
type: array, prefixItems: [STR] | type: array, prefixItems: [{type: string, maxLength: 999}] | breaking | compatible
type: string, not: {const: a} | type: string, not: {const: a}, maxLength: 99999 | breaking | compatible
type: object, propertyNames: {pattern: '^[a-z]+$'} | type: object, propertyNames: {pattern: '^[a-c]+$'} | breaking | may-break
properties: {a: STR} | properties: {a: STR, b: STR}, dependentRequired: {b: [a]} | may-break | compatible
properties: {a: STR} | properties: {a: STR}, unevaluatedProperties: false | breaking | compatible
type: integer, minimum: 1, maximum: 5 | type: integer, minimum: 10, maximum: 50 | breaking | breaking
type: string, nullable: true | type: string, nullable: true, default: null | compatible | compatible
type: string, nullable: true, default: a | type: string, nullable: true, default: null | breaking | compatible
properties: {a: {type: boolean}} | properties: {a: {type: boolean, default: false}} | may-break | compatible
properties: {a: {type: integer, default: 1}} | properties: {a: {type: integer, default: 2}} | breaking | compatible
type: string, pattern: '' | type: string, pattern: '^[a-z]+$' | breaking | compatible
"""  # noqa: E501 - a table


@pytest.mark.slow
@pytest.mark.parametrize(("old", "new", "in_request", "in_response"), parse_table(SCHEMA_CHANGES))
def test_a_discriminator_or_raw_keyword(old, new, in_request, in_response):
    sources = (each.replace("KIND", "discriminator: {propertyName: kind") for each in (old, new))

    assert [in_request, in_response] == judge_in_each_direction(
        *(f"a/json: {{schema: {{{each}}}}}" for each in sources)
    )


QUERY_CHANGES = """
type: [string, integer] | schema: {type: array, items: STR} | compatible
type: [boolean, number] | schema: STR | compatible
type: integer | schema: {type: array, items: INT} | compatible
type: string | schema: {type: array, items: INT} | breaking
type: integer | schema: {type: array, items: {type: integer, minimum: 5}} | breaking
type: string | schema: {type: array, items: {type: string, enum: [a]}} | breaking
type: string | schema: {type: array, items: STR, minItems: 2} | breaking
type: string | schema: {type: array, items: STR}, explode: false | breaking
"""


@pytest.mark.parametrize(("old", "new", "effect"), parse_table(QUERY_CHANGES))
def test_a_query_value_is_judged_as_the_text_that_is_sent(old, new, effect):
    def build(keys):
        operation = {"parameters": [{"name": "shop", "in": "query", **schema(keys)}]}
        return api(document({"openapi": "3.1.0", "paths": {"/lamps": {"get": operation}}}))

    assert effect == worst_effect(find_changes(build(f"schema: {{{old}}}"), build(new)))


@pytest.mark.parametrize("path", sorted(PAIRS.glob("rest-*.yaml")), ids=lambda path: path.stem)
def test_pooled_media_types_of_an_older_model_are_no_change(path):
    def pool(payload):
        return payload and replace(payload, content=())

    new = api(text(path.read_bytes()))
    operations = (
        replace(each, body=pool(each.body), responses=tuple(map(pool, each.responses)))
        for each in new.standalone_operations
    )
    old = replace(new, standalone_operations=tuple(operations))

    assert [] == [*find_changes(old, new), *find_changes(new, old)]


def test_a_discriminator_that_format_2_stored_as_a_raw_rule_is_no_change():
    old = of_field(other_rules=(Json({"discriminator": {"propertyName": "kind", "mapping": {"van": "Van"}}}),))
    new = of_field(discriminator=Discriminator(field="kind", mapping=(("van", "Van"),)))

    assert {"note"} >= {each.level for each in find_changes(old, new)}


@pytest.mark.usefixtures("data")
def test_qdrant_has_no_false_error_and_one_entry_for_each_field_that_its_usage_lost():
    old, new = (real.imported(f"rest-large/qdrant-{version}.json").api for version in ("1.15", "1.16"))

    errors = [entry for entry in group_entries(find_changes(old, new)) if entry.change.level == "error"]

    assert [
        ("GET /locks", 0),
        ("POST /locks", 0),
        ("deleted_threshold", 0),
        ("deleted_threshold", 0),
        ("init_from", 0),
        *[("usage", 48)] * 7,
        ("vacuum_min_vector_number", 0),
        ("vectors_count", 0),
    ] == sorted((entry.change.field or entry.change.path, len(entry.also)) for entry in errors)
