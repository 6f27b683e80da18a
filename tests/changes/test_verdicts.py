"""The verdict follows the effect of a change, not its spelling."""

import re

import pytest
from apiglot.changes.change import EFFECTS, LEVELS
from apiglot.changes.diff import find_changes
from apiglot.model.api import Source
from apiglot.model.types import Json
from msgspec.structs import replace

from tests.changes.verdict_cases import (
    ADDRESS_RULES,
    CRD_CHANGES,
    FORMAT_CHANGES,
    PAIR_LEVELS,
    compare_pair,
    parse_table,
    schema,
    string_with_rule,
    worst_effect,
)
from tests.kubernetes.cases import rule, string
from tests.sources.build import api, crd, crd_data, document, v3

HARMLESS_KINDS = "Added Addreqdefault Atomicgone Formatgone Minzero Nullgone Oneofgone Optional Reqdefault Reqinnew"


def compare_crds(old, new, **options):
    return list(find_changes(api(crd({"x": old})), api(crd({"x": new})), **options))


@pytest.mark.cel
@pytest.mark.parametrize(
    ("name", "level"), [(name, level) for level in PAIR_LEVELS for name in PAIR_LEVELS[level].split()]
)
def test_the_most_severe_level_of_a_pair(name, level):
    changes = compare_pair(name)

    assert level == min((each.level for each in changes), key=LEVELS.index, default=None)
    if name.startswith("crd-"):
        assert all(each.counterexample for each in changes if each.level == "error")


@pytest.mark.cel
def test_twenty_of_thirty_changes_are_errors_with_a_counterexample():
    changes = compare_pair("thirty-kinds")
    errors = [each for each in changes if each.level == "error"]

    assert HARMLESS_KINDS.split() == sorted({each.gvk.kind for each in changes} - {each.gvk.kind for each in errors})
    assert 20 == len(errors) == len({each.gvk for each in errors if each.counterexample})


def assert_verdict(expected, changes):
    if expected in EFFECTS:
        assert expected == worst_effect(changes)
    else:
        assert expected in [
            each.counterexample.outcome for each in changes if each.counterexample and each.level == "error"
        ]


@pytest.mark.cel
@pytest.mark.parametrize(("shared", "old", "new", "expected"), parse_table(CRD_CHANGES))
def test_a_crd_change(shared, old, new, expected):
    assert_verdict(expected, compare_crds(schema(shared, old), schema(shared, new)))


CEL_CHANGES = """
- | !(has(self.name) && has(self.fresh)) | compatible
- | !has(self.fresh) || self.fresh.startsWith('x') | compatible
- | has(self.fresh) ? has(self.name) : true | compatible
- | has(self.fresh) | refused
- | self.fresh != 'x' | refused
- | self.preset == 'a' || has(self.name) | compatible
- | !has(self.preset) || has(self.name) | refused
- | !(self.mode == 'C' && !has(self.fresh)) | compatible
- | (self.mode == 'C') == has(self.fresh) | compatible
- | self.mode in ['A', 'B'] | compatible
- | !has(self.rows) || self.rows.all(r, !has(r.fresh) || r.fresh != '') | compatible
- | !has(self.rows) || self.rows.filter(r, has(r.fresh)).size() <= 1 | compatible
- | self.rows.all(r, !has(r.fresh)) | refused
- | !has(oldSelf.fresh) || has(self.fresh) | compatible
- | self.mode == oldSelf.mode | refused
- | self.count <= 1000 | compatible
- | !has(self.name) || !self.name.startsWith('kube') | refused
self.count <= 10 | self.count <= 100 | compatible
self.count < 11 | (10>=self.count) | compatible
self.count <= 100 | self.count < 100 | refused
self.count > 0 && has(self.name) | has(self.name) | compatible
has(self.name) | has(self.name) || has(self.rows) | compatible
has(self.name) || has(self.rows) | has(self.name) | refused
!has(self.name) || size(self.name) < 5 | !has(self.name) || self.name.size() < 9 | compatible
self.count % 4 == 0 | self.count % 2 == 0 | may-break
"""


@pytest.mark.cel
@pytest.mark.parametrize(("old_rule", "new_rule", "expected"), parse_table(CEL_CHANGES))
def test_a_cel_change_beside_new_fields(old_rule, new_rule, expected):
    old, new = (
        schema(
            "type: object, required: [count, mode], properties: {count: {type: integer, maximum: 1000}, name: STR",
            "mode: {type: string, enum: [A, B]}, rows: {type: array, items: {type: object, properties: {id: STR}}}}",
        )
        | {"x-kubernetes-validations": [] if rule == "-" else [{"rule": rule}]}
        for rule in (old_rule, new_rule)
    )
    new["properties"] |= schema("fresh: STR, preset: {type: string, default: a}")
    new["properties"]["rows"]["items"]["properties"] |= schema("fresh: STR")
    new["properties"]["mode"]["enum"].append("C")

    assert_verdict(expected, compare_crds(old, new))


