"""Join the pages of a group into a print view: numbered, expanded, and with links that stay inside the view.

The view is made from the pages' HTML, so it includes template overrides and users' pages. The theme's print.html
supplies the frame.
"""

from __future__ import annotations

import posixpath
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cache
from html import escape
from typing import Any

from lxml import etree
from msgspec.structs import replace

from apiglot.indexes.urls import REFERENCE, relative_url
from apiglot.model.record import Record

MAX_BYTES = 5_000_000
"""Above this size, a group's view has only the table of contents, and each kind gets a view of its own."""


class Article(Record, frozen=True, kw_only=True):
    """The content of a page, without the theme."""

    url: str
    """Relative to the locale: `reference/storage/csi-driver-v1/`."""
    html: str
    former_urls: tuple[str, ...] = ()
    """The view keeps the anchors that the page had under these URLs."""


class Heading(Record, frozen=True, kw_only=True):
    """An entry in the table of contents."""

    number: str
    """`1`, or `1.1` for a page below a kind's."""
    href: str
    title: str
    """HTML."""
    sections: tuple[tuple[str, str], ...]
    """The link and HTML title of each section of the article."""


class PrintView(Record, frozen=True, kw_only=True):
    """One page to print."""

    url: str
    """Relative to the locale: `reference/storage/print/`."""
    back: str
    """The URL of the group or kind."""
    title: str
    """HTML."""
    contents: tuple[Heading, ...]
    html: str
    """The articles; empty if the view has only the table of contents."""


def find_group(url: str) -> str:
    """Return the URL of a page's group, such as `reference/storage/`, or "" if the page is in none."""
    name, slash, _ = url.removeprefix(REFERENCE).partition("/")
    return f"{REFERENCE}{name}/" if url.startswith(REFERENCE) and slash else ""


def build_print_views(articles: Iterable[Article], limit: int = MAX_BYTES) -> Iterator[PrintView]:
    """Yield the views of each group that has an index and other pages. The articles must be in reading order."""
    groups: dict[str, dict[str, Article]] = defaultdict(dict)
    for article in articles:
        groups[find_group(article.url)][article.url] = article
    for group, pages in sorted(groups.items()):
        index = pages.pop(group, None)
        if group and index and pages:
            yield from _build_group_views(index, _number_by_kind(pages), limit)


def _build_group_views(index: Article, kinds: list[dict[str, Article]], limit: int) -> Iterator[PrintView]:
    everything = {number: article for kind in kinds for number, article in kind.items()}
    whole = _build_view(f"{index.url}print/", index, everything)
    if len(whole.html.encode()) <= limit:
        yield whole
        return
    views = []
    for kind in kinds:
        first = next(iter(kind.values()))
        views.append(_build_view(f"{whole.url}{_anchor_prefix(first.url)}/", first, kind))
    contents = [_link_to_view(each, relative_url(view.url, whole.url)) for view in views for each in view.contents]
    yield replace(whole, contents=tuple(contents), html="")
    yield from views


def _number_by_kind(pages: dict[str, Article]) -> list[dict[str, Article]]:
    """Return, for each kind, its page and the pages below it by their numbers."""
    nested = {url: page for url, page in pages.items() if f"{posixpath.dirname(url.rstrip('/'))}/" in pages}
    kinds = []
    for number, url in enumerate((url for url in pages if url not in nested), 1):
        parts = [page for page in nested.values() if page.url.startswith(url)]
        kinds.append({str(number): pages[url]} | {f"{number}.{part}": page for part, page in enumerate(parts, 1)})
    return kinds


def _link_to_view(heading: Heading, url: str) -> Heading:
    return replace(
        heading, href=url + heading.href, sections=tuple((url + href, title) for href, title in heading.sections)
    )


