"""A team's translations follow a release: they are carried, and newer pages replace those that readers do not see."""

import json
import shutil

import polib
import pytest
from apiglot.files.plan import read_tree

from tests.commands.translating.kubernetes_pages import create_project, harvest_ferry, import_ferry
from tests.i18n.projects import configure, edit_entry, invoke, po_file, read_entries, read_stats, run
from tests.support.data_folder import require_data

pytestmark = pytest.mark.slow

DAWN, NOON, DUSK = (f"The gate of the ferry opens at {time}." for time in ("dawn", "noon", "dusk"))
AT_DAWN, AT_NOON = "Ворота порома відчиняються на світанку.", "Ворота порома відчиняються опівдні."
CORRECTED = "Брама порома відчиняється на світанку."
LINKED = "The gate of the ferry. More info: https://example.org/gates"
WRONG_LINK = "Ворота цього порома. Докладніше: https://example.org/ferries"
RIGHT_LINK = "Ворота цього порома. Докладніше: https://example.org/gates"
DOOR = "The door for the cars."
DOORS = {"bowDoor": DOOR, "sternDoor": DOOR}


def harvest(project, english, ukrainian, options=("--accept",)):
    return harvest_ferry(project, {"gate": english}, {"gate": ukrainian}, *options)["gate"]


def read_entry(project, msgid, domain="demo"):
    return read_entries(project, "uk", domain)[msgid]


def list_texts(project, locale):
    return [entry.msgstr for entry in polib.pofile(str(po_file(project, locale, "demo"))) if entry.msgid == DOOR]


@pytest.fixture
def translated(tmp_path):
    project = create_project(tmp_path, {"gate": DAWN})
    harvest(project, DAWN, AT_DAWN)
    return project


def test_a_verified_text_replaces_an_outdated_one_which_stays_in_the_archive(translated):
    import_ferry(translated, {"gate": NOON})

    assert harvest(translated, NOON, AT_NOON) == "taken"

    entry = read_entry(translated, NOON)
    assert (entry.msgstr, entry.translated, entry.notes) == (AT_NOON, True, "")
    assert read_entry(translated, DAWN, "archive").msgstr == AT_DAWN


def test_an_outdated_proposal_is_archived_when_it_is_replaced(tmp_path):
    project = create_project(tmp_path, {"gate": NOON})
    harvest(project, DAWN, AT_DAWN)

    harvest(project, NOON, AT_NOON)
    files = read_tree(project / "locales")
    run(project, "update")
    harvest(project, NOON, AT_NOON)

    assert read_entry(project, NOON).translated
    assert read_entry(project, DAWN, "archive").msgstr == AT_DAWN
    assert files == read_tree(project / "locales")


@pytest.mark.parametrize("work", ["approval", "edit", "doubt", "doubt before the release"])
def test_the_work_of_a_person_is_not_replaced(translated, work):
    if work == "doubt before the release":
        edit_entry(translated, "uk", DAWN, "demo", flags=("fuzzy",), notes="Doubtful: too early")
    import_ferry(translated, {"gate": NOON})
    notes = polib.pofile(str(po_file(translated, "uk", "demo"))).find(NOON).tcomment
    changes = {"approval": {"flags": ()}, "edit": {"msgstr": CORRECTED}, "doubt": {"notes": f"{notes}\nDoubtful: no"}}
    edit_entry(translated, "uk", NOON, "demo", **changes.get(work, {}))
    before = read_entry(translated, NOON)

    assert harvest(translated, NOON, AT_NOON) != "taken"

    entry = read_entry(translated, NOON)
    assert (entry.msgstr, entry.state) == (before.msgstr, before.state)
    assert AT_NOON in entry.notes


@pytest.mark.parametrize("since", ["nothing", "a correction", "two releases", "emptying"])
def test_a_text_that_was_read_for_other_english_is_never_approved(translated, since):
    if since == "a correction":
        edit_entry(translated, "uk", DAWN, "demo", msgstr=CORRECTED)
    if since == "two releases":
        import_ferry(translated, {"gate": DUSK})
        edit_entry(translated, "uk", DUSK, "demo", msgstr="Ворота порома відчиняються в сутінках.", flags=())
    import_ferry(translated, {"gate": NOON})
    if since == "emptying":
        edit_entry(translated, "uk", NOON, "demo", msgstr="", flags=(), notes="", previous="")

    for _ in range(2):
        assert harvest(translated, NOON, AT_DAWN) == "doubtful"
        assert not read_entry(translated, NOON).translated

    harvest(translated, NOON, AT_NOON)
    assert (read_entry(translated, NOON).msgstr, read_entry(translated, NOON).translated) == (AT_NOON, True)


