"""Report a field of a hand-written subtype whose type contradicts that of the inherited field.

A value must satisfy both declarations. If `Record.serial` has become an integer, but the copy in `Kiln` is still a
string, no Kiln is valid. A refinement, such as a named type in place of `any`, is no contradiction.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from apiglot.commands.checking.written_files import WrittenFile
from apiglot.i18n.checks.finding import Finding
from apiglot.model.api import Definition, Field
from apiglot.model.inheritance import list_ancestors
from apiglot.model.types import Array, IntOrString, Map, Object, OneOf, Ref, Scalar, Type

_NUMBERS = {"integer", "number"}
_MAX_DEPTH = 4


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
