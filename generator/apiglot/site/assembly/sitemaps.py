"""Sitemaps with hreflang alternates. They need absolute URLs, so they are written only if `site_url` is set.

If `a/` exists in English and Korean, both entries list `en/a/`, `ko/a/` and an `x-default` for other languages.
"""

from collections.abc import Iterator
from html import escape
from pathlib import Path
from typing import NamedTuple
from urllib.parse import quote, urljoin

from apiglot.document.structure.sitemap import folder_uri
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.site.files import write_file
from apiglot.site.records import BuiltLocale, BuiltPage, Site

_XMLNS = 'xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" xmlns:xhtml="http://www.w3.org/1999/xhtml"'


class _Alternate(NamedTuple):
    language: str
    url: str


class _Entry(NamedTuple):
    url: str
    alternates: list[_Alternate]


def root_url(locales: tuple[BuiltLocale, ...]) -> str:
    """Return the absolute URL above the locales, or "" if they do not share one."""
    roots = {built.site_url.removesuffix(f"{built.locale}/") for built in locales}
    end_in_locale = all(built.site_url.endswith(f"/{built.locale}/") for built in locales)
    return roots.pop() if end_in_locale and len(roots) == 1 else ""


def _render_sitemap(entries: list[_Entry]) -> str:
    lines = ['<?xml version="1.0" encoding="UTF-8"?>', f"<urlset {_XMLNS}>"]
    for url, alternates in entries:
        lines.append(f"<url><loc>{escape(url)}</loc>")
        lines += [
            f'<xhtml:link rel="alternate" hreflang="{escape(lang)}" href="{escape(href)}"/>'
            for lang, href in alternates
        ]
        lines.append("</url>")
    return "\n".join([*lines, "</urlset>", ""])


def write_sitemaps(
    staged: Path, locales: tuple[BuiltLocale, ...], site: Site, hidden: frozenset[str]
) -> tuple[str, ...]:
    """Replace MkDocs' sitemaps with ours. Return a notice if there can be none."""
    for built in locales:
        for name in ("sitemap.xml", "sitemap.xml.gz"):
            (staged / built.locale / name).unlink(missing_ok=True)
    root = root_url(locales)
    if not root:
        return (_explain_missing_url(locales),)
    all_entries: list[_Entry] = []
    for built in locales:
        entries = _list_entries(built, locales, site, hidden)
        write_file(staged / built.locale / "sitemap.xml", _render_sitemap(entries))
        all_entries += entries
    write_file(staged / "sitemap.xml", _render_sitemap(all_entries))
    return ()


def _explain_missing_url(locales: tuple[BuiltLocale, ...]) -> str:
    if not any(built.site_url for built in locales):
        return (
            "no site_url, so there is no sitemap or hreflang; set it in mkdocs.yml, or use `apiglot build --site-url`"
        )
    wrong = ", ".join(f"{built.locale}: {built.site_url or 'none'}" for built in locales)
    return f"site_url must be the same URL followed by the locale, so there is no sitemap or hreflang ({wrong})"


def _list_entries(
    built: BuiltLocale, locales: tuple[BuiltLocale, ...], site: Site, hidden: frozenset[str]
) -> list[_Entry]:
    """Return the indexable pages of one locale, each with its alternates in the offered locales that translate it."""
    offered = [other for other in locales if other.locale not in hidden]
    translated_urls = {other.locale: _find_translated_urls(other, site) for other in offered}
    entries = []
    for page in _indexable_pages(built):
        alternates = [
            _Alternate(language_tag(other.locale), absolute_url(other, page.url))
            for other in offered
            if page.url in translated_urls[other.locale]
        ]
        # Alternates must be reciprocal, so an untranslated page, which no other lists, lists none.
        if _is_translated(built, page, site) and len(alternates) > 1:
            # The default of the home page is the language chooser. That of any other page is its first locale.
            is_home_page = page.url in {"", "index.html"}
            default = root_url(locales) if is_home_page else alternates[0].url
            alternates.append(_Alternate("x-default", default))
        else:
            alternates = []
        entries.append(_Entry(absolute_url(built, page.url), alternates))
    return entries


def _find_translated_urls(built: BuiltLocale, site: Site) -> set[str]:
    return {page.url for page in _indexable_pages(built) if _is_translated(built, page, site)}


def _is_translated(built: BuiltLocale, page: BuiltPage, site: Site) -> bool:
    # The site lists directory URLs, whatever `use_directory_urls` is.
    url = folder_uri(page.url.removesuffix(".html")) if page.url.endswith(".html") else page.url
    return (built.locale, url) not in site.untranslated


def _indexable_pages(locale: BuiltLocale) -> Iterator[BuiltPage]:
    return (page for page in locale.pages if page.indexed)


def absolute_url(locale: BuiltLocale, url: str) -> str:
    """Return the absolute form of a URL that is relative to a locale. MkDocs has already encoded that of a page."""
    return urljoin(locale.site_url, quote(url, safe="/%"))
