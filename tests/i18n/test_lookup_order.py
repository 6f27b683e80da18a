"""Which of a message's translations is shown, and whether it passes for reviewed."""

import pytest
from apiglot.i18n.catalogs.shared import SharedTranslations
from apiglot.i18n.languages.source_language import SourceLanguage
from apiglot.i18n.merging.prefilled import checksum_text
from apiglot.i18n.po.entries import DOUBTFUL, OUTDATED, SENTENCE_DRAFT, Catalog, PoEntry
from apiglot.i18n.review.built_in_review import make_copy
from apiglot.i18n.translations import Translations
from msgspec.structs import replace

ENGLISH, OWN, SHARED, BUILT_IN = "The door.", "Die Tür.", "Die Klappe.", "Die Pforte."
KEY = ("", ENGLISH)
EMPTY = PoEntry(msgid=ENGLISH)
REVIEWED = replace(EMPTY, msgstr=OWN)
DRAFT = REVIEWED.as_fuzzy()
COPY = make_copy(EMPTY, OWN)
FROM_SENTENCES = DRAFT.with_notes(SENTENCE_DRAFT + checksum_text(OWN))


def catalog(*entries, domain="oven"):
    return Catalog(domain=domain, locale="de", entries=entries)


def translations(entry, sources=""):
    """Return a locale with one entry. `sources` names what else applies to it: `drafts`, `shared`, `built-in`."""
    return Translations(
        "de",
        [catalog(entry)],
        drafts=[entry.key] if "drafts" in sources else [],
        shared=SharedTranslations(texts={entry.key: SHARED} if "shared" in sources else {}),
        built_in={entry.key: BUILT_IN} if "built-in" in sources else {},
    )


@pytest.mark.parametrize(
    ("entry", "sources", "expected"),
    [
        (REVIEWED, "drafts shared built-in", (OWN, "translated", "project")),
        (DRAFT, "drafts shared built-in", (OWN, "draft", "project")),
        (DRAFT, "shared built-in", (SHARED, "translated", "shared")),
        (DRAFT, "built-in", (BUILT_IN, "translated", "built-in")),
        (DRAFT, "", (ENGLISH, "fallback", "")),
        (EMPTY, "drafts", (ENGLISH, "fallback", "")),
        (DRAFT.with_notes(OUTDATED), "drafts", (ENGLISH, "fallback", "")),
        (DRAFT.with_notes(f"{DOUBTFUL}a number differs."), "drafts", (ENGLISH, "fallback", "")),
        (COPY, "drafts built-in", (BUILT_IN, "translated", "built-in")),
        (COPY, "drafts", (ENGLISH, "fallback", "")),
        (FROM_SENTENCES, "drafts", (OWN, "draft", "project")),
        (FROM_SENTENCES, "drafts shared", (SHARED, "translated", "shared")),
        (FROM_SENTENCES, "drafts built-in", (BUILT_IN, "translated", "built-in")),
    ],
)
def test_a_text_is_shown_with_its_state_and_origin(entry, sources, expected):
    found = translations(entry, sources).lookup(ENGLISH)

    assert (found.text, found.state, found.origin) == expected
    assert (found.key, found.source) == (KEY, ENGLISH)


def test_a_text_needs_no_translation_in_its_own_language():
    found = Translations("en", [catalog(REVIEWED)]).lookup(ENGLISH)

    assert (found.text, found.state, found.origin) == (ENGLISH, "translated", "")


@pytest.mark.parametrize(
    ("entry", "sources", "origin"),
    [(REVIEWED, "built-in", "project"), (DRAFT, "drafts", ""), (EMPTY, "built-in", "built-in"), (EMPTY, "", "")],
)
def test_a_draft_has_no_origin(entry, sources, origin):
    assert translations(entry, sources).origin(KEY) == origin


def test_labels_that_others_wrote_do_not_count_as_the_projects():
    own, shared, shipped = (catalog(PoEntry(msgid=label, msgstr=OWN), domain="ui") for label in ("A", "B", "C"))
    sharing = SharedTranslations(texts={}, labels=(shared,))
    found = Translations("de", [own, shared, shipped], shared=sharing, shipped=[shipped])

    assert [found.origin(("", label)) for label in ("A", "B", "C")] == ["project", "shared", "built-in"]


@pytest.mark.parametrize(
    ("sources", "expected"),
    [
        ("drafts", (ENGLISH, "en")),
        ("drafts built-in", (BUILT_IN, "de")),
        ("drafts shared built-in", (SHARED, "de")),
    ],
)
@pytest.mark.parametrize("context", ["", "title"])
def test_an_output_without_labels_never_gets_a_draft(sources, expected, context):
    assert translations(replace(DRAFT, msgctxt=context), sources).text(ENGLISH, context) == expected


@pytest.mark.parametrize(
    ("entry", "sources", "expected"), [(DRAFT, "drafts", OWN), (DRAFT, "", ENGLISH), (COPY, "drafts", ENGLISH)]
)
def test_a_label_shows_a_draft_only_if_that_is_published_and_no_mere_copy(entry, sources, expected):
    assert translations(entry, sources).gettext(ENGLISH) == expected


def test_an_archived_draft_or_a_text_that_a_current_pattern_covers_is_not_shown():
    archive = catalog(DRAFT, PoEntry(msgid="name of the Pod", msgstr="Pod-Name"), domain="archive")
    found = Translations("de", [archive, catalog(PoEntry(msgid="name of the {kind}"))], drafts=[KEY])

    assert [found.lookup(text).state for text in (ENGLISH, "name of the Pod")] == ["fallback", "fallback"]


def test_an_english_text_in_a_japanese_project_does_not_pass_for_japanese():
    japanese = Translations("ja", source=SourceLanguage(locale="ja", english_titles=frozenset({ENGLISH})))

    shown = [japanese.lookup(text) for text in ("扉。", ENGLISH)]

    assert [(each.state, each.language) for each in shown] == [("translated", "ja"), ("fallback", "en")]
