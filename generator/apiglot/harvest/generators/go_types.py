"""Read the Go types on a page that crd-ref-docs, gen-crd-api-reference-docs or genref generated.

These tools write a heading per type, and a table of fields or values below it. The first two write a heading per
package too. genref names the package in the anchor of each type.

So `#### LampSpec` below `## lights.example.org/v1` gives the `GoType` `lights.example.org/v1.LampSpec`.
"""

import re
from collections import Counter
from collections.abc import Iterator
from itertools import takewhile
from urllib.parse import unquote

from lxml.html import HtmlElement
from msgspec.structs import replace

from apiglot.harvest.generators.headings import (
    HEADINGS,
    PACKAGE,
    Heading,
    iter_headings,
    list_api_versions,
    parse_old_page,
    read_heading,
)
from apiglot.harvest.html_text import extract_text, iter_nodes, read_source
from apiglot.record import Record

# The heading of a type: `LampSpec`, `Mode (string alias)`, or `api.v1.LampSpec` from a custom template.
_TYPE = re.compile(r"(?P<prefix>[a-z][\w./-]*\.(?=[A-Z]))?(?P<name>[A-Za-z_]\w*)(?: ?\((?P<underlying>.*) alias\))?")
# The heading of a package. One without kinds has its Go name in place of a version: `lights.example.org/config`.
_ANY_PACKAGE = re.compile(rf"{PACKAGE.pattern}|[a-z0-9-]+(?:\.[a-z0-9-]+)+/[a-z]\w*")
_COLUMNS = frozenset({"Field", "Name", "Value"})
"""The first column of a generator's tables."""
_LINK_IN_PAGE = re.compile(r"\[([^\[\]]*)\]\(#[^()\s]*\)")  # `[Timer](#timer)`
# An underlying type that is a slice or a map: `[]Timer`, `map[string]Timer`, `Timer array`.
_COLLECTION = re.compile(r"\A(?:\[\]|map\[|object\b)| array\Z")
_UNDERLYING = "Underlying type:"
_ALIAS_OF = re.compile(r"\(Alias of (.+)\)")
_LABEL = re.compile(r"\(? ?(?:Appears (?:in|on)|Validation):", re.IGNORECASE)
"""The start of a paragraph that the generator adds. A list can follow it."""
# The package in `---\npackage: lights.example.org/v1`.
_PACKAGE_IN_FRONT_MATTER = re.compile(
    r"\A---\s(?:(?!^---).)*?"  # any text before the closing `---`
    rf"^package: *({PACKAGE.pattern})",
    re.DOTALL | re.MULTILINE,
)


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
    prefix: str = ""
    """The `api.v1.` before the name in its heading, if only that tells it from another type of the package."""
    anchors: tuple[str, ...]
    fields: tuple[tuple[str, tuple[Mention, ...]], ...] = ()
    """The name of each field, and the types that it links to."""
    values: tuple[tuple[str, str], ...] = ()
    """Each constant with its description, which can be empty."""
    underlying: tuple[Mention, ...] = ()
    is_collection: bool = False
    """Whether it is a name for a slice or a map."""
    appears_in: tuple[Mention, ...] = ()
    comment: str = ""
    """The comment on the type, in the syntax of a description."""
    described: tuple[str, ...] = ()
    """The names of the fields that have a description."""

    @property
    def full_name(self) -> str:
        """`lights.example.org/v1.LampSpec`."""
        return f"{self.package}.{self.prefix}{self.name}"


class GoPage(Record, frozen=True, kw_only=True):
    """The content of a page."""

    types: tuple[GoType, ...]
    other_headings: tuple[tuple[tuple[str, ...], str], ...]
    """The anchors of each heading that is not a type, and the full name of the type that it is under, if any."""


def read_go_page(text: str) -> GoPage:
    """Return the types and anchors of a page. A page of another kind has no types."""
    root = parse_old_page(text)
    headings = list(iter_headings(root))
    type_level = _find_type_level(headings)
    stated_packages = [*_PACKAGE_IN_FRONT_MATTER.findall(text)[:1], *list_api_versions(root).values()]
    types: list[GoType] = []
    full_names: set[str] = set()
    other_headings: list[tuple[tuple[str, ...], str]] = []
    package = current_type = ""
    for element, title, anchors in headings:
        if _ANY_PACKAGE.fullmatch(title):
            package, current_type = title, ""
        signature = _TYPE.fullmatch(title) if element.tag == type_level else None
        type_package = package
        if signature and not package:
            type_package = _find_genref_package(signature["name"], anchors[0], stated_packages)
        if signature and type_package:
            go_type = _read_type(type_package, signature, anchors, element)
            if go_type.full_name in full_names:
                go_type = replace(go_type, prefix=signature["prefix"] or "")
            types.append(go_type)
            current_type = go_type.full_name
            full_names.add(current_type)
        else:
            other_headings.append((anchors, current_type))
    return GoPage(types=tuple(types), other_headings=tuple(other_headings))


def _find_type_level(headings: list[Heading]) -> str:
    """Return the tag of the types' headings, such as `h4`. A Go comment can have headings too, but fewer."""
    counts = Counter[str]()
    for element, title, _ in headings:
        if element.tag in HEADINGS and _TYPE.fullmatch(title):
            counts[element.tag] += 1
    deepest_first = sorted(counts, reverse=True)
    return max(deepest_first, key=lambda tag: counts[tag], default="")


