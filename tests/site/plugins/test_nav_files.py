"""The files of awesome-pages and awesome-nav order and hide pages in every language, as they do in plain MkDocs."""

import shutil
from pathlib import Path

import lxml.html
import pytest
from apiglot import Project

from tests.guest.hosts import find_with_plugins, run
from tests.site.projects import write_files
from tests.support.installed_commands import serving, wait_for_text

pytestmark = pytest.mark.plugins

THEME = "site_name: Ferry\ntheme: {name: material}\nexclude_docs: _partials/\n"
PAGES = ("start", "fares", "tax", "crew/rota", "secret/plan", "us/law", "faq/b", "faq/a", "fleet/old", "fleet/new")
PROJECT = {
    "apiglot.yml": "locales: [en, uk]\npage_fallback: true\n",
    "mkdocs.uk.yml": "exclude_docs: |\n  _partials/\n  tax*\n  us/\n",
    "model/discovery.yaml": """\
title: Ferry
tags: [{name: Tickets}, {name: Boats}]
operations:
- {id: listTickets, tag: Tickets, method: GET, path: /tickets, responses: [{code: 204}]}
- {id: listBoats, tag: Boats, method: GET, path: /boats, responses: [{code: 204}]}
""",
    **{f"docs/en/{name}.md": f"# {name.rpartition('/')[2].title()}\n" for name in PAGES},
    "docs/en/index.md": "# Home\n",
    "docs/en/faq/a.md": "# Why\n",
    "docs/en/ports/README.md": "# All ports\n",
    "docs/en/ports/tax.md": "# Port tax\n",
    "docs/en/ports/dover.md": "# Dover\n",
    "docs/uk/index.md": "# Пором\n",
    "docs/uk/start.md": "# Початок\n",
    "docs/uk/ports/index.md": "# Порти\n",
    "docs/uk/ports/odesa[1].md": "# Одеса\n",
    "docs/uk/local/visa.md": "# Віза\n",
    "docs/uk/crew/rota.md": "# Вахта\n",
}
NAV_FILES = {
    "en": """\
nav:
  - Welcome: index.md
  - Basics:
      - First steps: start.md
      - Prices: fares.md
      - Taxes: tax.md
  - Legal: [us]
  - API: reference
  - Tides: https://example.org/tides.md
  - ports
  - Ships: fleet
  - faq
""",
    "en/ports": "title: Harbours\nnav: [README.md, tax.md, dover.md]\n",
    "en/fleet": "nav: [old.md, new.md]\n",
    "uk/fleet": "title: Флот\nnav: [Нові: new.md]\n",
}
FILE_NAMES = {"awesome-pages": ".pages", "awesome-nav": ".nav.yml"}


def build(root: Path, plugins: str, files: dict[str, str]) -> Path:
    write_files(root, PROJECT | {"mkdocs.yml": f"{THEME}plugins: [{plugins}]\n"} | files)
    Project.load(root).update_catalogs()
    run(root, find_with_plugins("apiglot"), "build", "--strict")
    return root / "site"


def read_sidebar(folder: Path) -> list[object]:
    """Return the titles on the page in a folder. A section is a mapping, as in `nav`."""

    def read(nav):
        for item in nav.xpath("ul/li"):
            title = " ".join(item.xpath("a | label | div")[0].text_content().split())
            children = item.xpath("nav[not(contains(@class, 'md-nav--secondary'))]")
            yield {title: list(read(children[0]))} if children else title

    page = lxml.html.fromstring((folder / "index.html").read_text(encoding="utf-8"))
    return list(read(page.find_class("md-nav--primary")[0]))


@pytest.fixture(scope="module", params=FILE_NAMES)
def plugin(request) -> str:
    return request.param


@pytest.fixture(scope="module")
def site(plugin: str, tmp_path_factory) -> Path:
    files = {f"docs/{folder}/{FILE_NAMES[plugin]}": text for folder, text in NAV_FILES.items()}
    return build(tmp_path_factory.mktemp("ferry"), f"apiglot, {plugin}", files)


def test_the_guides_of_the_source_language_match_plain_mkdocs(site: Path, plugin: str, tmp_path: Path):
    shutil.copytree(site.parent / "docs/en", tmp_path / "docs")
    write_files(tmp_path, {"mkdocs.yml": f"{THEME}plugins: [{plugin}]\n"})
    run(tmp_path, find_with_plugins("mkdocs"), "build")
    expected = read_sidebar(tmp_path / "site")
    expected[3] = {"API": ["Contents", "Tickets", "Boats"]}

    assert read_sidebar(site / "en") == expected


def test_a_borrowed_file_fits_the_pages_and_titles_of_the_language(site: Path):
    assert read_sidebar(site / "uk") == [
        "Головна",
        {"Basics": ["Початок", "Prices"]},
        {"Довідник API": ["Зміст", "Tickets", "Boats"]},
        "Tides",
        {"Порти": ["Порти", "Dover", "Одеса"]},
        {"Флот": ["Нові"]},
        {"Faq": ["Why", "B"]},
        {"Local": ["Віза"]},
    ]


