"""A reviewer needs only a PO editor, and a team that adopts Apiglot keeps all that it translated."""

import shutil
import subprocess

import polib
import pytest
import yaml
from apiglot import Project
from apiglot.bundled import bundled_path

from tests.i18n.projects import configure, edit_entry, invoke, make_project, po_file, run, write_crd

needs_gettext = pytest.mark.skipif(not shutil.which("msgcat"), reason="needs GNU gettext")

BIKES = """\
openapi: 3.0.3
info: {title: Bike hire, version: "1"}
paths:
  /rides:
    post:
      operationId: startRide
      summary: Start a ride
      requestBody:
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RideWithSeasonTicketRequest"}
            example: {note: The chain is off, tags: [wet, id-17], size: 3}
      responses:
        "200": {description: List of Bikes.}
components:
  schemas:
    RideWithSeasonTicketRequest:
      type: object
      properties:
        bike: {type: string, description: The bike that is unlocked.}
        help: {type: string, description: "Ask for [help](https://example.com/help)."}
        map: {type: string, description: "![The stations](https://example.com/en/map.png)"}
        mood: {type: string, example: wet}
        note: {type: string, description: A note for the crew., example: The bell is loose}
        price: {type: number, description: "See the [price list](/en/prices/) before you ride."}
"""
GERMAN = {
    "Start a ride": "Eine Fahrt beginnen",
    "The chain is off": "Die Kette sprang 2-mal ab",
    "[wet,": "[nass,",
    "List of Bikes.": "Liste der Bikes.",
    "The bike that is unlocked.": "Das entsperrte Rad.",
    "Ask for [help]": "Bitte um [Hilfe]",
    "![The stations](https://example.com/en/map.png)": "![Die Stationen](https://example.com/de/karte.png)",
    "A note for the crew.": "Eine Notiz für das Team.",
    "The bell is loose": "Die Klingel ist locker",
    "See the [price list](/en/prices/) before you ride.": "Lies vor der Fahrt die [Preisliste](/de/preise/).",
}


def replace_all(text, changes):
    for old, new in changes.items():
        assert old in text
        text = text.replace(old, new)
    return text


def edit(file, changes):
    file.write_text(replace_all(file.read_text("utf-8"), changes), "utf-8")


def read_fields(file):
    return yaml.safe_load(file.read_bytes())["components"]["schemas"]["RideWithSeasonTicketRequest"]["properties"]


def save_like_poedit(file):
    subprocess.run(["msgcat", "--no-wrap", "--output-file", file, file], check=True)


@pytest.fixture(scope="module")
def started(tmp_path_factory):
    project = tmp_path_factory.mktemp("bikes")
    (project / "en.yaml").write_text(BIKES)
    invoke("init", project, project / "en.yaml", "--locales", "en,de", "--no-site")
    configure(project, outputs=[{"format": "source", "folder": "{locale}.yaml"}])
    return project


@pytest.fixture
def bikes(started, tmp_path):
    return shutil.copytree(started, tmp_path / "bikes")


def adopt(project, changes=GERMAN):
    translation = project / "de.yaml"
    translation.write_text(replace_all(BIKES, changes), "utf-8")
    report = run(project, "harvest", "--locale", "de", translation, "--source-pages", project / "en.yaml", "--accept")
    run(project, "generate", "--replace-harvested")
    return report


def test_a_translation_returns_with_its_images_and_examples(bikes):
    report = adopt(bikes)
    run(bikes, "sync")

    assert yaml.safe_load(replace_all(BIKES, GERMAN)) == yaml.safe_load((bikes / "de.yaml").read_bytes())
    assert "differs from the original" not in report
    assert ".example" not in run(bikes, "check", "--only", "catalogs")


def test_other_differences_in_examples_are_drift(bikes):
    report = adopt(bikes, GERMAN | {"id-17": "id-18", "size: 3": "size: 4"})

    assert "in 2 places" in report
    assert "id-17" in (bikes / "de.yaml").read_text("utf-8")