RESTATED = """
properties: {a: INT}, RULE(!has(self.a) || self.a <= 5) | properties: {a: {type: integer, RULE(self <= 5)}}
properties: {a: INT}, RULE(!has(self.a) || self.a <= 5) | properties: {a: {type: integer, maximum: 5}}
properties: {a: {type: integer, RULE(self <= 5)}} | properties: {a: INT}, RULE(!has(self.a) || self.a + 1 <= 6)
properties: {a: {type: string, RULE(self in ['a', 'b'])}} | properties: {a: {type: string, enum: [a, b]}}
properties: {a: {type: string, RULE(self.startsWith('a'))}} | properties: {a: {type: string, pattern: ^a}}
properties: {a: {type: string, pattern: ^a}} | properties: {a: {type: string, RULE(self.startsWith('a'))}}
properties: {a: {type: string, format: date}} | properties: {a: {type: string, format: date, maxLength: 10}}
properties: {a: STR, b: STR}, RULE(has(self.a) != has(self.b)) | properties: {a: STR, b: STR}, oneOf: [required: [a], required: [b]]
properties: {a: {type: object, properties: {b: STR}}}, RULE(!has(self.a) || has(self.a.b)) | properties: {a: {type: object, properties: {b: STR}, required: [b]}}
properties: {a: {type: array, items: INT, RULE(self.all(x, x > 0))}} | properties: {a: {type: array, items: {type: integer, minimum: 1}}}
"""  # noqa: E501 - a table


def object_with_rules(source):
    expanded = re.sub(r"RULE\((.*)\)(?=}*$)", r'k-validations: [{rule: "\1"}]', source)
    return schema("type: object", expanded)


@pytest.mark.parametrize(("old", "new"), parse_table(RESTATED))
def test_a_moved_or_restated_constraint_is_not_breaking(old, new):
    assert "breaking" != worst_effect(compare_crds(object_with_rules(old), object_with_rules(new)))


@pytest.mark.cel
def test_a_constraint_that_gets_stricter_as_it_moves_is_breaking():
    old = object_with_rules("properties: {a: INT}, RULE(!has(self.a) || self.a <= 5)")

    assert_verdict("refused", compare_crds(old, object_with_rules("properties: {a: {type: integer, maximum: 4}}")))


@pytest.mark.parametrize(
    ("expression", "expected"),
    [("self.filter(x, x == 7777).size() <= 1", "breaking"), ("self.size() + 0 <= 400", "may-break")],
)
def test_a_lower_limit_on_a_list_that_is_too_long_to_build(expression, expected):
    old, new = (
        schema(f"type: array, items: INT, maxItems: {size}, k-validations: [rule: '{expression}']")
        for size in (900, 500)
    )

    assert expected == worst_effect(compare_crds(old, new))


@pytest.mark.cel
@pytest.mark.parametrize(("rule", "effect"), [("!(self in [])", "compatible"), ("self in []", "breaking")])
def test_a_rule_with_an_empty_list(rule, effect):
    assert effect == worst_effect(compare_crds({"type": "string", "maxLength": 60}, string_with_rule(rule)))


def test_a_total_that_the_old_limits_guaranteed_is_not_breaking():
    assert "may-break" == worst_effect(compare_pair("rule-implied"))


@pytest.mark.cel
@pytest.mark.parametrize(("old", "new"), parse_table(ADDRESS_RULES))
def test_a_stricter_rule_that_parses_a_string_has_a_counterexample(old, new):
    assert_verdict("refused", compare_crds(string_with_rule(old), string_with_rule(new)))


@pytest.mark.cel
@pytest.mark.parametrize(("old", "new"), FORMAT_CHANGES)
def test_a_stricter_format_has_a_counterexample(old, new):
    assert_verdict("refused", compare_crds(*(rule(string(maxLength=100), each) for each in (old, new))))


def test_a_long_enum_has_a_counterexample_for_its_last_value():
    old, new = ({"type": "string", "enum": [f"v{number}" for number in range(size)]} for size in (5000, 4999))

    (change,) = compare_crds(old, new)

    assert "v4999" in change.counterexample.manifest.text


