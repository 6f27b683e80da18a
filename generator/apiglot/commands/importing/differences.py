"""Tell the author where a source differs from the hand-written parts of the model, which an import leaves alone."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.diff import find_changes
from apiglot.changes.rules import TEXT_RULES, get_rule
from apiglot.changes.wording import format_placeholders
from apiglot.kubernetes.stages.release import BUILT_IN_PREFIXES
from apiglot.model.api import Api, CommonDefinition, Resource
from apiglot.model.handwritten import match_types, rename_types
from apiglot.model.paths import Stems
from apiglot.model.storage.files import OPERATION_SETS, index_files
from apiglot.output import format_count, format_list, sanitize_line
from apiglot.sources import Selector
from apiglot.workspace.state import ProjectState

_LINES_PER_FILE = 10
_MAX_VALUE_LENGTH = 60
_NAMED_OPERATIONS = 1
_PARAMETER_LOCATIONS = ("path ", "query ", "header ", "cookie ")
_SILENT_RULES = frozenset({*TEXT_RULES, "definition-added", "definition-removed", "gvk-added", "gvk-removed"})
"""Wording is the author's. A type comes and goes with the field that has it, or is on a page that was not selected."""


def describe_differences(
    project: ProjectState, handwritten: Api, imported: Api, only: Iterable[Selector]
) -> Iterator[str]:
    """Yield a heading for each hand-written file that differs from the source, and a line for each difference.

    Args:
        project: The project before the import.
        handwritten: The hand-written part of its model.
        imported: The model of the imported documents alone, with the parts that the project has written itself.
        only: The selectors of the import.
    """
    own, source = _select_counterparts(handwritten, imported, project.imported)
    stems = {page.definitions[0].name: stem for stem, page in Stems(project.imported).pages(project.imported)}
    paths = index_files(project.model_texts)
    stems_of_types = {each.name: stems[page.definitions[0].name] for page in own.pages() for each in page.definitions}
    stems_of_requests = {each.request: "discovery" for each in own.discovery}
    for page in own.resources:
        stems_of_requests |= dict.fromkeys((each.request for each in page.operations), stems[page.definitions[0].name])

    sentences: defaultdict[str, list[str]] = defaultdict(list)
    for page in _find_removed_kinds(handwritten, imported, tuple(only)):
        sentences[stems[page.definitions[0].name]].append(f"there is no {page.gvk}")
    for change in sorted(find_changes(own, source, search=False), key=_rank):
        if change.level != "hidden" and change.rule not in _SILENT_RULES:
            for stem in _find_files(change, stems_of_types, stems_of_requests, paths):
                sentences[stem].append(_describe(change))

    for stem, lines in sorted(sentences.items()):
        yield f"review: {project.config.paths.model}/{paths[stem]} differs from the source, in which:"
        distinct = list(dict.fromkeys(lines))
        yield from (f"  {line}" for line in distinct[:_LINES_PER_FILE])
        if others := distinct[_LINES_PER_FILE:]:
            yield f"  and {format_count(len(others), 'other difference')}"


def _select_counterparts(handwritten: Api, imported: Api, current: Api) -> tuple[Api, Api]:
    """Return the hand-written parts that the source has too, and the source's version of them.

    Each side also gets the types that these lead to, so that the diff can compare two types of different names.
    """
    matches = match_types(imported, handwritten)
    imported = rename_types(imported, matches)
    shared_types = set(matches.values())
    shared_kinds = {page.gvk for page in handwritten.resources} & {page.gvk for page in imported.resources}
    own_requests = {operation.request for operation in handwritten.discovery}
    operations = tuple(operation for operation in imported.operations() if operation.request in own_requests)
    shared_requests = {operation.request for operation in operations}

    # An author need not say which version is stored.
    without_storage = {page.gvk for page in handwritten.resources if page.storage is None}

    def select(api: Api, **parts: object) -> Api:
        pages = [page for page in api.pages() if any(each.name in shared_types for each in page.definitions)]
        kinds = [page for page in pages if isinstance(page, Resource) and page.gvk in shared_kinds]
        # The other side has some types of these pages, but not their kinds and operations.
        others = [CommonDefinition(definitions=page.definitions) for page in pages if page not in kinds]
        resources = tuple(replace(page, storage=None) if page.gvk in without_storage else page for page in kinds)
        return replace(Api(resources=resources, common=tuple(others)), **parts)

    own_operations = tuple(operation for operation in handwritten.discovery if operation.request in shared_requests)
    own = select(handwritten, discovery=own_operations, parameters=current.parameters)
    return own, select(imported, discovery=operations, parameters=imported.parameters)


def _find_removed_kinds(handwritten: Api, imported: Api, only: tuple[Selector, ...]) -> Iterator[Resource]:
    """Yield Kubernetes' own kinds that its imported group no longer has. A custom group can have several sources."""
    kinds = {page.gvk for page in imported.resources}
    groups = {gvk.group for gvk in kinds}
    for page in handwritten.resources:
        is_covered = page.group in groups and (not only or any(selector.selects(page) for selector in only))
        if is_covered and page.gvk not in kinds and page.definitions[0].name.startswith(BUILT_IN_PREFIXES):
            yield page


def _rank(change: Change) -> tuple[bool, bool]:
    """Put fields first, then whole operations, and last the details of operations, such as their media types."""
    return not change.type, change.rule not in ("operation-added", "operation-removed")


def _find_files(
    change: Change, of_types: Mapping[str, str], of_requests: Mapping[str, str], paths: Mapping[str, str]
) -> list[str]:
    """Return the stems of the files in which the author has to make a change."""
    if change.type:
        stem = of_types.get(change.type) or of_types.get(change.page)
        return [stem] if stem else []
    is_listing = change.rule in ("parameter-added", "parameter-removed")
    if change.path.startswith(_PARAMETER_LOCATIONS) and not is_listing and "parameters" in paths:
        return ["parameters"]
    stems = {of_requests[request] for request in change.operations if request in of_requests}
    if change.page in of_types:
        stems.add(of_types[change.page])
    is_shared = len(stems) > 1 and "discovery" not in stems
    return [OPERATION_SETS] if is_shared and OPERATION_SETS in paths else sorted(stems)


def _describe(change: Change) -> str:
    values = {name: _shorten(value) or "nothing" for name, value in format_placeholders(change).items()}
    values["label"] = change.label
    sentence = get_rule(change.rule).text(change.variant).format_map(values)
    others = [request for request in change.operations if request not in sentence]
    if others:
        sentence += f" (in {format_list(others, _NAMED_OPERATIONS)})"
    return sanitize_line(sentence)


def _shorten(value: str) -> str:
    line = " ".join(value.split())
    return line if len(line) <= _MAX_VALUE_LENGTH else f"{line[:_MAX_VALUE_LENGTH]}..."