@pytest.mark.parametrize("flags", [(), ("fuzzy",)], ids=["approved", "still outdated"])
def test_a_stale_text_is_not_quoted_beside_its_correction(translated, flags):
    import_ferry(translated, {"gate": NOON})
    edit_entry(translated, "uk", NOON, "demo", msgstr=AT_NOON, flags=flags)

    for _ in range(2):
        assert harvest(translated, NOON, AT_DAWN) == "doubtful"
        entry = read_entry(translated, NOON)
        assert (entry.msgstr, AT_DAWN in entry.notes) == (AT_NOON, False)


@pytest.mark.parametrize("text", [AT_DAWN, CORRECTED], ids=["the translation", "a quoted one"])
def test_without_the_record_the_catalogs_show_what_was_read_for_other_english(translated, text):
    harvest(translated, DAWN, CORRECTED)
    (translated / "locales/uk/harvested-places.txt").unlink()
    import_ferry(translated, {"gate": NOON})

    assert harvest(translated, NOON, text) == "doubtful"
    assert read_entry(translated, NOON).state == "outdated"


def test_without_the_record_an_unchanged_page_shows_it_even_after_a_correction(translated):
    (translated / "locales/uk/harvested-places.txt").unlink()
    edit_entry(translated, "uk", DAWN, "demo", msgstr=CORRECTED)
    import_ferry(translated, {"gate": NOON})

    for _ in range(2):
        assert harvest(translated, NOON, AT_DAWN) == "doubtful"
        assert read_entry(translated, NOON).state == "outdated"


def test_a_restyled_text_is_still_that_of_the_other_english(translated):
    import_ferry(translated, {"gate": NOON})

    assert harvest(translated, NOON, AT_DAWN.lower().rstrip(".")) == "doubtful"


def test_a_guess_of_too_old_a_release_is_not_recorded(tmp_path):
    project = create_project(tmp_path, {"gate": NOON})
    harvest(project, DAWN, AT_NOON)
    edit_entry(project, "uk", NOON, "demo", msgstr="", flags=(), notes="", previous="")

    assert harvest(project, NOON, AT_NOON) == "taken"


def test_a_description_is_not_taken_while_one_paragraph_keeps_another_text(tmp_path):
    second, translation = "Cars wait in front of it.", "Автомобілі чекають перед ними."
    project = create_project(tmp_path, {"gate": f"{DAWN}\n\n{second}"})
    edit_entry(project, "uk", DAWN, "demo", msgstr=CORRECTED, flags=("fuzzy",))

    assert harvest(project, f"{DAWN}\n\n{second}", f"{AT_DAWN}\n\n{translation}", options=()) == "kept"


@pytest.fixture
def held_back(tmp_path):
    project = create_project(tmp_path, {"gate": LINKED})
    assert harvest(project, LINKED, WRONG_LINK) == "doubtful"
    return project


def test_a_held_back_draft_says_why_until_the_checks_let_it_pass(held_back):
    entry = read_entry(held_back, LINKED)
    assert (entry.state, "held back: link-different" in entry.notes) == ("draft", True)
    files = read_tree(held_back / "locales")
    harvest(held_back, LINKED, WRONG_LINK)
    assert files == read_tree(held_back / "locales")

    configure(held_back, checks={"ignore": [{"id": "link-different", "reason": "Our own page"}]})
    edit_entry(held_back, "uk", LINKED, "demo", notes=f"{entry.notes}\napiglot-ignore: link-different")
    harvest(held_back, LINKED, WRONG_LINK)

    entry = read_entry(held_back, LINKED)
    assert (entry.translated, "held back" in entry.notes) == (True, False)


def test_a_corrected_page_replaces_a_held_back_draft_which_a_comment_quotes(held_back):
    assert harvest(held_back, LINKED, RIGHT_LINK) == "taken"

    entry = read_entry(held_back, LINKED)
    assert (entry.msgstr, entry.translated, entry.notes) == (RIGHT_LINK, True, f"Also translated as: {WRONG_LINK}")


def test_a_faultless_draft_is_not_replaced(tmp_path):
    project = create_project(tmp_path, {"gate": DAWN})
    harvest(project, DAWN, AT_DAWN, options=())

    assert harvest(project, DAWN, CORRECTED, options=()) == "kept"
    assert read_entry(project, DAWN).msgstr == AT_DAWN


