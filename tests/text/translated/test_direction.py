"""A right-to-left UI string keeps its direction, and a value in right-to-left text reads as written."""

from html import escape
from random import Random

import pytest
from apiglot.text.translated.direction import mark_direction
from apiglot.text.translated.isolation import isolate_code, isolate_values
from lxml.etree import fromstring

from tests.text.translated.directions import VALUES


def test_a_right_to_left_text_that_starts_with_a_latin_name_gets_a_mark():
    assert mark_direction("kubectl ستون") == "\u200fkubectl ستون"


@pytest.mark.parametrize("text", ["", "kubectl columns", "Стовпці kubectl", "ستون kubectl", "5 ستون"])
def test_other_texts_are_unchanged(text):
    assert mark_direction(text) == text


def isolate(html, locale="he"):
    return isolate_values(html, locale).replace('<bdi dir="ltr">', "«").replace("</bdi>", "»")


@pytest.mark.parametrize(
    "value", [*VALUES, '{"a": [1, -2]}', "[0, 1)", '"<="', "!=", "?page=2", ":8080", "../..", "-۱"]
)
@pytest.mark.parametrize("sentence", ["אב {} גד", "{}. אב", "אב ({} גד)", "אב: {}.", "אב ב-{}, גד", "مثل {}، یا"])
def test_a_value_is_isolated_without_the_punctuation_of_its_sentence(sentence, value):
    written = escape(value, quote=False)
    assert isolate(sentence.format(written)) == sentence.format(f"«{written}»")


@pytest.mark.parametrize(
    "html",
    [
        "אב Pod, 1.5 GiB ו-kubectl get --all.",
        "ל-5 API-ים - קלט/output -> שלב > 'אחרון'",
        'אב <code>-1</code> <em lang="en">-1 <em>or</em> -2</em>',
        "<p>Use -1 for no limit.</p><p>אב</p>",
        "<title>אב -1</title><script>a = 'אב -1 <p>'</script><select><option>אב -1</option></select>",
        "<p title='אב -1 >'>אב</p>",
    ],
)
def test_other_text_is_left_alone(html):
    assert isolate(html) == html


@pytest.mark.parametrize(
    ("html", "expected"),
    [
        ("<li>--flag</li>", "<li>«--flag»</li>"),
        ("אב <strong>-1</strong> <em>+2</em>", "אב <strong>«-1»</strong> <em>«+2»</em>"),
        ('אב <a href="p">Pod</a>/log/ גד', 'אב «<a href="p">Pod</a>/log/» גד'),
        ("אב -<del>1</del><ins>2</ins>", "אב «-<del>1</del><ins>2</ins>»"),
        ("<ins>אב -</ins>1<del>% גד</del>", "<ins>אב </ins>«<ins>-</ins>1<del>%</del>»<del> גד</del>"),
        ('"אב" -1 "גד" &amp; &lt;a&gt;', '"אב" «-1» "גד" &amp; «&lt;a&gt;»'),
    ],
)
def test_a_value_can_have_markup(html, expected):
    assert isolate(html) == expected


def test_the_parts_of_changed_code_stay_together():
    html = "אב <code>-</code><ins><code>2</code></ins> גד"
    assert isolate_code(html) == "אב <bdi><code>-</code><ins><code>2</code></ins></bdi> גד"


def test_a_left_to_right_page_does_not_change():
    assert isolate("<p>-1 אב -1</p>", "en") == "<p>-1 אב -1</p>"


def test_only_well_formed_tags_are_added_to_any_text():
    random = Random(7)

    def compose(depth):
        words = random.choices(
            ["אב", " ", " ", "-", "1", "a", ".", "(", ")", '"', "/", "&lt;", None], k=random.randint(1, 8)
        )
        tag = random.choice(["a", "em", "ins", "span", "code"])
        return "".join(word or (f"<{tag}>{compose(depth + 1)}</{tag}>" if depth < 3 else "") for word in words)

    for _ in range(500):
        html = f"<p>{compose(0)}</p>"
        before, after = (fromstring(each) for each in (html, isolate_code(isolate_values(html, "he"))))
        assert "".join(after.itertext()) == "".join(before.itertext())
