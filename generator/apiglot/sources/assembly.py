"""Everything that an import found to one model, in which each definition, operation and parameter stands once.

In: what the readers of OpenAPI and CRDs found, document by document. Out: an Api. An operation belongs to the kind that
the paths of its resource serve. A parameter's name is its key where it has one text; several texts of one name are told
apart by what uses them: `fieldManager`, `fieldManager.patch`.
"""

from __future__ import annotations

import hashlib
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping

import msgspec

from apiglot.errors import SourceError
from apiglot.model.api import Api, CommonDefinition, Definition, Operation, Parameter, Resource, Source
from apiglot.model.files import sort_model
from apiglot.model.types import GroupVersionKind
from apiglot.sources.crd import CustomResource
from apiglot.sources.documents import Recognised
from apiglot.sources.keywords import read_selectable_fields
from apiglot.sources.openapi import Found, raw_schemas
from apiglot.sources.ownership import Ownership, ownership
from apiglot.sources.paths import Uses, by_resource, path_parts, subject, with_kinds
from apiglot.sources.report import Notes

# Groups such as snapshot.storage.k8s.io give names that begin alike, so only the known repositories count.
_GO_PACKAGE = re.compile(r"io\.k8s\.((?:api|apimachinery|[a-z-]+\.pkg)\.[a-z0-9.-]+)\Z")
_SHARED = re.compile(r"io\.k8s\.apimachinery\.pkg\.apis\.(?P<group>[^.]+)\.(?P<version>[^.]+)\.[^.]+\Z")


class Parts:
    """Everything that the documents of an import hold, gathered from one after the other."""

    def __init__(self, notes: Notes) -> None:
        self.sources: dict[str, Source] = {}
        self.definitions: dict[str, Definition] = {}
        self.roots: dict[str, str] = {}
        """Nested object -> the named schema that it is nested in."""
        self.origins: dict[str, Recognised] = {}
        """Definition -> the document that brought it."""
        self.operations: dict[tuple[str, str], Found] = {}
        """Of the OpenAPI documents, by path and method; their parameters have no key yet."""
        self.customs: dict[GroupVersionKind, CustomResource] = {}
        """What CRDs define; the parameters of their operations have the keys that built-in kinds use."""
        self.samples: defaultdict[GroupVersionKind, list[str]] = defaultdict(list)
        self._notes = notes

    def add_definitions(self, definitions: tuple[Definition, ...], document: Recognised) -> None:
        """Adds a named definition and those nested in it.

        What a CRD defines is passed by: the server publishes less of its schema than the CRD states.
        """
        root = definitions[0].name
        if root in self.origins and self.origins[root].format == "crd":
            return
        for definition in definitions:
            name = definition.name
            if name not in self.definitions:
                self.definitions[name] = definition
                self.origins[name] = document
                if name != root:
                    self.roots[name] = root
            elif definition != self.definitions[name]:
                self._differs(definition, document)

    def _differs(self, definition: Definition, document: Recognised) -> None:
        first = self.origins[definition.name].where
        if definition.kinds:
            message = f"{definition.name} is defined in {first} too, and differs; import one release at a time"
            raise SourceError(message, where=document.where, pointer=document.pointer)
        self._notes.add("second-definition", definition.name, f"{first} defines it first", where=document.where)

    def add_custom_resource(self, custom: CustomResource, document: Recognised) -> None:
        """Adds one version of a kind that a CRD defines."""
        resource = custom.resource
        if first := self.customs.get(resource.gvk):
            same = msgspec.structs.replace(resource, source=first.resource.source)
            if first != custom._replace(resource=same):
                there = self.origins[resource.definitions[0].name].where
                message = f"{resource.gvk} is described in {there} too, and differs; import one of them"
                raise SourceError(message, where=document.where, pointer=document.pointer)
            self._notes.add("same-again", str(resource.gvk), "described a second time, alike", where=document.where)
            return
        self.add_definitions(resource.definitions, document)
        self.add_definitions((custom.list_definition,), document)
        self.customs[resource.gvk] = custom

    def add_operation(self, found: Found, document: Recognised) -> None:
        """Adds an operation of an OpenAPI document."""
        key = (found.operation.path, found.operation.method)
        if self.operations.setdefault(key, found) != found:
            message = f"{key[1]} {key[0]} stands in another document too, and differs; import one release at a time"
            raise SourceError(message, where=document.where, pointer=document.pointer)


class _Page:
    """One resource while its operations are gathered."""

    def __init__(self, gvk: GroupVersionKind, definition: str, plural: str) -> None:
        self.gvk = gvk
        self.definition = definition
        self.plural = plural
        self.namespaced = False
        self.operations: list[Operation] = []


def go_import(name: str) -> str:
    """The Go package of a definition: `k8s.io/api/storage/v1` for `io.k8s.api.storage.v1.CSIDriver`, else ''."""
    match = _GO_PACKAGE.match(name.rpartition(".")[0])
    return f"k8s.io/{match[1].replace('.', '/')}" if match else ""


