"""What the page diff decides, for models and settings in memory. No command runs, and there is no repository."""

import pytest
from apiglot.changes.reports.page_summary import format_page_summary
from apiglot.commands.comparing.pages.compare import compare_pages
from apiglot.commands.comparing.sides.loading import Inputs, Side
from apiglot.commands.comparing.sides.trees import Tree
from apiglot.config import parse_config
from apiglot.i18n.built_in.descriptions import match_built_in
from apiglot.i18n.catalogs.folder import Catalogs, Layout
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.po.entries import PoEntry
from apiglot.i18n.po.files import format_po
from msgspec.structs import replace

from tests.changes.builders import api, definition, field, resource
from tests.support.small_sources import write

SIZE, UKRAINIAN = "The size in metres.", "Розмір у метрах."
TRANSLATED = PoEntry(msgid=SIZE, msgstr=UKRAINIAN)
REWORDED = "The size in feet."


@pytest.fixture
def side(tmp_path_factory):
    """Build a side from a kind with one described field, and the entries of its Ukrainian catalog."""

    def build(*entries, size=SIZE, settings="", locales="en, uk"):
        config = parse_config(f"locales: [{locales}]\n{settings}", where="apiglot.yml")
        catalog = Layout(locales=("uk",)).po("uk", "example", entries)
        # The diff skips a locale whose files are equal.
        root = tmp_path_factory.mktemp("side")
        write(root, {catalog.where: format_po(catalog)})
        return Side(
            name=root.name,
            api=api(resource(definition(field(description=size)))),
            catalogs=Catalogs(catalogs=(catalog,)),
            inputs=Inputs(tree=Tree(root), root=root, config=config),
        )

    return build


def compare(base, revision):
    diff, notices, _ = compare_pages(base, revision, None)
    assert not notices
    return diff


def join(runs):
    return "".join(run.text for run in runs)


def list_pages(diff):
    return {(page.locale, page.state, *page.causes) for page in diff.pages}


def test_equal_sides_have_no_changes(side):
    diff = compare(side(TRANSLATED), side(TRANSLATED))

    assert diff.pages == diff.translations == diff.problems == ()


def test_a_description_changes_every_language_and_outdates_its_translation(side):
    diff = compare(side(TRANSLATED), side(TRANSLATED, size=REWORDED))

    assert list_pages(diff) == {("en", "changed", "api"), ("uk", "changed", "api")}
    assert [(join(each.before), join(each.after)) for each in diff.passages if each.locale == "en"] == [
        (SIZE, REWORDED)
    ]
    assert [(each.state, each.previous_english) for each in diff.translations] == [("outdated", SIZE)]


@pytest.mark.parametrize(
    ("before", "after", "state"),
    [
        ((), (TRANSLATED,), "added"),
        ((TRANSLATED,), (PoEntry(msgid=SIZE, msgstr="Довжина в метрах."),), "changed"),
        ((TRANSLATED,), (), "lost"),
        ((TRANSLATED,), (TRANSLATED.as_fuzzy(),), "lost"),
    ],
)
def test_a_translation_changes_only_its_language(side, before, after, state):
    diff = compare(side(*before), side(*after))

    assert list_pages(diff) == {("uk", "changed", "translation")}
    assert [(each.state, each.english) for each in diff.translations] == [(state, SIZE)]


def test_a_description_that_is_translated_again_has_both_causes(side):
    diff = compare(side(TRANSLATED), side(PoEntry(msgid=REWORDED, msgstr="Розмір у футах."), size=REWORDED))

    assert [each.causes for each in diff.passages if join(each.before) == UKRAINIAN] == [("api", "translation")]
    assert [each.state for each in diff.translations] == ["changed"]


def test_a_draft_that_readers_do_not_see_is_only_counted(side):
    diff = compare(side(), side(TRANSLATED.as_fuzzy()))

    assert not diff.pages
    assert [each.what for each in diff.not_compared] == ["1 draft in uk"]


@pytest.mark.parametrize(("correction", "explanation"), [("", "unreviewed, and shown"), (" Так.", "not shown")])
def test_a_draft_is_shown_while_it_equals_the_built_in_translation(side, correction, explanation):
    english = "Exit status from the last termination of the container"
    (built_in,) = match_built_in("uk", [Message(msgid=english, domain="")], is_kubernetes=True).values()
    draft = PoEntry(msgid=english, msgstr=built_in + correction).as_fuzzy()

    (skipped,) = compare(side(size=english), side(draft, size=english)).not_compared

    assert explanation in skipped.explanation


BUILT_IN = "Exit status from the last termination of the container"
DRAFTS = "translations: {publish_drafts: true}"
DRAFT = TRANSLATED.as_fuzzy()


