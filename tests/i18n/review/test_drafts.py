"""Drafts from any tool are checked, counted, accepted in bulk, and published only on request."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.merging.proposals import PROPOSED
from apiglot.i18n.merging.provenance import mark_outdated, record_model_written
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.review.drafts import accept_drafts
from msgspec.structs import replace

from tests.i18n.projects import (
    DESCRIPTIONS,
    configure,
    edit_entry,
    read_entries,
    read_stats,
    render_page,
    run,
    write_crd,
)

COLOUR, DELAY, WATTS = DESCRIPTIONS.values()
CHANGED = "The tint of the glass."


def change_colour(project, text):
    run(project, "import", write_crd(project, {**DESCRIPTIONS, "colour": text}))
    run(project, "update")


@pytest.fixture
def drafted(lamps):
    """A good draft, a draft with a wrong number, and an outdated translation that lost its `#| msgid`."""
    edit_entry(lamps, "uk", WATTS, msgstr="Потужність лампочки.", flags=("fuzzy",))
    edit_entry(lamps, "uk", DELAY, msgstr="Вузол чекає 60 секунд.", flags=("fuzzy",))
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір лампочки.")
    change_colour(lamps, CHANGED)
    edit_entry(lamps, "uk", CHANGED, previous="")
    return lamps


def test_drafts_are_checked_and_counted_but_not_published(drafted):
    total = read_stats(drafted, "uk")["total"]

    assert (total["fuzzy"], total["drafts"], total["draft_words"]) == (3, 2, 10)
    assert "Вузол чекає" in run(drafted, "check", "--only", "catalogs")
    assert "Потужність" not in render_page(drafted, "uk")


def test_only_current_drafts_without_errors_are_published(drafted):
    configure(drafted, translations={"publish_drafts": True})

    page = render_page(drafted, "uk")

    assert [text in page for text in ("Потужність лампочки.", WATTS, "60 секунд", "Колір")] == [
        True,
        True,
        False,
        False,
    ]
    assert "fuzzy-published" not in run(drafted, "check", "--only", "catalogs", "--format", "json", code=1)


@pytest.mark.parametrize("selector", ["light", "uk", "*", "locales/uk/LC_MESSAGES/light.po"])
def test_accept_says_what_it_skipped_and_why(drafted, selector):
    output = run(drafted, "update", "--accept", selector)

    entries = read_entries(drafted, "uk")
    assert [entries[text].state for text in (WATTS, DELAY, CHANGED)] == ["translated", "draft", "outdated"]
    assert "uk: skipped 1 in light.po: failed the check number-different" in output
    assert "uk: skipped 1 in light.po: translated from a different source text" in output


def test_accept_lists_a_draft_with_a_content_warning_and_takes_it_only_on_request(drafted):
    edit_entry(drafted, "uk", WATTS, msgstr="Не потужність лампочки.")

    assert f"light.po: “{WATTS}”: negation-added: " in run(drafted, "update", "--accept", "uk")
    assert read_entries(drafted, "uk")[WATTS].state == "draft"

    run(drafted, "update", "--accept", "uk", "--doubtful")

    entries = read_entries(drafted, "uk")
    assert [entries[text].state for text in (WATTS, DELAY, CHANGED)] == ["translated", "draft", "outdated"]


@pytest.mark.parametrize("flags", [(), ("fuzzy",)])
def test_a_content_warning_unpublishes_nothing(lamps, flags):
    configure(lamps, translations={"publish_drafts": True})
    edit_entry(lamps, "uk", DELAY, msgstr="Вузол чекає 30 хвилин.", flags=flags)

    assert "Вузол чекає 30 хвилин." in render_page(lamps, "uk")
    assert "warning unit-different" in run(lamps, "check", "--only", "catalogs")


def test_the_checks_know_the_enum_of_a_field(lamps):
    crd = write_crd(lamps, {"colour": "In Amber mode it glows."})
    crd.write_text(crd.read_text().replace("type: string", "type: string\n                enum: [Amber, Red]"))
    run(lamps, "import", crd)
    run(lamps, "update")
    edit_entry(lamps, "uk", "In Amber mode it glows.", msgstr="У бурштиновому режимі вона світиться.", flags=())

    assert "the value Amber is missing or translated" in run(lamps, "check", "--only", "catalogs")


def test_accepting_an_unknown_name_is_an_error(lamps):
    assert "Did you mean 'light'?" in run(lamps, "update", "--accept", "ligth", code=3)


def test_a_proposal_of_unknown_english_is_accepted_only_on_request(lamps):
    edit_entry(lamps, "uk", WATTS, msgstr="Потужність лампочки.", flags=("fuzzy",), notes=PROPOSED)
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір.", flags=("fuzzy",), notes=f"{PROPOSED}\nDoubtful: too short")

    assert "the source text is unknown" in run(lamps, "update", "--accept", "*")
    assert "1 message accepted" in run(lamps, "update", "--accept", "*", "--unverified")
    assert read_entries(lamps, "uk")[COLOUR].state == "doubtful"


@pytest.mark.parametrize("detour", [[CHANGED], [CHANGED, ""], [""]])
def test_a_draft_whose_english_returns_is_still_a_draft(lamps, detour):
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір лампочки.", flags=("fuzzy",))

    for text in (*detour, COLOUR):
        change_colour(lamps, text)

    assert read_entries(lamps, "uk")[COLOUR].state == "draft"


@pytest.mark.parametrize(("flags", "state"), [((), "translated"), (("fuzzy",), "outdated")])
def test_accepting_a_corrected_sentence_keeps_its_reviewed_translations(lamps, flags, state):
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір лампочки.")
    edit_entry(lamps, "pt-BR", COLOUR, msgstr="A cor da lâmpada.", flags=flags)
    run(lamps, "import", write_crd(lamps, {**DESCRIPTIONS, "colour": CHANGED}))

    output = run(lamps, "update", "--accept", CHANGED)

    assert "warning" not in output
    assert "Колір лампочки." in render_page(lamps, "uk")
    assert read_entries(lamps, "pt-BR")[CHANGED].state == state


def test_words_of_several_outdated_messages_keep_none(lamps):
    edit_entry(lamps, "uk", COLOUR, msgstr="Колір лампочки.")
    edit_entry(lamps, "uk", WATTS, msgstr="Потужність лампочки.")
    run(lamps, "import", write_crd(lamps, {**DESCRIPTIONS, "colour": CHANGED, "watts": "The heat of the glass."}))

    assert "uk: skipped 2" in run(lamps, "update", "--accept", "of the glass")


@pytest.mark.parametrize("by_model", [False, True])
def test_keeping_a_translation_after_a_corrected_typo_is_not_a_review(by_model):
    old = PoEntry(msgid="The dor.", msgstr="Die Tür.")
    outdated = replace(mark_outdated(record_model_written(old) if by_model else old), msgid="The door.")
    catalog = Catalog(domain="house", locale="de", entries=(outdated,))

    (accepted,), _ = accept_drafts(
        [catalog],
        lambda *_: True,
        {"de": CheckContext(locale="de")},
        still_valid={("de", outdated.key): outdated.as_reviewed()},
    )

    assert [(entry.translated, entry.is_published) for entry in accepted.entries] == [(not by_model, True)]
