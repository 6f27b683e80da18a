"""The keys of a hand-written file that name something, and the walk that finds them."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from apiglot.commands.checking.model.names import fields, rest, types
from apiglot.commands.checking.model.names.context import Context, Fault, Payload, Schema
from apiglot.commands.checking.model.names.field_index import FieldIndex
from apiglot.commands.checking.model.written_files import WrittenFile
from apiglot.diagnostics.finding import Finding
from apiglot.model.api import Definition, Keywords, Operation, Resource, SecurityScheme, Server
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.resolution import ResolvedType
from apiglot.model.storage.files import FORMAT, ApiFile, DiscoveryFile, index_files
from apiglot.model.types import Array, Map, Ref, Type
from apiglot.workspace.state import ProjectState

_NAMING_KEYS: Mapping[type, tuple[tuple[str, Callable[[Any, Context], Iterator[Fault]]], ...]] = {
    ApiFile: (("former", types.check_former),),
    Resource: (
        ("printer_columns", fields.check_printer_columns),
        ("selectable_fields", fields.check_selectable_fields),
    ),
    Definition: (("bases", types.check_bases),),
    Schema: (
        ("list_map_keys", fields.check_list_keys),
        ("patch_merge_key", fields.check_merge_key),
        ("required_sets", fields.check_required_sets),
        ("unions", fields.check_unions),
        ("discriminator", fields.check_discriminator),
        ("discriminator", types.check_mapping),
    ),
    Server: (
        ("url", rest.check_server_url),
        ("variables", rest.check_server_variables),
    ),
    SecurityScheme: (("flows", rest.check_flows),),
    Operation: (
        ("tag", rest.check_tag),
        ("other_tags", rest.check_other_tags),
        ("security", rest.check_scopes),
        ("server_defaults", rest.check_server_defaults),
    ),
    Payload: (
        ("encoding", fields.check_encoding),
        ("encoding", rest.check_encoding_formats),
        ("examples", rest.check_example_formats),
    ),
}
"""For each kind of entry, the keys that name something, each with the function that looks its names up."""

_Entries = Iterator[tuple[EntryPath, object]]


def check_names(project: ProjectState, files: list[WrittenFile], index: FieldIndex) -> Iterator[Finding]:
    """Report each name that leads nowhere, at its line."""
    if former := project.imported.former:
        path = index_files(project.model_texts)["api"]
        header = ApiFile(format=FORMAT, former=former)
        files = [WrittenFile("api", f"{project.config.paths.model}/{path}", project.model_texts[path], header), *files]
    for file in files:
        context = Context(project, index, file, rest.list_declared_tags(project, file))
        # Every operation inherits a mistake under `all`, which is reported once.
        findings = dict.fromkeys(file.report("name-unknown", *fault) for fault in _find_faults(context))
        yield from sorted(findings, key=lambda finding: finding.line)


def _find_faults(context: Context) -> Iterator[Fault]:
    for path, entry in _iter_entries(context):
        record = entry[0] if isinstance(entry, Schema | Payload) else entry
        for key, check in _NAMING_KEYS.get(type(entry), ()):
            if getattr(record, key, None):
                yield from (((*path, key, *below), message) for below, message in check(entry, context))


def _iter_entries(context: Context) -> _Entries:
    content = context.file.content
    yield (), content
    for path, part in context.file.iter_parts():
        if isinstance(part, Definition):
            yield path, part
        yield from _iter_schemas(path, part, Ref(part.name) if isinstance(part, Definition) else part.type, context)
    if not isinstance(content, DiscoveryFile):
        return
    if source := context.project.imported.own_source:
        yield from ((("servers", str(index)), server) for index, server in enumerate(source.servers))
        yield from ((("security_schemes", scheme.name), scheme) for scheme in source.security_schemes)
    for operation in content.operations:
        if operation.is_rest:
            yield from _iter_operation(operation, context)


def _iter_operation(operation: Operation, context: Context) -> _Entries:
    start = ("operations", operation.request)
    yield start, operation
    if operation.body:
        yield from _iter_payload((*start, "body"), Payload(operation.body, operation), context)
    for response in operation.responses:
        path = (*start, "responses", response.code)
        yield from _iter_payload(path, Payload(response, operation), context)
        for header in response.headers:
            yield from _iter_schemas((*path, "headers", header.name), header, header.type, context)


def _iter_payload(path: EntryPath, payload: Payload, context: Context) -> _Entries:
    yield path, payload
    yield from _iter_schemas((*path, "facts"), payload.record.facts, payload.record.type, context)
    for media in payload.record.content:
        yield from _iter_schemas((*path, "content", media.name, "facts"), media.facts, media.type, context)


def _iter_schemas(path: EntryPath, keywords: Keywords | None, type_: Type | None, context: Context) -> _Entries:
    """Yield the schema of a value, and then those under `items`."""
    if keywords is None or type_ is None:
        return
    yield path, Schema(keywords, type_)
    if keywords.items:
        match ResolvedType(type_, Keywords(), context.fields.definitions).type:
            case Array(inner) | Map(inner):
                yield from _iter_schemas((*path, "items"), keywords.items, inner, context)
