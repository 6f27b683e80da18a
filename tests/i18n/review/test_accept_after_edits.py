"""`update --accept SENTENCE` publishes again only the translations that the last edit made outdated."""

import re

import pytest

from tests.i18n.projects import edit_entry, make_project, po_file, read_entries, run, write_crd

FIRST = "Includes the lamps that are in this room."
SECOND = "Excludes the lamps that are in this room."
THIRD = "Excludes the lamps in this room."
GERMAN = "Schließt die Lampen in diesem Raum ein."
FRENCH = "Exclut les lampes de cette pièce."
POT = "locales/light.pot"


@pytest.fixture
def project(tmp_path):
    """A project with a German translation of the first text."""
    project = make_project(tmp_path, "en,de,fr", {"room": FIRST})
    edit_entry(project, "de", FIRST, msgstr=GERMAN)
    return project


def reword(project, text, *, update=True):
    run(project, "import", write_crd(project, {"room": text}))
    if update:
        run(project, "update")


def read_pot(project):
    return (project / POT).read_text(encoding="utf-8")


@pytest.mark.parametrize("update", [False, True])
def test_one_rewording_keeps_the_translation_and_names_its_english(project, update):
    reword(project, SECOND, update=update)

    output = run(project, "update", "--accept", SECOND)

    assert f"published again: the translations of “{FIRST}”" in output
    assert read_entries(project, "de")[SECOND].translated
    assert FIRST not in read_pot(project)
    assert ": up to date" in run(project, "update")


@pytest.mark.parametrize("update", [False, True])
def test_a_translation_that_missed_an_earlier_edit_stays_outdated(project, update):
    reword(project, SECOND)
    edit_entry(project, "fr", SECOND, msgstr=FRENCH)
    reword(project, THIRD, update=update)

    output = run(project, "update", "--accept", THIRD)

    assert [read_entries(project, code)[THIRD].state for code in ("de", "fr")] == ["outdated", "translated"]
    assert [f"“{SECOND}”"] == re.findall("published again: the translations of (.*)", output)
    assert re.search(f"de: skipped 1 in light.po: translates “{FIRST}”.* remove the fuzzy flag", output)


@pytest.mark.parametrize("event", ["stripped comments", "late translation", "earlier POT file", "named locale"])
def test_nothing_but_a_review_publishes_such_a_translation(project, event):
    file, first_pot = po_file(project, "de"), read_pot(project)
    first_po = file.read_bytes()
    reword(project, SECOND)
    reword(project, THIRD)
    if event == "stripped comments":
        file.write_text(re.sub(r"(?m)^#(?!,).*\n", "", file.read_text(encoding="utf-8")), encoding="utf-8")
    elif event == "late translation":
        file.write_bytes(first_po)
    elif event == "earlier POT file":
        (project / POT).write_text(first_pot, encoding="utf-8")
    options = ("--locale", "de", "--doubtful") if event == "named locale" else ()

    run(project, "update", "--accept", THIRD, *options)

    assert not read_entries(project, "de")[THIRD].is_published
    edit_entry(project, "de", THIRD, flags=())
    run(project, "update")
    assert read_entries(project, "de")[THIRD].is_published


def test_the_pot_file_keeps_the_replaced_english_until_the_last_language_is_corrected(project):
    edit_entry(project, "fr", FIRST, msgstr="Inclut les lampes de cette pièce.")
    reword(project, SECOND)
    run(project, "update", "--locale", "de", "--accept", SECOND)
    assert f'#| msgid "{FIRST}"' in read_pot(project)

    edit_entry(project, "fr", SECOND, msgstr=FRENCH, flags=())

    assert "catalog-stale" not in run(project, "check", "--only", "catalogs")
    run(project, "update")
    assert FIRST not in read_pot(project)


def test_nothing_is_restored_while_the_source_is_ahead_of_the_model(project):
    reword(project, SECOND)
    write_crd(project, {"room": THIRD})

    for_old_words = run(project, "update", "--accept", "Excludes the lamps")
    for_new_sentence = run(project, "update", "--accept", THIRD, code=3)

    assert "run `apiglot sync`, and then repeat this command" in for_old_words
    assert "run `apiglot sync`, and then repeat this command" in for_new_sentence
    assert read_entries(project, "de")[SECOND].state == "outdated"


@pytest.mark.parametrize("is_doubted_again", [False, True])
def test_the_comment_of_a_doubt_that_has_ended_does_not_hold_the_translation(project, is_doubted_again):
    edit_entry(project, "de", FIRST, notes="Doubtful: too formal")
    reword(project, SECOND)
    if is_doubted_again:
        edit_entry(project, "de", SECOND, notes=f"Doubtful: the opposite\n{read_entries(project, 'de')[SECOND].notes}")

    run(project, "update", "--accept", SECOND)

    assert read_entries(project, "de")[SECOND].is_published != is_doubted_again


def test_a_doubt_that_starts_like_an_ended_one_holds_the_translation(project):
    edit_entry(project, "de", FIRST, notes="Doubtful: too formal")
    reword(project, SECOND)
    notes = read_entries(project, "de")[SECOND].notes
    edit_entry(project, "de", SECOND, notes=f"{notes}\nDoubtful: too formal, and now the opposite")

    run(project, "update", "--accept", SECOND)

    assert not read_entries(project, "de")[SECOND].is_published
