"""Find the file and line of a change in source documents."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cached_property
from typing import NamedTuple

import yaml

from apiglot.changes.change import Change
from apiglot.commands.comparing.sides.moves import looks_like_api
from apiglot.model.storage.yaml_reader import Loader
from apiglot.model.types import GroupVersionKind
from apiglot.sources import Document

_WRAPPERS = ("items", "additionalProperties", "allOf")
"""The keys between a field and the fields below it."""


class _Key(NamedTuple):
    """A value of a document, and the line of its key."""

    document: Document
    line: int
    node: yaml.Node

    def list_children(self) -> dict[str, _Key]:
        """Return the entries of a mapping by key, or those of a list by index."""
        pairs = []
        if isinstance(self.node, yaml.MappingNode):
            pairs = [(str(key.value), key, value) for key, value in self.node.value]
        elif isinstance(self.node, yaml.SequenceNode):
            pairs = [(str(index), item, item) for index, item in enumerate(self.node.value)]
        return {name: _Key(self.document, start.start_mark.line + 1, value) for name, start, value in pairs}

    def follow(self, *names: str) -> _Key | None:
        """Return the value below some keys, if there is one."""
        child = self.list_children().get(names[0])
        return child.follow(*names[1:]) if child and names[1:] else child

    def list_below(self, *names: str) -> dict[str, _Key]:
        """Return the entries of the value below some keys."""
        value = self.follow(*names)
        return value.list_children() if value else {}

    def read_text(self, *names: str) -> str:
        """Return the scalar below some keys, or ""."""
        value = self.follow(*names)
        return value.node.value if value and isinstance(value.node, yaml.ScalarNode) else ""


class SourceLines:
    """The lines of some documents, which are parsed on first use."""

    def __init__(self, documents: Sequence[Document]) -> None:
        self._documents = documents
        self._fields: dict[yaml.Node, dict[str, _Key]] = {}

    def locate(self, change: Change, *, is_base: bool = False) -> tuple[Document, int] | None:
        """Return the place of a change. For something that these documents lack, return that of its nearest owner."""
        if change.rule == "operation-removed" and not is_base and change.path in self._operations:
            return None  # The same path on another server is another operation.
        key = self._find_in_crd(change) or self._find_schema(change) or self._find_operation(change)
        return (key.document, key.line) if key else None

    @cached_property
    def _roots(self) -> list[_Key]:
        roots: list[_Key] = []
        for document in filter(lambda each: looks_like_api(each.data), self._documents):
            with suppress(yaml.YAMLError):
                # JSON may be indented with tabs, which YAML refuses.
                data = document.data.replace(b"\t", b" ") if document.name.endswith(".json") else document.data
                for node in yaml.compose_all(data, Loader=Loader):
                    root = _Key(document, node.start_mark.line + 1, node)
                    roots += root.list_below("items").values() or [root]
        return roots

    @cached_property
    def _crds(self) -> dict[tuple[str, str], _Key]:
        crds = {}
        for root in self._roots:
            for names in ("claimNames", "names") if root.follow("spec", "versions") else ():
                crds[root.read_text("spec", "group"), root.read_text("spec", names, "kind")] = root
        return crds

    @cached_property
    def _schemas(self) -> dict[str, _Key]:
        schemas: dict[str, _Key] = {}
        for root in self._roots:
            schemas = root.list_below("definitions") | root.list_below("components", "schemas") | schemas
        return schemas

    @cached_property
    def _operations(self) -> dict[str, _Key]:
        """The paths, and the operations by request and by id."""
        operations = {}
        for root in self._roots:
            for path, item in (root.list_below("webhooks") | root.list_below("paths")).items():
                operations[path] = item
                methods = {key.upper(): operation for key, operation in item.list_children().items()}
                for method, operation in (methods | item.list_below("additionalOperations")).items():
                    operations[f"{method} {path}"] = operation
                    operations[f"operations.{operation.read_text('operationId')}"] = operation
        return operations

    def _find_in_crd(self, change: Change) -> _Key | None:
        if change.gvk is None:
            is_group = change.rule.startswith("group-")
            return next((crd for (group, _), crd in self._crds.items() if is_group and group == change.label), None)
        crd = self._crds.get((change.gvk.group, change.gvk.kind))
        version = _find_version(crd, change.gvk) if crd else None
        if version is None:
            return crd and crd.follow("spec", "versions")
        schema = version.follow("schema", "openAPIV3Schema")
        below = _name_field(change).removeprefix(change.page)
        return self._find_field(schema, below[1:]) if schema and below.startswith(".") else version

    def _find_schema(self, change: Change) -> _Key | None:
        name = _name_field(change)
        for owner in _iter_prefixes(change.type):
            if owner in self._schemas:
                return self._find_field(self._schemas[owner], name[len(owner) + 1 :])
        return None

    def _find_operation(self, change: Change) -> _Key | None:
        requests = (*change.operations, *_iter_prefixes(change.type))
        paths = (request.partition(" ")[2] for request in change.operations)
        return next((self._operations[name] for name in (*requests, *paths) if name in self._operations), None)

    def _find_field(self, schema: _Key, path: str) -> _Key:
        """Return the deepest field on a dotted path. The name of a field may have dots too."""
        if schema.node not in self._fields:
            self._fields[schema.node] = _list_fields(schema)
        fields = self._fields[schema.node]
        for name in _iter_prefixes(path):
            if name in fields:
                return self._find_field(fields[name], path[len(name) + 1 :])
        return schema


def _find_version(crd: _Key, gvk: GroupVersionKind) -> _Key | None:
    for version in crd.list_below("spec", "versions").values():
        if version.read_text("name") == gvk.version:
            name = version.follow("name")
            return version._replace(line=name.line) if name else version
    return None


def _list_fields(schema: _Key) -> dict[str, _Key]:
    fields = schema.list_below("properties")
    for wrapper in filter(None, map(schema.follow, _WRAPPERS)):
        is_list = isinstance(wrapper.node, yaml.SequenceNode)
        for inner in wrapper.list_children().values() if is_list else [wrapper]:
            fields = _list_fields(inner) | fields
    return fields


def _name_field(change: Change) -> str:
    return f"{change.type}.{change.field}" if change.field else change.type


def _iter_prefixes(name: str) -> Iterator[str]:
    """Yield `a.b.c`, `a.b` and `a`."""
    while name:
        yield name
        name = name.rpartition(".")[0]
