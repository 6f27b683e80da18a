"""Prepare a value as the server does before validation: prune unknown fields, drop nulls and apply defaults."""

from typing import Any

from msgspec import UNSET

from apiglot.kubernetes.schema import RESOURCE_FIELDS, Path, Schema
from apiglot.model.types import Array, Object


class Normalizer:
    """Normalizes one value.

    Attributes:
        pruned: The path of each unknown field that was removed, with the schema of the object that held it.
    """

    def __init__(self, *, custom_resource: bool) -> None:
        """In a custom resource, an object without listed fields is emptied. Elsewhere it is free-form."""
        self._custom_resource = custom_resource
        self._expanding: set[int] = set()
        """The `id` of each field or type whose default is being normalized, to end recursion."""
        self.pruned: dict[Path, Schema] = {}

    def normalize(self, schema: Schema, value: Any, path: Path = (), *, keep_unknown: bool = False) -> Any:
        """Return the value as the server would store it. The argument is not modified."""
        if value is None:
            default = UNSET if schema.nullable else self._default(schema, path)
            return None if default is UNSET else default
        if isinstance(value, dict):
            return self._object(schema, value, path, keep_unknown=keep_unknown or self._is_open(schema))
        if isinstance(value, list) and isinstance(schema.type, Array) and schema.items:
            keep = keep_unknown or schema.keeps_unknown_fields
            return [self.normalize(schema.items, item, (*path, i), keep_unknown=keep) for i, item in enumerate(value)]
        return value

    def _is_open(self, schema: Schema) -> bool:
        """Return whether an object keeps the fields that its schema does not list."""
        if schema.keeps_unknown_fields:
            return True
        if schema.fields:
            return False
        if schema.built_in:
            return True
        # A bare `type: object` loses all its content in a custom resource.
        is_emptied = self._custom_resource and isinstance(schema.type, Object)
        return not is_emptied

    def _object(self, schema: Schema, value: dict[str, Any], path: Path, *, keep_unknown: bool) -> dict[str, Any]:
        result = {}
        for key, item in value.items():
            if child := schema.child(key):
                is_dropped_null = item is None and not child.nullable and child.default() is UNSET
                if not is_dropped_null:
                    result[key] = self.normalize(child, item, (*path, key))
            elif keep_unknown or (schema.embedded and key in RESOURCE_FIELDS):
                result[key] = item
            else:
                self.pruned[*path, key] = schema
        for name, field in schema.fields.items():
            if field.default is UNSET or name in result:
                continue
            if child := schema.child(name):
                default = self._default(child, (*path, name))
                # A stated default does not apply if it is null, a Go zero value, or already being expanded.
                if default is not UNSET:
                    result[name] = default
        return result

    def _default(self, schema: Schema, path: Path) -> Any:
        """Return a default with the defaults inside it applied. That of a recursive type is expanded only once."""
        default = schema.default()
        outermost_keywords = schema.layers[0]  # The other layers are the types that it refers to.
        identity = id(outermost_keywords)
        if default is UNSET or identity in self._expanding:
            return UNSET
        self._expanding.add(identity)
        # `keep_unknown` keeps the default's own keys out of `pruned`, which is reported against the manifest.
        result = self.normalize(schema, default, path, keep_unknown=True)
        self._expanding.remove(identity)
        return result
