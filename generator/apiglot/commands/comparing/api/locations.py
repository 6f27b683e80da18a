"""Find the file and line of a change.

Candidates are tried from the most specific to the least, and the first that exists wins. A changed `Lamp.spec.watts` is
shown at that field, and a removed one at `spec`. `SourceLines` searches source documents, and `ModelLines` the YAML
model.
"""

from collections.abc import Iterator
from functools import cache, cached_property
from itertools import chain

from msgspec.structs import replace

from apiglot.changes.change import Change, is_at_or_below
from apiglot.changes.reports.content import Locator, locate_nothing
from apiglot.changes.rules import TEXT_RULES
from apiglot.changes.shared_changes import get_part
from apiglot.commands.comparing.sides.loading import Side
from apiglot.errors import SourceError
from apiglot.model.api import Api, Operation, Page, Resource
from apiglot.model.overlays.overlay import FOLDER as OVERLAYS
from apiglot.model.paths import Stems
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.sources import InputFile, Limits
from apiglot.sources.importing import trace_documents
from apiglot.sources.positions import Positions
from apiglot.text.origins import Origin, get_origins
from apiglot.workspace.state import ProjectState, path_in_repository

_EntryPath = tuple[str, ...]
"""The keys of an entry in a model file, such as `("definitions", "Lamp")`. It is empty for the file as a whole."""


def create_locator(project: ProjectState | None, revision: Side, base: Side, *, from_top: bool = False) -> Locator:
    """Return a function that locates a change in the revision's files, or else in the base's.

    The files are those of the model in a project, and otherwise the sources. If only the base has the place, and the
    revision still has its file, the line is 0: the old number would point at other content. With `from_top`, paths
    start at the top of the repository, as annotations need.
    """
    is_read_from_sources = bool(revision.documents)
    if is_read_from_sources:
        return _create_source_locator(revision, base, from_top=from_top)
    has_model_files = bool(revision.texts)
    if project is None or not has_model_files:
        return locate_nothing
    prefix = path_in_repository(project.root) if from_top else ""
    folder = prefix + project.config.paths.model
    new_lines, old_lines = ModelLines(revision), ModelLines(base)
    added_keys = {key for _, key in base.api.group_additions}
    own_parameters = {" ".join(parameter.slot) for parameter in base.api.parameters if parameter.key in added_keys}

    def locate(change: Change) -> tuple[str, int] | None:
        # An imported kind loses the project's own parameter without an edit of its file.
        if change.rule == "parameter-removed" and get_part(change) in own_parameters and not change.by_overlay:
            return f"{folder}/operations.yaml", 0
        if place := new_lines.locate(change):
            file, line = place
            return f"{folder}/{file}", line
        if place := old_lines.locate(change, is_base=True):
            file, line = place
            return f"{folder}/{file}", 0 if file in revision.texts else line
        return None

    return locate


def _create_source_locator(revision: Side, base: Side, *, from_top: bool) -> Locator:
    new_lines, old_lines = SourceLines(revision), SourceLines(base)

    def locate(change: Change) -> tuple[str, int] | None:
        if place := new_lines.locate(change):
            document, line = place
            return _name_file(revision, document, from_top=from_top), line
        if place := old_lines.locate(change, is_base=True):
            document, line = place
            file = _name_file(base, document, from_top=from_top)
            kept_files = (_name_file(revision, kept, from_top=from_top) for kept in new_lines.positions.files.values())
            return file, 0 if file in kept_files else line
        return None

    return locate


def _name_file(side: Side, document: InputFile, *, from_top: bool) -> str:
    tree = side.inputs.tree if side.inputs else None
    if from_top and tree and document.path and tree.contains(document.path):
        return tree.describe(document.path)
    return document.name


class SourceLines:
    """The lines of one side's sources, which are traced on first use."""

    def __init__(self, side: Side) -> None:
        self._side = side

    @cached_property
    def positions(self) -> Positions:
        """The positions of the side's parts. The faults of a base are in the report already."""
        limits = self._side.inputs.config.limits if self._side.inputs else Limits()
        # With `found`, a file that describes no API is skipped.
        documents = [replace(document, found=True) for document in self._side.documents]
        try:
            return trace_documents(documents, limits)
        except SourceError:
            return Positions(Api(), {}, self._side.documents)

    def locate(self, change: Change, *, is_base: bool = False) -> tuple[InputFile, int] | None:
        """Return the place of a change. For a part that this side lacks, return that of its nearest owner."""
        if change.rule == "operation-removed" and not is_base and change.path in self.positions.operations:
            return None  # The same path on another server is another operation.
        candidates = chain(self._iter_in_type(change), self._iter_in_operation(change), self._iter_in_kind(change))
        origin = next(candidates, None)
        if origin is None:
            return None
        return self.positions.files[origin.file], self.positions.find_line(origin)

    def _iter_in_type(self, change: Change) -> Iterator[Origin]:
        """Yield the field, its type, and then the enclosing ones. An inline type has a name like `Lamp.spec`."""
        name, field_name = change.inner_field or (change.type, change.field)
        while name:
            if definition := self.positions.types.get(name):
                for field in definition.documented_fields:
                    if field.name == field_name:
                        yield from get_origins(field.name)
                is_whole_kind = change.gvk in definition.kinds and not field_name
                if is_whole_kind:
                    yield from self._iter_in_kind(change)
                yield from get_origins(definition.name)
            name, _, field_name = name.rpartition(".")

    def _iter_in_operation(self, change: Change) -> Iterator[Origin]:
        """Yield the changed part, such as `query limit` or `response 200`, and then its operation."""
        operations = self.positions.operations
        part = get_part(change).lower()
        for request in change.operations:
            if request not in operations:
                continue
            names = self._index_parts(operations[request])
            most_specific_first = sorted(names, key=len, reverse=True)
            for label in most_specific_first:
                if is_at_or_below(part, label.lower()):
                    yield from get_origins(names[label])
            yield from get_origins(operations[request].id)

        # A removed method is shown at its path, if another method remains there.
        paths = {request.partition(" ")[2] for request in change.operations}
        for sibling in operations.values():
            if sibling.path in paths:
                for file, method_pointer in get_origins(sibling.id):
                    yield Origin(file, method_pointer[:-1])

    def _index_parts(self, operation: Operation) -> dict[str, str]:
        """Map the path of each part of an operation to its traced name, a string that knows its place in the source."""
        parameters = self.positions.parameters.get(operation.request, ())
        names = {f"{parameter.location} {parameter.name}": parameter.name for parameter in parameters}
        for response in operation.responses:
            for header in response.headers:
                names[f"response {response.code} header {header.name}"] = header.name
            names[f"response {response.code}"] = response.code
        if operation.body and operation.body.content:
            names["body"] = operation.body.content[0].name
        return names

    def _iter_in_kind(self, change: Change) -> Iterator[Origin]:
        """Yield the version in a CRD, then the CRD's list of versions, or the whole CRD for a change to its group."""
        gvk = change.gvk
        same_version_first = sorted(self.positions.api.resources, key=lambda resource: resource.gvk != gvk)
        for resource in same_version_first:
            for file, pointer in get_origins(resource.version):
                # In a CRD, the pointer ends with ("spec", "versions", 0, "name").
                if pointer[-1] != "name":
                    continue
                versions_pointer = pointer[:-2]
                crd_pointer = pointer[:-4]
                if gvk and (resource.group, resource.kind) == (gvk.group, gvk.kind):
                    yield Origin(file, pointer if resource.gvk == gvk else versions_pointer)
                elif change.rule.startswith("group-") and resource.group == change.label:
                    yield Origin(file, crd_pointer)