def test_only_a_borrowed_title_is_marked_as_the_source_language(site: Path):
    html = (site / "uk/start/index.html").read_text(encoding="utf-8")

    assert '<span lang="en">Prices</span>' in html
    assert '<span lang="en">Нові' not in html
    assert "First steps" not in html


@pytest.mark.parametrize("locale", ["en", "uk"])
def test_a_hidden_page_is_built_but_not_in_llms_txt(site: Path, plugin: str, locale: str):
    listed = (site / locale / "llms.txt").read_text(encoding="utf-8")

    assert listed.index("start/") < listed.index("fares/") < listed.index("reference/")
    assert "crew/" not in listed
    assert (site / locale / "crew/rota/index.html").is_file()
    assert not list(site.rglob(FILE_NAMES[plugin]))


def test_without_a_list_the_reference_follows_the_home_page(tmp_path: Path):
    files = {f"docs/en/{folder}/.order": "hide: true" for folder in ("crew", "secret", "ports", "fleet")}
    files["docs/en/faq/.order"] = "nav: ['... | tax*', '...']"
    files["docs/en/faq/tax.md"] = "# Tax"

    site = build(tmp_path, "awesome-pages: {order_by: title, filename: .order}, apiglot", files)

    guides = [{"Faq": ["B", "Why"]}, "Fares", {"Local": ["Віза"]}, "Початок"]
    assert read_sidebar(site / "uk") == ["Головна", "Зміст", "Tickets", "Boats", *guides]


@pytest.mark.repeats("test_a_borrowed_file_fits_the_pages_and_titles_of_the_language")
def test_one_file_can_list_the_pages_of_other_folders(tmp_path: Path):
    nav = """\
nav:
  - Harbours: [./ports/dover.md, "tax*", {glob: "us/*", sort: {by: title}}]
  - Calls: [Vessels: reference/operations/boats.md, reference/operations/tickets.md]
  - coverage.md
"""
    site = build(tmp_path, "apiglot, awesome-nav", {"docs/en/.nav.yml": nav})

    assert read_sidebar(site / "en")[:2] == [{"Harbours": ["Dover", "Tax", "Law"]}, {"Calls": ["Vessels", "Tickets"]}]
    assert read_sidebar(site / "uk") == [
        {"Harbours": ["Dover", "Одеса"]},
        {"Calls": ["Boats", "Tickets"]},
        "Стан перекладу",
        {"Local": ["Віза"]},
    ]


@pytest.mark.repeats("test_a_borrowed_file_fits_the_pages_and_titles_of_the_language")
def test_a_language_with_its_own_nav_borrows_no_file(tmp_path: Path):
    files = {"docs/en/.pages": "nav: [index.md, fares.md]", "mkdocs.uk.yml": "nav: [start.md, index.md]"}

    assert read_sidebar(build(tmp_path, "apiglot, awesome-pages", files) / "uk") == ["Початок", "Пором"]


@pytest.mark.repeats("test_a_borrowed_file_fits_the_pages_and_titles_of_the_language")
def test_the_preview_follows_a_new_and_an_edited_file_of_the_source_language(tmp_path: Path):
    write_files(tmp_path, PROJECT | {"mkdocs.yml": f"{THEME}plugins: [apiglot, awesome-pages]"})

    with serving(str(find_with_plugins("apiglot")), "serve", "--port", "{port}", cwd=tmp_path) as url:
        wait_for_text(f"{url}uk/", "Fares")
        for title in ("Prices", "Tariffs"):
            write_files(tmp_path, {"docs/en/.pages": f"nav: [index.md, {title}: fares.md]"})
            wait_for_text(f"{url}uk/", title)


@pytest.mark.repeats("test_a_borrowed_file_fits_the_pages_and_titles_of_the_language")
def test_a_wildcard_of_literate_nav_mixes_translated_and_borrowed_pages(tmp_path: Path):
    files = {"docs/en/SUMMARY.md": "* faq/*.md\n", "docs/uk/faq/b.md": "# Коли\n"}

    assert read_sidebar(build(tmp_path, "apiglot, literate-nav", files) / "uk") == ["Why", "Коли"]


@pytest.mark.parametrize(
    ("nav", "title"),
    [("['... | reference/**']", "Довідник API"), ("[Reference: [reference/index.md]]", "Reference")],
)
@pytest.mark.repeats("test_a_borrowed_file_fits_the_pages_and_titles_of_the_language")
def test_a_folder_of_the_reference_is_translated_unless_nav_names_it(tmp_path: Path, nav: str, title: str):
    site = build(tmp_path, "apiglot, awesome-pages", {"mkdocs.uk.yml": f"nav: {nav}"})

    assert list(read_sidebar(site / "uk")[0]) == [title]
