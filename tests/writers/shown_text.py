"""What each output shows of a Document, read back without Apiglot's own parser of inline markup."""

import json
import re
from collections.abc import Iterator
from typing import NamedTuple
from urllib.parse import unquote

import lxml.html
import pyromark
from apiglot.changes.reports.text import strip_styles
from apiglot.document.briefs import build_briefs
from apiglot.document.query import Answer, build_reference
from apiglot.fragments.conversion.standalone import convert_markdown
from apiglot.indexes.field_tree import TreeBuilder
from apiglot.indexes.search import build_search_page
from apiglot.text.blocks import Paragraph
from apiglot.writers.exports.export import INDEX_PAGES
from apiglot.writers.pages.plain_markdown import strip_front_matter
from apiglot.writers.terminal.explain import format_json, format_markdown
from apiglot.writers.terminal.styling import format_answer

from tests.writers.fixture import FORMATS, render

_SENTENCE_END = re.compile(r"(?<=[.!?。])[\"'”’»)\]]*")


class Expected(NamedTuple):
    """What a reader must get of one translation."""

    runs: tuple[str, ...]
    """Its characters without marks, in the runs between its links."""
    codes: frozenset[str]
    urls: frozenset[str]
    emphasized: frozenset[str] = frozenset()


class Shown(NamedTuple):
    """What one output shows. A set is None if the format cannot have such elements."""

    text: str
    codes: set[str] | None = None
    urls: set[str] | None = None
    emphasized: set[str] | None = None
    spells_urls: bool = False
    is_summary: bool = False


def squeeze(text: str) -> str:
    return "".join(text.split())


def read_html(element: lxml.html.HtmlElement) -> Shown:
    return Shown(
        text=squeeze(element.text_content()),
        codes={squeeze(code.text_content()) for code in element.iter("code")},
        urls={unquote(link.get("href", "")) for link in element.iter("a")},
        emphasized={squeeze(each.text_content()) for each in element.iter("strong", "em", "b", "i")},
    )


def read_commonmark(markdown: str) -> Shown:
    html = pyromark.html(markdown, options=pyromark.Options.ENABLE_TABLES)
    return read_html(lxml.html.document_fromstring(html))


def _read_page(markdown: str) -> Shown:
    html = convert_markdown(strip_front_matter(markdown))
    return read_html(lxml.html.document_fromstring(html))


def find_losses(expected: Expected, shown: Shown) -> list[str]:
    """Return the characters, code, links and emphasis of a translation that an output lacks."""
    # A page may show the first sentence apart from the others.
    pieces = [piece for run in expected.runs for piece in _SENTENCE_END.split(run) if piece.strip()]
    if shown.is_summary:
        pieces = pieces[:1]
    lost = [piece for piece in pieces if squeeze(piece) not in shown.text]
    if shown.spells_urls:
        lost += [url for url in expected.urls if url not in shown.text]
    if shown.urls is not None:
        lost += set(map(unquote, expected.urls)) - shown.urls
        lost += set(map(squeeze, expected.codes)) - shown.codes
        lost += set(map(squeeze, expected.emphasized)) - shown.emphasized
    return lost


def iter_pages(document, form: str) -> Iterator[tuple[object, Shown]]:
    """Yield each page that has whole descriptions with what it shows in one of `FORMATS`."""
    assert form in FORMATS
    pages = render(document, form)
    for page in document.pages:
        if page.src_uri in pages and not isinstance(page, INDEX_PAGES):
            markdown = pages[page.src_uri]
            yield page, _read_page(markdown) if form == "site" else read_commonmark(markdown)


def iter_tree_rows(document) -> Iterator[tuple[object, Shown]]:
    """Yield the first paragraph of each field with its row in the tree."""
    for page in document.pages:
        builder = TreeBuilder(page, document.locale)
        for section in getattr(page, "sections", ()):
            for field in section.fields:
                (row,) = builder.build_fields((field,))
                first = field.details.blocks[:1]
                if first and isinstance(first[0], Paragraph):
                    yield first, Shown(squeeze(row.summary.text), is_summary=True)


def iter_search_entries(document) -> Iterator[tuple[object, Shown]]:
    """Yield the description of each type and field with its text in the search index."""
    for page in document.pages:
        entries = build_search_page(page, document).entries
        for section, entry in zip(getattr(page, "sections", ()), entries, strict=False):
            for node, indexed in zip((section, *section.fields), (entry, *entry.children), strict=True):
                yield (node.details.blocks, node.details.values or ()), Shown(squeeze(indexed.text + indexed.rest))


def iter_answers(api, document, form: str) -> Iterator[tuple[object, Shown]]:
    """Yield the description of each type and field with the answer of `explain`."""
    reference = build_reference(api, build_briefs(document), document.locale.translations)
    seen = set()
    for section in (section for page in document.pages for section in getattr(page, "sections", ())):
        type_ = reference.types[section.definition]
        for node, brief in zip((section, *section.fields), (type_.itself, *type_.fields), strict=True):
            description = (node.details.blocks, node.details.values or ())
            if description not in seen:
                seen.add(description)
                yield description, _read_answer(reference, Answer(start=section.title, brief=brief), form)


def _read_answer(reference, answer: Answer, form: str) -> Shown:
    if form == "markdown":
        return read_commonmark(format_markdown(reference, answer))
    if form == "terminal":
        lines = list(map(strip_styles, format_answer(reference, answer)))
    else:
        data = json.loads(format_json(reference, answer))
        lines = [data["description"], *(value["description"] for value in data["values"])]
    return Shown(squeeze("".join(lines)), spells_urls=True)
