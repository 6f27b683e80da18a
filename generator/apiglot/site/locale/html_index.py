"""Index HTML that does not come from the Document: users' pages, and sections that a template override adds.

`<h2 id="a">A</h2><dl><dt id="b">b</dt><dd>Text.</dd></dl>` gives the entry A, with the child b and its text.
"""

from dataclasses import dataclass, field
from typing import Any

import lxml.etree
import lxml.html
from msgspec.structs import replace

from apiglot.indexes.records import SearchEntry, SearchPage
from apiglot.indexes.search_files import split_search_text

_HEADINGS = frozenset({"h1", "h2", "h3", "h4", "h5", "h6"})
_BLOCKS = _HEADINGS | {"p", "dd", "dt", "li", "summary", "td", "th", "div", "pre", "br", "blockquote", "section"}
_SKIPPED = frozenset({"script", "style", "template", "svg"})


@dataclass
class _Section:
    """A heading or an anchored term, with the text up to the next one."""

    tag: str
    anchor: str = ""
    name: str = ""
    paragraphs: list[str] = field(default_factory=lambda: [""])


def index_html(html: str, title: str, *, without: tuple[str, ...] = ()) -> SearchPage:
    """Return a page's search entries: one per heading, with the anchored terms below it as its fields.

    Args:
        html: The page's content.
        title: Its name, unless the content has a heading for it.
        without: The tags of the elements to leave out.
    """
    top = _Section("h1")
    sections = [top]
    root = lxml.html.document_fromstring(
        f"<body>{html}".encode(errors="replace"), lxml.html.HTMLParser(encoding="utf-8")
    )
    lxml.etree.strip_elements(root, *without, with_tail=False)
    _collect(root, sections)
    entries: list[SearchEntry] = []
    for section in sections[1:]:
        text, rest = split_search_text(section.paragraphs)
        entry = SearchEntry(kind="heading", name=section.name, anchor=section.anchor, text=text, rest=rest)
        if section.tag == "dt" and entries:
            # A heading with terms is indexed like a type with fields.
            heading = entries[-1]
            children = (*heading.children, replace(entry, kind="field"))
            entries[-1] = replace(heading, kind="type", children=children)
        else:
            entries.append(entry)
    text, rest = split_search_text(top.paragraphs)
    return SearchPage(name=top.name or title, text=text, rest=rest, entries=tuple(entries))


def _collect(element: Any, sections: list[_Section]) -> None:
    """Append an element's text to the current section, starting a new one at each heading and anchored term."""
    # In lxml, the tag of a comment is a function.
    if not isinstance(element.tag, str) or element.tag in _SKIPPED or _is_excluded(element):
        return
    is_below_subheading = len(sections) > 1
    can_start_section = element.tag in _HEADINGS or (element.tag == "dt" and is_below_subheading)
    top = sections[0]
    is_page_title = element.tag == "h1" and not is_below_subheading and not top.name
    if is_page_title:
        top.name = _read_name(element)
    elif can_start_section and element.get("id"):
        sections.append(_Section(element.tag, element.get("id"), _read_name(element)))
    elif element.tag in _BLOCKS:
        # A block element starts and ends a paragraph, so that its words do not run into its neighbours'.
        sections[-1].paragraphs.append("")
        _collect_content(element, sections)
        sections[-1].paragraphs.append("")
    else:
        _collect_content(element, sections)


def _collect_content(element: Any, sections: list[_Section]) -> None:
    sections[-1].paragraphs[-1] += element.text or ""
    for child in element:
        _collect(child, sections)
        sections[-1].paragraphs[-1] += child.tail or ""


def _is_excluded(element: Any) -> bool:
    return "headerlink" in element.classes or "data-search-exclude" in element.attrib


def _read_name(element: Any) -> str:
    """Return the text of a heading or term. A term that starts with a code span is named by that alone."""
    code = element.find(".//code") if element.tag == "dt" else None
    starts_with_code = code is not None and element.text_content().lstrip().startswith(code.text_content())
    scratch = _Section(element.tag)
    _collect_content(code if starts_with_code else element, [scratch])
    return " ".join(" ".join(scratch.paragraphs).split())
