"""Find the file and line of a change."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from apiglot.changes.change import Change, is_at_or_below
from apiglot.changes.reports.content import Locator, locate_nothing
from apiglot.changes.rules import TEXT_RULES
from apiglot.commands.comparing.api.source_lines import SourceLines
from apiglot.commands.comparing.sides.loading import Side
from apiglot.model.api import Page, Resource
from apiglot.model.overlays.overlay import FOLDER as OVERLAYS
from apiglot.model.paths import Stems
from apiglot.model.storage.comments import index_entries
from apiglot.sources import Document
from apiglot.workspace.state import ProjectState, path_in_repository

_EntryPath = tuple[str, ...]


def create_locator(project: ProjectState | None, revision: Side, base: Side, *, from_top: bool = False) -> Locator:
    """Return a function that locates a change in the revision's files, or else in the base's.

    The files are those of the model in a project, and otherwise the sources. If only the base has the place, and the
    revision still has its file, the line is 0: the old number would point at other content. With `from_top`, paths
    start at the top of the repository, as annotations need.
    """
    if revision.documents:
        return _create_source_locator(revision, base, from_top=from_top)
    if project is None or not revision.texts:
        return locate_nothing
    folder = f"{path_in_repository(project.root) if from_top else ''}{project.config.paths.model}"
    new_lines, old_lines = ModelLines(revision), ModelLines(base)

    def locate(change: Change) -> tuple[str, int] | None:
        place = new_lines.locate(change)
        if not place and (former := old_lines.locate(change, is_base=True)):
            place = (former[0], 0) if former[0] in revision.texts else former
        return (f"{folder}/{place[0]}", place[1]) if place else None

    return locate


def _create_source_locator(revision: Side, base: Side, *, from_top: bool) -> Locator:
    new_lines, old_lines = SourceLines(revision.documents), SourceLines(base.documents)
    kept_files = {_name_file(revision, document, from_top=from_top) for document in revision.documents}

    def locate(change: Change) -> tuple[str, int] | None:
        if place := new_lines.locate(change):
            return _name_file(revision, place[0], from_top=from_top), place[1]
        if place := old_lines.locate(change, is_base=True):
            file = _name_file(base, place[0], from_top=from_top)
            return file, 0 if file in kept_files else place[1]
        return None

    return locate


def _name_file(side: Side, document: Document, *, from_top: bool) -> str:
    tree = side.inputs.tree if side.inputs else None
    if from_top and tree and document.path and tree.contains(document.path):
        return tree.describe(document.path)
    return document.name


class ModelLines:
    """The line numbers of one model, computed per file on first use."""

    def __init__(self, side: Side) -> None:
        self._side = side
        pages = Stems(side.api).pages(side.api)
        self._pages = {page.definitions[0].name: (f"{stem}.yaml", page) for stem, page in pages}
        self._operations = {operation.request: operation for operation in side.api.operations()}
        self._lines = cache(lambda path: index_entries(side.texts[path]))

    def locate(self, change: Change, *, is_base: bool = False) -> tuple[str, int] | None:
        """Return the file and line of a change, or None if this model does not contain it."""
        if change.rule == "operation-removed" and not is_base and change.path in self._operations:
            return None  # The same path on another server is another operation.
        for path, entry in self._iter_entries(change):
            if path in self._side.texts and entry in self._lines(path):
                return path, self._lines(path)[entry] + 1 if entry else 1
        return None

    def _iter_entries(self, change: Change) -> Iterator[tuple[str, _EntryPath]]:
        """Yield candidate files and entries, most specific first."""
        if change.page in self._pages:
            path, page = self._pages[change.page]
            if change.rule in TEXT_RULES and change.adjustment != "under-overlay":
                yield from ((f"{OVERLAYS}{path}", ("texts", key)) for key in (change.label, change.path))
            yield from ((path, entry) for entry in _iter_page_entries(page, change))
        elif change.operations:
            yield from self._find_operation(change)

    def _find_operation(self, change: Change) -> Iterator[tuple[str, _EntryPath]]:
        """Yield the place of a parameter that several operations share, then that of the first operation."""
        api = self._side.api
        operation = self._operations.get(change.operations[0])
        if operation is None:
            return
        for parameter in api.parameters:
            is_changed = is_at_or_below(change.path, f"{parameter.location} {parameter.name}")
            if is_changed and parameter.key in operation.parameters:
                yield "parameters.yaml", ("parameters", f"{parameter.key} {parameter.name}")
        if operation in api.discovery:
            yield "discovery.yaml", ("operations", operation.request)
        for path, page in self._pages.values():
            if isinstance(page, Resource) and operation in page.operations:
                yield path, ("operations", operation.request)
                yield path, ("operations",)


def _iter_page_entries(page: Page, change: Change) -> Iterator[_EntryPath]:
    """Yield candidate entries in a page's file, most specific first. An author chooses their order and their form."""
    for name in (change.type, change.type.rpartition(".")[2]):
        yield "definitions", name, "fields", change.field
        yield "definitions", name
    for operation in page.operations if isinstance(page, Resource) else ():
        if operation.request in (change.path, *change.operations):
            yield "operations", operation.request
            yield ("operations",)
    yield ()
