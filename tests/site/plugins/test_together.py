"""One site in two languages with ten popular plugins. Plain MkDocs is the oracle."""

import shutil
from dataclasses import replace

import pytest

from tests.guest.hosts import find_with_plugins, read_page, run, write_files
from tests.site.plugins.sites import GUIDES, Setup, build, find_lost_reference, read_section, write_project
from tests.site.projects import contents
from tests.support.installed_commands import serving, wait_for_text

pytestmark = pytest.mark.plugins

GENERATE = """
import mkdocs_gen_files
with mkdocs_gen_files.open("guide/tides.md", "w") as page:
    page.write("# Tides\\n\\n## Today\\n\\nHigh in {{ port }}.")
"""
PLUGINS = {
    "awesome-pages": {},
    "autorefs": {},
    "mkdocstrings": {"handlers": {"python": {"paths": ["src"]}}},
    "macros": {},
    "monorepo": {},
    # Generated pages get the time of the build, which would differ between two builds.
    "git-revision-date-localized": {"type": "iso_date", "exclude": ["reference/*", "coverage.md", "guide/tides.md"]},
    "gen-files": {"scripts": ["generate.py"]},
    "literate-nav": {},
    "section-index": {},
    "minify": {"minify_html": True},
}
SETUP = Setup(
    plugins=PLUGINS | {"apiglot": {}},
    text="To {{ port }}: [pay][coins], [sail][ferry.sail], and mind the [tides](tides.md) and the [crew][rota].",
    files={
        "generate.py": GENERATE,
        "src/ferry.py": 'def sail():\n    """Leave the quay."""\n',
        "crew/mkdocs.yml": "site_name: crew\nnav: [index.md]\n",
        "crew/docs/index.md": "# Crew\n\n## Rota\n\nBased in {{ port }}.\n",
        "docs/en/guide/index.md": "# Guide\n\n## Python\n\n::: ferry.sail\n",
        "docs/en/guide/SUMMARY.md": "* index*.md\n* [Tides](tides.md)\n* s*.md\n* [Prices](fares.md)\n",
    },
    settings={
        "theme": {"name": "material", "font": False},
        "extra": {"port": "Zanzibar"},
        "nav": ["index.md", {"Guide": "guide/"}, {"Crew": "!include ./crew/mkdocs.yml"}, {"API": "reference/"}],
    },
)


@pytest.fixture(scope="module")
def project(ferry, tmp_path_factory):
    root = write_project(ferry, tmp_path_factory.mktemp("together") / "project", SETUP)
    build(root)
    return root


@pytest.fixture(scope="module")
def plain(ferry, tmp_path_factory):
    root = write_project(ferry, tmp_path_factory.mktemp("together") / "plain", SETUP, is_plain=True)
    # A warm process has run Apiglot, so it is not plain MkDocs.
    run(root, find_with_plugins("mkdocs", is_warm=False), "build", "--strict")
    return root / "site"


@pytest.mark.parametrize("locale", ["en", "uk"])
@pytest.mark.parametrize("name", [*GUIDES, "guide", "guide/tides", "crew"])
def test_guides_match_plain_mkdocs(project, plain, locale, name):
    assert read_section(plain, name) == read_section(project / "site" / locale, name)


def test_the_plugins_have_run(project):
    assert {"Zanzibar:", "../#ferry.sail", "2021-03-04"} <= {*read_section(project / "site/uk", "guide/fares")}
    assert "<html lang=uk" in (project / "site/uk/guide/start/index.html").read_text(encoding="utf-8")


@pytest.mark.parametrize("locale", ["en", "uk"])
def test_the_sidebar_matches_plain_mkdocs(project, plain, locale):
    def list_links(site):
        links = read_page(site, "").find_class("md-nav--primary")[0].xpath(".//a/@href")
        return [link for link in links if link.startswith(("guide/", "crew/")) or link == "reference/"]

    assert ["guide/", "guide/tides/", "guide/start/", "guide/fares/", "crew/", "reference/"] == list_links(plain)
    assert list_links(plain) == list_links(project / "site" / locale)


def test_llms_txt_lists_a_merged_section_and_its_pages(project):
    listed = (project / "site/uk/llms.txt").read_text(encoding="utf-8")

    assert 1 == listed.count("/uk/guide/index.md")
    assert "/uk/guide/start/index.md" in listed


def test_the_reference_is_complete(ferry, project):
    assert [] == find_lost_reference(ferry, project)
    assert "guide/fares.md" in read_page(project / "site/uk", "coverage").text_content()


def test_the_position_of_apiglot_changes_no_file(ferry, project, tmp_path):
    other = write_project(ferry, tmp_path / "project", replace(SETUP, plugins=PLUGINS))

    build(other, "mkdocs")

    differences = contents(project / "site").items() ^ contents(other / "site").items()
    assert set() == {name for name, _ in differences}


def test_the_preview_follows_edits(project, tmp_path):
    root = shutil.copytree(project, tmp_path / "project")
    with serving(str(find_with_plugins("apiglot")), "serve", "--locale", "uk", "--port", "{port}", cwd=root) as url:
        wait_for_text(f"{url}uk/guide/fares/", "To Zanzibar")

        write_files(root, {"docs/en/guide/fares.md": "# Fares\n\n## Coins\n\n[From {{ port }}][ferry.sail]\n"})
        wait_for_text(f"{url}uk/guide/fares/", "#ferry.sail>From Zanzibar</a>")

        for path in (root / "model").rglob("*.yaml"):
            path.write_text(path.read_text(encoding="utf-8").replace("{{ .Name }}", "{{ .Seat }}"), encoding="utf-8")
        wait_for_text(f"{url}uk/reference/operations/tickets/", "{{ .Seat }}")
