"""A team's document is taken as written, also where its paragraphs are not those of the source."""

from pathlib import Path
from random import Random

import polib
import pytest
import yaml

from tests.commands.translating.harvested_documents import (
    SETTINGS,
    adopt,
    describe,
    describe_crd,
    harvest,
    load,
    read_crd,
    read_export,
    read_site,
    run_lines,
    save,
)
from tests.support.git_commands import git
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

CATALOG = Path("locales/de/LC_MESSAGES/common.po")
SEAT = "The seat in the lounge.\n\nSeats by the window cost more."
GERMAN = "Der Sitzplatz im Salon, am Fenster gegen Aufpreis."
FRENCH = "Le siège dans le salon.\n\nLes sièges côté fenêtre coûtent plus."


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return run_lines


def assert_shown(expected, locale="de"):
    assert read_export(locale) == expected
    assert read_site(locale) == {name: text.split("\n\n") for name, text in expected.items()}


def list_seat_entries():
    return [entry for entry in polib.pofile(str(CATALOG)) if "seat" in entry.msgid.lower()]


def edit(file, old, new):
    file.write_text(file.read_text("utf-8").replace(old, new, 1), "utf-8")


def rearrange(paragraphs, chance):
    for change in chance.sample(["add", "drop", "merge", "reorder"], chance.randint(0, 2)):
        at = chance.randrange(len(paragraphs) - 1)
        first, second = paragraphs[at : at + 2]
        paragraphs[at : at + 2] = {
            "add": [first, "Fragen beantwortet die Werkstatt.", second],
            "drop": [second],
            "merge": [f"{first} {second}"],
            "reorder": [second, first],
        }[change]
    return "\n\n".join(paragraphs)


@pytest.mark.parametrize("seed", range(2))
@pytest.mark.ci_cases(seed=[0])
def test_the_export_equals_a_rearranged_translation_and_no_outdated_text_is_published(run, seed):
    chance = Random(seed)
    steps = {f"op{number}": chance.sample(range(10, 90), chance.randint(3, 6)) for number in range(25)}
    english = {name: "\n\n".join(f"Step {step} heats the kiln." for step in own) for name, own in steps.items()}
    translation = {
        name: rearrange([f"Schritt {step} heizt den Ofen." for step in own], chance) for name, own in steps.items()
    }

    adopt(run, describe(english), de=describe(translation))

    assert_shown(translation)
    run("check")

    changed = {name: chance.choice(own) for name, own in steps.items()}
    save("en.json", describe({name: english[name].replace(f"{n} heats", f"{n} cools") for name, n in changed.items()}))
    run("import --update", "check")
    exported, site = read_export(), read_site()
    for name, step in changed.items():
        for shown in (exported[name], " ".join(site[name])):
            assert f"Step {step} cools" in shown
            assert f"Schritt {step}" not in shown


@pytest.fixture
def adopted(run):
    adopt(run, describe({"a": SEAT}), de=describe({"a": GERMAN}), fr=describe({"a": FRENCH}))
    return run


@pytest.mark.parametrize("changed", [SEAT[:-1], f"{SEAT}\n\nAsk the crew."])
def test_any_change_outdates_the_one_entry_and_leaves_other_languages_alone(adopted, changed):
    save("en.json", describe({"a": changed}))
    adopted("import --update", "check")

    (entry,) = list_seat_entries()
    assert (entry.msgstr, entry.fuzzy, entry.previous_msgid) == (GERMAN, True, SEAT)
    assert_shown({"a": changed})
    assert read_export("fr")["a"].startswith(FRENCH)

    save("en.json", describe({"a": SEAT}))
    adopted("import --update")
    assert_shown({"a": GERMAN})


def test_an_emptied_entry_gives_way_to_the_paragraphs(adopted):
    edit(CATALOG, GERMAN, "")

    adopted("update")

    assert [entry.msgid for entry in list_seat_entries()] == SEAT.split("\n\n")


def test_an_edit_of_the_document_reaches_the_entry_and_the_doc_diff(adopted):
    for command in ("init -q", "add -A", "commit -qm Start"):
        git(Path(), *command.split())
    edit(Path("de.json"), "Aufpreis", "Zuschlag")

    report = adopted("harvest --locale de de.json --accept", "generate", "diff HEAD --format markdown")

    assert_shown({"a": GERMAN.replace("Aufpreis", "Zuschlag")})
    assert "Zuschlag" in report.stdout


def test_each_place_keeps_its_own_version_also_after_another_language(run):
    german = {"a": GERMAN, "b": GERMAN, "c": "Ein Platz im Salon oder am Fenster.", "d": SEAT}
    french = {"a": FRENCH, "b": SEAT, "c": FRENCH, "d": "Le siège, plus cher côté fenêtre."}

    adopt(run, describe(dict.fromkeys("abcd", SEAT)), de=describe(german), fr=describe(french))

    assert_shown(german)
    assert_shown(french, "fr")


def test_a_crd_is_taken_as_written_too(run):
    english = {"a": SEAT, "b": "Do not open the door.", "c": "The fare."}
    translation = {"a": GERMAN, "b": "Lassen Sie die Tür zu.", "c": "Der Preis.\n\nFragen beantwortet die Werkstatt."}
    files = {"en.yaml": yaml.dump(describe_crd(english)), "de.yaml": yaml.dump(describe_crd(translation))}
    write(Path(), files | {"apiglot.yml": SETTINGS.replace(".json", ".yaml") + "layout: full\n"})

    run("import", harvest("de").replace(".json", ".yaml"), "generate --replace-harvested", "check --only catalogs")

    assert read_crd("de.yaml") == translation
    assert ["\n\n".join(texts) for name, texts in read_site().items() if name.endswith(".name")] == [
        *translation.values()
    ]

    changed = {"a": SEAT.replace("more", "less")}
    write(Path(), {"en.yaml": yaml.dump(describe_crd(english | changed))})
    run("import --update")
    assert read_crd("de.yaml") == translation | changed


def test_a_warning_is_listed_and_withholds_nothing(run):
    english = {"a": "Do not open the door.", "b": "See the [seat plan](/en/help/seats/)."}
    german = {"a": "Lassen Sie die Tür zu.", "b": "Siehe den [Sitzplan](/de/hilfe/sitze/)."}

    report = adopt(run, describe(english), de=describe(german))

    assert read_export() == german
    assert "taken: link-different" in report.stdout


def test_the_page_has_the_blocks_of_the_translation_and_no_script_or_broken_link(run):
    english = describe({"a": "See [the fares](#section/Fares)."}, f"# Seats\n\n{SEAT}\n\n# Fares\n\nAsk the crew.")
    introduction = "# Plätze\n\n- im *Salon*\n- am Fenster <script>pwned()</script> [hier](javascript:pwned())"

    adopt(run, english, de=describe({"a": "Siehe [die Preise](#section/Fares)."}, introduction))
    run("check", "build --locale de")

    pages = "".join(file.read_text("utf-8") for file in Path("site").rglob("*.html"))
    assert "<em>Salon</em>" in pages
    assert [text for text in ("<script>pwned", '"javascript:pwned', "#section-fares") if text in pages] == []
    assert "&lt;script>pwned" in load("de.json")["info"]["description"]
