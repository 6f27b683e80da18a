"""Summarize an import for the user, in lines such as `removed: 1 field that the source no longer has: Lamp.watts`.

Three models occur here: `current` is the project's model before the import, `api` the one after it, and `imported` that
of the imported documents alone.
"""

import shlex
from collections import Counter
from collections.abc import Collection, Container, Iterator
from itertools import chain
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.commands.importing.broken_references import describe_broken_references, list_other_omissions
from apiglot.commands.importing.language_hint import suggest_source_locale
from apiglot.commands.importing.listed_kinds import add_unlisted_parts, describe_unlisted_kinds
from apiglot.commands.importing.missing_descriptions import warn_of_missing_descriptions
from apiglot.config import ConfigFile
from apiglot.kubernetes.stages.release import describe_releases
from apiglot.model.api import Api, Definition, Keywords, Page, Resource
from apiglot.model.handwritten import match_types
from apiglot.model.merging import MergedModel
from apiglot.model.overlays.overlay import EntryPath
from apiglot.model.parameter_identity import list_schema_differences
from apiglot.model.paths import locate_types, operation_stem
from apiglot.model.suggestions import suggest_name
from apiglot.model.views.withholding import Withheld, has_internal_parts, list_incomplete_operations, withhold_internal
from apiglot.output import StatusLine, create_warning, format_count, format_list
from apiglot.sources import ImportResult, Selector, left_out_lines
from apiglot.sources.selection import find_missing_types
from apiglot.workspace.state import ProjectState

_NAMED_SOURCES = 3
_NAMED_KINDS = 5


def describe_import(
    project: ProjectState, result: ImportResult, api: Api, sources: frozenset[str], kept: Container[EntryPath] = ()
) -> Iterator[StatusLine]:
    """Yield the hints and warnings of an import of `sources`, and then its effects on the model.

    `kept` has the edited entries that move to overlays. One that was added by hand was never in the source.
    """
    if not result.api.resources:
        yield StatusLine(_explain_missing_kinds(result))
    yield from map(StatusLine, suggest_source_locale(result.api, project.config))
    yield from describe_releases(api, project.config.release, sources)
    yield from map(create_warning, result.warning_summary)
    yield from map(create_warning, describe_broken_references(result, project))
    yield from warn_of_missing_descriptions(result.api)
    # These are not warnings, which would fail a project with `strict` for a mistake of its source.
    yield from map(StatusLine, _describe_undefined_schemes(result.api))
    yield from map(StatusLine, _describe_effects(project, result, api, sources, kept))
    yield from describe_unlisted_kinds(project, result, api, sources)
    shows_all_internal = project.config.show_internal is True  # The setting can also be "used-types".
    if not shows_all_internal and has_internal_parts(result.api):
        withheld = project.withhold_internal(result.api)
        yield from map(StatusLine, _describe_internal_parts(result.api, withheld))
        yield from map(create_warning, _warn_of_incomplete_operations(result.api, withheld.api))


def _describe_effects(
    project: ProjectState, result: ImportResult, api: Api, sources: frozenset[str], kept: Container[EntryPath]
) -> Iterator[str]:
    """Yield one line for each thing that an import leaves out, removes, replaces or keeps."""
    yield from (f"left out: {line}" for line in left_out_lines(list_other_omissions(result, project)))
    in_sources = add_unlisted_parts(api, result.whole) if project.config.only and result.whole else api
    yield from _describe_removed_kinds(project.imported, in_sources)
    yield from _describe_other_removals(project.imported, in_sources, kept)
    yield from (f"replaced: {line}" for line in describe_takeovers(project.imported, result.api, sources))
    yield from _describe_kept_sources(project.imported, api, sources, project.config)


def _describe_undefined_schemes(api: Api) -> Iterator[str]:
    """Yield one line for each security scheme that operations use, and that their source does not define."""
    for source in api.sources:
        defined = [scheme.name for scheme in source.security_schemes]
        uses: Counter[str] = Counter()
        for operation in api.standalone_operations:
            if operation.is_rest and operation.source == source.name:
                uses.update({credential.scheme for credential in chain.from_iterable(operation.security)})
        for name in sorted(uses.keys() - defined):
            advice = suggest_name(name, defined) or "; define it in the source, or correct the name"
            yield (
                f"{source.name}: the security scheme {name!r} of {format_count(uses[name], 'operation')} is not "
                f"defined, so the samples do not send it{advice}"
            )


