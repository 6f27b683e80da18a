"""Read the headings of another generator's page, with the anchors that links to them use."""

import re
from collections import Counter
from collections.abc import Iterator

from lxml.html import HtmlElement

from apiglot.harvest.html_text import is_html, parse_page
from apiglot.text.translated.heading_slugs import create_markdown_slug

HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
# An API group and version, such as `lights.example.org/v1beta1`.
PACKAGE = re.compile(r"[a-z0-9][a-z0-9.-]*/v\d\w*")
_HTML_HEADING = re.compile(r'^\s*<h[23] id="', re.MULTILINE)
_FRONT_MATTER = re.compile(r"\A---\n.*?\n---\n", re.DOTALL)
# The end of `Lamp {#lamp-v1}` or `Lamp {: #lamp-v1 }`.
_CUSTOM_ID = re.compile(r"\s*\{:? *#([^\s{}]+) *\}\Z")

Heading = tuple[HtmlElement, str, tuple[str, ...]]
"""An element, its text and its anchors."""


def parse_old_page(text: str) -> HtmlElement:
    """Parse a generator's output, or the HTML that a site generator made of it."""
    text = _FRONT_MATTER.sub("", text.replace("\r\n", "\n"))
    # gen-crd-api-reference-docs writes an HTML fragment, usually into a .md file.
    if _HTML_HEADING.search(text) and not is_html(text):
        text = f"<html>{text}"
    root = parse_page(text, keep_source=True)
    # Themes put a link such as "¶" into each heading, which is not part of its title.
    for permalink in root.xpath("//a[contains(@class, 'headerlink') or contains(@class, 'hash-link')]"):
        permalink.drop_tree()
    contents = root.xpath("//article") or root.xpath("//main")
    return contents[0] if contents else root


def iter_headings(root: HtmlElement) -> Iterator[Heading]:
    """Yield the headings in order, and the links and spans with an id, which some templates use in their place."""
    slugs = Counter[str]()
    before_heading: list[str] = []
    for element in root.iter(*HEADINGS, "a", "span"):
        if element.tag in HEADINGS:
            title, anchors = read_heading(element, slugs)
            inner = filter(None, map(_read_anchor, element.iterdescendants("a", "span")))
            yield element, title, tuple(dict.fromkeys((*anchors, *before_heading, *inner)))
            before_heading = []
        elif (anchor := _read_anchor(element)) and not _is_in_heading(element):
            if _precedes_heading(element):
                before_heading.append(anchor)
            else:
                yield element, _read_text(element), (anchor,)


def read_heading(heading: HtmlElement, slugs: Counter[str]) -> tuple[str, tuple[str, ...]]:
    """Return a heading's text and its anchors, and count the anchor if a site generator would derive it."""
    title = _read_text(heading)
    if custom := _CUSTOM_ID.search(title):
        return title[: custom.start()], (custom[1],)
    if element_id := heading.get("id"):
        return title, (element_id,)
    slug = create_markdown_slug(title)
    repetition = slugs[slug]
    slugs[slug] += 1
    if not repetition:
        return title, (slug,)
    # MkDocs numbers a repeated heading with `_`. GitHub, Hugo and Docusaurus use `-`.
    return title, (f"{slug}_{repetition}", f"{slug}-{repetition}")


def list_api_versions(root: HtmlElement) -> dict[HtmlElement, str]:
    """Return each table that has a row for `apiVersion`, with the group and version in that row."""
    api_versions = {}
    for cell in root.xpath("//td[1][starts-with(normalize-space(), 'apiVersion')]"):
        texts = map(_read_text, cell.itersiblings("td"))
        packages = [text for text in texts if PACKAGE.fullmatch(text)]
        table = next(cell.iterancestors("table"), None)
        if table is not None and packages:
            api_versions[table] = packages[0]
    return api_versions


def _read_text(element: HtmlElement) -> str:
    return " ".join(element.text_content().split())


def _read_anchor(element: HtmlElement) -> str:
    anchor = element.get("id") or ""
    if not anchor and element.tag == "a":
        anchor = element.get("name") or ""
    # Themes number the lines of code blocks with such ids.
    return "" if anchor.startswith("__") else anchor


def _is_in_heading(element: HtmlElement) -> bool:
    return next(element.iterancestors(*HEADINGS), None) is not None


def _precedes_heading(anchor: HtmlElement) -> bool:
    """Return whether an anchor is empty and stands, perhaps in a paragraph, right above a heading."""
    block = anchor.getparent() if anchor.getparent().tag == "p" else anchor
    following = next(block.itersiblings("*"), None)
    is_empty = not (_read_text(block) or (block.tail or "").strip())
    return is_empty and following is not None and following.tag in HEADINGS
