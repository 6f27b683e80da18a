"""The canary compares the text and anchors of articles, and ignores the theme."""

from __future__ import annotations

import pytest

from bench.canary import Article, extract_article, find_differences

PAGE = '<nav id="n">Menu</nav><article><h1 id="a">Pod</h1><p>Runs <b>one</b></p></article><footer>By</footer>'


def pages(html: str) -> dict[str, str]:
    return {"pod/index.html": html}


def test_only_the_article_is_extracted():
    assert Article(text="PodRunsone", anchors=("a",)) == extract_article(PAGE)


def test_scripts_and_styles_are_ignored():
    assert "a" == extract_article("<article><style>p{}</style>a<script>b()</script></article>").text


def test_entities_are_decoded():
    assert "a<b&c" == extract_article("<article>a&lt;b&#38;c</article>").text


@pytest.mark.parametrize(
    "other",
    [
        PAGE,
        PAGE.replace("Menu", "Other menu"),
        PAGE.replace("<p>Runs <b>one</b></p>", '<div>\n  <p class="x">Runs\n<i>one</i></p>\n</div>'),
        PAGE.replace("<p>", '<p id="__code_0">'),
    ],
)
def test_same_text_in_other_elements_is_no_difference(other: str):
    assert [] == list(find_differences(pages(PAGE), pages(other)))


@pytest.mark.parametrize(
    ("other", "expected"),
    [
        (PAGE.replace("one", "two"), "pod/index.html: has 'PodRunstwo' instead of 'PodRunsone'"),
        (PAGE.replace("one", "one more"), "pod/index.html: has 'PodRunsonemore' instead of 'PodRunsone'"),
        (PAGE.replace('id="a"', 'id="b"'), "pod/index.html: has different anchors: missing a; unexpected b"),
        (PAGE.replace(' id="a"', ""), "pod/index.html: has different anchors: missing a"),
    ],
)
def test_other_text_and_other_anchors_are_differences(other: str, expected: str):
    assert [expected] == list(find_differences(pages(PAGE), pages(other)))


def test_other_order_of_anchors_is_a_difference():
    one, other = '<article><i id="a">x</i><i id="b"></i></article>', '<article><i id="b">x</i><i id="a"></i></article>'

    assert ["pod/index.html: has different anchors: reordered"] == list(find_differences(pages(one), pages(other)))


def test_page_of_one_engine_alone_is_a_difference():
    assert ["a: is missing", "b: is unexpected"] == list(find_differences({"a": PAGE}, {"b": PAGE}))


def test_page_without_an_article_is_never_the_same():
    assert ["pod/index.html: has no text"] == list(find_differences(pages("<p>a</p>"), pages("<p>a</p>")))