def test_many_edited_rules_are_paired_by_their_messages():
    old, new = (
        {
            "type": "integer",
            "x-kubernetes-validations": [{"rule": rule % each, "message": f"m{each}"} for each in range(120)],
        }
        for rule in ("self != %d", "!(self == %d)")
    )

    changes = compare_crds(old, new, search=False)

    assert [(str(each), str(each)) for each in sorted(range(120), key=str)] == [
        tuple(re.search(r"\d+", text)[0] for text in (change.base, change.revision)) for change in changes
    ]


@pytest.mark.parametrize(("path", "level"), [('.a[?(@.b == "c==d")]', "note"), ('.a[?(@.b=="c == d")]', "warning")])
def test_spaces_around_a_comparison_do_not_change_a_column(path, level):
    columns = ([{"name": "A", "type": "string", "jsonPath": each}] for each in ('.a[?(@.b=="c==d")]', path))

    (change,) = find_changes(
        *(api(document(crd_data({"type": "object"}, additionalPrinterColumns=each))) for each in columns)
    )

    assert level == change.level


def test_a_fruitless_search_does_not_lower_the_level():
    (change,) = compare_crds(schema("type: string"), schema("type: string, maxLength: 999999999"))

    assert ("error", None) == (change.level, change.counterexample)


@pytest.mark.cel
def test_a_counterexample_for_one_change_does_not_prove_another():
    old, new = schema("type: string, pattern: '^a+$'"), schema("type: string, pattern: '^[ab]+$', minLength: 2")

    effects = {each.rule: each.effect for each in compare_crds(old, new)}

    assert {"bound-tightened": "breaking", "pattern-changed": "may-break"} == effects


REST_CHANGES = """
type: string | type: string, maxLength: 3 | breaking | compatible
type: string, maxLength: 3 | type: string | compatible | may-break
type: string | type: string, nullable: true | compatible | breaking
type: string | type: string, pattern: ^a | breaking | compatible
type: string, enum: [a] | type: string, enum: [a, b] | compatible | may-break
type: string, enum: [a, b] | type: string, enum: [a] | breaking | compatible
type: string, pattern: '^[a-z]+$' | type: string, pattern: '^[a-c]+$' | breaking | may-break
type: string, pattern: '^[a-c]+$' | type: string, pattern: '^[a-z]+$' | may-break | may-break
type: string, enum: [a, b] | oneOf: [{const: a, title: A}, {const: b, description: B.}] | compatible | compatible
type: string, enum: [a, b] | oneOf: [{const: a, title: A}, {const: c, description: C.}] | breaking | may-break
enum: [a, b] | type: string, enum: [a, b] | compatible | compatible
properties: {a: STR, b: {type: string, readOnly: true}} | properties: {a: STR} | compatible | breaking
properties: {a: STR, b: {type: string, writeOnly: true}} | properties: {a: STR} | breaking | compatible
properties: {a: STR} | properties: {a: {type: string, writeOnly: true}} | compatible | breaking
properties: {a: {type: string, writeOnly: true}} | properties: {a: STR} | compatible | compatible
type: integer | type: number | compatible | breaking
type: integer, multipleOf: 4 | type: number, multipleOf: 4 | compatible | compatible
type: number | type: integer | breaking | compatible
oneOf: [STR, {type: boolean}] | oneOf: [STR, INT, {type: boolean}] | compatible | breaking
properties: {a: STR} | properties: {a: STR}, required: [a] | breaking | compatible
properties: {a: STR, b: STR} | properties: {a: STR} | breaking | breaking
properties: {a: STR} | properties: {a: STR}, discriminator: {propertyName: a} | compatible | compatible
oneOf: [enum: [a], properties: {b: STR}] | oneOf: [properties: {b: STR}, enum: [a]] | compatible | compatible
oneOf: [STR, properties: {a: STR}] | oneOf: [STR, properties: {b: STR}, properties: {a: STR}] | compatible | breaking
oneOf: [STR, properties: {b: STR}, properties: {a: STR}] | oneOf: [STR, properties: {a: STR}] | breaking | compatible
properties: {a: STR} | $ref: REF/A | compatible | compatible
properties: {a: INT} | $ref: REF/A | breaking | breaking
properties: {a: STR}, required: [a] | $ref: REF/A | compatible | breaking
properties: {a: STR, b: INT} | allOf: [$ref: REF/A, $ref: REF/B] | compatible | compatible
properties: {a: STR}, required: [a] | allOf: [$ref: REF/A, required: [a]] | compatible | compatible
$ref: REF/A | allOf: [$ref: REF/A, required: [a]] | breaking | compatible
items: {type: string, enum: [a]} | items: {$ref: REF/E} | compatible | compatible
items: {type: string, enum: [a, b]} | items: {$ref: REF/E} | breaking | compatible
"""


