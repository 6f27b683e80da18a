"""The comment on a pull request says what readers see change, and says it once."""

from __future__ import annotations

import html
import json
import re

import pytest
from apiglot.changes.reports.json import render_json
from apiglot.changes.reports.markdown import render_markdown
from apiglot.changes.reports.text import render_text, strip_styles
from apiglot.commands.comparing.comparison import run_comparison
from apiglot.commands.comparing.request import DiffRequest

from tests.small_sources import write

pytestmark = pytest.mark.slow

DISCOVERY = """
title: Pets
description: Feeds your pets.
license: MIT
tags: [{name: Meals, description: What they eat.}, {name: Walks}]
tag_groups: [{name: Care, tags: [Meals, Walks]}]
all: {tag: Meals, responses: [{code: 204, description: Done.}]}
operations:
- summary: Feed the pets
  method: POST
  path: /meals
  parameters: [limit]
  code_samples: [{language: go, code: feed(once)}]
  body: {type: Meal, examples: [{name: light, value: {grams: 50}}]}
- {summary: List meals, method: GET, path: /meals, parameters: [limit], responses: [{code: 200, type: Meal}]}
- {summary: List walks, tag: Walks, method: GET, path: /walks, parameters: [limit]}
- {summary: Erase all records, method: DELETE, path: /admin/records, internal: true}
"""
MEAL = """
definitions:
- name: Meal
  description: One serving.
  fields:
  - {name: grams, type: integer, default: 100, maximum: 900, description: The weight.}
  - {name: flavor, type: string, description: The taste.}
"""
PARAMETERS = "parameters: [{key: limit, name: limit, in: query, type: integer, maximum: 70, description: How many.}]"
BOWL = """
group: pets.example.com
version: v1
kind: Bowl
plural: bowls
scope: Cluster
operations: standard
links: [{text: Sizes, url: 'https://example.com/sizes'}]
example: "apiVersion: pets.example.com/v1\\nkind: Bowl\\nmetadata: {name: steel}\\n"
definitions:
- name: Bowl
  description: Holds a meal.
  fields:
  - {name: depth, type: integer, default: 3, description: In centimeters.}
"""
MODEL = {
    "discovery.yaml": DISCOVERY,
    "definitions/meal.yaml": MEAL,
    "parameters.yaml": PARAMETERS,
    "pets/bowl-v1.yaml": BOWL,
}


@pytest.fixture
def compare(tmp_path):
    def run(*edits, locales="en"):
        """Return the report on some replacements in the model."""
        edited = dict(MODEL)
        for old, new in edits:
            (path,) = (path for path, text in edited.items() if old in text)
            edited[path] = edited[path].replace(old, new, 1)
        for name, files in (("base", MODEL), ("revision", edited)):
            model = {f"model/{path}": text for path, text in files.items()}
            write(tmp_path / name, model | {"apiglot.yml": f"locales: [{locales}]\n"})
        request = DiffRequest(base=str(tmp_path / "base"), revision=str(tmp_path / "revision"))
        return run_comparison(None, request, log=None).report

    return run


def list_items(comment, title):
    """Return the items of a collapsible part as plain text, with `[-old-]` and `{+new+}`."""
    part = re.search(rf"<summary>[^<]*{title}[^<]*</summary>(.*?)</details>", comment, re.DOTALL)
    text = part[1] if part else ""
    for tag, mark in {"<del>": "[-", "</del>": "-]", "<ins>": "{+", "</ins>": "+}", "<br>": ": "}.items():
        text = text.replace(tag, mark)
    return re.findall(r"^- (.*)", html.unescape(re.sub(r"</?code>|`", "", text)), re.MULTILINE)


def test_a_published_operation_and_a_new_license_are_named(compare):
    report = compare((", internal: true", ""), ("MIT", "Proprietary"), locales="en, uk")
    comment = render_markdown(report)

    assert ["DELETE /admin/records"] == list_items(comment, "newly published operation")
    assert ["Pets: License: [-MIT-] {+Proprietary+}"] == [
        item for item in list_items(comment, "Other changes") if "/admin" not in item
    ]
    assert "no API changes; 1 operation published" in comment
    assert "<details><summary>Other changes" in comment
    assert ["DELETE /admin/records"] == json.loads(render_json(report))["page_diff"]["published_operations"]
    assert re.search(r"published +DELETE /admin/records", "\n".join(map(strip_styles, render_text(report))))


def test_a_hidden_operation_is_named_although_its_page_is_gone(compare):
    comment = render_markdown(compare(("path: /walks,", "path: /walks, internal: true,")))

    assert ["GET /walks"] == list_items(comment, "newly hidden operation")


