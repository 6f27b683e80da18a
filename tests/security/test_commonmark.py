"""Nothing acts or takes long in a CommonMark description, in whichever block it is."""

import lxml.html
import pytest
from apiglot.text.blocks import iter_texts
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description
from apiglot.text.translated.replacing import replace_texts

from tests.rest.pages import OK, describe_api, render
from tests.security.fuzzing import bounded
from tests.security.payloads import BROKEN_LINES, CONTROLS, REPEATED, TEXTS
from tests.security.reading import PageReader

pytestmark = pytest.mark.slow

PLACES = (
    "{}",
    "> Quote.\n>\n> > - {}",
    "<table><tr><th>{0}</th></tr><tr><td>{0}</td></tr></table>",
    "<details><summary>{0}</summary>\n\n{0}\n\n</details>",
    "<pre>{}</pre>",
    "<h2>{}</h2>",
    "![{}](https://pictures.example/a.png)",
    "![a](<https://pictures.example/{}>)",
    '<img src="https://pictures.example/{0}" alt="{0}">',
    '<a href="{0}">{0}</a>',
    "[a][b]\n\n[b]: <{}>",
)
CONTAINERS = (
    "> ", ">", "<ul><li>a", "<table><tr><td>a", "<details><summary>a", "<blockquote>a", "<b>a", "<!--", "<br>a", "<pre>",
    "<td colspan=999 rowspan=999>a", "<tr><td>a", "![a](https://a.b/c)", "[a]: b\n[a]\n\n", "Args:\n    a: b\n", "</li>",
)  # fmt: skip
IMAGE = ("element <img>", "attribute alt=", "attribute loading=", "attribute referrerpolicy=", "<img> asks 'https://")


def render_descriptions(descriptions):
    paths = {
        f"/{number}": {"get": {"tags": ["all"], "description": text, "responses": OK}}
        for number, text in enumerate(descriptions)
    }
    return render(describe_api(paths), "operations/all")


@pytest.mark.parametrize("place", PLACES)
def test_no_payload_acts(place):
    page = render_descriptions(place.format(payload.text[:400]) for payload in (*TEXTS, *BROKEN_LINES, *CONTROLS))

    faults = PageReader(lxml.html.tostring(page, encoding="unicode")).faults

    assert len(page.xpath("//h2")) > len(TEXTS)
    assert [fault for fault in faults if not fault.startswith(IMAGE)] == []


@pytest.mark.parametrize("unit", [*REPEATED, *CONTAINERS])
def test_a_repeated_sign_is_no_slow_or_huge_page(unit):
    description = CommonMark(f"\n{unit * 20_000}"[:20_000])

    with bounded():
        page = render_descriptions([str(description)])
        replace_texts(description, [f"{text}!" for text in iter_texts(parse_description(description).blocks)])

    assert len(lxml.html.tostring(page)) < 100 * len(description)
