"""Pages that users write are indexed from their HTML."""

import pytest
from apiglot.site.locale.html_index import index_html


def test_section_is_found_by_all_its_text():
    html = '<h1 id="top">Guide</h1><h2 id="host">A host</h2><p>First <b>sentence</b>. Second one.</p><pre>rsync</pre>'
    page = index_html(html, "Title")
    (host,) = page.entries

    assert "Guide" == page.name
    assert ("heading", "host", "First sentence.", "Second one. rsync") == (host.kind, host.anchor, host.text, host.rest)


@pytest.mark.parametrize(
    "html",
    [
        "<H2 ID=a>Name</H2><p>Text",
        "<div><h2 title='a > b' id='a'>Name<a class='headerlink'>#</a></h2></div>Text",
        '<!-- <h2 id="b">No</h2> --><h2 id="a">Name</h2><script>"<h2 id=c>"</script><style>p{}</style>Text',
        '<h2 id="a">Name</h2><p data-search-exclude>Hidden</p>Text',
    ],
)
def test_html_is_read_as_a_browser_reads_it(html):
    assert [("a", "Name", "Text", "")] == [(e.anchor, e.name, e.text, e.rest) for e in index_html(html, "").entries]


def test_anchored_term_is_a_result_of_its_own():
    (section,) = index_html('<h2 id="a">A</h2><dl><dt id="b"><code>b</code> string</dt><dd>Text.</dd></dl>', "").entries

    assert [("b", "Text.")] == [(each.name, each.text) for each in section.children]


@pytest.mark.parametrize("html", ["<p>Text</p>", ""])
def test_page_without_a_heading_has_its_title(html):
    assert "Title" == index_html(html, "Title").name


def test_long_sentence_is_cut_at_a_word():
    page = index_html(f"<p>{'word ' * 100}</p>", "")

    assert page.text.endswith("word…")
    assert len(page.text) <= 81
    assert 100 == page.rest.count("word")
