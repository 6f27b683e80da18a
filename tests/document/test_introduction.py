"""The description at the top of a page, and the order of the types below it."""

import re

import pytest
from apiglot.document.introduction import split_introduction
from apiglot.document.structure.outline import build_outline
from apiglot.text.blocks import CodeBlock, Paragraph

from tests.document.builders import api, definition, field, rendered, resource

SUMMARY = Paragraph(text="A thing.")
SHORT, LONG = Paragraph(text="Short."), Paragraph(text="word " * 320)
CODE = CodeBlock(text="\n".join("abcdefgh" * 4))


@pytest.mark.parametrize(
    ("blocks", "shown", "collapsed"),
    [
        ((), (), ()),
        ((SUMMARY, LONG, SHORT), (LONG, SHORT), ()),
        ((SUMMARY, *[SHORT] * 25), (SHORT,) * 25, ()),
        ((SUMMARY, LONG, LONG), (LONG,), (LONG,)),
        ((SUMMARY, SHORT, SHORT, CODE), (SHORT,), (SHORT, CODE)),
        ((CODE, SHORT), (), (CODE, SHORT)),
        ((Paragraph(text="A thing. " + "Word " * 600 + "end."),), (), (Paragraph(text="Word " * 600 + "end."),)),
    ],
)
def test_only_the_end_of_a_long_description_is_collapsed(blocks, shown, collapsed):
    assert (shown, collapsed) == split_introduction(blocks)


@pytest.mark.parametrize("separator", [" ", "\n\n"])
def test_deprecation_that_the_notice_quotes_is_not_repeated(separator):
    description = f"An old thing.{separator}Deprecated: use Flow instead."
    old = definition("io.k8s.api.flowcontrol.v1.Old", field("name"), description=description)
    pages = rendered(build_outline(api(resource("Old", old))))
    (page,) = (text for name, text in pages.items() if name.endswith("old-v1.md"))

    assert "!!! warning" in page
    assert 1 == page.count("use Flow instead")


def test_types_of_a_built_in_kind_are_in_the_order_of_the_contents():
    package = "io.k8s.api.flowcontrol.v1"
    types = (
        definition(f"{package}.Flow", field("spec", f"{package}.Spec"), field("status", f"{package}.Status")),
        definition(f"{package}.Spec", field("rule", f"{package}.Rule")),
        definition(f"{package}.Status", field("condition", f"{package}.Condition")),
        definition(f"{package}.Rule", field("name")),
        definition(f"{package}.Condition", field("type")),
    )
    pages = rendered(build_outline(api(resource("Flow", *types))))
    (page,) = (text for name, text in pages.items() if name.endswith("flow-v1.md"))

    assert ["Fields", "Spec", "Rule", "Status", "Condition"] == re.findall(r"^## (\w+)", page, re.MULTILINE)[:5]


@pytest.mark.parametrize(("more", "is_above"), [({}, False), ({"read_only": True}, True)])
def test_added_in_alone_takes_no_line_above_the_fields(more, is_above):
    thing = definition("io.k8s.api.flowcontrol.v1.Thing", field("name"), since="1.29", **more)
    pages = rendered(build_outline(api(resource("Thing", thing))))
    (page,) = (text for name, text in pages.items() if name.endswith("thing-v1.md"))

    assert 1 == page.count("added in")
    assert is_above == (page.index("added in") < page.index("## Fields"))
