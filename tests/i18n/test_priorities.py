"""`stats` orders the work by what readers see."""

from tests.i18n.projects import DESCRIPTIONS, edit_entry, read_stats, run


def test_a_new_language_starts_with_a_small_part_of_the_words(lamps):
    stats = read_stats(lamps, "pt-BR")
    words = {step["name"]: step["words"] for step in stats["steps"]}

    assert list(words) == ["labels", "summaries", "fields", "theme", "operations", "unused"]
    assert sum(words.values()) - words["unused"] == stats["total"]["words"]
    assert words["labels"] + words["summaries"] < stats["total"]["words"] / 4


def test_next_gives_the_lines_of_the_remaining_messages(lamps):
    edit_entry(lamps, "uk", DESCRIPTIONS["colour"], msgstr="Колір лампочки.")

    rows = [line.split(":") for line in run(lamps, "stats", "--locale", "uk", "--next", "2").splitlines()]

    lines = [(lamps / file).read_text(encoding="utf-8").split("\n")[int(line) - 1] for file, line, _ in rows]
    assert lines == ['msgid "Light"', f'msgid "{DESCRIPTIONS["delay"]}"']
