"""Spell the sentence and the types of a change for people. JSON and fingerprints keep the model's own spelling.

For example, the change from `oneOf(Card, Cash)` to `oneOf(Card, Cash, operations.pay.body.option3)` is shown as
"can now also be `object (iban)`". naming.py supplies the names of places.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from apiglot.changes.change import Change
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
_MEDIA_LISTS = re.compile(r"(?<!\S)(consumes|produces)\Z")
"""Matches the end of `POST /pets consumes`. These are Swagger's words, which no page shows."""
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
    if change.operations and change.rule.startswith("bound-"):
        return change.label.rpartition(" ")[0] or change.label  # The operands name the keyword: `query limit maximum`.
    if change.operations and change.rule.startswith("media-type-"):
        return _MEDIA_LISTS.sub(lambda match: "body" if match[0] == "consumes" else "response", change.label)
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
    sentence, lost, gained = _find_difference(old, new)
    base = _join(format_type(option, old_definitions, change) for option in lost)
    revision = _join(format_type(option, new_definitions, change) for option in gained)
    if base == revision:
        names = [name for option in (*lost, *gained) for name in iter_references(option)]
        found = [old_definitions.get(name) or new_definitions.get(name) for name in names]
        if all(definition and not _is_inline(definition) for definition in found):  # Only a package differs.
            base, revision = (_join(map(_unquote, options)) for options in (lost, gained))
        else:  # The name of an inline type is made up, and says nothing.
            is_renamed = change.variant == "same-shape"
            sentence = "The inline schema of {label} " + ("was renamed" if is_renamed else "was replaced")
    return replace(change, wording=replace(change.wording, sentence=sentence, base=base, revision=revision))


def _find_difference(old: Type | None, new: Type | None) -> tuple[str, list[Type], list[Type]]:
    """Return a sentence about some alternatives of two types and those alternatives, or "" and all alternatives."""
    subject, old_element, new_element = "{label}", old, new
    match old, new:
        case (Array(old_element), Array(new_element)) | (Map(old_element), Map(new_element)):
            subject = "An element of {label}"
    before, after = _list_options(old_element), _list_options(new_element)
    lost = [option for option in before if option not in after]
    gained = [option for option in after if option not in before]
    if len(lost) == len(before) or not (lost or gained):
        return "", _list_options(old), _list_options(new)
    if lost and gained:
        return subject + " can now be {revision} instead of {base}", lost, gained
    return subject + (" can now also be {revision}" if gained else " can no longer be {base}"), lost, gained


def _list_options(type_: Type | None) -> list[Type]:
    if isinstance(type_, OneOf):
        return list(type_.options)
    return [type_] if type_ else []


def _unquote(type_: Type) -> str:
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
    owners = (_OPERATIONS, f"{place.type}.") if place else (_OPERATIONS,)
    if not (name.startswith(owners) or _ALTERNATIVE.search(name)):
        return name
    return "object" if place and place.gvk else _INLINE


def _is_inline(definition: Definition) -> bool:
    return "." in definition.heading or definition.name.startswith(_OPERATIONS)


def _format_definition(definition: Definition, definitions: Definitions) -> str:
    if not _is_inline(definition):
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
