"""Spell the type of a field with links, as in `TokenRequest array`.

A type is a sequence of words: a `Link` is literal text, and a `TypeWord` is translated; see type_words.py. Each type
has a full form, and a brief one for places that show the field's path anyway:

    type                                full                    brief
    a list of inline objects            Lamp.spec.bulbs array   object array
    an inline alternative (REST)        Payment (card)          card
    a named scalar (REST)               Email (string)          string
    a named list of strings (REST)      Tags                    string array

An inline type is one that its author did not name. Its `heading` is its path, and an inline alternative also has a
`label`, such as `Payment (card)`.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import WIDE_CHOICE, Link, Phrase, Shape, TypeText, TypeWord
from apiglot.document.type_words import abbreviate, join_words, read_short_title, spell_count, wrap_in_shapes
from apiglot.model.api import Api, Definition, Keywords
from apiglot.model.resolution import ResolvedType
from apiglot.model.types import AnyType, Array, IntOrString, Map, Object, OneOf, Ref, Scalar, Type, iter_references
from apiglot.model.views.named_values import find_base_type

_Words = tuple[Link | TypeWord, ...]

# Neither the names nor the schemas of these types explain which values they accept.
_EXPLANATIONS = {
    "io.k8s.apimachinery.pkg.util.intstr.IntOrString": phrases.INTEGER_OR_STRING,
    "io.k8s.apimachinery.pkg.runtime.RawExtension": phrases.ANY_JSON,
    "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON": phrases.ANY_JSON,
}
_NO_LINK = Link(text="")
_MAX_VALUES = 3
"""How many enum values stand for an unnamed alternative."""
_BRACKETED = re.compile(r"\(([^()]+)\)")
"""The title in `Order.payment (By card)`."""
_FREE_OBJECT = Map(AnyType())
"""An object with any keys and values. A REST page calls it `object`."""


class TypeSpeller:
    """Spells the types of one API."""

    def __init__(
        self, api: Api, rest_types: Mapping[str, Definition], link: Callable[[str], Link], *, is_compact: bool
    ) -> None:
        """Index the types of an API.

        Args:
            api: The visible model.
            rest_types: The types that belong to REST APIs, by full name.
            link: Returns the link to a type, given its full name.
            is_compact: Whether the inline types of kinds are always called `object`.
        """
        self._link = link
        self._is_compact = is_compact
        self._type_texts: dict[tuple[Type, bool], TypeText] = {}
        self._empty_objects = {definition.name for definition in api.definitions() if _is_empty_object(definition)}
        self._inline_kind_types = set(_iter_inline_kind_types(api))

        self._rest_types = rest_types
        self._inline_rest_types = {name: definition for name, definition in rest_types.items() if definition.heading}
        self._titles = {title for name in self._inline_rest_types for title in self._list_titles(name)}
        self._base_types: dict[str, Type] = {}
        """The type behind each named scalar of a REST API."""
        self._scalar_alternatives: dict[str, Definition] = {}
        """The inline alternatives that are scalars, such as an enum in a `oneOf`."""
        for name, definition in rest_types.items():
            if base := find_base_type(name, rest_types):
                self._base_types[name] = base
                if definition.label and definition.heading:
                    self._scalar_alternatives[name] = definition

    def type_text(self, type_: Type, *, is_rest: bool = False) -> TypeText:
        """Return a type as displayed: `TokenRequest array`, `integer (int32)`, `map[string]Quantity`.

        With `is_rest`, it has no words from Go or Kubernetes: a map is `map of string`.
        """
        key = (type_, is_rest)
        text = self._type_texts.get(key)
        if text is None:
            text = self._describe_type(type_, is_rest=is_rest)
            self._type_texts[key] = text
        return text

    def spell_body(self, type_: Type) -> TypeText:
        """Return the brief type of a REST body. A named list or map also has its shape: `Board (map of Stop)`.

        The fields of its items follow, so a bare name would pass for an object that has them.
        """
        text = abbreviate(self.type_text(type_, is_rest=True))
        collection = ResolvedType(type_, Keywords(), self._rest_types).type
        shapes, item = _unwrap(collection)
        has_shape = any(isinstance(word, TypeWord) and word.is_suffix for word in text.words)
        if not shapes or has_shape or not text.targets:
            return text
        # Unlike the brief form, the full one needs no label that the type's own section lacks.
        shape = self.type_text(collection, is_rest=True).words
        if isinstance(item, OneOf) and len(item.options) > WIDE_CHOICE:
            shape = wrap_in_shapes((Link(text="…"),), shapes, _NO_LINK)
        words = (*text.words, Link(text=" ("), *shape, Link(text=")"))
        return replace(text, parts=join_words(words), words=words, name_parts=text.parts)

    def _describe_type(self, type_: Type, *, is_rest: bool) -> TypeText:
        shapes, item = _unwrap(type_)
        is_inline_in_kind = isinstance(item, Ref) and item.name in self._inline_kind_types
        is_always_called_object = is_inline_in_kind and self._is_compact

        words = tuple(self._iter_words(type_, is_rest=is_rest))
        brief = words
        # Only REST types and the inline types of kinds can have a shorter form.
        api_has_rest_types = bool(self._rest_types)
        if api_has_rest_types or is_inline_in_kind:
            brief = tuple(self._iter_words(type_, is_rest=is_rest, is_brief=True))
        if is_always_called_object:
            words = brief

        options = item.options if isinstance(item, OneOf) else ()
        return TypeText(
            parts=join_words(words),
            words=words,
            brief=() if brief == words else brief,
            shapes=shapes,
            item="object" if is_always_called_object else self._format_bare_name(item),
            is_empty_object=isinstance(item, Ref) and item.name in self._empty_objects,
            targets=self._link_sections_with_fields(item),
            options=tuple(self._describe_option(option, is_rest=is_rest) for option in options),
        )

    def _link_sections_with_fields(self, type_: Type) -> tuple[Link, ...]:
        names = dict.fromkeys(iter_references(type_))
        links = (self._link(name) for name in names if self._may_have_fields(name))
        return tuple(link for link in links if link.src_uri)

    def _describe_option(self, option: Type, *, is_rest: bool) -> TypeText:
        """Return an alternative with its title. The name of an inline one has that already."""
        text = self.type_text(option, is_rest=is_rest)
        if not isinstance(option, Ref):
            return text
        is_named_rest_type = option.name in self._rest_types and option.name not in self._inline_rest_types
        if not is_named_rest_type:
            return text
        source_title = self._rest_types[option.name].title
        title = read_short_title(source_title)
        if not title or title == text.item:
            return text
        return replace(text, title=title, source_title=source_title)

    def _may_have_fields(self, name: str) -> bool:
        """Return False for a type that is known to contain nothing but scalars."""
        pending = [name]
        seen = {name}
        while pending:
            current = pending.pop()
            definition = self._rest_types.get(current)
            # Only REST types are known here. Any other may have fields, except those such as IntOrString.
            if definition is None or definition.documented_fields:
                return current not in _EXPLANATIONS
            referenced = set(iter_references(definition.type)) - seen
            pending += referenced
            seen |= referenced
        return False

    def name_alternative(self, name: str) -> str:
        """Return the short label of an alternative: `card` for `Payment (card)`. Any other type keeps its name."""
        text = self._link(name).text
        is_labelled = name in self._inline_rest_types and text.endswith(")")
        if not is_labelled:
            return text
        _, _, label = text.removesuffix(")").rpartition(" (")
        return label

    def _list_titles(self, name: str) -> tuple[str, ...]:
        """Return the titles of alternatives that the name of an inline type has in brackets."""
        titles = []
        # The name of an inline type extends its parent's, so dropping segments visits the enclosing types.
        while owner := self._inline_rest_types.get(name):
            if owner.title and owner.label.endswith(f"({owner.title})"):
                titles.append(owner.title)
            name = name.rpartition(".")[0]
        return tuple(reversed(titles))

    def find_titles(self, links: Iterable[Link]) -> tuple[str, ...]:
        """Return the titles of alternatives that appear in brackets in the texts of `links`, each once."""
        bracketed = (text for link in links for text in _BRACKETED.findall(link.text))
        return tuple(dict.fromkeys(text for text in bracketed if text in self._titles))

    def _split_titles(self, name: str, link: Link) -> _Words:
        """Return the name of a type, with each title in it as a word that is translated."""
        words: list[Link | TypeWord] = []
        rest = link.text
        for title in self._list_titles(name):
            before, found, after = rest.partition(f"({title})")
            if found:
                words += (replace(link, text=f"{before}("), _title_word(title, link))
                rest = f"){after}"
        return (*words, replace(link, text=rest))

    def _spell_name(self, name: str, link: Link, *, is_brief: bool) -> _Words:
        if not is_brief:
            return self._spell_full_name(name, link)
        if name in self._inline_kind_types:
            return (TypeWord(phrase=phrases.OBJECT, link=link),)
        return self._spell_brief_name(name, link)

    def _spell_brief_name(self, name: str, link: Link) -> _Words:
        """Return what an inline type, a named list or a named scalar is, in place of its name."""
        definition = self._rest_types.get(name)
        if definition is None or name in self._scalar_alternatives:
            return self._spell_full_name(name, link)
        if name in self._inline_rest_types:
            return self._spell_inline_type(definition, link)
        if definition.documented_fields:
            return (link,)
        # A named choice, map or alias of objects keeps the name that its author gave it.
        if not isinstance(definition.type, Array) and self._may_have_fields(name):
            return (link,)
        if isinstance(definition.type, Object | AnyType):
            return (link,)  # The name says more than `object` would.
        return self._spell_underlying_type(definition, link)

    def _spell_inline_type(self, definition: Definition, link: Link) -> _Words:
        """Return the brief form of an inline REST type: `card` for `Payment (card)`, `object`, or else its content."""
        is_alternative = link.text.endswith(")")
        if is_alternative:
            label = self.name_alternative(definition.name)
            if label == str(definition.title):
                return (_title_word(definition.title, link),)
            return (replace(link, text=label),)
        if definition.documented_fields:
            return (TypeWord(phrase=phrases.OBJECT, link=link),)
        return self._spell_underlying_type(definition, link)

    def _spell_underlying_type(self, definition: Definition, link: Link) -> _Words:
        """Return the type that a REST definition without fields stands for: `string array`, `one of 58`."""
        name = definition.name
        shapes, item = _unwrap(definition.type)
        if isinstance(item, OneOf) and len(item.options) > WIDE_CHOICE and self._may_have_fields(name):
            return spell_count(len(item.options), shapes, link)

        # Paths are too long for the brief form.
        if any(self._is_spelled_as_path(inner) for inner in iter_references(definition.type)):
            if name in self._inline_rest_types and isinstance(definition.type, OneOf):
                return (TypeWord(phrase=phrases.ONE_OF, link=link),)
            return (link,)

        base = self._base_types.get(name, definition.type)
        return _relink(self._iter_words(base, is_rest=True), link)

    def _is_spelled_as_path(self, name: str) -> bool:
        return name in self._inline_rest_types and name not in self._scalar_alternatives

    def _format_bare_name(self, type_: Type) -> str:
        """Return the name of a type without its format or explanation."""
        match type_:
            case Ref(name):
                return self._link(name).text
            case Scalar(name):
                return name
            case IntOrString():
                return "IntOrString"
            case OneOf(options):
                return " | ".join(map(self._format_bare_name, options))
            case _:
                return "".join(part.text for part in join_words(tuple(self._iter_words(type_))))

    def _iter_words(self, type_: Type, *, is_rest: bool = False, is_brief: bool = False) -> Iterator[Link | TypeWord]:
        link = self._link_item(type_)

        def text(value: str) -> Link:
            return replace(link, text=value)

        match type_:
            case Ref(name):
                yield from self._spell_name(name, link, is_brief=is_brief)
            case IntOrString() if is_rest:
                yield TypeWord(phrase=phrases.INTEGER_OR_STRING, link=link)
            case IntOrString():
                yield text("IntOrString")
                yield from _spell_explanation(phrases.INTEGER_OR_STRING, link)
            case Scalar(name, format_):
                yield TypeWord(phrase=phrases.SCALAR_TYPES[name], link=link)
                yield text(f" ({format_})" if format_ else "")
            case Array() | Map():
                yield from self._spell_collection(type_, link, is_rest=is_rest, is_brief=is_brief)
            case OneOf(options):
                for number, option in enumerate(options):
                    yield text(" | " if number > 0 else "")
                    yield from self._iter_words(option, is_rest=is_rest, is_brief=is_brief)
            case _:
                yield TypeWord(phrase=phrases.OBJECT if isinstance(type_, Object) else phrases.ANY_JSON, link=link)

    def _spell_collection(self, type_: Array | Map, link: Link, *, is_rest: bool, is_brief: bool) -> _Words:
        if is_rest and type_ == _FREE_OBJECT:
            return (TypeWord(phrase=phrases.OBJECT, link=link),)

        inner = type_.items if isinstance(type_, Array) else type_.values
        words = tuple(self._iter_words(inner, is_rest=is_rest, is_brief=is_brief))
        if self._needs_brackets(type_, inner, is_rest=is_rest, is_brief=is_brief):
            words = (replace(link, text="("), *words, replace(link, text=")"))

        if isinstance(type_, Map) and not is_rest:
            return (replace(link, text="map[string]"), *words)
        word = TypeWord(phrase=phrases.MAP if isinstance(type_, Map) else phrases.ARRAY, link=link)
        # A translation can have text on either side of the item type, so the word appears before and after it.
        return (word, *words, replace(word, is_suffix=True))

    def _needs_brackets(self, collection: Array | Map, inner: Type, *, is_rest: bool, is_brief: bool) -> bool:
        """Return whether the type inside a list or map would be ambiguous without brackets."""
        if is_rest and isinstance(inner, IntOrString):
            return True  # `(integer or string) array`
        if isinstance(collection, Map):
            return isinstance(inner, Array | OneOf)  # `map of (string array)`
        if is_rest and isinstance(inner, Map) and inner != _FREE_OBJECT:
            return True  # `(map of string) array`
        return self._is_choice(inner, is_brief=is_brief)  # `(Cat | Dog) array`

    def _is_choice(self, type_: Type, *, is_brief: bool) -> bool:
        """Return whether the words of a type may be a list of alternatives."""
        if is_brief and isinstance(type_, Ref) and type_.name in self._rest_types:
            words = self._spell_brief_name(type_.name, _NO_LINK)
            return any(isinstance(word, Link) and " | " in word.text for word in words)
        return isinstance(type_, OneOf)

    def _spell_full_name(self, name: str, link: Link) -> _Words:
        """Return a type's name, with its base type if it is a scalar. An unnamed scalar is shown as what it accepts."""
        base = self._base_types.get(name)
        alternative = self._scalar_alternatives.get(name)
        if alternative and alternative.enum:
            # `"low" | "medium" | "high" | …`
            values = [value.text for value in alternative.enum]
            if len(values) > _MAX_VALUES:
                values = [*values[:_MAX_VALUES], "…"]
            return (replace(link, text=" | ".join(values)),)
        if alternative and base:
            return _relink(self._iter_words(base, is_rest=True), link)
        explanation = phrases.SCALAR_TYPES[base.type] if isinstance(base, Scalar) else _EXPLANATIONS.get(name)
        words = self._split_titles(name, link)
        return words + _spell_explanation(explanation, link) if explanation else words

    def _link_item(self, type_: Type) -> Link:
        """Return the link of a named type, which a list or map of it shares."""
        _, item = _unwrap(type_)
        return self._link(item.name) if isinstance(item, Ref) else _NO_LINK


