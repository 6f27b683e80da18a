"""The rows of the field tree.

A kind's page contains the first rows. The browser loads the others from a fields.json beside the page that defines
their type, which is about a tenth of the size of that page.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from html import escape

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.badges import add_short_default
from apiglot.document.localize import Locale
from apiglot.document.nodes import Badge, Details, Entry, Example, Link, Page, PathFacts, Phrase, ResourcePage
from apiglot.document.sitemap import folder_uri
from apiglot.document.texts import first_sentence
from apiglot.indexes.example import link_example
from apiglot.indexes.records import FieldRow, FieldTree, TreeExample, TreeRow
from apiglot.indexes.urls import relative_url
from apiglot.model.types import GroupVersionKind
from apiglot.model.yaml_writer import format_scalar
from apiglot.text.inline import plain_text

_EXPANDED_FIELD = "spec"
_INLINE_TYPE = re.compile(r"(?<![\w.-])(?:[\w-]+\.)+([\w-]+)")
_LEADING_FIELDS = {"apiVersion": 0, "kind": 1, "metadata": 2}
_FILTERED_BADGES = frozenset({"since", "deprecated", "alpha"})
"""Badges with a CSS class of their own, by which the tree filters."""
_FIRST_MARKER = 0xE000
"""Private-use characters hold the places of values while a UI string is escaped."""


def build_field_rows(page: Page, locale: Locale) -> dict[str, list[FieldRow]]:
    """Return the rows for the fields of each type on a page, by the anchor of the type."""
    return {
        section.anchor: [_build_row(field, _list_badges(field.details), page, locale) for field in section.fields]
        for section in getattr(page, "sections", ())
        if section.fields
    }


def build_field_tree(page: Page, locale: Locale) -> FieldTree | None:
    """Return the tree of a kind, with `spec` expanded; None for other pages and for a kind without fields."""
    if not isinstance(page, ResourcePage) or not page.sections[0].fields:
        return None
    path_badges = {".".join(each.path): _list_badges(each) for each in page.path_facts}
    rows = []
    for path, field, is_open in _iter_visible_fields(page):
        dotted = ".".join(path)
        _, term, summary, lang = _build_row(field, path_badges.get(dotted, _list_badges(field.details)), page, locale)
        rows.append(TreeRow(path=dotted, level=len(path), term=term, says=summary, lang=lang, is_open=is_open))
    return FieldTree(
        anchor=page.sections[0].anchor,
        rows=tuple(rows),
        path_badges={path: format_badges(badges, locale) for path, badges in path_badges.items()},
        path_notes={
            ".".join(each.path): " ".join(map(locale.phrase, each.notes)) for each in page.path_facts if each.notes
        },
        kind=page.title,
        example=_build_example(page.example, page.gvk, locale) if page.example else None,
    )


def _list_badges(facts: Details | PathFacts) -> tuple[Badge, ...]:
    return add_short_default(facts.badges, facts.default_json)


def _build_example(example: Example, gvk: GroupVersionKind, locale: Locale) -> TreeExample:
    header = f"apiVersion: {format_scalar(gvk.api_version)}\nkind: {format_scalar(gvk.kind)}\nmetadata:  # ObjectMeta\n"
    return TreeExample(
        anchor=example.anchor,
        title=locale.phrase(example.title),
        html=link_example(example.manifest or header + example.skeleton),
        note=" ".join(map(locale.phrase, example.notes)),
        is_manifest=bool(example.manifest),
    )


def _iter_visible_fields(page: ResourcePage) -> Iterator[tuple[tuple[str, ...], Entry, bool]]:
    """Yield the path of each initially visible field, the field, and whether it is expanded."""
    types = {section.definition: section.fields for section in page.sections}
    for field in sorted(page.sections[0].fields, key=lambda each: _LEADING_FIELDS.get(each.name, len(_LEADING_FIELDS))):
        children = types.get(field.target, ()) if field.name == _EXPANDED_FIELD and not field.shape else ()
        yield (field.name,), field, bool(children)
        yield from (((field.name, child.name), child, False) for child in children)


def _build_row(field: Entry, badges: Iterable[Badge], page: Page, locale: Locale) -> FieldRow:
    summary = first_sentence(field.details.blocks or field.details.title)
    has_more = field.details.has_more or field.details.blocks not in ((), (summary,))
    parts = (
        f'<a href="#{escape(field.anchor)}"{" data-more" if has_more else ""}>{_format_code(field.name)}</a>',
        "".join([_format_link(_shorten_type(part, field), page) for part in field.type.parts]),
        f"<strong>{_format_phrase(field.required, locale)}</strong>" if field.required else "",
        format_badges(badges, locale),
        f'<em class="draft">{_format_phrase(phrases.DRAFT, locale)}</em>' if summary.state == "draft" else "",
    )
    return field.anchor, " ".join(filter(None, parts)), plain_text(summary.text), summary.lang


def _shorten_type(part: Link, field: Entry) -> Link:
    """Call an inline type `object`. It is named after its path, which the tree already shows."""
    name = _INLINE_TYPE.search(part.text)
    if name and name[1] == field.name and part.src_uri:
        return replace(part, text=part.text.replace(name[0], "object"))
    return part


def _format_link(link: Link, page: Page) -> str:
    href = link.url
    if link.src_uri and not href:
        path = "" if link.src_uri == page.src_uri else relative_url(folder_uri(link.src_uri), folder_uri(page.src_uri))
        href = f"{path}#{link.anchor}" if link.anchor else path
    return f'<a href="{escape(href)}">{_format_code(link.text)}</a>' if href else _format_code(link.text)


def format_badges(badges: Iterable[Badge], locale: Locale) -> str:
    """Return badges as HTML."""
    html = []
    for badge in badges:
        classes = " ".join((*(["warn"] if badge.warning else []), *_FILTERED_BADGES & {badge.id}))
        attributes = {"class": classes, "title": locale.phrase(badge.note or "")}
        start = "".join(f' {name}="{escape(value)}"' for name, value in attributes.items() if value)
        html.append(f"<em{start}>{_format_phrase(badge.label, locale)}</em>")
    return " ".join(html)


def _format_phrase(phrase: Phrase, locale: Locale) -> str:
    """Return a UI string as HTML, with its values as code."""
    if not phrase.values:
        return escape(locale.phrase(phrase), quote=False)
    numbered = list(enumerate(phrase.values, _FIRST_MARKER))
    text = escape(locale.fill(phrase, {name: chr(marker) for marker, (name, _) in numbered}), quote=False)
    return text.translate({marker: ", ".join(map(_format_code, values)) for marker, (_, values) in numbered})


def _format_code(text: str) -> str:
    return f"<code>{escape(text, quote=False)}</code>"
