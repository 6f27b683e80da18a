"""What the site says of each type and field, for readers elsewhere: the hover of an editor, a terminal, a program.

In: an Api, its outline and a locale. Out: records whose texts are blocks in that locale, facts and rules among them:
code stands in backticks, nothing is escaped. `plain_lines` writes blocks as characters, markdown.py as Markdown.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.localize import Locale, localize
from apiglot.document.nodes import Details, Entry, Outline, Phrase, Rule, Section, Uses
from apiglot.document.phrases import SEPARATOR
from apiglot.document.sitemap import folder_uri
from apiglot.model.api import Api, Definition, Field
from apiglot.model.record import Record
from apiglot.model.text_blocks import Block, EnumTable, EnumValue, Item, ListBlock, Paragraph
from apiglot.model.types import refs
from apiglot.writers import markdown

Address = Callable[[str], str]
"""From an address relative to the site, such as `reference/core/pod-v1/#PodSpec`, to the whole one."""


class Brief(Record, frozen=True, kw_only=True):
    """What is said of a type or a field."""

    name: str
    type: str = ""
    """As a reader sees it: `Container array`; empty for a type that has fields."""
    target: str = ""
    """The full name of the definition that the type leads to; empty where it leads to none."""
    required: bool = False
    deprecated: bool = False
    marks: tuple[str, ...] = ()
    """What stands beside the name, the gravest first: required, deprecated."""
    text: tuple[Block, ...] = ()
    values: EnumTable | None = None
    """The valid values with their meanings."""
    more: tuple[Block, ...] = ()
    """Facts and rules."""
    address: str = ""
    """Of its entry on the site; relative to the locale where the site has no address yet."""

    @property
    def described(self) -> tuple[Block, ...]:
        """Everything that the document's own words say."""
        return (*self.text, *((self.values,) if self.values else ()))


class TypeBrief(Record, frozen=True, kw_only=True):
    """A type with its fields."""

    itself: Brief
    fields: tuple[Brief, ...] = ()
    """Sorted by name, as in the model."""
    uses: tuple[str, ...] = ()
    """Where the type is used, a line each."""


def type_briefs(api: Api, outline: Outline, locale: Locale, address: Address | None = None) -> dict[str, TypeBrief]:
    """Full name -> what the site says of each type."""
    speaker = _Speaker(locale, address or str)
    definitions = {definition.name: definition for definition in api.definitions()}
    found = {
        section.definition: speaker.of(definitions[section.definition], section, folder_uri(page.src_uri))
        for page in localize(outline, locale).pages
        for section in getattr(page, "sections", ())
    }
    return {
        name: replace(each, fields=tuple(_told(field, found) for field in each.fields)) for name, each in found.items()
    }


def _told(field: Brief, types: Mapping[str, TypeBrief]) -> Brief:
    """A field of which nothing is said, with what is said of its type, which the site shows beside it."""
    type_ = types.get(field.target)
    return field if field.text or type_ is None else replace(field, text=type_.itself.text)


class _Speaker:
    def __init__(self, locale: Locale, address: Address) -> None:
        self._address = address
        self._locale = locale

    def _phrase(self, phrase: Phrase) -> str:
        shown = {name: ", ".join(map(markdown.code_span, values)) for name, values in phrase.values}
        return self._locale.translations.ui(phrase.msgid, phrase.context, **shown)

    def of(self, definition: Definition, section: Section, page: str) -> TypeBrief:
        """What is said of a type and its fields."""
        fields = zip(definition.fields, section.fields, strict=True)
        return TypeBrief(
            itself=self._brief(definition, section, f"{page}#{section.anchor}"),
            fields=tuple(self._brief(field, entry, f"{page}#{entry.anchor}") for field, entry in fields),
            uses=tuple(map(self._used, section.uses)),
        )

    def _used(self, uses: Uses) -> str:
        if uses.fold:
            return self._phrase(uses.fold)
        return f"{self._phrase(uses.label)} {', '.join(markdown.code_span(link.text) for link in uses.links)}"

    def _brief(self, of: Definition | Field, shown: Section | Entry, address: str) -> Brief:
        details, values = _with_table(shown.details)
        required = (shown.required,) if isinstance(shown, Entry) and shown.required else ()
        stated = (details.default,) if details.default else ()
        return Brief(
            name=shown.name if isinstance(shown, Entry) else shown.title,
            type=str(shown.type or ""),
            target=next(refs(of.type), ""),
            required=bool(required),
            deprecated=phrases.DEPRECATED_FIELD in details.warnings,
            marks=tuple(map(self._phrase, (*required, *stated, *details.warnings, *details.marks))),
            text=(*details.title, *details.blocks),
            values=values,
            more=tuple(self._more(details)),
            address=self._address(address),
        )

    def _more(self, details: Details) -> Iterator[Block]:
        """What the site shows below a text, in its order."""
        if details.facts:
            yield self._line(details.facts)
        if details.item_label:
            yield Paragraph(text=f"{self._phrase(details.item_label)} {self._line(details.item_facts).text}".strip())
            yield from details.item_blocks
        if details.rules:
            yield ListBlock(items=tuple(map(self._rule, details.rules)))

    def _line(self, phrases: Iterable[Phrase]) -> Paragraph:
        return Paragraph(text=SEPARATOR.join(map(self._phrase, phrases)))

    def _rule(self, rule: Rule) -> Item:
        """The message of a rule, or a word for it, and its code."""
        first, *others = rule.message or (Paragraph(text=self._phrase(phrases.VALIDATION_RULE)),)
        if not isinstance(first, Paragraph):
            first, others = Paragraph(text=""), [first, *others]
        parts = [first.text, markdown.code_span(rule.code)]
        if rule.computed:
            parts += [self._phrase(phrases.COMPUTED_MESSAGE), markdown.code_span(rule.computed)]
        if rule.facts:
            parts.append(f"({self._line(rule.facts).text})")
        return Item(text=" ".join(filter(None, parts)), blocks=tuple(others))


def _with_table(details: Details) -> tuple[Details, EnumTable | None]:
    """A statement without its valid values, and their table; the site has those without a meaning in a line."""
    listed = next((each for each in details.facts if each.msgid == phrases.VALID_VALUES.msgid), None)
    if listed is None:
        return details, details.values
    values = tuple(EnumValue(value=value) for _, given in listed.values for value in given)
    return replace(details, constraints=tuple(each for each in details.facts if each is not listed)), EnumTable(
        values=values
    )
