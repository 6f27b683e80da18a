"""The manifest made from a schema, which accepts it, and the skeleton of its fields."""

from typing import Any

import pytest
import yaml
from apiglot.kubernetes.examples.skeleton import build_skeleton
from apiglot.model.api import Definition, Keywords, RequiredSet, Union, Validation
from apiglot.model.types import Json, parse_type
from apiglot.schema.pattern_samples import sample_string
from apiglot.schema.patterns import matches

from tests.document.builders import definition, field, operation, resource
from tests.kubernetes.examples.manifests import FREE, example_of, parsed, spec


def value(type_: str = "string", **stated: Any) -> Any:
    """What an example has for a required field."""
    manifest = parsed(*spec(field("a", type_, required=True, **stated)))
    return manifest["spec"]["a"] if manifest else "no example"


def test_a_manifest_begins_with_what_it_is_and_how_it_is_called():
    kind = definition("g.v1.Tree", field("metadata", "m.ObjectMeta"), field("age", "integer", required=True))

    expected = {"apiVersion": "g.example.org/v1", "kind": "Tree", "metadata": {"name": "example"}, "age": 1}
    assert expected == parsed(kind)


def test_a_review_that_is_only_created_has_no_name():
    review = resource(
        "Review",
        definition("g.v1.Review", field("metadata", "m.ObjectMeta"), field("user", required=True)),
        operations=(operation("post", "POST", "/apis/g.example.org/v1/reviews"),),
        source="aggregated.json",
    )

    assert "metadata" not in yaml.safe_load(example_of(review))


def test_only_what_has_to_be_there_is_there():
    assert ["z"] == list(parsed(*spec(field("a", "integer", default=Json(1)), field("z", required=True)))["spec"])


@pytest.mark.parametrize("kind", [(definition("g.v1.Tree"),), spec(field("paused", "boolean")), spec()])
def test_a_kind_that_asks_for_nothing_has_a_minimal_manifest(kind: tuple[Definition, ...]):
    manifest = parsed(*kind)

    assert ("Tree", {}) == (manifest["kind"], manifest.get("spec", {}))


def test_the_items_of_a_keyed_list_have_distinct_keys():
    leaf = definition("g.v1.Leaf", field("area", "integer", required=True), field("name", required=True))
    leaves = field("leaves", "[]g.v1.Leaf", required=True, min_items=3, list_type="map", list_map_keys=("name",))

    assert 3 == len({each["name"] for each in parsed(*spec(leaves), leaf)["spec"]["leaves"]})


@pytest.mark.parametrize(
    ("expected", "stated"),
    [
        ("Round", {"default": Json("Round"), "enum": (Json("Cut"), Json("Round"))}),
        ("Cut", {"enum": (Json("Cut"), Json("Round"))}),
        (False, {"default": Json(False), "type_": "boolean"}),
        ({"a": {"b": "c: d"}}, {"default": Json({"a": {"b": "c: d"}}), "type_": "any"}),
        (FREE, {"default": Json("")}),
        (FREE, {}),
    ],
)
def test_a_value_is_the_default_then_the_first_of_the_enum_then_a_placeholder(expected: Any, stated: dict[str, Any]):
    assert expected == value(**stated)


@pytest.mark.parametrize(
    ("expected", "type_"),
    [
        ("2026-01-31T12:00:00Z", "string(date-time)"),
        (1, "integer(int32)"),
        (1, "number"),
        (True, "boolean"),
        (1, "int-or-string"),
        ([FREE], "[]string"),
        ([[1]], "[][]integer"),
        ({"example": FREE}, "map[string]string"),
        ({}, "any"),
        (FREE, "oneOf(string, integer)"),
        ({}, "other.v1.Gone"),
    ],
)
def test_a_value_has_the_type_of_its_field(expected: Any, type_: str):
    assert expected == value(type_)


