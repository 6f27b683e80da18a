from apiglot.i18n.entries import Entry
from apiglot.i18n.provenance import is_unedited_machine_draft, record_machine_draft
from msgspec.structs import replace


def test_a_machine_draft_is_unedited_until_someone_changes_or_approves_it():
    draft = record_machine_draft(Entry(msgid="The door.", msgstr="Die Tür.").as_fuzzy())

    assert is_unedited_machine_draft(draft)
    assert not is_unedited_machine_draft(replace(draft, msgstr="Die Klappe."))
    assert not is_unedited_machine_draft(replace(draft, flags=()))
