"""Collect the briefs from which `explain` and the editor schemas are written.

These also reach the types that pages only link to, or describe elsewhere.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from functools import cache

from msgspec.structs import replace

from apiglot.bundled import bundled_path
from apiglot.commands.publishing.site_url import read_site_url
from apiglot.config import ENGLISH, ConfigFile
from apiglot.document.briefs import TypeBrief, build_briefs
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import localize
from apiglot.document.structure.outline import build_outline
from apiglot.i18n.translations import Translations
from apiglot.kubernetes.linking import load_website_urls
from apiglot.kubernetes.schema import is_built_in
from apiglot.model.api import Api, CommonDefinition, Definition
from apiglot.model.order import claim_reachable, used_types
from apiglot.model.types import iter_references
from apiglot.model.views.retargeting import rewrite_definitions
from apiglot.workspace.abridging import abridge_model
from apiglot.workspace.documents import build_document
from apiglot.workspace.state import ProjectState


def collect_briefs(project: ProjectState, locale: str) -> tuple[Api, dict[str, TypeBrief]]:
    """Return the whole model, and the brief of each type and field that is not hidden.

    Kubernetes types that CRDs refer to without defining them, such as ObjectMeta, are added from the built-in model.
    Their URLs are the external ones that the pages link to.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    api = add_built_in_types(project)
    briefs = build_briefs(build_document(project, locale), read_site_url(project.root, locale))
    if project.visible.replaced or project.visible.subsets:
        briefs = add_unshown_briefs(project, locale, briefs)
    common = api.common[len(project.whole.common) :]
    if not common:
        return api, briefs
    built_in, links = _load_built_in_model(), project.config.definition_links
    source = project.languages.source
    shows_english = source.is_native(locale, source.locale if source.is_english else ENGLISH)
    languages = built_in.languages if project.config.translations.built_in else project.languages
    translations = Translations(ENGLISH) if shows_english else languages.translations(locale)
    outline = build_outline(Api(common=common), replace(built_in.config, texts=project.config.texts))
    built_in_briefs = build_briefs(localize(outline, LocaleTranslations(translations, locale)))
    names = (each.definitions[0].name for each in common)
    return api, briefs | {name: _link_externally(built_in_briefs[name], links.get(name, "")) for name in names}


def add_built_in_types(project: ProjectState) -> Api:
    """Return the whole model, followed by the Kubernetes types that its kinds use without defining them."""
    api = project.whole
    own = {definition.name: definition for definition in api.definitions()}
    if all(name in own for definition in own.values() for name in used_types(definition)):
        return api
    known = {definition.name: definition for definition in _load_built_in_model().api.definitions()} | own
    kinds = [resource.definitions[0].name for resource in api.resources]
    names = sorted(set(claim_reachable(kinds, known, set())) - own.keys())
    return replace(api, common=(*api.common, *(CommonDefinition(definitions=(known[name],)) for name in names)))


@cache
def _load_built_in_model() -> ProjectState:
    return ProjectState(bundled_path())


def _link_externally(type_: TypeBrief, address: str) -> TypeBrief:
    fields = tuple(replace(field, address=address) for field in type_.fields)
    return replace(type_, itself=replace(type_.itself, address=address), fields=fields, uses=())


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
    return build_briefs(localize(outline, LocaleTranslations(translations, locale, config.address_links)))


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
