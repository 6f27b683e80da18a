"""A translation follows the addresses of its source text."""

import pytest
from apiglot.i18n.merging.cosmetic import carry_translation


@pytest.mark.parametrize(
    ("old", "new", "translation", "expected"),
    [
        ("See https://a.io/x.", "See https://a.io/y.", "https://a.io/x를 본다.", "https://a.io/y를 본다."),
        ("[A](/a) or [B](/b)", "[A](/b) or [B](/a)", "[B](/b) oder [A](/a)", "[B](/a) oder [A](/b)"),
        ("[A](/a), [B](/ab)", "[A](/c), [B](/ab)", "[A](/a) [B](/ab)", "[A](/c) [B](/ab)"),
        ('See <a href="/a">it</a>', 'See <a href="/b">it</a>.', '<a href="/a">Hier</a>', '<a href="/b">Hier</a>'),
        ("![Map](a.png)", "![Map](b.png)", "![Karte](de.png)", "![Karte](de.png)"),
        ("Defaults to `https://a.io`.", "Defaults to `https://b.io`.", "Standard: `https://a.io`.", None),
        ("Default: https://a.io.", "Default: https://b.io.", "Standard: `https://a.io`.", "Standard: `https://b.io`."),
        ("Use https://a.io, not `https://a.io`", "Use https://b.io, not `https://a.io`", "`https://a.io`", None),
        ("See [A](/a).", "See [B](/b).", "Siehe [A](/a).", None),
        ("[A](/a) or [B](/a)", "[A](/a) or [B](/b)", "[B](/a) oder [A](/a)", None),
    ],
    ids=["bare", "swapped", "prefix", "HTML", "own", "a value", "quoted", "also a value", "other words", "ambiguous"],
)
def test_only_the_changed_address_is_replaced(old, new, translation, expected):
    assert carry_translation(translation, old, new) == expected
