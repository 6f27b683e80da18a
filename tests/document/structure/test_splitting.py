"""Pages that would be too heavy are spread over several, wherever their weight stands."""

import pytest
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.nodes import Link, ResourcePage, SplitPage
from apiglot.document.structure.outline import build_outline
from apiglot.document.structure.splitting import MAX_PAGE_SIZE, PageSplit, estimate_page_size, split_resource
from apiglot.i18n.translations import Translations
from apiglot.model.api import Definition, Resource
from apiglot.writers.exports.export import export_files
from apiglot.writers.templates import create_environment

from tests.document.builders import TEMPLATES, api, common, definition, field, pages, rendered, resource

LONG = "It grows. " * 1_000
"""20,000 bytes in a language whose letters take two."""
LIGHT = 50_000


def tree(**stated: str) -> Resource:
    return resource(
        "Tree",
        definition("g.v1.Tree", field("spec", "g.v1.TreeSpec"), field("status", "g.v1.TreeStatus")),
        definition("g.v1.TreeSpec", field("branches", "[]g.v1.Branch"), field("roots", "g.v1.Root"), field("x")),
        definition("g.v1.TreeStatus", field("seen", "g.v1.Seen")),
        definition("g.v1.Branch", field("leaf", "g.v1.Leaf"), description=LONG),
        definition("g.v1.Leaf", field("next", "g.v1.Leaf")),
        definition("g.v1.Root", field("leaf", "g.v1.Leaf")),
        definition("g.v1.Seen"),
        **stated,
    )


def nested(path: str, *fields: str, description: str = "") -> Definition:
    """An object of a custom resource, with an object in each of its fields."""
    return definition(
        f"g.v1.{path}", *(field(name, f"g.v1.{path}.{name}") for name in fields), heading=path, description=description
    )


def names(of: tuple[Definition, ...]) -> list[str]:
    return [each.short_name for each in of]


def titles(of: PageSplit) -> list[str]:
    return [part.title for part in of.parts]


def test_a_light_page_stays_whole():
    assert tree().definitions == split_resource(tree(), estimate_page_size(tree())).kept


def test_what_is_heavy_moves_with_all_that_it_leads_to_and_what_is_small_stays():
    spread = split_resource(tree(), LIGHT)

    assert [("spec.branches", "branches", ["Branch", "Leaf"])] == [
        (part.title, part.slug, names(part.definitions)) for part in spread.parts
    ]
    assert ["Tree", "TreeSpec", "TreeStatus", "Root", "Seen"] == names(spread.kept)


@pytest.mark.parametrize("place", ["spec", "status", "data"])
def test_weight_is_split_wherever_it_stands(place: str):
    heavy = [nested(f"Tree.{place}.{name}", description=LONG) for name in ("a", "b", "c")]
    found = split_resource(
        resource("Tree", nested("Tree", place), nested(f"Tree.{place}", "a", "b", "c"), *heavy), LIGHT + 15_000
    )

    assert found.parts
    assert 4 + 1 == len(found.kept) + sum(len(part.definitions) for part in found.parts)


def test_weight_is_split_however_deep_it_stands():
    deep = [nested(f"Tree.spec.only.{name}", "x", description=LONG) for name in ("a", "b")]
    deeper = [nested(f"Tree.spec.only.{name}.x", description=LONG) for name in ("a", "b")]
    only = nested("Tree.spec.only", "a", "b", description=LONG)
    found = split_resource(
        resource("Tree", nested("Tree", "spec"), nested("Tree.spec", "only"), only, *deep, *deeper), 85_000
    )

    assert ["spec.only", "spec.only.a", "spec.only.b"] == titles(found)
    assert ["only", "only.a", "only.b"] == [part.slug for part in found.parts]


def test_many_small_neighbours_share_a_page():
    fields = [f"f{number:03d}" for number in range(200)]
    small = [nested(f"Tree.spec.{name}", description="It grows. " * 25) for name in fields]
    found = split_resource(resource("Tree", nested("Tree", "spec"), nested("Tree.spec", *fields), *small), 200_000)

    assert len(found.parts) < 4
    assert all(" … " in title for title in titles(found))
    assert 202 == len(found.kept) + sum(len(part.definitions) for part in found.parts)


