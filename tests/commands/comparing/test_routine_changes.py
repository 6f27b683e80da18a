"""A rename hides no break from the diff, and routine changes pass it."""

import json
import re
from pathlib import Path

import pytest
import yaml

from tests.rest.pages import OK, describe_api, json_body, ref

STRING, INTEGER = {"type": "string"}, {"type": "integer"}
LOAF = {"required": ["baker", "price", "weight"], "properties": {"baker": STRING, "price": INTEGER, "weight": INTEGER}}
BROKEN = {"required": ["weight"], "properties": {"baker": STRING, "weight": STRING}}


@pytest.fixture
def compare(apiglot, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def run(old, new, *, acks=(), **policy):
        files = {"old": old, "new": new, "ack": {"acknowledgements": list(acks)}, "settings": {"diff": policy}}
        for name, content in files.items():
            Path(f"{name}.yaml").write_text(yaml.safe_dump(json.loads(json.dumps(content))))
        command = "diff old.yaml new.yaml --api-only --format json --ack ack.yaml --settings settings.yaml"
        return json.loads(apiglot(*command.split()).stdout)

    return run


def list_errors(report):
    return [(each["rule"], each["path"]) for each in report["changes"] if each["level"] == "error"]


def describe_response(name, schema, paths=("/loaves",), **others):
    item = {"get": {"responses": {"200": json_body(ref(name))}}}
    return describe_api(dict.fromkeys(paths, item), {name: schema, **others})


def test_a_renamed_type_reports_each_break_at_its_line(compare):
    report = compare(describe_response("Loaf", LOAF), describe_response("LoafView", BROKEN))

    lines = Path("new.yaml").read_text().splitlines()
    errors = [(each["rule"], lines[each["line"] - 1].strip()) for each in report["changes"] if each["level"] == "error"]
    assert errors == [("field-became-optional", "baker:"), ("field-removed", "LoafView:"), ("type-changed", "weight:")]


def test_each_field_of_a_renamed_type_has_the_breaks_of_its_nested_types(compare):
    def describe(suffix, loaf):
        shelf = {"properties": {"top": ref(f"Box{suffix}"), "bottom": ref(f"Box{suffix}")}}
        box = {"properties": {"loaves": {"type": "array", "items": ref(f"Loaf{suffix}")}}}
        return describe_response("Shelf", shelf, **{f"Box{suffix}": box, f"Loaf{suffix}": loaf})

    report = compare(describe("", LOAF), describe("View", BROKEN))

    paths = [path for _, path in list_errors(report)]
    assert paths == [f"Shelf.{side}.loaves[].{name}" for side in ("bottom", "top") for name in LOAF["required"]]


def test_the_text_names_each_removed_field_and_offers_one_acknowledgement(compare, apiglot):
    def describe(name, *fields):
        loaf = {"properties": dict.fromkeys(fields, STRING)}
        return describe_response("Shelf", {"properties": {"top": ref(name)}}, **{name: loaf})

    sides = describe("Loaf", "name", "salt", "yeast"), describe("LoafView", "name")
    compare(*sides)
    text = apiglot("diff", "old.yaml", "new.yaml", "--api-only").stdout

    (fingerprint,) = re.findall(r'fingerprint: "(\w+)"', text)
    assert ["salt", "yeast"] == re.findall(r"Shelf.top.(\w+) was removed", text)
    assert compare(*sides, acks=[{"fingerprint": fingerprint, "reason": "Intended"}])["verdict"]["passed"]


@pytest.mark.parametrize("name", ["Loaf", "LoafView"])
def test_the_policy_applies_with_or_without_a_rename(compare, name):
    old = {"properties": {"grain": STRING | {"enum": ["rye"]}, "salt": STRING | {"deprecated": True}}}
    new = {"properties": {"grain": STRING | {"enum": ["rye", "oat"]}}}
    sides = describe_response("Loaf", old), describe_response(name, new)

    report = compare(*sides, levels={"enum-value-added": "error"}, deprecated="info")

    assert ["enum-value-added"] == [rule for rule, _ in list_errors(report)]


@pytest.mark.parametrize(
    ("paths", "fingerprint"), [(["/loaves"], "eb95abe4045e"), (["/loaves", "/rolls"], "dee0ecdc8851")]
)
def test_an_acknowledgement_of_0_6_accepts_its_own_breaks_and_no_others(compare, paths, fingerprint):
    old, acks = describe_response("Loaf", LOAF, paths), [{"fingerprint": fingerprint, "reason": "Intended"}]

    same = compare(old, describe_response("LoafView", BROKEN, paths), acks=acks)
    worse = compare(old, describe_response("LoafView", BROKEN | {"required": []}, paths), acks=acks)

    assert (0, 4) == (len(list_errors(same)), len(list_errors(worse)))


def test_an_overlapping_one_of_in_a_request_fails_until_it_is_acknowledged(compare):
    def describe(keyword):
        body = {keyword: [{"properties": {"rye": STRING}}, {"properties": {"wheat": STRING}}]}
        return describe_api({"/orders": {"post": {"requestBody": json_body(body), "responses": OK}}})

    (change,) = compare(describe("anyOf"), describe("oneOf"))["changes"]

    assert change["level"] == "error"
    acks = [{"fingerprint": change["fingerprint"], "reason": "No client sends both."}]
    assert compare(describe("anyOf"), describe("oneOf"), acks=acks)["verdict"]["passed"]


@pytest.mark.parametrize(("minimum", "passes"), [(1, True), (2, False)])
def test_a_limited_request_value_may_become_one_of_several(compare, minimum, passes):
    def describe(count):
        post = {"requestBody": json_body({"properties": {"count": count}}), "responses": OK}
        return describe_api({"/orders": {"post": post}})

    report = compare(describe(INTEGER | {"minimum": 1}), describe({"oneOf": [INTEGER | {"minimum": minimum}, STRING]}))

    assert report["verdict"]["passed"] is passes
    assert "bound-loosened" not in {each["rule"] for each in report["changes"]}


def describe_oven(status=(), **scale):
    scale |= {"specReplicasPath": ".spec.trays", "statusReplicasPath": ".status.trays"}
    status = {"type": "object", "properties": {"trays": INTEGER}, **dict(status)}
    version = {"name": "v1", "served": True, "storage": True, "subresources": {"status": {}, "scale": scale}}
    version["schema"] = {"openAPIV3Schema": {"type": "object", "properties": {"status": status}}}
    spec = {"group": "works.example.org", "scope": "Cluster", "names": {"kind": "Oven", "plural": "ovens"}}
    return {"kind": "CustomResourceDefinition", "spec": spec | {"versions": [version]}}


def test_a_label_selector_may_be_added_but_not_changed_or_removed(compare):
    plain, first, second = (describe_oven(labelSelectorPath=path) for path in ("", ".status.a", ".status.b"))

    reports = compare(plain, first), compare(first, second), compare(first, plain)

    assert [True, False, False] == [each["verdict"]["passed"] for each in reports]


def test_a_stricter_status_blocks(compare):
    report = compare(describe_oven(), describe_oven({"required": ["trays"]}))

    assert ["field-became-required"] == [rule for rule, _ in list_errors(report)]


def test_an_extension_that_both_sides_have_is_not_listed(compare):
    loaf = {"x-go-type": "Loaf", "properties": {"crust": ref("Missing")}}
    old, new = (describe_response("Loaf", each) | {"x-logo": "a"} for each in (loaf, loaf | {"x-new": 1}))

    assert ["Missing", "x-new"] == [each["what"] for each in compare(old, new)["not_compared"]]
