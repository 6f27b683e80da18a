"""A translation adds no markup to a hand-written page."""

import random

import lxml.html
import pytest
from apiglot.text.page_blocks import find_page_blocks
from apiglot.text.translated.page_markup import find_markup_difference
from apiglot.text.translated.page_rewriting import prepare_translation, rewrite_page
from markdown import Markdown


@pytest.mark.parametrize(
    ("msgid", "translation", "difference"),
    [
        ("No `<script>`.", "Kein <script>.", "has “<script>”"),
        ("No `<script>`.", "Kein \\<script>.", "has “<script>”"),
        ("Text.", "[Text](javascript:alert(1))", "has “[Text](javascript:alert(1))”"),
        ("The [terms](terms.md).", "Die [AGB](agb.md).", "has “[AGB](agb.md)”"),
        ("The [terms](https://a.org).", "Die ![AGB](https://a.org).", "has “![AGB](https://a.org)”"),
        ("A ![map](https://a.org/a.png).", "Eine ![Karte](https://b.org/a.png).", "has “![Karte]"),
        ("The [terms](terms.md){ target=_blank }.", "Die [AGB](terms.md){ onclick=a }.", "has “{ onclick=a }”"),
        ("Done :material-check:", "Fertig :material-check:{ onclick=a }", "has “{ onclick=a }”"),
        ("Text.", '--8<-- "private.md"', "has “8<”"),
        ("Use `name`.", "Nimm `{{ config }}`.", "has “`{{ config }}`”"),
        ("Use {{ name }}.", "Nimm es.", "lacks the “{{ name }}”"),
        ("Use `v1{% if a %}.1{% endif %}`.", "Nimm `v1.1{% if a %}{% endif %}`.", "has “`v1.1{% if"),
        ("Free.", "{% if a %}Gratis", "has “%}”"),
        ('A <b class="x">b</b>.', 'Ein <b class="x" onclick="a">b</b>.', "has “<b class"),
        ("Press <kbd>Tab</kbd>.", "Drücke <kbd>Tab.", "has an unpaired “<kbd>”"),
        ("Text.", "<code>Text.", "has an unpaired “<code>”"),
        ("Free[^1].", "Gratis.", "lacks the “[^1]”"),
        ('<a id="fees"></a>Free.', "Gratis.", "lacks the “<a id"),
        ("See [it][lamps.Lamp].", "Siehe [es][lampen.Lampe].", "has “[es][lampen.Lampe]”"),
        ("See [Lamp][].", "Siehe [Lampe][].", "has “[Lampe][]”"),
    ],
)
def test_other_markup_is_refused(msgid: str, translation: str, difference: str):
    assert find_markup_difference(translation, msgid).startswith(difference)
    assert "" == prepare_translation(translation, msgid, "paragraph")


@pytest.mark.parametrize(
    ("msgid", "translation"),
    [
        ("[A](a.md) and [b](b.md).", "**[B](b.md)** und [a](a.md)."),
        ('[Fees](https://a.org/en/ "Our fees")', '[Тарифи](https://a.org/uk/ "Обов\'язково")'),
        ("<abbr title='Parcel id'>PID</abbr>", '<abbr title="Paketnummer">PID</abbr>'),
        ('<a href="https://a.org/en/">Fees</a>', '<a href="https://a.org/de/">Preise</a>'),
        ("`a` is [new](a.md){#new}, unlike `b`.", "`a` ist [neu](a.md){#new}, anders als `b`."),
        ("Write `{% if a %}` first.", "Schreibe zuerst `{% if a %}`."),
        ("{{ name }} is {{ name }}.", "So ist {{ name }}."),
        ("`--all` applies if a > b.", "`--all` gilt,<br>wenn a > b."),
        (r"It takes $\frac{n}{2}$ days.", r"Es dauert $\frac{n}{2}$ Tage."),
    ],
)
def test_the_markup_of_the_source_is_shown_as_written(msgid: str, translation: str):
    assert translation == prepare_translation(translation, msgid, "paragraph")


@pytest.mark.parametrize(
    ("msgid", "translation", "written"),
    [
        ("Days 1 to 3", "1~3일", "1&#126;3일"),
        ("A{{ x }}", '--8{{ x }}<-- "a"', '--8{{ x }}&#60;-- "a"'),
        ("Use [[ a ]]", "[[ a ]] [[ b ]]", "[[ a ]] &#91;&#91; b &#93;&#93;"),
        ("Use `<a>`.", "`<a>` `<b>`", "`<a>` <code>&#60;b&#62;</code>"),
    ],
)
def test_a_sign_that_the_source_lacks_is_an_entity(msgid: str, translation: str, written: str):
    assert written == prepare_translation(translation, msgid, "paragraph")


PAGE = """\
# Title

Text with `code`.  
Second `<i>` line.

- Item

| Plan | Price | Refunds |
|---|---|---|
| Courier | [Terms](terms.md) | No |

!!! note "Hint"
    ![A map](map.png)

Term
:   Meaning.
"""  # noqa: W291 - a hard line break
EXTENSIONS = ["abbr", "admonition", "attr_list", "def_list", "footnotes", "tables", "pymdownx.keys", "pymdownx.mark"]
FREE_ELEMENTS = ("em", "strong", "code", "mark", "kbd", "span")


def render(converter: Markdown, markdown: str):
    return lxml.html.fragment_fromstring(converter.reset().convert(markdown), create_parent=True)


def list_structure(root) -> list[object]:
    elements = []
    for element in root.iter():
        attributes = {name: value for name, value in element.items() if name != "alt" and value[:3] != "key"}
        if element.tag not in FREE_ELEMENTS or attributes:
            elements.append((element.tag, attributes))
    return elements


def translate(translations: dict[str, str]) -> str:
    texts = []
    for block in find_page_blocks(PAGE):
        if text := prepare_translation(translations.get(block.msgid, ""), block.msgid, block.kind):
            texts.append((block, text))
    return rewrite_page(PAGE, texts, {})


def test_ordinary_signs_stay_text():
    translations = {
        "Title": "Клієнт для C#",
        "Item": "1. Mai",
        "Plan": "Кур`єрський",
        "Price": "з`єднання | ні",
        "Refunds": "Für {id}",
        "Terms": "AGB] und [mehr\\",
        "Meaning.": "[Hinweis]: gratis",
    }

    text = render(Markdown(extensions=EXTENSIONS), translate(translations)).text_content()

    assert set(translations.values()) <= {line.strip() for line in text.splitlines()}


def test_no_random_translation_changes_the_structure_of_a_page():
    pieces = [*'`*_[](){}<>|#!:"-=+ a\\\n', "b ", "1. ", "{ .x }", "{onclick=a}", "==a==", "++a++", "<b ", "``"]
    converter = Markdown(extensions=EXTENSIONS)
    expected = list_structure(render(converter, PAGE))
    msgids = [block.msgid for block in find_page_blocks(PAGE)]
    generator = random.Random(1)
    for _ in range(300):
        translations = {msgid: "".join(generator.choices(pieces, k=generator.randint(1, 6))) for msgid in msgids}
        markdown = translate(translations)
        assert expected == list_structure(render(converter, markdown)), markdown
