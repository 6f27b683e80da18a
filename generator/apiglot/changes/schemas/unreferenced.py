"""Report the loss of a subtype that nothing refers to, because only its name selects it.

If a request takes a `Pet`, whose discriminator has no mapping, deleting `Cat` changes neither the operation nor `Pet`.
Yet a request with `kind: Cat` is now refused.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.models import ModelPair
from apiglot.changes.schemas.discriminators import list_enum_values
from apiglot.changes.schemas.selection import map_selected_types
from apiglot.model.types import Json, Object


def compare_unreferenced_subtypes(models: ModelPair) -> Iterator[Change]:
    """Yield a `discriminator-value-removed` for each such subtype that requests can no longer have."""
    old, new = models.base.sent_types, models.revision.sent_types
    for name, parent in sorted(old.unreferenced.items()):
        is_abstract = bool(models.base.subtypes.list_descendants(name))  # Often it only holds its children's fields.
        if name in new.names or is_abstract:
            continue
        successor = _find_successor(parent, models)
        if not (successor and _loses_value(name, parent, successor, models)):
            continue
        # An extension such as `x-ms-discriminator-value` can keep the value of a type that was renamed.
        newcomers = set(models.revision.subtypes.list_descendants(successor)) - models.base.definitions.keys()
        location = replace(models.locate_definition(parent), direction="request")
        yield location.compare_optional(
            "discriminator-value", Json(name), None, adjustment="undecided" if newcomers else ""
        )


def _find_successor(parent: str, models: ModelPair) -> str | None:
    """Return the name of a parent in the revision, if requests still take it. Its other subtypes show a new name."""
    sent = models.revision.sent_types
    if parent in sent.stated:
        return parent
    subtypes = models.base.subtypes.list_descendants(parent)
    return next((sent.unreferenced[name] for name in subtypes if name in sent.unreferenced), None)


def _loses_value(value: str, parent: str, successor: str, models: ModelPair) -> bool:
    """Return whether a value selected a type and no longer does, although no enum or union shows that."""
    old, new = models.base.get_node(parent), models.revision.get_node(successor)
    if not (new.keywords.discriminator and isinstance(new.type, Object)):
        return False
    enum = list_enum_values(new, new.keywords.discriminator.field)
    is_allowed = not enum or value in enum
    return is_allowed and value in map_selected_types(old) and value not in map_selected_types(new)
