"""An entry that one branch or both have archived is merged like one in use."""

import pytest
from apiglot.commands.merging.archives import merge_archives
from apiglot.commands.merging.catalog_sides import Sides
from apiglot.commands.merging.displaced_entries import update_displaced_entries
from apiglot.i18n.po.entries import Catalog, PoEntry

from tests.i18n.reviewer import BELL, BELL_UK, DOUBT, KNOWN, KNOWN_UK

DOUBTED = PoEntry(msgid=KNOWN).as_fuzzy().with_notes(DOUBT)
APPROVED = PoEntry(msgid=KNOWN, msgstr=KNOWN_UK)
each_order = pytest.mark.parametrize("order", [1, -1])


def create_catalog(domain, *entries):
    return Catalog(where=f"{domain}.po", domain=domain, locale="uk", entries=entries)


def merge_archived(ours, theirs):
    sides = Sides(create_catalog("archive"), create_catalog("archive", ours), create_catalog("archive", theirs))
    (merged,) = merge_archives(sides, [create_catalog("hall", PoEntry(msgid=ours.msgid))]).entries
    return merged


@each_order
def test_a_doubt_about_a_built_in_text_outlives_its_approval_if_both_are_archived(order):
    assert merge_archived(*(DOUBTED, APPROVED)[::order]).is_withdrawn


def merge_displaced(stayed, archived):
    ours = create_catalog("hall", stayed)
    sides = Sides(create_catalog("hall", PoEntry(msgid=KNOWN)), ours, create_catalog("hall"))
    catalogs = {"hall.po": ours, "archive.po": create_catalog("archive", archived)}
    update_displaced_entries("hall.po", sides, catalogs)
    (merged,) = {entry for catalog in catalogs.values() for entry in catalog.entries}
    return merged


@each_order
def test_a_doubt_about_a_built_in_text_outlives_its_approval_if_one_is_archived(order):
    assert merge_displaced(*(DOUBTED, APPROVED)[::order]).is_withdrawn


@each_order
def test_a_new_wording_ends_a_doubt_about_a_built_in_text_if_one_is_archived(order):
    reworded = PoEntry(msgid=KNOWN, msgstr=BELL_UK)

    merged = merge_displaced(*(DOUBTED, reworded)[::order])

    assert (BELL_UK, True) == (merged.msgstr, merged.translated)


@each_order
def test_an_archived_copy_of_the_english_gives_way_to_a_draft(order):
    draft = PoEntry(msgid=BELL, msgstr=BELL_UK).as_fuzzy()

    assert draft == merge_archived(*(PoEntry(msgid=BELL, msgstr=BELL), draft)[::order])
