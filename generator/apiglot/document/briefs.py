"""Briefs: the types and fields of a Document, flattened for terminals and editors.

Badges, constraints and rules become plain blocks of text. Code is in backticks and nothing is escaped.

For example, `apiglot explain pod.spec.hostname` prints the `Brief` of that field, and an editor shows it as hover text.
"""

import json
import re
from collections.abc import Callable, Iterable, Iterator

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.localize import Document
from apiglot.document.nodes import (
    Column,
    DefinitionPage,
    Details,
    Entry,
    Page,
    Phrase,
    Property,
    ResourcePage,
    Rule,
    Section,
    Uses,
    Value,
)
from apiglot.document.phrases import SEPARATOR
from apiglot.document.structure.sitemap import folder_uri
from apiglot.document.texts import draft_sources, title_draft_sources
from apiglot.document.type_words import spell_type
from apiglot.model.types import Json
from apiglot.record import Record
from apiglot.text.blocks import (
    Block,
    EnumTable,
    EnumValue,
    Item,
    ListBlock,
    Paragraph,
    iter_texts,
    map_texts,
)
from apiglot.text.lines import normalize_text
from apiglot.text.translated.punctuation import join_parts

Address = Callable[[str], str]
"""Maps a URL relative to the locale, such as `reference/core/pod-v1/#PodSpec`, to an absolute one."""
_BACKTICKS = re.compile(r"`+")


class Brief(Record, frozen=True, kw_only=True):
    """A type or field in one locale."""

    name: str
    type: str = ""
    """The type in English, such as `Container array`. Empty for a type that has fields."""
    type_label: str = ""
    """The same in the locale's language."""
    target: str = ""
    """The full name of the definition that the type refers to, if any."""
    required: bool = False
    deprecated: bool = False
    marks: tuple[str, ...] = ()
    """The labels of its badges, the most important first."""
    text: tuple[Block, ...] = ()
    values: EnumTable | None = None
    more: tuple[Block, ...] = ()
    """Constraints, rules, and the originals of draft translations."""
    address: str = ""
    """Its URL on the site, which is relative to the locale if the site has no URL yet."""
    default_json: str = ""

    @property
    def default(self) -> Json | None:
        """The default, if it applies without a qualifier."""
        return Json(json.loads(self.default_json)) if self.default_json else None

    @property
    def described(self) -> tuple[Block, ...]:
        """The description, followed by the valid values."""
        return (*self.text, self.values) if self.values else self.text


class TypeBrief(Record, frozen=True, kw_only=True):
    """A type with its fields."""

    itself: Brief
    alias: str = ""
    """Another name that a query can use: `jsonld` for `Chat.jsonld`."""
    fields: tuple[Brief, ...] = ()
    """In the order of the model."""
    uses: tuple[str, ...] = ()
    """Lines that list where the type is used."""
    notices: tuple[Block, ...] = ()
    """The notices of the type's page, if it is the first type there."""
    properties: tuple[Block, ...] = ()
    """The properties and kubectl columns of that page."""
    at_paths: tuple[tuple[tuple[str, ...], Brief], ...] = ()
    """For a kind: the field paths at which a field's constraints differ from those in its type."""


def build_briefs(document: Document, address: Address | None = None) -> dict[str, TypeBrief]:
    """Return the brief of every type in a Document, by its full name. `address` makes their URLs absolute."""
    return _BriefBuilder(document, address or (lambda relative_url: relative_url)).build()


