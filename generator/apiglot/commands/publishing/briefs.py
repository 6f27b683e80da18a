"""Collect the briefs from which `explain` and the editor schemas are written."""

from __future__ import annotations

from functools import cache

from msgspec.structs import replace

from apiglot.bundled import bundled_path
from apiglot.commands.publishing.site_url import read_site_url
from apiglot.commands.publishing.unshown_briefs import add_unshown_briefs
from apiglot.config import ENGLISH
from apiglot.document.briefs import TypeBrief, build_briefs
from apiglot.document.localize import Locale, localize
from apiglot.document.structure.outline import build_outline
from apiglot.i18n.translations import Translations
from apiglot.model.api import Api, CommonDefinition
from apiglot.model.order import claim_reachable, used_types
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
    built_in, links = _load_sample(), project.config.definition_links
    source = project.languages.source
    shows_english = source.is_native(locale, source.locale if source.is_english else ENGLISH)
    languages = built_in.languages if project.config.translations.built_in else project.languages
    translations = Translations(ENGLISH) if shows_english else languages.translations(locale)
    outline = build_outline(Api(common=common), replace(built_in.config, texts=project.config.texts))
    built_in_briefs = build_briefs(localize(outline, Locale(translations, locale)))
    names = (each.definitions[0].name for each in common)
    return api, briefs | {name: _link_externally(built_in_briefs[name], links.get(name, "")) for name in names}


def add_built_in_types(project: ProjectState) -> Api:
    """Return the whole model, followed by the Kubernetes types that its kinds use without defining them."""
    api = project.whole
    own = {definition.name: definition for definition in api.definitions()}
    if project.is_sample or all(name in own for definition in own.values() for name in used_types(definition)):
        return api
    known = {definition.name: definition for definition in _load_sample().api.definitions()} | own
    kinds = [resource.definitions[0].name for resource in api.resources]
    names = sorted(set(claim_reachable(kinds, known, set())) - own.keys())
    return replace(api, common=(*api.common, *(CommonDefinition(definitions=(known[name],)) for name in names)))


@cache
def _load_sample() -> ProjectState:
    return ProjectState(bundled_path())


def _link_externally(type_: TypeBrief, address: str) -> TypeBrief:
    fields = tuple(replace(field, address=address) for field in type_.fields)
    return replace(type_, itself=replace(type_.itself, address=address), fields=fields, uses=())