def _warn_of_incomplete_operations(api: Api, public: Api) -> Iterator[str]:
    if requests := list_incomplete_operations(api, public):
        remedy = "remove the mark if clients need that part"
        # Suggest the setting only if it would help.
        if list_incomplete_operations(api, withhold_internal(api, show="used-types").api) != requests:
            remedy = "to publish the marked types that public operations use, set `show_internal: used-types`"
        yield f"x-internal withholds a body or a required field of {format_list(requests, 10)}; {remedy}"


def _describe_internal_parts(api: Api, withheld: Withheld) -> Iterator[str]:
    stems, duplicates = locate_types(api), {page.stem for page in api.former}  # A duplicate has no mark in the source.
    parts: dict[str, Collection[str]] = {
        "operation": withheld.operations,
        "parameter": withheld.parameters,
        "type": [name for name in withheld.types if stems[name] not in duplicates],
        "field": withheld.fields,
        "server": _list_servers(api) - _list_servers(withheld.api),
        "security scheme": _list_schemes(api) - _list_schemes(withheld.api),
    }
    if counts := [format_count(len(names), noun) for noun, names in parts.items() if names]:
        yield f"not published because of x-internal: {', '.join(counts)}; to publish them, set `show_internal: true`"
    for source in withheld.api.sources:
        internal_schemes = [scheme for scheme in source.security_schemes if scheme.internal]
        for scheme in internal_schemes:
            yield f"the security scheme {scheme.name} is published despite x-internal, since an operation has no other"


def _list_servers(api: Api) -> set[str]:
    return {server.url for source in api.sources for server in source.servers}


def _list_schemes(api: Api) -> set[str]:
    return {scheme.name for source in api.sources for scheme in source.security_schemes}


def describe_kept_parts(imported: Api, merged: MergedModel) -> str:
    """Return a line that counts the hand-written parts that take the place of the source's, or "" if there are none."""
    handwritten = merged.handwritten
    kept_types = set(match_types(imported, handwritten).values())
    kinds = {page.gvk for page in imported.resources}
    requests = {operation.request for operation in imported.operations()}
    kept_kinds = [page for page in handwritten.resources if page.gvk in kinds]
    for page in kept_kinds:  # The types of a kind are not counted separately.
        kept_types -= {definition.name for definition in page.definitions}
    # The operations of a CRD are derived, and use the parameters of the project anyway.
    has_parameters = any(source.format != "crd" for source in imported.sources)
    parts: dict[str, Collection[str]] = {
        "kind": [page.kind for page in kept_kinds],
        "type": [name.rpartition(".")[2] for name in kept_types],
        "operation": [
            operation.request for operation in handwritten.standalone_operations if operation.request in requests
        ],
        "parameter": merged.replaced_parameters if has_parameters else (),
    }
    counts = [_count_and_name(names, noun) for noun, names in parts.items() if names]
    return f"kept as written by hand: {', '.join(counts)}" if counts else ""


def _count_and_name(names: Collection[str], noun: str) -> str:
    count = format_count(len(names), noun)
    return f"{count} ({', '.join(sorted(names))})" if len(names) <= _NAMED_KINDS else count


def describe_missing_types(whole: Api, merged: MergedModel, config: ConfigFile) -> Iterator[str]:
    """Yield the selectors that would add the types that the imported pages refer to, but cannot show."""
    known = {definition.name for definition in merged.api.definitions()} | config.links.keys()
    types_by_selector: dict[str, list[str]] = {}
    for name, selector in find_missing_types(whole, merged.imported.pages(), known).items():
        types_by_selector.setdefault(str(selector), []).append(name.rpartition(".")[2])
    for text, types in types_by_selector.items():
        addition = f"{text} to `only`" if config.only else f"--only {text}"
        yield f"not selected: {format_list(types, _NAMED_KINDS)}; to show the fields, add {addition}"


def describe_numbered_parameters(merged: MergedModel) -> Iterator[str]:
    """Yield a line for each parameter with a key like `limit.2`, because the hand-written one has another schema."""
    handwritten = {parameter.key: parameter for parameter in merged.handwritten.parameters}
    for parameter in merged.imported.parameters:
        key, _, number = parameter.key.rpartition(".")
        if key not in handwritten or not number.isdigit():
            continue
        if differences := list_schema_differences(handwritten[key], parameter):
            yield f"imported as {parameter.key}: the hand-written parameter {key} differs in {', '.join(differences)}"


def describe_unlisted_sources(api: Api, config: ConfigFile, imported: frozenset[str]) -> Iterator[str]:
    """After an import of the `sources` setting, name the other sources, whose pages stay."""
    for source in api.sources:
        pages = [page.definitions[0].short_name for page in api.pages() if page.source == source.name]
        requests = [operation.request for operation in api.standalone_operations if operation.source == source.name]
        names = [*dict.fromkeys(pages), *requests]
        if names and source.name not in imported and source.name not in config.sources:
            yield (
                f"kept: {format_list(names, _NAMED_KINDS)} of the source {source.name}, which apiglot.yml does not "
                f"list; to remove them, delete what has `source: {source.name}` in {config.paths.model}/"
            )


