"""Link to the OpenAPI documents that readers can download.

The build decides whether there are any, from the sources, so the links are not part of the committed Markdown.
"""

from collections.abc import Iterable

import jinja2
import msgspec
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page

from apiglot.document.structure.sitemap import INDEX
from apiglot.mkdocs_helpers import get_relative_url
from apiglot.site.locale.home import INTRODUCTION, insert_below_title
from apiglot.site.records import Download

_KEY = "apiglot_downloads"


def announce_downloads(config: MkDocsConfig, downloads: Iterable[Download]) -> None:
    """Put the downloads into a locale's settings, where the build cache notices a change of them."""
    config.extra[_KEY] = [msgspec.to_builtins(download.omit_content()) for download in downloads]


def list_downloads(config: MkDocsConfig) -> list[Download]:
    """Return the downloads of a locale, without their content."""
    return msgspec.convert(config.extra.get(_KEY, []), list[Download])


def add_download_links(html: str, page: Page, env: jinja2.Environment, config: MkDocsConfig) -> str:
    """Return a page's content with links below its title, if it is the overview of an API.

    The index of the reference and the home page stand in for an API without an overview.
    """
    if not config.extra.get(_KEY):
        return html
    if page.meta.get(INTRODUCTION):
        shown_src_uri = page.meta[INTRODUCTION]
    elif page.meta.get("groups"):  # Such a page lists the groups, as the index of the reference does.
        shown_src_uri = INDEX
    else:
        shown_src_uri = page.file.src_uri
    downloads = [download for download in list_downloads(config) if download.page == shown_src_uri]
    if not downloads:
        return html
    urls = {download.path: get_relative_url(download.path, page.url) for download in downloads}
    links = env.get_template("partials/downloads.html").render(downloads=downloads, urls=urls).strip()
    return insert_below_title(html, links)
