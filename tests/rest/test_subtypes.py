"""Samples, the fields of a body and field trees agree on the subtypes that a discriminator selects."""

import pytest
from apiglot.indexes.field_tree import TreeBuilder
from apiglot.workspace.documents import build_document

from tests.rest.pages import OK, describe_api, json_body, ref
from tests.rest.test_download import open_sources


def extend(parent, field):
    return {"allOf": [ref(parent), {"required": [field], "properties": {field: {"type": "integer"}}}]}


def describe_tools(body, mapped=()):
    discriminator = {"propertyName": "kind", "mapping": {name: ref(name)["$ref"] for name in mapped}}
    schemas = {
        "Tool": {"required": ["kind"], "properties": {"kind": {"type": "string"}}, "discriminator": discriminator},
        "Hose": extend("Tool", "metres"),
        "Rake": extend("Tool", "tines"),
        "LeafRake": extend("Rake", "width"),
        "Stick": {"allOf": [ref("Tool")]},
        "Secret": {**extend("Tool", "code"), "x-internal": True},
    }
    operation = {"tags": ["tools"], "requestBody": json_body(body), "responses": OK}
    return describe_api({"/tools": {"post": operation}}, schemas)


def list_choices(document, name):
    trees = (TreeBuilder(page, document.locale).build_types() for page in document.pages)
    return [row for row in next(types[name] for types in trees if name in types) if row.is_choice]


@pytest.mark.parametrize(
    ("parent", "mapped", "expected"),
    [
        ("Tool", [], ["Hose", "Rake"]),
        ("Tool", ["Rake"], ["Rake", "Hose"]),
        ("Tool", ["Hose", "Rake", "Tool"], ["Hose", "Rake"]),
        ("Rake", ["Hose", "LeafRake", "Rake"], ["LeafRake"]),
        ("Hose", ["Hose", "Rake"], []),
    ],
)
def test_a_parent_has_the_same_subtypes_everywhere(tmp_path, parent, mapped, expected):
    document = build_document(open_sources(tmp_path, describe_tools(ref(parent), mapped)), "en")
    (operation,) = (each for page in document.pages for each in getattr(page, "operations", ()))

    assert [row.name for row in list_choices(document, parent)] == expected
    assert [each.name for group in operation.groups for each in group.fields if each.option] == expected
    commands = "".join(sample.command for sample in operation.samples)
    assert {name for name in ("Hose", "Rake", "LeafRake") if f'"{name}"' in commands} - {parent} == set(expected)


def test_a_subtype_without_fields_does_not_open_on_its_siblings(tmp_path):
    document = build_document(open_sources(tmp_path, describe_tools(ref("Tool"), ["Stick"])), "en")
    opens = {row.name: bool(row.targets) for row in list_choices(document, "Tool")}
    assert opens == {"Stick": False, "Hose": True, "Rake": True}
