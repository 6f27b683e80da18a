"""Catalog format 10 keeps a sentence whole at a number or a wrapped line, and its translations stay published."""

import pytest
from apiglot.i18n.catalogs.folder import Catalogs
from apiglot.i18n.extraction.contexts import Contexts, HarvestedContext, format_place
from apiglot.i18n.extraction.texts import iter_descriptions
from apiglot.i18n.migrations.carrying import ENGLISH_NOTE
from apiglot.i18n.migrations.msgid_sentences import differ_only_in_sentences
from apiglot.i18n.migrations.msgids import migrate_catalogs
from apiglot.i18n.po.entries import Catalog
from apiglot.i18n.po.formats import FORMAT_HEADER
from apiglot.i18n.translations import Translations
from msgspec.structs import replace

from tests.i18n.migrations.old_catalogs import api_with, po, pot, published
from tests.sources.build import crd
from tests.support.command_line import run_apiglot

DESCRIPTION = "Give a count (e.g. 1) or a share.\nIt excludes burners.\n\nThat is all."
WHOLE = "Give a count (e.g. 1) or a share. It excludes burners."
FRAGMENTS = {
    "Give a count (e.g.": "Eine Zahl (z. B.",
    "or a share.": "oder ein Anteil.",
    "It excludes burners.": "Ohne Brenner.",
}
WRAPPED = "省略した場合は\n自動です。"
SPACED = "省略した場合は 自動です。"
UNSPACED = "省略した場合は自動です。"


def in_format(number, file):
    return replace(file, header=((FORMAT_HEADER[0], number),))


def migrate(file, *pots, description=DESCRIPTION, splits=None, number="9"):
    stored = Catalogs(pots=pots, catalogs=(in_format(number, file),))
    return migrate_catalogs(stored, lambda: api_with(description), splits or {}).catalogs[0].by_key


def path_of(description):
    return next(found.path for found in iter_descriptions(api_with(description)) if found.text == description)


def test_the_translated_fragments_are_joined_around_their_number():
    file = in_format("9", po({**FRAGMENTS, "That is all.": "Das ist alles."}))

    texts = published(DESCRIPTION, file, pots=(pot("9", *FRAGMENTS, "That is all."),))

    assert texts == ["Eine Zahl (z. B. 1) oder ein Anteil. Ohne Brenner.", "Das ist alles."]


def test_a_file_from_a_translators_branch_is_migrated_after_the_upgrade():
    assert migrate(po(FRAGMENTS), pot("10", WHOLE))["", WHOLE].translated


def test_an_untranslated_fragment_stays_english_with_a_comment():
    exported = {msgid: msgstr for msgid, msgstr in FRAGMENTS.items() if msgid != "or a share."}

    entry = migrate(po(exported), pot("9", *FRAGMENTS))["", WHOLE]

    assert entry.msgstr == "Eine Zahl (z. B. 1) or a share. Ohne Brenner."
    assert entry.notes == f"{ENGLISH_NOTE}or a share."


def test_a_fuzzy_fragment_makes_the_sentence_fuzzy():
    first, *others = po(FRAGMENTS).entries
    file = Catalog(domain="example", locale="de", entries=(first.as_fuzzy(), *others))

    assert migrate(file)["", WHOLE].state == "draft"


def test_a_translation_of_the_whole_sentence_wins():
    assert migrate(po({**FRAGMENTS, WHOLE: "Ganz."}))["", WHOLE].msgstr == "Ganz."


def test_an_edit_after_the_upgrade_is_not_migrated():
    assert ("", WHOLE) not in migrate(po(FRAGMENTS), pot("10", *FRAGMENTS), number="10")


def test_a_later_block_keeps_the_translation_of_its_old_number():
    last = po({"That is all.": "Mehr nicht."}, msgctxt="end").entries
    file = Catalog(domain="example", locale="de", entries=(*po(FRAGMENTS).entries, *last))

    entries = migrate(file, splits={str(path_of(DESCRIPTION).at(4)): "end"})

    assert entries["", "That is all."].msgstr == "Mehr nicht."


