"""Restore the types that published parts need from the file of a type that was removed.

A page goes with its first type. Suppose that a file defines `Seed` and then `NewSeed`, and that only a hidden operation
uses `Seed`. If a public operation takes a `NewSeed`, that type gets the page, under its own name.
"""

import posixpath
from collections.abc import Callable, Collection, Container
from itertools import count

from msgspec.structs import asdict, replace

from apiglot.model.api import Api, CommonDefinition, Definition, Resource
from apiglot.model.order import sort_for_reading
from apiglot.model.paths import Stems
from apiglot.model.subtypes import Subtypes
from apiglot.model.views.pruning import ROOT, TypeGraph, build_type_graph, find_reachable


class RenamedPage(CommonDefinition, frozen=True, kw_only=True):
    """A page that has lost the first type of its file, so that its stem names no model file. Only views have it."""


def restore_needed_types(pruned: Api, full: Api, unused: Collection[str], hide: Callable[[Api], Api]) -> Api:
    """Return a model with the types that its published parts reach.

    Args:
        pruned: The model without the `unused` types and their pages.
        full: The model that still has them.
        unused: The types that go because of other parts, although the author did not withhold them.
        hide: Removes the parts that `hide` names, which need nothing. It takes a whole file with its first type.
    """
    kept = {definition.name for definition in pruned.definitions()}
    # Hiding is slow, and few models have a type to restore.
    if not unused or _find_published_types(full, kept, unused).keys() <= {ROOT, *kept}:
        return pruned
    graph = _find_published_types(hide(full), kept, unused)
    published = kept.union(graph)

    def select_types[PageT: (Resource, CommonDefinition)](page: PageT) -> PageT:
        definitions = (definition for definition in page.definitions if definition.name in published)
        return replace(page, definitions=tuple(definitions))

    common = [select_types(page) for page in full.common if page.definitions[0].name in published]
    api = replace(pruned, resources=tuple(map(select_types, full.resources)), common=tuple(common))
    taken_stems = {stem for stem, _ in Stems(api).pages(api)}
    for page in full.common:
        first, restored = page.definitions[0], select_types(page)
        if first.name not in published and restored.definitions:
            renamed = _remove_traces(_lead_with_reached_type(restored, graph), first)
            common.append(_claim_stem(renamed, api, taken_stems))
    common.sort(key=lambda page: page.definitions[0].name)
    return replace(api, common=tuple(common))


def _find_published_types(api: Api, kept: set[str], unused: Container[str]) -> TypeGraph:
    """Return the part of a model's graph that its operations and the `kept` types reach."""
    definitions = {definition.name: definition for definition in api.definitions()}
    graph = build_type_graph(api)
    subtypes = Subtypes(definitions)
    for name, definition in definitions.items():
        # A discriminator also selects the children that its mapping omits, unless only withheld parts used them.
        if definition.discriminator:
            graph[name].update(child for child in subtypes.find(name) if child not in unused)
    reached = find_reachable([ROOT, *kept], graph)
    return {name: used for name, used in graph.items() if name in reached}


def _lead_with_reached_type(page: CommonDefinition, graph: TypeGraph) -> CommonDefinition:
    """Return a page that starts with the first of its types that an operation or another page uses directly."""
    own_names = {definition.name for definition in page.definitions}
    entries = {name for user, used in graph.items() if user not in own_names for name in used}
    entries_first = sorted(page.definitions, key=lambda definition: definition.name not in entries)
    return replace(page, definitions=sort_for_reading(entries_first))


def _remove_traces(page: CommonDefinition, former_first: Definition) -> CommonDefinition:
    """Return a page without the slug and links of its former first type, and without its name in any heading."""
    prefix = f"{former_first.short_name}."  # An inline type is headed by its path, such as `Seed.coat`.
    definitions = []
    for definition in page.definitions:
        heading, label = definition.heading.removeprefix(prefix), definition.label.removeprefix(prefix)
        definitions.append(replace(definition, heading=heading, label=label))
    return RenamedPage(**asdict(replace(page, slug="", links=(), definitions=tuple(definitions))))


def _claim_stem(page: CommonDefinition, api: Api, taken_stems: set[str]) -> CommonDefinition:
    """Give a renamed page a numbered slug if its stem is taken, because a clash would change both URLs."""
    stem = preferred = Stems(replace(api, common=(page,))).of(page)
    numbers = count(2)
    while stem in taken_stems:
        stem = f"{preferred}-{next(numbers)}"
    taken_stems.add(stem)
    return page if stem == preferred else replace(page, slug=posixpath.basename(stem))
