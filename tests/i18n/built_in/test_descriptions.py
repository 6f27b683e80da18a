"""The text that Apiglot adds to a CRD comes translated in every built-in language."""

import json
import re
from pathlib import Path

import pytest
import yaml
from apiglot import Project
from apiglot.commands.publishing.briefs import add_built_in_types
from apiglot.commands.publishing.schema_files import render_described_schemas
from apiglot.i18n.built_in.descriptions import has_own_wordings, list_description_files, match_built_in
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_locale_catalogs
from apiglot.i18n.extraction.messages import extract_api_messages, extract_link_titles
from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.po.files import read_po
from apiglot.indexes.coverage import measure_page
from apiglot.indexes.records import MessageLink
from apiglot.model.api import Api
from apiglot.workspace.documents import build_document

from tests.i18n.projects import configure, edit_entry, invoke, make_project, read_stats, render_page, run, write_crd

COLOUR = "The colour of the bulb."
TRANSLATIONS = {
    "de": ("Licht", "Die Farbe der Glühbirne."),
    "es": ("Luz", "El color de la bombilla."),
    "fr": ("Lumière", "La couleur de l’ampoule."),
    "ja": ("照明", "電球の色です。"),
    "ko": ("조명", "전구의 색이다."),
    "pt-BR": ("Luz", "A cor da lâmpada."),
    "uk": ("Світло", "Колір лампочки."),
    "zh-CN": ("照明", "灯泡的颜色。"),
}
"""The title of the CRD's group, and its one description."""
PRETTY = "If `true`, the output is pretty-printed."
GERMAN_PRETTY = "die Ausgabe gut lesbar formatiert"


def write_crd_with_subresources(folder):
    file = write_crd(folder, {"colour": COLOUR})
    crd = yaml.safe_load(file.read_bytes())
    scale = {"specReplicasPath": ".spec.replicas", "statusReplicasPath": ".status.replicas"}
    crd["spec"]["versions"][0]["subresources"] = {"status": {}, "scale": scale}
    file.write_text(yaml.safe_dump(crd))
    return file


def write_xrd(folder, api_version, **settings):
    version = {"name": "v1", "served": True, "referenceable": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    group = f"{api_version}.example.com"
    xrd = {
        "apiVersion": f"apiextensions.crossplane.io/{api_version}",
        "kind": "CompositeResourceDefinition",
        "metadata": {"name": f"xdoors.{group}"},
        "spec": {"group": group, "names": {"kind": "XDoor", "plural": "xdoors"}, "versions": [version], **settings},
    }
    file = Path(folder, f"xrd-{api_version}.yaml")
    file.write_text(yaml.safe_dump(xrd))
    return file


@pytest.fixture(scope="module")
def added_messages(tmp_path_factory):
    """The messages that Apiglot adds to pages, to `explain` and to the editor schemas."""
    folder = tmp_path_factory.mktemp("sources")
    write_crd_with_subresources(folder)
    write_xrd(folder, "v1", claimNames={"kind": "Door", "plural": "doors"})
    write_xrd(folder, "v2")
    project = Project.from_sources(folder, settings={"layout": "full"})
    borrowed = Api(common=add_built_in_types(project).common)
    messages = (*project.languages.messages, *extract_api_messages(borrowed))
    return [message for message in messages if message.msgid != COLOUR and message.domain != UI]


@pytest.mark.slow
@pytest.mark.parametrize("locale", TRANSLATIONS)
def test_every_added_description_has_a_translation(added_messages, locale):
    titles = [title for title in extract_link_titles(added_messages, {}) if "API concepts" not in title.msgid]
    messages = [*added_messages, *titles]

    matches = match_built_in(locale, messages)

    assert [message.msgid for message in messages if message.key not in matches] == []


@pytest.mark.slow
@pytest.mark.parametrize("locale", list_description_files())
def test_a_catalog_is_current_passes_the_checks_and_says_who_wrote_it(added_messages, locale):
    catalog = read_po(list_description_files()[locale].read_bytes(), "common.po", "common", locale)
    current = {message.key for message in (*added_messages, *extract_link_titles(added_messages, {}))}

    findings = check_locale_catalogs([catalog], CheckContext(locale=locale))

    assert [(finding.check, finding.msgid) for finding in findings] == []
    assert catalog.by_key.keys() <= current
    assert catalog.notes.startswith("Model-written")


def test_another_script_or_standard_gets_no_descriptions():
    assert all(map(has_own_wordings, ("zh", "zh-Hans", "pt", "de-AT", "uk-UA")))
    assert not any(map(has_own_wordings, ("zh-TW", "pt-PT", "uk-Latn", "pl", "en")))


def read_percentages(project, crd):
    """Return the percentage of each locale, after checking that `import` and `stats` agree."""
    imported = re.findall(r"^(\S+): (\d+)% translated", run(project, "import", crd, "--update"), re.MULTILINE)
    listed = re.findall(r"^(\S+) +(\d+) %", run(project, "stats"), re.MULTILINE)
    assert imported == listed
    return {locale: int(percent) for locale, percent in listed}


@pytest.mark.slow
@pytest.mark.parametrize("layout", ["compact", "full"])
@pytest.mark.usefixtures("all_labels")
def test_a_crd_whose_own_text_is_translated_is_complete_in_every_built_in_language(tmp_path, layout):
    project = tmp_path / "project"
    invoke("init", project, "--locales", ",".join(["en", *TRANSLATIONS]))
    configure(project, layout=layout)
    crd = write_crd_with_subresources(project)
    assert read_percentages(project, crd)["de"] == 0

    for locale, (title, colour) in TRANSLATIONS.items():
        edit_entry(project, locale, "Light", "ui", msgstr=title)
        edit_entry(project, locale, COLOUR, msgstr=colour)

    assert read_percentages(project, crd) == dict.fromkeys(TRANSLATIONS, 100)
    loaded = Project.load(project)
    for locale in TRANSLATIONS:
        document = build_document(loaded, locale)
        coverage = measure_page(document.page("reference/light/lamp-v1.md"), document, lambda *_: MessageLink())
        assert (coverage.percent, coverage.has_fallback) == (100, False)
        assert coverage.built_in == ("shared" if layout == "full" else "")


def read_german_schema(project):
    return json.loads(render_described_schemas(Project.load(project), "de").files["light.example.com/lamp_v1.json"])


def read_german_text(project):
    render_page(project, "de")
    return "".join(file.read_text(encoding="utf-8") for file in (project / "docs/de").rglob("*.md"))


@pytest.mark.slow
def test_added_descriptions_are_shown_as_model_written_and_are_not_the_teams_progress(tmp_path):
    project = make_project(tmp_path, "en,de")

    stats, schema = read_stats(project, "de"), read_german_schema(project)

    assert GERMAN_PRETTY in read_german_text(project)
    assert (stats["total"]["translated"], stats["built_in_descriptions"]) == (0, 57)
    assert "Built-in standard descriptions (model-written, not counted above): 57" in run(project, "stats")
    assert "Der Name des Objekts" in json.dumps(schema)
    assert "Sprachmodell" in schema["$comment"]


@pytest.mark.slow
def test_a_project_can_override_the_descriptions_or_turn_them_off(tmp_path):
    project = make_project(tmp_path, "en,de")
    edit_entry(project, "de", PRETTY, "common", msgstr="Bei `true` wird eingerückt.")
    assert "wird eingerückt" in read_german_text(project)

    configure(project, translations={"built_in": False})

    schema = read_german_schema(project)
    assert "Restricts the list to objects whose labels" in read_german_text(project)
    assert "The name of the object" in json.dumps(schema)
    assert "$comment" not in schema
