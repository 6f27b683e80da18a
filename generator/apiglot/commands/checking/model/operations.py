"""Check the operations that an author has listed by hand. A mistake in a set of operations is a `ModelError`."""

from collections.abc import Iterable, Iterator

from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.model.api import Api, Operation, Resource, Source
from apiglot.model.operation_faults import find_operation_faults, find_undefined_schemes
from apiglot.model.overlays import baseline
from apiglot.model.short_forms.rest_api import is_handwritten_rest
from apiglot.model.storage.files import index_files, split_into_files
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.model.suggestions import suggest_name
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
        if not faults:
            continue
        lines = YamlLines(project.model_texts[paths[stem]])
        # Every operation inherits a mistake under `all`, which is reported once.
        located = dict.fromkeys((_find_line(lines, operation, key), message) for operation, key, message in faults)
        for line, message in located:
            yield create_finding("operation-invalid", f"{project.config.paths.model}/{paths[stem]}", message, line=line)


def check_tags(project: ProjectState) -> Iterator[Finding]:
    """Report a name in `tags` or `tag_groups` of discovery.yaml that matches no operation. It is usually misspelled."""
    source = project.imported.own_source
    if source is None:
        return
    faults = list(_find_unused_tags(source, project.imported.standalone_operations))
    path = index_files(project.model_texts)["discovery"]
    lines = YamlLines(project.model_texts[path])
    for place, message in faults:
        line = lines.find(place) or lines.find(place[:1]) or 1
        yield create_finding("tag-unused", f"{project.config.paths.model}/{path}", message, line=line)


def _find_unused_tags(source: Source, operations: Iterable[Operation]) -> Iterator[tuple[tuple[str, ...], str]]:
    """Yield the place in discovery.yaml and a message for each name that matches nothing."""
    requests: dict[str, set[str]] = {}
    for operation in filter(is_handwritten_rest, operations):
        for name in operation.tags:
            requests.setdefault(name, set()).add(operation.request)

    places = [("tags", tag.name) for tag in source.tags]
    grouped = [("tag_groups", group.name, "tags", name) for group in source.tag_groups for name in group.tags]
    for place in (*places, *grouped):
        if (name := place[-1]) not in requests:
            advice = suggest_name(name, requests) or "; give it to one, or remove it"
            yield place, f"no operation has the tag {name!r}{advice}"
    for tag in source.tags:
        known = requests.get(tag.name, ())
        for request in tag.operations:
            if known and request not in known:
                advice = suggest_name(request, known) or "; write its method and path, or remove it"
                place = ("tags", tag.name, "operations", request)
                yield place, f"the tag {tag.name!r} has no operation {request!r}{advice}"


def _list_schemes(api: Api, source_name: str) -> list[str]:
    sources = (*api.sources, api.own_source) if api.own_source else api.sources
    source = next((source for source in sources if source.name == source_name), None)
    return [scheme.name for scheme in source.security_schemes] if source else []


def _find_line(lines: YamlLines, operation: Operation, key: str) -> int:
    """Return the line of an operation's key, or of the shared key that it inherits, or else of the operation."""
    entry = ("operations", operation.request)
    places: list[tuple[str, ...]] = [(*entry, key)]
    if key == "parameters":
        places.append((*entry, "parameter_groups"))
    places += [("all", key), entry, ("operations",)]
    return next(lines.find(place) for place in places if place in lines)
