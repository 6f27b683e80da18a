"""Report a field of a hand-written subtype that contradicts the inherited field.

A value must satisfy both declarations. If `Record.serial` has become an integer, but the copy in `Kiln` is still a
string, no Kiln is valid. A refinement, such as a named type in place of `any`, is no contradiction.
A subtype cannot widen a field either: `maximum: 100` has no effect if the parent has `maximum: 10`.
"""

from collections.abc import Iterator, Mapping
from functools import reduce

from msgspec.structs import replace

from apiglot.commands.checking.model.written_files import WrittenFile
from apiglot.diagnostics.finding import Finding
from apiglot.model.api import Definition, Field
from apiglot.model.inheritance import LIMITS, list_ancestors
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.types import Array, IntOrString, Map, Object, OneOf, Ref, Scalar, Type
from apiglot.model.views.idioms import move_enum_to_items
from apiglot.schema.refinements import Refiner

_NUMBERS = {"integer", "number"}
_MAX_DEPTH = 4
_INHERITED_FLAGS = ("required", "read_only", "deprecated", "unique_items")
"""A subtype cannot turn these off."""


def check_inherited_types(file: WrittenFile, definitions: Mapping[str, Definition]) -> Iterator[Finding]:
    """Report each field that no value can satisfy together with the field of an ancestor, at its line."""
    for child in getattr(file.content, "definitions", ()):
        inherited: dict[str, list[tuple[Definition, Field]]] = {}
        for ancestor in list_ancestors(child, definitions):
            for field in ancestor.fields:
                inherited.setdefault(field.name, []).append((ancestor, field))
        for field in child.fields:
            for ancestor, original in inherited.get(field.name, ()):
                if not _can_overlap(field.type, original.type, definitions):
                    message = (
                        f"{child.short_name}.{field.name} has the type {field.type}, but inherits {original.type} from "
                        f"{ancestor.short_name}; delete this copy of the field, or correct its type"
                    )
                    yield file.report("model-invalid", ("definitions", child.name, "fields", field.name), message)
                    break


def check_overruled_keys(file: WrittenFile, definitions: Mapping[str, Definition]) -> Iterator[Finding]:
    """Report each key of a refined field that allows more than the inherited field, at its line."""
    refiner = Refiner(definitions)
    for child in getattr(file.content, "definitions", ()):
        ancestors = _list_refined_ancestors(child, definitions)
        for field in child.fields if ancestors else ():
            originals = {}
            for ancestor in reversed(ancestors):
                if original := next((other for other in ancestor.fields if other.name == field.name), None):
                    originals[ancestor.short_name] = move_enum_to_items(original.type, original)
            if not originals:
                continue
            inherited = reduce(refiner.refine, originals.values())
            if not _can_overlap(field.type, inherited.type, definitions):
                continue  # `check_inherited_types` reports it.
            path = ("definitions", child.name, "fields", field.name)
            declared = move_enum_to_items(field.type, field)
            for key_path, problem in _iter_overruled(file, path, refiner, inherited, declared):
                advice = f"a subtype can only narrow a field, so correct it here or in {' or '.join(originals)}"
                yield file.report("model-invalid", key_path, f"{child.short_name}.{field.name}: {problem}; {advice}")


def _list_refined_ancestors(child: Definition, definitions: Mapping[str, Definition]) -> list[Definition]:
    """Return the ancestors whose fields a type refines. If it lists all inherited ones, those of `bases` are copies."""
    if not isinstance(child.type, Ref):
        return []
    ancestors = list_ancestors(child, definitions)
    inherited = {field.name for ancestor in ancestors for field in ancestor.fields}
    lists_all = inherited <= {field.name for field in child.fields}
    return list_ancestors(replace(child, bases=()), definitions) if lists_all else ancestors


def _iter_overruled(
    file: WrittenFile, path: EntryPath, refiner: Refiner, inherited: Field, declared: Field
) -> Iterator[tuple[EntryPath, str]]:
    """Yield the path of each written key that the inherited field overrules, with the problem."""
    refined = refiner.refine(inherited, declared)
    for key, inherited_text in _iter_wider_limits(inherited, declared, refined):
        yield (*path, key), f"`{key}: {getattr(declared, key)}` is overruled by the inherited {inherited_text}"
    for key in _INHERITED_FLAGS:
        if getattr(inherited, key) and not getattr(declared, key) and file.states((*path, key)):
            yield (*path, key), f"`{key}: false` is overruled by the inherited `{key}: true`"
    if declared.nullable and not refined.nullable:
        yield (*path, "nullable"), "`nullable: true` is overruled, because the inherited field refuses null"
    match declared.type, refined.type:
        case Scalar("number"), Scalar("integer"):
            yield (*path, "type"), f"`type: {declared.type}` is overruled by the inherited `type: {refined.type}`"
    if refused := refiner.list_refused_members(inherited, declared):
        outcome = ", so no value is valid" if len(refused) == len(declared.enum) else ""
        yield (*path, "enum"), f"the inherited field refuses {', '.join(map(str, refused))}{outcome}"
    if refiner.refuses_default(inherited, declared):
        yield (*path, "default"), f"the inherited field refuses the default {declared.default}"
    if inherited.items and declared.items:
        # The `enum` of the items can stand on the list itself.
        item_path = (*path, "items") if file.states((*path, "items")) else path
        yield from _iter_overruled(file, item_path, refiner, *map(refiner.describe_item, (inherited, declared)))


def _iter_wider_limits(inherited: Field, declared: Field, refined: Field) -> Iterator[tuple[str, str]]:
    """Yield the key of each written limit that the parent overrules, with the effective limit."""
    for key in LIMITS:
        written, effective = getattr(declared, key), getattr(refined, key)
        # `multiple_of: 3` below 2 narrows the field, to the multiples of 6.
        if written is None or (key == "multiple_of" and effective != inherited.multiple_of):
            continue
        flag = f"exclusive_{key}"
        if written != effective:
            yield key, f"`{key}: {effective}`"
        elif getattr(declared, flag, False) != getattr(refined, flag, False):
            yield key, f"`{flag}: true`"


def _can_overlap(first: Type, second: Type, definitions: Mapping[str, Definition], depth: int = 0) -> bool:
    """Return whether a value may have both types. Keywords and the fields of objects are not compared."""
    # A named list can contain itself.
    if first == second or depth > _MAX_DEPTH:
        return True
    for one in _list_plain_types(first, definitions):
        for other in _list_plain_types(second, definitions):
            match one, other:
                case Scalar(name), Scalar(other_name):
                    overlaps = name == other_name or {name, other_name} == _NUMBERS
                case (Array(inner), Array(other_inner)) | (Map(inner), Map(other_inner)):
                    overlaps = _can_overlap(inner, other_inner, definitions, depth + 1)
                case Object() | Map(), Object() | Map():
                    overlaps = True
                case Scalar() | Array() | Map() | Object(), Scalar() | Array() | Map() | Object():
                    overlaps = False
                case _:  # `any`, or a type that is not defined.
                    overlaps = True
            if overlaps:
                return True
    return False


def _list_plain_types(type_: Type, definitions: Mapping[str, Definition]) -> list[Type]:
    """Return the types behind references and alternatives. A reference remains if it is undefined or circular."""
    plain: list[Type] = []
    seen = set()
    pending = [type_]
    for current in pending:  # The list grows during the loop.
        match current:
            case Ref(name) if name in definitions and name not in seen:
                seen.add(name)
                pending.append(definitions[name].type)
            case OneOf(options):
                pending += options
            case IntOrString():
                plain += (Scalar("integer"), Scalar("string"))
            case _:
                plain.append(current)
    return plain