FINDINGS = [
    ("default: 100, maximum: 900", "default: 200, maximum: 800"),
    ("maximum: 70, description: How many.", "maximum: 60, description: The most to return."),
    ("One serving.", "A single serving."),
    ("Feeds your pets.", "Feeds all your pets."),
    ("What they eat.", "What pets eat."),
    ("Holds a meal.", "Holds one meal."),
    ("default: 3", "default: 4"),
    ("scope: Cluster", "scope: Cluster\nshort_names: [bw]"),
    ("  - {name: flavor, type: string, description: The taste.}\n", ""),
    ("summary: List meals", "summary: List all meals"),
]


def test_what_a_finding_says_is_not_told_again(compare):
    comment = render_markdown(compare(*FINDINGS))

    assert [] == list_items(comment, "Other changes") + list_items(comment, "New descriptions")
    assert 1 == comment.count("The most to return")


def test_edits_without_a_rule_are_shown_beside_findings_on_the_same_pages(compare):
    edits = [("feed(once)", "feed(twice)"), ("grams: 50", "grams: 60"), ("name: Care", "name: Daily care")]
    edits += [("name: steel", "name: glass"), ("text: Sizes", "text: Widths")]

    items = list_items(render_markdown(compare(*FINDINGS, *edits)), "Other changes")

    assert ["60", "Daily care", "Widths", "glass", "twice"] == sorted(re.findall(r"{\+(.*?)\+}", " ".join(items)))


def test_a_new_entry_has_its_description_once(compare):
    comment = render_markdown(
        compare(
            ("  - {name: flavor,", "  - {name: warm, type: boolean, description: Served warm.}\n  - {name: flavor,"),
            ("  - {name: depth,", "  - {name: bare, type: string}\n  - {name: depth,"),
            ("[{code: 200, type: Meal}]", "[{code: 200, type: Meal}, {code: 410, description: Eaten.}]"),
            (
                "operations:\n- ",
                "operations:\n- {summary: Fast, description: Skips one., method: PUT, path: /fast}\n- ",
            ),
        )
    )

    assert [] == list_items(comment, "Other changes")
    assert [
        "Meal: Fields > warm: {+Served warm.+}",
        "Meals: Fast > 204 No Content: {+Done.+}",
        "Meals: Fast: {+Fast ¶ Skips one.+}",
        "Meals: List meals > 410 Gone: {+Eaten.+}",
    ] == sorted(list_items(comment, "New descriptions"))


def test_a_shared_parameter_is_one_entry(compare):
    comment = render_markdown(compare(("How many.", "HOW many.")))

    (item,) = list_items(comment, "Other changes")
    assert "[-How-] {+HOW+}" in item


def test_a_new_order_is_shown(compare):
    grams = "  - {name: grams, type: integer, default: 100, maximum: 900, description: The weight.}\n"
    edits = [(grams, ""), ("The taste.}\n", f"The taste.}}\n{grams}"), ("tags: [Meals, Walks]", "tags: [Walks, Meals]")]

    tags, fields = list_items(render_markdown(compare(*edits)), "Other changes")

    assert "{+Walks, +}" in tags or "{+, Meals+}" in tags
    assert re.fullmatch(r"Meal: moved (grams|flavor)", fields)


def test_findings_keep_their_room(compare):
    edits = [("feed(once)", "feed(twice)" * 20), ("MIT", "Proprietary" * 20)]
    alone, together = compare(*FINDINGS), compare(*FINDINGS, *edits)
    limit = len(render_markdown(alone)) + 600

    comment = render_markdown(together, limit=limit)

    assert len(comment) <= limit
    assert all(line in comment for line in render_markdown(alone).splitlines() if line.startswith("- "))
    assert "Left out to fit the size limit: 2 changed passages." in comment


def test_a_wording_that_takes_the_partial_of_another_is_no_change_of_that_one(tmp_path):
    def write_document(name, wordings):
        paths = {}
        for path, text in wordings.items():
            parameter = {"name": "limit", "in": "query", "description": text, "schema": {"type": "integer"}}
            paths[path] = {"get": {"tags": ["Pets"], "parameters": [parameter]}}
        write(tmp_path, {name: json.dumps({"openapi": "3.1.0", "info": {"title": "Pets"}, "paths": paths})})
        return str(tmp_path / name)

    old = dict.fromkeys(["/a", "/b", "/c"], "How many.") | dict.fromkeys(["/d", "/e"], "The page size.")
    new = old | dict.fromkeys(["/f", "/g"], "The page size.")
    request = DiffRequest(base=write_document("old.json", old), revision=write_document("new.json", new))

    report = run_comparison(None, request, log=None).report

    assert [] == list_items(render_markdown(report), "Other changes")
    places = [place for passage in report.pages.passages if passage.partial for place in passage.places]
    assert not any("operations/" in place.src_uri for place in places)
