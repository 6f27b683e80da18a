from apiglot.errors import CatalogError
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_locale_catalogs, report_catalog_error
from apiglot.i18n.checks.pages import check_published_fuzzy
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.headers import make_header

UK = CheckContext(locale="uk", house_style=True)
WHERE = "locales/uk/LC_MESSAGES/storage.po"


def catalog(*entries: PoEntry, **rest: object) -> Catalog:
    values = {"domain": "storage", "locale": "uk", "where": WHERE, "header": make_header("Storage", "uk")} | rest
    return Catalog(entries=entries, **values)


def entry(msgid: str, msgstr: str = "", *flags: str, lineno: int = 10) -> PoEntry:
    return PoEntry(msgid=msgid, msgstr=msgstr, flags=flags, lineno=lineno, comment="storage/v1 Volume.size")


def ids(*catalogs: Catalog) -> list[str]:
    return [finding.check for finding in check_locale_catalogs(catalogs, UK)]


def test_the_same_text_with_a_context_of_its_own_is_no_duplicate():
    split = PoEntry(msgid="required", msgctxt="parameter", msgstr="обовʼязковий", lineno=14)

    assert [] == ids(catalog(entry("required", "обовʼязкове"), split))


def test_an_untranslated_message_and_a_fuzzy_one_are_notices():
    found = list(check_locale_catalogs([catalog(entry("Size."), entry("Age.", "Вік.", "fuzzy"))], UK))

    assert ["message-untranslated", "message-untranslated"] == [finding.check for finding in found]
    assert {"notice"} == {finding.severity for finding in found}


def test_an_outdated_translation_is_not_checked():
    assert ["message-untranslated"] == ids(
        catalog(PoEntry(msgid="Not `a`.", msgstr="Об'єкт", flags=("fuzzy",), previous="Object"))
    )


def test_what_is_out_of_use_is_left_alone():
    obsolete = PoEntry(msgid="Gone.", msgstr="Ім'я", obsolete=True)

    assert [] == ids(catalog(obsolete), catalog(entry("Old.", "Ім'я"), domain="archive"))


def test_a_header_with_the_plural_rule_of_another_language_is_wrong():
    fields = (*make_header("Storage", "uk")[:-1], ("Plural-Forms", "nplurals=1; plural=0;"))

    assert ["header-wrong"] == ids(catalog(header=fields))


def test_a_plural_rule_that_is_written_in_another_way_is_right():
    fields = tuple((name, value.replace("; ", ";").rstrip(";")) for name, value in make_header("Storage", "uk"))

    assert [] == ids(catalog(header=fields))


def test_the_number_of_plural_forms_may_be_that_of_cldr():
    """Weblate writes four for Ukrainian, the fourth for fractions."""
    rule = "nplurals=4; plural=(n % 1 == 0 && n % 10 == 1 && n % 100 != 11 ? 0 : 3);"

    assert [] == ids(catalog(header=(*make_header("Storage", "uk")[:-1], ("Plural-Forms", rule))))


def test_a_finding_names_file_line_message_and_path():
    context = CheckContext(
        locale="uk", house_style=True, paths={("", "Size."): ("io.k8s.Volume/size:1", "io.k8s.Disk/size:1")}
    )

    found = next(check_locale_catalogs([catalog(entry("Size.", "Розмір"))], context))

    assert (WHERE, 10, "Size.", "io.k8s.Volume/size:1") == (found.file, found.line, found.msgid, found.path)


def test_without_a_path_the_comment_says_where_the_text_stands():
    assert "storage/v1 Volume.size" == next(check_locale_catalogs([catalog(entry("Size.", "Розмір"))], UK)).path


def test_a_catalog_that_cannot_be_parsed_is_a_finding_with_its_line():
    found = report_catalog_error(CatalogError("conflict markers", where=WHERE, lineno=3), "uk")

    assert (WHERE, 3, "error") == (found.file, found.line, found.severity)


def test_a_fuzzy_translation_on_a_page_is_an_error():
    fuzzy = entry("The size of the volume.", "Розмір *тому* (`size`).", "fuzzy")

    page = "# Volume\n\n:   Розмір \\*тому\\* (`size`).\n"

    assert ["fuzzy-published"] == [found.check for found in check_published_fuzzy([catalog(fuzzy)], [page], UK)]
    assert [] == list(check_published_fuzzy([catalog(fuzzy)], ["# Volume\n\nThe size of the volume.\n"], UK))


def test_a_fuzzy_translation_that_another_message_has_confirmed_may_stand_on_a_page():
    messages = catalog(entry("Size of it.", "Розмір.", "fuzzy"), entry("Size.", "Розмір."))

    assert [] == list(check_published_fuzzy([messages], ["Розмір.\n"], UK))


def test_a_fuzzy_translation_that_is_the_english_may_stand_on_a_page():
    assert [] == list(check_published_fuzzy([catalog(entry("OK", "OK", "fuzzy"))], ["| 200 | OK |\n"], UK))