class ModelLines:
    """The line numbers of one model, computed per file on first use."""

    def __init__(self, side: Side) -> None:
        self._side = side
        pages = Stems(side.api).pages(side.api)
        self._pages = {page.definitions[0].name: (f"{stem}.yaml", page) for stem, page in pages}
        self._operations = {operation.request: operation for operation in side.api.operations()}
        self._lines = cache(lambda path: YamlLines(side.texts[path]))

    def locate(self, change: Change, *, is_base: bool = False) -> tuple[str, int] | None:
        """Return the file and line of a change, or None if this model does not contain it."""
        if change.rule == "operation-removed" and not is_base and change.path in self._operations:
            return None  # The same path on another server is another operation.
        for path, entry in self._iter_overlay_entries(change) if change.by_overlay else self._iter_entries(change):
            if path in self._side.texts and entry in self._lines(path):
                return path, self._lines(path).find(entry) if entry else 1
        return None

    def _iter_overlay_entries(self, change: Change) -> Iterator[tuple[str, _EntryPath]]:
        """Yield the candidates in overlays. A patch has the shape of its model file, but names a parameter by key."""
        for path, entry in self._iter_entries(change):
            steps = ("parameters", entry[1].partition(" ")[0]) if path == "parameters.yaml" else entry
            yield OVERLAYS + path, ("patch", *steps)
            yield from ((OVERLAYS + path, (section, change.label)) for section in ("badges", "texts"))
        yield f"{OVERLAYS}api.yaml", ("patch",)

    def _iter_entries(self, change: Change) -> Iterator[tuple[str, _EntryPath]]:
        """Yield candidate files and entries, most specific first."""
        if change.operations:
            yield from self._find_parameter(change)
        if change.page in self._pages:
            path, page = self._pages[change.page]
            may_come_from_overlay = change.rule in TEXT_RULES and change.adjustment != "under-overlay"
            if may_come_from_overlay:
                yield from ((f"{OVERLAYS}{path}", ("texts", key)) for key in (change.label, change.path))
            yield from ((path, entry) for entry in _iter_page_entries(page, change))
        elif change.operations:
            yield from self._find_operation(change)

    def _find_parameter(self, change: Change) -> Iterator[tuple[str, _EntryPath]]:
        """Yield the place of a changed parameter. If an operation only takes up an existing one, it is what changed."""
        api = self._side.api
        operation = self._operations.get(change.operations[0])
        keys = set(operation.parameters if operation else ())
        if change.rule in ("parameter-added", "parameter-removed") and (change.page or not change.owners):
            keys &= {key for _, key in api.group_additions}
        for parameter in api.parameters:
            if parameter.key in keys and is_at_or_below(get_part(change), f"{parameter.location} {parameter.name}"):
                yield "parameters.yaml", ("parameters", f"{parameter.key} {parameter.name}")

    def _find_operation(self, change: Change) -> Iterator[tuple[str, _EntryPath]]:
        """Yield the place of the first operation of a change."""
        api = self._side.api
        operation = self._operations.get(change.operations[0])
        if operation is None:
            return
        if operation in api.standalone_operations:
            yield "discovery.yaml", ("operations", operation.request)
        for path, page in self._pages.values():
            if isinstance(page, Resource) and operation in page.operations:
                yield path, ("operations", operation.request)
                yield path, ("operations",)


def _iter_page_entries(page: Page, change: Change) -> Iterator[_EntryPath]:
    """Yield candidate entries in a page's file, most specific first. An author chooses their order and their form."""
    short_name = change.type.rpartition(".")[2]
    for name in (change.type, short_name):
        yield "definitions", name, "fields", change.field
        yield "definitions", name
    operations = page.operations if isinstance(page, Resource) else ()
    for operation in operations:
        if operation.request in (change.path, *change.operations):
            yield "operations", operation.request
            yield ("operations",)
    yield ()
