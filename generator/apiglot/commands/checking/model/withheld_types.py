"""Report the types that go with the first type of their file, although a published part needs them.

A file defines `Seed` and then `NewSeed`. With `hide: [Seed]`, both go, and an operation that takes a `NewSeed` shows no
fields. Publishing it could reveal what the author meant to hide, so the author has to decide.
"""

from collections.abc import Callable, Iterator

from msgspec.structs import replace

from apiglot.commands.checking.model.written_files import WrittenFile
from apiglot.config import compile_globs
from apiglot.diagnostics.finding import Finding
from apiglot.model.api import Api, CommonDefinition, Definition, Page
from apiglot.model.views.pruning import ROOT, build_type_graph, find_reachable
from apiglot.model.views.retargeting import rewrite_definitions
from apiglot.model.views.withholding import withhold_hidden
from apiglot.workspace.state import ProjectState


def check_withheld_types(project: ProjectState, files: list[WrittenFile]) -> Iterator[Finding]:
    """Report each needed type in a hand-written file whose first type is hidden or internal, at its line."""
    is_hidden = compile_globs(project.config.hide)
    pages = {page.definitions[0].name: page for page in project.api.pages()}
    withheld: list[tuple[WrittenFile, Page]] = []
    for file in files:
        page = pages.get(file.content.definitions[0].name) if isinstance(file.content, Page) else None
        if page and page.definitions[1:] and _is_withheld(page.definitions[0], project, is_hidden):
            withheld.append((file, page))
    if not withheld:
        return

    needed = _find_needed_types(project, [page for _, page in withheld], is_hidden)
    for file, page in withheld:
        first, *others = page.definitions
        for definition in others:
            if definition.name in needed and definition.name not in project.config.links:
                message = (
                    f"{definition.short_name} is withheld with {first.short_name}, the first type of this file, but a "
                    "published part needs it; move it to a file of its own, or withhold it too"
                )
                yield file.report("type-withheld", ("definitions", definition.name), message)


def _is_withheld(first: Definition, project: ProjectState, is_hidden: Callable[[str], bool]) -> bool:
    return is_hidden(first.name) or (first.internal and first.name in project.internal.types)


def _find_needed_types(project: ProjectState, pages: list[Page], is_hidden: Callable[[str], bool]) -> set[str]:
    """Return the types that published parts would reach if each type of the `pages` had a file of its own."""
    api = _split_pages(project.api, pages)
    trial = withhold_hidden(project.withhold_internal(api).api, is_hidden).api
    graph = build_type_graph(trial)
    published = (definition.name for definition in project.visible.api.definitions())
    return find_reachable([ROOT, *published], graph) & graph.keys()


def _split_pages(api: Api, pages: list[Page]) -> Api:
    """Return a model in which each type of the `pages` has a page of its own."""
    moved = {definition.name: definition for page in pages for definition in page.definitions[1:]}
    api = rewrite_definitions(api, removed=moved, rewrite=lambda definition: definition)
    return replace(api, common=(*api.common, *(CommonDefinition(definitions=(alone,)) for alone in moved.values())))
