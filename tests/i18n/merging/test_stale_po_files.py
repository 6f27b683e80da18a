"""A PO file that a translator returns after the English changed is outdated work, whichever release wrote it."""

import re
import subprocess

import polib
import pytest

from tests.i18n.projects import make_project, po_file, read_entries, render_page, run, write_crd

HEAT, WIDTH = "The heat in degrees.", "The width of the shelf."
GERMAN = {HEAT: "Die Hitze in Grad.", WIDTH: "Die Breite des Regals.", "> Switch it off": "> Schalte sie aus"}
HEADER = re.compile(r'"X-Apiglot-Catalog-Format: \d+\\n"\n')


def return_late(tmp_path, before, after, *, edit=str, version="v1"):
    """Translate a copy of the PO file, change the English and update, then put the copy back and update again."""
    project = make_project(tmp_path, "en,de", before)
    branch = polib.pofile(str(po_file(project, "de")), wrapwidth=30)
    for entry in branch:
        entry.msgstr = GERMAN.get(entry.msgid, "")
    crd = write_crd(project, after)
    crd.write_text(crd.read_text().replace("name: v1\n", f"name: {version}\n"))
    run(project, "import", crd, "--update")
    po_file(project, "de").write_text(edit(str(branch)), encoding="utf-8")
    run(project, "update")
    assert ": up to date" in run(project, "update")
    return project


@pytest.mark.slow
@pytest.mark.parametrize(
    "edit",
    [str, lambda text: HEADER.sub("", text), lambda text: re.sub(r"(?m)^#.*\n", "", text)],
    ids=["current", "without the format", "without comments"],
)
def test_a_stale_file_gives_outdated_entries_and_publishes_nothing(tmp_path, edit):
    after = {"heat": f"{HEAT} Defaults to 900.", "width": "The width of the lowest shelf."}

    project = return_late(tmp_path, {"heat": HEAT, "width": WIDTH}, after, edit=edit)

    entries = read_entries(project, "de")
    assert [(entries[text].state, entries[text].previous, entries[text].msgstr) for text in after.values()] == [
        ("outdated", english, GERMAN[english]) for english in (HEAT, WIDTH)
    ]
    page = render_page(project, "de")
    assert not any(translation in page for translation in GERMAN.values())
    assert HEADER.search(po_file(project, "de").read_text(encoding="utf-8"))


def test_a_rewritten_description_is_found_by_its_field_in_a_new_version(tmp_path):
    after = {"heat": "How hot it gets.", "width": "How much fits."}

    project = return_late(tmp_path, {"heat": HEAT, "width": WIDTH}, after, version="v2")

    entries = read_entries(project, "de")
    assert [entries[text].previous for text in after.values()] == [HEAT, WIDTH]


def test_a_cosmetic_change_keeps_a_stale_translation(tmp_path):
    project = return_late(tmp_path, {"heat": HEAT}, {"heat": HEAT.lower()})

    assert GERMAN[HEAT] in render_page(project, "de")


def test_each_paragraph_gets_its_own_predecessor(tmp_path):
    after = {"heat": "It is hot.\n\nThe heat in whole degrees.\n\nThe width of a shelf."}

    project = return_late(tmp_path, {"heat": f"{HEAT}\n\n{WIDTH}"}, after)

    entries = read_entries(project, "de")
    assert [entries[text].previous for text in after["heat"].split("\n\n")] == ["", HEAT, WIDTH]


@pytest.mark.parametrize("changed", ["heat", "warmth"])
def test_a_text_that_two_fields_shared_is_offered_to_the_one_that_changed(tmp_path, changed):
    before, new = {"heat": HEAT, "warmth": HEAT}, "The heat in whole degrees."

    project = return_late(tmp_path, before, before | {changed: new})

    entries = read_entries(project, "de")
    assert entries[HEAT].translated
    assert (entries[new].state, entries[new].previous) == ("outdated", HEAT)


def test_a_quote_that_gained_a_line_is_not_published_half_in_english(tmp_path):
    before, after = {"heat": "> Switch it off"}, {"heat": "> Switch it off\n> before you leave."}

    project = return_late(tmp_path, before, after, edit=lambda text: HEADER.sub("", text))

    assert read_entries(project, "de")["> Switch it off before you leave."].state == "outdated"


def test_a_file_without_the_format_passes_the_check_and_is_left_alone(lamps):
    file = po_file(lamps, "uk")
    current = file.read_text(encoding="utf-8")
    file.write_text(HEADER.sub("", current), encoding="utf-8")

    assert "catalog-stale" not in run(lamps, "check", "--only", "catalogs")
    run(lamps, "update")

    assert file.read_text(encoding="utf-8") == HEADER.sub("", current)


def test_catalogs_that_only_have_an_earlier_number_pass_the_check_until_an_update_raises_it(lamps):
    current = {file: file.read_text(encoding="utf-8") for file in lamps.glob("locales/**/*.po*")}
    for file, text in current.items():
        file.write_text(re.sub(r"Format: \d+", "Format: 9", text), encoding="utf-8")

    assert "catalog-stale" not in run(lamps, "check", "--only", "catalogs")
    run(lamps, "update")

    assert current == {file: file.read_text(encoding="utf-8") for file in current}


def test_a_file_of_a_later_release_is_refused_and_left_alone(lamps):
    file = po_file(lamps, "uk")
    later = re.sub(r"Format: \d+", "Format: 99", file.read_text(encoding="utf-8"))
    file.write_text(later, encoding="utf-8")

    assert "light.po: has catalog format 99" in run(lamps, "update", code=3)
    assert file.read_text(encoding="utf-8") == later


def git(project, *words):
    identity = ("-c", "user.name=Test", "-c", "user.email=test@example.org")
    return subprocess.run(["git", *identity, *words], cwd=project, check=False, capture_output=True).returncode


@pytest.mark.slow
@pytest.mark.parametrize("resolution", ["--theirs", "--union"])
def test_git_does_not_join_the_new_english_with_a_translation_of_the_old(tmp_path, resolution):
    old = "The heat must not exceed the limit that the maker prints on the label under the base of the lamp."
    new = old.replace("must not", "is to")
    german = "Die Hitze darf die Grenze nicht überschreiten, die der Hersteller auf das Etikett unter dem Fuß druckt."
    project = make_project(tmp_path, "en,de", {"heat": old})
    file, base, branch = po_file(project, "de"), tmp_path / "base.po", tmp_path / "branch.po"
    catalog = polib.pofile(str(file), wrapwidth=0)
    catalog.save(str(file))
    catalog.save(str(base))
    catalog.find(old).msgstr = german
    catalog.save(str(branch))
    run(project, "import", write_crd(project, {"heat": new}), "--update")
    assert read_entries(project, "de")[new].state == "untranslated"

    assert git(project, "merge-file", "--stdout", file, base, branch) == 1, "one conflict"
    git(project, "merge-file", resolution, file, base, branch)
    run(project, "update")

    entry = read_entries(project, "de")[new]
    assert entry.state == "outdated"
    assert german in entry.msgstr
