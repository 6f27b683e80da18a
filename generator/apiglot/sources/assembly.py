"""Assemble the definitions, operations and parameters of all documents into the pages of one model.

`Parts` collects what the readers find, and resolves duplicates between documents. `assemble_model` then groups the
operations by the resource in their path: those under `/apis/apps/v1/.../deployments` go to the page of Deployment,
together with the types that it owns. Other types get common pages, and other operations go to
`Api.standalone_operations`.

In a traced import, which records source positions, a duplicate only adds its positions to the first occurrence.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.errors import SourceConflictError
from apiglot.model.api import (
    SECOND_SERVER,
    Api,
    CommonDefinition,
    Definition,
    Field,
    Operation,
    Parameter,
    Resource,
    Source,
    Tag,
)
from apiglot.model.conventions import go_import
from apiglot.model.storage.files import sort_model
from apiglot.model.types import GroupVersionKind, version_priority
from apiglot.sources.api_types import classify_operation, find_independent_sources, find_kubernetes_sources
from apiglot.sources.crds.crd import CustomResource
from apiglot.sources.nested_definitions import settle_nested_definitions
from apiglot.sources.openapi.reader import ParsedOperation
from apiglot.sources.ownership import Ownership, assign_pages
from apiglot.sources.packages import label_pages
from apiglot.sources.parameter_keys import drop_disputed_names, propose_keys
from apiglot.sources.paths import Uses, group_by_resource, infer_kinds, parse_path
from apiglot.sources.reading.documents import ParsedDocument, named_schemas
from apiglot.sources.reading.references import Registry
from apiglot.sources.report import Notes
from apiglot.sources.schemas.keywords import join_paragraphs, read_selectable_fields
from apiglot.text.origins import merge_origins

_APIMACHINERY_TYPE = re.compile(r"io\.k8s\.apimachinery\.pkg\.apis\.(?P<group>[^.]+)\.(?P<version>[^.]+)\.[^.]+\Z")
"""Matches `io.k8s.apimachinery.pkg.apis.meta.v1.Status`."""


class Parts:
    """Collects the contents of the documents in an import."""

    def __init__(self, notes: Notes, *, trace: bool = False) -> None:
        self.sources: dict[str, Source] = {}
        self.definitions: dict[str, Definition] = {}
        self.roots: dict[str, str] = {}
        """Nested object -> the named schema that it is nested in."""
        self.origins: dict[str, ParsedDocument] = {}
        """Definition -> the document that brought it."""
        self.operations: dict[tuple[str, str], ParsedOperation] = {}
        """Of the OpenAPI documents, by path and method; their parameters have no key yet."""
        self.customs: dict[GroupVersionKind, CustomResource] = {}
        """What CRDs define; the parameters of their operations have the keys that built-in kinds use."""
        self.samples: defaultdict[GroupVersionKind, list[str]] = defaultdict(list)
        self.registry = Registry((), ())
        """The referenced files and the generated type names of the OpenAPI documents."""
        self._operation_origins: dict[tuple[str, str], ParsedDocument] = {}
        self._notes = notes
        self._trace = trace

    def add_definitions(self, definitions: tuple[Definition, ...], document: ParsedDocument) -> None:
        """Add a named definition and its inline types. A CRD takes precedence over a server's copy of its schema."""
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
            elif self._trace:
                merge_origins(_with_fields_by_name(self.definitions[name]), _with_fields_by_name(definition))
            elif definition != self.definitions[name]:
                self._resolve_conflict(definition, document)

    def _resolve_conflict(self, definition: Definition, document: ParsedDocument) -> None:
        known = self.definitions[definition.name]
        first = self.origins[definition.name].where
        has_same_fields = set(definition.fields) == set(known.fields)
        is_otherwise_equal = replace(definition, kinds=known.kinds, fields=known.fields) == known
        if has_same_fields and is_otherwise_equal:
            # Each document of a server lists its own groups on shared types such as DeleteOptions.
            self.definitions[known.name] = replace(known, kinds=tuple(sorted({*known.kinds, *definition.kinds})))
            return
        if definition.kinds:
            message = f"{definition.name} has a different definition in {first}; import one release at a time"
            raise SourceConflictError(message, where=document.where, pointer=document.pointer, other=first)
        self._notes.add("second-definition", definition.name, f"already defined in {first}", where=document.where)

    def add_custom_resource(self, custom: CustomResource, document: ParsedDocument) -> None:
        """Add one version of a kind that a CRD defines."""
        resource = custom.resource
        if first := self.customs.get(resource.gvk):
            with_same_source = replace(resource, source=first.resource.source)
            if self._trace:
                merge_origins(first.resource, resource)
            elif first != custom._replace(resource=with_same_source):
                there = self.origins[resource.definitions[0].name].where
                message = f"{resource.gvk} has a different definition in {there}; import only one of the two"
                raise SourceConflictError(message, where=document.where, pointer=document.pointer, other=there)
            self._notes.add("same-again", str(resource.gvk), "an identical duplicate", where=document.where)
            return
        self.add_definitions(resource.definitions, document)
        self.add_definitions((custom.list_definition,), document)
        self.customs[resource.gvk] = custom

    def add_operation(self, parsed: ParsedOperation, document: ParsedDocument) -> None:
        """Add an operation of an OpenAPI document."""
        key = _identify(parsed.operation)
        if key not in self.operations:
            self.operations[key] = parsed
            self._operation_origins[key] = document
            return
        first = self.operations[key]
        origin = self._operation_origins[key]
        if self._trace:
            merge_origins(first, parsed)
        elif not _is_same_operation(first, parsed):
            other_document = "" if origin is document else origin.where
            message = _describe_conflict(first.operation, parsed.operation, other_document)
            raise SourceConflictError(message, where=document.where, pointer=document.pointer, other=other_document)
        if parsed.operation.action:
            return  # An operation of a kind has no servers on its page.

        # Pages show only the first document's servers. The others are recorded, so that the diff can compare them.
        shown = first.operation.servers
        dropped = parsed.operation.servers
        for url in dropped:
            if url not in shown:
                what = f"{parsed.operation.request} on {url}"
                self._notes.add(SECOND_SERVER, what, "already defined for another server", where=document.where)
        if shown and dropped and set(shown).isdisjoint(dropped):
            self._notes.warn(
                f"{document.where} repeats operations of {origin.where} for another server, but they are shown only "
                f"for {shown[0]}; to keep both, give each API its own project"
            )


