"""Links follow their headings into another language, in the style of their renderer."""

import pytest
from apiglot.text.translated.heading_links import HeadingCounterparts

HEADINGS = [("# Rate limits", "# Ліміти запитів"), ("## Bursts", "## Größe (Spitzen)"), ("# OAuth", "# OAuth")]


@pytest.mark.parametrize(
    ("english", "translated"),
    [
        ("[a](#section/Rate-limits)", "[a](#section/Limiti-zapitiv)"),
        ("[a](#section/Rate-limits/Bursts)", "[a](#section/Limiti-zapitiv/Grosse-%28Spitzen%29)"),
        ('<a href="#description/rate-limits">', '<a href="#description/ліміти-запитів">'),
        ("[a]: #rate-limits", "[a]: #ліміти-запитів"),
        ("[a](#tag/Kilns/Rate-limits)", "[a](#tag/Kilns/速率限制)"),
    ],
)
def test_a_link_gets_the_address_of_the_translated_heading_and_back(english, translated):
    forward, back = HeadingCounterparts(), HeadingCounterparts()
    for pairs, tag in ((HEADINGS, ""), ([("# Rate limits", "# 速率限制")], "Kilns")):
        forward.add(pairs, (tag, tag))
        back.add([(new, old) for old, new in pairs], (tag, tag))

    assert forward.translate(english) == translated
    assert back.restore(translated, english) == english


@pytest.mark.parametrize(
    "text",
    ["[a](#section/oauth)", "[a](#tag/Rate-limits)", "`[a](#rate-limits)`", "[a](https://a.example/#rate-limits)"],
)
def test_other_links_stay(text):
    links = HeadingCounterparts()
    links.add(HEADINGS)

    assert links.translate(text) == text