def _is_empty_object(definition: Definition) -> bool:
    return (
        isinstance(definition.type, Object)
        and not definition.documented_fields
        and definition.name not in _EXPLANATIONS
    )


def _iter_inline_kind_types(api: Api) -> Iterator[str]:
    """Yield the full names of the types of kinds that are named after their path, such as `Lamp.spec.bulbs`."""
    for resource in api.resources:
        for definition in resource.definitions:
            if definition.heading and not definition.label:
                yield definition.name


def _unwrap(type_: Type) -> tuple[tuple[Shape, ...], Type]:
    """Return the lists and maps of a type, outermost first, and the type inside them."""
    shapes: list[Shape] = []
    while isinstance(type_, Array | Map):
        shapes.append("list" if isinstance(type_, Array) else "map")
        type_ = type_.items if isinstance(type_, Array) else type_.values
    return tuple(shapes), type_


def _relink(words: Iterable[Link | TypeWord], link: Link) -> _Words:
    """Return the same words, all leading to the target of `link`."""
    return tuple(
        replace(word, link=link) if isinstance(word, TypeWord) else replace(link, text=word.text) for word in words
    )


def _title_word(title: str, link: Link) -> TypeWord:
    return TypeWord(phrase=phrases.AUTHORS_TITLE.filled(authors_title=title), link=link)


def _spell_explanation(phrase: Phrase, link: Link) -> _Words:
    """Return an explanation in brackets, as in `IntOrString (integer or string)`."""
    return replace(link, text=" ("), TypeWord(phrase=phrase, link=link), replace(link, text=")")
