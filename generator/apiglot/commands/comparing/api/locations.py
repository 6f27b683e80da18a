"""Find the file and line of a change."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from apiglot.changes.change import Change
from apiglot.changes.reports.content import Locator, locate_nothing
from apiglot.changes.rules import TEXT_RULES
from apiglot.commands.comparing.api.source_lines import SourceLines
from apiglot.commands.comparing.sides.loading import Side
from apiglot.model.api import Page, Resource
from apiglot.model.overlay import FOLDER as OVERLAYS
from apiglot.model.paths import Stems
from apiglot.model.yaml_reader import escape_pointer, index_lines
from apiglot.workspace.state import ProjectState, path_in_repository


def create_locator(project: ProjectState | None, revision: Side, base: Side, *, from_top: bool = False) -> Locator:
    """Return a function that locates a change in the revision's files, or else in the base's.

    The files are those of the model in a project, and otherwise the sources. With `from_top`, their paths start at
    the top of the repository, as annotations need.
    """
    if revision.documents:
        return _create_source_locator(revision, base, from_top=from_top)
    if project is None or not revision.texts:
        return locate_nothing
    folder = f"{path_in_repository(project.root) if from_top else ''}{project.config.paths.model}"
    models = (ModelLines(revision), ModelLines(base))

    def locate(change: Change) -> tuple[str, int] | None:
        place = next(filter(None, (model.locate(change) for model in models)), None)
        return (f"{folder}/{place[0]}", place[1]) if place else None

    return locate


def _create_source_locator(*sides: Side, from_top: bool) -> Locator:
    sources = [(side, SourceLines(side.documents)) for side in sides]

    def locate(change: Change) -> tuple[str, int] | None:
        for side, lines in sources:
            if place := lines.locate(change):
                document, line = place
                tree = side.inputs.tree if side.inputs else None
                if from_top and tree and document.path and tree.contains(document.path):
                    return tree.describe(document.path), line
                return document.name, line
        return None

    return locate


class ModelLines:
    """The line numbers of one model, computed per file on first use."""

    def __init__(self, side: Side) -> None:
        self._side = side
        pages = Stems(side.api).pages(side.api)
        self._pages = {page.definitions[0].name: (f"{stem}.yaml", page) for stem, page in pages}
        self._lines = cache(lambda path: index_lines(side.texts[path]))

    def locate(self, change: Change) -> tuple[str, int] | None:
        """Return the file and line of a change, or None if this model does not contain it."""
        for path, pointer in self._pointers(change):
            if path in self._side.texts:
                return path, self._lines(path).get(pointer, 1)
        return None

    def _find_overlay_entry(self, path: str, change: Change) -> Iterator[tuple[str, str]]:
        for key in (change.label, change.path) if path in self._side.texts else ():
            if (pointer := f"/texts/{escape_pointer(key)}") in self._lines(path):
                yield path, pointer

    def _pointers(self, change: Change) -> Iterator[tuple[str, str]]:
        """Yield candidate files and JSON Pointers, most specific first."""
        if change.page in self._pages:
            path, page = self._pages[change.page]
            if change.rule in TEXT_RULES and change.adjustment != "under-overlay":
                yield from self._find_overlay_entry(f"{OVERLAYS}{path}", change)
            yield from ((path, pointer) for pointer in _iter_page_pointers(page, change))
        elif change.path.startswith(("query ", "path ", "header ")):
            name = change.path.split(" ", 1)[1].split()[0]
            for index, parameter in enumerate(self._side.api.parameters):
                if name in (parameter.key, parameter.name):
                    yield "parameters.yaml", f"/parameters/{index}"
        else:
            for index, operation in enumerate(self._side.api.discovery):
                if operation.request in change.path:
                    yield "discovery.yaml", f"/operations/{index}"


def _iter_page_pointers(page: Page, change: Change) -> Iterator[str]:
    """Yield candidate JSON Pointers in a page's file, most specific first."""
    for index, definition in enumerate(page.definitions):
        if definition.name == change.type:
            names = [field.name for field in definition.fields]
            field = f"/fields/{names.index(change.field)}" if change.field in names else ""
            yield f"/definitions/{index}{field}"
    for index, operation in enumerate(page.operations if isinstance(page, Resource) else ()):
        if operation.request in (change.path, *change.operations):
            yield f"/operations/{index}"
    yield ""
