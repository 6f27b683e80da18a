"""The skeleton of a manifest: its fields and their types, without values."""

from collections.abc import Callable, Iterable, Iterator, Mapping

from apiglot.kubernetes.schema import RESOURCE_FIELDS
from apiglot.model.api import Definition, Field, Resource
from apiglot.model.storage.yaml_writer import format_scalar
from apiglot.model.types import Array, Ref, Type, iter_references

_MAX_LINES = 300


def build_skeleton(resource: Resource, definitions: Mapping[str, Definition], type_name: Callable[[Type], str]) -> str:
    """Return the fields of a kind's spec, or of a kind without one, as YAML with each type in a comment.

    It is two levels deep, or one if that would be too long. `type_name` gives the displayed name of a type.
    """

    def rows(fields: Iterable[Field], levels: int, pad: str) -> Iterator[str]:
        for field in fields:
            inner = definitions.get(next(iter_references(field.type), ""))
            yield f"{pad}{format_scalar(field.name)}:  # {type_name(field.type)}"
            if not levels:
                continue
            if inner and isinstance(field.type, Ref):
                yield from rows(inner.fields, levels - 1, f"{pad}  ")
            elif inner and inner.fields and isinstance(field.type, Array):
                first, *rest = rows(inner.fields, levels - 1, f"{pad}    ")
                yield from (f"{pad}  - {first.lstrip()}", *rest)

    root_fields = resource.definitions[0].fields
    spec = [field for field in root_fields if field.name == "spec"]
    shown = spec or [field for field in root_fields if field.name not in (*RESOURCE_FIELDS, "status")]
    levels = 2 if spec else 1  # The line `spec:` does not count as a level.
    lines = list(rows(shown, levels, ""))
    if len(lines) > _MAX_LINES:
        lines = list(rows(shown, levels - 1, ""))
    return "\n".join(lines)