def test_a_changed_example_is_not_replaced_by_the_translation_of_the_old_one(bikes):
    adopt(bikes)
    edit(bikes / "en.yaml", {"The bell is loose": "The tyre is flat"})

    run(bikes, "sync")

    assert read_fields(bikes / "de.yaml")["note"]["example"] == "The tyre is flat"
    assert GERMAN["The bell is loose"] in po_file(bikes, "de", "archive").read_text("utf-8")


def test_an_image_from_another_host_is_only_a_link(bikes):
    adopt(bikes, GERMAN | {"example.com/de/karte": "example.org/de/karte"})

    assert not read_fields(bikes / "de.yaml")["map"]["description"].startswith("!")


def test_a_text_that_the_document_leaves_out_is_not_reported_as_taken(bikes):
    link = 'externalDocs: {url: "https://example.com", description: The manual}\npaths:'
    edit(bikes / "en.yaml", {"paths:": link})
    run(bikes, "import", "--update")
    (bikes / "de.yaml").unlink()

    report = adopt(bikes, GERMAN | {"paths:": link.replace("The manual", "Das <i>Handbuch</i>")})

    assert "externalDocs.description: doubtful" in report


def test_a_changed_address_keeps_the_translation_and_is_reported(bikes):
    adopt(bikes)
    edit(bikes / "en.yaml", {"/en/prices/": "/en/docs/prices/", "example.com/help": "example.com/support"})

    report = run(bikes, "sync")

    fields = read_fields(bikes / "de.yaml")
    assert fields["help"]["description"] == "Bitte um [Hilfe](https://example.com/support)."
    assert fields["price"]["description"] == "Lies vor der Fahrt die [Preisliste](/de/preise/)."
    assert report.index("got the new address") < report.index("Ask for") < report.index("kept a different address")
    assert "See the [price list]" in report


@needs_gettext
@pytest.mark.gettext
def test_an_untouched_catalog_has_no_translation_and_a_save_changes_only_its_flags(bikes):
    run(bikes, "sync")
    edit(bikes / "en.yaml", {"is unlocked": "is released"})
    run(bikes, "sync")
    file = po_file(bikes, "de", "common")
    written = file.read_text("utf-8")
    assert not any(entry.msgstr or entry.fuzzy for entry in polib.pofile(written))

    save_like_poedit(file)

    saved = file.read_text("utf-8")
    lost = set(written.splitlines()) - set(saved.splitlines())
    assert all(line.startswith("#, ") for line in lost)
    run(bikes, "check")
    run(bikes, "sync")
    assert file.read_text("utf-8") == saved


@needs_gettext
@pytest.mark.gettext
@pytest.mark.parametrize(("german", "code"), [("Liste der {kind}.", 0), ("Liste der {art}.", 1)])
def test_placeholders_are_checked_after_an_editor_dropped_their_flags(bikes, german, code):
    run(bikes, "sync")
    edit_entry(bikes, "de", "List of {kind}.", "common", msgstr=german)
    save_like_poedit(po_file(bikes, "de", "common"))

    report = run(bikes, "check", "--only", "catalogs", code=code)

    assert "catalog-stale" not in report
    assert ("placeholder-unknown" in report) == bool(code)


@pytest.mark.parametrize("is_exported", [True, False])
def test_a_part_of_a_crd_is_taken_as_written(tmp_path, is_exported):
    english = {"lock": "The path of the lock device (e.g., `/dev/lock0`).", "size": "The number of places."}
    russian = {"lock": "Путь к устройству замка на стойке.", "size": "Количество `мест`"}
    project = make_project(tmp_path, "en,ru", english)
    if is_exported:
        configure(project, sources={"lamp": "lamp.yaml"}, outputs=[{"format": "source", "folder": "out/{locale}"}])
    versions = yaml.safe_load(write_crd(tmp_path, russian).read_bytes())["spec"]["versions"]
    (project / "doc-ru-lamp.yaml").write_text(yaml.safe_dump({"spec": {"versions": versions}}))

    run(
        project,
        "harvest",
        "--locale",
        "ru",
        project / "doc-ru-lamp.yaml",
        "--source-pages",
        project / "lamp.yaml",
        "--accept",
    )

    translations = Project.load(project).languages.translations("ru")
    assert russian == {name: translations.lookup(text).text for name, text in english.items()}