def _build_view(url: str, subject: Article, articles: dict[str, Article]) -> PrintView:
    prefixes = {article.url: _anchor_prefix(article.url) for article in articles.values()}
    printed = [_print_article(number, article, url, prefixes) for number, article in articles.items()]
    return PrintView(
        url=url,
        back=subject.url,
        title=_inner_html(_parse(subject).find(".//h1")),
        contents=tuple(heading for heading, _ in printed),
        html="".join(html for _, html in printed),
    )


def _print_article(number: str, article: Article, view_url: str, prefixes: dict[str, str]) -> tuple[Heading, str]:
    prefix, body = prefixes[article.url], _parse(article)
    anchored = body.xpath(".//*[@id]")
    suffixes = ["", *(f"--{element.get('id')}" for element in anchored)]
    aliases = "".join(
        f'<span id="{escape(_anchor_prefix(url) + each)}"></span>' for url in article.former_urls for each in suffixes
    )
    for element, suffix in zip(anchored, suffixes[1:], strict=True):
        element.set("id", prefix + suffix)
    rebase = cache(lambda href: _rebase_link(href, article.url, view_url, prefixes))
    for link in body.xpath(".//a[@href]"):
        href = link.get("href")
        link.set("href", rebase(href))
        # The style sheet prints a link's URL after it, unless the link's text is that URL.
        if link.text == href:
            link.set("class", "bare")
    for image in body.xpath(".//img[@src]"):
        image.set("src", rebase(image.get("src")))
    for details in body.iter("details"):
        details.set("open", "open")
    sections = tuple((escape(f"#{each.get('id')}"), _inner_html(each)) for each in body.xpath(".//h2[@id]"))
    for element in list(body.iter("h2", "h3", "h4", "h5")):
        element.tag = f"h{int(element.tag[1]) + 1}"
    h1 = body.find(".//h1")
    title, anchor = _inner_html(h1), ""
    if h1 is not None:
        anchor = f' id="{escape(h1.get("id"))}"' if h1.get("id") else ""
        _remove(h1)
    html = (
        f'<section class="printed" id="{prefix}">\n<h2{anchor}>{number} - {title}{aliases}</h2>\n'
        f'<p class="source"><a href="{relative_url(article.url, view_url)}">{article.url}</a></p>'
        f"{_inner_html(body)}</section>\n"
    )
    return Heading(number=number, href=f"#{prefix}", title=title, sections=sections), html


def _rebase_link(href: str, page_url: str, view_url: str, prefixes: dict[str, str]) -> str:
    """Return a page's link as the view needs it: an anchor if the target is in the view too."""
    path, separator, anchor = href.partition("#")
    if ":" in path or path.startswith("/"):
        return href
    target = (
        posixpath.normpath(posixpath.join(page_url, path)) + ("/" if path.endswith("/") else "") if path else page_url
    )
    if target in prefixes:
        return f"#{prefixes[target]}--{anchor}" if anchor else f"#{prefixes[target]}"
    return f"{relative_url(target, view_url)}{separator}{anchor}"


def _anchor_prefix(url: str) -> str:
    """Return the text that makes a page's anchors unique within a view: `csi-driver-v1`."""
    return url.removeprefix(find_group(url)).strip("/").replace("/", "-")


def _parse(article: Article) -> Any:
    """Return an article's `body` element, without the permalinks of its headings."""
    # The plain element class: lxml.html looks up a Python class for every element that is touched.
    parser = etree.HTMLParser(encoding="utf-8")
    body: Any = etree.fromstring(f"<body>{article.html}".encode(errors="replace"), parser).find("body")
    for link in body.xpath('.//a[@class="headerlink"]'):
        _remove(link)
    return body


def _remove(element: Any) -> None:
    """Remove an element but keep the text that follows it."""
    element.tag = "removed"
    etree.strip_elements(element.getparent(), "removed", with_tail=False)


def _inner_html(element: Any) -> str:
    if element is None:
        return ""
    html = etree.tostring(element, encoding="unicode", method="html", with_tail=False)
    return html[html.index(">") + 1 : html.rindex("<")].strip()
