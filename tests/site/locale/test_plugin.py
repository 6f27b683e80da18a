"""What the plugin adds to the settings of MkDocs."""

from pathlib import Path

from apiglot.site.locale.adapters.settings import list_languages
from apiglot.site.locale.worker import build_locale

from tests.fragments.conversion import inside
from tests.site.projects import new_project


def test_a_language_is_called_as_the_project_says(tmp_path: Path):
    (tmp_path / "apiglot.yml").write_text("locales: [en, uk, {code: ko, name: 우리말}]", encoding="utf-8")

    assert ["English", "Українська", "우리말"] == [each["name"] for each in list_languages(tmp_path, None)]


def test_that_name_wins_over_the_one_that_a_new_project_lists_in_mkdocs_yml(tmp_path: Path):
    (tmp_path / "apiglot.yml").write_text("locales: [en, {code: ko, name: 우리말}]", encoding="utf-8")
    stated = [{"name": "In English", "link": "/en/", "lang": "en"}, {"name": "한국어", "link": "/ko/", "lang": "ko"}]

    assert [stated[0], {"name": "우리말", "link": "/ko/", "lang": "ko"}] == list_languages(tmp_path, stated)


HOOK = "def on_page_content(html, **_):\n    return html + '<!-- parameters: ' + str(html.count('param')) + ' -->'\n"
PAGE = "# Node\n\nQuery\n{ .label }\n\n[`a`](#a) `string` {#a .param}\n:   Its name.\n\nEnd.\n"


def test_hooks_of_a_project_see_the_whole_page(tmp_path: Path):
    project = new_project(tmp_path / "project", {"index.md": PAGE}, ("en",)).project
    (project / "hook.py").write_text(HOOK, encoding="utf-8")
    with (project / "mkdocs.en.yml").open("a", encoding="utf-8") as settings:
        settings.write("hooks: [hook.py]\n")
    with inside(project):
        build_locale(project, "en", tmp_path / "site")

    assert "<!-- parameters: 1 -->" in (tmp_path / "site/index.html").read_text(encoding="utf-8")


def test_a_folder_that_only_ends_in_partials_keeps_its_pages(tmp_path: Path):
    pages = dict.fromkeys(("index.md", "html_partials/intro.md", "_partials/note.md"), "# Title\n")
    project = new_project(tmp_path / "project", pages, ("en",)).project
    with inside(project):
        build_locale(project, "en", tmp_path / "site")

    assert (tmp_path / "site/html_partials/intro/index.html").is_file()
    assert not (tmp_path / "site/_partials").exists()
