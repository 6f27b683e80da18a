"""Paths from a kind to one of its fields: `lights.example.org/v1/Lamp.spec.tls`."""

import re

from apiglot.model.api import Api, Definition, Field
from apiglot.model.types import GroupVersionKind, iter_references, version_priority
from apiglot.record import Record

_PATH = re.compile(r"(?:(?P<group>[a-z0-9.-]+)/)?(?P<version>[a-z0-9-]+)/(?P<kind>[A-Za-z][\w-]*)(?P<fields>(?:\..+)?)")
"""Matches `apps/v1/Deployment.spec.replicas`, and `v1/Pod` in the core group."""
_DOT = re.compile(r"(?<!\\)\.")
"""A dot that no backslash escapes."""


class FieldPath(Record, frozen=True, kw_only=True):
    """A kind, and the names of the fields below it. Lists and maps add no step."""

    kind: GroupVersionKind
    fields: tuple[str, ...] = ()

    def __str__(self) -> str:
        steps = (name.replace(".", "\\.") for name in self.fields)
        return ".".join((f"{self.kind.api_version}/{self.kind.kind}", *steps))

    def child(self, name: str) -> FieldPath:
        """Return the path of one of its fields."""
        return FieldPath(kind=self.kind, fields=(*self.fields, name))


def parse_field_path(text: str) -> FieldPath | None:
    """Return a path, or None if the text is not one. A backslash escapes a dot in the name of a field."""
    match = _PATH.fullmatch(text)
    if match is None:
        return None
    kind = GroupVersionKind(group=match["group"] or "", version=match["version"], kind=match["kind"])
    _, *escaped_names = _DOT.split(match["fields"])
    return FieldPath(kind=kind, fields=tuple(name.replace("\\.", ".") for name in escaped_names))


class PathTarget(Record, frozen=True, kw_only=True):
    """What a path leads to."""

    owner: Definition
    """The type that has the field, or the kind itself."""
    field: Field | None
    target: Definition | None
    """The type of the value, or of each item. None for a scalar."""


class FieldPathResolver:
    """Looks up paths in one model."""

    def __init__(self, api: Api) -> None:
        self._definitions = {definition.name: definition for definition in api.definitions()}
        self._kinds: dict[GroupVersionKind, Definition] = {}
        for page in api.resources:
            for definition in page.definitions:
                for kind in definition.kinds:
                    self._kinds[kind] = definition
        self._kinds |= {page.gvk: page.definitions[0] for page in api.resources}
        ascending = sorted(self._kinds, key=lambda kind: version_priority(kind.version))
        self._preferred = {(kind.group, kind.kind): kind for kind in ascending}

    def find_kind(self, kind: GroupVersionKind) -> GroupVersionKind | None:
        """Return a kind if the model has that version, or else its preferred version."""
        return kind if kind in self._kinds else self._preferred.get((kind.group, kind.kind))

    def resolve(self, path: FieldPath) -> PathTarget | None:
        """Return the place of a path, or None if the model lacks it."""
        root = self._kinds.get(path.kind)
        if root is None:
            return None
        place = PathTarget(owner=root, field=None, target=root)
        for name in path.fields:
            owner = place.target
            if owner is None:
                return None
            field = next((field for field in owner.fields if field.name == name), None)
            if field is None:
                return None
            type_name = next(iter_references(field.type), "")
            place = PathTarget(owner=owner, field=field, target=self._definitions.get(type_name))
        return place
