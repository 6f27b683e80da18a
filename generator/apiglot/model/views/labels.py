"""Give readable labels to the inline alternatives of `oneOf` and `anyOf`.

The import names an alternative by its position or its title, as in `Payment.option2`. That name identifies it in
anchors, overlays and catalogs. Readers see what sets it apart instead: `Payment (card)`.
"""

import re
from collections import Counter
from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from apiglot.model.api import Definition
from apiglot.model.types import Array, IntOrString, Map, OneOf, Ref, Scalar, Type, iter_references

_NUMBERED = re.compile(r"option\d+_*")
"""The name of an alternative that the import only numbered: `option2`."""
_SHORT_TITLE = re.compile(r"[\w-]+(?: [\w-]+){0,3}")
"""A title of up to four words: `Gift card`."""
_MAX_LISTED = 3


def label_alternatives(definitions: tuple[Definition, ...]) -> tuple[Definition, ...]:
    """Return the types of one page, with a `label` on each alternative and on each type that is nested in one."""
    named_type, *other_types = definitions
    inline = {definition.name: definition for definition in other_types if definition.heading}
    types: list[Type] = []
    for owner in definitions:
        types.append(owner.type)
        types += (field.type for field in owner.documented_fields)

    qualifiers: dict[str, str] = {}
    for type_ in types:
        for choice in _iter_choices(type_):
            names = [option.name for option in choice.options if isinstance(option, Ref)]
            inline_options = [inline[name] for name in names if name in inline]
            qualifiers |= _choose_qualifiers(inline_options, inline)
    labelled = [_apply_label(definition, qualifiers) for definition in other_types]
    return (named_type, *labelled)


def _iter_choices(type_: Type) -> Iterator[OneOf]:
    match type_:
        case Array(inner) | Map(inner):
            yield from _iter_choices(inner)
        case OneOf(options):
            yield type_
            for option in options:
                yield from _iter_choices(option)


def _apply_label(definition: Definition, qualifiers: Mapping[str, str]) -> Definition:
    """Rewrite each segment of a heading that names an alternative: `Payment.option2.a` gives `Payment (card).a`."""
    # Only an inline type has a heading: its path, such as `Payment.option2`.
    is_named_by_path = bool(definition.heading) and definition.name.endswith(definition.heading)
    if definition.label or not is_named_by_path:
        return definition
    first, *segments = definition.heading.split(".")
    package = definition.name.removesuffix(definition.heading)
    name = package + first
    label = first
    for segment in segments:
        name += f".{segment}"
        if name in qualifiers:
            label += f" ({qualifiers[name]})"
        elif not _NUMBERED.fullmatch(segment):  # The only alternative besides null needs no name.
            label += f".{segment}"
    return definition if label == definition.heading else replace(definition, label=label)


def _choose_qualifiers(options: list[Definition], inline: Mapping[str, Definition]) -> dict[str, str]:
    """Return the text in brackets for each alternative, by full name.

    That is its first unique candidate from `_describe`, or else its last candidate with a number.
    """
    candidates = {option.name: list(dict.fromkeys(_describe(option, options, inline))) for option in options}
    uses = Counter(text for texts in candidates.values() for text in texts)
    qualifiers = {}
    for number, (name, texts) in enumerate(candidates.items(), 1):
        unique_texts = [text for text in texts if uses[text] == 1]
        qualifiers[name] = unique_texts[0] if unique_texts else f"{texts[-1]} {number}"
    return qualifiers


def _describe(option: Definition, siblings: list[Definition], inline: Mapping[str, Definition]) -> Iterator[str]:
    """Yield the ways to tell an alternative apart, the most readable first."""
    title = _find_short_title(option)
    if option.fields:
        if title:
            yield title
        yield from _describe_fields(option, siblings)
        return
    if len(option.enum) == 1:
        yield option.enum[0].text
    yield _describe_type(option.type, inline)
    if title:
        yield title
    if option.enum:
        yield _join([value.text for value in option.enum])


def _find_short_title(option: Definition) -> str | None:
    if option.title:
        return option.title if _SHORT_TITLE.fullmatch(option.title) else None
    # The import names an alternative after its title. It then drops a title that equals the name, and moves one that
    # is a sentence into the description.
    name = option.heading.rpartition(".")[2]
    if _NUMBERED.fullmatch(name):
        return None
    was_sentence = name in re.sub(r"\W", "", option.description)
    return None if was_sentence else name


def _describe_fields(option: Definition, siblings: list[Definition]) -> Iterator[str]:
    # A field with a constant value acts as a discriminator: `by: card` gives "card".
    for field in option.fields:
        if len(field.enum) == 1:
            yield str(field.enum[0].value)

    # Otherwise name the fields that only this alternative has, preferably the required ones.
    shared_names: set[str] = set()
    for sibling in siblings:
        if sibling is not option:
            shared_names.update(field.name for field in sibling.fields)
    unique_fields = [field for field in option.fields if field.name not in shared_names]
    fields = unique_fields or option.fields
    required_fields = [field for field in fields if field.required]
    yield _join([field.name for field in required_fields or fields])


def _describe_type(type_: Type, inline: Mapping[str, Definition]) -> str:
    match type_:
        case Scalar(name, format_):
            return f"{format_} {name}".strip()
        case Array(inner):
            return f"{_describe_type(inner, inline)} array" if not isinstance(inner, OneOf) else "array"
        case Ref(name) if name not in inline:
            return name.rpartition(".")[2]
        case OneOf(options) if not any(name in inline for name in iter_references(type_)):
            return _join([_describe_type(option, inline) for option in options])
        case Map() | Ref() | OneOf():
            return "object"
    return "integer, string" if isinstance(type_, IntOrString) else str(type_)


def _join(words: list[str]) -> str:
    return ", ".join(words[:_MAX_LISTED]) + (", …" if len(words) > _MAX_LISTED else "")
