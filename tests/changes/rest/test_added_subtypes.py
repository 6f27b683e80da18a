"""A new member of a response's tagged union blocks, until a team lowers the level of that case alone."""

import re

import pytest
from apiglot.changes.diff import find_changes
from apiglot.changes.reports.advice import list_advice
from apiglot.changes.reports.content import Report, reaches_threshold
from apiglot.changes.verdicts.policy import apply_policy
from apiglot.config import Diff
from apiglot.errors import ConfigError

from tests.changes.rest.hierarchies import PLACES, SUBTYPES, Hierarchy, refer
from tests.sources.build import api, document

KEY = "type-changed/subtype-added"
ALLOWED = {KEY: "warning"}
WITH_HEN = SUBTYPES | {"Hen": "properties: {}"}


def member(kind, **fields):
    properties = {"kind": {"const": kind}} | {name: {"type": type_} for name, type_ in fields.items()}
    return {"type": "object", "required": ["kind"], "properties": properties}


MEMBERS = {"Foot": member("foot"), "Car": member("car", plate="string"), "Bike": member("bike")}


def untagged(*options):
    return {"oneOf": [refer(option) if isinstance(option, str) else option for option in options]}


def tagged(*options, **mapping):
    targets = {value: refer(name)["$ref"] for value, name in mapping.items()}
    return untagged(*options) | {"discriminator": {"propertyName": "kind", "mapping": targets}}


def respond(*schemas, **types):
    """Return an API with one operation for each schema."""
    paths = {}
    for number, schema in enumerate(schemas):
        response = {"description": "OK", "content": {"application/json": {"schema": schema}}}
        paths[f"/tickets/{number}"] = {"get": {"responses": {"200": response}}}
    return api(document({"openapi": "3.1.0", "paths": paths, "components": {"schemas": MEMBERS | types}}))


TWO, THREE = tagged("Foot", "Car"), tagged("Foot", "Car", "Bike")


def list_errors(old, new, levels):
    return [change for change in apply_policy(find_changes(old, new), Diff(levels=levels)) if change.level == "error"]


@pytest.mark.parametrize(
    ("levels", "blocks"),
    [
        ({}, True),
        ({"discriminator-value-added": "info", "one-of-member-added": "info"}, True),
        ({"type-changed": "warning"}, False),
        (ALLOWED, False),
        (ALLOWED | {"type-changed": "error"}, False),
        ({KEY: "error", "type-changed": "warning"}, True),
        (ALLOWED | {"discriminator-value-added": "error"}, True),
    ],
)
def test_the_most_specific_level_decides(levels, blocks):
    assert blocks == bool(list_errors(respond(TWO), respond(THREE), levels))


def test_the_finding_keeps_its_released_fingerprint():
    (change,) = list_errors(respond(TWO), respond(THREE), {})

    assert ("type-changed", "breaking", "16df42769725") == (change.rule, change.effect, change.fingerprint)


def test_a_finding_that_an_untagged_union_shares_keeps_its_fingerprint_and_blocks():
    old, new = respond(TWO, untagged("Foot", "Car")), respond(THREE, untagged("Foot", "Car", "Bike"))

    for levels in ({}, ALLOWED):
        assert ["56c03aa25dff"] == [change.fingerprint for change in list_errors(old, new, levels)]


@pytest.mark.parametrize("style", ["parent", "listing"])
def test_the_growing_mapping_of_a_parent_only_warns(style):
    old, new = (Hierarchy(style, subtypes, kinds=(), is_mapped=True) for subtypes in (SUBTYPES, WITH_HEN))

    changes = find_changes(old.build("response"), new.build("response"))

    serious = [(change.rule, change.level) for change in changes if change.level in ("error", "warning")]
    assert [("discriminator-value-added", "warning")] == serious


