"""Collect the briefs from which `explain` and the editor schemas are written."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from msgspec.structs import replace

from apiglot.bundled import bundled_path
from apiglot.commands.publishing.site_url import read_site_url
from apiglot.config import SOURCE_LANGUAGE
from apiglot.document.briefs import Address, TypeBrief, build_briefs
from apiglot.document.localize import Locale, localize
from apiglot.document.nodes import Outline
from apiglot.document.outline import build_outline
from apiglot.document.sitemap import folder_uri
from apiglot.i18n.translations import Translations
from apiglot.kubernetes.linking import load_website_urls
from apiglot.model.api import Api, CommonDefinition
from apiglot.model.order import claim_reachable, used_types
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
    briefs = _build_own_briefs(project, locale)
    common = api.common[len(project.whole.common) :]
    if not common:
        return api, briefs
    built_in, links = _load_sample(), project.config.definition_links
    translations = Translations(locale) if locale == SOURCE_LANGUAGE else built_in.languages.translations(locale)
    outline = build_outline(Api(common=common), replace(built_in.config, texts=project.config.texts))
    built_in_briefs = build_briefs(localize(outline, Locale(translations, locale)))
    names = (each.definitions[0].name for each in common)
    return api, briefs | {name: _link_externally(built_in_briefs[name], links.get(name, "")) for name in names}


def _build_own_briefs(project: ProjectState, locale: str) -> dict[str, TypeBrief]:
    """Return the briefs of the project's types, also of those that its pages link to or describe elsewhere."""
    document, address = build_document(project, locale), read_site_url(project.root, locale)
    shown, config = project.visible, project.config
    if not (shown.replaced or shown.subsets):
        return build_briefs(document, address)

    unabridged = replace(config, layout="full", links=config.address_links, operations=False)
    outline = build_outline(abridge_model(project.complete(project.api), unabridged).api, unabridged)
    briefs = build_briefs(localize(outline, document.locale))
    urls = {**load_website_urls(), **config.definition_links}
    anchors = dict(_list_addresses(project.outline, address or str))
    for name, type_ in briefs.items():
        target = shown.replaced.get(name, name)
        own = anchors.get((target, "")) or urls.get(target, "")
        described_in = shown.subsets[target].of if target in shown.subsets else target
        fields = tuple(replace(each, address=anchors.get((described_in, each.name), own)) for each in type_.fields)
        at_paths = tuple((path, replace(brief, address="")) for path, brief in type_.at_paths)
        briefs[name] = replace(type_, itself=replace(type_.itself, address=own), fields=fields, at_paths=at_paths)
    return briefs


def _list_addresses(outline: Outline, address: Address) -> Iterator[tuple[tuple[str, str], str]]:
    """Yield the URL of each (type, field or "") that the pages describe."""
    for page in outline.pages:
        for section in getattr(page, "sections", ()):
            url = address(folder_uri(page.src_uri))
            yield (section.definition, ""), f"{url}#{section.anchor}"
            yield from (((section.definition, entry.name), f"{url}#{entry.anchor}") for entry in section.fields)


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
