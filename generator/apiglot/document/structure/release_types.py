"""Spell the old and the new type of a recorded change, without the names that the importer made up.

A record has `operations.listPets.body`, where readers get `object`. As in the diff's reports, a union that gains or
loses alternatives is described by those alone.
"""

import re
from collections.abc import Iterable, Iterator
from string import digits
from typing import NamedTuple

from apiglot.changes.wording import (
    TYPE_RULES,
    find_difference,
    format_type,
    is_alternative,
    is_inline,
    is_inline_name,
    unquote_type,
)
from apiglot.document import phrases
from apiglot.document.nodes import Link, TypeText
from apiglot.document.structure.sitemap import SiteMap
from apiglot.document.type_words import abbreviate
from apiglot.model.api import Api, Release, ReleaseChange
from apiglot.model.types import AnyType, Array, Map, Object, OneOf, Ref, Type, iter_references, parse_type

_UNTITLED = re.compile(r"\.(option\d+|(body|response\.\w+)(\.\d+)?)\Z")
"""Ends the name of a union's member that has no title: a numbered alternative, or the body of one media type."""
_UNION = re.compile(r"(\[]|map\[string])*oneOf\(")
"""Matches the start of `oneOf(Card, Cash)` and of `[]oneOf(Card, Cash)`."""
_UNKNOWN = Ref("…")
"""Stands for an inline alternative that is gone. Its record does not say what it was."""


class TypeChange(NamedTuple):
    """How a page words the types of one record."""

    base: TypeText
    revision: TypeText
    sentence: str = ""
    """In place of the rule's."""
    suffix: str = ""
    """`[]` if the sentence is about the items of a list."""


class ReleaseTypes:
    """Spells recorded types as today's pages do."""

    def __init__(self, api: Api, sitemap: SiteMap) -> None:
        self._sitemap = sitemap
        self._definitions = {definition.name: definition for definition in api.definitions()}
        self._renumbered = set(_iter_renumbered(api.releases))

    def is_renumbered(self, change: ReleaseChange) -> bool:
        """Return whether a change names alternatives by numbers that a later release has shifted."""
        return change in self._renumbered

    def is_only_renamed(self, change: ReleaseChange) -> bool:
        """Return whether nothing changed but a name that the importer made up, as it does after a new operation ID."""
        is_same_shape = change.rule == "type-changed" and change.variant == "same-shape"
        return is_same_shape and self.describe(change).sentence == phrases.SCHEMA_CHANGED.msgid

    def describe(self, change: ReleaseChange) -> TypeChange:
        """Return the types of a change whose rule has types as its operands."""
        try:
            old, new = (parse_type(text) if text else None for text in (change.base, change.revision))
        except ValueError:
            return TypeChange(quote(change.base), quote(change.revision))
        base, revision = self._spell(old, change), self._spell(new, change)
        if not (old and new):
            return TypeChange(base, revision)
        if old == new and change.variant == "narrowed" and _UNION.match(change.base):
            return TypeChange(quote("anyOf"), quote("oneOf"))  # The model writes both as `oneOf`.
        if alternatives := self._describe_alternatives(old, new, change):
            return alternatives
        if str(base) == str(revision):
            return self._tell_apart(old, new, change)
        return TypeChange(base, revision)

    def _tell_apart(self, old: Type, new: Type, change: ReleaseChange) -> TypeChange:
        """Describe two types that pages spell alike."""
        names = [*iter_references(old), *iter_references(new)]
        if old != new and not any(self._is_inline(name, change) for name in names):
            return TypeChange(quote(unquote_type(old)), quote(unquote_type(new)))  # `v1.Status` and `models.Status`
        loses_fields = isinstance(old, Ref) and new == Map(AnyType())
        sentence = phrases.FIELDS_UNLISTED if loses_fields else phrases.SCHEMA_CHANGED
        return TypeChange(quote(""), quote(""), sentence.msgid)

    def _describe_alternatives(self, old: Type, new: Type, change: ReleaseChange) -> TypeChange | None:
        """Return the alternatives that a union gains, or else those that it loses. None if it does both or neither."""
        difference = find_difference(old, new)
        if not difference.is_partial or (difference.lost and difference.gained):
            return None
        options = difference.lost or difference.gained
        text = self._spell(OneOf(tuple(options)), change)
        if str(text) == _UNKNOWN.name:
            return TypeChange(text, text, phrases.SCHEMA_CHANGED.msgid)
        return TypeChange(text, text, difference.sentence, "[]" if difference.is_in_items else "")

    def _spell(self, type_: Type | None, change: ReleaseChange) -> TypeText:
        if type_ is None:
            return quote("")
        shown = self._omit_inline_names(type_, change)
        text = self._sitemap.speller.type_text(shown, is_rest=not self._sitemap.families)
        has_inline_alternative = any(self._is_inline(name, change) for name in iter_references(shown))
        return abbreviate(text) if has_inline_alternative else text

    def _omit_inline_names(self, type_: Type, change: ReleaseChange) -> Type:
        match type_:
            case Array(items):
                return Array(self._omit_inline_names(items, change))
            case Map(values):
                return Map(self._omit_inline_names(values, change))
            case OneOf(options):
                return self._omit_names_in_union(options, change)
            case Ref(name) if is_alternative(name):
                return self._identify_alternative(type_, change)
            case Ref(name) if self._is_inline(name, change):
                return Object()
        return type_

    def _identify_alternative(self, alternative: Ref, change: ReleaseChange) -> Type:
        """Return what a numbered alternative is. After a removal or an insertion, its name can be another's."""
        definition = self._definitions.get(alternative.name)
        was_removed = alternative.name not in _list_alternatives(change.revision)
        if not definition or was_removed or self.is_renumbered(change):
            return _UNKNOWN
        if not definition.fields:
            return alternative
        # `object (iban)`, as in the diff. The label alone would be a field's name in place of a type.
        name = format_type(alternative, self._definitions)
        return Object() if "." in name else Ref(name)  # Pages would take a dot for the end of a package.

    def _omit_names_in_union(self, options: tuple[Type, ...], change: ReleaseChange) -> Type:
        shown: list[Type] = []
        for option in options:
            if isinstance(option, Ref) and not _UNTITLED.search(option.name):
                shown.append(option)  # `Cart.pay.Wallet` ends with the author's title, which pages show.
            else:
                shown.append(self._omit_inline_names(option, change))
        return OneOf(tuple(shown)) if len(shown) > 1 else shown[0]

    def _is_inline(self, name: str, change: ReleaseChange) -> bool:
        definition = self._definitions.get(name)
        return is_inline(definition) if definition else is_inline_name(name, change.type, change.page)


def _iter_renumbered(releases: Iterable[Release]) -> Iterator[ReleaseChange]:
    shifted: set[str] = set()  # Such as `Cart.pay.option`, which starts the name of each alternative of one union.
    for release in releases:  # Newest first.
        for change in release.changes:
            if any(prefix in text for prefix in shifted for text in (change.type, change.base, change.revision)):
                yield change
        for change in release.changes:
            only_appends = change.revision.startswith(change.base.rstrip(")"))
            if change.rule in TYPE_RULES and not only_appends:
                shifted.update(name.rstrip(digits) for name in _list_alternatives(change.base))


def _list_alternatives(expression: str) -> list[str]:
    """Return the names of the numbered alternatives in a recorded type, which can be empty or withheld."""
    try:
        return list(filter(is_alternative, iter_references(parse_type(expression))))
    except ValueError:
        return []


def quote(name: str) -> TypeText:
    """Return a text that is the same in every language."""
    return TypeText(parts=(Link(text=name),))
