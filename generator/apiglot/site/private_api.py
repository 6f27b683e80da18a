"""Every use of an undocumented part of MkDocs or Material, with the reason for it.

pyproject.toml bounds both packages below their next major version. tests/site/test_private_api.py fails if a release
within the bounds changes one of these parts. The search worker's message protocol is the only other such dependency:
see templates/theme/assets/search/worker.js, which tests/browser/test_search.py drives through the real search box.
"""

from __future__ import annotations

import re

import jinja2
from mkdocs.commands import build
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import PluginCollection
from mkdocs.structure.files import Files
from mkdocs.structure.nav import Navigation
from mkdocs.structure.pages import Page

_THEME_WORKER = re.compile(r"assets/javascripts/workers/search\.\w+\.min\.js")


def read_page(page: Page, config: MkDocsConfig, files: Files) -> None:
    """Read and convert one page again, for the live preview (MkDocs 1.6).

    MkDocs can only build a whole site, and `--dirty` loses the titles in the navigation. The private name is looked up
    at the call, so its removal would not affect `apiglot build`.
    """
    build._populate_page(page, config, files)  # noqa: SLF001


def write_page(page: Page, config: MkDocsConfig, files: Files, nav: Navigation, env: jinja2.Environment) -> None:
    """Apply the theme to one page and write it, for the same reason as `read_page` (MkDocs 1.6)."""
    build._build_page(page, config, files.documentation_pages(), nav, env)  # noqa: SLF001


def disable_theme_indexing(plugins: PluginCollection) -> bool:
    """Stop Material's search plugin from indexing, and return whether the site has a search box (Material 9).

    The theme shows the box only if its plugin is enabled, and the plugin would parse every page for an index that our
    worker never loads. MkDocs has no way to unregister an event handler.
    """
    search = plugins.get("material/search")
    if search is None or not search.config.get("enabled", True):
        return False
    for event in ("page_context", "post_build"):
        plugins.events[event] = [
            each for each in plugins.events[event] if getattr(each, "__self__", None) is not search
        ]
    return True


def replace_search_worker(html: str, worker: str) -> str | None:
    """Point a page at another search worker; return None if the theme's URL is not where expected (Material 9).

    The theme hard-codes the URL in its `config` block. Replacing it in the output also works for projects that override
    that block or main.html.
    """
    before, marker, settings = html.rpartition('id="__config"')
    if not marker:
        return html
    settings, count = _THEME_WORKER.subn(worker, settings, count=1)
    return before + marker + settings if count else None
