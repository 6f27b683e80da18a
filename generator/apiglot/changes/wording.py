"""Spell the sentence and the types of a change for people. JSON and fingerprints keep the model's own spelling.

For example, the change from `oneOf(Card, Cash)` to `oneOf(Card, Cash, operations.pay.body.option3)` is shown as
"can now also be `object (iban)`". naming.py supplies the names of places.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.labels import parse_label
from apiglot.model.api import Definition
from apiglot.model.types import Array, Map, OneOf, Ref, Type, iter_references, parse_type
from apiglot.output import format_list

Definitions = Mapping[str, Definition]

TYPE_RULES = frozenset(
    {
        "type-changed",
        "field-added",
        "field-removed",
        "parameter-added",
        "parameter-removed",
        "body-added",
        "body-removed",
    }
)
"""The rules whose `base` and `revision` are type expressions."""
_OPERATIONS = "operations."
_ALTERNATIVE = re.compile(r"\.option(\d+)(?=\.|\[|\s|\Z)")
"""Matches `.option2` in `Payment.option2.iban`: the importer's name for an alternative without a title."""
_QUALIFIER = re.compile(r" \([^()]*\)\Z")
"""Matches ` (card)` in `Payment (card)`, the label of an inline alternative."""
_MEDIA_LISTS = {"consumes": "body", "produces": "response"}
"""The keys are Swagger's words, which no page shows."""
_INLINE = "inline schema"
_MAX_LISTED_VALUES = 3


def format_name(name: str, field: str = "") -> str:
    """Return a type's name or a path without the parts that the importer made up. A final `field` is left alone."""
    if field and f".{field}" in name:
        owner, dotted_field, rest = name.rpartition(f".{field}")
        return format_name(owner) + dotted_field + rest
    return _ALTERNATIVE.sub(r" (alternative \1)", name.removeprefix(_OPERATIONS))


def format_label(change: Change) -> str:
    """Return the short name of a change's place."""
    if change.wording.label:
        return change.wording.label
    if change.operations and change.rule.startswith(("bound-", "media-type-")):
        label = parse_label(change.label, change.rule)  # The operands name the keyword of a bound.
        return f"{label.request} {_MEDIA_LISTS.get(label.part, label.part)}".strip()
    return change.label if change.gvk else format_name(change.label, change.field)


def complete_wording(change: Change) -> Change:
    """Return a change whose types are spelled, even if the definitions that they refer to are not at hand."""
    is_spelled = change.wording.base or change.wording.revision
    return change if is_spelled else reword_types(change, {}, {})


def format_placeholders(change: Change) -> dict[str, str]:
    """Return the values for the placeholders of a change's sentence."""
    wording = complete_wording(change).wording
    return {
        "label": format_label(change),
        "type": wording.type or (change.type if change.gvk else format_name(change.type)),
        "base": wording.base or change.base,
        "revision": wording.revision or change.revision,
    }


def reword_types(change: Change, old_definitions: Definitions, new_definitions: Definitions) -> Change:
    """Spell the operands of a change that are types. Of two unions, only the alternatives that differ are named."""
    # From `anyOf` to `oneOf`, the operands are the same, and the change has its own sentence.
    if change.rule not in TYPE_RULES or (change.wording.sentence and change.base == change.revision):
        return change
    try:
        old, new = (parse_type(text) if text else None for text in (change.base, change.revision))
    except ValueError:
        return change
    difference = find_difference(old, new)
    lost, gained, sentence = difference.lost, difference.gained, difference.sentence
    if difference.is_in_items:
        sentence = f"An element of {sentence}"
    base = _join(format_type(option, old_definitions, change) for option in lost)
    revision = _join(format_type(option, new_definitions, change) for option in gained)
    if base == revision:
        names = [name for option in (*lost, *gained) for name in iter_references(option)]
        found = [old_definitions.get(name) or new_definitions.get(name) for name in names]
        if all(definition and not is_inline(definition) for definition in found):  # Only a package differs.
            base, revision = (_join(map(unquote_type, options)) for options in (lost, gained))
        else:  # The name of an inline type is made up, and says nothing.
            is_renamed = change.variant == "same-shape"
            sentence = "The inline schema of {label} " + ("was renamed" if is_renamed else "was replaced")
    return replace(change, wording=replace(change.wording, sentence=sentence, base=base, revision=revision))


