"""The parts of a source that are shadowed: the project has written them by hand, so an import leaves them out.

The model does not show that a source has such a part. The record of origins does, so that its removal is noticed.
"""

from collections.abc import Collection, Mapping

from msgspec.structs import replace

from apiglot.commands.importing.origins import LastImport
from apiglot.model.api import Api, CommonDefinition, Resource
from apiglot.model.handwritten import match_types
from apiglot.model.order import sort_for_reading
from apiglot.model.paths import Stems
from apiglot.model.storage.files import index_files, read_format
from apiglot.workspace.state import ProjectState

_FIRST_FORMAT_WITH_SHADOWING = 8


def index_parts(api: Api) -> dict[str, str]:
    """Map each kind and each operation without a kind to its source: `apps/v1 Deployment`, `GET /books`."""
    kinds = {str(page.gvk): page.source for page in api.resources}
    return kinds | {operation.request: operation.source for operation in api.standalone_operations}


def list_shadowed_parts(
    handwritten: Api, imported: Api, origins: Mapping[str, LastImport], sources: Collection[str]
) -> dict[str, tuple[str, ...]]:
    """Return the hand-written kinds and operations that each of the fully imported `sources` has, or once had."""
    owners: dict[str, str] = {}
    for name in sorted(origins.keys() & sources):
        owners |= dict.fromkeys(origins[name].shadowed, name)
    owners |= index_parts(imported)
    handwritten_parts = sorted(index_parts(handwritten))
    shadowed = {}
    for name in sources:
        shadowed[name] = tuple(part for part in handwritten_parts if owners.get(part) == name)
    return shadowed


def list_shadowing_files(current: Api, handwritten: Api, imported: Api) -> list[str]:
    """Return the stems of the files with a hand-written kind, type or operation that an import has too."""
    shared_types = set(match_types(imported, handwritten).values())
    requests = {operation.request for operation in imported.operations()}
    stems = []
    for stem, page in Stems(current).pages(handwritten):
        if any(definition.name in shared_types for definition in page.definitions):
            stems.append(stem)
    if any(operation.request in requests for operation in handwritten.standalone_operations):
        stems.append("discovery")
    return sorted(stems)


def predates_shadowing(project: ProjectState) -> bool:
    """Return whether the model is from 0.7.0 or earlier, in which `--discard-edits` replaced hand-written parts."""
    path = index_files(project.model_texts).get("api")
    if not path:
        return False
    number = read_format(project.model_texts[path], f"{project.config.paths.model}/{path}")
    return number is not None and number < _FIRST_FORMAT_WITH_SHADOWING


def hand_over_to_import(current: Api, imported: Api) -> Api:
    """Return a model in which no hand-written kind, type or operation shadows one of an import."""
    sources_of_kinds = {page.gvk: page.source for page in imported.resources}
    sources_of_types = {definition.name: page.source for page in imported.pages() for definition in page.definitions}
    requests = {operation.request for operation in imported.operations()}

    def hand_over[PageT: (Resource, CommonDefinition)](page: PageT, source_of_kind: str = "") -> PageT:
        is_handwritten = not page.source
        if not is_handwritten:
            return page
        # The page stays for the merge to replace, which carries over its URL and the `since` of its fields.
        if source := source_of_kind or sources_of_types.get(page.definitions[0].name):
            return replace(page, source=source)
        remaining = [definition for definition in page.definitions if definition.name not in sources_of_types]
        return replace(page, definitions=sort_for_reading(remaining))

    operations = [
        operation
        for operation in current.standalone_operations
        if operation.source or operation.request not in requests
    ]
    return replace(
        current,
        resources=tuple(hand_over(page, sources_of_kinds.get(page.gvk, "")) for page in current.resources),
        common=tuple(map(hand_over, current.common)),
        standalone_operations=tuple(operations),
    )
