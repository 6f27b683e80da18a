"""A type says which fields, operations and kinds have it."""

from apiglot.document import phrases
from apiglot.document.fields.back_references import MAX_UNFOLDED_FIELDS, fold_links
from apiglot.document.nodes import Link, Section
from apiglot.model.api import Body
from apiglot.model.types import GroupVersionKind, parse_type

from tests.document.builders import api, common, definition, field, operation, pages, resource, response


def uses(of: str, *resources: object, label: str = "Appears in:", **stated: object) -> list[str]:
    found: dict[str, Section] = {
        section.definition: section
        for page in pages(api(*resources, **stated)).values()
        for section in getattr(page, "sections", ())
    }
    lines = [line for line in found[of].uses if str(line.label) == label]
    return [f"{link.text} {link.src_uri.rpartition('/')[2]}#{link.anchor}" for line in lines for link in line.links]


def kinds(of: str, *resources: object, **stated: object) -> list[str]:
    return uses(of, *resources, label="Used in:", **stated)


def test_a_type_names_the_types_that_have_it_as_a_field():
    tree = resource("Tree", definition("g.v1.Tree", field("leaf", "[]m.Leaf")))

    assert ["Tree.leaf tree-v1.md#Tree-leaf"] == uses("m.Leaf", tree, common=(common(definition("m.Leaf")),))


def test_a_type_of_a_kind_names_no_fields_that_its_paths_name():
    tree = resource("Tree", definition("g.v1.Tree", field("leaf", "[]g.v1.Leaf")), definition("g.v1.Leaf"))

    assert [] == uses("g.v1.Leaf", tree)


def test_the_same_field_of_several_versions_is_named_once_where_the_newest_has_it():
    trees = [
        resource("Tree", definition(f"g.{version}.Tree", field("leaf", "m.Leaf")), version=version)
        for version in ("v2", "v1", "v1beta1")
    ]
    leaf = (common(definition("m.Leaf")),)

    assert ["Tree.leaf tree-v2.md#Tree-leaf"] == uses("m.Leaf", *trees, common=leaf)
    assert ["Tree tree-v2.md#"] == kinds("m.Leaf", *trees, common=leaf)


def test_a_kind_does_not_appear_in_its_own_list():
    gvk = (GroupVersionKind(group="g.example.org", version="v1", kind="TreeList"),)
    listed = definition("g.v1.TreeList", field("items", "[]g.v1.Tree"), kinds=gvk)

    assert [] == uses("g.v1.Tree", resource("Tree", definition("g.v1.Tree"), listed))


def test_a_type_names_every_kind_that_contains_it_however_deep():
    leaf = definition("g.v1.Leaf")
    tree = resource(
        "Tree",
        definition("g.v1.Tree", field("branch", "g.v1.Branch")),
        definition("g.v1.Branch", field("leaf", "g.v1.Leaf")),
        leaf,
    )
    bush = resource("Bush", definition("g.v1.Bush", field("branch", "[]g.v1.Branch")))

    assert ["Bush bush-v1.md#", "Tree tree-v1.md#"] == kinds("g.v1.Leaf", tree, bush)


def test_the_kind_of_the_page_alone_goes_without_saying():
    tree = resource("Tree", definition("g.v1.Tree", field("leaf", "g.v1.Leaf")), definition("g.v1.Leaf"))

    assert [] == kinds("g.v1.Leaf", tree)


def test_kinds_of_one_name_carry_their_group():
    leaf = (common(definition("m.Leaf")),)
    trees = [
        resource("Tree", definition(f"{group}.v1.Tree", field("leaf", "m.Leaf")), group=group)
        for group in ("a.org", "b.org")
    ]

    assert ["Tree.a.org tree-v1.md#", "Tree.b.org tree-v1.md#"] == kinds("m.Leaf", *trees, common=leaf)


def test_a_recursive_type_does_not_name_itself():
    tree = resource("Tree", definition("g.v1.Tree", field("next", "g.v1.Tree")))

    assert [] == uses("g.v1.Tree", tree)


def test_a_type_names_the_pages_whose_operations_take_or_give_it():
    path = "/apis/g.example.org/v1/trees/{name}"
    tree = resource(
        "Tree",
        operations=(
            operation("delete", "DELETE", path, body=Body(type=parse_type("m.Options"))),
            operation("get", "GET", path, responses=(response("200", "OK", "m.Status"),)),
        ),
    )
    shared = (common(definition("m.Options")), common(definition("m.Status")))

    assert ["Tree tree-v1.md#Operations"] == uses("m.Options", tree, common=shared)
    assert ["Tree tree-v1.md#Operations"] == uses("m.Status", tree, common=shared)


def test_a_kind_does_not_name_its_own_page():
    path = "/apis/g.example.org/v1/trees/{name}"
    get = operation("get", "GET", path, responses=(response("200", "OK", "g.v1.Tree"),))

    assert [] == uses("g.v1.Tree", resource("Tree", operations=(get,)))


def test_a_type_names_the_operations_that_belong_to_no_kind():
    get = operation("", "GET", "/version/", responses=(response("200", "OK", "m.Info"),))

    assert ["GET /version/ discovery.md#get-version"] == uses(
        "m.Info", common=(common(definition("m.Info")),), standalone_operations=(get,)
    )


def test_a_long_list_is_folded_under_its_first_names():
    links = tuple(Link(text=f"T{number}") for number in range(MAX_UNFOLDED_FIELDS + 1))

    def fold(links: tuple[Link, ...]) -> phrases.Phrase | None:
        return fold_links(links, phrases.APPEARS_IN, phrases.APPEARS_IN_MORE, MAX_UNFOLDED_FIELDS).fold

    assert "Appears in T0, T1, T2 and 10 more" == str(fold(links))
    assert fold(links[:MAX_UNFOLDED_FIELDS]) is None