class TypeDifference(NamedTuple):
    """The alternatives in which two types differ. Reports and *What changed* both word a change by it."""

    lost: list[Type]
    gained: list[Type]
    is_partial: bool = False
    """Other alternatives stay. Otherwise, `lost` and `gained` are the whole types."""
    is_in_items: bool = False
    """The alternatives are those of the items of a list or map."""

    @property
    def sentence(self) -> str:
        """The sentence about these alternatives, or "" if the rule's applies."""
        if not self.is_partial:
            return ""
        if self.lost and self.gained:
            return "{label} can now be {revision} instead of {base}"
        # These two are translated, because the rules about a choice between fields have them too.
        return "{label} can now also be {revision}" if self.gained else "{label} can no longer be {base}"


def find_difference(old: Type | None, new: Type | None) -> TypeDifference:
    """Return the alternatives that only one of two types has, or all of them if the types share none."""
    is_in_items, old_element, new_element = False, old, new
    match old, new:
        case (Array(old_element), Array(new_element)) | (Map(old_element), Map(new_element)):
            is_in_items = True
    before, after = _list_options(old_element), _list_options(new_element)
    lost = [option for option in before if option not in after]
    gained = [option for option in after if option not in before]
    if len(lost) == len(before) or not (lost or gained):
        return TypeDifference(_list_options(old), _list_options(new))
    return TypeDifference(lost, gained, is_partial=True, is_in_items=is_in_items)


def _list_options(type_: Type | None) -> list[Type]:
    if isinstance(type_, OneOf):
        return list(type_.options)
    return [type_] if type_ else []


def unquote_type(type_: Type) -> str:
    """Return a type with the full names of its parts."""
    return re.sub(r'ref\("(.*?)"\)', r"\1", str(type_))  # `[]ref("Usage")`


def format_type(type_: Type, definitions: Definitions, place: Change | None = None) -> str:
    """Spell a type. A named one has the name of its page, and an inline one is described: `[]string`, `"all"`.

    `place` helps to recognize an inline type that `definitions` lacks.
    """
    match type_:
        case Ref(name) if name in definitions:
            return _format_definition(definitions[name], definitions)
        case Ref(name):
            return _format_unknown_definition(name, place)
        case Array(inner):
            return f"[]{format_type(inner, definitions, place)}"
        case Map(inner):
            return f"map[string]{format_type(inner, definitions, place)}"
        case OneOf(options):
            return f"({_join(format_type(option, definitions, place) for option in options)})"
    return str(type_)


def _format_unknown_definition(name: str, place: Change | None) -> str:
    if not is_inline_name(name, place.type if place else ""):
        return name
    return "object" if place and place.gvk else _INLINE


def is_inline_name(name: str, *owners: str) -> bool:
    """Return whether the importer made up the name of a type that is not at hand. `owners` are types that used it."""
    prefixes = (_OPERATIONS, *(f"{owner}." for owner in owners if owner))
    return name.startswith(prefixes) or is_in_alternative(name)


def is_in_alternative(name: str) -> bool:
    """Return whether a name is that of an inline alternative or of a type inside one: `Payment.option2.bank`."""
    return bool(_ALTERNATIVE.search(name))


def is_alternative(name: str) -> bool:
    """Return whether a name is that of an inline alternative, such as `Payment.option2`."""
    _, dot, last_part = name.rpartition(".")
    return bool(_ALTERNATIVE.fullmatch(dot + last_part))


def is_inline(definition: Definition) -> bool:
    """Return whether the importer made up the name of a type."""
    return "." in definition.heading or definition.name.startswith(_OPERATIONS)


def _format_definition(definition: Definition, definitions: Definitions) -> str:
    if not is_inline(definition):
        return definition.name if definition.shows_dotted_name else definition.short_name
    if definition.enum:
        return format_list([value.text for value in definition.enum], _MAX_LISTED_VALUES)
    if definition.fields:
        qualifier = _QUALIFIER.search(definition.label)
        return "object" + (qualifier[0] if qualifier else "")
    # A list can be its own item, so the rest is spelled without this definition.
    others = {name: other for name, other in definitions.items() if other is not definition}
    return _join(format_type(option, others) for option in _list_options(definition.type))


def _join(alternatives: Iterable[str]) -> str:
    """Return a text such as `Card or 2 inline schemas`."""
    names = []
    for name, count in Counter(alternatives).items():
        names.append(f"{count} {name}s" if name == _INLINE and count > 1 else name)
    return " or ".join(names)
