"""One extra or missing paragraph costs one paragraph, in a description of any length."""

from random import Random

import pytest
from apiglot.harvest.alignment import align
from apiglot.harvest.blocks import (
    PARAGRAPH,
    Block,
)

EXTRA = Block(PARAGRAPH, "Fragen beantwortet die Werkstatt.")


def write_steps(count):
    english = [Block(PARAGRAPH, f"Step {number} heats the kiln a little more.") for number in range(count)]
    return english, [Block(PARAGRAPH, f"Schritt {number} heizt den Ofen etwas weiter auf.") for number in range(count)]


def write_prose(count, chance):
    """Return paragraphs that have nothing but their lengths in common."""
    shapes = [[chance.randint(2, 14) for _ in range(chance.randint(1, 3))] for _ in range(count)]

    def write(first, word):
        return [Block(PARAGRAPH, " ".join(f"{first}{f' {word}' * size}." for size in shape)) for shape in shapes]

    return write("The", "kiln"), write("Der", "Ofens")


def list_taken(english, translated):
    return [each.text if not each.doubt else "" for each in align(english, translated)]


@pytest.mark.parametrize("count", [4, 12, 70, 400])
@pytest.mark.parametrize("share", [0, 0.5, 1])
def test_an_extra_paragraph_costs_at_most_one(count, share):
    english, translated = write_steps(count)
    position = int(count * share)

    taken = list_taken(english, [*translated[:position], EXTRA, *translated[position:]])

    assert [text for text, block in zip(taken, translated, strict=True) if text != block.text] in ([], [""])


@pytest.mark.parametrize("count", [6, 70])
def test_a_missing_paragraph_costs_only_itself(count):
    english, translated = write_steps(count)
    expected = [block.text for block in translated]
    expected[2] = ""

    assert list_taken(english, translated[:2] + translated[3:]) == expected


def test_an_extra_and_a_missing_paragraph_shift_nothing():
    english, translated = write_steps(70)
    shifted = [EXTRA, *translated[:-1]]

    assert list_taken(english, shifted) == [*(block.text for block in translated[:-1]), ""]


def test_a_paragraph_that_was_split_is_joined_again():
    english, translated = write_steps(70)
    english[30] = Block(PARAGRAPH, "Open the vent of the kiln slowly. Then wait until the glaze has melted.")
    halves = ["Öffnen Sie langsam die Klappe des Ofens.", "Warten Sie dann, bis die Glasur geschmolzen ist."]
    translated[30:31] = [Block(PARAGRAPH, half) for half in halves]

    assert list_taken(english, translated)[30] == " ".join(halves)


@pytest.mark.parametrize("seed", range(5))
def test_paragraphs_without_names_never_get_a_neighbours_translation(seed):
    chance = Random(seed)
    english, translated = write_prose(60, chance)
    position = chance.randrange(61)

    taken = list_taken(english, [*translated[:position], EXTRA, *translated[position:]])

    assert all(text in ("", block.text) for text, block in zip(taken, translated, strict=True))
    assert taken.count("") <= 2


def test_paragraphs_that_look_alike_are_doubtful_instead_of_guessed():
    english = [Block(PARAGRAPH, "The kiln gets a little hotter.")] * 70

    assert not any(list_taken(english, [EXTRA] * 71))


GUIDE = {
    "Every request needs a token.": "Jede Anfrage braucht ein Token.",
    "Keep it secret. Anyone who has it can act as you.": "Halten Sie es geheim. Wer es hat, kann für Sie handeln.",
    "Lists are returned in pages.": "Listen werden seitenweise geliefert.",
    "Dates are given in the time zone of the shop.": "Datumsangaben gelten in der Zeitzone des Ladens.",
    "Errors have a code. It never changes, so test for that.": (
        "Fehler haben einen Code. Er ändert sich nie, prüfen Sie ihn."
    ),
    "If you need more, write to our support team and describe your use case.": (
        "Wenn Sie mehr brauchen, schreiben Sie unserem Support und beschreiben Sie Ihren Anwendungsfall."
    ),
    "Deleted items cannot be restored.": "Gelöschte Einträge lassen sich nicht wiederherstellen.",
    "Thank you for reading.": "Danke fürs Lesen.",
}


@pytest.mark.parametrize("side", ["source", "translation"])
@pytest.mark.parametrize("position", range(len(GUIDE)))
def test_a_paragraph_that_one_side_lacks_gives_no_other_a_wrong_text(side, position):
    english, translated = ([Block(PARAGRAPH, text) for text in texts] for texts in (GUIDE, GUIDE.values()))
    del (english if side == "source" else translated)[position]

    taken = list_taken(english, translated)

    assert [text for text, block in zip(taken, english, strict=True) if text not in ("", GUIDE[block.text])] == []
    assert any(taken)


@pytest.mark.parametrize("position", range(len(GUIDE) - 1))
def test_paragraphs_that_the_translation_merged_are_divided_again(position):
    texts = list(GUIDE.values())
    texts[position : position + 2] = [" ".join(texts[position : position + 2])]

    taken = list_taken([Block(PARAGRAPH, text) for text in GUIDE], [Block(PARAGRAPH, text) for text in texts])

    assert taken == list(GUIDE.values())


@pytest.mark.parametrize("missing", range(2, 6))
def test_a_missing_and_an_extra_paragraph_give_no_other_a_wrong_text(missing):
    english, translated = write_steps(6)
    del translated[missing]

    taken = list_taken(english, [EXTRA, *translated])

    assert all(text in ("", block.text) for text, block in zip(taken, write_steps(6)[1], strict=True))
