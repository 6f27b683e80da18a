"""On right-to-left pages, values read as written and types follow the page. The translations are model-written."""

import json
import shutil

import polib
import pytest
import yaml
from apiglot.cli import main
from click.testing import CliRunner
from playwright.sync_api import expect

from tests.browser.chromium import Tab, serving
from tests.browser.screens import PHONE, list_unseen_drawer_stops
from tests.browser.search_box import ready, results
from tests.guest.hosts import run, write_files
from tests.sources.build import crd_data
from tests.text.translated.directions import VALUES

pytestmark = pytest.mark.browser

WIDGET = "reference/example/widget-v1/"
LIMIT = f"The limit is one of {', '.join(VALUES)} here."
STEP = "A step that waits -1 seconds."
SUMMARY = "Wash with --no-rinse"
EXAMPLE = "A limit of -1"
TRANSLATIONS = {
    "he": {
        LIMIT: f"המגבלה היא {' או '.join(VALUES)}.",
        STEP: "שלב שממתין -1 שניות.",
        SUMMARY: "כביסה עם --no-rinse",
        EXAMPLE: "מגבלה של -1",
        "{type} array": "מערך של {type}",
        "Minimum: {value}": "מינימום: {value}",
    },
    "fa": {LIMIT: f"محدودیت یکی از {'، '.join(VALUES)} است.", "{type} array": "آرایه‌ای از {type}"},
}
FIND_CHARACTERS = """(element, wanted) => {
  const characters = [];
  for (const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT); walker.nextNode(); ) {
    for (let at = 0; at < walker.currentNode.length; at++) characters.push([walker.currentNode, at]);
  }
  const start = element.textContent.indexOf(wanted);
  return characters.slice(start, start + wanted.length).map(([node, at]) => {
    const range = new Range();
    range.setStart(node, at);
    range.setEnd(node, at + 1);
    const { left, top } = range.getBoundingClientRect();
    return [Math.round(top), left];
  });
}"""


def list_misplaced(element, values=VALUES):
    """Return the values whose characters do not run from left to right, and from line to line."""
    expect(element).to_be_visible()
    misplaced = []
    for value in values:
        positions = element.evaluate(FIND_CHARACTERS, value)
        if len(positions) != len(value) or positions != sorted(positions):
            misplaced.append(value)
    return misplaced


def is_right_of(element, first, second):
    return element.evaluate(FIND_CHARACTERS, first)[0][1] > element.evaluate(FIND_CHARACTERS, second)[0][1]


def apiglot(project, *words):
    result = CliRunner().invoke(main, ["--project", str(project), *map(str, words)], catch_exceptions=False)
    assert result.exit_code == 0, result.output
    return result.stdout


def translate(project, locale, translations):
    for file in (project / "locales" / locale / "LC_MESSAGES").glob("*.po"):
        catalog = polib.pofile(str(file))
        for entry in catalog:
            entry.msgstr = translations.get(entry.msgid, entry.msgstr)
        catalog.save()


