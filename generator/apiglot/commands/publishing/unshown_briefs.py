"""The briefs of the types that pages link to or describe elsewhere, which `explain` and schemas still reach."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping

from msgspec.structs import replace

from apiglot.config import ConfigFile
from apiglot.document.briefs import TypeBrief, build_briefs
from apiglot.document.localize import Locale, localize
from apiglot.document.structure.outline import build_outline
from apiglot.kubernetes.linking import load_website_urls
from apiglot.kubernetes.schema import is_built_in
from apiglot.model.api import Api, Definition
from apiglot.model.order import claim_reachable, used_types
from apiglot.model.types import iter_references
from apiglot.model.views.retargeting import rewrite_definitions
from apiglot.workspace.abridging import abridge_model
from apiglot.workspace.state import ProjectState


def add_unshown_briefs(project: ProjectState, locale: str, shown: Mapping[str, TypeBrief]) -> dict[str, TypeBrief]:
    """Return the briefs of all types that are not hidden, given those of the types that have sections.

    A repeated type takes the brief of the one that stands for it. Only the others need a second outline.
    """
    replaced, subsets = project.visible.replaced, project.visible.subsets
    config = replace(project.config, layout="full", links=project.config.address_links, operations=False)
    api = abridge_model(project.complete(project.api), config).api
    definitions = {definition.name: definition for definition in api.definitions()}
    linked = {name for name, target in replaced.items() if name in definitions and is_built_in(target)}
    emptied = {name for name in definitions if replaced.get(name, name) in subsets}
    unshown = _describe_types(project, locale, _keep_context(api, linked | emptied), config)

    urls = {**load_website_urls(), **project.config.definition_links}
    briefs = {}
    for name, definition in definitions.items():
        target = replaced.get(name, name)
        if name in linked:
            briefs[name] = _set_addresses(unshown[name], urls.get(target, ""), {})
        elif name in emptied:
            addresses = {field.name: field.address for field in shown[subsets[target].of].fields}
            briefs[name] = _set_addresses(unshown[name], shown[target].itself.address, addresses)
        elif target in shown:
            briefs[name] = _restore_targets(shown[target], definition, unshown.get(name))
    return briefs


def _describe_types(project: ProjectState, locale: str, api: Api, config: ConfigFile) -> dict[str, TypeBrief]:
    if not api.pages():
        return {}
    translations = project.languages.translations(locale, unshown=api)
    outline = build_outline(api, config, whole=project.whole, contexts=project.contexts)
    return build_briefs(localize(outline, Locale(translations, locale, config.address_links)))


def _keep_context(api: Api, names: Collection[str]) -> Api:
    """Reduce a model to some types and those below and above them, which decide their badges."""
    definitions = {definition.name: definition for definition in api.definitions()}
    parents: defaultdict[str, set[str]] = defaultdict(set)
    for page in api.pages():
        for definition in page.definitions:
            parents[definition.name].add(page.definitions[0].name)
            for used in used_types(definition):
                parents[used].add(definition.name)

    kept, pending = set(names), list(names)
    while pending:
        found = parents[pending.pop()] - kept
        kept |= found
        pending += found
    kept.update(claim_reachable(names, definitions, set(names)))
    return rewrite_definitions(replace(api, releases=()), definitions.keys() - kept, lambda definition: definition)


def _set_addresses(type_: TypeBrief, own: str, of_fields: Mapping[str, str]) -> TypeBrief:
    fields = tuple(replace(field, address=of_fields.get(field.name, own)) for field in type_.fields)
    return replace(type_, itself=replace(type_.itself, address=own), fields=fields)


def _restore_targets(shown: TypeBrief, definition: Definition, unshown: TypeBrief | None) -> TypeBrief:
    """Return a brief whose fields lead to the definition's own types, and not to those that stand for them."""
    targets = {field.name: next(iter_references(field.type), "") for field in definition.fields}
    fields = tuple(replace(field, target=targets.get(field.name, field.target)) for field in shown.fields)
    at_paths = dict(shown.at_paths)
    for path, brief in unshown.at_paths if unshown else ():
        at_paths[path] = (
            replace(at_paths[path], target=brief.target) if path in at_paths else replace(brief, address="")
        )
    itself = replace(shown.itself, name=definition.display_name)
    return replace(shown, itself=itself, fields=fields, at_paths=tuple(at_paths.items()))