def test_a_wrapped_japanese_text_keeps_its_translation():
    file = in_format("9", po({SPACED: "Sonst automatisch."}))

    assert published(WRAPPED, file, pots=(pot("9", SPACED),)) == ["Sonst automatisch."]


def test_a_wrapped_japanese_text_keeps_its_harvested_context():
    path = path_of(WRAPPED)
    contexts = Contexts(harvested=[HarvestedContext(text=SPACED, context="as in A", paths=(format_place(path),))])

    entries = migrate(po({SPACED: "Automatisch."}, msgctxt="as in A"), description=WRAPPED)

    assert contexts.list_for(path, [UNSPACED]) == ("as in A",)
    assert entries["as in A", UNSPACED].msgstr == "Automatisch."


def test_an_archived_translation_serves_its_wrapped_text_in_an_older_release():
    archive = replace(po({SPACED: "Sonst automatisch."}), domain="archive")

    translations = Translations("de", [replace(archive, entries=tuple(migrate(archive).values()))])

    assert translations.lookup(UNSPACED).text == "Sonst automatisch."
    # The author may have typed the space.
    assert translations.lookup(SPACED).text == "Sonst automatisch."
    assert ("", UNSPACED) not in migrate(archive, number="10")


def test_an_archived_translation_does_not_compete_with_a_current_one():
    archive = in_format("9", replace(po({SPACED: "Alt."}), domain="archive"))
    stored = Catalogs(pots=(), catalogs=(archive, in_format("10", po({UNSPACED: "Neu."}))))

    assert archive in migrate_catalogs(stored, lambda: api_with(WRAPPED), {}).catalogs


def test_fragments_that_were_wrapped_too_are_joined():
    file = po({"Default:": "Standard:", SPACED: "Sonst automatisch."})

    entries = migrate(file, description=f"Default: 1. {WRAPPED}")

    assert entries["", f"Default: 1. {UNSPACED}"].msgstr == "Standard: 1. Sonst automatisch."


@pytest.mark.parametrize(
    ("number", "msgids", "expected"),
    [
        ("9", [WHOLE, UNSPACED], True),
        ("9", [WHOLE, UNSPACED, "A new text."], False),
        ("9", [WHOLE], False),
        ("9", [*FRAGMENTS, SPACED], False),
        ("10", [WHOLE, UNSPACED], False),
    ],
)
def test_the_upgrade_is_told_from_an_authors_edit(number, msgids, expected):
    assert differ_only_in_sentences([pot(number, *FRAGMENTS, SPACED)], [pot("10", *msgids)]) is expected


def test_the_upgrade_alone_fails_no_check(tmp_path):
    source = tmp_path / "kiln.json"
    # Separate paragraphs give the msgids that format 9 had for one sentence.
    source.write_bytes(crd({"a": {"type": "string", "description": "Burners. Default:\n\nSet it."}}).data)
    root = tmp_path / "site"
    run_apiglot("init", root, source, "--locales", "en,de")
    catalogs = {path: path.read_text(encoding="utf-8") for path in root.glob("locales/**/*.po*")}
    # Each release has other labels, and uses them in other templates.
    catalogs[root / "locales/ui.pot"] += '\n#: templates/old.md.j2\nmsgid "An old label"\nmsgstr ""\n'
    original = source.read_text()

    def check(sentence, exit_code):
        source.write_text(original.replace("\\n\\nSet it.", sentence))
        run_apiglot("sync", cwd=root)
        for path, text in catalogs.items():
            path.write_text(text.replace(": ".join(FORMAT_HEADER), f"{FORMAT_HEADER[0]}: 9"), encoding="utf-8")
        return run_apiglot("check", cwd=root, exit_code=exit_code).output

    assert "warning catalog-stale" in check("\\n\\nSet it.", exit_code=0)
    assert "warning catalog-stale" in check(" 1. Set it.", exit_code=0)
    assert "error catalog-stale" in check(" 1. Raise it.", exit_code=1)
