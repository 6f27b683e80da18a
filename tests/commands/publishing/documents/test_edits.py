"""An edit of a translated document is reported, harvested and never overwritten."""

import json
import re
import shutil
import zlib
from pathlib import Path

import polib
import pytest
import yaml

from tests.support.command_line import run_line
from tests.support.git_commands import git
from tests.support.small_sources import LAMP, snapshot, write

pytestmark = pytest.mark.slow

ENGLISH = """\
openapi: 3.0.3
info: {title: Harbour, version: "1", description: Rents berths.}
paths:
  /berths:
    get:
      summary: List the berths
      description: |
        The list is sorted by name.

        It has only free berths.
      responses:
        "200": {description: The berths were found.}
    post:
      summary: Book a berth
      responses:
        "201": {description: The berth is yours.}
  /boats:
    get:
      summary: List the boats
      responses:
        "200": {description: The boats were found.}
"""
DOCUMENT = "openapi.de.yaml"
ARCHIVE = Path("locales/de/LC_MESSAGES/archive.po")
HOOK = "import --if-present --update"


@pytest.fixture
def run(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return run_line


def start(run, files, output, locales="en, de, fr"):
    outputs = f'outputs: [{{format: source, folder: "{output}"}}]'
    settings = f"locales: [{locales}]\nsite: false\nsources: {{api: {next(iter(files))}}}\n{outputs}\n"
    write(Path(), {**files, "apiglot.yml": settings})
    run(HOOK)


@pytest.fixture
def harbour(run):
    start(run, {"openapi.yaml": ENGLISH}, "openapi.{locale}.yaml")
    return run


def read(name):
    return Path(name).read_text(encoding="utf-8")


def edit(name, old, new):
    assert old in read(name)
    write(Path(), {name: read(name).replace(old, new)})


def find_entry(msgid):
    entries = (polib.pofile(str(file)).find(msgid) for file in Path("locales/de/LC_MESSAGES").glob("*.po"))
    return next(filter(None, entries))


def list_translations():
    catalog = polib.pofile("locales/de/LC_MESSAGES/common.po")
    return {entry.msgid: entry.msgstr for entry in catalog if entry.msgstr}


def translate(msgid, msgstr, *flags):
    catalog = polib.pofile("locales/de/LC_MESSAGES/common.po", wrapwidth=0)
    catalog.find(msgid).msgstr = msgstr
    catalog.find(msgid).flags += flags
    catalog.save()


def follow_advice(run):
    """Run the command that a refused `generate` prints, then `generate`."""
    run(re.search(r"`apiglot (.*?)`", run("generate", exit_code=3).stderr)[1])
    run("generate")


def commit():
    git(Path(), "add", ".")
    git(Path(), "commit", "-qm", "Change")


def test_an_edit_is_reported_and_blocks_every_command_until_it_is_harvested(harbour):
    edit(DOCUMENT, "Book a berth", "Liegeplatz buchen")
    edited = read(DOCUMENT)

    findings = json.loads(harbour("check --format json", exit_code=1).stdout)["findings"]
    assert [(each["check"], each["file"]) for each in findings if each["severity"] == "error"] == [
        ("document-edited", DOCUMENT)
    ]
    for command in (HOOK, "generate --replace-harvested", "generate --format source --output openapi.{locale}.yaml"):
        harbour(command, exit_code=3)
        assert read(DOCUMENT) == edited

    follow_advice(harbour)
    assert list_translations() == {"Book a berth": "Liegeplatz buchen"}
    assert read(DOCUMENT) == edited
    harbour("check")


def test_a_correction_replaces_the_translation_and_quotes_the_old_one(harbour):
    translate("Book a berth", "Liegeplatz mieten")
    translate("The list is sorted by name.", "Die Liste ist nach Namen sortiert.")
    harbour("generate")
    edit(DOCUMENT, "mieten", "buchen")
    edit(DOCUMENT, "It has only free berths.", "Sie enthält nur freie Liegeplätze.")

    follow_advice(harbour)

    assert "Liegeplatz buchen" in read(DOCUMENT)
    assert "Sie enthält nur freie Liegeplätze." in read(DOCUMENT)
    assert find_entry("Book a berth").tcomment == "Also translated as: Liegeplatz mieten"
    assert find_entry("The list is sorted by name.").tcomment == ""


def test_an_edit_that_repeats_another_line_is_harvested(harbour):
    translate("List the berths", "Alle auflisten")
    harbour("generate")
    edit(DOCUMENT, "List the boats", "Alle auflisten")

    follow_advice(harbour)

    assert list_translations() == {"List the berths": "Alle auflisten", "List the boats": "Alle auflisten"}


def test_without_accept_an_edit_waits_in_the_catalog(harbour):
    translate("Book a berth", "Liegeplatz mieten")
    harbour("generate")
    edit(DOCUMENT, "mieten", "buchen")
    edit(DOCUMENT, "List the boats", "Boote auflisten")

    assert "the catalog keeps its own translation" in harbour(f"harvest --locale de {DOCUMENT}").stderr
    harbour("generate")

    assert "Liegeplatz mieten" in read(DOCUMENT)
    assert "Liegeplatz buchen" in find_entry("Book a berth").tcomment
    assert (find_entry("List the boats").msgstr, find_entry("List the boats").fuzzy) == ("Boote auflisten", True)


def test_outdated_text_and_drafts_beside_an_edit_are_not_harvested(harbour):
    edit("apiglot.yml", "site: false", "site: false\ntranslations: {publish_drafts: true}")
    translate("Book a berth", "Liegeplatz mieten")
    translate("The list is sorted by name.", "Die Liste ist nach Namen sortiert.", "fuzzy")
    harbour("generate")
    edit(DOCUMENT, "It has only free berths.", "Sie enthält nur freie Liegeplätze.")
    edit(DOCUMENT, "Rents berths.", "Vermietet Liegeplätze.")
    translate("Book a berth", "Liegeplatz buchen")
    edit("openapi.yaml", "List the boats", "Show the boats")

    follow_advice(harbour)

    assert list_translations() == {
        "Book a berth": "Liegeplatz buchen",
        "It has only free berths.": "Sie enthält nur freie Liegeplätze.",
        "Rents berths.": "Vermietet Liegeplätze.",
        "The list is sorted by name.": "Die Liste ist nach Namen sortiert.",
    }
    assert find_entry("The list is sorted by name.").fuzzy


def test_an_edit_of_a_text_that_has_changed_since_is_not_accepted_unless_its_source_is_given(harbour):
    edit(DOCUMENT, "List the boats", "Boote auflisten")
    edit("openapi.yaml", "List the boats", "List the yachts")

    harbour(f"harvest --locale de {DOCUMENT} --accept")
    assert find_entry("List the yachts").fuzzy

    harbour(f"harvest --locale de {DOCUMENT} --source-pages openapi.yaml --accept")
    assert not find_entry("List the yachts").fuzzy


def test_an_edit_that_no_message_can_take_is_archived(harbour):
    edit(DOCUMENT, "  /boats:", "  # Noch prüfen\n  x-hinweis: Nur im Sommer\n  /boats:")

    follow_advice(harbour)

    assert "Sommer" not in read(DOCUMENT)
    assert re.findall("Noch prüfen|Nur im Sommer", read("locales/de/LC_MESSAGES/archive.po")) == [
        "Nur im Sommer",
        "Noch prüfen",
    ]


def test_an_edit_is_not_harvested_into_another_language(harbour):
    edit(DOCUMENT, "Book a berth", "Liegeplatz buchen")

    assert "--locale de" in harbour(f"harvest --locale fr {DOCUMENT}", exit_code=3).stderr


SPLIT = {
    "spec/openapi.yaml": ENGLISH.replace("{description: The berth is yours.}", "{$ref: booked.yaml}").replace(
        "description: Rents berths.", "description: {$ref: intro.md}"
    ),
    "spec/booked.yaml": "description: The berth is yours.\n",
    "spec/intro.md": "Rents berths.\n",
}


@pytest.mark.parametrize(
    ("files", "name", "english"),
    [
        ({"openapi.json": json.dumps(yaml.safe_load(ENGLISH))}, "openapi.json", "The berth is yours."),
        ({"openapi.json": json.dumps(yaml.safe_load(ENGLISH), indent=2)}, "openapi.json", "The berth is yours."),
        (SPLIT, "booked.yaml", "The berth is yours."),
        (SPLIT, "intro.md", "Rents berths."),
        ({"lamp.yaml": LAMP}, "lamp.yaml", "The power of the bulb."),
    ],
    ids=["one line of JSON", "JSON", "referenced YAML", "referenced Markdown", "CRD"],
)
def test_an_edit_of_any_kind_of_document_is_harvested(run, files, name, english):
    start(run, files, "out/{locale}")
    edit(f"out/de/{name}", english, "Ein deutscher Satz.")

    follow_advice(run)

    assert find_entry(english).msgstr == "Ein deutscher Satz."
    assert "Ein deutscher Satz." in read(f"out/de/{name}")


def test_a_windows_checkout_is_no_edit(harbour):
    for file in (Path(DOCUMENT), *Path(".apiglot-checksums").iterdir()):
        file.write_bytes(file.read_bytes().replace(b"\n", b"\r\n"))
    harbour("check --only pages")
    translate("Book a berth", "Liegeplatz buchen")

    harbour("generate")

    assert "Liegeplatz buchen" in read(DOCUMENT)


@pytest.mark.parametrize(
    ("other", "resolved"),
    [("The boats were found.", []), ("List the berths", []), ("List the berths", [DOCUMENT])],
    ids=["clean", "conflict", "conflict left only in the checksums"],
)
def test_a_merge_of_two_regenerated_copies_is_no_edit(harbour, other, resolved):
    git(Path(), "init", "-qb", "main")
    commit()
    git(Path(), "checkout", "-qb", "other")
    translate(other, "Etwas anderes")
    harbour("generate")
    commit()
    git(Path(), "checkout", "-q", "main")
    translate("List the berths", "Liegeplätze auflisten")
    harbour("generate")
    commit()
    if other == "List the berths":
        with pytest.raises(Exception, match="returned non-zero"):
            git(Path(), "merge", "other")
        assert "<<<<<<<" in read(DOCUMENT)
        git(Path(), "checkout", "--ours", "locales", *resolved)
    else:
        git(Path(), "merge", "--no-edit", "other")
    translate("Book a berth", "Liegeplatz buchen")

    harbour("generate")

    assert "Liegeplatz buchen" in read(DOCUMENT)
    harbour("check --only pages")


def test_checksums_that_were_not_committed_with_their_document_are_reported(harbour):
    checksums = read(f".apiglot-checksums/{DOCUMENT}.txt")
    translate("Book a berth", "Liegeplatz buchen")
    harbour("generate")
    write(Path(), {f".apiglot-checksums/{DOCUMENT}.txt": checksums})

    assert f"{DOCUMENT}.txt:" in harbour("check --only pages", exit_code=1).output
    harbour("generate")
    harbour("check --only pages")


def publish(run, msgstr):
    translate("Book a berth", msgstr)
    run("generate")


def part_from_checksums(run, mishap):
    """Leave a document that says "mieten", checksums of another version, and a catalog that says "buchen"."""
    git(Path(), "init", "-q")
    commit()
    publish(run, "Liegeplatz mieten")
    if mishap == "committed alone":
        git(Path(), "checkout", ".apiglot-checksums")
        commit()
        translate("Book a berth", "Liegeplatz buchen")
        edit("openapi.yaml", 'version: "1"', 'version: "2"')
    else:
        commit()
        publish(run, "Liegeplatz buchen")
        if mishap != "restored":
            commit()
        git(Path(), "checkout", "HEAD" if mishap == "restored" else "HEAD~", DOCUMENT)
        if mishap == "reverted in a commit":
            commit()
    shutil.rmtree(".apiglot")


MISHAPS = ["committed alone", "restored", "reverted", "reverted in a commit"]


@pytest.mark.parametrize("mishap", MISHAPS)
def test_a_generated_version_without_its_checksums_is_outdated_and_not_edited(harbour, mishap):
    part_from_checksums(harbour, mishap)

    assert "document-edited" not in harbour("check", exit_code=1).output
    harbour(f"harvest --locale de {DOCUMENT} --accept")
    assert "warning" not in harbour(HOOK).stderr

    assert list_translations() == {"Book a berth": "Liegeplatz buchen"}
    assert "Liegeplatz buchen" in read(DOCUMENT)


@pytest.mark.parametrize("mishap", ["committed alone", "restored", "reverted in a commit"])
def test_an_edit_of_such_a_version_does_not_bring_its_old_translations_back(harbour, mishap):
    part_from_checksums(harbour, mishap)
    edit(DOCUMENT, "List the boats", "Boote auflisten")
    commit()

    follow_advice(harbour)

    assert list_translations() == {"Book a berth": "Liegeplatz buchen", "List the boats": "Boote auflisten"}


SORTED, FREE = "The list is sorted by name.", "It has only free berths."


@pytest.mark.parametrize("is_clone", [False, True], ids=["without git", "new clone"])
@pytest.mark.parametrize("indent", [None, 2], ids=["one line", "indented"])
@pytest.mark.ci_each_value
def test_an_outdated_text_on_the_line_of_an_edit_is_not_harvested(run, indent, is_clone):
    start(run, {"api.json": json.dumps(yaml.safe_load(ENGLISH), indent=indent)}, "api.{locale}.json")
    translate(SORTED, "Die Liste ist nach Namen geordnet.")
    publish(run, "Liegeplatz mieten")
    if is_clone:
        git(Path(), "init", "-q")
        shutil.rmtree(".apiglot")
        commit()
    newer = {SORTED: "Die Liste ist nach Namen sortiert.", "Book a berth": "Liegeplatz buchen"}
    for msgid, msgstr in newer.items():
        translate(msgid, msgstr)
    edit("api.de.json", FREE, "Sie enthält nur freie Liegeplätze.")

    follow_advice(run)

    assert list_translations() == {**newer, FREE: "Sie enthält nur freie Liegeplätze."}


@pytest.mark.parametrize("added", ["Im Winter ist der Hafen geschlossen.", "- Im Winter geschlossen"])
@pytest.mark.parametrize("before", ["Die Liste ist", "Sie enthält"])
@pytest.mark.ci_each_value
def test_corrections_beside_an_added_paragraph_are_accepted(harbour, before, added):
    translate(SORTED, "Die Liste ist nach Namen geordnet.")
    translate(FREE, "Sie enthält nur leere Liegeplätze.")
    harbour("generate")
    edit(DOCUMENT, "geordnet", "sortiert")
    edit(DOCUMENT, "leere", "freie")
    edit(DOCUMENT, before, f"{added}\n\n        {before}")

    follow_advice(harbour)

    assert list_translations() == {
        SORTED: "Die Liste ist nach Namen sortiert.",
        FREE: "Sie enthält nur freie Liegeplätze.",
    }
    assert not find_entry(SORTED).fuzzy
    assert "Im Winter" in read("locales/de/LC_MESSAGES/archive.po")


def test_a_correction_beside_a_removed_paragraph_is_accepted(harbour):
    translate(SORTED, "Die Liste ist nach Namen geordnet.")
    translate(FREE, "Sie enthält nur leere Liegeplätze.")
    harbour("generate")
    edit(DOCUMENT, "Die Liste ist nach Namen geordnet.\n\n        Sie enthält nur leere", "Sie enthält nur freie")

    follow_advice(harbour)

    assert list_translations() == {
        SORTED: "Die Liste ist nach Namen geordnet.",
        FREE: "Sie enthält nur freie Liegeplätze.",
    }


def test_a_split_paragraph_is_not_cut_short(harbour):
    translate(SORTED, "Die Liste ist nach dem Namen des Platzes sortiert. Von A bis Z.")
    harbour("generate")
    edit(DOCUMENT, " Von A", "\n\n        Von A")

    follow_advice(harbour)

    assert list_translations() == {SORTED: "Die Liste ist nach dem Namen des Platzes sortiert. Von A bis Z."}


def test_different_edits_of_a_shared_text_each_stay_at_their_place(run):
    start(run, {"openapi.yaml": ENGLISH.replace("The boats were", "The berths were")}, "openapi.{locale}.yaml")
    translate("The berths were found.", "Die Plätze wurden gefunden.")
    run("generate")
    write(Path(), {DOCUMENT: read(DOCUMENT).replace("Plätze", "Liegeplätze", 1).replace("Plätze", "Stege", 1)})
    edited = read(DOCUMENT)

    follow_advice(run)

    assert read(DOCUMENT) == edited
    entries = [entry for entry in polib.pofile("locales/de/LC_MESSAGES/common.po") if entry.msgctxt]
    assert [entry.tcomment for entry in entries] == ["Also translated as: Die Plätze wurden gefunden."] * 2


def test_a_correction_keeps_a_quoted_text_that_starts_like_it(harbour):
    publish(harbour, "Liegeplatz buchen lassen")
    for old, new in (("buchen lassen", "mieten"), ("mieten", "buchen")):
        edit(DOCUMENT, old, new)
        follow_advice(harbour)

    assert find_entry("Book a berth").tcomment.splitlines() == [
        "Also translated as: Liegeplatz buchen lassen",
        "Also translated as: Liegeplatz mieten",
    ]


@pytest.mark.usefixtures("harbour")
def test_yaml_says_that_it_is_generated_and_where_to_translate():
    notice, _, rest = read(DOCUMENT).partition("\n")

    assert re.match(r"# Generated by Apiglot\. .*translate in locales/de/LC_MESSAGES/", notice)
    assert rest == ENGLISH
    assert "change its source" in read("openapi.en.yaml")


@pytest.mark.parametrize("output", ["openapi.{locale}.yaml", "{locale}/openapi.yaml", "out/{locale}"])
def test_the_document_of_a_removed_language_is_reported_and_removed(run, output):
    start(run, {"openapi.yaml": ENGLISH}, output)
    edit("apiglot.yml", ", fr]", "]")
    shutil.rmtree("locales/fr")

    assert "page-orphaned" in run("check", exit_code=1).output
    run("generate")

    assert [path for path in snapshot(Path()) if re.search(r"\bfr\b", path) and ".apiglot/" not in path] == []
    run("check")


def test_the_edited_document_of_a_removed_language_stays(harbour):
    edit(DOCUMENT, "Book a berth", "Liegeplatz buchen")
    edit("apiglot.yml", " de,", "")

    assert "move or delete it" in harbour("generate", exit_code=3).stderr
    assert "Liegeplatz buchen" in read(DOCUMENT)


def test_a_run_for_one_language_keeps_the_others(harbour):
    harbour("generate --locale de")
    harbour("generate openapi.yaml --format source --output other.{locale}.yaml --locale fr")
    harbour("generate openapi.yaml --format source --output other.{locale}.yaml --locale de")

    assert Path("openapi.fr.yaml").is_file()
    assert Path("other.fr.yaml").is_file()


def test_the_advice_after_a_change_of_the_source_language_works(run):
    start(run, {"en.yaml": ENGLISH}, "{locale}.yaml", locales="en, de")
    for number, entry in enumerate(polib.pofile("locales/de/LC_MESSAGES/common.po")):
        translate(entry.msgid, f"Das ist der Satz {'ABCDEFGHIJKL'[number]}.")
    run("generate")
    german = read("de.yaml")
    edit("apiglot.yml", "en, de", "de, en")
    edit("apiglot.yml", "api: en.yaml", "api: de.yaml")

    assert "first run `apiglot import` without --update" in run("import --update", exit_code=3).stderr
    run("import")
    run("harvest --locale en en.yaml --source-pages de.yaml --accept")
    run("generate --replace-harvested")

    assert read("de.yaml") == german
    assert "Book a berth" in read("en.yaml")
    assert read("en.yaml").count("Generated by Apiglot") == 1
    assert "de.yaml" not in read(".apiglot-source")


def remove_checksums():
    """Make the documents look like those of 0.5.0."""
    shutil.rmtree(".apiglot-checksums")
    shutil.rmtree(".apiglot")
    for file in Path().glob("openapi.*.yaml"):
        write(Path(), {file.name: read(file).partition("\n")[2]})


@pytest.mark.parametrize("has_git", [True, False])
def test_an_edit_of_a_document_without_checksums_is_archived(harbour, has_git):
    remove_checksums()
    edit(DOCUMENT, "Book a berth", "Liegeplatz buchen")
    if has_git:
        git(Path(), "init", "-q")
        commit()

    assert f"it is kept in {ARCHIVE}" in harbour("generate").stderr

    assert "Liegeplatz buchen" in read(ARCHIVE)
    assert "Book a berth" in read(DOCUMENT)
    harbour("check")


@pytest.mark.parametrize("has_git", [True, False])
def test_an_outdated_document_without_checksums_is_replaced(harbour, has_git):
    translate("Book a berth", "Liegeplatz mieten")
    harbour("generate")
    remove_checksums()
    if has_git:
        git(Path(), "init", "-q")
        commit()
    translate("Book a berth", "Liegeplatz buchen")
    edit("openapi.yaml", "/boats", "/yachts")
    edit("openapi.yaml", "List the boats", "List the yachts")

    harbour(HOOK)

    assert "Liegeplatz buchen" in read(DOCUMENT)
    assert ("mieten" in read(ARCHIVE)) != has_git
    assert list(Path().glob(".edited-*")) == []


def test_harvesting_a_document_without_checksums_does_not_bring_its_old_translations_back(harbour):
    publish(harbour, "Liegeplatz mieten")
    remove_checksums()
    translate("Book a berth", "Liegeplatz buchen")
    edit(DOCUMENT, "List the boats", "Boote auflisten")

    harbour(f"harvest --locale de {DOCUMENT} --accept")

    assert list_translations() == {"Book a berth": "Liegeplatz buchen", "List the boats": "Boote auflisten"}


def test_without_a_project_or_checksums_a_possible_edit_is_kept_beside_the_document(run):
    write(Path(), {"openapi.yaml": ENGLISH})
    command = "generate openapi.yaml --locale de --format source --output openapi.{locale}.yaml"
    run(command)
    edit(DOCUMENT, "List the boats", "Boote auflisten")
    run(command, exit_code=3)
    assert "was edited" in run(f"{command} --check", exit_code=1).output
    shutil.rmtree(".apiglot-checksums")

    assert "Boote auflisten" in read(re.search(r"it is kept in (.*)", run(command).stderr)[1])


def assert_publishes_correction(run):
    assert "warning" not in run("generate").stderr
    assert "Liegeplatz buchen" in read(DOCUMENT)
    assert [] == list(polib.pofile(read(ARCHIVE)))
    run("check")


@pytest.mark.parametrize("is_edited", [False, True])
def test_the_checksums_of_format_1_still_tell_an_edit_from_a_correction(harbour, is_edited):
    publish(harbour, "Liegeplatz mieten")
    lines = [f"{zlib.crc32(line.rstrip().encode()):08x}\n" for line in read(DOCUMENT).splitlines()]
    write(Path(), {f".apiglot-checksums/{DOCUMENT}.txt": "".join(["# Apiglot detects edits. Format 1\n", *lines])})
    shutil.rmtree(".apiglot")
    harbour("check --only pages")
    if is_edited:
        edit(DOCUMENT, "mieten", "buchen")
        follow_advice(harbour)
    else:
        translate("Book a berth", "Liegeplatz buchen")

    assert_publishes_correction(harbour)


@pytest.fixture
def enter_shallow_clone(tmp_path, monkeypatch):
    def enter():
        shutil.rmtree(".apiglot", ignore_errors=True)
        git(Path(), "init", "-q")
        commit()
        git(Path(), "clone", "-q", "--depth=1", tmp_path.as_uri(), "clone")
        monkeypatch.chdir("clone")

    return enter


@pytest.mark.parametrize("has_checksums", [True, False], ids=["with checksums", "committed alone"])
def test_a_correction_archives_nothing_in_a_shallow_clone(harbour, enter_shallow_clone, has_checksums):
    checksums = read(f".apiglot-checksums/{DOCUMENT}.txt")
    publish(harbour, "Liegeplatz mieten")
    if not has_checksums:
        write(Path(), {f".apiglot-checksums/{DOCUMENT}.txt": checksums})
    translate("Book a berth", "Liegeplatz buchen")
    enter_shallow_clone()

    assert_publishes_correction(harbour)


def test_a_committed_edit_beside_a_correction_stops_a_shallow_clone(harbour, enter_shallow_clone):
    publish(harbour, "Liegeplatz mieten")
    edit(DOCUMENT, "List the boats", "Boote auflisten")
    translate("Book a berth", "Liegeplatz buchen")
    enter_shallow_clone()

    follow_advice(harbour)

    assert "Boote auflisten" in read(DOCUMENT)
    assert_publishes_correction(harbour)


def test_a_committed_edit_of_a_text_that_changed_with_it_is_archived(harbour, enter_shallow_clone):
    edit(DOCUMENT, "List the boats", "Jachten auflisten")
    edit("openapi.yaml", "List the boats", "List the yachts")
    enter_shallow_clone()

    assert f"it is kept in {ARCHIVE}" in harbour(HOOK).stderr
    assert "Jachten auflisten" in read(ARCHIVE)


def test_the_advice_does_not_replace_a_correction_that_is_newer_than_the_edited_text(harbour):
    publish(harbour, "Liegeplatz mieten")
    edit(DOCUMENT, "mieten", "anmieten")
    translate("Book a berth", "Liegeplatz buchen")

    follow_advice(harbour)

    assert "Liegeplatz buchen" in read(DOCUMENT)
    assert "Liegeplatz anmieten" in read(ARCHIVE)


def test_an_edit_of_a_reformatted_document_is_the_only_text_that_is_harvested(harbour):
    publish(harbour, "Liegeplatz mieten")
    values = yaml.safe_load(read(DOCUMENT).replace("List the boats", "Boote auflisten"))
    write(Path(), {DOCUMENT: yaml.safe_dump(values, indent=4, width=30, default_style="'")})
    translate("Book a berth", "Liegeplatz buchen")

    follow_advice(harbour)

    assert list_translations() == {"Book a berth": "Liegeplatz buchen", "List the boats": "Boote auflisten"}
    assert_publishes_correction(harbour)


def test_a_committed_edit_is_archived_if_its_translation_was_corrected_too(harbour):
    publish(harbour, "Liegeplatz mieten")
    git(Path(), "init", "-q")
    commit()
    edit(DOCUMENT, "mieten", "anmieten")
    commit()
    translate("Book a berth", "Liegeplatz buchen")

    assert f"it is kept in {ARCHIVE}" in harbour("generate").stderr

    assert "Liegeplatz buchen" in read(DOCUMENT)
    assert "Liegeplatz anmieten" in read(ARCHIVE)


def test_the_advice_in_a_shallow_clone_does_not_accept_a_reverted_document(harbour, enter_shallow_clone):
    part_from_checksums(harbour, "reverted")
    enter_shallow_clone()

    fetch, harvest = re.search(r"`git (.*?)`.*`apiglot (.*?)`", harbour("generate", exit_code=3).stderr).groups()
    git(Path(), *fetch.split())
    harbour(harvest)

    assert_publishes_correction(harbour)
