"""The comment on a pull request says what readers see change, and says it once."""

import html
import json
import re

import pytest
from apiglot.changes.reports.html import render_html
from apiglot.changes.reports.json import render_json
from apiglot.changes.reports.markdown import render_markdown
from apiglot.changes.reports.text import render_text, strip_styles
from apiglot.commands.comparing.comparison import run_comparison
from apiglot.commands.comparing.request import DiffRequest
from msgspec.structs import replace

from tests.commands.comparing.bakery import diff
from tests.commands.comparing.pages.lamps import TRANSLATIONS, commit, regenerate, run, substitute, translate
from tests.support.git_commands import git
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

DISCOVERY = """
title: Pets
version: '2.3'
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
    def run(*edits, locales="en", more=()):
        """Return the report on some replacements in the model, which can have `more` files."""
        original = MODEL | dict(more)
        edited = dict(original)
        for old, new in edits:
            (path,) = (path for path, text in edited.items() if old in text)
            edited[path] = edited[path].replace(old, new, 1)
        for name, files in (("base", original), ("revision", edited)):
            model = {f"model/{path}": text for path, text in files.items()}
            write(tmp_path / name, model | {"apiglot.yml": f"locales: [{locales}]\n"})
        request = DiffRequest(base=str(tmp_path / "base"), revision=str(tmp_path / "revision"))
        return run_comparison(None, request, log=None).report

    return run


def list_items(comment, title):
    """Return the items of a collapsible part as plain text, with `[-old-]` and `{+new+}`."""
    part = re.search(rf"<summary>[^<]*{title}.*?</summary>(.*?)</details>", comment, re.DOTALL)
    text = part[1] if part else ""
    for tag, mark in {"<del>": "[-", "</del>": "-]", "<ins>": "{+", "</ins>": "+}", "<br>": ": "}.items():
        text = text.replace(tag, mark)
    return re.findall(r"^- (.*)", html.unescape(re.sub(r"</?code>|`", "", text)), re.MULTILINE)


def list_folds(comment):
    """Return the title of each collapsible part, and whether it is open."""
    return [(title, bool(is_open)) for is_open, title in re.findall(r"<details( open)?><summary>(.*?)<", comment)]


def test_a_change_without_a_finding_follows_the_verdict(compare):
    comment = render_markdown(compare(("version: '2.3'", "version: '2.4'")))

    assert [("Other changes to pages: 1", True), ("Pages and counts", False)] == list_folds(comment)
    assert "2.[-3-] {+4+}" in list_items(comment, "Other changes")[0]


def test_a_reworded_text_is_shown_once_and_the_tables_are_folded(lamps):
    first, second, *_ = TRANSLATIONS["uk"]
    substitute(lamps, "lights.yaml", first, first.replace("one", "each"))
    regenerate(lamps, is_imported=True)

    comment = run(lamps, "diff", "HEAD", "--format", "markdown").stdout

    assert [("1 note", True), ("Translations: 2", False), ("Pages and counts", False)] == list_folds(comment)
    changes, _, tables = comment.partition("Pages and counts")
    assert "|---" not in changes
    assert "| translations | outdated | to translate |" in tables

    translate(lamps, "uk", second, "")

    assert ("Translations: 3", True) in list_folds(run(lamps, "diff", "HEAD", "--format", "markdown").stdout)


def test_a_published_operation_and_a_new_license_are_named(compare):
    report = compare((", internal: true", ""), ("MIT", "Proprietary"), locales="en, uk")
    comment = render_markdown(report)

    assert ["DELETE /admin/records"] == list_items(comment, "newly published operation")
    assert ["Pets: License: [-MIT-] {+Proprietary+}"] == [
        item for item in list_items(comment, "Other changes") if "/admin" not in item
    ]
    assert "no API changes; 1 operation published" in comment
    assert "<details open><summary>Other changes" in comment
    assert ["DELETE /admin/records"] == json.loads(render_json(report))["page_diff"]["published_operations"]
    assert re.search(r"published +DELETE /admin/records", "\n".join(map(strip_styles, render_text(report))))
    assert "<code>DELETE /admin/records</code> is now published" in render_html(report)


def test_a_hidden_operation_is_named_although_its_page_is_gone(compare):
    report = compare(("path: /walks,", "path: /walks, internal: true,"))

    assert ["GET /walks"] == list_items(render_markdown(report), "newly hidden operation")
    assert "<code>GET /walks</code> is now hidden" in render_html(report)
    assert () == report.pages.published_operations


def test_a_part_that_becomes_internal_is_named_without_its_text(compare):
    edits = [("name: flavor,", "name: flavor, internal: true,"), ("key: limit,", "key: limit, internal: true,")]
    edits.append(("- summary: Feed the pets\n", "- summary: Feed the pets\n  internal: true\n"))

    comment = render_markdown(compare(*edits))

    removed = re.findall(r"\[-(.*?)-\]", " ".join(list_items(comment, "Other changes")))
    assert {"Feed the pets", "flavor string", "limit integer"} <= set(removed)
    assert not any(text in comment for text in ("The taste", "How many", "feed(once)"))


def test_a_field_that_is_reworded_as_it_is_published_is_shown(compare):
    more = {"definitions/meal.yaml": MEAL + "  - {name: cost, type: integer, internal: true, description: TODO}\n"}

    comment = render_markdown(compare(("internal: true, description: TODO", "description: In cents."), more=more))

    assert ["Meal: Fields > cost: {+cost integer+}"] == list_items(comment, "Other changes")


def test_a_site_with_only_directives_has_the_changes_of_their_output(tmp_path, monkeypatch):
    files = {f"api/model/{path}": text for path, text in MODEL.items()}
    files["api/apiglot.yml"] = "locales: [en]\nsite: false\n"
    files["mkdocs.yml"] = "site_name: Pets\nplugins: [apiglot: {project: api, pages: false}]\n"
    write(tmp_path, files | {"docs/index.md": "# Home\n\n::: apiglot Bowl\n"})
    git(tmp_path, "init", "-qb", "main")
    commit(tmp_path)
    write(tmp_path, {"api/model/pets/bowl-v1.yaml": BOWL.replace("steel", "glass").replace("default: 3", "default: 4")})
    monkeypatch.chdir(tmp_path / "api")

    (item,) = list_items(diff("main", "--format", "markdown").stdout, "Other changes")

    assert "[-steel-] {+glass+}" in item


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


def test_a_field_that_a_subtype_inherits_is_not_told_again(compare):
    snack = "definitions: [{name: Snack, type: Meal, fields: [{name: crunchy, type: boolean}]}]"
    more = {"definitions/snack.yaml": snack, "discovery.yaml": DISCOVERY.replace("type: Meal}", "type: Snack}")}
    warm = "{name: warm, type: boolean, description: Served warm.}"
    edits = [("maximum: 900", "maximum: 800"), ("{name: flavor, type: string, description: The taste.}", warm)]

    comment = render_markdown(compare(*edits, more=more))

    assert [] == list_items(comment, "Other changes")
    assert ["Meal: Fields > warm, Snack: Fields > warm: {+Served warm.+}"] == list_items(comment, "New descriptions")


def describe_snack(parent, keys):
    """Return the files of a subtype of Meal, which lists `grams` if there are `keys` to add."""
    grams = f", {{name: grams, type: integer, {keys}}}" if keys else ""
    snack = f"definitions: [{{name: Snack, {parent}, fields: [{{name: crunchy, type: boolean}}{grams}]}}]"
    return {"definitions/snack.yaml": snack, "discovery.yaml": DISCOVERY.replace("type: Meal", "type: Snack")}


@pytest.mark.parametrize("parent", ["type: Meal", "bases: [Meal]"])
@pytest.mark.parametrize(
    ("before", "after", "rules"),
    [
        ("", "description: A bite.", ["description-changed"]),
        ("description: A bite.", "", ["description-changed"]),
        ("", "required: true", ["field-became-required"]),
        ("", "maximum: 50", ["bound-tightened"]),
        ("", "default: 5", ["default-changed"]),
        ("default: 100, maximum: 900, description: The weight.", "description: A bite.", ["description-changed"]),
    ],
)
def test_a_refined_field_keeps_the_keys_that_it_inherits(compare, parent, before, after, rules):
    old, new = describe_snack(parent, before), describe_snack(parent, after)

    report = compare((old["definitions/snack.yaml"], new["definitions/snack.yaml"]), more=old)

    assert rules == [change.rule for change in report.changes]


def test_the_edit_of_a_parent_is_not_told_again_for_a_refined_field(compare):
    report = compare(("maximum: 900", "maximum: 800"), more=describe_snack("type: Meal", "description: A bite."))

    assert ["Meal.grams maximum"] == [change.path for change in report.changes]
    assert [] == list_items(render_markdown(report), "Other changes")


@pytest.mark.parametrize("edit", [("default: 100", "default: 120"), ("maximum: 900", "maximum: 950")])
def test_a_field_that_is_published_is_shown_despite_a_finding_on_its_keywords(compare, edit):
    more = {"definitions/meal.yaml": MEAL.replace("name: grams,", "name: grams, internal: true,")}

    comment = render_markdown(compare(("grams, internal: true,", "grams,"), edit, more=more))

    assert any(item.startswith("Meal: Fields > grams: {+grams") for item in list_items(comment, "Other changes"))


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


def test_many_published_operations_do_not_displace_findings(compare):
    report = compare(*FINDINGS)
    requests = tuple(f"GET /admin/records/{number}" for number in range(300))
    limit = len(render_markdown(report)) + 1000
    report = replace(report, pages=replace(report.pages, published_operations=requests))

    comment = render_markdown(report, limit=limit)

    assert list_items(comment, "newly published operation")[:10] == list(requests[:10])
    assert "A single serving." in comment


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


def list_closed_titles(report):
    titles = re.findall(r"<details><summary>(.*?)</summary>", render_markdown(report))
    return [html.unescape(re.sub(r"</?code>", "", title)) for title in titles]


def format_fields(keys):
    return "".join(f"  - {{name: {name}, type: string, {keys.format(name)}}}\n" for name in "abcdef")


def test_a_closed_fold_says_what_changed_and_where(compare):
    report = compare(("  - {name: depth", format_fields("description: Side {}.") + "  - {name: depth"))

    assert "6 infos: field added (6); in Bowl" in list_closed_titles(report)


def test_a_closed_fold_starts_with_the_change_that_may_break_clients(compare):
    old = format_fields("enum: [{0}1]") + "  - {name: label, type: string, pattern: '^[a-z]+$'}\n"
    new = format_fields("enum: [{0}1, {0}2]") + "  - {name: label, type: string, pattern: '^[a-z]+(-[a-z]+)*$'}\n"

    report = compare((old, new), more={"pets/bowl-v1.yaml": BOWL + old})

    title = "7 warnings: pattern changed, enum value added (6); in Bowl. <b>1 may break clients</b>"
    assert title in list_closed_titles(report)


def test_a_closed_fold_names_the_place_of_most_changes_before_those_of_one_shared_change(compare):
    fields = ("  - {name: grams", format_fields("description: Side {}.") + "  - {name: grams")
    parameter = ("[{key: limit", "[{key: trace, name: trace, in: query, type: string}, {key: limit")

    report = compare(fields, parameter, ("all: {", "all: {parameters: [trace], "))

    assert list_closed_titles(report)[0].startswith("7 infos: field added (6), parameter added; in Meal, ")


@pytest.mark.parametrize(("before", "noun"), [("", "new"), (", internal: true", "newly published")])
def test_a_closed_fold_names_its_first_operations(compare, before, noun):
    added = "".join(f"- {{summary: Read {name}, method: GET, path: /{name}}}\n" for name in "abcdef")
    old = added.replace("}", before + "}") if before else "# none\n"

    report = compare((old, added), more={"discovery.yaml": DISCOVERY + old})

    assert f"6 {noun} operations: GET /a, GET /b, GET /c and 3 more" in list_closed_titles(report)


def test_a_closed_fold_names_the_pages_of_changes_without_a_finding(compare):
    old, new = (format_fields(f"badges: {{{{default: {{}}{number}}}}}") for number in (1, 2))

    report = compare((old, new), more={"pets/bowl-v1.yaml": BOWL + old})

    assert "Other changes to pages: 6, on Bowl v1" in list_closed_titles(report)


def test_a_new_language_is_named(tmp_path):
    for name, locales in {"base": "en, de", "revision": "en, de, fr"}.items():
        write(tmp_path / name, {"model/pets/bowl-v1.yaml": BOWL, "apiglot.yml": f"locales: [{locales}]\n"})
    request = DiffRequest(base=str(tmp_path / "base"), revision=str(tmp_path / "revision"))

    comment = render_markdown(run_comparison(None, request, log=None).report)

    assert "; new language: French (fr) with 0% of the descriptions translated;" in comment.partition("<details")[0]


TOY = """
group: toys.example.com
version: v1
kind: NAME
plural: PLURAL
scope: Cluster
operations:
  extends: standard
  change:
    delete: {description: The NAME is washed first.}
  add:
    throw:
      id: throwNAME
      action: post
      path: <<base>>/<<collection>>/{name}/throw
      parameters: [dryRun, limit.pets, height]
      body: {type: NAME, description: The NAME to throw.}
      responses: [{code: 409, description: The NAME is in the air.}]
