"""Compare two models, and list their differences. `find_changes` is the entry point of this package."""

from collections.abc import Iterable, Iterator
from typing import Any

from apiglot.changes.change import Change, change_order
from apiglot.changes.conversion import compare_conversions
from apiglot.changes.counterexamples.search import attach_counterexamples
from apiglot.changes.location import Location
from apiglot.changes.models import Index, ModelPair
from apiglot.changes.naming import Namer
from apiglot.changes.replacements import split_replacement
from apiglot.changes.resources import compare_resources
from apiglot.changes.rest.extended_requests import excuse_kept_guarantees
from apiglot.changes.rest.operations import compare_operations
from apiglot.changes.rest.unread_parts import blank_unread_defaults, may_lack_sunset
from apiglot.changes.schemas.alternatives import align_alternatives
from apiglot.changes.schemas.constraints import compare_descriptions
from apiglot.changes.schemas.inherited import Inheritance
from apiglot.changes.schemas.structure import compare_definitions
from apiglot.changes.schemas.unreferenced import compare_unreferenced_subtypes
from apiglot.changes.verdicts.causes import hide_implied_changes
from apiglot.model.api import Api, Source, Tag
from apiglot.model.views.idioms import resolve_idioms
from apiglot.model.views.unserved import omit_unserved_operations


def find_changes(base: Api, revision: Api, *, examples: Iterable[Any] = (), search: bool = True) -> Iterator[Change]:
    """Yield every difference between two models, sorted by `change_order`.

    Args:
        base: The old model.
        revision: The new model.
        examples: Manifests to build counterexamples from. They are only read if a CRD change needs them.
        search: Whether to search for counterexamples.
    """
    if base == revision:
        return
    # Bring both models into one form, so that only differences in meaning remain.
    base, revision = blank_unread_defaults(omit_unserved_operations(base), omit_unserved_operations(revision))
    base = resolve_idioms(base, moves_enums=False)
    revision = resolve_idioms(revision, moves_enums=False)
    inheritance = Inheritance(align_alternatives(base, revision), revision)
    models = ModelPair(*inheritance.resolve())
    of_types = excuse_kept_guarantees(list(_compare_all_definitions(models)), models)
    differences = [
        *compare_resources(models),
        *compare_conversions(models),
        *inheritance.drop_copies(of_types),
        *compare_unreferenced_subtypes(models),
        *compare_operations(models),
        *_compare_introductions(models),
    ]
    differences = [change for change in differences if not _adds_unread_sunset(change, models)]

    # Prepare the report: hide what follows from another change, and use the names that pages show.
    namer = Namer(models)
    changes = []
    for change in hide_implied_changes(differences, models):
        changes += split_replacement(namer.name(change))
    if search:
        changes = attach_counterexamples(changes, models, examples)
    yield from sorted(inheritance.hide_repeats(changes), key=change_order)


def _adds_unread_sunset(change: Change, models: ModelPair) -> bool:
    """Return whether a sunset date may only look new, because the base's import skipped such dates."""
    return change.rule == "sunset-changed" and not change.base and may_lack_sunset(change, models.base)


def _compare_introductions(models: ModelPair) -> Iterator[Change]:
    """Compare the descriptions of REST documents and their tags."""
    old = _index_introductions(models.base)
    new = _index_introductions(models.revision)
    for name in old.keys() & new.keys():
        if old[name].description != new[name].description:
            yield from compare_descriptions(old[name], new[name], Location(path=name, label=name))


def _index_introductions(index: Index) -> dict[str, Source | Tag]:
    """Return the documents and the tags of a model, by their name in reports."""
    introductions: dict[str, Source | Tag] = {}
    for source in index.sources.values():
        introductions[f"API {source.title}"] = source
        for tag in source.tags:
            introductions[f"tag {tag.name}"] = tag
    return introductions


def _compare_all_definitions(models: ModelPair) -> Iterator[Change]:
    for verb, index, other in models.sides:
        for name in sorted(index.definitions.keys() - other.definitions.keys()):
            yield models.locate_definition(name).create_change(f"definition-{verb}")
    for name, old in models.base.definitions.items():
        new = models.revision.definitions.get(name)
        if new is not None and new != old:
            yield from compare_definitions(old, new, models)
