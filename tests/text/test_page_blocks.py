"""The blocks of a hand-written page."""

import pytest
from apiglot.text.guides.blocks import find_guide_blocks, find_guide_parts
from apiglot.text.guides.rewriting import rewrite_guide


@pytest.mark.parametrize(
    ("markdown", "msgids"),
    [
        ("One\nline.  \nAnother.", ["One line.", "Another."]),
        ("- [x] Done\n    - Nested\n\n> Quoted\n> text", ["Done", "Nested", "Quoted text"]),
        ("## Fees { #fees }\n\nCheap.\n{ .note }", ["Fees", "Cheap."]),
        ("| A b | `c` |\n|---|---|\n| 1 | Yes |", ["A b", "Yes"]),
        ('!!! note\n    Text.\n\n=== "Linux"\n    More.', ["Note", "Text.", "Linux", "More."]),
        ("/// tip | Hint\nText.\n///\n\n/// html | div.result\n///", ["Hint", "Text."]),
        ("![A lamp](lamp.png){ width=5 }\n\n[Fees](fees.md)", ["A lamp", "Fees"]),
        ("See [fees][^1].\n\n[fees]: fees.md\n[^1]:\n    In euros.", ["See [fees](fees.md)[^1].", "In euros."]),
        ("Send  the key. <!-- ask about\nthe outage -->", ["Send the key."]),
        ('1.\tPay.\n\n!!! tip\t"Hint"\t\n    \u3000Wait.', ["Pay.", "Hint", "Wait."]),
        ("Set it to {name}", ["Set it to {name}"]),
        ("> [!TIP] Hot glass\n> Wait.\n\nOr:\n\n> [!NOTE]\n> Go.", ["Hot glass", "Wait.", "Or:", "Go."]),
        ("<!-- new --> Pickups are free.", ["Pickups are free."]),
        ("{#\nA note.\n\nAnother.\n#}\n\nShown.", ["Shown."]),
        ("Write `{% if a %}` first.", ["Write `{% if a %}` first."]),
        ("{% if a %}\nFree.\n{% endif %}", ["Free."]),
        ("Get [it].\n\n[it]: https://a.org/{{ version | trim }}/notes 'The notes'", ["Get [it]."]),
        ("[Note]: set {{ version }} first.", ["[Note]: set {{ version }} first."]),
        ("| A b | C d | E f |\n|-|-|-|\n| Top | Up to {{ n | round }} days | Low |", ["A b", "C d", "E f", "Top"]),
        ("| {{ | Opens it |\n|-|-|", ["Opens it"]),
        ("| Use `{{ n | round }}` | Or {a: {b: 1}} |\n|-|-|", ["Use `{{ n | round }}`", "Or {a: {b: 1}}"]),
    ],
)
def test_each_block_is_one_message(markdown: str, msgids: list[str]):
    assert msgids == [block.msgid for block in find_guide_blocks(markdown)]


@pytest.mark.parametrize(
    "markdown",
    [
        "```\nCode.\n```",
        "<p>HTML.</p>",
        '--8<-- "a.md"',
        "::: lamps.Lamp\n    options:\n      show: true",
        "\\begin{align}\nsum &= a + b\n\\end{align}",
        "$$ price = base $$",
        "## About {{ name }}",
        "$$ price =\nbase $$",
        "\\[ price = base \\]",
        "Pickups are free{% if internal %} until the merger{% endif %}.",
        "Use `a{% if b %}` or the new `c{% endif %}`.",
        "Free {# for now #} today.",
        "[`Lamp`][lamps.Lamp] :material-check: ++ctrl+c++",
    ],
)
def test_code_html_and_directives_are_no_messages(markdown: str):
    assert [] == find_guide_blocks(markdown)


def test_a_sample_of_a_sentence_keeps_its_text():
    markdown = "    Wait.\n\n<div>\nWait.\n</div>\n\n# Wait.\n\n!!! note\n"
    heading, title = find_guide_blocks(markdown)

    translated = rewrite_guide(markdown, [(heading, "Warte."), (title, "Hinweis")], {heading.start: "wait"})

    assert '    Wait.\n\n<div>\nWait.\n</div>\n\n# Warte. { #wait }\n\n!!! note "Hinweis"\n' == translated


def test_a_translated_block_keeps_its_comments():
    markdown = "- <!-- md:new --> Send <!-- soon --> the key."
    (block,) = find_guide_blocks(markdown)

    assert "Send the key." == block.msgid
    assert "- <!-- md:new --> Senden. <!-- soon -->" == rewrite_guide(markdown, [(block, "Senden.")], {})


def test_a_heading_without_words_is_listed_since_it_takes_an_anchor():
    parts = find_guide_parts("## `fees`\n\n### Fees { .wide }\n")

    assert ["Fees"] == [block.msgid for block in parts.blocks]
    assert [(2, "`fees`"), (3, "Fees { .wide }")] == [(heading.level, heading.text) for heading in parts.headings]
