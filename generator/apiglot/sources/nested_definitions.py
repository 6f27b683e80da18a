"""Correct the types that come from a `$defs` or `definitions` inside another schema.

Each such entry is imported, even if nothing refers to it. Two cases can only be settled once all documents are read:

- Merging `allOf` moves an entry from `Trip/allOf/0/$defs/Quay` to `Trip/$defs/Quay`. If a `$ref` names its real
  position, it is read twice.
- A private type goes when it loses its last public user. An unused entry inside a marked object has no user to lose.
"""

from __future__ import annotations

from msgspec.structs import replace

from apiglot.model.api import Api, Definition, FormerPage
from apiglot.model.paths import Stems
from apiglot.model.views.pruning import ROOT, build_type_graph, find_reachable
from apiglot.model.views.retargeting import rewrite_definitions
from apiglot.sources.reading.references import Registry


def settle_nested_definitions(api: Api, registry: Registry) -> Api:
    """Return a model in which each duplicate is a redirect, and the unused entries of marked objects are internal."""
    originals = registry.find_duplicates()
    enclosed = {originals.get(name, name) for name in registry.inside_marks}
    if not (originals or enclosed):
        return api
    stems = {page.definitions[0].name: stem for stem, page in Stems(api).pages(api)}
    former = tuple(FormerPage(stem=stems[name], type=originals[name]) for name in originals if name in stems)
    used = find_reachable([ROOT, *(stems.keys() - enclosed - originals.keys())], build_type_graph(api))
    unused = enclosed - used

    def mark(definition: Definition) -> Definition:
        return replace(definition, internal=True) if definition.name in unused else definition

    return rewrite_definitions(replace(api, former=former), removed=originals, rewrite=mark)
