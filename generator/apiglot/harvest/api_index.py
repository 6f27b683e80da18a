"""Resolve the names on a page to paths in the API.

Short type names can collide, also with a type that the project left out: RBAC and flow control each have a Subject.
The Go import of the page decides between them, then the types that its kind uses.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from apiglot.i18n.extraction.texts import TextPath
from apiglot.model.api import Api, Definition, Operation
from apiglot.model.order import claim_reachable
from apiglot.model.types import Type, iter_references
from apiglot.record import Record

IMPORT = re.compile(r'import "([^"\s]+)"')
REQUEST = re.compile(r"(GET|PUT|POST|PATCH|DELETE|HEAD|OPTIONS) (/\S+)")
"""Lines that name a Go package and a request, in every layout."""
_KUBERNETES_GROUP = re.compile(r"k8s\.io/.*?([^/]+)(?:/v\d\w*)?")
"""Finds `rbac` in the Go import `k8s.io/api/rbac/v1`. Other projects do not name their types after their packages."""
_VARIABLE = re.compile(r"\{[^}]*\}")


class PageText(Record, frozen=True, kw_only=True):
    """One description on a page."""

    label: str
    """The name on the page: `CSIDriverSpec.attachRequired`, `GET /apis/storage.k8s.io/v1/csidrivers pretty`."""
    path: TextPath | None
    """None if the API has no such type, field or parameter."""
    text: str
    """In the syntax of descriptions. Empty if the page should have this description but none was found."""
    original: str = ""
    """The source text that the description was translated from, if known."""
    trail: tuple[str, ...] = ()
    """In a CRD, the kind's type and the keys that lead to the schema. Several schemas can share one `path`."""


class ResolvedField(NamedTuple):
    """A field of the API that a page names."""

    path: TextPath
    type: Type


class ApiIndex:
    """Look up types, fields, operations and parameters by name."""

    def __init__(self, api: Api) -> None:
        self.api = api
        self._types = {definition.name: definition for definition in api.definitions()}
        self._by_short_name: dict[str, list[Definition]] = {}
        for definition in self._types.values():
            self._by_short_name.setdefault(definition.name.rpartition(".")[2], []).append(definition)
        self._operations = {
            (operation.method, _VARIABLE.sub("{}", operation.path)): operation for operation in api.operations()
        }
        self._parameters = {parameter.key: parameter for parameter in api.parameters}
        self.short_names = self._by_short_name.keys()
        """The names that pages use for types."""

    def find_type(self, name: str, go_import: str = "", kind: str = "") -> Definition | None:
        """Find a definition by its short name, on a page about `kind` in the package `go_import`."""
        candidates = self._by_short_name.get(name, [])
        if group := _KUBERNETES_GROUP.fullmatch(go_import):
            candidates = [candidate for candidate in candidates if self._fits_page(candidate, group[1], kind)]
        if len(candidates) <= 1:
            return candidates[0] if candidates else None
        package = _package(go_import)
        for candidate in candidates:
            if candidate.name == f"{package}.{name}":
                return candidate

        root = self._types.get(f"{package}.{kind}")
        reachable = claim_reachable([root.name], self._types, {root.name}) if root else ()
        used_by_kind = [candidate for candidate in candidates if candidate.name in reachable]
        return used_by_kind[0] if len(used_by_kind) == 1 else None

    def _fits_page(self, definition: Definition, group: str, kind: str) -> bool:
        """Return whether a type belongs to the group of a page about one of Kubernetes' kinds, or that kind uses it."""
        if _may_be_in_group(definition, group):
            return True
        roots = [root.name for root in self._by_short_name.get(kind, ()) if _may_be_in_group(root, group)]
        return definition.name in claim_reachable(roots, self._types, set(roots))

    def find_custom_resource(self, group: str, version: str, plural: str) -> Definition | None:
        """Find the root type of a custom resource. An empty group matches any group."""
        for resource in self.api.resources:
            if resource.plural == plural and resource.version == version and group in {"", resource.group}:
                return resource.definitions[0]
        return None

    def find_field(self, definition: Definition, dotted: str) -> ResolvedField | None:
        """Find the path and type of a field, which may be nested: `drivers.allocatable.count`."""
        owner: Definition | None = definition
        resolved: ResolvedField | None = None
        rest = dotted
        while rest:
            if owner is None:
                return None
            candidates = [field for field in owner.fields if f"{rest}.".startswith(f"{field.name}.")]
            if not candidates:
                return None
            # A field name can contain dots, so the longest match wins.
            field = max(candidates, key=lambda candidate: len(candidate.name))
            resolved = ResolvedField(TextPath(owner=owner.name, field=field.name), field.type)
            owner = self.resolve(field.type)
            rest = rest[len(field.name) + 1 :]
        return resolved

    def locate_items(self, field: TextPath, type_: Type) -> TextPath:
        """Return the path of the description of a field's items. Objects are described by their type."""
        describes_items = any(
            member.name == field.field and member.items and member.items.description
            for member in self._types[field.owner].fields
        )
        item_type = self.resolve(type_)
        if item_type and not describes_items:
            return TextPath(owner=item_type.name)
        return TextPath(owner=field.owner, field=field.field, part="items")

    def resolve(self, type_: Type) -> Definition | None:
        """Return the definition that a type refers to, directly or as a list or map."""
        return next((self._types[name] for name in iter_references(type_) if name in self._types), None)

    def find_operation(self, method: str, path: str) -> Operation | None:
        """Find an operation, ignoring the names of path variables."""
        return self._operations.get((method.upper(), _VARIABLE.sub("{}", path)))

    def find_parameter(self, name: str, operation: Operation | None = None) -> TextPath | None:
        """Find a parameter of an operation or, without one, the shared parameter of that name."""
        if operation is None:
            return TextPath(owner=f"parameters/{name}") if name in self._parameters else None
        for key in operation.parameters:
            if self._parameters[key].name == name:
                return TextPath(owner=f"parameters/{key}")
        return None

    def parameter_names(self, operation: Operation) -> Iterator[str]:
        """Yield the names of an operation's parameters."""
        yield from (self._parameters[key].name for key in operation.parameters)


def _may_be_in_group(definition: Definition, group: str) -> bool:
    """Return whether a type's name has a group of Kubernetes, as `io.k8s.api.rbac.v1.Role` has, or none: `v1.Role`."""
    qualifiers = definition.name.split(".")[:-2]
    # A hand-written type is named after its API group, which can be one word: `apps.v1.Deployment`.
    return qualifiers in ([], [group]) or (qualifiers[:2] == ["io", "k8s"] and group in definition.name.split("."))


def _package(go_import: str) -> str:
    """Convert `k8s.io/api/core/v1` to `io.k8s.api.core.v1`."""
    host, _, path = go_import.partition("/")
    return ".".join([*reversed(host.split(".")), *path.split("/")]) if path else ""
