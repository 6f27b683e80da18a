"""CommonMark in descriptions."""

import json

import pytest
from apiglot.text.commonmark.inline import read_inline
from apiglot.text.inline import plain_text

from tests.rest.documents import generate
from tests.sources.build import SPECS


@pytest.mark.parametrize(
    ("source", "shown"),
    [
        ("ї &lt; b &amp; `&lt;`", "ї < b & &lt;"),
        ("**注** and *2* and __all__", "注 and 2 and all"),
        ("> **Note**: hot", "Note: hot"),
        ("> 0 turns it on", "> 0 turns it on"),
        ("## rate limits", "rate limits"),
        (r"1\. and \*c\*", "1. and *c*"),
        ('[a](https://example.com "Title") ![b](https://example.com/b.png)', "a b"),
        ("[setup](../setup.md), [mail](mailto:a@example.com)", "setup (../setup.md), mail"),
        ("[a](javascript:b) a_b_c * d", "[a](javascript:b) a_b_c * d"),
    ],
)
def test_markup_is_not_shown_as_typed(source, shown):
    assert shown == plain_text(read_inline(source))


def test_a_rest_description_is_commonmark(project):
    operation = {"description": "Takes *1* lamp.\n\n---\n\n> Be careful.", "responses": {"200": {}}}
    (project / "api.json").write_text(json.dumps({"openapi": "3.1.0", "paths": {"/lamps": {"get": operation}}}))

    page = generate(project, project / "api.json")["lamps"].replace("<em>", "*").replace("</em>", "*")

    assert "Takes *1* lamp.\n\n***\n\nBe careful.\n{ .quote }" in page.replace("    ", "")


def test_a_crd_description_is_commonmark_only_with_evidence(project):
    page = generate(project, SPECS / "rest/texts.yaml")["lamp-v1"]

    assert "setup (`../setup.md#power`)" in page
    assert not any(each in page for each in ("&amp;lt;", "&amp;amp;", "&gt; **Note", "> **Note"))
    assert "__meta_room__" in page.replace("\\", "")
