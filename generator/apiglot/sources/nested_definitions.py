"""Correct the types that come from a `$defs` or `definitions` inside another schema.

Each such entry is imported, even if nothing refers to it. Two cases can only be settled once all documents are read:

- Merging `allOf` moves an entry from `Trip/allOf/0/$defs/Quay` to `Trip/$defs/Quay`. If a `$ref` names its real
  position, it is read twice. The duplicate stays in the model, because `hide` or an overlay may name it.
- A private type goes when it loses its last public user. An unused entry inside a marked object has no user to lose.
"""

from msgspec.structs import replace

from apiglot.model.api import Api, Definition, FormerPage
from apiglot.model.paths import Stems
from apiglot.model.views.pruning import ROOT, build_type_graph, find_reachable
from apiglot.model.views.retargeting import rewrite_definitions
from apiglot.sources.reading.references import Registry


def settle_nested_definitions(api: Api, registry: Registry) -> Api:
    """Return a model whose duplicates and unused entries of marked objects are internal. A duplicate redirects."""
    originals = registry.find_duplicates()
    candidates = {*originals, *(originals.get(name, name) for name in registry.inside_marks)}
    if not candidates:
        return api
    stems = {page.definitions[0].name: stem for stem, page in Stems(api).pages(api)}
    former = tuple(FormerPage(stem=stems[name], type=originals[name]) for name in originals if name in stems)
    unused = candidates - find_reachable([ROOT, *(stems.keys() - candidates)], build_type_graph(api))

    def mark(definition: Definition) -> Definition:
        return replace(definition, internal=True) if definition.name in unused else definition

    return rewrite_definitions(replace(api, former=former), removed=(), rewrite=mark)
