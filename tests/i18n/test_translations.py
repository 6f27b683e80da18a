"""A reader gets the translation that a translator confirmed, or the English and knows it."""

from apiglot.i18n.glossary.terms import Glossary, Term
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.translations import PoPosition, PseudoTranslations, Translations


def translations(*entries: PoEntry, locale: str = "uk", glossary: Glossary | None = None) -> Translations:
    catalog = Catalog(domain="storage", locale=locale, where="locales/uk/LC_MESSAGES/storage.po", entries=entries)
    return Translations(locale, [catalog], glossary=glossary)


def test_a_translated_text_is_in_the_locale():
    assert ("Том.", "uk") == translations(PoEntry(msgid="A volume.", msgstr="Том.")).text("A volume.")


def test_fuzzy_empty_and_unknown_texts_are_english():
    found = translations(PoEntry(msgid="Fuzzy.", msgstr="Х.", flags=("fuzzy",)), PoEntry(msgid="Empty."))

    assert [("Fuzzy.", "en"), ("Empty.", "en"), ("New.", "en")] == [
        found.text(text) for text in ("Fuzzy.", "Empty.", "New.")
    ]


def test_the_source_language_needs_no_catalog():
    assert ("A volume.", "en") == Translations("en").text("A volume.")


def test_a_text_of_the_api_is_never_a_format():
    text = "Defaults to 25% of {name}, not %(x)s."

    assert ("Стандартно 25% {name}.", "uk") == translations(PoEntry(msgid=text, msgstr="Стандартно 25% {name}.")).text(
        text
    )


def test_a_text_with_a_kind_is_filled_from_its_pattern():
    found = translations(PoEntry(msgid="name of the {kind}", msgstr="назва {kind:gen}"))

    assert ("назва CSIDriver", "uk") == found.text("name of the CSIDriver")
    assert ("name of the CSIDriver", "en") == translations().text("name of the CSIDriver")


def test_a_korean_particle_follows_the_reading_of_the_name():
    glossary = Glossary(terms=(Term(en="Pod", reading="파드"), Term(en="Volume", reading="볼륨")))
    found = translations(
        PoEntry(msgid="create a {kind}", msgstr="{kind|을를} 생성한다"), locale="ko", glossary=glossary
    )

    assert [("Pod를 생성한다", "ko"), ("Volume을 생성한다", "ko")] == [
        found.text("create a Pod"),
        found.text("create a Volume"),
    ]


def test_a_word_of_the_ui_has_a_context_and_values():
    found = translations(
        PoEntry(msgid="required", msgctxt="field", msgstr="обовʼязкове"),
        PoEntry(msgid="required", msgctxt="parameter", msgstr="обовʼязковий"),
        PoEntry(msgid="since {release}", msgstr="з {release}"),
    )

    assert ["обовʼязкове", "обовʼязковий", "з 1.36"] == [
        found.ui("required", "field"),
        found.ui("required", "parameter"),
        found.ui("since {release}", release="1.36"),
    ]


def test_a_word_that_is_not_translated_is_filled_in_english():
    assert "since 1.36, {other} 100 %" == translations().ui("since {release}, {other} 100 %", release="1.36")


def test_values_may_have_any_name():
    assert "a b c" == translations().ui("{msgid} {context} {self}", msgid="a", context="b", self="c")


def test_translations_are_the_same_when_all_that_they_are_made_of_is():
    entry, term = PoEntry(msgid="A volume.", msgstr="Том."), Glossary(terms=(Term(en="Pod"),))
    first = translations(entry)

    assert first.same_as(translations(PoEntry(msgid="A volume.", msgstr="Том.")))
    assert not first.same_as(translations())
    assert not first.same_as(translations(PoEntry(msgid="A volume.", msgstr="Том.", flags=("fuzzy",))))
    assert not first.same_as(translations(entry, glossary=term))
    assert not first.same_as(translations(entry, locale="ko"))
    assert not Translations("xx").same_as(PseudoTranslations())


def test_words_of_the_package_are_a_part_of_what_translations_are_made_of():
    package = Catalog(domain="ui", locale="uk", entries=(PoEntry(msgid="Type", msgstr="Тип"),))

    assert not Translations("uk", [package]).same_as(Translations("uk"))


def test_the_words_of_the_package_stand_behind_those_of_the_project():
    own = Catalog(domain="ui", locale="uk", entries=(PoEntry(msgid="Type", msgstr="Вид"), PoEntry(msgid="Name")))
    package = Catalog(
        domain="ui", locale="uk", entries=(PoEntry(msgid="Type", msgstr="Тип"), PoEntry(msgid="Name", msgstr="Назва"))
    )
    found = Translations("uk", [own, package])

    assert ["Вид", "Назва"] == [found.ui("Type"), found.ui("Name")]


def test_the_archive_serves_only_reviewed_texts_that_no_catalog_has():
    old = PoEntry(msgid="Old.", msgstr="Старе.")
    draft = PoEntry(msgid="Draft.", msgstr="Чернетка.", flags=("fuzzy",))
    archive = Catalog(domain="archive", locale="uk", entries=(old, draft))
    current = Catalog(domain="light", locale="uk", entries=(PoEntry(msgid="Old."),))

    assert ("Старе.", "uk") == Translations("uk", [archive]).text("Old.")
    assert ("Draft.", "en") == Translations("uk", [archive]).text("Draft.")
    assert ("Old.", "en") == Translations("uk", [archive, current]).text("Old.")


def test_a_translate_link_leads_to_the_line_of_the_text_or_its_pattern():
    found = translations(PoEntry(msgid="A volume.", lineno=7), PoEntry(msgid="name of the {kind}", lineno=12))
    where = "locales/uk/LC_MESSAGES/storage.po"

    assert PoPosition(where=where, lineno=7) == found.location("A volume.")
    assert PoPosition(where=where, lineno=12) == found.location("name of the Pod")
    assert found.location("Unknown.") is None
