"""Redirect pages, which work on any static host."""

from __future__ import annotations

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


def render_redirect(source: str, target: str, locale: BuiltLocale, *, from_root: bool = False) -> str:
    """Return a page that redirects between two URLs of a locale. With JavaScript, it keeps the anchor.

    With `from_root`, the source is relative to the root of the site instead.
    """
    path, _, anchor = target.partition("#")
    destination = f"{locale.locale}/{path}" if from_root else path
    href = quote(relative_url(unquote(destination), source))  # MkDocs has already encoded the URL of a page.
    if anchor:
        href += f"#{anchor}"
    link = escape(href)
    canonical = absolute_url(locale, path) if locale.site_url else href
    titles = (page.title for page in locale.pages if page.url == path)
    title = next(titles, "") or target
    language = language_tag(locale.locale)
    return (
        f'<!doctype html>\n<html lang="{escape(language)}">\n<meta charset="utf-8">\n'
        f"<title>{escape(f'{title} - {locale.site_name}')}</title>\n"
        f'<meta name="robots" content="noindex">\n<link rel="canonical" href="{escape(canonical)}">\n'
        f'<meta http-equiv="refresh" content="0; url={link}">\n<p><a href="{link}">{escape(title)}</a></p>\n'
        f"{REDIRECT_SCRIPT}\n</html>\n"
    )


def write_redirect(folder: Path, source: str, target: str, locale: BuiltLocale, *, from_root: bool = False) -> None:
    """Write a redirect into the folder of a locale or of the site, unless a page exists at its URL."""
    path = folder / source / "index.html"
    if not path.exists():
        write_file(path, render_redirect(source, target, locale, from_root=from_root))
