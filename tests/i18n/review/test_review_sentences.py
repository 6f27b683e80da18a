"""`update --review` leads from a sentence on a page to the line to edit, and `--accept` says what it approved."""

import re
import shutil

import pytest
from apiglot import Project
from apiglot.commands.translating.selecting.sentence_search import SearchableText, find_passages
from apiglot.i18n.review.built_in_review import make_copy

from tests.i18n.projects import edit_entry, make_project, read_entries, render_page, run, write_crd

KEY = "The label key that the selector applies to."
OWN = "The `glow` of the **lamp**. It isn't measured at night."
OWN_UK = "Сяйво `glow` цієї **лампи**. Уночі його не вимірюють."
NEW = "Nobody has translated this."
REPEATED = {f"bulb{number}": f"Bulb {number} of the lamp. Keep it dry." for number in range(21)}


@pytest.fixture(scope="module")
def pristine(tmp_path_factory):
    fields = {"key": KEY, "own": OWN, "new": NEW} | REPEATED
    project = make_project(tmp_path_factory.mktemp("sentences"), "en,uk,ko", fields)
    edit_entry(project, "uk", OWN, msgstr=OWN_UK)
    return project


@pytest.fixture
def project(pristine, tmp_path):
    return shutil.copytree(pristine, tmp_path / "project")


def read_listed_lines(project, output):
    """Return the file and the content of each line that a command points to."""
    places = re.findall(r"^  (\S+):(\d+): ", output, re.MULTILINE)
    return [(file, (project / file).read_text("utf-8").split("\n")[int(line) - 1]) for file, line in places]


def entry_line(msgid, domain="light"):
    return f"locales/uk/LC_MESSAGES/{domain}.po", f'msgid "{msgid}"'


@pytest.mark.parametrize("copied", ["It isn't measured at night.", "Уночі його не вимірюють."])
def test_a_sentence_of_an_older_release_is_found_in_the_archive(project, copied):
    run(project, "import", write_crd(project, {"key": KEY, "own": "The colour."}))
    run(project, "update")
    edit_entry(project, "uk", "The colour.", msgstr="Колір.", flags=())

    output = run(project, "update", "--review", copied)

    assert "uk: 1 archived translation with this text" in output
    assert read_listed_lines(project, output) == [entry_line(OWN, "archive")]
    assert "matches no text" in run(project, "update", "--accept", copied, code=3)


def test_a_built_in_sentence_is_corrected_at_the_printed_line(project):
    seen = Project.load(project).languages.built_in("uk")["", KEY]
    assert seen in render_page(project, "uk")

    assert read_listed_lines(project, run(project, "update", "--review", seen)) == [entry_line(KEY)]
    assert not read_entries(project, "ko")[KEY].has_text

    edit_entry(project, "uk", KEY, msgstr="Ключ мітки для селектора.")
    output = run(project, "update", "--accept", seen)

    assert "uk: 1 draft marked as reviewed" in output
    assert read_listed_lines(project, output) == [entry_line(KEY)]
    assert "Ключ мітки для селектора." in render_page(project, "uk")


@pytest.mark.parametrize(
    ("copied", "heading", "msgids"),
    [
        ("Сяйво glow цієї лампи.", "1 reviewed translation", [OWN]),
        ("It isn’t measured at night", "1 reviewed translation", [OWN]),
        (NEW, "1 untranslated message", [NEW]),
        (f"own\nУночі його не вимірюють.\n{'зайве ' * 60}\n{KEY}", "1 draft", [KEY, OWN]),
        ("Bright: Сяйво glow цієї лампи.", "1 reviewed translation", [OWN]),
        (f"Dim: {NEW}\nBright: Сяйво glow цієї лампи.", "1 untranslated message", [NEW, OWN]),
        ("own\tstring\tСяйво glow цієї лампи.", "1 reviewed translation", [OWN]),
        ("own (Уночі його не вимірюють)", "1 reviewed translation", [OWN]),
    ],
    ids=["translation", "source", "untranslated", "paragraphs", "enum value", "enum values", "row", "parentheses"],
)
def test_a_sentence_is_found_in_any_state(project, copied, heading, msgids):
    output = run(project, "update", "--locale", "uk", "--review", copied)

    assert f"uk: {heading}" in output
    assert read_listed_lines(project, output) == list(map(entry_line, msgids))
    assert read_entries(project, "uk")[OWN].translated


def test_a_sentence_without_spaces_is_no_path(project):
    edit_entry(project, "ko", NEW, msgstr="켜기/끄기이다.")

    assert "ko: 1 reviewed translation" in run(project, "update", "--review", "켜기/끄기이다.")


def test_of_the_labels_with_placeholders_only_the_closest_is_found():
    passages = [
        SearchableText("ko", (text,))
        for text in ("{release}에서 추가됨", "{label} 추가됨", "{label} 추가됨: {revision}")
    ]

    assert find_passages("1.26에서 추가됨", passages, "--review") == passages[:1]


def test_a_built_in_label_gets_an_entry_that_can_be_accepted_or_corrected(project):
    output = run(project, "update", "--review", "Операції")

    assert entry_line("Operations", "ui") in read_listed_lines(project, output)
    assert "1 draft marked as reviewed" in run(project, "update", "--accept", "Операції")
    assert ": up to date" in run(project, "update")

    edit_entry(project, "uk", "Operations", "ui", msgstr="Дії", flags=())
    assert "## Дії" in render_page(project, "uk")


@pytest.mark.parametrize("copied", ["Увімкніть лампу зранку.", "Turn the lamp on."])
def test_a_sentence_of_a_hand_written_page_leads_to_that_page(project, copied):
    paragraph = "Увімкніть [лампу](index.md)"
    (project / "docs/en/use.md").write_text("# Use\n\nTurn the [lamp](index.md) on.\n")
    (project / "docs/uk/use.md").write_text(f"# Користування\n\n\n{paragraph}\nзранку.\n", "utf-8")

    assert read_listed_lines(project, run(project, "update", "--review", copied)) == [("docs/uk/use.md", paragraph)]


@pytest.mark.parametrize(
    ("copied", "message"),
    [("Keep it dry.", "is in 21 places"), ("No page says this.", "Copy a few words"), ("measured", "matches no text")],
)
def test_a_text_that_names_no_place_is_refused(project, copied, message):
    assert message in run(project, "update", "--review", copied, code=3)


def test_accept_approves_what_review_listed_including_earlier_drafts(project):
    edit_entry(project, "uk", OWN, flags=("fuzzy",))

    listed = read_listed_lines(project, run(project, "update", "--locale", "uk", "--review", "Lamp"))
    accepted = read_listed_lines(project, run(project, "update", "--locale", "uk", "--accept", "Lamp", "--doubtful"))

    assert {entry_line(KEY), entry_line(OWN)} <= set(listed)
    assert accepted == listed


def test_accept_leaves_a_copy_whose_built_in_text_changed_since_it_was_read(project):
    earlier = make_copy(read_entries(project, "uk")[KEY], "Ключ мітки з попереднього випуску.")
    edit_entry(project, "uk", KEY, msgstr=earlier.msgstr, flags=earlier.flags, notes=earlier.notes)

    assert "nobody has read it" in run(project, "update", "--accept", "uk")
    assert read_entries(project, "uk")[KEY].state == "draft"

    run(project, "update", "--accept", "uk")
    assert read_entries(project, "uk")[KEY].translated
