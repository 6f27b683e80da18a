"""The legend explains the badges that an API uses, and links to the others still reach it."""

from typing import get_args

import pytest
from apiglot.document.fields.badges import AMONG_CONSTRAINTS, BADGE_TYPES
from apiglot.document.structure.outline import build_outline
from apiglot.document.structure.sitemap import INDEX
from apiglot.kubernetes.badges.record import BadgeName
from apiglot.model.api import Api, BadgeOverrides
from apiglot.model.types import Json

from tests.document.builders import api, common, definition, field, operation, pages, parameter, resource
from tests.writers.fixture import document_of, render, to_html


def lamp(*fields, **stated):
    return resource("Lamp", definition("g.v1.Lamp", *fields), **stated)


def list_explained(of: Api) -> list[str]:
    return [row.badge.id for row in pages(of)[INDEX].legend if row.is_used]


@pytest.mark.parametrize(
    ("of", "expected"),
    [
        (api(lamp(field("a", read_only=True), field("b", required=True))), ["required", "read-only"]),
        (api(lamp(field("a", default=Json("on")))), ["default"]),
        (api(lamp(field("a", default=Json("x" * 40), since="2.0"))), ["since"]),
        (api(lamp(version="v1beta1")), ["beta"]),
        (api(lamp(), common=(common(definition("g.v1.Plug", field("a", deprecated=True))),)), ["deprecated"]),
        (api(lamp(operations=(operation("list", "GET", "/lamps", deprecated=True),))), ["deprecated"]),
        (
            api(
                lamp(operations=(operation("list", "GET", "/lamps", "dim"),)),
                parameters=(parameter("dim", description="Dims the lamps.", deprecated=True),),
            ),
            ["deprecated"],
        ),
        (api(lamp(field("a", deprecated=True, sunset="2031-06-01"))), ["deprecated", "sunset"]),
        (api(lamp(field("a"), path_badges=(("a", BadgeOverrides(immutable=True)),))), ["immutable"]),
    ],
    ids=["fields", "short default", "long default", "kind", "common type", "operation", "parameter", "sunset", "path"],
)
def test_the_legend_lists_the_badges_in_use(of: Api, expected: list[str]):
    assert expected == list_explained(of)


def test_the_default_of_a_parameter_is_no_badge():
    kind = lamp(field("a", read_only=True), operations=(operation("list", "GET", "/lamps", "dim"),))
    dim = parameter("dim", description="Dims the lamps.", default=Json("on"))

    assert ["read-only"] == list_explained(api(kind, parameters=(dim,)))


def test_the_legend_of_an_api_without_badges_is_not_empty():
    assert ["required"] == list_explained(api(lamp(field("a"))))


@pytest.mark.parametrize("form", ["site", "copy", "markdown"])
def test_no_output_explains_an_unused_badge(form: str):
    document = document_of(build_outline(api(lamp(field("a", read_only=True)))))

    text = to_html(render(document, form)[INDEX], form).text_content()

    assert "The server sets the value." in text
    assert "immutable" not in text


@pytest.mark.parametrize(
    ("form", "expected"), [("site", ["default", "immutable", "read-only"]), ("markdown", ["read-only"])]
)
def test_only_a_site_explains_the_badges_of_field_trees(form: str, expected: list[str]):
    kind = resource(
        "Lamp",
        definition("g.v1.Lamp", field("left", "g.v1.Arm"), field("right", "g.v1.Arm")),
        definition("g.v1.Arm", field("a", default=Json("on"), read_only=True)),
        source="lamps",
        path_badges=(("left.a", BadgeOverrides(immutable=True)),),
    )

    text = to_html(render(document_of(build_outline(api(kind))), form)[INDEX], form).text_content()

    assert expected == [badge for badge in ("default", "immutable", "read-only") if badge in text]


def test_the_markdown_copy_has_no_anchors_of_unused_badges():
    document = document_of(build_outline(api(lamp(field("a", read_only=True)))))

    assert "<span" not in render(document, "copy")[INDEX]


def test_every_badge_keeps_its_anchor():
    document = document_of(build_outline(api(lamp(field("a", read_only=True)))))

    anchors = to_html(render(document, "site")[INDEX], "site").xpath("//@id[starts-with(., 'Badges-')]")

    assert sorted(f"Badges-{name}" for name in BADGE_TYPES) == sorted(anchors)


def test_every_badge_that_stands_beside_a_name_has_a_label():
    assert set(get_args(BadgeName)) - AMONG_CONSTRAINTS <= BADGE_TYPES.keys(), "add the badge to BADGE_TYPES"
