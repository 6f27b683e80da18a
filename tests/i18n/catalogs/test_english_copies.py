"""A platform that fills untranslated entries with their English has translated and reviewed nothing."""

import polib
import pytest
from apiglot.i18n.languages.prose import is_prose
from apiglot.i18n.po.formats import PO_FORMAT_HEADER

from tests.i18n.projects import DESCRIPTIONS, configure, edit_entry, make_project, po_file, read_stats, render_page, run

COLOUR = DESCRIPTIONS["colour"]


@pytest.mark.parametrize("locale", ["de", "uk", "zh-Hans"])
@pytest.mark.parametrize(
    ("english", "expected"),
    [
        ("The speed.", True),
        ("replicas is the number of pods", True),
        ("Maximum retry count.", True),
        ("List Orders", True),
        ("Pass `--force` to skip the prompt.", True),
        ("Horizontal Pod Autoscaler", False),
        ("PodSpec", False),
        ("Not Found", False),
        ("`kubectl get pods`", False),
        ("make check and install", False),
        ("ferry book --from north pier now", False),
        ("cat fares.csv | sort | ferry fares load", False),
        ("ferry sync timetable", False),
        ("https://example.com/the/guide", False),
        ("size = width * height", False),
    ],
)
def test_prose_is_told_from_names_and_commands(english, expected, locale):
    assert is_prose(english, locale) == expected


@pytest.mark.parametrize("english", ["Optional.", "Access token"])
def test_a_short_phrase_may_be_a_loan_only_in_the_latin_script(english):
    assert (is_prose(english, "de"), is_prose(english, "sr-Latn"), is_prose(english, "sr")) == (False, False, True)


def fill_with_english(project, locale):
    for file in po_file(project, locale).parent.iterdir():
        catalog = polib.pofile(str(file))
        for entry in catalog.untranslated_entries():
            if entry.msgid_plural:
                entry.msgstr_plural = dict.fromkeys(entry.msgstr_plural, entry.msgid_plural) | {0: entry.msgid}
            else:
                entry.msgstr = entry.msgid
        catalog.save()


@pytest.mark.slow
@pytest.mark.parametrize("locale", ["uk", "de"])
def test_a_filled_export_changes_no_page_and_is_not_rewritten(tmp_path, locale):
    project = make_project(tmp_path, f"en,{locale}")
    page = render_page(project, locale)

    fill_with_english(project, locale)

    assert render_page(project, locale) == page
    assert read_stats(project, locale)["total"]["reviewed"] < 20, "only names count"
    assert "so it counts as untranslated" in run(project, "check", "--only", "catalogs")
    run(project, "update")
    assert polib.pofile(str(po_file(project, locale))).find(COLOUR).msgstr == COLOUR
    assert ": up to date" in run(project, "update")


def is_translated(project, locale):
    return COLOUR not in run(project, "stats", "--locale", locale, "--next", "100")


@pytest.mark.slow
def test_a_person_can_mark_a_copy_as_intended(tmp_path):
    project = make_project(tmp_path, "en,de")
    edit_entry(project, "de", COLOUR, msgstr=COLOUR)
    assert not is_translated(project, "de")

    comment = "apiglot-ignore: text-untranslated"
    for mark in ({"notes": comment}, {"notes": f"# {comment}"}, {"notes": "", "flags": ("ignore-same",)}):
        edit_entry(project, "de", COLOUR, **mark)
        run(project, "update")
        assert is_translated(project, "de")

    edit_entry(project, "de", COLOUR, flags=())
    configure(project, checks={"ignore": [{"id": "text-untranslated", "path": "*/colour:1", "reason": "A slogan."}]})
    assert is_translated(project, "de")


def test_a_variant_of_english_needs_no_mark(tmp_path):
    project = make_project(tmp_path, "en,en-GB")

    edit_entry(project, "en-GB", COLOUR, msgstr=COLOUR)

    assert is_translated(project, "en-GB")
    assert "text-untranslated" not in run(project, "check", "--only", "catalogs")


def test_a_label_that_an_earlier_format_kept_in_english_stays_so(tmp_path):
    project = make_project(tmp_path, "en,de")
    edit_entry(project, "de", "Operations", "ui", msgstr="Operations")
    file = po_file(project, "de", "ui")
    name, number = PO_FORMAT_HEADER
    file.write_text(file.read_text(encoding="utf-8").replace(f"{name}: {number}", f"{name}: 4"), encoding="utf-8")

    run(project, "update")

    assert "## Operations" in render_page(project, "de")
