"""Read the Go types on a page that crd-ref-docs or gen-crd-api-reference-docs generated.

Both tools write a heading per package and per type, and a table of fields or values below it. The page can be their
output, or the HTML that a site generator made of it.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from itertools import takewhile
from urllib.parse import unquote

from lxml.html import HtmlElement

from apiglot.harvest.html_text import extract_text, is_html, iter_nodes, parse_page
from apiglot.record import Record

_HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
_HTML_HEADING = re.compile(r'^\s*<h[23] id="', re.MULTILINE)
_FRONT_MATTER = re.compile(r"\A---\n.*?\n---\n", re.DOTALL)
_CUSTOM_ID = re.compile(r"\s*\{:? *#([^\s{}]+) *\}\Z")
_PACKAGE = re.compile(r"[a-z0-9][a-z0-9.-]*/v\d\w*")
_TYPE = re.compile(r"(?P<name>[A-Za-z_]\w*)(?: ?\((?P<underlying>.*) alias\))?")
_COLLECTION = re.compile(r"\A(?:\[\]|map\[|object\b)| array\Z")
_UNDERLYING = "Underlying type:"


class Mention(Record, frozen=True, kw_only=True):
    """A link from one type to another on the same page."""

    anchor: str
    is_key: bool = False
    """Whether the type is that of a map's keys."""


class GoType(Record, frozen=True, kw_only=True):
    """One type as the page describes it."""

    package: str
    """Its API group and version: `lights.example.org/v1`."""
    name: str
    anchors: tuple[str, ...]
    fields: tuple[tuple[str, tuple[Mention, ...]], ...] = ()
    """The name of each field, and the types that it links to."""
    values: tuple[tuple[str, str], ...] = ()
    """Each constant with its description, which can be empty."""
    underlying: tuple[Mention, ...] = ()
    is_collection: bool = False
    """Whether it is a name for a slice or a map."""
    appears_in: tuple[Mention, ...] = ()

    @property
    def full_name(self) -> str:
        """`lights.example.org/v1.LampSpec`."""
        return f"{self.package}.{self.name}"


class GoPage(Record, frozen=True, kw_only=True):
    """The content of a page."""

    types: tuple[GoType, ...]
    other_anchors: tuple[tuple[str, str], ...]
    """The anchor of each heading that is not a type, and the full name of the type that it is under, if any."""


def read_go_page(text: str) -> GoPage:
    """Return the types and anchors of a page. A page of another kind has no types."""
    text = _FRONT_MATTER.sub("", text.replace("\r\n", "\n"))
    # gen-crd-api-reference-docs writes an HTML fragment, usually into a .md file.
    root = parse_page(f"<html>{text}" if _HTML_HEADING.search(text) and not is_html(text) else text)
    for permalink in root.xpath("//a[contains(@class, 'headerlink') or contains(@class, 'hash-link')]"):
        permalink.drop_tree()
    slugs = Counter[str]()
    headings = [(element, *_read_heading(element, slugs)) for element in root.iter(*_HEADINGS)]
    # A Go comment can have headings too, but types are the majority.
    levels = Counter(element.tag for element, title, _ in headings if _TYPE.fullmatch(title))
    type_level = max(sorted(levels, reverse=True), key=levels.__getitem__, default="")
    types: list[GoType] = []
    others: list[tuple[str, str]] = []
    package = owner = ""
    for element, title, anchors in headings:
        if _PACKAGE.fullmatch(title):
            package, owner = title, ""
        if package and element.tag == type_level and (signature := _TYPE.fullmatch(title)):
            types.append(_read_type(package, signature, anchors, element))
            owner = types[-1].full_name
        else:
            others += ((anchor, owner) for anchor in anchors)
    return GoPage(types=tuple(types), other_anchors=tuple(others))


def _read_heading(heading: HtmlElement, slugs: Counter[str]) -> tuple[str, tuple[str, ...]]:
    """Return a heading's text and its anchors, and count the anchor if a site generator would derive it."""
    title = " ".join(heading.text_content().split())
    if custom := _CUSTOM_ID.search(title):
        return title[: custom.start()], (custom[1],)
    if own := heading.get("id"):
        return title, (own,)
    slug = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
    earlier = slugs[slug]
    slugs[slug] += 1
    # MkDocs numbers a repeated heading with `_`. GitHub, Hugo and Docusaurus use `-`.
    return title, (f"{slug}_{earlier}", f"{slug}-{earlier}") if earlier else (slug,)


def _read_type(package: str, signature: re.Match[str], anchors: tuple[str, ...], heading: HtmlElement) -> GoType:
    underlying = signature["underlying"] or ""
    # This form has no link, only an import path: `[]example.org/api/v1.Timer`.
    aliased: tuple[Mention, ...] = (
        (Mention(anchor=f"{package}.{underlying.rpartition('.')[2]}"),) if "." in underlying else ()
    )
    appears_in: list[Mention] = []
    rows: list[list[HtmlElement]] = []
    for element in takewhile(lambda each: not _starts_section(each, heading), heading.itersiblings("*")):
        text = " ".join(element.text_content().split())
        if tables := element.xpath("descendant-or-self::table"):
            # The table of a kind repeats the fields of its spec in a nested table.
            rows += (row.findall("td") for row in tables[0].xpath("tr | tbody/tr"))
        elif text.startswith(_UNDERLYING):
            underlying, aliased = text.removeprefix(_UNDERLYING).strip(), tuple(_iter_mentions(element))
        else:
            appears_in += _iter_mentions(element)
    rows = [row for row in rows if len(row) > 1]
    return GoType(
        package=package,
        name=signature["name"],
        anchors=anchors,
        fields=tuple((_read_name(row[0]), tuple(_iter_mentions(row[0]))) for row in rows if _is_field(row[0])),
        values=tuple((_read_value(row[0]), _read_description(row[1])) for row in rows if not _is_field(row[0])),
        underlying=aliased,
        is_collection=bool(_COLLECTION.search(underlying)),
        appears_in=tuple(appears_in),
    )


def _starts_section(element: HtmlElement, type_heading: HtmlElement) -> bool:
    """Return whether an element is the heading of the next type or package."""
    if element.tag not in _HEADINGS:
        return False
    title, _ = _read_heading(element, Counter())
    return bool(_PACKAGE.fullmatch(title) or (element.tag == type_heading.tag and _TYPE.fullmatch(title)))


def _is_field(cell: HtmlElement) -> bool:
    """Return whether the first cell of a row has a type after its name. That of a constant has none."""
    return cell.find(".//code") is not None and cell.text_content().strip() != _read_name(cell)


def _read_name(cell: HtmlElement) -> str:
    return (cell.findtext(".//code") or "").strip()


def _read_value(cell: HtmlElement) -> str:
    text = cell.text_content().strip()
    # Markdown does not read the two backticks of an empty constant as code.
    return "" if text == "``" else text.removeprefix('"').removesuffix('"')


def _read_description(cell: HtmlElement) -> str:
    code = cell.find("pre")
    if code is not None and code.text_content().strip() == cell.text_content().strip():
        # An indented block comment is prose, although Markdown took it for code.
        return " ".join(code.text_content().split())
    return extract_text(iter_nodes(cell))


def _iter_mentions(element: HtmlElement) -> Iterator[Mention]:
    for link in element.iter("a"):
        if (href := link.get("href") or "").startswith("#"):
            is_key = (link.tail or "").startswith(", values:")
            yield Mention(anchor=unquote(href[1:]), is_key=is_key)
