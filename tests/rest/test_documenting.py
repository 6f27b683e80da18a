"""Pages keep what documents an API: open alternatives, fields named by a pattern, every tag, and numbered summaries."""

import json

import polib
import pytest
import yaml
from apiglot import Project

from tests.rest.pages import OK, describe_api, json_body, ref, render, text_of
from tests.sources import build
from tests.sources.build import SPECS


def load(name):
    return yaml.safe_load((SPECS / f"rest/{name}.yaml").read_text())


def list_links(page):
    return {text_of(link): link.get("href") for link in page.iter("a")}


@pytest.mark.parametrize("name", ["author", "patterns", "open-schemas"])
def test_the_import_leaves_nothing_out(name):
    assert build.left_out(build.document(load(name))) == []


def test_an_open_choice_shows_its_fields_and_that_other_values_are_allowed():
    assert "| any JSON" in text_of(render(load("author"), "operations/trips"))
    assert "The address of the following page." in text_of(render(load("author"), "definitions/trips-inline-types"))


def test_an_open_choice_beside_fields_or_a_type_is_shown():
    crate = text_of(render(load("open-schemas"), "definitions/crate"))

    assert "How many hinges." in crate
    assert "The usual wood." in crate


def test_an_open_choice_does_not_displace_a_closed_one():
    schema = {"anyOf": [ref("A"), {}], "allOf": [{"oneOf": [ref("B"), {"type": "string"}]}]}

    api = build.api(build.v3({"A": {"type": "object"}, "B": {"type": "object"}, "C": schema}))

    assert str(build.definition(api, "C").type) == 'oneOf(ref("B"), string)'


def test_patterns_are_fields_with_descriptions_and_links():
    operation, types = (render(load("patterns"), page) for page in ("operations/week", "definitions/week-inline-types"))

    assert "^(mon|tue|wed)$ object The lessons of one day. Any field whose name matches" in text_of(operation)
    assert list_links(types)["Lesson"] == "lesson.md#Lesson"
    assert "patternProperties" not in text_of(operation) + text_of(types)


def test_a_child_inherits_patterns_and_a_forbidden_pattern_stays_a_rule():
    schemas = {
        "Base": {"patternProperties": {"^x-": {"description": "An extension."}}},
        "Child": {"allOf": [ref("Base"), {"properties": {"name": {"type": "string"}}}]},
        "Strict": {"patternProperties": {"^_": False}},
    }
    document = describe_api({"/a": {"get": {"responses": OK}}}, schemas)

    assert "An extension." in text_of(render(document, "definitions/child"))
    assert '{"patternProperties": {"^_": false}}' in text_of(render(document, "definitions/strict"))


def test_the_diff_sees_a_tighter_pattern_field_once(apiglot, tmp_path):
    for name, length in (("old", 9), ("new", 3)):
        body = json_body({"type": "object", "patternProperties": {"^x-": {"type": "string", "maxLength": length}}})
        document = describe_api({"/a": {"put": {"requestBody": body, "responses": OK}}})
        (tmp_path / f"{name}.json").write_text(json.dumps(document))

    result = apiglot("diff", tmp_path / "old.json", tmp_path / "new.json", "--format", "json")

    assert [each["level"] for each in json.loads(result.stdout)["changes"]].count("error") == 1


def test_a_further_tag_has_a_page_that_links_to_the_operation():
    crew = render(load("author"), "operations/crew")

    assert "What the crew may call." in text_of(crew)
    assert list_links(crew) == {"1. List the trips": "trips.md#get-trips"}


def test_the_overview_keeps_the_anchor_of_a_further_tag():
    overview = render(load("author"), "operations/about-ferry")

    assert "crew.md" in [link.get("href") for link in overview.get_element_by_id("tag-Crew").iter("a")]


def test_a_tag_lists_its_own_operations_and_then_the_others_without_reordering_them():
    paths = {
        "/b": {"get": {"tags": ["Rooms", "Lamps", "rooms"], "summary": "B", "description": "[x](#tag/Staff)"}},
        "/a": {"get": {"tags": ["Rooms", "Staff"], "summary": "A"}},
        "/c": {"get": {"tags": ["Lamps"], "summary": "C"}},
    }
    lamps, rooms = (render(describe_api(paths), f"operations/{tag}") for tag in ("lamps", "rooms"))

    assert [link.get("href") for link in lamps.iterfind("table//a")] == ["#get-c", "rooms.md#get-b"]
    assert [link.get("href") for link in rooms.iterfind("table//a")] == ["#get-b", "#get-a"]
    assert list_links(rooms)["x"] == "staff.md"


@pytest.mark.parametrize(
    ("summary", "title"),
    [
        ("1. List the trips", "1. List the trips"),
        ("12) Go {now}", "12) Go {now}"),
        ("- List the trips", "List the trips"),
        ("List <nobr>the trips</nobr>", "List the trips"),
        ("1. List\n2. Sort", "GET /trips"),
    ],
)
def test_a_summary_of_one_line_is_the_title(summary, title):
    page = render(describe_api({"/trips": {"get": {"summary": summary, "responses": OK}}}), "operations/trips")

    assert text_of(page.find("h2")) == title


def test_harmless_tags_are_not_shown():
    description = '<div class="note">\n\n| A |\n|---|\n| <nobr>`at_sea`</nobr><br>or not |\n\n</div>'
    page = render(describe_api({"/trips": {"get": {"description": description, "responses": OK}}}), "operations/trips")

    assert ["at_sea", "or not"] == page.xpath("//td[br]//text()")
    assert "<" not in text_of(page)


@pytest.mark.slow
def test_the_new_texts_are_translated_and_the_old_messages_stay(apiglot, project):
    loaded = Project.load(project)
    loaded.import_sources(SPECS / "rest/author.yaml", SPECS / "rest/patterns.yaml")
    loaded.update_catalogs()
    catalog = polib.pofile(str(project / "locales/uk/LC_MESSAGES/common.po"))
    texts = {"List the trips": "Перелік рейсів", "Crew": "Екіпаж", "The lessons of one day.": "Уроки одного дня."}
    for msgid, text in texts.items():
        catalog.find(msgid).msgstr = text
    catalog.save()

    assert apiglot("--project", project, "build", "--strict").exit_code == 0

    pages = project / "site/uk/reference/operations"
    assert "# Екіпаж" in (pages / "crew/index.md").read_text()
    assert "[1. Перелік рейсів](../trips/#get-trips)" in (pages / "crew/index.md").read_text()
    assert "Уроки одного дня." in (pages / "week/index.md").read_text()


@pytest.mark.parametrize("format_", ["markdown", "hugo"])
def test_an_export_links_from_a_further_tag(apiglot, project, format_):
    Project.load(project).import_sources(SPECS / "rest/author.yaml")

    assert (
        apiglot("--project", project, "generate", "--format", format_, "--output", project / "out/{locale}").exit_code
        == 0
    )

    (crew,) = (page for page in (project / "out").rglob("crew.md") if "en" in page.parts)
    assert "List the trips: " in crew.read_text()
    assert {"markdown": "#1-list-the-trips", "hugo": "#get-trips"}[format_] in crew.read_text()
