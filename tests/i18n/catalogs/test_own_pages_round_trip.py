"""GNU gettext loses no entry of own_pages.po."""

import subprocess

import pytest

from tests.i18n.guides import FEES, make_guides, read_blocks, translate_entries
from tests.i18n.projects import edit_entry, po_file, run
from tests.support.small_sources import write

ODD_NAME = 'guides/a "b" 50%: ї.md'
ODD_TEXT = 'Type "C:\\new", and pay 5% for `{id}` [here](https://example.org/?a=%20b). ' * 3


@pytest.mark.gettext
@pytest.mark.parametrize("options", [(), ("--no-wrap", "--previous")], ids=["defaults", "previous"])
def test_msgmerge_keeps_every_entry_and_its_state(tmp_path, options):
    project = make_guides(tmp_path)
    odd_page = f"# Fees\n\n!!! note\n    {ODD_TEXT}\n"
    write(project, {f"docs/en/{ODD_NAME}": odd_page})
    run(project, "sync")
    translate_entries(project)
    edit_entry(project, "uk", ODD_TEXT.strip(), "own_pages", msgstr=ODD_TEXT.replace("Type", "Пишіть").strip())
    edit_entry(project, "uk", "Note", "own_pages", msgstr="Примітка", flags=("fuzzy",))
    write(project, {"docs/en/guides/fees.md": FEES.replace("safely", "never")})
    run(project, "sync")

    def read_states():
        entries = [entry for page in ("guides/fees.md", ODD_NAME, "*") for entry in read_blocks(project, page).values()]
        return {entry.key: (entry.msgstr, entry.state) for entry in entries}

    before = read_states()
    file = po_file(project, "uk", "own_pages")
    subprocess.run(["msgmerge", "-q", *options, "-o", file, file, project / "locales/own_pages.pot"], check=True)
    subprocess.run(["msgfmt", "--check", "-o", tmp_path / "own_pages.mo", file], check=True)
    after_msgmerge = read_states()
    run(project, "sync")

    assert len(before) == 9
    assert {state for _, state in before.values()} == {"translated", "outdated", "draft"}
    assert after_msgmerge == read_states() == before
    assert "#~" not in file.read_text("utf-8")
