"""The texts of a description are replaced in place, and its Markdown keeps its structure."""

import pytest
from apiglot.text.blocks import iter_texts
from apiglot.text.description import parse_description
from apiglot.text.translated.replacing import replace_texts


def list_texts(description: str) -> list[str]:
    return list(iter_texts(parse_description(description).blocks))


@pytest.mark.parametrize(
    ("description", "expected"),
    [
        ("One\nline.\n\nTwo.\n", "ONE LINE.\n\nTWO.\n"),
        ("Steps:\n\n1. first\n   * inner\n2. second", "STEPS:\n\n1. FIRST\n   * INNER\n2. SECOND"),
        ("```\nsize\n```\n\nsize", "```\nsize\n```\n\nSIZE"),
        ("| `a` | a |\n|:--|--:|\n| 1 | x \\| y |", "| `a` | A |\n|:--|--:|\n| 1 | X \\| Y |"),
        ("> wrapped\n> quote\n>\n> more", "> WRAPPED QUOTE\n>\n> MORE"),
        ("## Title\ntext\n\n---\n\nend", "## TITLE\nTEXT\n\n---\n\nEND"),
        ("<p>one</p><ul><li>two</li></ul>", "<p>ONE</p><ul><li>TWO</li></ul>"),
        ("<N>\n  some\n  text\n</N>", "<N>\n  SOME TEXT\n</N>"),
        (":::\ntext\n:::", ":::\nTEXT\n:::"),
        ("Values: - All: every stage - None: no stage", "VALUES: - ALL: EVERY STAGE - NONE: NO STAGE"),
        ("See [it][1].\n\n[1]: https://x.org", "SEE [IT](HTTPS://X.ORG).\n\n"),
        ("Signs:\n- > 0 is more\n- less", "SIGNS:\n- > 0 IS MORE\n- LESS"),
    ],
)
def test_markup_stays(description: str, expected: str) -> None:
    assert replace_texts(description, [text.upper() for text in list_texts(description)]) == expected
    assert replace_texts(description, list_texts(description)) == description


def test_an_untranslated_text_keeps_its_line_breaks() -> None:
    assert replace_texts("One\nline.\n\nTwo.", ["One line.", "Два."]) == "One\nline.\n\nДва."


def test_a_translation_cannot_break_a_heading_or_a_table() -> None:
    description = "## Title\n\n| a |\n|---|\n| b |"
    assert replace_texts(description, ["Назва", "x|y", "один\nдва"]) == "## Назва\n\n| x\\|y |\n|---|\n| один два |"
