"""A mail address in a REST document is a link, in every language."""

import pytest

from tests.rest.downloads import create_project, translate
from tests.rest.pages import OK, describe_api, render, text_of

MAIL = "mailto:help_desk@seeds.example"


def describe(text, **more):
    return describe_api({"/packets": {"get": {"tags": ["packets"], "description": text, "responses": OK}}}, **more)


def list_mail_links(page):
    return [(text_of(link), link.get("href")) for link in page.xpath("//a[starts-with(@href, 'mailto:')]")]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"Or [write to *us*]({MAIL}).", [("write to us", MAIL)]),
        (f"**Or [write]({MAIL}).**", [("write", MAIL)]),
        (f'Or <a href="{MAIL}?subject=A (b)">write</a>.', [("write", f"{MAIL}?subject=A%20%28b%29")]),
        ("Ask <help_desk@seeds.example>.", [("help_desk@seeds.example", MAIL)]),
        (f"Ask <{MAIL}>.", [("help_desk@seeds.example", MAIL)]),
        (f'[a](<{MAIL}"){{onclick=x}}>)', [("a", f"{MAIL}%22%29%7Bonclick=x%7D")]),
        (f"Type `[write]({MAIL})`.", []),
    ],
)
def test_a_description_links_to_a_mail_address(text, expected):
    assert list_mail_links(render(describe(text), "operations/packets")) == expected


def test_the_contact_address_is_a_link():
    document = describe("", info={"contact": {"name": "Desk", "email": "help_desk@seeds.example"}})
    assert list_mail_links(render(document, "operations/about-shop")) == [("help_desk@seeds.example", MAIL)]


@pytest.mark.slow
def test_translations_with_and_without_the_link_are_published(tmp_path):
    texts = {
        f"Or [write to us]({MAIL}).": f"Або [напишіть нам]({MAIL}).",
        'Ask <a href="mailto:a@seeds.example">a@seeds.example</a>.': "Питайте a@seeds.example.",
    }
    create_project(tmp_path, describe("\n\n".join(texts)))
    translate(tmp_path, texts).generate()
    page = (tmp_path / "docs/uk/reference/operations/packets.md").read_text(encoding="utf-8")
    assert "[напишіть нам](mailto:help" in page
    assert "Питайте a@seeds.example." in page
