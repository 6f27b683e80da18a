"""A checksum proves which original a file translates, but not that its items are in the original's order."""

import pytest
from apiglot.harvest.guides.differences import describe_mismatch, has_displaced_blocks
from apiglot.harvest.guides.order import find_unproven_blocks

from tests.harvest.own_pages import split

WORDS = {
    "Water": "Вода", "Cloth": "Тканина", "Alcohol": "Спирт", "Tool": "Засіб", "Use": "Дія", "Wipe": "Витріть",
    "Rinse": "Змийте", "Dry": "Висушіть", "Other": "Інше",
}  # fmt: skip


def list_held(page):
    translated = page
    for word, translation in WORDS.items():
        translated = translated.replace(word, translation)
    original, translation = split(page), split(translated)
    assert not describe_mismatch(original, translation)
    assert not has_displaced_blocks(original, translation)
    return " ".join(original.blocks[index].wording for index in sorted(find_unproven_blocks(original, translation)))


@pytest.mark.parametrize(
    ("page", "held"),
    [
        ("# Tool\n\n- Water\n- Cloth\n\nWipe.\n", "Water Cloth"),
        ("- Water\n\n- Cloth\n\n- Other\n", "Water Cloth Other"),
        ("> - Water\n>\n> * Cloth\n", "Water Cloth"),
        ("- [ ] Water\n- [ ] Cloth\n", "Water Cloth"),
        ("- Water\n- 42\n- [Other](other.md)\n- Cloth\n", "Water Cloth"),
        ("- Water\n{% if beta %}\n- Cloth\n{% endif %}\n", "Water Cloth"),
        ("- [Water](tools.md)\n- [Cloth](tools.md)\n", "Water Cloth"),
        ("1. Wipe.\n    - Water\n    - Cloth\n2. Dry.\n", "Water Cloth"),
        ("- Water\n    - Rinse.\n- Cloth\n    - Wipe.\n", "Water Rinse. Cloth Wipe."),
        ("| Tool | Use |\n|-|-|\n| Water | Rinse. |\n| Cloth | Wipe. |\n", "Water Rinse. Cloth Wipe."),
        ("Tool | 1\n-|-\nWater | 5\n7 | 6\nCloth | 5\n", "Water Cloth"),
        ("Water\n:   Rinse.\n\nCloth\n:   Wipe.\n", "Water Rinse. Cloth Wipe."),
        ("- Dry.\n- Rinse.\n- Wipe.\n", "Dry. Rinse. Wipe."),
        ("Tool\n===\n\n## Alcohol\n\nCloth\n---\n\n## Water\n", "Alcohol Cloth Water"),
        ("- Water\n- Linux Tool\n- Cloth\n", "Water Cloth"),
    ],
)
def test_siblings_that_people_sort_are_held_without_proof(page, held):
    assert list_held(page) == held


@pytest.mark.parametrize(
    "page",
    [
        "- Wipe.\n- Rinse.\n- Dry.\n",
        "1. Water\n2. Cloth\n",
        "1. Water\n1. Cloth\n",
        "Dry.\n\nRinse.\n\nWipe.\n",
        "## Water\n\n## Cloth\n\n## Alcohol\n",
        "- Water 5\n- Cloth `rag`\n- Linux Tool\n- Other\n",
        "- [Water](water.md)\n- [Cloth](cloth.md)\n",
        "| Tool | Use |\n|-|-|\n| Water | 1 |\n| Cloth | 2 |\n",
        "| Tool |\n|-|\n| Water |\n\n| Use |\n|-|\n| Wipe |\n",
        "- Water\n\nWipe.\n\n- Cloth\n",
    ],
)
def test_sentences_steps_and_siblings_with_proof_pass(page):
    assert list_held(page) == ""
