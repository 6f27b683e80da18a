"""Build the data of field trees.

A page contains the first fields of its tree. The browser loads the others from a tree.json beside the page that defines
their type, which is much smaller than that page.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable
from functools import lru_cache, partial

from apiglot.document import phrases
from apiglot.document.fields.badges import add_short_default, is_about_gate
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.nodes import Badge, Details, Entry, Link, Page, PathFacts, Phrase, ResourcePage, Section, TypeText
from apiglot.document.structure.sitemap import folder_uri
from apiglot.document.texts import first_sentence, original_id
from apiglot.document.type_words import abbreviate, count_alternatives, spell_in_go_style, spell_type
from apiglot.indexes.example import link_example
from apiglot.indexes.records import FieldTree, TreeExample
from apiglot.indexes.tree_data import TreeBadge, TreeField, TreeLink, TreePath, TreeSchema, TreeText, TreeTypes
from apiglot.indexes.tree_filters import TreeFilters
from apiglot.indexes.urls import relative_url
from apiglot.kubernetes.examples.requirements import format_inline
from apiglot.kubernetes.stages.tables import format_release, load_tables
from apiglot.model.storage.yaml_writer import format_scalar
from apiglot.model.types import Json
from apiglot.text.inline import plain_text
from apiglot.text.translated.punctuation import join_parts

Locate = Callable[[str, str], str]
"""Returns the URL of a page's anchor, given the `src_uri` and the anchor; "" if the site does not have it."""

_EXPANDED_FIELD = "spec"
_INLINE_TYPE = re.compile(r"(?<![\w.-])(?:[\w-]+\.)+([\w-]+)", re.ASCII)
"""The name of an inline type. In Japanese, the word for "array" follows it without a space."""
_LEADING_FIELDS = {"apiVersion": 0, "kind": 1, "metadata": 2}
_FIRST_MARKER = 0xE000
"""Private-use characters hold the places of values while a UI string is translated."""
_MARKER = re.compile("([\ue000-\ue00f])")


