"""Choose the fields that identify the target of a reference in a sample request.

Many documents use one schema for a resource and for a reference to it, so the ID that a client must send is read-only.
"""

import re
from collections.abc import Collection, Iterable

from apiglot.document.rest.bodies.shapes import Shape

_IDENTIFIER = re.compile(
    r"(?i:(?:.*[_@-])?(?:id|gid|uid|uuid|guid))"  # `id`, `@id`, `OWNER_ID`
    r"|.*[a-z](?:Id|ID|Uuid|UUID)"  # `userId`
)
"""A name whose last word is an ID, unlike `valid`."""
_WEAK_IDENTIFIERS = ("key", "slug", "code", "name", "href", "self", "url", "uri")
"""The fields that can identify an object without an ID, the best first."""
_TYPE_TAGS = frozenset({"type", "kind", "object", "@type", "resource_type"})


def says_nothing(shape: Shape, names: Iterable[str]) -> bool:
    """Return whether some fields of an object tell at most its type, as in `{"type": "user"}`."""
    return all(_is_type_tag(shape, name) for name in names)


def choose_naming_fields(shape: Shape, names: Collection[str]) -> list[str]:
    """Return the fields among `names` by which a reference names its target: the required ones, or else an ID."""
    required = [name for name in names if name in shape.required]
    if not says_nothing(shape, required):
        return required
    identifiers = sorted(filter(_IDENTIFIER.fullmatch, names), key=len)  # `id` before `owner_id`.
    identifiers += [name for name in _WEAK_IDENTIFIERS if name in names]
    return [*required, identifiers[0]] if identifiers else []


def is_identifier(name: str) -> bool:
    """Return whether a field's name is that of an ID, such as `owner_id`, or of a part of the object's URL."""
    return name == "slug" or bool(_IDENTIFIER.fullmatch(name))


def _is_type_tag(shape: Shape, name: str) -> bool:
    is_constant = name in shape.fields and len(shape.fields[name].enum) == 1
    return is_constant or name in shape.selectors or name in _TYPE_TAGS
