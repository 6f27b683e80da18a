"""The sections of a long page are put into batches, and nothing else changes."""

import re

import jinja2
from apiglot.fragments.long_pages import LONG_PAGE, batch_sections

ENV = jinja2.Environment(loader=jinja2.DictLoader({"assets/batches.js": "// Why.\nrun();"}), autoescape=True)
TEXT = f"<p>{'x' * (LONG_PAGE // 2)}</p>"


def test_a_short_page_stays_as_it_is():
    html = f'<h2 id="a">A</h2>{TEXT}</article>'

    assert html == batch_sections(html, ENV)


def test_a_batch_starts_only_at_a_heading_of_the_article_itself():
    html = f'<dl></dl><h2 id="a">A</h2>{TEXT}<div><h2 id="b">B</h2></div>{TEXT}<h3 id="c">C</h3></article><h2 id="d">'

    assert (
        '<dl></dl><script>run();</script><div class="batch"><h2 id="a">A</h2><div><h2 id="b">B</h2></div></div>'
        '<div class="batch"><h3 id="c">C</h3></div></article><h2 id="d">'
    ) == re.sub("<p>x+</p>", "", batch_sections(html, ENV))
