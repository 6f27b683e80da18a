"""A new locale: one line in apiglot.yml and one command."""

import json
import re
from pathlib import Path

import polib
import pytest
from apiglot.bundled import bundled_path
from apiglot.fragments.theme_strings import load_glossary, load_ui_translations

from tests.commands.projects import translate_everything
from tests.support.command_line import Apiglot


def with_german(project: Path) -> None:
    settings = project / "apiglot.yml"
    settings.write_text(settings.read_text().replace("locales: [en, uk]", "locales: [en, uk, de]"))


def test_a_new_locale_is_one_line_and_one_command(imported: Path, apiglot: Apiglot):
    with_german(imported)

    assert 0 == apiglot("--project", imported, "update").exit_code

    assert (imported / "locales/de/glossary.csv").is_file()
    assert (imported / "docs/de/index.md").is_file()
    assert list((imported / "locales/de/LC_MESSAGES").glob("*.po"))
    assert 0 == apiglot("--project", imported, "generate").exit_code
    assert 0 == apiglot("--project", imported, "check").exit_code


@pytest.mark.parametrize("words", [("generate",), ("generate", "--locale", "de")])
def test_a_generated_locale_has_its_files_too(imported: Path, apiglot: Apiglot, words: tuple[str, ...]):
    with_german(imported)

    result = apiglot("--project", imported, *words)

    assert 0 == result.exit_code
    assert not (imported / "mkdocs.de.yml").exists()
    assert (imported / "docs/de/index.md").is_file()
    assert "added docs/de/index.md" in result.stdout
    assert "added docs/de/reference/index.md" in result.stdout


def test_a_locale_without_a_home_page_is_found_and_completed(imported: Path, apiglot: Apiglot):
    home = imported / "docs/uk/index.md"
    home.unlink()

    found = apiglot("--project", imported, "check", "--only", "links")
    apiglot("--project", imported, "update")

    assert 1 == found.exit_code
    assert "docs/uk/index.md: is missing, so the locale has no home page; run `apiglot sync`" in found.stdout
    assert home.is_file()


def test_a_home_page_of_another_name_is_one(imported: Path, apiglot: Apiglot):
    home = imported / "docs/uk/index.md"
    home.rename(home.with_name("README.md"))

    assert "home page" not in apiglot("--project", imported, "check", "--only", "links").stdout
    apiglot("--project", imported, "update")
    assert not home.exists()


def test_check_names_the_command_for_a_locale_that_lacks_its_files(imported: Path, apiglot: Apiglot):
    with_german(imported)

    result = apiglot("--project", imported, "check", "--only", "links")

    assert 1 == result.exit_code
    assert "docs/de/index.md" in result.stdout
    assert "apiglot sync" in result.stdout


def test_settings_that_a_person_wrote_stay(imported: Path, apiglot: Apiglot):
    settings = imported / "mkdocs.uk.yml"
    settings.write_text("# ours\n")
    with_german(imported)

    apiglot("--project", imported, "update")

    assert settings.read_text().endswith("# ours\n")


def test_broken_links_of_hand_written_pages_are_found(imported: Path, apiglot: Apiglot):
    home = imported / "docs" / "uk" / "index.md"
    home.write_text(home.read_text() + "\n[x](no-such-page.md)\n\n`[y](not-a-link.md)`\n")

    result = apiglot("--project", imported, "check", "--only", "links")

    assert 1 == result.exit_code
    assert "no-such-page.md" in result.stdout
    assert "not-a-link.md" not in result.stdout


def test_the_header_that_weblate_writes_makes_no_catalog_stale(imported: Path, apiglot: Apiglot):
    catalog = imported / "locales/uk/LC_MESSAGES/common.po"
    text = catalog.read_text()
    theirs = '"Plural-Forms: nplurals=4; plural=n==1 ? 0 : 3;\\n"\n"X-Generator: Weblate 5.10\\n"'
    catalog.write_text(re.sub(r'"Plural-Forms: .*"', lambda _: theirs, text))

    result = apiglot("--project", imported, "check", "--only", "catalogs")
    assert 0 == result.exit_code, result.stdout

    catalog.write_text(catalog.read_text().rpartition("\n\n")[0])
    assert "catalog-stale" in apiglot("--project", imported, "check", "--only", "catalogs").stdout


