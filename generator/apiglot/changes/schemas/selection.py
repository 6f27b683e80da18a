"""Find the subtypes that a value can have, and the discriminator's value for each, whichever way they are written.

FastAPI      a `oneOf` with a discriminator
springdoc    a `oneOf` whose members inherit the discriminator from their parent
NSwag        a reference to the parent, which has the discriminator. Without a mapping, nothing refers to the subtypes.
"""

from apiglot.changes.schemas.discriminators import find_selector, list_enum_values, map_members
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.model.subtypes import Subtypes
from apiglot.model.types import Object, OneOf, Ref


def map_selected_types(node: SchemaNode) -> dict[str, str]:
    """Return the name of the type that each value selects. A value that the type itself refuses is left out.

    If Pet maps `cat` to Cat, `dog` to Dog and `hen` to Hen, then `oneOf: [Cat, Dog]` gives
    `{"cat": "Cat", "dog": "Dog"}`: Hen is only their sibling. If Pet also maps `kitten` to Cat, but Cat has
    `kind: {enum: [cat]}`, the result is the same, because no valid object has `kind: kitten`.
    """
    discriminator = find_selector(node)
    if not discriminator:
        return {}
    subtypes = Subtypes(node.definitions)
    targets = {name: name for name in list_unmapped_subtypes(node, subtypes)} | map_members(node, discriminator)
    if isinstance(node.type, OneOf):
        stated = {option.name for option in node.type.options if isinstance(option, Ref)}
    else:
        stated = set(node.names[:1])
    # The mapping of a parent also has the siblings of the types that are stated here.
    possible = stated.union(*map(subtypes.list_descendants, stated))
    is_inherited = not (isinstance(node.type, OneOf) and node.keywords.discriminator)

    selected = {}
    for value, name in targets.items():
        enum = list_enum_values(SchemaNode(Ref(name), None, node.definitions), discriminator.field)
        is_sibling = is_inherited and name not in possible
        is_refused = bool(enum) and value not in enum
        if not (is_sibling or is_refused):
            selected[value] = name
    return selected


def list_unmapped_subtypes(parent: SchemaNode, subtypes: Subtypes) -> list[str]:
    """Return the types that can take the place of an object with a discriminator, although no mapping lists them."""
    discriminator = parent.keywords.discriminator
    if not (discriminator and parent.names and isinstance(parent.type, Object)):
        return []
    mapping = dict(discriminator.mapping)
    enum = list_enum_values(parent, discriminator.field)
    if enum and mapping.keys() >= set(enum):
        return []  # No value is left for another subtype.
    return [name for name in subtypes.list_descendants(parent.names[0]) if name not in mapping.values()]
