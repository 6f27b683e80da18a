"""The merge driver reads PO files as every command does: fillers and copies of the English are nobody's work."""

import pytest
from apiglot.commands.translating.merge_driver import merge_files
from apiglot.i18n.merging.provenance import mark_outdated, record_machine_draft
from apiglot.i18n.po.entries import FILLER, Catalog, PoEntry
from apiglot.i18n.po.files import format_po, read_po
from msgspec.structs import replace

EMPTY = PoEntry(msgid="The lamp is on.")
COPY = EMPTY.as_source_copy()
PLACEHOLDER = COPY.as_fuzzy().with_notes(FILLER)
REVIEWED = replace(EMPTY, msgstr="Die Lampe ist an.")
DRAFT = record_machine_draft(replace(EMPTY, msgstr="Das Licht ist an.").as_fuzzy())
OUTDATED = replace(mark_outdated(PoEntry(msgid="The lamp is off.", msgstr="Die Lampe ist aus.")), msgid=EMPTY.msgid)
UNFINISHED = replace(OUTDATED, msgstr="Die Lampe leuchtet")
TYPED_OVER = replace(PLACEHOLDER, msgstr="Die Lampe leuchtet")
KEPT_IN_ENGLISH = COPY.with_notes("apiglot-ignore: text-untranslated")

CASES = {
    "a draft of a filler": (PLACEHOLDER, DRAFT, PLACEHOLDER, DRAFT),
    "a new filler": (None, DRAFT, PLACEHOLDER, DRAFT),
    "an untouched filler": (PLACEHOLDER, PLACEHOLDER, PLACEHOLDER, PLACEHOLDER.without_text()),
    "a text in place of a filler": (PLACEHOLDER, DRAFT, TYPED_OVER, TYPED_OVER),
    "a copy and a draft": (EMPTY, DRAFT, COPY, DRAFT),
    "a copy and a translation": (EMPTY, REVIEWED, COPY, REVIEWED),
    "a translation and a copy": (EMPTY, COPY, REVIEWED, REVIEWED),
    "their copy alone": (EMPTY, EMPTY, COPY, COPY),
    "our copy alone": (EMPTY, COPY, EMPTY, COPY),
    "an intended copy": (EMPTY, DRAFT, KEPT_IN_ENGLISH, KEPT_IN_ENGLISH),
    "a revised draft": (None, DRAFT, OUTDATED, DRAFT),
    "an unfinished revision": (OUTDATED, DRAFT, UNFINISHED, UNFINISHED),
}


@pytest.mark.parametrize("case", CASES)
def test_the_merged_file_has_the_best_text(tmp_path, case):
    *versions, expected = CASES[case]
    files = [tmp_path / name for name in ("base", "ours", "theirs")]
    for file, entry in zip(files, versions, strict=True):
        file.write_text(format_po(Catalog(domain="light", entries=(entry,))) if entry else "", encoding="utf-8")

    merge_files(*files, "site/locales/de/LC_MESSAGES/light.po")

    (merged,) = read_po(files[1].read_bytes(), "", "light").entries
    assert (merged.msgstr, merged.fuzzy) == (expected.msgstr, expected.fuzzy)
    assert EMPTY.msgid not in merged.notes