CODE = """
An escaped \\` and [first](faulty-1.md), then `code: [y](good-1.md)`.

The \\`Provisioning' phase, whose pattern is `^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$`.

`` a ` in code [y](good-2.md) `` and [second](faulty-2.md)

~~~
[y](good-3.md)
~~~

    [y](good-4.md)

`term`
:   Text.

    ```
    [y](good-5.md) `
    ```

    Then [third](faulty-3.md).
"""


def test_code_has_no_links_however_it_is_marked(imported: Path, apiglot: Apiglot):
    home = imported / "docs" / "uk" / "index.md"
    home.write_text(home.read_text() + CODE)

    found = json.loads(apiglot("--project", imported, "check", "--only", "links", "--format", "json").stdout)[
        "findings"
    ]

    lines = home.read_text().splitlines()
    assert ["faulty-1.md", "faulty-2.md", "faulty-3.md"] == [each["advice"].split()[0] for each in found]
    assert all(each["advice"].split()[0] in lines[each["line"] - 1] for each in found)


KIND = "The kind of this object."
"""A description of the imported API that is also a label, and so has its entry in ui.po."""


def words(project: Path, locale: str) -> Path:
    return project / "locales" / locale / "LC_MESSAGES" / "ui.po"


def shipped_words() -> set[tuple[str, str]]:
    pot = polib.pofile(str(bundled_path("locales", "ui.pot")))
    return {(entry.msgctxt or "", entry.msgid) for entry in pot}


def own_sentence(project: Path, sentence: str = "Light it.") -> None:
    template = project / "templates/parts/example.md.j2"
    template.parent.mkdir(parents=True)
    shipped = bundled_path("templates", "parts", "example.md.j2").read_text(encoding="utf-8")
    template.write_text(
        shipped.replace("{% endmacro %}", f"{{{{ _('{sentence}') }}}}\n{{% endmacro %}}"), encoding="utf-8"
    )


def set_word(catalog: Path, msgid: str, msgstr: str) -> None:
    po = polib.pofile(str(catalog), wrapwidth=0)
    next(entry for entry in po if entry.msgid == msgid and not entry.msgctxt).msgstr = msgstr
    po.save()


def test_a_locale_whose_words_do_not_ship_gets_those_in_use_and_the_projects_own(imported: Path, apiglot: Apiglot):
    own_sentence(imported)
    with_german(imported)

    assert 0 == apiglot("--project", imported, "update").exit_code

    german = {(entry.msgctxt or "", entry.msgid) for entry in polib.pofile(str(words(imported, "de")))}
    assert {("", "Light it."), ("", "Light"), ("", "Home")} <= german
    assert ["Light it.", KIND, "Light"] == [entry.msgid for entry in polib.pofile(str(words(imported, "uk")))]
    listed = {(entry.msgctxt or "", entry.msgid) for entry in polib.pofile(str(imported / "locales/ui.pot"))}
    assert german == listed < {("", "Light it."), ("", "Light"), *shipped_words()}


def test_a_sentence_of_ones_own_is_to_be_translated_though_an_api_that_ships_says_it(imported: Path, apiglot: Apiglot):
    said = polib.pofile(str(bundled_path("locales", "storage.pot")))[0].msgid
    own_sentence(imported, said)

    apiglot("--project", imported, "update")

    assert [said, KIND, "Light"] == [entry.msgid for entry in polib.pofile(str(words(imported, "uk")))]


def test_a_locale_whose_words_ship_translates_only_its_own_texts(imported: Path, apiglot: Apiglot):
    with_german(imported)

    apiglot("--project", imported, "update")

    assert words(imported, "de").is_file()
    assert [KIND, "Light"] == [entry.msgid for entry in polib.pofile(str(words(imported, "uk")))]


def test_words_of_the_pages_stay_translated_and_show(imported: Path, apiglot: Apiglot):
    with_german(imported)
    apiglot("--project", imported, "update")
    set_word(words(imported, "de"), "Scope", "Geltung")
    set_word(words(imported, "de"), "Home", "Startseite")
    apiglot("--project", imported, "update")
    before = words(imported, "de").read_text(encoding="utf-8")

    for command in ("update", "generate", "check"):
        result = apiglot("--project", imported, command)
        assert 0 == result.exit_code, result.stdout

    assert before == words(imported, "de").read_text(encoding="utf-8")
    assert not list(imported.rglob("archive.po"))
    pages = [path.read_text(encoding="utf-8") for path in (imported / "docs/de/reference").rglob("lantern*.md")]
    assert any("Geltung" in page for page in pages)
    assert "Startseite" == load_ui_translations("de", imported).ui("Home")