@pytest.mark.cel
@pytest.mark.parametrize(
    ("expected", "type_", "stated"),
    [
        (8, "integer", {"minimum": 8}),
        (9, "integer", {"minimum": 8, "exclusive_minimum": True}),
        (-1, "integer", {"maximum": -1}),
        (12, "integer", {"minimum": 10, "multiple_of": 4}),
        (0.5, "number", {"minimum": 0, "exclusive_minimum": True, "maximum": 1, "exclusive_maximum": True}),
        ("example", "string", {"pattern": "^[a-z]+$"}),
        ("AAA-0000", "string", {"pattern": r"^[A-Z]{3}-\d{4}\z"}),
        ("exa", "string", {"max_length": 3, "pattern": "^[a-z]*$"}),
        (("example" * 6)[:40], "string", {"min_length": 40}),
        ("no example", "string", {"min_length": 10**9}),
        ({"example1": 1, "example2": 1}, "map[string]integer", {"min_properties": 2}),
        ([1, 0, 2], "[]integer", {"min_items": 3, "list_type": "set"}),
        ([FREE] * 3, "[]string", {"min_items": 3}),
        ({"example": FREE}, "map[string]string", {"min_properties": 1}),
        ("example", "string", {"validations": (Validation(rule="self.startsWith('e')"),)}),
        ("example.com", "string", {"validations": (Validation(rule="self.contains('.')"),)}),
        (1, "integer", {"validations": (Validation(rule="self == oldSelf"),)}),
        (["Red"], "[]string", {"items": Keywords(enum=(Json("Red"),))}),
        ("no example", "string", {"pattern": "^(?!a)"}),
        ("https://example.com/", "string", {"validations": (Validation(rule="isURL(self)"),)}),
        ("no example", "string", {"validations": (Validation(rule="isGlaze(self)"),)}),
        ([FREE, "example"], "[]string", {"min_items": 2, "list_type": "set"}),
        (["192.0.2.1", "192.0.2.2"], "[]string(ipv4)", {"min_items": 2, "list_type": "set"}),
        (["192.0.2.0/24", "192.0.2.0/25"], "[]string(cidr)", {"min_items": 2, "list_type": "set"}),
        (["AA", "AB"], "[]string", {"min_items": 2, "list_type": "set", "items": Keywords(pattern="^[A-Z]{2}$")}),
        ("no example", "[]string", {"min_items": 10**9}),
        ("a a a a a", "string", {"pattern": r"^\S+( \S+){4}$"}),
        ("0 6 * * *", "string", {"pattern": r"^\S+( \S+){4}$", "example": Json("0 6 * * *")}),
        (5, "integer", {"example": Json(5), "default": Json(2)}),
        (2, "integer", {"example": Json("five"), "default": Json(2)}),
        ("no example", "integer", {"minimum": 3, "maximum": 2}),
    ],
)
def test_a_value_is_one_that_all_facts_accept(expected: Any, type_: str, stated: dict[str, Any]):
    assert expected == value(type_, **stated)


def test_a_number_says_that_it_is_to_be_replaced():
    assert "  a: 8  # integer (int32)" in example_of(
        resource("Tree", *spec(field("a", "integer(int32)", required=True, minimum=8)))
    )


def test_types_of_kubernetes_that_are_texts_have_their_form():
    amount = definition("m.Quantity", type=parse_type("string"))

    assert {"a": "1"} == parsed(*spec(field("a", "m.Quantity", required=True)), amount)["spec"]


def test_a_type_that_needs_itself_has_no_example():
    branch = definition("g.v1.Branch", field("next", "g.v1.Branch", required=True))

    assert "" == example_of(resource("Tree", *spec(field("b", "g.v1.Branch", required=True)), branch))


def test_a_list_of_the_type_itself_ends():
    branch = definition("g.v1.Branch", field("twigs", "[]g.v1.Branch", required=True))

    assert {"twigs": []} == parsed(*spec(field("b", "g.v1.Branch", required=True)), branch)["spec"]["b"]


SELECTOR = definition("m.LabelSelector", field("matchLabels", "map[string]string"), field("matchExpressions", "[]any"))
TEMPLATE = definition("g.v1.Template", field("metadata", "m.ObjectMeta"), field("spec", "g.v1.PodSpec"))
POD = definition("g.v1.PodSpec", field("containers", "[]string", required=True))


@pytest.mark.parametrize(
    ("selector", "type_"),
    [({"matchLabels": {"app": "example"}}, "m.LabelSelector"), ({"app": "example"}, "map[string]string")],
)
def test_a_selector_finds_what_the_template_makes(selector: Any, type_: str):
    kind = spec(field("selector", type_, required=True), field("template", "g.v1.Template", required=True))

    template = {"metadata": {"labels": {"app": "example"}}, "spec": {"containers": [FREE]}}
    assert {"selector": selector, "template": template} == parsed(*kind, SELECTOR, TEMPLATE, POD)["spec"]