definitions:
- name: NAME
  description: Keeps a pet busy.
  fields: [{name: size, type: integer, description: The size of the NAME.}]
"""


def test_a_new_kind_is_named_and_has_only_its_own_texts_below_its_table_of_operations(tmp_path):
    parameters = "parameters:\n- {key: limit.pets, name: pets, in: query, type: integer, description: How many.}\n"
    base = {"apiglot.yml": "locales: [en, uk]\n", "model/pets/bowl-v1.yaml": BOWL, "model/parameters.yaml": parameters}
    revision = dict(base)
    revision["model/parameters.yaml"] += (
        "- {key: height, name: height, in: query, type: integer, description: In ells.}"
    )
    for name in ("Ball", "Stick"):
        toy = TOY.replace("NAME", name).replace("PLURAL", f"{name.lower()}s")
        revision[f"model/toys/{name.lower()}-v1.yaml"] = toy
    write(tmp_path / "base", base)
    write(tmp_path / "revision", revision)
    request = DiffRequest(base=str(tmp_path / "base"), revision=str(tmp_path / "revision"))
    report = run_comparison(None, request, log=None).report

    comment = render_markdown(report)

    assert "The group `toys.example.com` is new: `Ball, Stick` (" in comment
    kinds = "".join(re.findall(r"(?s)Added page: <code>(?:Ball|Stick) v1.*?</details>", comment))
    own_texts = (
        "The size of the {}.",
        "kind: {}",
        "The {} is washed first.",
        "The {} to throw.",
        "The {} is in the air.",
    )
    for name in ("Ball", "Stick"):
        assert [] == [text for text in own_texts if text.format(name) not in kinds]
    assert "Patch | PATCH /apis/toys.example.com/v1/sticks/{name}" in kinds
    assert 1 == kinds.count("In ells.")
    for shared_text in ("curl -X", "fieldValidation", "APISERVER=", "How many."):
        assert shared_text not in kinds
        assert shared_text in render_html(report)
    assert "The HTML report has them." in render_markdown(report, limit=3000)