def _find_genref_package(name: str, anchor: str, packages: list[str]) -> str:
    """Return the package that an anchor such as `lights-example-org-v1-Lamp` names, or "" for another kind of anchor.

    A type of a package that has no kinds gets the page's first package.
    """
    if not packages or anchor.rpartition("-")[2] != name:
        return ""
    for package in packages:
        if anchor == re.sub(r"[./]", "-", f"{package}/{name}"):
            return package
    return packages[0]


def _read_type(package: str, signature: re.Match[str], anchors: tuple[str, ...], heading: HtmlElement) -> GoType:
    """Read the elements between the heading of a type and the next section."""
    underlying = signature["underlying"] or ""
    underlying_mentions = _mention_by_name(underlying, f"{package}.")
    appears_in: list[Mention] = []
    rows: list[list[HtmlElement]] = []
    comment = ""
    is_below_comment = False
    elements = list(takewhile(lambda element: not _starts_section(element, heading), heading.itersiblings("*")))
    for position, element in enumerate(elements, 1):
        text = " ".join(element.text_content().split())
        tables = element.xpath("descendant-or-self::table")
        # The page's footer follows the table of its last type, or the `<hr/>` that ends a package.
        is_below_comment |= bool(rows) or (element.tag == "hr" and not read_source(element))
        if tables and not _is_table_of_comment(element, elements[position:]):
            # The table of a kind repeats the fields of its spec in a nested table.
            rows += (row.findall("td") for row in tables[0].xpath("tr | tbody/tr"))
        elif text.startswith(_UNDERLYING):
            underlying = text.removeprefix(_UNDERLYING).strip()
            underlying_mentions = tuple(_iter_mentions(element))
        elif alias := _ALIAS_OF.fullmatch(text):
            underlying = alias[1]
            package_prefix = anchors[0].removesuffix(signature["name"])
            underlying_mentions = _mention_by_name(underlying, package_prefix)
        else:
            appears_in += _iter_mentions(element)
            if not (is_below_comment or _is_generated(element)):
                comment += _read_comment(element)

    rows = [row for row in rows if len(row) > 1]
    field_rows = [(name, description) for name, description, *_ in rows if _is_field(name)]
    value_rows = [(name, description) for name, description, *_ in rows if not _is_field(name)]
    return GoType(
        package=package,
        name=signature["name"],
        anchors=anchors,
        fields=tuple((_read_name(name), tuple(_iter_mentions(name))) for name, _ in field_rows),
        values=tuple((_read_value(name), _read_description(description)) for name, description in value_rows),
        underlying=underlying_mentions,
        is_collection=bool(_COLLECTION.search(underlying)),
        appears_in=tuple(appears_in),
        comment=re.sub(r"\n{3,}", "\n\n", comment).strip(),
        described=tuple(_read_name(name) for name, description in field_rows if _has_prose(description)),
    )


def _read_comment(block: HtmlElement) -> str:
    """Return a block of a comment, with the line breaks that follow it.

    crd-ref-docs copies a comment as it is. Its indented examples and numbered steps are intact only in that source.
    """
    source = read_source(block).expandtabs(4)
    if not source:
        hashes = f"{'#' * (HEADINGS.index(block.tag) + 1)} " if block.tag in HEADINGS else ""
        return f"{hashes}{extract_text([block])}\n\n"
    is_navigation = _LINK_IN_PAGE.fullmatch(source.strip())  # `[Back to top](#api)`
    lines = _LINK_IN_PAGE.sub(r"\1", source).split("\n")
    return "" if is_navigation else "\n".join(line.rstrip() for line in lines)


def _is_table_of_comment(element: HtmlElement, below: list[HtmlElement]) -> bool:
    """Return whether a Markdown table has the author's own columns, and is above the generator's labels or table."""
    is_own = bool(read_source(element)) and element.xpath("normalize-space(.//th)") not in _COLUMNS
    return is_own and any(other.tag == "table" or _is_generated(other) for other in below)


def _has_prose(cell: HtmlElement) -> bool:
    """Return whether a cell has more than a generator's labels and the nested table of a spec."""
    texts = cell.xpath("text() | *[not(self::table)]//text()")
    return "".join(texts).strip() not in ("", "(Optional)", "No description provided.")


def _is_generated(element: HtmlElement) -> bool:
    """Return whether an element is one of the generator's labels, or the list below one."""
    label = element.getprevious() if element.tag == "ul" else element
    return label is not None and bool(_LABEL.match(" ".join(label.text_content().split())))


def _mention_by_name(underlying: str, anchor_prefix: str) -> tuple[Mention, ...]:
    """Return the mention of a type that has no link, only an import path: `[]example.org/api/v1.Timer`."""
    return (Mention(anchor=anchor_prefix + underlying.rpartition(".")[2]),) if "." in underlying else ()


def _starts_section(element: HtmlElement, type_heading: HtmlElement) -> bool:
    """Return whether an element is the heading of the next type or package."""
    if element.tag not in HEADINGS:
        return False
    title, _ = read_heading(element, Counter())
    return bool(_ANY_PACKAGE.fullmatch(title) or (element.tag == type_heading.tag and _TYPE.fullmatch(title)))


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
        href = link.get("href") or ""
        if href.startswith("#"):
            # A map is written as `object (keys:Name, values:Timer)`.
            is_key = (link.tail or "").startswith(", values:")
            yield Mention(anchor=unquote(href[1:]), is_key=is_key)
