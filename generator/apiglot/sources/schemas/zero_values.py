"""Tell Go zero values from real defaults in OpenAPI documents.

kube-openapi writes `default: ""`, `0` or `false` on every Go field that is neither a pointer nor `omitempty`. No server
fills these in. The schema of a custom resource is different, also when a server republishes it: its author wrote each
default, and the server applies it. So did the author of a REST API.
"""

from collections.abc import Iterable, Mapping
from enum import Enum, auto
from typing import Any

from apiglot.model.api import Keywords
from apiglot.model.types import GroupVersionKind, custom_resource_name
from apiglot.model.zero_defaults import excludes_zero

_ZEROS = ('""', "0", "false")
_BOUNDS = ("minimum", "exclusive_minimum", "maximum", "exclusive_maximum")


class ZeroPolicy(Enum):
    """Which defaults of `""`, 0 and false an import drops."""

    KEEP = auto()
    """None: the schema is a CRD's."""
    DROP_REJECTED = auto()
    """Those that the value's own constraints reject, and `""` on a required value: the schema is a REST API's.
    Samples use defaults, and would send the empty string in place of a value."""
    DROP_UNUSABLE = auto()
    """Those on a required value, and those that the value's own constraints reject."""
    DROP = auto()
    """All: the schema was generated from Go types."""

    def drops(self, attributes: Mapping[str, Any], *, required: bool) -> bool:
        """Return whether the default among the attributes of a value is only a zero value."""
        if self is ZeroPolicy.KEEP or "default" not in attributes or attributes["default"].text not in _ZEROS:
            return False
        if self is ZeroPolicy.DROP_REJECTED:
            is_required_text = required and attributes["default"].text == '""'
            bounds = Keywords(**{name: attributes[name] for name in _BOUNDS if name in attributes})
            is_out_of_range = attributes["default"].text == "0" and excludes_zero(bounds)
            return is_required_text or is_out_of_range or _rejects_zero(attributes)
        return self is ZeroPolicy.DROP or required or _rejects_zero(attributes)


def _rejects_zero(attributes: Mapping[str, Any]) -> bool:
    if attributes.get("enum"):
        return attributes["default"] not in attributes["enum"]
    return bool(attributes.get("min_length") or attributes.get("minimum", 0) > 0)


def is_generated_from_go(schemas: Mapping[str, Any]) -> bool:
    """Return whether the named schemas of a document come from kube-openapi."""
    return any(".apimachinery.pkg." in name or name.startswith("io.k8s.") for name in schemas)


def is_custom_resource(name: str, kinds: Iterable[GroupVersionKind]) -> bool:
    """Return whether a named schema is a CRD's, as a server publishes it. Go types are named after their package."""
    return any(name == custom_resource_name(gvk) for gvk in kinds)
