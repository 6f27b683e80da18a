"""Stub pages: a title and a directive for each page of the reference.

The text of the API enters a page only during its conversion, so plugins that process Markdown, such as macros, never
see it.
"""

from collections.abc import Iterator
from functools import partial
from html import escape
from pathlib import Path

import yaml

from apiglot.document.localize import Document
from apiglot.document.nodes import ResourcePage
from apiglot.document.structure.sitemap import ROOT
from apiglot.errors import OutputError
from apiglot.files.ownership import plan_output
from apiglot.files.ownership.signatures import is_asset
from apiglot.files.plan import Plan, locate_errors_in, read_files, read_tree
from apiglot.files.writing import apply_plan
from apiglot.guest.assets import read_assets
from apiglot.guest.renderer import Renderer
from apiglot.guest.site_config import SiteConfig
from apiglot.guest.split_kinds import list_split_kinds, render_former_page
from apiglot.hosting.directive import embeds_page, is_stub, page_target
from apiglot.hosting.settings import GuestSettings
from apiglot.indexes.navigation import build_navigation
from apiglot.site.assembly.redirects import is_redirect
from apiglot.writers.pages.forwarding import is_forwarding_page


def iter_titles(document: Document) -> Iterator[tuple[str, str]]:
    """Yield the `src_uri` and title of each page in reading order. Themes print titles as HTML, so they are escaped."""
    for src_uri, nav_title in build_navigation(document.outline, document.groups).items():
        page = document.page(src_uri)
        title = page.title
        # Another version of the kind is the canonical page, and has the same title.
        if isinstance(page, ResourcePage) and page.canonical:
            title += f" {page.gvk.version}"
        yield src_uri, escape(nav_title or title, quote=False).replace('"', "&quot;")


def render_stubs(document: Document, settings: GuestSettings) -> dict[str, str]:
    """Return the stub pages by their path in `docs_dir`."""
    if not settings.pages:
        return {}
    stubs = {}
    for src_uri, title in iter_titles(document):
        # The macros plugin would evaluate the title as a template.
        meta = {"title": title, "generated_by": "apiglot", "render_macros": False}
        front_matter = yaml.safe_dump(meta, allow_unicode=True, sort_keys=False)
        stubs[settings.host_uri(src_uri)] = f"---\n{front_matter}---\n\n::: apiglot {page_target(src_uri)}\n"
    return stubs


def plan_stubs(renderer: Renderer, site: SiteConfig) -> Plan:
    """Plan the update of the stubs, forwarding pages and assets in `docs_dir`. Edited stubs are kept.

    Raises:
        OutputError: An unrelated page has the path of a stub, or an edited stub has the URL of another.
    """
    settings, docs = site.settings, site.root / site.docs_dir
    stubs = render_stubs(renderer.document, settings) | renderer.render_forwarding_pages(settings)
    for kind in list_split_kinds(renderer.document, settings):
        former = f"{kind.removesuffix('.md')}/index"
        for path, content in read_files(docs, [f"{former}.md"]).items():
            if _is_edited(content):
                raise OutputError(f"shows a page that is now {kind}; move it there", where=path)
        if not site.has_directory_urls:
            stubs[f"{former}.html"] = render_former_page(kind, site.language)
    for path, content in read_files(docs, stubs).items():
        if _is_edited(content):
            del stubs[path]
    return plan_output(
        docs,
        "",
        "stubs",
        stubs | read_assets(),
        recognize=lambda: read_tree(docs, settings.path, suffixes=(".md",)),
        has_marker=lambda content: any(test(content) for test in (is_stub, is_asset, is_forwarding_page, is_redirect)),
        find_unlisted=partial(_find_unlisted_stubs, docs, settings),
    )


def _is_edited(content: bytes) -> bool:
    return embeds_page(content) and not is_stub(content)


def _find_unlisted_stubs(docs: Path, settings: GuestSettings, known: set[str]) -> dict[str, bool]:
    """Find the stubs that are at the path of the page that they show. Elsewhere, a stub is the user's copy."""
    unlisted = {}
    for path, content in read_tree(docs, settings.path, suffixes=(".md",), skip=known).items():
        target = page_target(ROOT + path.removeprefix(settings.path))
        if is_stub(content) and content.rstrip().endswith(f" {target}".encode()):
            unlisted[path] = True
    return unlisted


def update_stubs(site: SiteConfig, renderer: Renderer, *, dry_run: bool = False) -> Plan:
    """Bring the stubs and assets of a host site up to date, and return the changes.

    Raises:
        OutputError: An unrelated page has the path of a stub, or a file cannot be written.
    """
    with locate_errors_in(site.docs_dir):
        plan = plan_stubs(renderer, site)
    if not dry_run:
        apply_plan(plan, site.root, site.docs_dir, project=site.root / site.settings.project)
    return plan
