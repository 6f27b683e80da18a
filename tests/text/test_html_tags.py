"""HTML tags that only style their text."""

import pytest
from apiglot.text.blocks import iter_texts
from apiglot.text.commonmark.inline import read_inline
from apiglot.text.description import parse_description
from apiglot.text.inline import parse_spans, plain_text


@pytest.mark.parametrize(
    ("source", "shown"),
    [
        ("<nobr>at sea</nobr>", "at sea"),
        ('<SPAN style="color: red" hidden><u>a</u> b</SPAN> c', "a b c"),
        ("<nobr>the <name> of it</nobr>", "the <name> of it"),
        ("10<sup>-9</sup>, 2<sup>n+1</sup>, H<sub>2</sub>O, 1<sup>st</sup>", "10⁻⁹, 2^(n+1), H₂O, 1st"),
        ("a<br/>b<wbr>c", "a bc"),
        ('<a name="top"></a>Top', "Top"),
        ("<b class='x'>bold</b>", "bold"),
        ("<label>a</label> <q>b</q> <h3 id=c>c</h3>", "a “b” c"),
        ("<details><summary>More</summary>", "More"),
        ('<a href="mailto:a@example.com">Write</a>', "Write (a@example.com)"),
    ],
)
def test_a_harmless_tag_is_dropped_and_its_text_kept(source, shown):
    assert plain_text(source) == shown


@pytest.mark.parametrize(
    "source",
    ["<host>:<p>", "a <span> of time", "<del>free</del>", "<script>a</script>", '<a href="javascript:a">b</a>', "</u>"],
)
def test_placeholders_and_tags_with_a_meaning_stay(source):
    assert plain_text(source) == source


def test_markup_inside_a_wrapper_counts_and_code_keeps_its_tags():
    spans = parse_spans("<nobr>`<u>a</u>`</nobr><kbd>Esc</kbd><a id=x href='https://example.com'><u>b</u></a>")

    assert [(span.kind, span.text) for span in spans] == [("code", "<u>a</u>"), ("code", "Esc"), ("link", "b")]


def test_a_link_within_the_document_leads_to_its_page():
    resolve = {"#tag/Lamps": "apiglot:reference/operations/lamps.md"}.get

    as_html = read_inline('See <a href="#tag/Lamps">lamps</a>, not `<a href="#a">b</a>`.', resolve)

    assert as_html == 'See [lamps](apiglot:reference/operations/lamps.md), not `<a href="#a">b</a>`.'


def test_the_message_keeps_its_tags():
    assert list(iter_texts(parse_description("Is <nobr>at sea</nobr>.").blocks)) == ["Is <nobr>at sea</nobr>."]
