"""Check the operations that an author has listed by hand. A mistake in a set of operations is a `ModelError`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.model.api import Api, Operation, Resource
from apiglot.model.operation_faults import find_operation_faults, find_undefined_schemes
from apiglot.model.overlays import baseline
from apiglot.model.storage.comments import index_entries
from apiglot.model.storage.files import index_files, split_into_files
from apiglot.workspace.state import ProjectState


def check_operations(project: ProjectState) -> Iterator[Finding]:
    """Report a wrong method, action, parameter or scheme. Imported operations are as their source states them."""
    if project.reads_sources_directly:
        return
    api = project.imported
    parameters = {parameter.key: parameter for parameter in api.parameters}
    paths = index_files(project.model_texts)
    has_imports = baseline.FILE in project.model_files
    for stem, content in split_into_files(api).items():
        faults: list[tuple[Operation, str, str]] = []
        for operation in getattr(content, "operations", ()):
            source = content.source if isinstance(content, Resource) else operation.source
            is_imported = has_imports and source
            if is_imported:
                continue
            faults += ((operation, *fault) for fault in find_operation_faults(operation, parameters))
            if operation.is_rest and operation.security:
                messages = find_undefined_schemes(operation, _list_schemes(api, operation.source))
                faults += ((operation, "security", message) for message in messages)
        lines = index_entries(project.model_texts[paths[stem]]) if faults else {}
        # Every operation inherits a mistake under `all`, which is reported once.
        located = dict.fromkeys((_find_line(lines, operation, key), message) for operation, key, message in faults)
        for line, message in located:
            yield create_finding("operation-invalid", f"{project.config.paths.model}/{paths[stem]}", message, line=line)


def _list_schemes(api: Api, source_name: str) -> list[str]:
    sources = (*api.sources, api.own_source) if api.own_source else api.sources
    source = next((source for source in sources if source.name == source_name), None)
    return [scheme.name for scheme in source.security_schemes] if source else []


def _find_line(lines: Mapping[tuple[str, ...], int], operation: Operation, key: str) -> int:
    """Return the line of an operation's key, or of the shared key that it inherits, or else of the operation."""
    entry = ("operations", operation.request)
    places: list[tuple[str, ...]] = [(*entry, key)]
    if key == "parameters":
        places.append((*entry, "parameter_groups"))
    places += [("all", key), entry, ("operations",)]
    return next(lines[place] for place in places if place in lines) + 1
