"""Which themes an own site accepts, which of their files it ships, and what it tells other plugins."""

import json

import pytest
import yaml
from apiglot.errors import ConfigError
from apiglot.site.locale.worker import build_locale

from tests.fragments.conversion import inside
from tests.site.projects import contents, new_project, write_files

GENERATED = "---\ntitle: Kiln\ngenerated_by: apiglot\n---\n\n# Kiln\n"
STEMMER = "assets/javascripts/lunr/min/lunr.de.min.js"
HOOK = """import json, pathlib
from mkdocs.plugins import event_priority

@event_priority(50)
def on_files(files, **_):
    origins = {file.src_uri: file.generated_by for file in files.documentation_pages()}
    pathlib.Path("origins.json").write_text(json.dumps(origins))
"""


def build(project, files=None, **settings):
    new_project(project, {"index.md": "# Home\n", "reference/kiln.md": GENERATED}, ("en",))
    shared = yaml.safe_load((project / "mkdocs.yml").read_text(encoding="utf-8"))
    write_files(project, {"mkdocs.yml": yaml.safe_dump(shared | settings)} | (files or {}))
    with inside(project):
        build_locale(project, "en", project / "site")
    return contents(project / "site")


def list_theme_search_files(site):
    return [name for name in site if "/lunr/" in name or "/workers/search." in name]


@pytest.mark.parametrize("theme", ["readthedocs", {"name": "mkdocs"}, {"name": None, "custom_dir": "own"}])
def test_another_theme_is_refused_in_one_line(tmp_path, theme):
    with pytest.raises(ConfigError, match=r"^mkdocs\.yml: .* set `theme.name` to material\. .*project: DIR[^\n]*$"):
        build(tmp_path, {"own/main.html": "{{ page.content }}"}, theme=theme)

    assert not (tmp_path / "site").exists()


def test_the_themes_search_files_are_left_out_but_the_projects_own_stay(tmp_path):
    site = build(tmp_path, {f"docs/en/{STEMMER}": "// ours"})

    assert [STEMMER] == list_theme_search_files(site)
    assert not any(b"workers/search." in content for name, content in site.items() if name.endswith(".html"))


@pytest.mark.slow
@pytest.mark.parametrize(
    "settings", [{"plugins": ["/search", "apiglot"]}, {"extra_javascript": [STEMMER]}], ids=["plugin", "script"]
)
def test_a_site_with_its_own_search_keeps_the_themes_files(tmp_path, settings):
    kept = list_theme_search_files(build(tmp_path, **settings))

    assert STEMMER in kept
    assert any("/workers/" in name for name in kept)


def test_a_site_that_names_no_font_overrides_the_themes_default(tmp_path):
    site = build(tmp_path, theme="material")

    assert b'href="assets/system-font.css"' in site["index.html"].partition(b'--md-text-font:"Roboto"')[2]
    assert b"--md-text-font" in site["assets/system-font.css"]


@pytest.mark.parametrize(("commit_pages", "origin"), [("false", "apiglot"), ("true", None)])
def test_only_a_page_that_is_in_git_has_a_history_and_an_edit_button(tmp_path, commit_pages, origin):
    files = {"hook.py": HOOK, "apiglot.yml": f"locales: [en]\ncommit_pages: {commit_pages}\n"}
    theme = {"name": "material", "features": ["content.action.edit"]}

    site = build(tmp_path, files, hooks=["hook.py"], theme=theme, edit_uri="https://git.example/edit/")

    assert {"index.md": None, "reference/kiln.md": origin} == json.loads((tmp_path / "origins.json").read_text())
    assert b"https://git.example/edit/index.md" in site["index.html"]
    assert (origin is None) == (b"https://git.example/edit/reference/kiln.md" in site["reference/kiln/index.html"])
