"""Separate query parameters that become one object, and the reverse."""

import pytest
import yaml
from apiglot.changes.diff import find_changes
from apiglot.changes.reports.content import Report
from apiglot.changes.reports.markdown import render_markdown
from apiglot.model.storage.files import load_model

from tests.changes.verdict_cases import worst_effect
from tests.sources.build import api, document

INTEGER = {"type": "integer"}
LIST = {"type": "array", "items": INTEGER}
RANGE = {"type": "object", "properties": {"max": INTEGER}}


def query(name, schema=INTEGER, **more):
    return {"name": name, "in": "query", "schema": schema, **more}


def paging(rules="", *, name="paging", members=None, **more):
    schema = {"type": "object", "properties": members or {"page": INTEGER, "size": INTEGER}}
    return [query(name, schema | yaml.safe_load(f"{{{rules}}}"), **more)]


def with_size(schema):
    return paging(members={"page": INTEGER, "size": schema})


def compare(old, new):
    def build(parameters):
        return api(document({"openapi": "3.0.3", "paths": {"/ships": {"get": {"parameters": parameters}}}}))

    return list(find_changes(build(old), build(new)))


SEPARATE = [query("page"), query("size")]
NEEDS_PAGE = [query("page", required=True), query("size")]
PAIRS = {
    "the same members": (SEPARATE, paging(), False, False),
    "named like a member": (SEPARATE, paging(name="page"), False, False),
    "one stays outside": ([*SEPARATE, query("sort")], [*paging(), query("sort")], False, False),
    "a member less": (SEPARATE, paging(members={"page": INTEGER}), True, False),
    "a member more": (SEPARATE[:1], paging(), False, True),
    "a limit": (SEPARATE, with_size(INTEGER | {"maximum": 9}), True, False),
    "another type": (SEPARATE, with_size({"type": "boolean"}), True, True),
    "a read-only member": (SEPARATE, with_size(INTEGER | {"readOnly": True}), True, False),
    "a list": ([query("page"), query("size", LIST)], with_size(LIST), False, False),
    "a list with commas": ([query("page"), query("size", LIST, explode=False)], with_size(LIST), True, True),
    "an object in the object": ([query("page"), query("size", RANGE)], with_size(RANGE), True, True),
    "deepObject": (SEPARATE, paging(style="deepObject"), True, True),
    "not exploded": (SEPARATE, paging(explode=False), True, True),
    "a cookie": (SEPARATE, paging(**{"in": "cookie"}), True, True),
    "required on both sides": (NEEDS_PAGE, paging("required: [page]", required=True), False, False),
    "required beside another member": (SEPARATE, paging("required: [page]"), True, False),
    "required unless the object is absent": (NEEDS_PAGE, paging("required: [page]"), False, True),
    "a required object": (SEPARATE, paging(required=True), True, False),
    "a required object for a required parameter": (NEEDS_PAGE, paging(required=True), False, True),
    "a limit on the members": (SEPARATE, paging("maxProperties: 1"), True, False),
    "exactly one member": (SEPARATE, paging("oneOf: [{required: [page]}, {required: [size]}]"), True, False),
    "no other members": (SEPARATE, paging("additionalProperties: false"), False, False),
    "any other members": (SEPARATE, paging("additionalProperties: true"), False, True),
}


@pytest.mark.parametrize(("separate", "grouped", "grouping_breaks", "splitting_breaks"), PAIRS.values(), ids=PAIRS)
def test_the_members_decide(separate, grouped, grouping_breaks, splitting_breaks):
    for old, new, breaks in ((separate, grouped, grouping_breaks), (grouped, separate, splitting_breaks)):
        changes = compare(old, new)

        assert ("breaking" if breaks else "compatible") == worst_effect(changes)
        assert breaks == any(change.level == "error" for change in changes)


def test_a_lost_member_has_the_fingerprint_of_a_removed_parameter():
    (removal,) = compare(SEPARATE, SEPARATE[:1])
    changes = compare(SEPARATE, paging(members={"page": INTEGER}))

    assert [removal.fingerprint] == [change.fingerprint for change in changes if change.level == "error"]


def test_the_grouping_is_a_note():
    changes = [change for change in compare(SEPARATE, paging()) if change.operations]

    assert [("serialization-changed", "note")] == [(change.rule, change.level) for change in changes]


def test_a_list_with_commas_cannot_be_grouped_even_as_one_alternative():
    either = {"oneOf": [INTEGER, LIST]}

    assert "breaking" == worst_effect(compare([query("page"), query("size", either, explode=False)], with_size(either)))


@pytest.mark.parametrize(
    ("old", "new", "words"),
    [(SEPARATE, paging(), "`separate parameters` to `one object`"), (paging(), SEPARATE, "to `separate parameters`")],
)
def test_the_comment_mentions_the_note(old, new, words):
    comment = render_markdown(Report(base="old", revision="new", changes=tuple(compare(old, new))))

    assert words in comment
    assert "Not listed" not in comment


def write_model(*parameters, rule=""):
    keys = ", ".join(name for name, _ in parameters)
    entries = "".join(f"- {{key: {name}, name: {name}, in: query, type: {rest}}}\n" for name, rest in parameters)
    files = {
        "discovery.yaml": f"operations: [{{tag: Ships, method: GET, path: /ships, parameters: [{keys}]}}]",
        "parameters.yaml": f"parameters:\n{entries}",
        "definitions/paging.yaml": f"""definitions:
- {{name: Paging, type: Start, bases: [Length], fields: [{{name: page, type: integer, description: The page.}}]}}
- {{name: Start, fields: [{{name: page, type: integer, maximum: 9}}]}}
- {{name: Length, fields: [{{name: size, type: integer}}], {rule}}}
""",
    }
    return load_model(files)


def test_a_hand_written_object_has_its_inherited_members_and_limits():
    grouped = write_model(("paging", "Paging"))
    for page, effect in (("integer, maximum: 9", "compatible"), ("integer", "breaking")):
        assert effect == worst_effect(find_changes(write_model(("page", page), ("size", "integer")), grouped))


@pytest.mark.parametrize(
    ("rule", "grouping", "splitting"),
    [
        ("max_properties: 1", "breaking", "compatible"),
        ("required_sets: [{rule: exactly-one, members: [[page], [size]]}]", "breaking", "compatible"),
        ("preserve_unknown_fields: true", "compatible", "breaking"),
        ("pattern_fields: [{name: ^x-, type: string}]", "compatible", "breaking"),
    ],
)
def test_the_rules_of_a_second_parent_count(rule, grouping, splitting):
    separate = write_model(("page", "integer, maximum: 9"), ("size", "integer"), rule=rule)
    grouped = write_model(("paging", "Paging"), rule=rule)

    assert grouping == worst_effect(find_changes(separate, grouped))
    assert splitting == worst_effect(find_changes(grouped, separate))
