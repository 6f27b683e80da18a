"""Two versions of a PO file are merged without losing anybody's text."""

import pytest
from apiglot.i18n.merging.provenance import record_machine_draft
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.three_way import is_disagreement, merge_versions
from msgspec.structs import replace

EMPTY = PoEntry(msgid="A lamp.")
DRAFT = record_machine_draft(PoEntry(msgid="A lamp.", msgstr="Ein Licht.", flags=("fuzzy",)))
REVIEWED = PoEntry(msgid="A lamp.", msgstr="Eine Lampe.")
EDITED = PoEntry(msgid="A lamp.", msgstr="Eine Leuchte.", flags=("fuzzy",), notes=DRAFT.notes)


def merge(*versions):
    catalogs = (Catalog(domain="light", entries=(entry,) if entry else ()) for entry in versions)
    return merge_versions(*catalogs).entries


@pytest.mark.parametrize(
    ("base", "ours", "theirs", "expected"),
    [
        (EMPTY, DRAFT, EMPTY, DRAFT),
        (EMPTY, DRAFT, REVIEWED, REVIEWED),
        (EMPTY, EDITED, DRAFT, EDITED),
        (None, EMPTY, DRAFT, DRAFT),
        (None, DRAFT, None, DRAFT),
        (DRAFT, EMPTY, DRAFT, EMPTY),
        (DRAFT, DRAFT.as_reviewed(), DRAFT, DRAFT.as_reviewed()),
        (EMPTY, EDITED, None, EDITED),
        (EMPTY, None, REVIEWED, REVIEWED),
        (EMPTY, DRAFT, None, None),
        (REVIEWED, REVIEWED, None, None),
    ],
)
def test_a_persons_change_wins(base, ours, theirs, expected):
    assert merge(base, ours, theirs) == ((expected,) if expected else ())


@pytest.mark.parametrize("sides", [(EDITED, REVIEWED), (REVIEWED, EDITED)])
@pytest.mark.parametrize("base", [None, EMPTY, DRAFT])
def test_a_reviewed_text_wins_and_quotes_an_unreviewed_one(base, sides):
    (entry,) = merge(base, *sides)

    assert (entry.msgstr, entry.fuzzy) == (REVIEWED.msgstr, False)
    assert entry.has_note("Also translated as: Eine Leuchte.")


def test_the_texts_of_two_people_are_both_kept():
    (entry,) = merge(EMPTY, EDITED.as_reviewed(), REVIEWED)

    assert entry.msgstr == EDITED.msgstr
    assert entry.has_note("Also translated as: Eine Lampe.")


def test_a_comment_on_a_replaced_draft_is_kept():
    (entry,) = merge(EMPTY, DRAFT.with_notes("Ask the makers."), REVIEWED)

    assert (entry.msgstr, entry.notes) == (REVIEWED.msgstr, "Ask the makers.")


APPROVED = DRAFT.as_reviewed()
CORRECTED = replace(APPROVED, msgstr="Eine Leuchte.")


@pytest.mark.parametrize(
    ("base", "one", "other", "expected"),
    [
        (EMPTY, REVIEWED, CORRECTED, True),
        (EMPTY, REVIEWED, EDITED, True),
        (DRAFT, APPROVED, EDITED, True),
        (DRAFT, APPROVED, CORRECTED, False),
        (EMPTY, REVIEWED, REVIEWED.as_fuzzy(), False),
        (EMPTY, REVIEWED, DRAFT, False),
        (REVIEWED, REVIEWED.with_notes("Checked."), CORRECTED, False),
    ],
)
def test_only_two_peoples_texts_are_a_disagreement(base, one, other, expected):
    assert is_disagreement(base, one, other) == is_disagreement(base, other, one) == expected


@pytest.mark.parametrize("sides", [(APPROVED, CORRECTED), (CORRECTED, APPROVED)])
def test_an_approved_correction_replaces_the_draft_that_the_other_side_approved(sides):
    (entry,) = merge(DRAFT, *sides)

    assert (entry.msgstr, entry.translated) == (CORRECTED.msgstr, True)


@pytest.mark.parametrize("order", [1, -1])
def test_a_comment_does_not_restore_an_approval_that_the_other_side_withdrew(order):
    (entry,) = merge(REVIEWED, *(REVIEWED.with_notes("Ask the makers."), REVIEWED.as_fuzzy())[::order])

    assert (entry.fuzzy, entry.notes) == (True, "Ask the makers.")