def _identify(operation: Operation) -> tuple[str, str]:
    return operation.path, operation.method


def _is_same_operation(first: ParsedOperation, second: ParsedOperation) -> bool:
    """Compare two operations, apart from their servers and the other attributes that only REST pages show."""
    if first.parameters != second.parameters:
        return False
    return _without_rest_attributes(first.operation) == _without_rest_attributes(second.operation)


def _with_fields_by_name(definition: Definition) -> tuple[Definition, dict[str, Field]]:
    """Return a definition in a form in which `merge_origins` pairs the fields by name, and not by position."""
    return replace(definition, fields=()), {field.name: field for field in definition.fields}


def _describe_conflict(first: Operation, second: Operation, other_document: str) -> str:
    """Explain two operations with the same method and path. `other_document` has the first, unless they share one."""
    if first.webhook != second.webhook:
        places = f", here and in {other_document}" if other_document else ""
        return f"{first.request} is both a path and a webhook{places}; rename the webhook"
    if other_document:
        advice = "import one release at a time, or give each API its own project"
        return f"{first.request} has a different definition in {other_document}; {advice}"
    return f"{first.request} is the name of two different webhooks; rename or remove one"


class _Page:
    """One resource while its operations are gathered."""

    def __init__(self, gvk: GroupVersionKind, definition: str, plural: str) -> None:
        self.gvk = gvk
        self.definition = definition
        self.plural = plural
        self.namespaced = False
        self.operations: list[Operation] = []


