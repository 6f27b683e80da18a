"""An edit button opens the file that the page was built from."""

import lxml.html
import pytest
import yaml
from apiglot.site.locale.worker import build_locale

from tests.fragments.conversion import inside
from tests.site.projects import new_project, write_files

pytestmark = pytest.mark.slow
REPOSITORY = "https://github.com/example/ferry/"
PAGES = {
    "docs/en/start.md": "# Start\n",
    "docs/en/crew/fares.md": "# Fares\n",
    "docs/uk/start.md": "# Початок\n",
    "docs/uk/reference/boat.md": "---\ntitle: Boat\ngenerated_by: apiglot\n---\n\n# Boat\n",
    "apiglot.yml": "locales: [en, uk]\npage_fallback: true\ncommit_pages: false\n",
}


def build_links(project, files=None, locale="uk", **settings):
    """Return the edit links of a page in the language's folder, and of one that only English has."""
    new_project(project, {})
    shared = yaml.safe_load((project / "mkdocs.yml").read_text(encoding="utf-8"))
    shared["theme"]["features"].append("content.action.edit")
    shared |= {"repo_url": REPOSITORY} | settings
    write_files(project, PAGES | {"mkdocs.yml": yaml.safe_dump(shared)} | (files or {}))
    with inside(project):
        build_locale(project, locale, project / "site")
    return [link for page in ("start", "crew/fares") for link in read_links(project, page)]


def read_links(project, page):
    links = lxml.html.parse(project / "site" / page / "index.html").xpath("//a[@rel='edit']/@href")
    return [link.removeprefix(REPOSITORY) for link in links]


@pytest.mark.parametrize("locale", ["en", "uk"])
def test_the_default_edit_uri_leads_to_own_translated_and_borrowed_pages(tmp_path, locale):
    expected = [f"edit/master/docs/{locale}/start.md", "edit/master/docs/en/crew/fares.md"]

    assert expected == build_links(tmp_path, locale=locale)


@pytest.mark.parametrize(
    ("setting", "value", "link"),
    [
        ("edit_uri", "edit/main/docs/", "edit/main/docs/{}.md"),
        ("edit_uri", "blob/main/web/docs", "blob/main/web/docs/{}.md"),
        ("edit_uri", "edit/main/docs/en/", "edit/main/docs/{}.md"),
        ("edit_uri", "?path=docs/", "?path=docs/{}.md"),
        ("edit_uri", "https://git.example/docs/", "https://git.example/docs/{}.md"),
        ("edit_uri_template", "src/docs/{path_noext}.md?mode=edit", "src/docs/{}.md?mode=edit"),
    ],
)
@pytest.mark.ci_cases(value=["edit/main/docs/en/", "src/docs/{path_noext}.md?mode=edit"])
def test_a_shared_setting_leads_to_the_real_files(tmp_path, setting, value, link):
    assert [link.format("uk/start"), link.format("en/crew/fares")] == build_links(tmp_path, **{setting: value})
    assert [] == read_links(tmp_path, "reference/boat")


HOOKS = {
    "on_config": "def on_config(config): config.edit_uri += 'uk/'",
    "on_files": "def on_files(files, **_): files.src_uris['start.md'].edit_uri = 'uk/start.md'",
    "on_page_context": (
        "def on_page_context(context, page, **_): page.edit_url = (page.edit_url or '').replace('/docs/', '/docs/uk/')"
    ),
    "on_post_page": "def on_post_page(html, **_): return html.replace('master/docs/', 'master/docs/uk/')",
}


@pytest.mark.parametrize("event", HOOKS)
def test_a_link_that_a_hook_corrects_stays_right(tmp_path, event):
    links = build_links(tmp_path, {"hook.py": HOOKS[event]}, hooks=["hook.py"])

    assert ["edit/master/docs/uk/start.md", "edit/master/docs/en/crew/fares.md"] == links


def test_a_language_that_names_its_own_folder_keeps_its_links(tmp_path):
    links = build_links(tmp_path, {"mkdocs.uk.yml": "edit_uri: edit/main/docs/uk/\n"})

    assert ["edit/main/docs/uk/start.md", "edit/main/docs/en/crew/fares.md"] == links


def test_a_language_with_its_own_repository_keeps_its_links(tmp_path):
    translated, _ = build_links(tmp_path, {"mkdocs.uk.yml": "repo_url: https://github.com/example/ferry-uk\n"})

    assert "https://github.com/example/ferry-uk/edit/master/docs/start.md" == translated