class Removals(NamedTuple):
    """The names of the parts that an import removes."""

    kinds: list[str]
    operations: list[str]
    types: list[str]


def list_removals(current: Api, api: Api, source: str = "", kept: Container[EntryPath] = ()) -> Removals:
    """Return the kinds, operations and types that an import removes, from one source or all.

    The operations and types on the page of a removed kind are not listed with it.
    """
    new_kinds = {page.gvk for page in api.resources}
    new_requests = {operation.request for operation in api.operations()}
    new_types = {definition.name for definition in api.definitions()}

    resources = current.resources
    common = current.common
    operations_without_kind = current.standalone_operations
    if source:
        resources = tuple(page for page in resources if page.source == source)
        common = tuple(page for page in common if page.source == source)
        operations_without_kind = tuple(
            operation for operation in current.standalone_operations if operation.source in {"", source}
        )
    staying = [page for page in resources if page.gvk in new_kinds]
    operations = [operation for page in staying for operation in page.operations]
    operations += operations_without_kind
    pages: list[Page] = [*staying, *common]
    definitions = [definition for page in pages for definition in page.definitions]
    new_requests.update(operation.request for operation in operations if ("operations", operation.request) in kept)
    new_types.update(definition.name for definition in definitions if ("definitions", definition.name) in kept)
    return Removals(
        kinds=[str(page.gvk) for page in resources if page.gvk not in new_kinds],
        operations=[operation.request for operation in operations if operation.request not in new_requests],
        types=[definition.short_name for definition in definitions if definition.name not in new_types],
    )


def _describe_other_removals(current: Api, api: Api, kept: Container[EntryPath]) -> Iterator[str]:
    removals = list_removals(current, api, kept=kept)
    new_types = {definition.name: definition for definition in api.definitions()}
    fields = []
    for owner in current.definitions():
        # The fields of a removed type are not listed.
        if owner.name in new_types:
            staying = {field.name for field in new_types[owner.name].fields}
            for field in owner.fields:
                if field.name not in staying and ("definitions", owner.name, "fields", field.name) not in kept:
                    fields.append(f"{owner.short_name}.{field.name}")
    for noun, names in (("operation", removals.operations), ("type", removals.types), ("field", fields)):
        # The versions of a kind have types of the same name.
        if distinct := dict.fromkeys(names):
            yield f"removed: {format_count(len(distinct), noun)} that the source no longer has: {', '.join(distinct)}"


def describe_takeovers(current: Api, imported: Api, sources: frozenset[str]) -> Iterator[str]:
    """Yield one line for each other source that an import overwrites."""
    for source, names in find_takeovers(current, imported, sources).items():
        yield f"{format_list(names, _NAMED_KINDS)} of the source {source}"


def find_takeovers(current: Api, imported: Api, sources: frozenset[str]) -> dict[str, list[str]]:
    """Return the kinds, and the differing types and operations, that an import takes from each other source."""
    kinds = {page.gvk for page in imported.resources}
    types = {definition.name: definition for definition in imported.definitions()}
    requests = {operation.request for operation in imported.operations()}
    sources_of_kinds = {page.source for page in current.resources}
    taken: dict[str, list[str]] = {}
    for page in current.pages():
        if isinstance(page, Resource) and page.gvk in kinds:
            names = [str(page.gvk)]
        else:
            shared = [definition for definition in page.definitions if definition.name in types]
            has_kinds = page.source in sources_of_kinds
            names = [old.short_name for old in shared if _is_other_type(old, types[old.name], only_fields=has_kinds)]
        taken.setdefault(page.source, []).extend(names)
    for operation in current.standalone_operations:
        is_kubernetes_discovery = not operation.tag
        if operation.request in requests and not is_kubernetes_discovery:
            taken.setdefault(operation.source, []).append(operation.request)
    taken.pop("", None)  # The hand-written parts.
    return {source: taken[source] for source in sorted(taken.keys() - sources) if taken[source]}


def _is_other_type(old: Definition, new: Definition, *, only_fields: bool) -> bool:
    """Kubernetes documents share types such as ObjectMeta. In REST APIs, an enum of the same name is another type."""
    if only_fields:
        return old.fields != new.fields
    # These come from the project and its other types, not from the schema.
    return old != replace(
        new, heading=old.heading, label=old.label, former_headings=old.former_headings, since=old.since
    )


