"""Renaming a part of a hand-written model, or removing a language, costs little."""

import re
import shutil
from pathlib import Path

import polib
import pytest
from apiglot.diagnostics.finding import Finding
from apiglot.i18n.merging.renames import pair_renamed
from apiglot.model.storage.files import FORMAT
from apiglot.project import Project

from tests.support.command_line import Apiglot
from tests.support.small_sources import write

LAMP = """\
group: light.example.com
version: v1
kind: Lamp
plural: lamps
scope: Namespaced
operations: none
definitions:
- name: Lamp
  description: A Lamp lights one room.
  fields:
  - {name: watts, type: integer, description: '`watts` is the power of the bulb.'}
"""
PARCELS = {
    "model/discovery.yaml": """\
title: Parcels
operations:
- {tag: Events, id: listEvents, method: GET, path: /events, responses: [{code: 204}]}
- tag: Parcels
  id: addParcel
  method: POST
  path: /parcels
  body: {type: Parcel, examples: [{value: {weight: 900, reference: order-7}}]}
  responses:
  - {code: 201, type: '[]Parcel', examples: [{value: [{size: {depth: 2}, notes: {any: 1}, sizes: {a: {depth: 3}}}]}]}
""",
    "model/definitions/parcel.yaml": """\
definitions:
- name: Parcel
  fields:
  - {name: weight, type: integer}
  - {name: reference, type: string}
  - {name: notes, type: object}
  - {name: size, type: Size, example: {depth: 1}}
  - {name: sizes, type: 'map[string]Size'}
- name: Size
  fields: [{name: depth, type: integer}]
""",
}


def rename(root: Path, path: str, old: str, new: str) -> None:
    write(root, {path: (root / path).read_text(encoding="utf-8").replace(old, new)})


def list_findings(root: Path, check: str) -> list[Finding]:
    return [finding for finding in Project.load(root).check(only=["model", "catalogs"]) if finding.check == check]


@pytest.mark.parametrize(
    ("old_path", "old", "new_path", "new"),
    [
        ("a.v1.Lamp", "A Lamp.", "a.v1.Orb", "An Orb."),
        (
            "a.v1.Lamp/spec",
            "The LampSpec of all lamps.",
            "a.v1.DeskLight/spec",
            "The DeskLightSpec of all desk lights.",
        ),
        ("a.v1.Lamp/watts", "`watts` is the power.", "a.v1.Lamp/power", "`power` is the power."),
        ("parameters/limit", "At most `limit` items.", "parameters/page_size", "At most `page_size` items."),
        ("operations/listBoxes/summary", "List boxes", "operations/listEntries/summary", "List entries"),
        ("a.v1.Lamp", "Lamp는 방을 밝힙니다.", "a.v1.Light", "Light는 방을 밝힙니다."),
    ],
)
def test_a_text_that_changes_only_in_a_name_is_paired(old_path: str, old: str, new_path: str, new: str):
    assert list(pair_renamed([(old_path, ("", old))], [(new_path, ("", new))])) == [(("", new), ("", old))]


def test_similar_texts_of_other_fields_are_not_paired():
    removed = [("Lamp/watts", ("", "The minimum of the bulb.")), ("Lamp/a", ("", "Events"))]
    added = [("Lamp/lumens", ("", "The maximum of the bulb.")), ("Lamp/b", ("", "Tracking"))]

    assert list(pair_renamed(removed, added)) == []


@pytest.mark.parametrize(
    ("old", "new"),
    [("The Lamp without spec.", "The Light without."), ("The Lamp without.", "The Light without spec.")],
    ids=["loses", "gains"],
)
def test_a_text_that_also_loses_or_gains_the_name_of_an_unchanged_field_is_not_paired(old: str, new: str):
    removed = [("Lamp/watts", ("", old)), ("Lamp/spec", ("", "Settings"))]
    added = [("Light/watts", ("", new)), ("Light/spec", ("", "Options"))]

    assert list(pair_renamed(removed, added)) == []


def test_each_field_of_a_renamed_kind_keeps_its_own_text():
    def list_texts(kind: str) -> list[tuple[str, tuple[str, str]]]:
        return [(f"{kind}/{field}", ("", f"The {field} of the {kind}.")) for field in ("spec", "status")]

    pairs = [(new[1], old[1]) for new, old in pair_renamed(list_texts("Lamp"), list_texts("Light"))]

    assert pairs == [(f"The {field} of the Light.", f"The {field} of the Lamp.") for field in ("spec", "status")]