def test_a_part_of_a_crd_is_taken_where_pages_link_to_a_shared_type(tmp_path):
    english, russian = "status of the condition, one of True, False, Unknown.", "Статус: True, False или Unknown."
    project = make_project(tmp_path, "en,ru")
    crd = yaml.safe_load((project / "lamp.yaml").read_bytes())
    fields = {name: {"type": "string"} for name in ("lastTransitionTime", "message", "reason", "status", "type")}
    required = list(fields)
    fields["observedGeneration"] = {"type": "integer", "format": "int64"}
    fields["lastTransitionTime"]["format"] = "date-time"
    fields["type"]["description"] = "type of condition in CamelCase or in foo.example.com/CamelCase."
    fields["message"]["description"] = "message is a human readable message indicating details about the transition."
    condition = {"type": "object", "properties": fields, "required": required}
    conditions = {"type": "array", "description": "The conditions.", "items": condition}
    status = {"type": "object", "properties": {"conditions": conditions}}
    crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"] = {"status": status}
    for name, text in (("lamp.yaml", english), ("doc-ru-lamp.yaml", russian)):
        fields["status"]["description"] = text
        (project / name).write_text(yaml.safe_dump(crd))
    outputs = [{"format": "source", "folder": "out/{locale}"}]
    configure(project, layout="compact", sources={"lamp": "lamp.yaml"}, outputs=outputs)
    run(project, "sync")

    pages = (project / "doc-ru-lamp.yaml", "--source-pages", project / "lamp.yaml")
    run(project, "harvest", "--locale", "ru", *pages, "--accept")

    assert Project.load(project).languages.translations("ru").lookup(english).text == russian


@pytest.fixture(scope="module")
def lamps(tmp_path_factory):
    return make_project(tmp_path_factory.mktemp("lamps"), "en,uk,ko")


def list_reviewed(project, *words):
    copy = shutil.copytree(project, project.with_name(f"copy{len(list(project.parent.iterdir()))}"))
    update = Project.load(copy).update_catalogs(review=words, accept=words)
    return {(place.locale, place.key[1]) for place in update.places if place.status == "accepted"}


def test_the_parameters_and_their_url_select_their_page(lamps):
    by_name = list_reviewed(lamps, "parameters")

    by_url = list_reviewed(lamps, "https://example.com/docs/ko/reference/query-parameters/#watch")

    assert {locale for locale, _ in by_name} == {"uk", "ko"}
    assert by_url == {each for each in by_name if each[0] == "ko"}
    assert by_name < list_reviewed(lamps, "*")


def test_a_shared_type_selects_its_page(tmp_path):
    for name in ("model", "locales"):
        shutil.copytree(bundled_path(name), tmp_path / name, ignore=shutil.ignore_patterns("uk", "ko", "built-in"))
    (tmp_path / "apiglot.yml").write_text("locales: [en, ko]\n")

    run(tmp_path, "update", "--review", "ObjectMeta", "--accept", "ObjectMeta")

    fields = [entry.comment for entry in polib.pofile(str(po_file(tmp_path, "ko", "common"))).translated_entries()]
    assert any("ObjectMeta.name " in field for field in fields)
    assert not any("WatchEvent" in field for field in fields)


@pytest.mark.parametrize(
    ("value", "error"), [("uk/reference/light/lamp-v1/", "--locale leaves out"), ("ko/reference/fan/", "matches no")]
)
def test_the_url_of_another_language_or_of_no_page_is_refused(lamps, value, error):
    assert error in run(lamps, "update", "--locale", "ko", "--accept", value, code=3)
