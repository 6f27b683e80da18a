"""The undocumented parts of MkDocs and Material that site/locale/adapters/private_api.py uses still exist."""

import ast
import inspect
from functools import partial
from pathlib import Path
from types import SimpleNamespace

import pytest
from apiglot import mkdocs_helpers
from apiglot.site.locale.adapters.private_api import (
    FailedHandler,
    disable_theme_indexing,
    find_failed_handler,
    get_converted_title,
    list_blog_paths,
    replace_search_worker,
    set_converted_title,
    surround_plugin_handlers,
)
from apiglot.site.locale.runner import load_locale_config
from apiglot.site.locale.worker import build_locale
from mkdocs.commands.build import _build_page, _populate_page
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import PluginCollection
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page
from mkdocs.utils import get_theme_dir

from tests.fragments.conversion import inside
from tests.site.projects import PAGES, contents, new_project, write_files

PRIVATE_USERS = ("mkdocs_helpers.py", "site/locale/adapters/private_api.py", "guest/hosts.py")
DOCUMENTED_MODULES = (
    "mkdocs.config.",
    "mkdocs.exceptions.",
    "mkdocs.livereload.LiveReloadServer",
    "mkdocs.plugins.",
    "mkdocs.structure.",
    "mkdocs.utils.templates.",
)


def list_host_imports(path):
    for node in ast.walk(ast.parse(path.read_bytes())):
        if isinstance(node, ast.Import | ast.ImportFrom):
            prefix = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            names = (prefix + alias.name for alias in node.names)
            yield from (name for name in names if name.partition(".")[0] in {"mkdocs", "material", "zensical"})


@pytest.mark.slow
def test_other_modules_import_only_documented_names(root):
    package = root / "generator/apiglot"
    modules = set(package.rglob("*.py")) - {package / name for name in PRIVATE_USERS}
    imported = {name for module in modules for name in list_host_imports(module)}
    documented = {name for name in imported if name.startswith(DOCUMENTED_MODULES) and "._" not in name}

    assert imported - documented == set()
    assert {name for name in imported if name.rpartition(".")[2] in mkdocs_helpers.__all__} == set()


def test_other_adapters_use_no_undocumented_attribute(root):
    undocumented = {"__class__", "events", "mkdocs_priority"}
    for module in (root / "generator/apiglot/site/locale/adapters").rglob("*.py"):
        used = {node.attr for node in ast.walk(ast.parse(module.read_bytes())) if isinstance(node, ast.Attribute)}

        assert module.name == "private_api.py" or not used & undocumented, module


def test_private_names_of_mkdocs_take_what_the_preview_hands_them():
    """Where another MkDocs has them otherwise, the preview cannot build a single page; every other command works."""
    assert ["page", "config", "files", "dirty"] == list(inspect.signature(_populate_page).parameters)
    assert ["page", "config", "doc_files", "nav", "env", "dirty", "excluded"] == list(
        inspect.signature(_build_page).parameters
    )


def test_a_page_takes_its_title_from_an_earlier_conversion():
    config = MkDocsConfig()
    config.update(markdown_extensions=[], mdx_configs={})
    converted, restored = (Page(None, File("a.md", "docs", "site", use_directory_urls=True), config) for _ in range(2))
    converted.markdown = restored.markdown = "Big *lamps*\n===\n"
    converted.render(config, Files([]))

    set_converted_title(restored, get_converted_title(converted))

    assert "Big lamps" == converted.title == restored.title


def test_theme_search_stops_indexing_and_names_its_worker_where_expected(tmp_path):
    new_project(tmp_path)
    config = load_locale_config(tmp_path, "en", tmp_path / "site")
    search = config.plugins["material/search"]
    assert search.on_page_context in config.plugins.events["page_context"]

    assert disable_theme_indexing(config.plugins)
    assert search.on_page_context not in config.plugins.events["page_context"]
    assert search.on_post_build not in config.plugins.events["post_build"]
    assert "ours.js" in replace_search_worker(
        Path(get_theme_dir("material"), "base.html").read_text("utf-8"), "ours.js"
    )


@pytest.mark.slow
def test_cached_sidebar_is_the_one_that_the_theme_renders(tmp_path):
    new_project(tmp_path, PAGES | {"reference/app/a-v1.md": "# A", "reference/app/b-v1/spec.md": "# B"}, ("en",))
    settings = tmp_path / "mkdocs.yml"
    with inside(tmp_path):
        build_locale(tmp_path, "en", tmp_path / "cached")
        # Any override of the navigation turns the cache off.
        write_files(tmp_path, {"theme/partials/nav-unused.html": ""})
        settings.write_text(settings.read_text("utf-8").replace("# custom_dir", "custom_dir"), "utf-8")
        build_locale(tmp_path, "en", tmp_path / "plain")

    assert contents(tmp_path / "plain/reference") == contents(tmp_path / "cached/reference")


def test_private_methods_of_the_blog_give_the_paths_of_a_post_and_its_views(tmp_path):
    """`list_blog_paths` suppresses errors, so a change of these four methods would only lose links."""
    post = "---\ndate: 2024-05-01\ncategories: [News]\n---\n# Version 2\n"
    new_project(tmp_path, {"blog/posts/v2.md": post}, ("en",))
    write_files(tmp_path, {"mkdocs.en.yml": "plugins: {blog: {}}\n"})
    config = load_locale_config(tmp_path, "en", tmp_path / "site")
    file = File("blog/posts/v2.md", config.docs_dir, config.site_dir, use_directory_urls=True)

    assert {
        "blog/posts/v2.md": "blog/2024/05/01/version-2.md",
        "blog/archive/2024.md": "blog/archive/2024.md",
        "blog/category/news.md": "blog/category/news.md",
    } == list_blog_paths(config, {}, [file])


def test_mkdocs_tells_which_plugin_a_handler_belongs_to():
    calls = []
    config = MkDocsConfig()
    config.update(plugins=PluginCollection(), hooks={"hook.py": None})
    for name in ("apiglot", "macros", "minify", "hook.py"):
        config.plugins[name] = SimpleNamespace(on_shutdown=partial(calls.append, name))
    config.plugins["broken"] = SimpleNamespace(on_shutdown=lambda: 1 / 0)

    surround_plugin_handlers(config, "shutdown", partial(calls.append, "("), partial(calls.append, ")"))
    with pytest.raises(ZeroDivisionError) as raised:
        config.plugins.on_shutdown()

    assert ["apiglot", "(", "macros", "minify", ")", "hook.py", "("] == calls
    assert FailedHandler("plugin", "broken", "shutdown", None) == find_failed_handler(raised.value)