def test_a_renamed_kind_keeps_its_translations_as_outdated(tmp_path: Path, apiglot: Apiglot):
    write(tmp_path, {"apiglot.yml": "locales: [en, de]\nsite: false\n", "model/light/lamp-v1.yaml": LAMP})
    apiglot("--project", tmp_path, "update")
    path = str(tmp_path / "locales/de/LC_MESSAGES/light.po")
    catalog = polib.pofile(path)
    catalog.find("A Lamp lights one room.").msgstr = "Eine Lamp beleuchtet einen Raum."
    catalog.find("`watts` is the power of the bulb.").msgstr = "`watts` ist die Leistung."
    catalog.save()

    (tmp_path / "model/light/lamp-v1.yaml").unlink()
    write(tmp_path, {"model/light/light-v1.yaml": LAMP.replace("Lamp", "Light").replace("watts", "power")})
    apiglot("--project", tmp_path, "update")

    assert {entry.msgid: (entry.msgstr, entry.previous_msgid) for entry in polib.pofile(path).fuzzy_entries()} == {
        "A Light lights one room.": ("Eine Lamp beleuchtet einen Raum.", "A Lamp lights one room."),
        "`power` is the power of the bulb.": ("`watts` ist die Leistung.", "`watts` is the power of the bulb."),
    }


def test_a_rest_example_that_keeps_a_renamed_field_gets_a_warning(project: Path):
    write(project, PARCELS)
    assert list_findings(project, "example-mismatch") == []

    rename(project, "model/definitions/parcel.yaml", "name: reference", "name: order")
    rename(project, "model/definitions/parcel.yaml", "name: depth", "name: depths")
    findings = list_findings(project, "example-mismatch")

    assert {finding.severity for finding in findings} == {"warning"}
    assert [(f"{finding.file}:{finding.line}", finding.advice.partition("field ")[2]) for finding in findings] == [
        ("model/definitions/parcel.yaml:7", "$.depth; did you mean depths?"),
        ("model/discovery.yaml:8", "$.reference; correct the example, or add the field to its type"),
        ("model/discovery.yaml:10", "$[0].size.depth; did you mean depths?"),
        ("model/discovery.yaml:10", "$[0].sizes.a.depth; did you mean depths?"),
    ]


def test_former_redirects_the_urls_of_a_renamed_kind_type_and_tag(project: Path):
    former = """\
former:
- {stem: light/bulb-v1, type: com.example.light.v1.Lamp}
- {stem: definitions/box, type: Parcel}
- {stem: operations/tracking, type: GET /events}
"""
    write(project, {**PARCELS, "model/light/lamp-v1.yaml": LAMP, "model/api.yaml": f"format: {FORMAT}\n{former}"})

    redirects = {redirect.uri: redirect.target for redirect in Project.load(project).outline.redirects}

    assert redirects["reference/light/bulb-v1/"] == "reference/light/lamp-v1.md"
    assert redirects["reference/definitions/box/"] == "reference/definitions/parcel.md"
    assert redirects["reference/operations/tracking/"] == "reference/operations/events.md"


@pytest.mark.slow
@pytest.mark.parametrize(("locales", "severity"), [("[en]", "notice"), ("[en, pt-BR]", "warning")])
def test_only_a_language_that_is_still_needed_leaves_a_warning(tmp_path: Path, apiglot: Apiglot, locales, severity):
    apiglot("init", tmp_path, "--locales", "en,pt")
    write(tmp_path, {"model/light/lamp-v1.yaml": LAMP})
    apiglot("--project", tmp_path, "sync")

    rename(tmp_path, "apiglot.yml", "[en, pt]", locales)
    shutil.rmtree(tmp_path / "docs/pt")
    apiglot("--project", tmp_path, "sync")

    assert [finding.severity for finding in list_findings(tmp_path, "locale-unread")] == [severity]
    assert re.search(r"\bpt\b", apiglot("--project", tmp_path, "check", "--only", "catalogs").stdout)
    assert (tmp_path / "locales/pt/LC_MESSAGES/light.po").is_file()