@pytest.fixture(scope="module")
def laundry(tmp_path_factory):
    project = tmp_path_factory.mktemp("laundry")
    fields = {
        "limit": {"type": "integer", "description": LIMIT},
        "rinses": {"type": "integer", "enum": [7, 8], "minimum": 3},
        "labels": {"type": "array", "items": {"type": "string"}},
        "step": {"type": "object", "description": STEP, "properties": {"wait": {"type": "integer"}}},
    }
    schema = {"type": "object", "properties": fields}
    examples = {"some": {"summary": "Some", "value": {"limit": 1}}, "all": {"summary": EXAMPLE, "value": {"limit": -1}}}
    body = {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Wash"}, "examples": examples}}}
    wash = {"tags": ["washes"], "summary": SUMMARY, "requestBody": body, "responses": {"204": {"description": "Done."}}}
    rest = {"openapi": "3.0.3", "info": {"title": "Laundry", "version": "1"}, "paths": {"/washes": {"post": wash}}}
    rest["components"] = {"schemas": {"Wash": {**schema, "description": STEP}}}
    crd = crd_data({"type": "object", "properties": {"spec": schema}})
    write_files(project, {"crd.json": json.dumps(crd), "rest.json": json.dumps(rest)})
    apiglot(project, "init", project, project / "crd.json", project / "rest.json", "--locales", "en,he,fa")
    for locale, translations in TRANSLATIONS.items():
        translate(project, locale, translations)
    apiglot(project, "build")
    return project


@pytest.fixture(scope="module")
def laundry_address(laundry):
    with serving(laundry / "site") as address:
        yield address


@pytest.fixture
def tab(tabs, laundry_address):
    with tabs.lent(laundry_address) as lent:
        yield lent


@pytest.mark.parametrize("locale", TRANSLATIONS)
@pytest.mark.parametrize("url", [WIDGET, "reference/example/print/"])
@pytest.mark.ci_each_value
def test_a_page_needs_no_script(tabs, laundry_address, locale, url):
    with tabs.lent(laundry_address, java_script_enabled=False) as tab:
        page = tab.open(f"{locale}/{url}")
        text, term = page.locator("dt[id$='spec-limit'] + dd"), page.locator("dt[id$='spec-labels']")
        text.scroll_into_view_if_needed()

        assert list_misplaced(text) == []
        assert text.text_content().strip() == TRANSLATIONS[locale][LIMIT]
        assert is_right_of(term, TRANSLATIONS[locale]["{type} array"][:3], "string")


def test_a_value_stays_with_its_label_if_only_some_labels_are_translated(tab):
    facts = tab.open(f"he/{WIDGET}").locator("dt[id$='spec-rinses'] + dd")
    facts.scroll_into_view_if_needed()

    assert is_right_of(facts, "7", "Valid")
    assert is_right_of(facts, "8", "Valid")
    assert is_right_of(facts, "Valid", "מינימום")
    assert is_right_of(facts, "מינימום", "3")


@pytest.mark.parametrize("url", [f"he/{WIDGET}", f"fa/{WIDGET}", "he/reference/operations/washes/"])
@pytest.mark.ci_cases(url=[f"fa/{WIDGET}", "he/reference/operations/washes/"])
def test_the_field_tree(tab, url):
    page = tab.open(url, "networkidle")
    limit, labels = (page.locator(f"[role=treeitem][data-path$='{name}']").first for name in ("limit", "labels"))

    assert list_misplaced(limit.locator(":is(.says, .text):visible")) == []
    assert is_right_of(labels, TRANSLATIONS[url[:2]]["{type} array"][:3], "string")
    if WIDGET in url:
        limit.locator(".term > a").click()
        assert list_misplaced(limit.locator(".text")) == []


def test_the_heading_and_the_menu_of_an_operation(tab):
    page = tab.open("he/reference/operations/washes/", "networkidle")

    assert list_misplaced(page.locator("article :is(h2, h3)", has_text="כביסה"), ["--no-rinse"]) == []
    assert list_misplaced(page.locator("nav a:visible", has_text="כביסה").first, ["--no-rinse"]) == []
    expect(page.locator("option", has_text="מגבלה").first).to_have_attribute("label", "מגבלה של \u2066-1\u2069")


def test_a_search_result_with_a_highlighted_word(tab):
    page = tab.open("he/")
    ready(page)
    results(page, "המגבלה rinse")
    result = page.locator(".md-search-result__article", has_text="C++").first

    expect(result.locator("bdi mark").first).to_have_text("rinse")
    assert list_misplaced(result) == []


def test_the_preview_of_a_link(tab):
    page = tab.open("he/reference/operations/washes/", "networkidle")
    page.locator("dt a:visible", has_text="Wash").first.hover()

    assert list_misplaced(page.locator("#preview"), ["-1"]) == []


def test_a_fragment_in_a_left_to_right_site(tabs, laundry, tmp_path):
    plugin = {"apiglot": {"project": str(laundry), "locale": "he"}}
    config = {"site_name": "Laundry", "theme": "material", "plugins": [plugin]}
    write_files(tmp_path, {"docs/index.md": "# Home", "mkdocs.yml": yaml.safe_dump(config)})
    run(tmp_path, "mkdocs", "build")

    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        tab.block_other_hosts()
        page = tab.open(WIDGET, "networkidle")
        text = page.locator("dt[id$='spec-limit'] + dd")
        text.scroll_into_view_if_needed()

        assert list_misplaced(text) == []
        assert list_misplaced(page.locator("[data-path='spec.limit'] .says")) == []
        expect(page.locator(".apiglot")).to_have_css("direction", "rtl")


def test_the_html_diff(browser, laundry, tmp_path):
    revision = shutil.copytree(laundry, tmp_path / "revision", ignore=shutil.ignore_patterns("site", ".apiglot"))
    translate(revision, "he", {LIMIT: "Widget: " + TRANSLATIONS["he"][LIMIT].replace("-1", "-2") + " לא `-3`"})
    report = tmp_path / "diff.html"
    report.write_text(apiglot(revision, "diff", laundry, "--format", "html"), encoding="utf-8")

    with browser.new_page() as page:
        page.goto(report.as_uri())
        before, after = (page.locator(f"#translations .{side} p") for side in ("before", "after"))

        assert list_misplaced(before) == []
        assert list_misplaced(after, ["-2", "-3", *VALUES[1:]]) == []
        assert is_right_of(after, "Widget", "המגבלה")


def test_other_languages_and_markdown_get_no_markup(laundry):
    apiglot(laundry, "generate", "--format", "markdown", "--output", laundry / "export/{locale}")
    english = (laundry / "site/en" / WIDGET / "index.html").read_text(encoding="utf-8")
    files = [*(laundry / "export").rglob("*.md"), *(laundry / "site/he").rglob("*.md")]
    markdown = "".join(file.read_text(encoding="utf-8") for file in files)

    assert "<bdi dir" not in english
    assert "direction.js" not in english
    assert markdown.count(TRANSLATIONS["he"][STEP]) > 2
    assert not any(mark in markdown for mark in ("<bdi", "dir=rtl", "\u2066", "\u200e"))


def test_the_drawer_is_shown_while_it_has_the_keyboard_focus(tabs, laundry_address):
    with tabs.lent(laundry_address, viewport=PHONE, reduced_motion="reduce") as tab:
        assert [] == list_unseen_drawer_stops(tab.open(f"he/{WIDGET}"))


WITHOUT_NEWER_FEATURES = """
delete Array.prototype.toSorted;
for (const { prototype } of [Element, Document]) {
  for (const name of ["matches", "closest", "querySelector", "querySelectorAll"]) {
    const method = prototype[name];
    if (method) prototype[name] = function (css) { return method.call(this, css.replaceAll(":dir(", ":unknown(")); };
  }
}"""
"""Chrome 109, the last for Windows 7, has no `toSorted`, and throws on a selector with `:dir()`."""


@pytest.mark.parametrize(("locale", "forward"), [("en", "ArrowRight"), ("he", "ArrowLeft")])
def test_the_tree_and_the_tabs_work_in_an_older_chrome(browser, laundry_address, locale, forward):
    with browser.new_page() as page:
        page.add_init_script(WITHOUT_NEWER_FEATURES)
        tab = Tab(page, laundry_address)

        tab.open(f"{locale}/{WIDGET}", "networkidle").locator("[data-path='spec.step']").press(forward)
        expect(page.locator("[data-path='spec.step.wait']")).to_be_visible()
        page.locator(".fields input").fill("limit")
        assert list_misplaced(page.locator(".found .says").first, ["-1"]) == []

        tab.open(f"{locale}/reference/operations/washes/", "networkidle").get_by_role("tab", name="curl").press(forward)
        expect(page.get_by_role("tab", name="Python")).to_be_focused()
        assert tab.troubles == []