@pytest.mark.parametrize(
    ("before", "after", "is_counted"),
    [
        pytest.param({}, {"size": BUILT_IN}, True, id="built in, for a new text"),
        pytest.param({"size": BUILT_IN, "locales": "en"}, {"size": BUILT_IN}, True, id="built in, for a new language"),
        pytest.param({"size": BUILT_IN}, {"size": BUILT_IN, "settings": "title: Other"}, False, id="shown before"),
        pytest.param({"settings": DRAFTS}, {"entries": [DRAFT], "settings": DRAFTS}, True, id="a published draft"),
        pytest.param({"entries": [DRAFT]}, {"entries": [DRAFT], "settings": DRAFTS}, True, id="drafts turned on"),
        pytest.param({}, {"entries": [DRAFT]}, False, id="an unpublished draft"),
        pytest.param({}, {"entries": [TRANSLATED]}, False, id="reviewed"),
    ],
)
def test_the_summary_counts_the_unreviewed_translations_that_go_live(side, before, after, is_counted):
    def build(entries=(), **options):
        return side(*entries, **options)

    summary = format_page_summary(compare(build(**before), build(**after)))

    counts = [part for part in summary.split("; ") if "unreviewed" in part]
    assert counts == (["1 unreviewed translation published in uk"] if is_counted else [])


def test_each_language_has_its_own_count_of_unreviewed_translations(side):
    diff = compare(side(locales="en, uk, de, ko"), side(size=BUILT_IN, locales="en, uk, de, ko"))

    assert "1 unreviewed translation published in uk, 1 in ko;" in format_page_summary(diff)


def test_a_new_language_says_how_much_of_it_is_translated(side):
    summary = format_page_summary(compare(side(locales="en"), side(TRANSLATED)))

    assert "Ukrainian (uk) with 100% of the descriptions translated and 100% reviewed" in summary


OUTDATED = PoEntry(msgid=REWORDED, msgstr=UKRAINIAN, previous=SIZE, flags=("fuzzy",))


@pytest.mark.parametrize("base_entry", [OUTDATED, TRANSLATED], ids=["outdated before", "reworded at once"])
def test_a_correction_that_stays_fuzzy_is_news(side, base_entry):
    corrected = replace(OUTDATED, msgstr="Розмір у футах.")

    diff = compare(side(base_entry, size=base_entry.msgid), side(corrected, size=REWORDED))

    assert [each.reason for each in diff.not_compared] == ["still-fuzzy"]
    assert diff.has_news


DOUBTED = replace(TRANSLATED, notes="Doubtful: these are feet.")


def test_a_new_doubt_without_the_flag_is_news_but_no_problem(side):
    diff = compare(side(TRANSLATED), side(DOUBTED))

    assert [each.reason for each in diff.not_compared] == ["unflagged-doubt"]
    assert diff.has_news
    assert not diff.problems


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (replace(DOUBTED, flags=("fuzzy",)), DOUBTED),
        (TRANSLATED, replace(DOUBTED, msgstr="Розмір у футах.")),
        (TRANSLATED, replace(DOUBTED, flags=("fuzzy",))),
    ],
    ids=["approved after the doubt", "corrected", "flagged"],
)
def test_a_doubt_that_was_acted_on_gets_no_hint(side, old, new):
    assert not compare(side(old), side(new)).not_compared


@pytest.mark.parametrize(
    ("notes", "reasons"),
    [
        ("Ask the team.\nDoubtful: these are\nfeet.\nAlso translated as: Розмір.", ("these are feet.",)),
        ("Doubtful: wrong\nunit.\nDoubtful: wrong\ncase.", ("wrong unit.", "wrong case.")),
        ("Doubtful: these are\nfeet.\n\nAsk the team.", ("these are feet.",)),
        ("Doubtful: these are\nfeet.\napiglot-ignore: number-different", ("these are feet.",)),
    ],
)
def test_a_reason_continues_on_the_next_lines(side, notes, reasons):
    (change,) = compare(side(TRANSLATED), side(replace(TRANSLATED, flags=("fuzzy",), notes=notes))).translations

    assert reasons == change.doubts


def test_an_entry_that_only_became_outdated_is_no_correction(side):
    assert not compare(side(TRANSLATED), side(OUTDATED, size=REWORDED)).not_compared


def test_the_built_in_translation_of_a_new_text_is_not_the_authors_work(side):
    diff = compare(side(size=""), side(size="Name of the referent."))

    assert any(each.locale == "uk" and not join(each.after).isascii() for each in diff.passages)
    assert not diff.translations


def test_a_setting_that_hides_a_field_is_the_cause(side):
    diff = compare(side(), side(settings="hide: [com.example.v1.Widget.size]"))

    assert list_pages(diff) == {("en", "changed", "setting"), ("uk", "changed", "setting")}


def test_an_added_locale_adds_its_pages(side):
    assert list_pages(compare(side(locales="en"), side())) == {("uk", "added", "setting")}


def test_a_removed_locale_loses_its_urls(side):
    diff = compare(side(), side(locales="en"))

    assert list_pages(diff) == {("uk", "removed", "setting")}
    assert {each.rule for each in diff.problems} == {"url-removed"}
