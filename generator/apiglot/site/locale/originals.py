"""Publish the originals of a translated page beside it, and give the page its switch."""

from pathlib import Path

import jinja2
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page

from apiglot.fragments.originals import (
    ORIGINALS_FILE,
    ORIGINALS_STYLES,
    digest_order,
    insert_switch,
    link_sections,
    render_switch,
)
from apiglot.indexes.original_data import PageOriginals
from apiglot.mkdocs_helpers import get_relative_url
from apiglot.site.locale.adapters.styles import move_before_project_sheets


def locate_originals(page: Page) -> str:
    """Return the path of a page's data in the locale: `pod/originals.json`, or `pod.originals.json` for pod.html."""
    folder, slash, name = page.file.dest_uri.rpartition("/")
    prefix = "" if name == "index.html" else name.removesuffix("html")
    return f"{folder}{slash}{prefix}{ORIGINALS_FILE}"


def add_switch(  # noqa: PLR0913 - a plugin can move `config.docs_dir`, so `docs` is separate
    html: str, originals: PageOriginals, page: Page, env: jinja2.Environment, config: MkDocsConfig, *, docs: Path
) -> str:
    """Return a finished page with the switch that shows its originals."""
    file_name = locate_originals(page).rpartition("/")[2]
    base_url = get_relative_url(".", page.url).rstrip("/")
    has_original = (docs / originals.locale / page.file.src_uri).is_file()
    original_url = f"{base_url}/../{originals.locale}/{page.url}" if has_original else ""
    source = f"{file_name}?v={digest_order(originals)}"
    switch = render_switch(env, source=source, english_url=original_url, base_url=base_url, locale=originals.locale)
    if original_url:
        html = link_sections(html, original_url, env, originals.locale)
    # Instant navigation keeps the header of the first page.
    is_instant = "navigation.instant" in (config.theme.get("features") or ())
    html = insert_switch(html, switch, may_use_header=not is_instant)
    # It also appends a new link to the head, so the order there would depend on the page that was opened first.
    return html if is_instant else move_before_project_sheets(html, ORIGINALS_STYLES, config.extra_css)
