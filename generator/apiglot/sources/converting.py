"""Convert source documents to a model.

The steps are: parse each file into documents, read those into `Parts` (CRDs first), assemble the pages, and apply
`--only`. Throughout, `Notes` collects the warnings and everything that is left out.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from pathlib import PurePosixPath
from typing import Any

import msgspec
from msgspec.structs import asdict

from apiglot.errors import SourceError
from apiglot.kubernetes.stages.release import add_recognized_release, is_too_old
from apiglot.model.api import Api, Definition, Omission, Source
from apiglot.model.conventions import is_kind
from apiglot.model.media_types import SERIALIZATION_KEYWORDS
from apiglot.model.order import used_types
from apiglot.model.storage.type_chains import MAX_ALIAS_CHAIN, find_long_alias_chain
from apiglot.output import format_list, limit_repeats
from apiglot.sources.api_types import find_independent_sources
from apiglot.sources.assembly import Parts, assemble_model
from apiglot.sources.crds import xrd
from apiglot.sources.crds.crd import CustomResource, read_crd
from apiglot.sources.crds.olm import read_samples
from apiglot.sources.marks import is_document_marked
from apiglot.sources.openapi.reader import OpenApiReader
from apiglot.sources.options import ImportOptions, ReadContext
from apiglot.sources.positions import Positions
from apiglot.sources.reading.documents import InputFile, ParsedDocument, named_schemas, parse_documents
from apiglot.sources.reading.references import Registry
from apiglot.sources.report import LeftOut, Notes, left_out_lines
from apiglot.sources.result import ImportResult
from apiglot.sources.schemas.inheritance import inherit_fields
from apiglot.sources.schemas.zero_values import is_custom_resource
from apiglot.sources.selection import NOT_SELECTED, Selector, list_narrowed_sources, select_pages


def convert_documents(
    documents: Iterable[InputFile], only: Iterable[Selector], listed: Iterable[Selector], options: ImportOptions
) -> ImportResult:
    """Do the work of `import_documents`, which describes the arguments and errors."""
    notes = Notes()
    parsed_documents: list[ParsedDocument] = []
    files = sorted(documents, key=lambda document: (document.name, document.source))
    for document in files:
        notes.source = document.source
        with _skip_on_error(document, document.name, options, notes):
            parsed_documents.extend(parse_documents(document, options.limits, notes, trace=options.trace))
    context = ReadContext(notes=notes, **asdict(options))
    parsed_files = {document.file.name for document in parsed_documents}
    # A CRD passes its mark to its kinds instead. A marked OpenAPI document may contradict the public one beside it.
    marked = [each for each in parsed_documents if each.format.startswith("openapi") and is_document_marked(each.data)]
    keeps_marked = options.show_internal or (options.only_compares and len(marked) == len(parsed_documents))
    for parsed in () if keeps_marked else marked:
        notes.source = parsed.source
        context.omit("internal", "marked document", "it has x-internal", parsed.at)
        parsed_documents.remove(parsed)
    if not parsed_documents:
        raise SourceError(f"nothing to import; expected OpenAPI documents or CRDs{_describe_left_out(notes)}")
    try:
        parts = _read_documents(parsed_documents, files, context)
    except RecursionError:
        message = "schemas are nested too deeply; move inner ones to named schemas"
        raise SourceError(message, where=parsed_documents[0].where) from None
    if not parts.definitions and not parts.operations:
        message = f"the document has no schemas and no paths; check that it is complete{_describe_left_out(notes)}"
        raise SourceError(message, where=parsed_documents[0].where)
    assembled, alternative_keys = assemble_model(parts, options.parameters)
    whole = _read_versions_from_names(add_recognized_release(assembled), parsed_documents)
    given = tuple(only)
    selectors = given or tuple(listed)
    names = {source.name for source in whole.sources}
    narrowed = names if given else list_narrowed_sources(whole, selectors)
    api = select_pages(whole, selectors, names - narrowed) if narrowed else whole
    unselected = _count_unselected(whole, api, "not selected by --only" if given else "not listed in `only`")
    if unselected:
        api = _record_unselected(api, unselected, narrowed)

    without_api = {file.name for file in files} - parsed_files - notes.referenced_files
    parameters = {parsed.operation.request: parsed.parameters for parsed in parts.operations.values()}
    selectable = [page for page in whole.pages() if page.source in narrowed]
    unmatched = [selector for selector in selectors if not any(map(selector.selects, selectable))]
    return ImportResult(
        positions=Positions(api, parameters, (*parts.registry.traced_files, *files)) if options.trace else None,
        skipped_files=dict.fromkeys(sorted(without_api)) | notes.errors,
        api=api,
        whole=whole if narrowed else None,
        alternative_keys=alternative_keys,
        warning_summary=tuple(limit_repeats(notes.warnings.items())),
        left_out=tuple(sorted((*notes.left_out(), *unselected), key=lambda item: (item.reason, item.what))),
        broken_references=tuple(sorted(notes.broken_references, key=lambda broken: (broken.where, broken.ref))),
        unplaced=_list_unplaced_kinds(whole, parts),
        unmatched=tuple(map(str, unmatched)),
    )


def _describe_left_out(notes: Notes) -> str:
    return "".join(f"; left out: {line}" for line in left_out_lines(notes.left_out()))


def _record_unselected(api: Api, unselected: list[LeftOut], names: Collection[str]) -> Api:
    omissions = tuple(Omission(reason=part.reason, what=part.what, explanation=part.explanation) for part in unselected)
    sources = (
        msgspec.structs.replace(source, left_out=source.left_out + omissions) if source.name in names else source
        for source in api.sources
    )
    return msgspec.structs.replace(api, sources=tuple(sources))


def _list_unplaced_kinds(api: Api, parts: Parts) -> tuple[str, ...]:
    """Return the names of the kinds on common pages, but only if no path serves any kind."""
    if api.resources:
        return ()
    independent = find_independent_sources(parts.sources, api.standalone_operations, parts.definitions)
    first_types = (page.definitions[0] for page in api.common if page.source not in independent)
    return tuple(sorted(definition.short_name for definition in first_types if is_kind(definition)))


@contextmanager
def _skip_on_error(file: InputFile, name: str, options: ImportOptions, notes: Notes) -> Iterator[None]:
    """Turn an error into a note if the file was only found in a folder and the import is not strict."""
    try:
        yield
    except SourceError as error:
        if options.strict or not file.found:
            raise
        notes.errors.setdefault(file.name, error)
        notes.add("other-file", name, error.message)


def _read_documents(documents: list[ParsedDocument], files: Iterable[InputFile], context: ReadContext) -> Parts:
    """Read all documents. CRDs come first, because they contain more than a server publishes of them."""
    parts = Parts(context.notes, trace=context.trace)
    for document in documents:
        context.notes.source = document.source
        if document.format == "olm":
            for gvk, sample in read_samples(document.data, document.where, context.notes):
                parts.samples[gvk].append(sample)
        elif document.format in ("crd", "xrd"):
            _read_crd(document, parts, context)
    apis = [document for document in documents if document.format.startswith("openapi")]
    _read_openapi(apis, files, parts, context)
    if name := find_long_alias_chain(parts.definitions.values()):
        message = f"{name} starts a chain of more than {MAX_ALIAS_CHAIN} `$ref`; refer to the last schema directly"
        raise SourceError(message, where=parts.origins[name].where)
    parts.definitions = inherit_fields(parts.definitions, context.limits)
    for name, source in parts.sources.items():
        parts.sources[name] = _record_omissions(source, context.notes.list_omissions(name))
    if kinds := _find_custom_kinds_from_v2(parts):
        context.notes.warn(
            "OpenAPI v2 lacks the defaults, short names and columns of custom resources "
            f"({format_list(sorted(kinds), 5)}); import their CRDs too, or use --cluster"
        )
    return parts


def _find_custom_kinds_from_v2(parts: Parts) -> set[str]:
    """Return the short names of the custom resources that were read from OpenAPI v2, and not from their CRDs."""
    kinds = set()
    for definition in parts.definitions.values():
        if parts.origins[definition.name].format != "openapi-v2":
            continue
        if is_custom_resource(definition.name, definition.kinds) and _is_inlined(definition, parts):
            kinds.add(definition.short_name)
    return kinds


def _record_omissions(source: Source, left_out: tuple[Omission, ...]) -> Source:
    """Store a source's omissions, and mark an omitted `xml`, `encoding` or `contentMediaType` as misplaced.

    Without that mark, the diff would take the model for one of a release that could not read those keywords.
    """
    omitted = set() if source.format == "crd" else {omission.what for omission in left_out}
    misplaced = tuple(sorted(omitted & {*SERIALIZATION_KEYWORDS, "contentMediaType"}))
    return msgspec.structs.replace(source, left_out=left_out, misplaced_keywords=misplaced)


def _is_inlined(kind: Definition, parts: Parts) -> bool:
    """Return whether a kind references no named type but ObjectMeta, as is true of every published CRD."""
    nested_types = parts.roots.keys()
    return all(name in nested_types or ".ObjectMeta" in name for name in used_types(kind))


def _read_crd(document: ParsedDocument, parts: Parts, context: ReadContext) -> None:
    crd = document._replace(format="crd")
    versions: list[CustomResource] = []
    with _skip_on_error(document.file, document.where, context, context.notes):
        contents = [document.data]
        if document.format == "xrd":
            contents = list(xrd.derive_crds(document.data, document.at, context))
            context.omit_keys(document.data["spec"].keys() - xrd.READ_KEYS, document.at.child("spec"))
        # One assignment, so that an error in an XRD's second CRD also skips its first.
        versions = [version for data in contents for version in read_crd(crd._replace(data=data), context)]
        parts.sources.setdefault(document.source, Source(name=document.source, format="crd"))
    # Outside the block: a conflict with another document is never skipped.
    for version in versions:
        parts.add_custom_resource(version, crd)


def _read_openapi(apis: list[ParsedDocument], files: Iterable[InputFile], parts: Parts, context: ReadContext) -> None:
    registry = parts.registry = Registry(files, apis)
    from_crds = frozenset(parts.definitions)
    seen: dict[str, Any] = {}
    for document in apis:
        context.notes.source = document.source
        source = parts.sources.get(document.source)
        if source is None or source.format == "crd":  # Only an OpenAPI document has a title and a version.
            source = _create_source(document)
        schemas = named_schemas(document)
        # The documents of one server repeat shared schemas, which are read once. Tracing needs every position.
        repeated = {name for name in schemas if name in seen and seen[name] == schemas[name]}
        if not context.trace:
            seen = schemas | seen  # The first schema of each name stays.
        contents = OpenApiReader(document, source, registry, context).read(skip=from_crds | repeated)
        parts.sources[document.source] = contents.source
        for definitions in contents.definitions:
            parts.add_definitions(definitions, document)
        for operation in contents.operations:
            parts.add_operation(operation, document)
    context.notes.retract_files(registry.referenced_files)


def _create_source(document: ParsedDocument) -> Source:
    info = document.data.get("info")
    info = info if isinstance(info, dict) else {}
    return Source(
        name=document.source,
        format="openapi-v2" if document.format == "openapi-v2" else "openapi-v3",
        title=str(info.get("title") or ""),
        version="" if info.get("version") == "unversioned" else str(info.get("version") or ""),
    )


def _read_versions_from_names(api: Api, documents: Iterable[ParsedDocument]) -> Api:
    """Take a missing version from the file name, where it follows the source's title: `kubernetes-1.36.json`.

    The name of the source cannot tell, because it stays when a newer file replaces the source.
    """
    paths = {document.source: _name_file_or_folder(document.file) for document in documents}
    sources = []
    for source in api.sources:
        pattern = rf"{re.escape(source.title)}[-_](?P<version>v?\d+(?:\.\d+)+)"
        named = re.match(pattern, paths.get(source.name, ""), re.IGNORECASE)
        if named and not source.version and not is_too_old(api, source.name, named["version"]):
            sources.append(msgspec.structs.replace(source, version=named["version"]))
        else:
            sources.append(source)
    return msgspec.structs.replace(api, sources=tuple(sources))


def _name_file_or_folder(file: InputFile) -> str:
    """Return the name of a file, or of the folder in which it was found."""
    if file.found:
        folder = file.name.removesuffix(file.member)
        return PurePosixPath(folder).name
    return PurePosixPath(file.name).name


def _count_unselected(whole: Api, api: Api, explanation: str) -> list[LeftOut]:
    counts = {
        "kinds": len(whole.resources) - len(api.resources),
        "common definitions": len(whole.common) - len(api.common),
        "operations without a kind": len(whole.standalone_operations) - len(api.standalone_operations),
    }
    return [
        LeftOut(reason=NOT_SELECTED, what=what, explanation=explanation, count=count)
        for what, count in counts.items()
        if count
    ]
