"""Find the inherited objects that an inline object of a subtype refines.

If Captain extends Sailor, and both declare the object `licence`, a value of `Captain.licence` also has the fields of
`Sailor.licence`. The model stores no link between the two. schema/refinements.py copies those fields for the pages.
"""

from collections.abc import Mapping

from apiglot.model.api import Definition
from apiglot.model.inheritance import is_subtype, list_ancestors
from apiglot.model.types import Array, Map, Object, OneOf, Ref, Type
from apiglot.model.views.idioms import is_null


def list_field_sources(definition: Definition, definitions: Mapping[str, Definition]) -> list[Definition]:
    """Return the types whose fields a type has too: its ancestors, and then the objects that it refines."""
    return list_ancestors(definition, definitions) + list_refined_objects(definition, definitions)


def collect_all_field_names(definition: Definition, definitions: Mapping[str, Definition]) -> set[str]:
    """Return the names of the fields that a type lists, inherits, or has from an object that it refines."""
    owners = (definition, *list_field_sources(definition, definitions))
    return {field.name for owner in owners for field in owner.documented_fields}


def list_refined_objects(inline: Definition, definitions: Mapping[str, Definition]) -> list[Definition]:
    """Return the objects that a type refines but does not extend, with their ancestors, the nearest first."""
    # A named type means the same wherever it is used, so one use cannot add to it.
    owner = _find_owner(inline.name, definitions) if inline.heading else None
    if not owner or not (parents := list_field_sources(owner, definitions)):
        return []
    refined: dict[str, Definition] = {}
    for field in owner.fields:
        wrappers, name = _unwrap(field.type, definitions)
        if name != inline.name:
            continue
        for parent in parents:
            inherited = (_unwrap(other.type, definitions) for other in parent.fields if other.name == field.name)
            for other_wrappers, other_name in inherited:
                if other_wrappers == wrappers and (target := definitions.get(other_name)):
                    refined |= {source.name: source for source in (target, *list_ancestors(target, definitions))}
    extended = {source.name for source in (inline, *list_ancestors(inline, definitions))}
    return [source for source in refined.values() if source.name not in extended]


def _find_owner(name: str, definitions: Mapping[str, Definition]) -> Definition | None:
    """Return the object in which an inline type was written. Its name is a prefix of that type's."""
    while name := name.rpartition(".")[0]:
        if name in definitions and definitions[name].fields:
            return definitions[name]
    return None


def _unwrap(type_: Type, definitions: Mapping[str, Definition], seen: tuple[str, ...] = ()) -> tuple[list[type], str]:
    """Return the lists and maps around an object, and its name. That is "" unless the type has exactly one object."""
    match type_:
        case Array(inner) | Map(inner):
            wrappers, name = _unwrap(inner, definitions, seen)
            return [type(type_), *wrappers], name
        case Ref(name) if name in definitions and name not in seen:
            definition = definitions[name]
            if definition.documented_fields or definition.type == Object() or is_subtype(definition):
                return [], name
            return _unwrap(definition.type, definitions, (*seen, name))
        case OneOf(options):
            # Fields are withheld before idioms.py resolves "an object or null", and copied after it.
            others = [option for option in options if not _stands_for_null(option, definitions)]
            if len(others) == 1:
                return _unwrap(others[0], definitions, seen)
    return [], ""


def _stands_for_null(option: Type, definitions: Mapping[str, Definition]) -> bool:
    return isinstance(option, Ref) and option.name in definitions and is_null(definitions[option.name])