def rest_api(source, direction, *, named):
    for name in "ABE":
        source = source.replace(f"REF/{name}", f"'#/components/schemas/{name}'")
    types = schema("A: {properties: {a: STR}}, B: {properties: {b: INT}}, E: {type: string, enum: [a]}")
    value = schema(source)
    if named:
        types["Message"], value = value, {"$ref": "#/components/schemas/Message"}
    message = {"description": "OK", "content": {"application/json": {"schema": value}}}
    operation = {"requestBody": message} if direction == "request" else {"responses": {"200": message}}
    return api(v3(types, {"/lamps": {"post": operation}}))


@pytest.mark.cel
@pytest.mark.parametrize("named", [False, True], ids=["inline", "named"])
@pytest.mark.parametrize(("old", "new", "in_request", "in_response"), parse_table(REST_CHANGES))
def test_a_rest_change_in_each_direction(old, new, in_request, in_response, named):
    effects = [
        worst_effect(find_changes(*(rest_api(each, direction, named=named) for each in (old, new))))
        for direction in ("request", "response")
    ]

    assert [in_request, in_response] == effects


@pytest.mark.cel
def test_a_stricter_rest_pattern_names_a_value_that_it_refuses():
    (change,) = find_changes(
        *(rest_api(f"type: string, pattern: '^({each})://.+$'", "request", named=True) for each in ("ftp|http", "http"))
    )

    assert ("error", '"ftp://a" no longer matches') == (change.level, change.detail)


OPERATION_CHANGES = """
security: [key: []] | security: [renamed: []] | compatible
security: [key: []] | security: [key: [], oauth: [read]] | compatible
security: [key: [], {}] | security: [key: []] | breaking
security: [oauth: [read]] | security: [oauth: [read, write]] | breaking
security: [oauth: [read, write]] | security: [oauth: [read]] | compatible
servers: [url: /v1/] | servers: [{url: '/{v}', variables: {v: {default: v2, enum: [v1, v2]}}}] | compatible
servers: [url: /v1] | servers: [url: /v2] | breaking
responses: {'200': {headers: {ETag: {schema: STR}}}} | responses: {'200': {headers: {etag: {schema: STR}}}} | compatible
responses: {'200': {headers: {ETag: {schema: STR}}}} | responses: {'200': {}} | breaking
responses: {'200': {}} | responses: {'201': {}} | breaking
parameters: [{name: q, in: query, schema: INT}] | parameters: [{name: q, in: query, schema: STR}] | compatible
parameters: [{name: q, in: query, schema: STR}] | parameters: [{name: q, in: query, schema: INT}] | breaking
"""


def operation_api(source, section="paths"):
    schemes = schema(
        "key: {type: apiKey, in: header, name: X-Key}, renamed: {type: apiKey, in: header, name: x-key}",
        "oauth: {type: oauth2, flows: {password: {tokenUrl: /token, scopes: {read: Read, write: Write}}}}",
    )
    del schemes["key" if "renamed" in source else "renamed"]
    operations = {"/lamps": {"post": schema(source)}}
    return api(document({"openapi": "3.1.0", "components": {"securitySchemes": schemes}, section: operations}))


@pytest.mark.parametrize(("old", "new", "expected"), parse_table(OPERATION_CHANGES))
def test_a_change_to_an_operation(old, new, expected):
    assert expected == worst_effect(find_changes(operation_api(old), operation_api(new)))


def test_the_body_of_a_webhook_is_judged_like_a_response():
    body = "requestBody: {content: {application/json: {schema: {properties: {a: STR}, required: [%s]}}}}"
    required, optional = (operation_api(body % each, "webhooks") for each in ("a", ""))

    assert "breaking" == worst_effect(find_changes(required, optional))
    assert "compatible" == worst_effect(find_changes(optional, required))


def test_a_parameter_encoding_that_format_1_stored_as_raw_keywords_is_no_change():
    new = operation_api("parameters: [{name: q, in: query, explode: false, schema: {type: array, items: STR}}]")
    old = replace(
        new,
        sources=tuple(Source(name=each.name, format=each.format) for each in new.sources),
        standalone_operations=tuple(replace(each, source="") for each in new.standalone_operations),
        parameters=tuple(
            replace(each, explode=None, other_rules=(Json({"explode": False}),)) for each in new.parameters
        ),
    )

    assert [] == list(find_changes(old, new))


@pytest.mark.cel
def test_a_rule_with_the_words_of_the_report_gets_a_counterexample():
    rule = {"rule": "self != 'a; message: b'", "message": "is reserved"}

    (change,) = compare_crds({"type": "string"}, {"type": "string", "x-kubernetes-validations": [rule]})

    assert change.counterexample
    assert "a; message: b" in change.counterexample.manifest.text