@pytest.mark.cel
@pytest.mark.parametrize(
    ("expected", "stated"),
    [
        (["b", "c"], {"required_sets": (RequiredSet(rule="exactly-one", members=(("b", "c"), ("a",))),)}),
        (["a"], {"min_properties": 1}),
        (["a", "b"], {"min_properties": 2}),
        (["b"], {"other_rules": (Json({"oneOf": [{"required": ["b"], "not": {"required": ["c"]}}]}),)}),
        (["c"], {"validations": (Validation(rule="has(self.c)"),)}),
    ],
)
def test_the_fewest_fields_are_there_that_all_rules_accept(expected: list[str], stated: dict[str, Any]):
    assert expected == list(parsed(*spec(field("a"), field("b"), field("c"), **stated))["spec"])


def test_a_discriminator_names_the_member_that_is_there():
    union = Union(discriminator="type", fields=(("disc", "Disc"), ("ring", "Ring")))
    kind = spec(field("type", required=True), field("disc"), field("ring"), unions=(union,))

    assert {"type": "Disc", "disc": FREE} == parsed(*kind)["spec"]


@pytest.mark.parametrize("name", ["on", "=", "a: b", "#a", "1", "null", "- a"])
def test_names_that_yaml_would_misread_are_quoted(name: str):
    assert name in parsed(*spec(field(name, required=True)))["spec"]


@pytest.mark.parametrize("pattern", ["(a+)+$!", "a{1000000000}", "(a{1000}){1000}", "(", "[^\\x00-\\x{10FFFF}]"])
def test_a_hostile_pattern_ends_soon(pattern: str):
    assert len(sample_string(pattern)) <= 1000
    assert "no example" == value(pattern=pattern, validations=(Validation(rule="false"),))


def test_the_skeleton_has_all_fields_two_levels_deep_and_their_types():
    leaf = definition("g.v1.Leaf", field("area", "g.v1.Area"), field("veins", "integer"))
    area = definition("g.v1.Area", field("width", "integer"))
    kind = resource("Tree", *spec(field("age", "integer"), field("leaves", "[]g.v1.Leaf"), field("top", "g.v1.Leaf")))

    expected = """\
spec:  # g.v1.TreeSpec
  age:  # integer
  leaves:  # []g.v1.Leaf
    - area:  # g.v1.Area
      veins:  # integer
  top:  # g.v1.Leaf
    area:  # g.v1.Area
    veins:  # integer"""
    assert expected == build_skeleton(kind, {each.name: each for each in (*kind.definitions, leaf, area)}, str)


def test_optional_fields_with_an_example_are_included():
    leaf = definition("g.v1.Leaf", field("veins", "integer", example=Json(7)), field("colour"))

    assert {"leaves": [{"veins": 7}]} == parsed(*spec(field("a"), field("leaves", "[]g.v1.Leaf")), leaf)["spec"]


@pytest.mark.cel
def test_a_sample_string_matches_its_pattern():
    pattern = r"^[A-Z]{3}-\d{4}\z"

    assert "AAA-0000" == sample_string(pattern)
    assert matches(pattern, "AAA-0000")


@pytest.mark.cel
@pytest.mark.parametrize(
    ("rule", "schema", "name"),
    [
        ("self.metadata.name == 'cluster'", {}, "cluster"),
        ("has(self.spec) || self.metadata.name in ['default', 'main']", {}, "default"),
        ("self.metadata.name.size() < 20", {}, "example"),
        ("true", {"pattern": "^cluster$"}, "cluster"),
        ("true", {"enum": ["main"]}, "main"),
        ("true", {"maxLength": 4}, "exam"),
    ],
)
def test_a_kind_that_restricts_its_name_gets_an_allowed_one(rule, schema, name):
    metadata = field("metadata", "m.ObjectMeta", other_rules=(Json({"properties": {"name": schema}}),))

    manifest = parsed(definition("g.v1.Tree", metadata, validations=(Validation(rule=rule),)))

    assert manifest["metadata"] == {"name": name}