class TreeBuilder:
    """Builds tree data from the nodes of one page."""

    def __init__(self, page: Page, locale: LocaleTranslations, locate: Locate | None = None) -> None:
        """Take a page and its locale. `locate` resolves links; by default they are relative to the page on our site."""
        self._page = page
        self._locale = locale
        self._locate = locate or partial(_locate_on_site, page.src_uri)

    def build_types(self) -> TreeTypes:
        """Return the fields of each type on the page, and of each body of an operation, by their anchor."""
        types = {section.anchor: self._list_rows(section) for section in getattr(self._page, "sections", ())}
        groups = (group for operation in getattr(self._page, "operations", ()) for group in operation.groups)
        types |= {body.anchor: self.build_fields(body.entries) for group in groups for body in group.fields}
        return {anchor: fields for anchor, fields in types.items() if fields}

    def _list_rows(self, section: Section) -> tuple[TreeField, ...]:
        """Return a type's fields and alternatives. A named list or an alias leads to the type that it stands for."""
        fields, type_ = self.build_fields(section.fields), section.type
        if section.subtypes:
            return (*fields, *map(self._build_choice, section.subtypes))
        if type_ is None or not type_.targets:
            return fields
        if type_.options:
            return (*fields, *map(self._build_choice, type_.options))
        return fields or (self._build_choice(type_),)

    def _build_choice(self, type_: TypeText) -> TreeField:
        name = "".join(part.text for part in spell_type(count_alternatives(abbreviate(type_)), self._locale.phrase))
        targets = tuple(filter(None, map(self._find_url, type_.targets)))
        label = TreeLink(
            text=name if type_.title else self._locale.phrase(phrases.CHOICE),
            url=next(filter(None, map(self._find_url, type_.parts)), ""),
        )
        choices = self._build_choices(type_)
        return TreeField(name=name, type=(label,), targets=targets, choices=choices, is_choice=True, title=type_.title)

    def _build_choices(self, type_: TypeText) -> tuple[TreeField, ...]:
        return tuple(map(self._build_choice, type_.options)) if type_.targets else ()

    def build_tree(self, filters: TreeFilters | None = None) -> FieldTree | None:
        """Return the tree of a kind, with `spec` expanded; None for other pages and for a kind without fields."""
        page = self._page
        if not isinstance(page, ResourcePage) or not page.sections[0].fields:
            return None
        root = page.sections[0]
        entries = sorted(root.fields, key=lambda each: _LEADING_FIELDS.get(each.name, len(_LEADING_FIELDS)))
        types = {section.definition: section.fields for section in page.sections}
        expanded = {
            entry.name: self.build_fields(types[entry.target])
            for entry in entries
            if entry.name == _EXPANDED_FIELD and not entry.shape and types.get(entry.target)
        }
        is_release_dependent = filters.varies_by_release(page) if filters else self._has_release_dependent_fields()
        schema = TreeSchema(
            fields=self.build_fields(entries),
            expanded=expanded,
            paths=self._build_paths(),
            absent=filters.list_absent_badges(page) if filters else (),
            releases=self._list_releases() if is_release_dependent else (),
            gates=self._list_gates(root.details),
        )
        return FieldTree(anchor=root.anchor, schema=schema, kind=page.title, example=self._build_example())

    def build_subtree(self, section: Section, path: tuple[str, ...] = ()) -> FieldTree:
        """Return a tree of any type's fields. `path` is where the type is in the page's kind, if it has one."""
        schema = TreeSchema(
            fields=self.build_fields(section.fields),
            prefix=".".join(path),
            paths=self._build_paths(),
            releases=self._list_releases() if self._has_release_dependent_fields() else (),
        )
        return FieldTree(anchor=section.anchor, schema=schema, kind=self._page.title, example=self._build_example())

    def _has_release_dependent_fields(self) -> bool:
        return any(entry.unusable_in for section in getattr(self._page, "sections", ()) for entry in section.fields)

    def _list_releases(self) -> tuple[tuple[str, str], ...]:
        names = map(format_release, reversed(load_tables().releases))
        return tuple((name, self._locale.phrase(phrases.USABLE_IN.filled(release=name))) for name in names)

    def _list_gates(self, facts: Details | PathFacts) -> tuple[str, ...]:
        return tuple(map(self._locale.phrase, filter(is_about_gate, facts.constraints)))

    def build_fields(self, entries: Iterable[Entry]) -> tuple[TreeField, ...]:
        """Return the data of fields, parameters or bodies that the page shows."""
        return tuple(map(self._build_field, entries))

    def _build_field(self, entry: Entry) -> TreeField:
        details, type_ = entry.details, count_alternatives(abbreviate(entry.type))
        summary = first_sentence(details.blocks or details.title)
        parts, inline = spell_type(type_, self._locale.phrase), self._locale.phrase(phrases.OBJECT)
        return TreeField(
            name=entry.name,
            url=self._locate(self._page.src_uri, entry.anchor),
            type=tuple(TreeLink(text=_shorten_type(part, entry, inline), url=self._find_url(part)) for part in parts),
            english_type=self._build_english_type(entry, type_, parts),
            shapes=tuple("[]" if shape == "list" else "{}" for shape in type_.shapes),
            item_type=_name_item_type(type_, entry),
            value=str(type_) if type_.is_value else "",
            targets=tuple(filter(None, map(self._find_url, type_.targets))),
            required=self._locale.phrase(entry.required or ""),
            default=_format_default(details.default_json),
            requirements=entry.requirements,
            badges=self._build_badges(details),
            gates=self._list_gates(details),
            unusable_in=entry.unusable_in,
            summary=TreeText(
                text=plain_text(summary.text),
                lang=summary.lang,
                state=summary.state,
                origin=summary.origin,
                label=self._locale.phrase(phrases.DRAFT) if summary.state == "draft" else "",
                original=original_id(summary),
            ),
            has_more=details.has_more or details.blocks not in ((), (summary,)),
            only_in=entry.only_in,
            choices=self._build_choices(type_),
        )

    def _build_english_type(self, entry: Entry, type_: TypeText, shown: tuple[Link, ...]) -> tuple[TreeLink, ...]:
        if not type_.shapes and not any(part.src_uri for part in type_.parts):
            return ()
        parts = spell_in_go_style(type_) if "map" in type_.shapes else type_.parts
        if parts == shown:
            return ()
        return tuple(TreeLink(text=_shorten_type(part, entry, "object"), url=self._find_url(part)) for part in parts)

    def _find_url(self, link: Link) -> str:
        return link.url or (link.src_uri and self._locate(link.src_uri, link.anchor))

    def _build_badges(self, facts: Details | PathFacts) -> tuple[TreeBadge, ...]:
        return build_badges(add_short_default(facts.badges, facts.default_json), self._locale)

    def _build_paths(self) -> dict[str, TreePath]:
        return {
            ".".join(each.path): TreePath(
                badges=self._build_badges(each),
                gates=self._list_gates(each),
                note=join_parts(map(self._locale.phrase, each.notes)),
            )
            for each in (self._page.path_facts if isinstance(self._page, ResourcePage) else ())
        }

    def _build_example(self) -> TreeExample | None:
        if not isinstance(self._page, ResourcePage) or not (example := self._page.example):
            return None
        api_version, kind = format_scalar(self._page.gvk.api_version), format_scalar(self._page.gvk.kind)
        header = f"apiVersion: {api_version}\nkind: {kind}\nmetadata:  # ObjectMeta\n"
        return TreeExample(
            anchor=example.anchor,
            title=self._locale.phrase(example.title),
            html=link_example(example.manifest or header + example.skeleton),
            note=join_parts(map(self._locale.phrase, example.notes)),
            is_manifest=bool(example.manifest),
        )