def format_counts(api: Api) -> str:
    """Return a line such as `1 group, 3 kinds, 17 types, 63 fields, 32 operations, 98 descriptions`."""
    definitions = tuple(api.definitions())
    counts = (
        (len({resource.group for resource in api.resources}), "group"),
        (len(api.resources), "kind"),
        (len(definitions), "type"),
        (sum(len(definition.fields) for definition in definitions), "field"),
        (sum(1 for _ in api.operations()), "operation"),
        (len(set(_iter_descriptions(api)) - {""}), "description"),
    )
    return ", ".join(format_count(number, word) for number, word in counts)


def _iter_descriptions(api: Api) -> Iterator[str]:
    """Yield the descriptions of operations, responses, parameters, types and fields."""
    for operation in api.operations():
        yield from (operation.description, *(response.description for response in operation.responses))
    for parameter in api.parameters:
        yield from _iter_nested_descriptions(parameter)
    for definition in api.definitions():
        for schema in (definition, *definition.fields):
            yield from _iter_nested_descriptions(schema)


def _iter_nested_descriptions(schema: Keywords) -> Iterator[str]:
    yield schema.description
    if schema.items:
        yield from _iter_nested_descriptions(schema.items)


def _explain_missing_kinds(result: ImportResult) -> str:
    """Explain which pages an import without Kubernetes kinds creates."""
    if not result.unplaced:
        operations = (
            "operations are grouped by tag or first path segment, and " if result.api.standalone_operations else ""
        )
        return f"no kinds: {operations}types get their own pages"
    return (
        f"no kinds: no path serves {format_list(result.unplaced, _NAMED_KINDS)}, listed under common definitions; "
        "import their CRDs for groups, columns and operations"
    )


def _describe_removed_kinds(current: Api, api: Api) -> Iterator[str]:
    """List removed kinds, with advice if an unrelated document seems to share the source's name."""
    staying = {page.gvk for page in api.resources}
    removed = {page.gvk: page.source for page in current.resources if page.gvk not in staying}
    if not removed:
        return
    names = ", ".join(map(str, sorted(removed)))
    sources_with_kinds = {page.source for page in current.resources if page.gvk in staying}
    emptied = sorted(set(removed.values()) - sources_with_kinds)
    advice = f"; if this is not the next version of {', '.join(emptied)}, import each under its own --source name"
    count = format_count(len(removed), "kind")
    yield f"removed: {count} that the source no longer has: {names}{advice if emptied else ''}"


def describe_leftovers(whole: Api, api: Api, sources: set[str], only: Collection[Selector]) -> Iterator[StatusLine]:
    """List the selected kinds that the `whole` source no longer has, also if the import changes nothing."""
    imported = [page for page in api.resources if page.source in sources]
    selected = {page.gvk for selector in only for page in imported if selector.selects(page)}
    if gone := sorted(selected - {page.gvk for page in whole.resources}):
        kinds = f"{format_count(len(gone), 'kind')} that the source no longer has: {', '.join(map(str, gone))}"
        yield StatusLine(f"kept: {kinds}; --only removes nothing, so delete any unwanted model file", is_warning=True)


def _describe_kept_sources(
    current: Api, api: Api, imported_sources: frozenset[str], config: ConfigFile
) -> Iterator[str]:
    """Warn a user who may have meant to replace a source, but imported it under a new file name."""
    # A source that apiglot.yml lists, or that the model already has, cannot be the next version of another one.
    new_sources = imported_sources - {source.name for source in current.sources} - config.sources.keys()
    # A new source may be meant to replace any other of its format, whatever the version of that format is.
    formats = {source.name: source.format.partition("-")[0] for source in api.sources}
    new_formats = {formats[name] for name in new_sources if name in formats}
    names = [name for name, form in formats.items() if form in new_formats and name not in imported_sources]
    if not names:
        return
    pages = format_count(_count_pages(api, names), "page")
    document = "this document" if len(new_sources) == 1 else "one of these documents"
    pronoun = "it" if len(new_sources) == 1 else "that one"
    if len(names) == 1:
        yield (
            f"kept: {pages} of the source {names[0]}; "
            f"if {document} replaces it, import {pronoun} with --source {shlex.quote(names[0])}"
        )
        return
    yield (
        f"kept: {pages} of the sources {format_list(names, _NAMED_SOURCES)}; "
        f"if {document} replaces one of them, import {pronoun} with --source NAME"
    )


def _count_pages(api: Api, sources: Collection[str]) -> int:
    type_pages = [page for page in api.pages() if page.source in sources]
    operations = [operation for operation in api.standalone_operations if operation.source in sources]
    operation_pages = {(operation.source, operation_stem(operation)) for operation in operations}
    return len(type_pages) + len(operation_pages)