def assembled(parts: Parts, held: Iterable[Parameter] = ()) -> Api:
    """The model of an import, nothing left out.

    `held` are the parameters that the model has already: what the operations of CRDs share with them has their texts.
    """
    parts.definitions, stated = with_kinds(parts.definitions, tuple(parts.operations.values()))
    derived = [
        found
        for custom in parts.customs.values()
        for found in custom.operations
        if (found.operation.path, found.operation.method) not in parts.operations
    ]
    keys = keyed_parameters(stated)
    parameters = {key: msgspec.structs.replace(parameter, key=key) for parameter, key in keys.items()}
    known = {parameter.key: parameter for parameter in held}
    for parameter in (parameter for found in derived for parameter in found.parameters):
        keys[parameter] = parameter.key
        parameters.setdefault(parameter.key, known.get(parameter.key, parameter))
    operations = [
        msgspec.structs.replace(operation, parameters=tuple(map(keys.__getitem__, taken)))
        for operation, taken in (*stated, *derived)
    ]
    pages, others = _pages(operations, parts)
    owners = ownership(parts.definitions, [page.definition for page in pages], parts.roots)
    return sort_model(
        Api(
            title=next((source.title for source in parts.sources.values() if source.title), ""),
            sources=tuple(parts.sources.values()),
            resources=tuple(_resource(page, owners, parts) for page in pages),
            common=_common(owners, parts),
            discovery=tuple(msgspec.structs.replace(each, tag=subject(each)) for each in others),
            parameters=tuple(parameters.values()),
        )
    )


def _pages(operations: list[Operation], parts: Parts) -> tuple[list[_Page], list[Operation]]:
    """The resources with the operations on their paths, and the operations that stand on no kind's page."""
    others = [operation for operation in operations if path_parts(operation.path) is None]
    names = _names_of_kinds(parts.definitions)
    pages: dict[str, _Page] = {}
    for (_, _, plural), uses in sorted(by_resource(operations).items()):
        gvk = _served_kind(uses, names)
        if gvk is None:
            others += (operation for _, operation in uses)
            continue
        # Two kinds that are one definition (an old group and a new one) share its page: a definition stands once.
        page = pages.setdefault(names[gvk], _Page(gvk, names[gvk], plural))
        page.namespaced |= any(split.namespaced for split, _ in uses)
        page.operations += (operation for _, operation in uses)
    for gvk in sorted(parts.customs):
        pages.setdefault(names[gvk], _Page(gvk, names[gvk], parts.customs[gvk].resource.plural))
    return list(pages.values()), others


def _names_of_kinds(definitions: Mapping[str, Definition]) -> dict[GroupVersionKind, str]:
    """Kind -> its definition; of several, the one that is called like it."""
    names: dict[GroupVersionKind, str] = {}
    for name in sorted(definitions):
        for gvk in definitions[name].kinds:
            if gvk not in names or (definitions[name].short_name == gvk.kind != definitions[names[gvk]].short_name):
                names[gvk] = name
    return names


def _served_kind(uses: Uses, names: Mapping[GroupVersionKind, str]) -> GroupVersionKind | None:
    """The kind of a resource's own paths; None when none of them states a kind that is defined."""
    kinds = Counter(
        operation.kind
        for split, operation in uses
        if not split.subresource and operation.kind in names and operation.action != "connect"
    )
    return min(kinds, key=lambda gvk: (-kinds[gvk], gvk)) if kinds else None


def _resource(page: _Page, owners: Ownership, parts: Parts) -> Resource:
    definitions = tuple(parts.definitions[name] for name in owners.pages[page.definition])
    operations = tuple(
        msgspec.structs.replace(each, tag="")
        for each in sorted(page.operations, key=lambda operation: (operation.path, operation.method))
    )
    samples = tuple(dict.fromkeys(parts.samples[page.gvk]))
    if custom := parts.customs.get(page.gvk):
        return msgspec.structs.replace(custom.resource, definitions=definitions, operations=operations, samples=samples)
    subresources = {split.subresource for each in operations if (split := path_parts(each.path))}
    return Resource(
        group=page.gvk.group,
        version=page.gvk.version,
        kind=page.gvk.kind,
        plural=page.plural,
        scope="Namespaced" if page.namespaced else "Cluster",
        source=parts.origins[page.definition].source,
        go_import=go_import(page.definition),
        selectable_fields=read_selectable_fields(raw_schemas(parts.origins[page.definition]).get(page.definition)),
        samples=samples,
        status_subresource="status" in subresources,
        definitions=definitions,
        operations=operations,
    )


