"""What a change of the API costs each translation."""

from apiglot.changes.reports.content import Cost, MessageImpact, TranslationImpact
from apiglot.commands.comparing.impacts import find_translation_impacts

from tests.i18n.builders import LAYOUT, message, started, translated

BASE = (
    message("Kept.", "x.A:1"),
    message("Two words", "x.B:1"),
    message("Changes of substance.", "x.C:1"),
    message("Gone.", "x.D:1"),
)


def test_a_change_is_counted_by_what_it_does_to_the_translations():
    catalogs = translated(started(*BASE), {item.msgid: "Х" for item in BASE}).catalogs
    revision = (
        BASE[0],
        message("two words.", "x.B:1"),
        message("Changes of great substance.", "x.C:1"),
        message("All new here.", "x.E:1", domain="apps"),
    )

    found = tuple(find_translation_impacts(BASE, revision, catalogs, LAYOUT))

    nothing = Cost(messages=0, words=0)
    assert (
        TranslationImpact(
            locale="uk",
            domain="apps",
            fuzzy=nothing,
            new=Cost(messages=1, words=3),
            gone=nothing,
            kept=nothing,
            messages=(),
        ),
        TranslationImpact(
            locale="uk",
            domain="storage",
            fuzzy=Cost(messages=1, words=4),
            new=nothing,
            gone=Cost(messages=1, words=1),
            kept=Cost(messages=1, words=2),
            messages=(
                MessageImpact(
                    state="fuzzy",
                    msgid="Changes of great substance.",
                    previous="Changes of substance.",
                    reference=revision[2].comment.partition("\n")[0],
                ),
            ),
        ),
    ) == found


def test_the_same_api_costs_nothing():
    assert () == tuple(find_translation_impacts(BASE, BASE, started(*BASE).catalogs, LAYOUT))
