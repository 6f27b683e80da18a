"""A translated passage matches as CRD generators rewrite it, and never when the meaning could differ."""

import pytest
from apiglot.i18n.built_in.passage_files import PassageFolder, split_passage
from apiglot.i18n.built_in.passages import find_translation
from apiglot.i18n.po.entries import PoEntry

from tools.built_in import store_entries

DELAY = 'The lamp waits 30 seconds. It must not be "Dimmed". Defaults to false.'
DELAY_UK = 'Лампа чекає 30 секунд. Вона не повинна бути "Dimmed". Стандартно — false.'
MORE = "More info: https://example.com/lamps"
MORE_UK = "Докладніше: https://example.com/lamps"


def store(folder, group, texts):
    entries = [PoEntry(msgid=english, msgstr=text, references=(group, "Lamp/delay")) for english, text in texts.items()]
    store_entries(folder, entries)


@pytest.fixture
def folder(tmp_path):
    store(tmp_path, "light", {DELAY: DELAY_UK, MORE: MORE_UK})
    store(tmp_path, "heat", {"The kettle boils.": "Чайник кипить."})
    return tmp_path


def translate(folder, english):
    return find_translation(english, PassageFolder(folder).find)


@pytest.mark.parametrize(
    ("english", "expected"),
    [
        (DELAY, DELAY_UK),
        (DELAY.replace(" ", "\n  "), DELAY_UK),
        (DELAY.removesuffix("."), DELAY_UK),
        (DELAY.replace("The lamp", "the Lamp"), DELAY_UK),
        (DELAY.replace("The", "`the`").replace("false.", "false;"), DELAY_UK),
        (DELAY.replace("false", "False"), DELAY_UK.replace("false", "False")),
        ("the lamp waits 30 seconds", "Лампа чекає 30 секунд."),
        ("The lamp waits 30 seconds.", "Лампа чекає 30 секунд."),
        (DELAY.removesuffix(" Defaults to false."), DELAY_UK.removesuffix(" Стандартно — false.")),
        (f"{DELAY} {MORE}", f"{DELAY_UK} {MORE_UK}"),
        (f"{MORE} The kettle boils. The lamp waits 30 seconds.", f"{MORE_UK} Чайник кипить. Лампа чекає 30 секунд."),
    ],
)
def test_matches_wrapped_trimmed_and_joined_text(folder, english, expected):
    assert translate(folder, english) == expected


@pytest.mark.parametrize(
    "english",
    [
        DELAY.replace("30", "60"),
        DELAY.replace("must not", "must"),
        DELAY.replace("Dimmed", "dimmed"),
        DELAY.replace("false", "true"),
        DELAY.replace("false.", "false?"),
        f"{DELAY} Ignored on Sundays.",
        f"Deprecated. {DELAY}",
        "The lamp waits 30",
        'It must not be "Dimmed".',
        "The lamp waits 30 seconds. Defaults to false.",
        "The lamp waits 30 seconds. The kettle boils.",
    ],
)
def test_does_not_match_text_that_says_something_else(folder, english):
    assert translate(folder, english) == ""


@pytest.mark.parametrize(
    "translation",
    [
        "Лампа чекає 30 секунд, а maxDelay її обмежує.",
        "Затримку обмежує поле maxDelay. Лампа чекає 30 секунд.",
    ],
)
def test_sentences_that_do_not_correspond_are_stored_in_one_piece(translation):
    passage = split_passage("The lamp waits 30 seconds. The limit is maxDelay.", translation)

    assert list(passage.values()) == [translation]


def test_parses_only_the_groups_that_are_needed(folder):
    passages = PassageFolder(folder)
    others = [file for file in folder.iterdir() if file.stem != "heat"]
    for file in others:
        file.unlink()

    assert others
    assert find_translation("An unknown text.", passages.find) == ""
    assert find_translation("The kettle boils.", passages.find) == "Чайник кипить."


def test_a_whole_passage_wins_over_the_start_of_a_longer_one(folder):
    store(folder, "timing", {"The lamp waits 30 seconds.": "Затримка лампи — 30 секунд."})

    assert translate(folder, "The lamp waits 30 seconds.") == "Затримка лампи — 30 секунд."


def test_a_correction_replaces_the_stored_translation(folder):
    store(folder, "other", {"The kettle boils.": "Чайник закипає."})

    assert translate(folder, "The kettle boils.") == "Чайник закипає."
    assert sorted(file.stem for file in folder.iterdir()) == ["heat", "light"]


def test_the_english_is_not_stored(folder):
    assert "waits" not in (folder / "light.yaml").read_text(encoding="utf-8")


def test_a_name_is_spelled_as_in_the_new_english(folder):
    store(folder, "rules", {"APIGroups lists the APIGroups of a rule.": "APIGroups — це список APIGroups правила."})

    assert translate(folder, "apiGroups lists the APIGroups of a rule.") == "apiGroups — це список APIGroups правила."


def test_texts_that_differ_in_the_case_of_a_value_each_keep_their_translation(folder):
    store(folder, "light", {'Use "Off".': 'Вкажіть "Off".', 'Use "off".': 'Задайте "off".'})

    assert [translate(folder, f'Use "{value}".') for value in ("Off", "off", "OFF")] == [
        'Вкажіть "Off".',
        'Задайте "off".',
        "",
    ]


def test_a_long_passage_in_one_piece_is_found(folder):
    english = "The Lamp Is Lit. " + "And It Is Very Bright And " * 20 + "Hot."
    store(folder, "light", {english: "Лампа яскрава й гаряча."})

    assert translate(folder, english) == "Лампа яскрава й гаряча."
