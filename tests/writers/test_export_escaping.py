"""An export's text survives the extensions that Backstage TechDocs always enables."""

import lxml.html
import markdown
import pytest
from apiglot.writers.exports.commonmark import escape_text
from markdown_it import MarkdownIt


@pytest.mark.parametrize("text", ["^[^/]+$", "^a$|^b$", "^^a^^", "size(c)", "f(r) (tm)", "3/1/2", "1/4 or 7/8"])
def test_carets_and_symbols_stay_as_typed(text):
    source = f"{escape_text(text)} <code>{escape_text(text)}</code>"
    techdocs = markdown.markdown(source, extensions=["pymdownx.caret", "pymdownx.smartsymbols"])

    for page in (techdocs, MarkdownIt().render(source)):
        assert lxml.html.fromstring(page).text_content() == f"{text} {text}"


@pytest.mark.parametrize("text", ["^abc", "2^8 or 2^16", "item(s)", "10.0.0.0/8", "v1/2", "1/20"])
def test_similar_text_is_not_escaped(text):
    assert escape_text(text) == text
