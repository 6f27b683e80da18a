"""One reader finds code spans, URLs and fenced blocks for every package."""

import re

import markdown
import pytest
from apiglot.text.inline import parse_spans
from apiglot.text.literals import find_fenced_blocks, find_literals, find_page_code, mask_literals


def list_texts(literals):
    return [literal.text for literal in literals]


@pytest.mark.parametrize(
    ("before", "literal", "after"),
    [
        ("See ", "https://example.org/a", "."),
        ("(see ", "https://example.org/a_(b)", "), then"),
        ("参见 ", "https://example.org/labels", "。标签用于标识货架。"),
        ("詳細は", "https://example.org/cron", "を参照"),
        ("", "https://example.org/wiki/Müller", ", oder"),
        ("[a](", "https://example.org/a", ")and"),
        ("<", "https://example.org/Pod网络", ">货架"),
        ("", "https://example.org/a/", "<br>Next"),
        ("Call ", "https://{host}:<port>/lamps/{id}/on", "."),
        ("Call ", "https://example.org/lamps/<id>", "。"),
        ("Use ", "http://user:secret@my_host/a", ", or"),
        ("Call ", "http://<host>/<path>?<query>", " first."),
        ("<a href='", "https://example.org/1-取引先を登録する", "'>取引先</a>"),
        ('<a href="', "https://example.org/1-取引先を登録する", '">取引先</a>'),
        ("Use ", "http://[::1]:80/a", "."),
        ("Use ", "`https://example.org`", "."),
        ("Use ", "``a ` b``", " or a lone `."),
    ],
)
def test_a_literal_ends_where_the_prose_resumes(before, literal, after):
    text = before + literal + after

    assert list_texts(find_literals(text)) == [literal]
    assert mask_literals(text, find_literals(text), "#") == before + "#" * len(literal) + after


@pytest.mark.parametrize(
    "text",
    [
        "See https://example.org/a_(b), [this](https://example.org/c) or <https://example.org/d>.",
        "`https://example.org/a`, ``b ` c`` and a lone ` before https://example.org/d!",
        "詳細はhttps://example.org/cronを参照。https://example.org/wiki/루멘 참고",
    ],
)
def test_the_literals_are_the_code_and_links_that_a_page_shows(text):
    shown = [span.href or span.text for span in parse_spans(text) if span.kind != "text"]

    assert [literal.content for literal in find_literals(text)] == shown


def test_a_caller_chooses_the_kinds():
    text = "`https://example.org/a` or s3://bucket/key, but not https:// alone."

    assert list_texts(find_literals(text, ("code",))) == ["`https://example.org/a`"]
    assert list_texts(find_literals(text, ("url", "uri"))) == ["https://example.org/a", "s3://bucket/key"]


def test_the_first_of_two_overlapping_literals_counts():
    found = find_literals('`a"` and "b `c`" and `d`', also=re.compile(r'"[^"]*"'))

    assert [(literal.kind, literal.content) for literal in found] == [
        ("code", 'a"'),
        ("other", '"b `c`"'),
        ("code", "d"),
    ]


@pytest.mark.parametrize(
    "page",
    [
        "```a``` is code.\n\nOUT\n\n```sh\nIN\n```\n",
        "```a```\n\nOUT\n\n```\nIN\n```\n",
        "````\n```\nIN\n```\n````\n\nOUT",
        "~~~\n```\nIN\n~~~\n\nOUT",
        "```\n```sh\nIN\n```\n\nOUT",
        "```\n    ```\nIN\n```\n\nOUT",
        "- a\n\n    ```\n    a\n\n    IN\n    ```\n\nOUT",
        "> ```\n> a\n>\n> IN\n> ```\n\nOUT",
        "```\r\nIN\r\n```\r\n\r\nOUT",
        "~~~\nIN\n~~~\n\n```\nOUT",
        "~~~\nIN\n~~~\n\n````\n```\nOUT\n```",
        "- a\n\n    ```\nOUT\n\n```\nIN\n```",
    ],
)
def test_fenced_blocks_are_those_that_mkdocs_shows(page):
    html = markdown.markdown(page, extensions=["pymdownx.superfences"])
    shown = "".join(re.findall(r"<pre.*?</pre>", html, re.DOTALL))
    masked = mask_literals(page, find_fenced_blocks(page))

    assert re.findall("IN|OUT", shown) == ["IN"]
    assert re.findall("IN|OUT", masked) == ["OUT"]
    assert list(map(len, masked.split("\n"))) == list(map(len, page.split("\n")))


def test_the_content_of_a_fenced_block_has_no_fences():
    assert [block.content for block in find_fenced_blocks("```sh\na\n\nb\n```\n\n~~~\n~~~")] == ["a\n\nb", ""]


def test_an_escaped_backtick_opens_no_code_on_a_page():
    page = "\\` a `b\\` c\n\n```\n`d`\n```\n\n`e`"

    assert list_texts(find_page_code(page)) == ["`b\\`", "```\n`d`\n```", "`e`"]
