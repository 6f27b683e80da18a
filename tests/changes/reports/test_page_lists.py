"""A long list in a report keeps what needs a look in view, and folds the rest."""

import pytest
from apiglot.changes.pages import PageDiff, PageProblem, TranslationChange, Wording
from apiglot.changes.reports.content import Report
from apiglot.changes.reports.markdown import render_markdown
from apiglot.changes.reports.text import render_text
from apiglot.diagnostics.finding import create_finding


def create_report(**content):
    return Report(base="main", revision="model", pages=PageDiff(locales=("en", "uk"), **content))


def approve(english, **facts):
    texts = {"english": english, "draft": "Так.", "before": None, "after": Wording(text="Так.", origin="project")}
    return TranslationChange(locale="uk", state="added", causes=("translation",), **texts, **facts)


@pytest.mark.parametrize(
    ("count", "level", "is_folded"), [(5, "note", False), (6, "note", True), (6, "warning", False)]
)
def test_many_notes_about_stale_pages_are_folded_but_no_other_problem(count, level, is_folded):
    stale = [PageProblem(rule="page-edited", path=f"{n}.md", locales=("uk",), level=level) for n in range(count)]
    removed = PageProblem(rule="url-removed", path="lamp/", locales=("uk",), level="note")

    folds = render_markdown(create_report(problems=(*stale, removed))).split("<details")

    assert [fold.startswith(" open") for fold in folds if "(`url-removed`" in fold] == [True]
    assert [fold.startswith(" open") for fold in folds if "(`page-edited`" in fold] == [not is_folded]


def test_no_unrevised_translation_is_only_counted():
    routine = [approve(f"Routine {n}.") for n in range(12)]
    unrevised = [approve(f"Lamp {n} is on", previous_english=f"Lamp {n} is off", is_unrevised=True) for n in range(12)]
    report = create_report(translations=(*routine, *unrevised))

    text = "".join(part.text for line in render_text(report) for part in line)

    assert text.count("[-off-]") == render_markdown(report).count("<del>off</del>") == 12
    assert text.count("translation not edited") == 12
    assert "and 12 more" in text


def test_unrevised_translations_do_not_push_one_with_a_warning_out_of_sight():
    unrevised = [approve(f"Color {n}", previous_english=f"Colour {n}", is_unrevised=True) for n in range(10)]
    warned = approve("It never leaves.", findings=(create_finding("negation-missing", "uk.po", "Negate it."),))
    report = create_report(translations=(*unrevised, warned))

    text = "".join(part.text for line in render_text(report) for part in line)
    (fold,) = (fold for fold in render_markdown(report).split("<details") if "negation-missing" in fold)

    assert "negation-missing" in text
    assert fold.startswith(" open")
