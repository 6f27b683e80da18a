"""Redirect the URLs that a site had before it moved into a language's folder: `faq/` leads to `en/faq/`.

With the `root_redirects` setting, each HTML file of the built source language gets a redirect. So the pages and
redirects of any plugin are covered, and a withheld page cannot be named. Adopted pages get one without the setting.
"""

import posixpath
import re
from collections.abc import Iterator
from html import unescape
from pathlib import Path
from urllib.parse import quote, unquote

from apiglot.cache import read_file
from apiglot.listing.host_files import is_host_file
from apiglot.output import format_list
from apiglot.site.assembly.redirects import (
    find_page_url,
    is_free,
    is_redirect,
    list_source_urls,
    locate_file,
    render_redirect,
)
from apiglot.site.assembly.site_files import list_entries
from apiglot.site.files import write_file
from apiglot.site.records import BuiltLocale, Site

_ROOT_PAGES = ("index.html", "404.html")
_REFRESH = re.compile(rb'<meta http-equiv="refresh" content="0; url=([^"]*)"')
"""The target of a redirect, ours or that of mkdocs-redirects: `content="0; url=../faq/#fees"`."""
_NAMED_URLS = 5


def write_root_redirects(staged: Path, locales: tuple[BuiltLocale, ...], site: Site) -> tuple[str, ...]:
    """Add the redirects to an otherwise complete site, and return a notice if some of their URLs are taken."""
    taken = []
    source = next((built for built in locales if built.locale == site.locales[0]), None)
    if source and site.redirects_all_pages:
        for url, target in _iter_moved_pages(staged / source.locale, source):
            if _is_available(staged, url, site):
                write_file(staged / locate_file(url), _render(url, target, source, site))
            else:
                taken.append(url)
    if locales:
        _redirect_adopted_pages(staged, locales[0], site)
    if not taken:
        return ()
    urls = format_list(taken, _NAMED_URLS)
    return (f"`root_redirects` skips {urls}: a language or a file has that place at the root of the site",)


def _redirect_adopted_pages(staged: Path, built: BuiltLocale, site: Site) -> None:
    for folder_url in site.root_redirects:
        target = find_page_url(staged / built.locale, folder_url, built)
        if not (staged / built.locale / locate_file(target)).is_file():  # The page is withheld.
            continue
        for url in list_source_urls(folder_url, built):
            if is_free(staged, url):
                write_file(staged / locate_file(url), _render(url, target, built, site))


def _iter_moved_pages(folder: Path, built: BuiltLocale) -> Iterator[tuple[str, str]]:
    """Yield the URL of each HTML file in a locale's folder, with the encoded URL that it ends at."""
    files = {path for path, is_folder in list_entries(folder) if path.endswith(".html") and not is_folder}
    pages = {locate_file(unquote(page.url)) for page in built.pages}
    for path in sorted(files):
        if path in _ROOT_PAGES or is_host_file(path):
            continue
        target, anchor = (path, "") if path in pages else _follow_redirect(folder, path, files)
        # The unversioned URL of a kind has a redirect even if `exclude_docs` withholds its page.
        if target in files:
            yield _format_url(path, built), quote(_format_url(target, built)) + anchor


def _follow_redirect(folder: Path, path: str, files: set[str]) -> tuple[str, str]:
    """Return the target of one of our redirects, or of another to one of the `files`, with any `#anchor`.

    Any other file is its own target. A second hop would pass through a `noindex` page, or through one of
    mkdocs-redirects, which fails on disk.
    """
    content = (folder / path).read_bytes()
    if refresh := _REFRESH.search(content):
        link, mark, anchor = unescape(refresh[1].decode(errors="replace")).partition("#")
        target = posixpath.normpath(posixpath.join(posixpath.dirname(path), locate_file(unquote(link))))
        if target in files or is_redirect(content):
            return target, mark + anchor
    return path, ""


def _format_url(path: str, built: BuiltLocale) -> str:
    is_folder_page = built.has_directory_urls and posixpath.basename(path) == "index.html"
    return path.removesuffix("index.html") if is_folder_page else path


def _is_available(staged: Path, url: str, site: Site) -> bool:
    # A language keeps its folder before its first build too. On macOS and Windows, `UK/` is that folder.
    is_in_language = url.partition("/")[0].lower() in map(str.lower, site.locales)
    return not is_in_language and is_free(staged, url)


def _render(url: str, target: str, built: BuiltLocale, site: Site) -> str | bytes:
    # A redirect shows its page's title, which is unknown if the build skipped the locale. So the published one stays.
    published = read_file(site.site_dir / locate_file(url)) if built.is_kept else None
    if published and is_redirect(published):
        return published
    return render_redirect(url, target, built, from_root=True, is_indexed=site.redirects_all_pages)
