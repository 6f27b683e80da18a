"""The lists of translations in the pull request comment."""

from apiglot.changes.pages import PageDiff, TranslationChange, Wording
from apiglot.changes.reports.pages import list_page_details
from apiglot.diagnostics.finding import create_finding
from msgspec.structs import replace

OLD, NEW = (Wording(text=text, origin="project") for text in ("Двері.", "Брама."))
COMMON = {"locale": "uk", "english": "A gate.", "after": NEW, "causes": ("translation",)}
CORRECTED = TranslationChange(state="changed", before=OLD, **COMMON)
ADDED = TranslationChange(state="added", before=None, **COMMON)


def add_with_findings(*advice):
    findings = tuple(create_finding("language-wrong", "gates.po", text) for text in advice)
    return TranslationChange(state="added", before=None, findings=findings, **COMMON)


def list_translations(*changes):
    return list_page_details(PageDiff(translations=changes))[:2]


def test_the_title_counts_the_entries_that_it_shows():
    first, more = list_translations(*[CORRECTED] * 12, *[ADDED] * 20)

    assert ("Translations: 10 of 32", "More translations: 2") == (first.title, more.title)
    assert 10 == sum("**corrected**" in line for line in first.lines)


def test_every_translation_with_a_finding_is_listed_and_the_first_are_open():
    first, more = list_translations(*[ADDED] * 20, *[add_with_findings("Korean")] * 12)

    assert first.is_open
    assert [10, 2] == [sum("language-wrong" in line for line in fold.lines) for fold in (first, more)]


def test_advice_stays_text_and_cannot_fill_the_comment():
    first, _ = list_translations(add_with_findings("<img src=x> @team\n::error::", *[f"{n}" * 9000 for n in range(99)]))

    [line] = first.lines
    assert "`language-wrong: <img src=x> @team" in line
    assert "\n" not in line
    assert len(line) < 5000
    assert "and 90 more" in line


def test_warnings_do_not_displace_an_error_or_a_lost_translation():
    lost = replace(CORRECTED, state="lost", after=None)
    wrong = replace(ADDED, findings=(create_finding("number-different", "gates.po", "9 became 5"),))

    first, _ = list_translations(*[add_with_findings("Korean")] * 12, lost, wrong)

    assert "**error**" in first.lines[0]
    assert "**lost**" in first.lines[1]
