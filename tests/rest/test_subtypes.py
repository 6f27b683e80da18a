"""Samples, the fields of a body and field trees agree on the subtypes that a discriminator selects."""

import pytest
from apiglot.indexes.field_tree import TreeBuilder
from apiglot.workspace.documents import build_document

from tests.rest.downloads import open_sources
from tests.rest.pages import ref
from tests.rest.subtypes import describe_tools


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
