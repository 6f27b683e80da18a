"""The reason for which a page refuses a translation. site/locale/test_translated_markup.py has the pages."""

import pytest
from apiglot.text.guides.markup import find_markup_difference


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
        ("Text.", "<\x02script>a()<\x03/script>", "has “<script>”"),
        ("Text.", "[Text]\x02(javascript:a)", "has “[Text](javascript:a)”"),
        ("Text.", "\x02 ", "has no visible text"),
        ("[% if a %]Free.[% endif %]", "Gratis.", "does not have “[% if a %]”, “[% endif %]”"),
        ("<% if a %>Free.<% endif %>", "<% endif %>Gratis.<% if a %>", "does not have"),
    ],
)
def test_other_markup_is_refused(msgid: str, translation: str, difference: str):
    assert find_markup_difference(translation, msgid).startswith(difference)
