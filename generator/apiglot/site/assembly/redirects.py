"""Redirect pages, which work on any static host."""

import posixpath
from collections.abc import Iterable
from html import escape
from pathlib import Path
from urllib.parse import quote, unquote

from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.indexes.urls import relative_url
from apiglot.site.assembly.sitemaps import absolute_url
from apiglot.site.files import write_file
from apiglot.site.records import BuiltLocale

# The same on every page, so that one hash allows it. A file: URL needs the explicit index.html.
REDIRECT_SCRIPT = (
    "<script>var a=document.links[0];if(location.protocol=='file:')a.pathname+='index.html';"
    "location.replace(a.href+(a.hash?'':location.hash))</script>"
)
FILE_REDIRECT_SCRIPT = "<script>var a=document.links[0];location.replace(a.href+(a.hash?'':location.hash))</script>"
"""For a target that names its file, such as `faq.html`."""


def render_redirect(
    source: str, target: str, locale: BuiltLocale, *, from_root: bool = False, is_indexed: bool = False
) -> str:
    """Return a page that redirects between two URLs of a locale. With JavaScript, it keeps the anchor.

    With `from_root`, the source is relative to the root of the site instead. `is_indexed` omits `noindex`, so that
    search engines can transfer the source's entry to the target.
    """
    path, _, anchor = target.partition("#")
    destination = f"{locale.locale}/{path}" if from_root else path
    # MkDocs has already encoded the URL of a page.
    href = quote(relative_url(unquote(destination), posixpath.dirname(source)))
    if anchor:
        href += f"#{anchor}"
    link = escape(href)
    canonical = absolute_url(locale, path) if locale.site_url else href
    titles = (page.title for page in locale.pages if page.url == path)
    title = next(titles, "") or target
    language = language_tag(locale.locale)
    robots = "" if is_indexed else '<meta name="robots" content="noindex">\n'
    script = FILE_REDIRECT_SCRIPT if path.endswith(".html") else REDIRECT_SCRIPT
    return (
        f'<!doctype html>\n<html lang="{escape(language)}">\n<meta charset="utf-8">\n'
        f"<title>{escape(f'{title} - {locale.site_name}')}</title>\n"
        f'{robots}<link rel="canonical" href="{escape(canonical)}">\n'
        f'<meta http-equiv="refresh" content="0; url={link}">\n<p><a href="{link}">{escape(title)}</a></p>\n'
        f"{script}\n</html>\n"
    )


def is_redirect(content: bytes) -> bool:
    """Return whether `render_redirect` made a page."""
    return REDIRECT_SCRIPT.encode() in content or FILE_REDIRECT_SCRIPT.encode() in content


def write_locale_redirects(folder: Path, built: BuiltLocale, generated: Iterable[tuple[str, str]]) -> None:
    """Write the `generated` redirects, between directory URLs, and those of `redirect_from`. Pages keep their URLs."""
    redirects: list[tuple[str, str]] = []
    for source, target in generated:
        page_url = find_page_url(folder, target, built)
        redirects += ((url, page_url) for url in list_source_urls(source, built))
    for page in built.pages:
        redirects += ((url, page.url) for url in page.former_urls)
    for source, target in redirects:
        if is_free(folder, source):
            write_file(folder / locate_file(source), render_redirect(source, target, built))


def list_source_urls(folder_url: str, built: BuiltLocale) -> tuple[str, ...]:
    """Return the URLs of a former page. Without directory URLs, `pod/` was either `pod/index.html` or `pod.html`."""
    if built.has_directory_urls or not folder_url:
        return (folder_url,)
    return folder_url, f"{folder_url.rstrip('/')}.html"


def find_page_url(folder: Path, folder_url: str, built: BuiltLocale) -> str:
    """Return the URL that a page has in the folder of a built locale, given its directory URL."""
    if built.has_directory_urls:
        return folder_url
    flat_url = f"{folder_url.rstrip('/')}.html"
    return flat_url if (folder / flat_url).is_file() else locate_file(folder_url)


def locate_file(url: str) -> str:
    """Return the file that a relative URL serves: `faq/index.html` for `faq/`."""
    return url if url.endswith(".html") else posixpath.join(url, "index.html")


def is_free(folder: Path, url: str) -> bool:
    """Return whether a page can be added at a URL. `robots.txt/` is not free beside a robots.txt."""
    top = folder / url.partition("/")[0]
    return not ((folder / locate_file(url)).exists() or top.is_file())