def test_fields_that_read_alike_have_addresses_of_their_own():
    spec = definition("g.v1.TreeSpec", field("Index", "g.v1.A"), field("a b", "g.v1.B"), field("index", "g.v1.C"))
    heavy = (definition(name, description=LONG) for name in ("g.v1.A", "g.v1.B", "g.v1.C"))
    kinds = resource("Tree", definition("g.v1.Tree", field("spec", "g.v1.TreeSpec")), spec, *heavy)

    slugs = [part.slug for part in split_resource(kinds, 0).parts]

    assert ["Index~", "a~20b", "index~2"] == slugs


def test_links_follow_and_the_old_anchor_links_on():
    found = pages(api(tree()), max_page_size=LIGHT)
    page, part = found["reference/g/tree-v1.md"], found["reference/g/tree-v1/branches.md"]

    assert isinstance(page, ResourcePage)
    assert isinstance(part, SplitPage)
    branches = page.sections[1].fields[0]
    assert (Link(text="Branch array", src_uri=part.src_uri, anchor="Branch"),) == branches.type.parts
    assert [("Branch", part.src_uri), ("Leaf", part.src_uri)] == [
        (link.anchor, link.src_uri) for link in page.moved[0].types
    ]
    assert ["Branch", "Leaf"] == [section.anchor for section in part.sections]


def test_a_part_that_is_whole_again_or_shares_a_page_leads_to_where_its_types_are():
    """Pages were split by the fields of the spec alone, each of which had an address."""
    found = build_outline(api(tree()), max_page_size=LIGHT)

    assert {"reference/g/tree-v1/roots/": "reference/g/tree-v1.md"}.items() <= {
        redirect.uri: redirect.target for redirect in found.redirects
    }.items()


def test_a_short_name_that_stands_twice_keeps_its_anchor_wherever_it_moves():
    kinds = resource(
        "Tree",
        definition("g.v1.Tree", field("spec", "g.v1.TreeSpec"), description=LONG),
        definition("g.v1.TreeSpec", field("a", "a.v1.Leaf"), field("b", "b.v1.Leaf")),
        definition("a.v1.Leaf", description=LONG),
        definition("b.v1.Leaf", description=LONG),
    )

    found = pages(api(kinds), max_page_size=0)

    part = found["reference/g/tree-v1/b.md"]
    assert isinstance(part, SplitPage)
    assert ["b.v1.Leaf"] == [section.anchor for section in part.sections]


def test_a_part_says_where_it_belongs():
    text = rendered(build_outline(api(tree(), common=(common(definition("m.Other")),)), max_page_size=LIGHT))

    assert "The types under `spec.branches` in `Tree`.\n{ .summary }" in text["reference/g/tree-v1/branches.md"]
    assert "This page belongs to [`Tree`](../tree-v1.md)." in text["reference/g/tree-v1/branches.md"]
    assert "[`Branch`](tree-v1/branches.md#Branch){#Branch}" in text["reference/g/tree-v1.md"]


def test_a_page_is_split_only_where_it_weighs_too_much():
    light, heavy = build_outline(api(tree())), build_outline(api(tree()), max_page_size=LIGHT)

    assert estimate_page_size(tree()) < MAX_PAGE_SIZE
    assert not any(isinstance(page, SplitPage) for page in light.pages)
    assert 1 == sum(isinstance(page, SplitPage) for page in heavy.pages)


def test_plain_markdown_leads_to_the_parts():
    english = Translations("en")
    files = export_files(
        "markdown",
        localize(build_outline(api(tree()), max_page_size=LIGHT), LocaleTranslations(english, "en")),
        "kind",
        create_environment((TEMPLATES,), english),
    )

    assert files["g/tree-v1/index.md"].endswith("\n- [spec.branches](branches.md): <code>2</code> types\n")
