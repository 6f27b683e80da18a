"""Pages show `{properties: {}, additionalProperties: X}` as they show the same map without `properties`."""

import json

import pytest

from tests.i18n.projects import invoke, run
from tests.rest.pages import create_writer, describe_api, json_body, ref
from tests.sources import build

FARE = {"type": "object", "required": ["cents"], "properties": {"cents": {"type": "integer"}}}
STRING = {"type": "string"}


def describe_fares(values, **more):
    fares = {"type": "object", "description": "By route.", "minProperties": 1, "additionalProperties": values, **more}
    trip = {"type": "object", "properties": {"fares": ref("Fares")}}
    operation = {"requestBody": json_body(ref("Fares")), "responses": {"200": json_body(ref("Trip"))}}
    schemas = {"Fare": FARE, "Fares": fares, "Trip": trip, "Zone": {"type": "string", "enum": ["a", "b"]}}
    return describe_api({"/fares": {"put": operation}}, schemas)


def render_pages(document):
    return dict(create_writer(document).render_all())


@pytest.mark.parametrize(
    "values",
    [
        ref("Fare"),
        ref("Fares"),
        ref("Zone"),
        {"allOf": [ref("Fare")], "nullable": True},
        STRING,
        {"type": "number", "format": "double"},
        {"type": ["integer", "null"], "minimum": 3},
        {"type": "string", "enum": ["adult", "child"]},
        {"type": "array", "items": ref("Fare")},
        {"type": "array", "minItems": 1, "items": {"type": "string", "maxLength": 2}},
    ],
    ids=str,
)
def test_pages_and_samples_equal_those_of_an_ordinary_map(values):
    document = describe_fares(values, properties={})

    assert render_pages(document) == render_pages(describe_fares(values))
    [stored] = (owner for owner in build.api(build.document(document)).definitions() if owner.name == "Fares")
    assert [rule.value for rule in stored.other_rules] == [{"additionalProperties": values}]


@pytest.mark.parametrize(
    ("values", "fields"),
    [
        (FARE, {}),
        (STRING | {"description": "A price."}, {}),
        (ref("Fare") | {"description": "A price."}, {}),
        (ref("Fare/properties/cents"), {}),
        ({"type": "integer", "minimum": "three"}, {}),
        (ref("Fare"), {"base": STRING}),
    ],
    ids=str,
)
def test_values_that_a_map_would_not_show_in_full_stay_a_rule(values, fields):
    page = render_pages(describe_fares(values, properties=fields))["reference/definitions/fares.md"]

    assert '"additionalProperties"' in page
    assert "map of" not in page


@pytest.mark.parametrize("anything", [True, {}])
def test_pages_hide_that_an_object_is_open(anything):
    def describe(**more):
        inline = FARE | more
        return describe_api({}, {"Boat": {"type": "object", "properties": {"fare": inline}, **more}})

    assert render_pages(describe(additionalProperties=anything)) == render_pages(describe())


@pytest.mark.slow
def test_the_labels_that_replace_a_raw_rule_are_listed_but_not_counted(tmp_path):
    def read_stats(name, values, **more):
        (tmp_path / f"{name}.json").write_text(json.dumps(describe_fares(values, **more)), encoding="utf-8")
        invoke("init", tmp_path / name, tmp_path / f"{name}.json", "--locales", "en,eo")
        run(tmp_path / name, "sync")
        run(tmp_path / name, "check")
        [stats] = json.loads(run(tmp_path / name, "stats", "--format", "json", "--next", "999"))["locales"]
        labels = [message["msgid"] for message in stats["next"]]
        return set(labels[: stats["total"]["messages"]]), set(labels)

    number = {"type": "number", "minimum": 1}
    counted_as_rule, _ = read_stats("rule", number | {"description": "A price."}, properties={})
    counted_as_map, _ = read_stats("map", number)

    counted, listed = read_stats("tsoa", number, properties={})

    assert counted < counted_as_rule
    assert listed >= counted_as_map >= {"map of {type}", "Each value:"}
