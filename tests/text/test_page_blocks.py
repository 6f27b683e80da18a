"""The blocks of a hand-written page, and the translations that are written into it."""

import pytest
from apiglot.text.page_blocks import find_page_blocks
from apiglot.text.translated.page_rewriting import prepare_translation, rewrite_page


@pytest.mark.parametrize(
    ("markdown", "msgids"),
    [
        ("One\nline.  \nAnother.", ["One line.", "Another."]),
        ("- [x] Done\n    - Nested\n\n> Quoted\n> text", ["Done", "Nested", "Quoted text"]),
        ("## Fees { #fees }\n\nCheap.\n{ .note }", ["Fees", "Cheap."]),
        ("| A b | `c` |\n|---|---|\n| 1 | Yes |", ["A b", "Yes"]),
        ('!!! note\n    Text.\n\n=== "Linux"\n    More.', ["Note", "Text.", "Linux", "More."]),
        ("/// tip | Hint\nText.\n///\n\n/// html | div.result\n///", ["Hint", "Text."]),
        ("![A lamp](lamp.png){ width=5 }", ["A lamp"]),
        ("See [fees][^1].\n\n[fees]: fees.md\n[^1]:\n    In euros.", ["See [fees](fees.md)[^1].", "In euros."]),
        ('```\nCode.\n```\n\n<p>HTML.</p>\n\n--8<-- "a.md"\n\n::: lamps.Lamp\n\n{% if a %}', []),
        ("## About {{ name }}", []),
    ],
)
def test_blocks(markdown: str, msgids: list[str]) -> None:
    assert [block.msgid for block in find_page_blocks(markdown)] == msgids
    assert rewrite_page(markdown, [], {}) == markdown


def test_a_sample_of_a_sentence_keeps_its_text() -> None:
    markdown = "    Wait.\n\n<div>\nWait.\n</div>\n\n# Wait.\n\n!!! note\n"
    heading, title = find_page_blocks(markdown)
    translated = rewrite_page(markdown, [(heading, "Warte."), (title, "Hinweis")], {heading.start: "wait"})
    assert translated == '    Wait.\n\n<div>\nWait.\n</div>\n\n# Warte. { #wait }\n\n!!! note "Hinweis"\n'


@pytest.mark.parametrize(
    ("msgid", "translation"),
    [
        ("No `<script>`.", "Kein <script>."),
        ("Text.", "[Text](javascript:alert(1))"),
        ("Some **text**.", "**Text**{ onclick=a }"),
        ("Text.", '--8<-- "private.md"'),
        ("Use `name`.", "Nimm `{{ config }}`."),
        ("{% if a %}Yes{% endif %}", "{% if a %}Ja"),
        ('A <b class="x">b</b>.', 'Ein <b class="x" onclick="a">b</b>.'),
    ],
)
def test_a_translation_adds_no_markup(msgid: str, translation: str) -> None:
    assert prepare_translation(translation, msgid, "paragraph") == ""


def test_a_translation_starts_no_block() -> None:
    assert prepare_translation("1. Mai", "May 1", "paragraph") == "1&#46; Mai"
    assert prepare_translation("ja | nein", "yes or no", "cell") == r"ja \| nein"
    assert prepare_translation("`--all` gilt.", "`--all` applies.", "paragraph") == "`--all` gilt."