def _common(owners: Ownership, parts: Parts) -> tuple[CommonDefinition, ...]:
    packages = _packages(parts.definitions)
    common = []
    for name in owners.common:
        kinds = parts.definitions[name].kinds
        place = _shared_group(name) or (kinds[0] if len(kinds) == 1 else packages.get(name.rpartition(".")[0]))
        common.append(
            CommonDefinition(
                group=place.group if place else None,
                version=place.version if place else "",
                source=parts.origins[name].source,
                definitions=tuple(parts.definitions[member] for member in owners.pages[name]),
            ),
        )
    return tuple(common)


def _shared_group(name: str) -> GroupVersionKind | None:
    """`meta/v1` for what Kubernetes keeps there, whatever group a Status or DeleteOptions is sent with."""
    found = _SHARED.match(name)
    return GroupVersionKind(group=found["group"], version=found["version"], kind="") if found else None


def _packages(definitions: Mapping[str, Definition]) -> dict[str, GroupVersionKind]:
    """Package -> a kind of its group and version; the most frequent where a package holds kinds of several."""
    counts: dict[str, Counter[tuple[str, str]]] = defaultdict(Counter)
    for name, definition in definitions.items():
        if len(definition.kinds) == 1:
            gvk = definition.kinds[0]
            counts[name.rpartition(".")[0]][gvk.group, gvk.version] += 1
    found = {}
    for package, groups in counts.items():
        group, version = min(groups, key=lambda pair: (-groups[pair], pair))
        found[package] = GroupVersionKind(group=group, version=version, kind="")
    return found


_OF_A_KIND = re.compile(r"(?:The )?name of the (\S+?)\.?\Z")
_UNSAFE = re.compile(r"[^A-Za-z0-9_.$~-]+")


def keyed_parameters(found: Iterable[Found]) -> dict[Parameter, str]:
    """The key of each parameter that documents state."""
    users: defaultdict[Parameter, list[Operation]] = defaultdict(list)
    for operation, parameters in found:
        for parameter in parameters:
            users[parameter].append(operation)
    by_name: defaultdict[str, list[Parameter]] = defaultdict(list)
    for parameter in sorted(users, key=_identity):
        by_name[parameter.name].append(parameter)
    keys: dict[Parameter, str] = {}
    for name, namesakes in by_name.items():
        keys |= _keys(name, namesakes, users)
    # A key that two would share, letter case aside since it names a file, goes to neither without a hash.
    counts = Counter(key.lower() for key in keys.values())
    return {
        parameter: key if counts[key.lower()] == 1 else f"{key}.{_hash(parameter)}" for parameter, key in keys.items()
    }


def _keys(name: str, parameters: list[Parameter], users: Mapping[Parameter, list[Operation]]) -> dict[Parameter, str]:
    """Keys of the parameters with one name: by their kind, or a label that no other has; one at the most without."""
    keys: dict[Parameter, str] = {}
    for parameter in parameters:
        if parameter.location == "path" and (kind := _OF_A_KIND.match(parameter.description)):
            keys[parameter] = f"{name}.{kind[1]}"
    rest = [parameter for parameter in parameters if parameter not in keys]
    if len(rest) > 1:
        for labels in zip(*(_labels(users[parameter]) for parameter in rest), strict=True):
            for parameter, label in zip(rest, labels, strict=True):
                if label and labels.count(label) == 1:
                    keys.setdefault(parameter, f"{name}.{label}")
        rest = [parameter for parameter in rest if parameter not in keys]
    if rest:
        keys[max(rest, key=lambda parameter: len(users[parameter]))] = name
    for parameter in rest:
        keys.setdefault(parameter, f"{name}.{_hash(parameter)}")
    return {parameter: _UNSAFE.sub("-", key) for parameter, key in keys.items()}


def _labels(users: list[Operation]) -> tuple[str, ...]:
    """What may tell a parameter from others of its name, the best first; each empty where its users differ in it."""
    parts = [path_parts(operation.path) for operation in users]
    plural = _only(each.plural if each else "" for each in parts)
    subresource = _only(each.subresource if each else "" for each in parts)
    action = _only(operation.action or operation.method.lower() for operation in users)
    return (
        subresource,
        "" if action == "connect" else action,
        plural,
        f"{plural}.{subresource}" if plural and subresource else "",
    )


def _only(values: Iterable[str]) -> str:
    found = set(values)
    return found.pop() if len(found) == 1 else ""


def _identity(parameter: Parameter) -> bytes:
    return msgspec.json.encode(_hashed_attributes(parameter), enc_hook=str)


_SINCE_FORMAT_2 = frozenset({"badges", "examples", "style", "explode"})
"""Attributes that count toward a hash only when set. Hashes are part of keys, which overlays and partials use."""


def _hashed_attributes(parameter: Parameter) -> dict[str, object]:
    attributes = msgspec.structs.asdict(parameter)
    return {name: value for name, value in attributes.items() if value or name not in _SINCE_FORMAT_2}


def _hash(parameter: Parameter) -> str:
    return hashlib.sha256(_identity(parameter)).hexdigest()[:6]
