"""A keyword that limits values is in the lists of CONTRIBUTING.md, step 7 of "Add a schema keyword"."""
# ruff: noqa: SLF001 - the lists are private

import inspect
from types import SimpleNamespace

import pytest
from apiglot.changes.counterexamples import json_values
from apiglot.changes.rest import extended_requests
from apiglot.changes.verdicts import effects
from apiglot.document.rest import maps
from apiglot.document.rest.bodies import raw_parts
from apiglot.kubernetes import originals
from apiglot.kubernetes.validation import constraints
from apiglot.model import inheritance
from apiglot.model.api import Keywords
from apiglot.model.types import Json
from apiglot.schema import conversion, raw_keywords
from apiglot.sources.schemas.keywords import READERS
from apiglot.workspace.release_filter import items
from apiglot.writers.schemas import keywords as published

LIMITS = {
    "minimum": "number",
    "maximum": "number",
    "multiple_of": "number",
    "min_length": "string",
    "max_length": "string",
    "pattern": "string",
    "min_items": "array",
    "max_items": "array",
    "min_properties": "object",
    "max_properties": "object",
}
"""Each attribute whose value is a limit, with the type that it limits."""
OTHERS = """title description default example examples enum values go_type nullable read_only deprecated sunset internal
    exclusive_minimum exclusive_maximum unique_items list_type list_map_keys map_type patch_strategy patch_merge_key
    preserve_unknown_fields embedded_resource validations unions required_sets discriminator any_of other_rules
    xml badges items"""
SPELLINGS = {attribute: keyword for keyword, (attribute, _) in READERS.items()}
BOUNDS = {"minimum", "maximum"}
"""These have code of their own beside most lists, because they can be exclusive."""


def test_each_attribute_that_is_not_a_flag_is_classified():
    defaults = Keywords()
    attributes = {name for name in Keywords.__struct_fields__ if getattr(defaults, name) is not False}

    assert set() == attributes - {*LIMITS, *OTHERS.split()}, "add it to LIMITS if it limits values, or else to OTHERS"


@pytest.mark.parametrize("attribute", LIMITS)
def test_a_limit_is_in_every_list(attribute):
    keyword, limited = SPELLINGS[attribute], LIMITS[attribute]
    inherited = (*inheritance._TIGHTEST, *inheritance._CUMULATIVE, *extended_requests._REPLACED, *BOUNDS)
    is_listed = {
        "schema/conversion.py": attribute in {*conversion._LIMITS, *BOUNDS},
        "writers/schemas/keywords.py": attribute in {*published._KEYWORDS, *BOUNDS, "pattern"},
        "kubernetes/validation/constraints.py": f"keywords.{attribute}" in inspect.getsource(constraints),
        "kubernetes/originals.py": attribute in originals._CONSTRAINTS,
        "model/inheritance.py": attribute in inherited,
        "changes/counterexamples/json_values.py": limited != "number" or keyword in json_values._BOUNDS,
        "schema/raw_keywords.py": keyword in raw_keywords._PLAIN_KEYWORDS,
        "document/rest/maps.py": limited == "object" or keyword in maps._CONSTRAINTS,
        "document/rest/bodies/raw_parts.py": limited == "object" or keyword in raw_parts._LIMITS,
        "workspace/release_filter/items.py": attribute in {*items._LIMIT_KEYS, *items._NAME_KEYS},
    }

    assert [] == [file for file, has_it in is_listed.items() if not has_it]


# Patterns are compared by a rule of their own.
@pytest.mark.parametrize("attribute", sorted(LIMITS.keys() - {"pattern"}))
def test_the_diff_applies_a_limit_to_its_type(attribute):
    node = SimpleNamespace(scalar=LIMITS[attribute])

    assert effects._is_limited_by(node, SPELLINGS[attribute])


@pytest.mark.parametrize(
    ("schema", "expected"),
    [
        ({"exclusiveMinimum": 100}, {"minimum": 100, "exclusive_minimum": True}),
        ({"maximum": 5, "exclusiveMaximum": True}, {"maximum": 5, "exclusive_maximum": True}),
        ({"multipleOf": 15}, {"multiple_of": 15}),
    ],
)
def test_the_position_of_a_tuple_keeps_its_limits(schema, expected):
    ((_, keywords),) = raw_parts.read_positions([Keywords(other_rules=(Json({"prefixItems": [schema]}),))])

    assert Keywords(other_rules=(Json(schema),), **expected) == keywords