class _BriefBuilder:
    def __init__(self, document: Document, address: Address) -> None:
        self._address = address
        self._locale = document.locale
        self._punctuation = self._locale.punctuation
        self._labels: dict[Phrase, str] = {}
        self._sections: dict[str, tuple[Page, Section]] = {}
        for page in document.pages:
            for section in getattr(page, "sections", ()):
                self._sections[section.definition] = (page, section)

    def build(self) -> dict[str, TypeBrief]:
        return {name: self._build_type(page, section) for name, (page, section) in self._sections.items()}

    def _build_type(self, page: Page, section: Section) -> TypeBrief:
        owns_page = isinstance(page, (ResourcePage, DefinitionPage)) and page.sections[0] is section
        # A brief has no page header, so the page's first type takes over its badges, notices and properties.
        if owns_page:
            badges = {badge.id: badge for badge in (*section.details.badges, *page.badges)}
            section = replace(section, details=replace(section.details, badges=tuple(badges.values())))
        has_dotted_name = owns_page and isinstance(page, DefinitionPage) and bool(page.source_title)
        return TypeBrief(
            itself=self._build_brief(section, page),
            alias=section.definition.rpartition(".")[2] if has_dotted_name else "",
            fields=tuple(self._build_brief(entry, page) for entry in section.fields),
            uses=tuple(map(self._format_uses, section.uses)),
            notices=_without_state(self._list_notices(page)) if owns_page else (),
            properties=_without_state(self._list_properties(page)) if owns_page else (),
            at_paths=tuple(self._list_paths(page)) if owns_page and isinstance(page, ResourcePage) else (),
        )

    def _list_paths(self, kind: ResourcePage) -> Iterator[tuple[tuple[str, ...], Brief]]:
        """Yield a brief for each path of a kind at which a field has other badges or constraints than in its type."""
        for at_path in kind.path_facts:
            page, section = self._sections[at_path.definition]
            entry = next(entry for entry in section.fields if entry.name == at_path.path[-1])
            constraints = (*at_path.constraints, *at_path.notes)
            details = replace(
                entry.details, badges=at_path.badges, constraints=constraints, default_json=at_path.default_json
            )
            yield at_path.path, self._build_brief(replace(entry, details=details), page)

    def _build_brief(self, node: Section | Entry, page: Page) -> Brief:
        details = _tabulate_values(node.details)
        text = (*details.title, *details.blocks)
        if not text and isinstance(node, Entry) and node.target in self._sections:
            # The site links to the type's description. A hover has to show it.
            _, type_section = self._sections[node.target]
            text = (*type_section.details.title, *type_section.details.blocks)
        table = (details.values,) if details.values else ()
        constraints = tuple(self._list_constraints(details))
        draft_originals = self._list_draft_originals((*text, *table, *constraints))

        required_label = node.required if isinstance(node, Entry) else None
        labels = [required_label] if required_label else []
        # The default comes first, then the warnings.
        badges = sorted(details.badges, key=lambda badge: (badge.id != "default", not badge.warning))
        labels += [badge.label for badge in badges]
        if draft_originals:
            labels.append(phrases.DRAFT)

        type_parts = spell_type(node.type, self._locale.phrase) if node.type else ()
        return Brief(
            name=node.name if isinstance(node, Entry) else node.title,
            type=str(node.type or ""),
            type_label="".join(part.text for part in type_parts),
            target=node.target,
            default_json=details.default_json,
            required=bool(required_label),
            deprecated=any(badge.id == "deprecated" for badge in badges),
            marks=tuple(map(self._format, labels)),
            text=_without_state(text),
            values=next((block for block in _without_state(table) if isinstance(block, EnumTable)), None),
            more=_without_state((*constraints, *draft_originals)),
            address=self._address(f"{folder_uri(page.src_uri)}#{node.anchor}"),
        )

    def _list_constraints(self, details: Details) -> Iterator[Block]:
        if details.constraints:
            yield Paragraph(text=self._format_all(details.constraints))
        if details.item_label:
            label = self._format(details.item_label)
            constraints = self._format_all(details.item_constraints)
            yield Paragraph(text=join_parts((label, constraints)))
            yield from details.item_blocks
        if details.rules:
            yield ListBlock(items=tuple(map(self._format_rule, details.rules)))

    def _list_draft_originals(self, blocks: tuple[Block, ...]) -> tuple[Block, ...]:
        """Return the originals of the draft translations among the blocks, below a label."""
        sources = draft_sources(blocks, self._locale.translations.source)
        if not sources:
            return ()
        title = self._format(title_draft_sources(sources))
        return (Paragraph(text=self._punctuation.label(title)), *sources)

    def _list_notices(self, page: Page) -> Iterator[Block]:
        for notice in page.notices:
            see_also = self._format_value(notice.see_also) if notice.see_also else ""
            yield Paragraph(text=join_parts((self._format(notice.title), see_also)))
            yield from (*notice.blocks, *self._list_draft_originals(notice.blocks))

    def _list_properties(self, page: Page) -> Iterator[Block]:
        items = [self._format_property(row) for row in page.properties if row.id != "api-version"]
        if items:
            yield ListBlock(items=tuple(items))
        if isinstance(page, ResourcePage) and page.columns:
            yield Paragraph(text=self._punctuation.label(self._format(phrases.COLUMNS)))
            yield ListBlock(items=tuple(map(self._format_column, page.columns)))
            yield from self._list_draft_originals(tuple(block for column in page.columns for block in column.blocks))

    def _format_property(self, row: Property) -> Item:
        values = row.join_values(map(self._format_value, row.values), self._punctuation)
        return Item(text=self._punctuation.label(self._locale.phrase(row.label), values))

    def _format_column(self, column: Column) -> Item:
        label = self._punctuation.label(self._punctuation.annotate(column.name, column.type))
        wide = self._format(phrases.WIDE_COLUMN.filled(option="-o wide")) if column.wide else ""
        text = join_parts((label, _code(column.json_path), *iter_texts(column.blocks)))
        return Item(text=self._punctuation.annotate(text, wide))

    def _format_value(self, value: Value) -> str:
        text = self._locale.phrase(value.text)
        notes = list(map(self._format, value.notes))
        if value.link and value.link.url:
            notes.append(self._locale.translate_url(value.link.url))
        if value.style == "code":
            text = _code(text)
        return self._punctuation.annotate(text, self._punctuation.join(notes))

    def _format_uses(self, uses: Uses) -> str:
        if uses.fold:
            return self._format(uses.fold)
        links = self._punctuation.join(_code(link.text) for link in uses.links)
        return join_parts((self._format(uses.label), links))

    def _format_rule(self, rule: Rule) -> Item:
        first, *others = rule.message or (Paragraph(text=self._format(phrases.VALIDATION_RULE)),)
        # The text of a list item must be a paragraph, so any other block goes below it.
        if not isinstance(first, Paragraph):
            first, others = Paragraph(text=""), [first, *others]
        parts = [first.text, _code(rule.code)]
        if rule.computed:
            parts += [self._format(phrases.COMPUTED_MESSAGE), _code(rule.computed)]
        if rule.facts:
            parts.append(self._punctuation.enclose(self._format_all(rule.facts)))
        return Item(text=join_parts(parts), blocks=tuple(others), msgid=first.msgid, state=first.state)

    def _format_all(self, labels: Iterable[Phrase]) -> str:
        return SEPARATOR.join(map(self._format, labels))

    def _format(self, phrase: Phrase) -> str:
        if phrase not in self._labels:
            values = {name: self._punctuation.join(map(_code, given)) for name, given in phrase.values}
            self._labels[phrase] = self._locale.fill(phrase, values)
        return self._labels[phrase]


def _tabulate_values(details: Details) -> Details:
    """Move an enum that pages list on one line into the table of values."""
    for constraint in details.constraints:
        if constraint.msgid == phrases.VALID_VALUES.msgid:
            values = dict(constraint.values)["values"]
            pairs = constraint.named_values or [(value, "") for value in values]
            table = EnumTable(values=tuple(EnumValue(value=value, name=name) for value, name in pairs))
            others = tuple(other for other in details.constraints if other is not constraint)
            return replace(details, values=table, constraints=others)
    return details


def _without_state(blocks: Iterable[Block]) -> tuple[Block, ...]:
    """Drop languages and states, which terminals and editors cannot show. The msgid stays, to choose the summary."""
    return map_texts(tuple(blocks), lambda text: replace(text, lang="", context="", state="", origin=""))


def _code(text: str) -> str:
    """Return a CommonMark code span. Its fence must be longer than any run of backticks in the text."""
    text = " ".join(normalize_text(text).split())
    longest_run = max(map(len, _BACKTICKS.findall(text)), default=0)
    fence = "`" * (longest_run + 1)
    padding = " " if text.startswith("`") or text.endswith("`") else ""
    return f"{fence}{padding}{text}{padding}{fence}" if text else ""