def assemble_model(parts: Parts, held: tuple[Parameter, ...] = ()) -> tuple[Api, dict[str, tuple[str, ...]]]:
    """Return the whole model of an import, and the alternatives to the key of each parameter.

    `held` has the parameters that are already in the project. The operations of CRDs reuse them.
    `parts` is changed: its definitions get the inferred kinds, and its sources get their complete tags.
    """
    written = tuple(parts.operations.values())
    independent = find_independent_sources(parts.sources, (parsed.operation for parsed in written), parts.definitions)
    parts.definitions, written = infer_kinds(parts.definitions, written, skipped_sources=independent)
    api_servers = find_kubernetes_sources(parts.sources.values(), (parsed.operation for parsed in written))
    keyed = _assign_keys(drop_disputed_names(written), _list_derived_operations(parts), api_servers, held)

    # Distribute the operations, and then the types, over the pages.
    pages, unassigned = _assign_operations(keyed.operations, parts)
    owners = assign_pages(parts.definitions, [page.definition for page in pages], parts.roots)
    without_kind = [classify_operation(operation, api_servers) for operation in unassigned]

    in_order = _sort_as_written(without_kind, parts)
    parts.sources = {name: _complete_tags(source, in_order) for name, source in parts.sources.items()}
    titles = [source.title for source in parts.sources.values() if source.title]
    api = Api(
        title=titles[0] if titles else "",
        sources=_build_sources(parts, api_servers, without_kind),
        resources=tuple(_build_resource(page, owners, parts) for page in pages),
        common=_build_common_pages(owners, parts),
        standalone_operations=tuple(map(_drop_unshown_attributes, without_kind)),
        parameters=keyed.parameters,
    )
    return sort_model(settle_nested_definitions(api, parts.registry)), keyed.alternative_keys


def _list_derived_operations(parts: Parts) -> list[ParsedOperation]:
    """Return the standard operations of CRDs, except those that an OpenAPI document of the import states itself."""
    derived = []
    for custom in parts.customs.values():
        for parsed in custom.operations:
            if _identify(parsed.operation) not in parts.operations:
                derived.append(parsed)
    return derived


class _KeyedOperations(NamedTuple):
    operations: list[Operation]
    parameters: tuple[Parameter, ...]
    alternative_keys: dict[str, tuple[str, ...]]


def _assign_keys(
    written: tuple[ParsedOperation, ...],
    derived: list[ParsedOperation],
    api_servers: set[str],
    held: tuple[Parameter, ...],
) -> _KeyedOperations:
    """Store each distinct parameter once, under a key by which operations refer to it."""
    crd_parameters = [parameter for parsed in derived for parameter in parsed.parameters]
    classified = (parsed._replace(operation=classify_operation(parsed.operation, api_servers)) for parsed in written)
    proposals = propose_keys(classified, crd_keys={parameter.key for parameter in crd_parameters})
    keys = {}
    parameters = {}
    alternative_keys = {}
    for parameter, (key, *alternatives) in proposals.items():
        keys[parameter] = key
        parameters[key] = replace(parameter, key=key)
        alternative_keys[key] = tuple(alternatives)

    # A CRD takes each parameter from this import, or else from the project, or else the built-in one.
    held_by_key = {parameter.key: parameter for parameter in held}
    for parameter in crd_parameters:
        keys[parameter] = parameter.key
        parameters.setdefault(parameter.key, held_by_key.get(parameter.key, parameter))

    operations = []
    for parsed in (*written, *derived):
        operation_keys = [keys[parameter] for parameter in parsed.parameters]
        operations.append(replace(parsed.operation, parameters=tuple(operation_keys)))
    return _KeyedOperations(operations, tuple(parameters.values()), alternative_keys)


def _sort_as_written(operations: list[Operation], parts: Parts) -> list[Operation]:
    """Return operations in their author's order. Those that were derived from a CRD have none, and are left out."""
    written = [operation for operation in operations if _identify(operation) in parts.operations]
    return sorted(written, key=lambda operation: parts.operations[_identify(operation)].position)