def build_badges(badges: Iterable[Badge], locale: LocaleTranslations) -> tuple[TreeBadge, ...]:
    """Return badges in one locale."""
    return tuple(
        TreeBadge(
            id=each.id,
            label=_split_label(each.label, locale),
            warning=each.warning,
            note=locale.phrase(each.note or ""),
        )
        for each in badges
    )


def _split_label(phrase: Phrase, locale: LocaleTranslations) -> tuple[str, ...]:
    """Return the text of a UI string and its values in turn."""
    if not phrase.values:
        return (locale.phrase(phrase),)
    markers = {name: chr(number) for number, (name, _) in enumerate(phrase.values, _FIRST_MARKER)}
    values = {markers[name]: given for name, given in phrase.values}
    parts = [""]
    for piece in _MARKER.split(locale.fill(phrase, markers)):
        if piece not in values:
            parts[-1] += piece
        for index, value in enumerate(values.get(piece, ())):
            parts[-1] += ", " if index else ""
            parts += [value, ""]
    return tuple(parts if parts[-1] else parts[:-1])


def _format_default(default_json: str) -> str:
    is_scalar = default_json not in {"", "null"} and not default_json.startswith(("[", "{"))
    return format_inline(Json(json.loads(default_json))) if is_scalar else ""


def _shorten_type(part: Link, entry: Entry, word: str) -> str:
    return _hide_inline_name(part.text, entry, word) if part.src_uri else part.text


def _name_item_type(type_: TypeText, entry: Entry) -> str:
    if type_.is_empty_object:
        return "object"
    return _hide_inline_name(type_.item, entry) if type_.targets else type_.item


def _hide_inline_name(text: str, entry: Entry, word: str = "object") -> str:
    """Call an inline type `object`. It is named after its path, which the tree already shows."""
    name = _INLINE_TYPE.search(text) if "." in text else None
    return text.replace(name[0], word) if name and name[1] == entry.name else text


def _locate_on_site(start: str, src_uri: str, anchor: str) -> str:
    path = "" if src_uri == start else _relative_page_url(src_uri, start)
    return f"{path}#{anchor}" if anchor else path


@lru_cache(maxsize=8192)
def _relative_page_url(src_uri: str, start: str) -> str:
    return relative_url(folder_uri(src_uri), folder_uri(start))
