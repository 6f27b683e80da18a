"""A text that a cherry-pick has put on both branches, and that one of them has withdrawn since, is not published."""

import pytest
from apiglot.i18n.merging.provenance import mark_outdated
from apiglot.i18n.po.entries import PoEntry
from apiglot.i18n.po.three_way import is_disagreement, merge_entry
from msgspec.structs import replace

PICKED = PoEntry(msgid="The door stays locked.", msgstr="Die Tür bleibt zu.")
OUTDATED = replace(
    mark_outdated(PoEntry(msgid="The door stays open.", msgstr="Die Tür bleibt auf.")), msgid=PICKED.msgid
)


@pytest.mark.parametrize("order", [1, -1])
def test_a_doubt_in_the_words_of_an_earlier_one_is_new(order):
    withdrawn = PICKED.as_fuzzy().with_notes("Doubtful: the opposite")
    base = replace(withdrawn, msgstr="Die Tür bleibt auf.")

    assert merge_entry(base, *(PICKED, withdrawn)[::order]).is_withdrawn


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("base", [None, OUTDATED])
def test_a_person_decides_if_a_stale_status_line_hides_the_doubt(base, order):
    flagged = replace(OUTDATED, msgstr=PICKED.msgstr, previous="")

    assert is_disagreement(base, *(PICKED, flagged)[::order])


def test_an_approval_wins_over_an_outdated_copy_that_nobody_has_touched():
    assert not is_disagreement(None, OUTDATED.as_reviewed(), OUTDATED)
