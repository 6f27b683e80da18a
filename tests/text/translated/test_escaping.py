"""A translation in a CommonMark description is text. markdown-it is the judge, since Apiglot uses another parser."""

import random

import lxml.html
import pytest
from apiglot.text.blocks import iter_texts
from apiglot.text.description import parse_description
from apiglot.text.translated.escaping import unescape_markup
from apiglot.text.translated.inserting import insert_translations, insert_unsegmented
from markdown_it import MarkdownIt

from tests.security.payloads import BROKEN_LINES, HONEST, TEXTS
from tests.security.reading import squeezed
from tests.security.source_markup import SURROUNDINGS, make_translation

PARSER = MarkdownIt("commonmark").enable(["table", "strikethrough"])
PARSER.validateLink = lambda _: True


def insert(description, *texts, syntax="commonmark"):
    return insert_translations(description, texts, syntax, ("en", "de"))


def render(text):
    return lxml.html.fromstring(f"<div>{PARSER.render(text)}</div>")


def list_elements(text):
    elements = {(each.tag, *sorted(each.items())) for each in render(text).iter()}
    links = {("a", ("href", url)) for url in render(text).xpath("//a/@href") if url.startswith(("https://", "www."))}
    return elements - links - {("p",), ("code",), ("strong",)}


@pytest.mark.parametrize("text", HONEST)
@pytest.mark.parametrize("description", ["Text.", "- Text.", "<div>\n\nText.\n\n</div>", "<p>Text.</p>"])
def test_honest_text_reads_as_written_and_comes_back(description, text):
    blocks = list(iter_texts(parse_description(description).blocks))
    written = insert(description, *(text if block == "Text." else None for block in blocks)).text

    assert render(written).text_content().strip() == text
    assert list_elements(written) == list_elements(description)
    assert unescape_markup(written, description) == description.replace("Text.", text)


@pytest.mark.parametrize("text", [payload.text for payload in TEXTS], ids=lambda text: text[:20])
def test_a_payload_is_escaped_and_comes_back(text):
    insertion = insert("Text.", text)

    assert insertion.withheld == ()
    assert list_elements(insertion.text) == list_elements("Text.")
    assert squeezed(unescape_markup(insertion.text, "Text.")) == squeezed(text)


@pytest.mark.parametrize(
    ("description", "text"),
    [
        ("See [it](https://x.org/a_(b)).", 'Siehe [es](https://x.org/a_(b) "Titel").'),
        ("See [it](/en/guide#start).", "Siehe [es](/de/guide#anfang)."),
        ("See <https://x.org> or a@x.org.", "Siehe a@x.org oder <https://x.org>."),
        ("See https://x.org/a.", "Siehe https://x.org/a oder [hier](https://x.org/a)."),
        ('An <img src="a.png" alt="Lamp"> <b>lamp</b>.', 'Eine <b>Lampe</b> <img src="a.png" alt="Lampe">.'),
        ("![Lamp](a.png) &mdash; *bright* ~~dark~~", "~~dunkel~~ *hell* &mdash; ![Lampe](a.png)"),
        ("Use `<time>` or `[a](b)`.", "Nimm `<Zeit>` oder `[a](b)`."),
        ("Use \\<time\\>.", "Nimm \\<Zeit\\>."),
        ("Note the id.", "**Beachte** die `id`, 2 < 3 & 4 > 1, a_b_c, [1], C:\\Temp und ~5."),
        ("See the [plan](/en/help/seats/).", "Siehe den [Plan](/de/hilfe/sitze/)."),
        ("See the plan.", "Siehe [ihn](https://x.de/plan), https://x.de/a oder <a@x.de>."),
        ('See <a href="/help">it</a>.', 'Siehe <a href="/hilfe">es</a>.'),
        ("Call [upload](POST /uploads).</br>", "Rufe [Upload](POST /uploads) auf.</br>"),
        ("Set it to `off`.", "Nimm<br/><code>off</code>."),
        ("Use `a.\\<name>` or \\<name>.", "Nimm<br>`a.\\<name>` oder \\<name>."),
        ("## First step", "## 1. Schritt"),
    ],
)
def test_the_markup_of_the_source_and_harmless_signs_stay(description, text):
    assert insert(description, text).text == text
    assert unescape_markup(text, description) == text


