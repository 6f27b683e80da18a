"""Results for the parts of a site that only its HTML has: a kind's example, and hand-written pages."""

import json
from html import unescape

import pytest
from playwright.sync_api import expect

from tests.browser.chromium import Tab, serving
from tests.browser.search_box import ready
from tests.browser.search_worker import ask_worker
from tests.indexes.crds import crd
from tests.site.projects import write_files
from tests.support.command_line import run_apiglot

KINDS = ("Duck", "Hen", "WaterTrough")
PAGES = {
    "docs/en/howto/index.md": "# Care & feeding\n",
    "docs/uk/howto/index.md": "# Догляд\n",
    "docs/en/howto/indoors/brooding.md": "# Brooding\n\n## Lamps\n\nKeep them warm.\n",
    "docs/en/contact.md": "# Contact\n",
    "docs/en/examples.md": "# Examples\n\nComplete farms.\n",
    "docs/uk/examples.md": "# Приклади\n\nГотові ферми.\n",
    "docs/en/install.md": "# Installing\n\nApply the YAML files.\n",
}


@pytest.fixture(scope="module")
def open_home(browser, tmp_path_factory):
    folder = tmp_path_factory.mktemp("sections")
    crds = {f"crds/{kind}.json": json.dumps(crd("farm", kind, f"{kind.lower()}s", "v1")) for kind in KINDS}
    write_files(folder, crds)
    run_apiglot("init", ".", "crds", "--locales", "en,uk", cwd=folder)
    write_files(folder, PAGES)
    run_apiglot("build", "--strict", cwd=folder)
    with serving(folder / "site") as address, browser.new_page(viewport={"width": 1280, "height": 900}) as page:
        yield lambda locale: Tab(page, address).open(f"{locale}/")


@pytest.mark.parametrize(
    ("locale", "queries"),
    [("en", ["hen example", "example of hens", "hen yaml example"]), ("uk", ["hen example", "приклад hen"])],
)
def test_a_kind_and_the_word_example_open_its_example(open_home, locale, queries):
    assert {answer.url for answer in ask_worker(open_home(locale), queries)} == {"reference/farm/hen-v1/#example"}


@pytest.mark.parametrize("query", ["trough example", "water yaml"])
def test_one_word_of_a_kinds_name_opens_its_example(open_home, query):
    assert ask_worker(open_home("en"), [query])[0].url == "reference/farm/water-trough-v1/#example"


@pytest.mark.parametrize(
    ("locale", "query", "url"),
    [("en", "yaml", "install/"), ("en", "where to download the yaml", "install/"), ("uk", "приклади", "examples/")],
)
def test_a_query_for_examples_without_a_kind_opens_the_guide(open_home, locale, query, url):
    assert ask_worker(open_home(locale), [query])[0].url == url


@pytest.mark.parametrize("query", ["example", "examples", "yaml examples", "more examples"])
def test_a_query_without_a_kind_lists_no_kinds_example(open_home, query):
    urls = [row.url for row in ask_worker(open_home("en"), [query])[0].rows]

    assert urls
    assert not any(url.endswith("#example") for url in urls)


def test_an_example_does_not_compete_with_fields_or_a_group(open_home):
    answers = ask_worker(open_home("en"), ["nests", "hen count", "farm.example.com", "hens.farm.example.com"])

    assert not any(answer.url.endswith("#example") for answer in answers)
    assert not any(row.url.endswith("#example") for answer in answers[:2] for row in answer.rows)


@pytest.mark.parametrize(("locale", "section"), [("en", "Care & feeding"), ("uk", "Догляд")])
def test_the_result_of_a_handwritten_page_names_its_section(open_home, locale, section):
    answers = ask_worker(open_home(locale), ["brooding", "keep them warm", section, "contact", "duck"])

    titles = [next(row.title for row in answer.groups[0] if "#" not in row.url) for answer in answers]
    assert list(map(unescape, titles)) == [
        f"Brooding · {section}",
        f"Brooding · {section}",
        section,
        "Contact",
        "Duck v1",
    ]


def test_a_query_with_markup_gets_no_suggestion(open_home):
    page = open_home("en")
    ready(page)
    box, suggestion = page.locator(".md-search__input"), page.locator(".md-search__suggest")

    box.press_sequentially("brood")
    expect(suggestion).to_have_text("brooding")
    box.fill("<u>brooding</u> brood")
    box.press("Shift")

    expect(suggestion).to_have_text("")
    expect(page.locator(".md-search-result__item").first).to_contain_text("Brooding")
