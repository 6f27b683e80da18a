"""Where a search result opens a field: in the tree if there is one, and at the sentence that the result quotes."""

import pytest
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.guest.hosts import write_files
from tests.support.command_line import run_apiglot
from tests.support.pottery import describe_object, describe_text, write_crd

KILN = "reference/pottery/kiln-v1/"
PATH = "spec.burner.flameLimit"
LAST_WORDS = "Soot blackens every chimney."
LONG_TEXT = "\n\n".join(("The highest flame.", *(f"Advice number {number}." for number in range(40)), LAST_WORDS))
CONES = {f"cone{number}": describe_text() for number in range(30)}
SPEC = describe_object(burner=describe_object(**CONES, flameLimit={"type": "string", "description": LONG_TEXT}))
WITHOUT_TREE = {"de": "theme: {custom_dir: overrides}", "fr": "use_directory_urls: false"}
TABLE = """\
{% macro type(md, section, text) %}
| Field | Description |
|---|---|
{% for each in section.fields %}
| {{ md.code(each.name) }}{{ md.attr(each.anchor) }} | {{ md.cell(each.details.blocks) }} |
{% endfor %}

{% endmacro %}
"""


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    root = tmp_path_factory.mktemp("landing")
    write_files(root, {"kiln.json": write_crd("Kiln", SPEC), "overrides/partials/fields.html": ""})
    run_apiglot("init", ".", "kiln.json", "--locales", "en,de,fr", cwd=root)
    for locale, setting in WITHOUT_TREE.items():
        write_files(root, {f"mkdocs.{locale}.yml": f"INHERIT: mkdocs.yml\n{setting}\n"})
    # The second build keeps the kind's page, and must remember whether it has a tree.
    for text in ("First.", "Second."):
        write_files(root, {"docs/en/firing.md": f"# Firing\n\n{text}\n"})
        run_apiglot("build", cwd=root)
    with serving(root / "site") as address:
        yield address


@pytest.fixture
def tab(tabs, site):
    with tabs.lent(site) as lent:
        yield lent
        assert lent.troubles == []


def open_result(page, query, text=""):
    page.locator(".md-search__input").click()
    page.locator(".md-search__input").fill(query)
    page.locator(".md-search-result__link", has_text="flameLimit").filter(has_text=text).first.click()


def find_row(page):
    return page.locator(f"[data-path='{PATH}'][aria-selected] .term")


@pytest.mark.parametrize("query", ["flameLimit", "flame limit", "burner.flameLimit"])
@pytest.mark.ci_cases(query=["flameLimit", "burner.flameLimit"])
def test_field_that_is_found_by_name_opens_in_the_tree_below_its_path(tab, query):
    page = tab.open("en/")

    open_result(page, query)

    expect(find_row(page)).to_be_in_viewport()
    expect(page.locator(".fields-path code")).to_have_text(PATH)
    expect(page.locator(".fields-path code")).to_be_in_viewport()


def test_result_returns_to_the_field_that_is_already_selected(tab):
    page = tab.open(f"en/{KILN}#path={PATH}")
    expect(find_row(page)).to_be_in_viewport()
    page.evaluate("scrollTo(0, 0)")
    expect(find_row(page)).not_to_be_in_viewport()

    open_result(page, "flameLimit")

    expect(find_row(page)).to_be_in_viewport()


@pytest.mark.parametrize("start", ["", KILN])
@pytest.mark.parametrize(
    ("query", "description"), [("soot chimney", "dt + dd"), ("flameLimit chimney", "[aria-selected]")]
)
@pytest.mark.ci_each_value
def test_quoted_sentence_comes_into_view(tab, start, query, description):
    page = tab.open(f"en/{start}")

    open_result(page, query, LAST_WORDS)

    expect(page.locator(description).get_by_text(LAST_WORDS)).to_be_in_viewport()


@pytest.mark.parametrize("locale", WITHOUT_TREE)
@pytest.mark.parametrize("query", ["flameLimit", "kiln flameLimit", "burner.flameLimit"])
@pytest.mark.ci_each_value
def test_field_opens_in_the_list_on_a_page_without_a_tree(tab, locale, query):
    page = tab.open(f"{locale}/")

    open_result(page, query)

    expect(page.locator("dt:target", has_text="flameLimit")).to_be_in_viewport()
    expect(page.locator(".fields")).to_have_count(0)


def test_field_opens_in_the_table_of_an_override(tabs, tmp_path):
    write_files(tmp_path, {"kiln.json": write_crd("Kiln", SPEC)})
    run_apiglot("init", ".", "kiln.json", "--locales", "en", cwd=tmp_path)
    write_files(tmp_path, {"templates/parts/type.md.j2": TABLE})
    run_apiglot("build", "--strict", cwd=tmp_path)

    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        open_result(tab.open("en/"), "flameLimit")

        expect(tab.page.locator("tr:has(:target)", has_text=LAST_WORDS)).to_be_in_viewport()


@pytest.mark.parametrize("start", ["", KILN])
@pytest.mark.parametrize("hidden", [".apiglot .fields", "[role=tree]"])
@pytest.mark.ci_each_value
def test_field_opens_in_the_list_if_a_style_sheet_hides_the_tree(tab, start, hidden):
    rule = f"{hidden} {{ display: none !important; }}"
    tab.page.route("**/reference.css*", lambda route: route.fulfill(body=rule, content_type="text/css"))
    page = tab.open(f"en/{start}")

    open_result(page, "flameLimit")

    expect(page.locator("dt:target", has_text="flameLimit")).to_be_in_viewport()