def test_ci_annotates_a_draft_only_if_readers_see_it(held_back):
    def count_annotations():
        return run(held_back, "check", "--only", "catalogs", "--format", "github").count("::warning title=link-")

    assert count_annotations() == 0
    assert "link-different" in run(held_back, "check", "--only", "catalogs")
    configure(held_back, translations={"publish_drafts": True})
    assert count_annotations() == 1


@pytest.mark.parametrize(
    ("bow", "entries"),
    [("Двері, призначені для автомобілів.", 1), ("bowDoor — двері для автомобілів.", 2)],
    ids=["another wording", "a wording that names its field"],
)
def test_a_message_of_kubernetes_is_split_only_if_a_wording_fits_only_its_field(tmp_path, bow, entries):
    project = create_project(tmp_path, DOORS, "en,uk,ko")
    stern = "Двері для цих автомобілів."

    harvest_ferry(project, DOORS, {"bowDoor": bow, "sternDoor": stern}, "--accept")

    assert (len(list_texts(project, "uk")), len(list_texts(project, "ko"))) == (entries, entries)
    assert all(text in po_file(project, "uk", "demo").read_text("utf-8") for text in (bow, stern))


def test_a_wording_with_a_wrong_link_loses_to_a_faultless_one(tmp_path):
    fields = dict.fromkeys(("bowDoor", "sideDoor", "sternDoor"), LINKED)
    project = create_project(tmp_path, fields)

    harvest_ferry(project, fields, dict.fromkeys(fields, WRONG_LINK) | {"sternDoor": RIGHT_LINK}, "--accept")

    assert (read_entry(project, LINKED).msgstr, read_entry(project, LINKED).translated) == (RIGHT_LINK, True)


def test_the_wordings_of_a_split_message_follow_the_openings_of_their_fields(tmp_path):
    project = create_project(tmp_path, DOORS)
    wordings = {"bowDoor": "bowDoor — двері для автомобілів.", "sternDoor": "Двері для цих автомобілів."}
    harvest_ferry(project, DOORS, wordings, "--accept")
    opened = {name: f"{name} is the door for the cars." for name in DOORS}

    import_ferry(project, opened)

    entries = [read_entry(project, opened[name]) for name in DOORS]
    assert [(entry.msgstr, entry.translated) for entry in entries] == [(text, True) for text in wordings.values()]


def test_pages_of_the_english_without_its_opening_are_current(tmp_path):
    opened = "gate is the gate of the ferry, which opens at dawn."
    project = create_project(tmp_path, {"gate": opened})

    assert harvest(project, "The gate of the ferry, which opens at dawn.", AT_DAWN) == "taken"
    assert harvest(project, opened, AT_DAWN) == "kept"
    assert read_entry(project, opened).translated


@pytest.mark.usefixtures("data")
@pytest.mark.repeats("test_a_verified_text_replaces_an_outdated_one_which_stays_in_the_archive")
def test_the_ukrainian_of_1_35_follows_kubernetes_1_38(tmp_path):
    project = tmp_path / "project"
    invoke("init", project, "--locales", "en,uk", "--no-commit-pages")
    configure(project, only=["core/v1", "apps/v1", "batch/v1", "storage/v1", "flowcontrol/v1"])

    def take_in(release):
        document = shutil.copy(require_data(f"kubernetes/upstream/kubernetes-{release}-swagger.json"), project)
        run(project, "import", document)
        run(project, "update")
        return document

    def harvest_pages(pages, document):
        return run(project, "harvest", "--locale", "uk", require_data(pages), "--source-pages", document, "--accept")

    def measure_share():
        total = read_stats(project, "uk")["total"]
        return total["reviewed_words"] / total["words"]

    def list_entries():
        catalogs = (polib.pofile(str(path)) for path in project.glob("locales/uk/LC_MESSAGES/*.po"))
        return [entry for catalog in catalogs for entry in catalog]

    take_in("1.37")
    harvest_pages("website/uk", require_data("openapi/kubernetes-1.35-swagger.json"))
    document = take_in("1.38")
    assert measure_share() >= 0.68
    before = [entry for entry in list_entries() if entry.msgstr and "Origin: " not in entry.tcomment]

    output = harvest_pages("website-1.38/uk", document)

    assert measure_share() >= 0.92
    assert len(output.splitlines()) < 200
    after = list_entries()
    approved = {(entry.msgid, entry.msgstr) for entry in after if entry.translated()}
    assert {(entry.msgid, entry.msgstr) for entry in before if entry.translated()} <= approved
    stored = json.dumps([(entry.msgstr, entry.tcomment) for entry in after], ensure_ascii=False)
    assert [entry.msgstr for entry in before if json.dumps(entry.msgstr, ensure_ascii=False)[1:-1] not in stored] == []