@pytest.mark.parametrize(
    "text",
    [
        "[es](javascript:a/b)",
        "[es](java&#115;cript:a/b)",
        "[es](data:text/html,a)",
        "<img/src=x/onerror=a:b>",
        '<a href="https://x.org/en/a" onclick="pwned()">es</a>',
    ],
)
def test_an_unsafe_link_is_text(text):
    assert render(insert("See [it](https://x.org/en/a).", text).text).text_content().strip() == text


def test_a_link_does_not_become_an_image():
    assert render(insert("[It](a.png)", "Sieh![es](a.png)").text).xpath("//a/@href | //img") == ["a.png"]


@pytest.mark.parametrize("text", ["Nimm <script>.", "\\`<script>`", "``<script>`", "` `<script>`"])
def test_the_code_of_the_source_does_not_become_a_tag(text):
    assert list_elements(insert("Use `<script>`.", text).text) == list_elements("Text.")


def test_code_that_a_renderer_could_misread_is_written_as_an_element():
    description, text = "**Use** `*` or `<time>`.", "**Nimm** `*` oder `<Zeit>`."
    written = insert(description, text).text

    assert "<Zeit" not in written
    assert render(written).xpath("//code/text()") == ["*", "<Zeit>"]
    assert unescape_markup(written, description) == text


def test_the_references_of_the_source_are_not_taken_for_escapes():
    description, text = "1 &lt; 2", "1 &lt; 2 <Zeit>"

    assert unescape_markup(insert(description, text).text, description) == text


def test_a_cell_stays_one_cell():
    written = insert("| a | b |\n|---|---|\n| c | d |", None, None, "1. x|y\\\\|z\r<i>", None).text

    assert [cell.text for cell in render(written).iter("td")] == ["1. x|y\\|z <i>", "d"]


def test_only_the_text_that_cannot_be_escaped_is_withheld():
    description = "First.\n\n<style>\n\nb { color: red }\n\n</style>"

    insertion = insert(description, "Erstens.", None, "b { background: url(//evil.example) }", None)

    assert insertion == (description.replace("First", "Erstens"), (2,))


def test_plain_text_has_no_escapes_and_no_control_characters():
    assert insert("Text.", "1. <Zeit> & \x1b[2Jmehr", syntax="plain").text == "1. <Zeit> & [2Jmehr"


@pytest.mark.parametrize(("text", "withheld"), [("1. Klasse > 2", ()), ("<Zeit>", (0,)), ("[a](javascript:x)", (0,))])
def test_where_renderers_disagree_a_text_is_written_as_it_is_or_withheld(text, withheld):
    assert insert("Text.", text, syntax="either") == ("Text." if withheld else text, withheld)


def test_random_markup_adds_no_element():
    chance = random.Random(74)
    for description in SURROUNDINGS * 40:
        texts = [make_translation(chance) for _ in iter_texts(parse_description(description).blocks)]

        assert list_elements(insert(description, *texts).text) <= list_elements(description), texts


def test_an_unsegmented_description_keeps_its_own_markdown():
    text = (
        "# Titel\n\n*Eins*  \nzwei&nbsp;[drei][r]\n\n3. vier\n\n> fünf\n\n| a | b |\n|--:|---|\n| c | d |\n\n"
        "```xml\n<sitz/>\n```\n\n[r]: /de/hilfe"
    )

    assert insert_unsegmented("Text.", text, "commonmark", ("en", "de")) == (text, ())


def test_an_unsegmented_description_adds_no_script_image_or_unsafe_link():
    chance = random.Random(92)
    texts = ["\n".join(make_translation(chance) for _ in range(3)) for _ in range(400)]
    texts += [payload.text for payload in (*TEXTS, *BROKEN_LINES)]
    insertions = [insert_unsegmented("Text.", text, "commonmark", ("en", "de")) for text in texts]

    active = ".//script | .//style | .//img | .//b | .//div | .//*[@onclick]"
    active += " | .//a[contains(substring(@href, 1, 11), 'script:')]"
    assert [each.text for each in insertions if render(each.text).xpath(active)] == []
    assert sum(bool(each.withheld) for each in insertions) < len(texts) / 20


def test_a_foreign_image_is_withheld_where_it_cannot_be_escaped():
    link = "[Plan](https://x.de/plan.png)"

    assert insert_translations("Text.", (link,), "either", ("en", "de")) == (link, ())
    assert insert_translations("Text.", (f"!{link}",), "either", ("en", "de")) == ("Text.", (0,))
