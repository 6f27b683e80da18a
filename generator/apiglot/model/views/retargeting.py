"""Point fields at other types, and remove the types that nothing uses any more."""

from collections.abc import Callable, Container, Iterator, Mapping

from msgspec.structs import replace

from apiglot.model.api import Api, CommonDefinition, Definition, Resource
from apiglot.model.types import Array, Map, OneOf, Ref, Type


def retarget_type(type_: Type, targets: Mapping[str, str]) -> Type:
    """Return a type in which each name in `targets` is replaced by its value."""
    match type_:
        case Ref(name) if name in targets:
            return Ref(targets[name])
        case Array(items):
            return Array(retarget_type(items, targets))
        case Map(values):
            return Map(retarget_type(values, targets))
        case OneOf(options):
            return OneOf(tuple(retarget_type(option, targets) for option in options))
    return type_


def retarget_definition(definition: Definition, targets: Mapping[str, str]) -> Definition:
    """Return a definition whose type and fields refer to the values of `targets` in place of its keys."""
    fields = []
    for field in definition.fields:
        type_ = retarget_type(field.type, targets)
        fields.append(field if type_ == field.type else replace(field, type=type_))
    return replace(definition, type=retarget_type(definition.type, targets), fields=tuple(fields))


def rewrite_definitions(api: Api, removed: Container[str], rewrite: Callable[[Definition], Definition]) -> Api:
    """Return a model without some definitions, and with `rewrite` applied to the others.

    A page goes with its first definition.
    """

    def rewrite_pages[PageT: (Resource, CommonDefinition)](pages: tuple[PageT, ...]) -> Iterator[PageT]:
        for page in pages:
            if page.definitions[0].name not in removed:
                kept = (definition for definition in page.definitions if definition.name not in removed)
                yield replace(page, definitions=tuple(map(rewrite, kept)))

    return replace(api, resources=tuple(rewrite_pages(api.resources)), common=tuple(rewrite_pages(api.common)))