@pytest.mark.parametrize("is_mapped", [False, True])
@pytest.mark.parametrize("style", ["springdoc", "fastapi"])
@pytest.mark.parametrize(("place", "direction"), list(zip(PLACES, ["response", "both"] * 2, strict=True)))
def test_the_key_covers_the_style_of_each_framework(style, place, direction, is_mapped):
    old, new = (
        Hierarchy(style, subtypes, kinds=(), is_mapped=is_mapped, place=place).build(direction)
        for subtypes in (SUBTYPES, WITH_HEN)
    )

    assert {"subtype-added"} == {change.variant for change in list_errors(old, new, {})}
    assert [] == list_errors(old, new, ALLOWED)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        pytest.param(refer("Two"), refer("Three"), id="renamed"),
        pytest.param(tagged("Foot"), TWO, id="second member"),
        pytest.param({"anyOf": [TWO, {"type": "null"}]}, {"anyOf": [THREE, {"type": "null"}]}, id="nullable"),
        pytest.param(tagged(member("a"), member("c")), tagged(member("a"), member("b"), member("c")), id="inline"),
    ],
)
def test_the_key_covers_other_forms_of_a_union(old, new):
    old, new = respond(old, Two=TWO), respond(new, Three=THREE)

    assert list_errors(old, new, {})
    assert [] == list_errors(old, new, ALLOWED)


@pytest.mark.parametrize(
    ("old", "new", "types"),
    [
        pytest.param(TWO, THREE, {"Car": member("car", plate="integer")}, id="changed field"),
        pytest.param(TWO, tagged("Foot", "Van", "Bike"), {"Van": member("car", plate="integer")}, id="replaced member"),
        pytest.param(TWO, tagged("Foot", "Bike"), {}, id="lost member"),
        pytest.param(TWO, THREE, {"Bike": member("car", plate="integer")}, id="old value"),
        pytest.param(TWO, tagged("Foot", "Car", "Bike", {"type": "string"}), {}, id="member without a value"),
        pytest.param(TWO, THREE | {"nullable": True}, {}, id="null"),
        pytest.param(TWO | member("a", seat="string"), THREE | member("a", seat="integer"), {}, id="shared field"),
        pytest.param(untagged("Foot", "Car"), untagged("Foot", "Car", "Bike"), {}, id="no discriminator"),
        pytest.param(untagged("Foot", "Car"), THREE, {}, id="new discriminator"),
        pytest.param(refer("Foot"), TWO, {}, id="new union"),
        pytest.param({"type": "integer"}, {"type": "number"}, {}, id="wider scalar"),
    ],
)
def test_the_key_allows_no_other_change(old, new, types):
    assert list_errors(respond(old), respond(new, **types), ALLOWED)


def test_advice_names_the_key_once_and_only_where_it_helps():
    def advise(old, new, levels):
        changes = apply_policy(find_changes(old, new), Diff(levels=levels))
        return list_advice(Report(base="a", revision="b", changes=tuple(changes)))

    old, new = (respond(union, PLACES["list"](union)) for union in (TWO, THREE))

    (advice,) = advise(old, new, {})
    assert f"`{KEY}: warning`" in advice
    assert [] == advise(old, new, ALLOWED)
    assert [] == advise(respond(untagged("Foot", "Car")), respond(untagged(*MEMBERS)), {})


@pytest.mark.parametrize("fail_on", ["error", "warning"])
def test_following_the_advice_passes_the_run(fail_on):
    changes = tuple(find_changes(respond(TWO), respond(THREE)))
    (advice,) = list_advice(Report(base="a", revision="b", changes=changes, fail_on=fail_on))

    lowered = apply_policy(changes, Diff(levels=dict(re.findall(r"`(\S+): (\w+)`", advice))))

    assert not reaches_threshold(Report(base="a", revision="b", changes=tuple(lowered)), fail_on)


def test_a_misspelled_key_gets_a_suggestion():
    with pytest.raises(ConfigError, match=KEY):
        apply_policy([], Diff(levels={"type-changed/subtypes-added": "warning"}))
