"""Finish the links from descriptions to the project's own pages."""

import re
from collections.abc import Container

from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.mkdocs_helpers import get_relative_url
from apiglot.site.locale.adapters.blog_pages import BlogPages
from apiglot.site.locale.borrowed_pages import is_borrowed
from apiglot.site.locale.folders import SiteFolders
from apiglot.site.locale.home import INTRODUCTION
from apiglot.writers.deferred_links import ATTRIBUTE, START_TAG, DeferredLink, read_deferred_link

_START_TAG = re.compile(START_TAG)


def resolve_deferred_link(link: DeferredLink, folders: SiteFolders, blog: BlogPages) -> DeferredLink | None:
    """Return a link that stays in the reader's language if that borrows the page, or None for an unpublished page."""
    if link.locale == folders.lender and link.src_uri in folders.listing(folders.locale).borrowed:
        link = link._replace(locale=folders.locale)
    # `sync` cannot know every draft, as with `draft_docs: !ENV DRAFTS`.
    elif link.locale in folders.codes and link.src_uri in folders.listing(link.locale).excluded:
        return None
    return link._replace(src_uri=blog.find_path(link.locale, link.src_uri))


def add_deferred_urls(html: str, page: Page, folders: SiteFolders, blog: BlogPages) -> str:
    """Give the links of writers/deferred_links.py their URLs, relative to the page that shows them."""
    locale = folders.locale

    def add_url(start_tag: re.Match[str]) -> str:
        link = resolve_deferred_link(read_deferred_link(start_tag), folders, blog)
        if link is None:
            return "<a>"
        file = File(link.src_uri, None, "", page.file.use_directory_urls)
        url = get_relative_url(f"{link.locale}/{file.url}", f"{locale}/{page.url}")
        language = "" if link.locale == locale else f' hreflang="{language_tag(link.locale)}"'
        return f'<a href="{url}{link.fragment}"{language}>'

    return _START_TAG.sub(add_url, html) if ATTRIBUTE in html else html


def accept_own_anchors(files: Files, generated: Container[str]) -> None:
    """Exempt the anchors in those links from MkDocs' validation. `generated` has the `src_uri` of generated pages.

    Translating a heading changes its anchor, and the text can be imported. Neither may fail the build: the link still
    opens the right page, and `check` warns about hand-written text. The same holds for all links of a borrowed page,
    which the build of the source language validates.
    """
    pages = {file.src_uri: file.page for file in files.documentation_pages() if file.page}
    # The home page can include the overview of an API, and so has the same links.
    included_by = {str(page.meta[INTRODUCTION]): page for page in pages.values() if INTRODUCTION in page.meta}
    for src_uri, page in pages.items():
        if is_borrowed(page):
            page.links_to_anchors = {}
        if src_uri not in generated:
            continue
        for target, links in (page.links_to_anchors or {}).items():
            if target.src_uri in generated:
                continue
            if home := included_by.get(src_uri):
                home_links = (home.links_to_anchors or {}).get(target, {})
                for anchor in links:
                    home_links.pop(anchor, None)
            links.clear()
