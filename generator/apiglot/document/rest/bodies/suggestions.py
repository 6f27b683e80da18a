"""Choose the optional fields of a request for which the schema requires none and has no examples."""

from msgspec import UNSET

from apiglot.document.rest.bodies.shapes import Shape
from apiglot.model.api import Field

MAX_SUGGESTED_FIELDS = 5
_NAMES = ("name", "title")


def suggest_body_fields(fields: list[Field]) -> list[Field]:
    """Return a few fields of a whole body: its name or title, and those that its author put first.

    An alphabetical order says nothing about importance, so a long sorted list gives only its name or title.
    """
    names = _find_names(fields)
    if names and len(fields) > MAX_SUGGESTED_FIELDS and _is_alphabetical(fields):
        return names
    others = [field for field in fields if field.name.lower() not in _NAMES]
    return [*names, *others][:MAX_SUGGESTED_FIELDS]


def suggest_inner_field(fields: list[Field]) -> list[Field]:
    """Return one field of a nested object: its name or title, unless its first field has a default."""
    if fields and fields[0].default is not UNSET:
        return fields[:1]
    return (_find_names(fields) or fields)[:1]


def find_tags(shape: Shape, fields: list[Field]) -> list[Field]:
    """Return the constants that name an alternative, as in `{"type": "remind"}`."""
    if not shape.options:
        return []
    return [field for field in fields if len(field.enum) == 1 and isinstance(field.enum[0].value, str)]


def _find_names(fields: list[Field]) -> list[Field]:
    return [field for field in fields if field.name.lower() in _NAMES]


def _is_alphabetical(fields: list[Field]) -> bool:
    names = [field.name for field in fields]
    return names in (sorted(names), sorted(names, key=str.lower))