def test_words_of_the_pages_are_counted_where_they_are_to_be_translated(imported: Path, apiglot: Apiglot):
    with_german(imported)
    apiglot("--project", imported, "update")
    set_word(words(imported, "de"), "Scope", "Geltung")

    counted = json.loads(apiglot("--project", imported, "stats", "--format", "json").stdout)["locales"]

    domains = {locale["locale"]: locale["domains"] for locale in counted}
    assert 1 == domains["de"]["ui"]["translated"] <= domains["de"]["ui"]["messages"] < len(shipped_words())
    assert domains["uk"]["ui"]["messages"] == 2
    set_word(words(imported, "de"), "Scope", "Geltung `spec`")
    assert "code-different" in apiglot("--project", imported, "check", "--only", "catalogs").stdout


def test_words_of_a_locale_that_is_taken_out_leave_the_list_of_english_texts(imported: Path, apiglot: Apiglot):
    (imported / "mkdocs.de.yml").write_text("site_name: Laternen\n")
    (imported / "mkdocs.yml").write_text("extra: {alternate: [{link: /en/}, {link: /uk/}, {link: /de/}]}\n")

    result = apiglot("--project", imported, "check", "--only", "links")

    assert 1 == result.exit_code
    assert "mkdocs.de.yml: is for a locale that apiglot.yml does not list" in result.stdout
    assert "mkdocs.yml: its `alternate` has /de/, but apiglot.yml does not" in result.stdout


def test_the_theme_reads_words_and_glossary_in_the_folder_that_the_settings_name(imported: Path, apiglot: Apiglot):
    with_german(imported)
    settings = imported / "apiglot.yml"
    settings.write_text(f"{settings.read_text(encoding='utf-8')}paths: {{locales: words}}\n", encoding="utf-8")
    assert 0 == apiglot("--project", imported, "update").exit_code
    set_word(imported / "words/de/LC_MESSAGES/ui.po", "Home", "Startseite")
    (imported / "words/de/glossary.csv").write_text(
        "en,pos,term,stems,forbidden,unless,note\nvolume,noun,Datenträger,,,,\n", encoding="utf-8"
    )

    assert "Startseite" == load_ui_translations("de", imported).ui("Home")
    assert [("Datenträger",)] == [term.terms for term in load_glossary("de", imported).terms]


@pytest.mark.slow
def test_a_language_is_offered_once_enough_of_it_is_translated(imported: Path, apiglot: Apiglot):
    settings = imported / "apiglot.yml"
    text = settings.read_text(encoding="utf-8")
    settings.write_text(text.replace("[en, uk]", "[en, {code: uk, offered_from: 50}]"), encoding="utf-8")
    assert 0 == apiglot("build", "--locale", "uk", "--project", imported).exit_code
    result = apiglot("build", "--strict", "--project", imported)
    assert 0 == result.exit_code
    assert "uk is below its `min_coverage`" in result.output
    home = imported / "site/en/index.html"
    assert (imported / "site/uk/index.html").is_file()
    assert 'hreflang="uk"' not in home.read_text(encoding="utf-8")
    assert 'hreflang="uk"' not in (imported / "site/index.html").read_text(encoding="utf-8")

    translate_everything(imported)
    result = apiglot("build", "--project", imported)
    assert 0 == result.exit_code
    assert "min_coverage" not in result.output
    assert 'hreflang="uk"' in home.read_text(encoding="utf-8")
    assert 'hreflang="uk"' in (imported / "site/index.html").read_text(encoding="utf-8")


@pytest.mark.slow
def test_what_the_settings_of_mkdocs_say_is_translated_in_a_language_that_does_not_ship(
    imported: Path, apiglot: Apiglot
):
    settings = imported / "apiglot.yml"
    settings.write_text(settings.read_text(encoding="utf-8").replace("[en, uk]", "[en, de]"), encoding="utf-8")
    assert 0 == apiglot("update", "--project", imported).exit_code
    catalog = polib.pofile(str(imported / "locales/de/LC_MESSAGES/ui.po"), wrapwidth=0)
    for entry in catalog:
        entry.msgstr = {"Switch to dark mode": "Dunkel", "Link to this section": "Adresse"}.get(entry.msgid, "")
    catalog.save()

    assert 0 == apiglot("build", "--project", imported).exit_code

    page = (imported / "site/de/reference/light/lantern-v1/index.html").read_text(encoding="utf-8")
    assert 'title="Dunkel"' in page
    assert 'title="Adresse"' in page
