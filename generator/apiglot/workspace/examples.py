"""Give a model the author's manifests, without the fields that the project does not publish."""

from __future__ import annotations

from typing import TYPE_CHECKING

from apiglot.config import compile_globs
from apiglot.kubernetes.examples.hidden_fields import ManifestFilter
from apiglot.kubernetes.examples.samples import add_samples
from apiglot.model.api import Api, Definition
from apiglot.model.views.hiding import apply_hide_rules, include_inherited

if TYPE_CHECKING:
    from apiglot.workspace.model_state import ModelState


def add_examples(project: ModelState, api: Api) -> Api:
    """Return a model with the samples of the `examples` setting, and with no hidden field in any manifest."""
    api = add_samples(api, project.samples)
    has_manifests = any(kind.example or kind.samples for kind in api.resources)
    return create_manifest_filter(project).filter_api(api) if has_manifests else api


def create_manifest_filter(project: ModelState) -> ManifestFilter:
    """Return the filter for the fields that `hide` names or that are marked as internal."""
    definitions: dict[str, Definition] = {}
    hidden: set[str] = set()
    if project.config.hide:
        # Unlike `visible`, this model still has the types that are linked or merged.
        whole = project.whole
        definitions |= {each.name: each for each in whole.definitions()}
        hidden.update(apply_hide_rules(whole, include_inherited(whole, compile_globs(project.config.hide))).hidden)
    if internal := (*project.internal.types, *project.internal.fields):
        definitions |= {each.name: each for each in project.api.definitions()}
        hidden.update(internal)
    return ManifestFilter(definitions, hidden)