def _build_sources(parts: Parts, api_servers: set[str], without_kind: list[Operation]) -> tuple[Source, ...]:
    with_kinds = {parts.origins[name].source for name, definition in parts.definitions.items() if definition.kinds}
    with_rest = {operation.source for operation in without_kind if operation.is_rest}
    only_kubernetes = (api_servers | with_kinds) - with_rest
    sources = []
    for source in parts.sources.values():
        if source.name in only_kubernetes:
            # The pages of kinds explain how to connect to a cluster.
            sources.append(replace(source, servers=(), security_schemes=()))
        else:
            sources.append(source)
    return tuple(sources)


def _drop_unshown_attributes(operation: Operation) -> Operation:
    """Reduce a Kubernetes operation without a kind. It keeps its source and tag, because no kind's page has them."""
    if operation.is_rest:
        return operation
    return replace(_without_rest_attributes(operation), source=operation.source, tag=operation.tag)


def _complete_tags(source: Source, operations: Iterable[Operation]) -> Source:
    """Record the order of each tag's operations. Tags that the document does not declare follow in order of use."""
    requests: defaultdict[str, list[str]] = defaultdict(list)
    for operation in operations:
        if operation.is_rest and operation.source == source.name:
            for tag in operation.tags:
                requests[tag].append(operation.request)
    tags = {tag.name: tag for tag in source.tags if tag.description or tag.name in requests}
    for name, listed in requests.items():
        tags[name] = replace(tags.get(name) or Tag(name=name), operations=tuple(listed))
    return replace(source, tags=tuple(tags.values()))


def _without_rest_attributes(operation: Operation) -> Operation:
    """Remove the attributes that only REST pages show. The summary becomes the first paragraph."""
    description = join_paragraphs(operation.summary, operation.description)
    return replace(
        operation,
        summary="",
        description=description,
        servers=(),
        server_defaults=(),
        security=(),
        source="",
        tag="",
        other_tags=(),
        unread_parameters=(),
        code_samples=(),
        body=replace(operation.body, content=()) if operation.body else None,
        responses=tuple(replace(response, content=()) for response in operation.responses),
    )


def _assign_operations(operations: list[Operation], parts: Parts) -> tuple[list[_Page], list[Operation]]:
    """Return the resources with their operations, and the operations that belong to no kind."""
    others = [operation for operation in operations if parse_path(operation.path) is None]
    names = _index_kinds(parts.definitions)
    pages: dict[str, _Page] = {}
    for (_, _, plural), uses in sorted(group_by_resource(operations).items()):
        gvk = _served_kind(uses, names)
        if gvk is None:
            others += (operation for _, operation in uses)
            continue
        # Two kinds that are one definition (an old group and a new one) share its page, so that it appears only once.
        page = pages.setdefault(names[gvk], _Page(gvk, names[gvk], plural))
        page.namespaced |= any(path.namespaced for path, _ in uses)
        page.operations += (operation for _, operation in uses)
    # Each CRD gets a page, even if no operation led to one.
    for gvk in sorted(parts.customs):
        pages.setdefault(names[gvk], _Page(gvk, names[gvk], parts.customs[gvk].resource.plural))
    without_kind: list[Operation] = []
    for operation in others:
        parent = _find_parent(operation, pages.values())
        if parent:
            # An action would imply kubectl commands and RBAC rules in the group of the kind.
            parent.operations.append(replace(operation, action=""))
        else:
            without_kind.append(operation)
    return list(pages.values()), without_kind


def _find_parent(operation: Operation, pages: Iterable[_Page]) -> _Page | None:
    """Return the kind of a subresource that a subgroup serves, as subresources.kubevirt.io does for kubevirt.io."""
    path = parse_path(operation.path)
    if not (path and path.subresource and path.group):
        return None
    _, _, parent_group = path.group.partition(".")
    groups = {path.group, parent_group} - {""}  # "" would match the core group.
    candidates = [page for page in pages if page.plural == path.plural and page.gvk.group in groups]
    same_version = [page for page in candidates if page.gvk.version == path.version]
    return max(same_version or candidates, key=lambda page: version_priority(page.gvk.version), default=None)


