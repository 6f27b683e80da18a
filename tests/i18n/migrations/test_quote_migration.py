"""Catalog format 3 joins the lines of a block quote, and their translations stay published."""

from apiglot.i18n.catalogs.folder import Catalogs
from apiglot.i18n.migrations.carrying import ENGLISH_NOTE
from apiglot.i18n.migrations.msgids import migrate_catalogs
from apiglot.i18n.po.entries import Catalog

from tests.i18n.migrations.old_catalogs import api_with, po, pot, published

QUOTE = "A lamp.\n\n> Switch it off\n> before you leave.\n\nThat is all."
JOINED = "> Switch it off before you leave."
LINES = {"> Switch it off": "> Schalte sie aus,", "> before you leave.": "> bevor du gehst."}


def migrate(file, *pots, splits=None):
    stored = Catalogs(pots=pots, catalogs=(file,))
    return migrate_catalogs(stored, lambda: api_with(QUOTE), splits or {}).catalogs[0].by_key


def test_the_translated_lines_of_a_quote_are_joined():
    file = po({"A lamp.": "Eine Lampe.", **LINES, "That is all.": "Das ist alles."})

    texts = published(QUOTE, file, pots=(pot("2", "A lamp.", *LINES, "That is all."),))

    assert texts == ["Eine Lampe.", "> Schalte sie aus, bevor du gehst.", "Das ist alles."]


def test_a_file_from_a_translators_branch_is_migrated_after_the_upgrade():
    entries = migrate(po(LINES), pot("3", JOINED))

    assert entries["", JOINED].translated


def test_an_untranslated_line_stays_english_and_the_translator_is_reported():
    entry = migrate(po({**LINES, "> before you leave.": ""}))["", JOINED]

    assert entry.msgstr == "> Schalte sie aus, before you leave."
    assert entry.notes == f"{ENGLISH_NOTE}before you leave."


def test_a_fuzzy_line_makes_the_quote_fuzzy():
    first, second = po(LINES).entries
    file = Catalog(domain="example", locale="de", entries=(first, second.as_fuzzy()))

    assert migrate(file)["", JOINED].state == "draft"


def test_a_translation_of_the_whole_quote_wins():
    assert migrate(po({**LINES, JOINED: "> Aus!"}))["", JOINED].msgstr == "> Aus!"


def test_a_line_that_an_author_adds_to_a_quote_is_no_upgrade():
    assert ("", JOINED) not in migrate(po({"> Switch it off": "> Aus"}), pot("3", "> Switch it off"))
