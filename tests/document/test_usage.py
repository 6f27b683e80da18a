"""The map from texts and partials to pages, and the pages that a change can affect."""

import pytest
from apiglot import Project
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import Document
from apiglot.document.usage import find_affected_pages, map_usage
from apiglot.i18n.translations import Translations

LAMP, OLD_LAMP, TIMER = (f"reference/lights/{name}.md" for name in ("lamp-v1", "lamp-v1beta1", "sunset-timer-v1"))


@pytest.fixture(scope="module")
def outline(root):
    return Project.from_sources(root / "tests/guest/lights.yaml").outline


def test_text_of_a_partial_belongs_to_the_pages_that_include_it(outline):
    usage = map_usage(outline)

    text = next(key for key in usage.texts if key[1].startswith("The name of the actor"))
    assert {LAMP, OLD_LAMP, TIMER} == usage.partials["fieldManager"]
    assert {"reference/query-parameters.md"} == usage.partials["open/fieldManager"]
    assert {LAMP, OLD_LAMP, TIMER, "reference/query-parameters.md"} == usage.texts[text]


@pytest.mark.parametrize(
    ("english", "expected"),
    [
        ("Minutes after sunset.", {TIMER}),
        ("A Lamp lights one room.", {LAMP, OLD_LAMP, "reference/lights/index.md"}),
        ("Not in this API.", set()),
    ],
)
def test_translation_affects_only_the_pages_that_show_it(outline, english, expected):
    before, after = (
        Document(outline, LocaleTranslations(Translations("uk", built_in=texts), "uk"))
        for texts in ({}, {("", english): "Текст."})
    )

    assert expected == find_affected_pages(before, after, map_usage(outline))