def _index_kinds(definitions: Mapping[str, Definition]) -> dict[GroupVersionKind, str]:
    """Map each kind to its definition, preferring one with the same name."""
    names: dict[GroupVersionKind, str] = {}
    for name in sorted(definitions):
        for gvk in definitions[name].kinds:
            chosen = names.setdefault(gvk, name)
            if definitions[name].short_name == gvk.kind and definitions[chosen].short_name != gvk.kind:
                names[gvk] = name
    return names


def _served_kind(uses: Uses, names: Mapping[GroupVersionKind, str]) -> GroupVersionKind | None:
    """Return the kind that the paths of a resource serve, or None if it is not defined."""
    votes: Counter[GroupVersionKind] = Counter()
    for path, operation in uses:
        # A subresource or a connection can have another kind, such as Scale or PodExecOptions.
        if path.subresource or operation.action == "connect":
            continue
        if operation.kind and operation.kind in names:
            votes[operation.kind] += 1
    return max(sorted(votes), key=lambda gvk: votes[gvk], default=None)


def _build_resource(page: _Page, owners: Ownership, parts: Parts) -> Resource:
    definitions = tuple(parts.definitions[name] for name in owners.pages[page.definition])
    operations = tuple(map(_without_rest_attributes, sorted(page.operations, key=_identify)))
    samples = tuple(dict.fromkeys(parts.samples[page.gvk]))
    if custom := parts.customs.get(page.gvk):
        return replace(custom.resource, definitions=definitions, operations=operations, samples=samples)
    paths = [parse_path(operation.path) for operation in operations]
    subresources = {path.subresource for path in paths if path}
    return Resource(
        group=page.gvk.group,
        version=page.gvk.version,
        kind=page.gvk.kind,
        plural=page.plural,
        scope="Namespaced" if page.namespaced else "Cluster",
        source=parts.origins[page.definition].source,
        go_import=go_import(page.definition),
        selectable_fields=read_selectable_fields(named_schemas(parts.origins[page.definition]).get(page.definition)),
        samples=samples,
        status_subresource="status" in subresources,
        definitions=definitions,
        operations=operations,
    )


def _build_common_pages(owners: Ownership, parts: Parts) -> tuple[CommonDefinition, ...]:
    packages = _find_package_groups(parts.definitions)
    common = []
    for name in owners.common:
        kinds = parts.definitions[name].kinds
        # A type without exactly one kind of its own takes the group of the kinds in its package.
        package = name.rpartition(".")[0]
        gvk = _find_apimachinery_group(name)
        if gvk is None:
            gvk = kinds[0] if len(kinds) == 1 else packages.get(package)
        common.append(
            CommonDefinition(
                group=gvk.group if gvk else None,
                version=gvk.version if gvk else "",
                source=parts.origins[name].source,
                definitions=tuple(parts.definitions[member] for member in owners.pages[name]),
            ),
        )
    return tuple(label_pages(common))


def _find_apimachinery_group(name: str) -> GroupVersionKind | None:
    """Return the group of an apimachinery type such as Status, whichever groups it is sent with."""
    match = _APIMACHINERY_TYPE.match(name)
    return GroupVersionKind(group=match["group"], version=match["version"], kind="") if match else None


def _find_package_groups(definitions: Mapping[str, Definition]) -> dict[str, GroupVersionKind]:
    """Map each package to its group and version, if all of its kinds agree on those."""
    groups_by_package: defaultdict[str, set[GroupVersionKind]] = defaultdict(set)
    for name, definition in definitions.items():
        if len(definition.kinds) == 1:
            groups_by_package[name.rpartition(".")[0]].add(replace(definition.kinds[0], kind=""))
    return {package: groups.pop() for package, groups in groups_by_package.items() if len(groups) == 1}
