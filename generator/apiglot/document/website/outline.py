"""Build the outline that has the pages of kubernetes.io."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping

from msgspec.structs import replace

from apiglot.config import ConfigFile
from apiglot.document import phrases
from apiglot.document.nodes import DefinitionPage, Entry, Outline, Page, ReferencePage, ResourcePage, Section
from apiglot.document.structure.outline import build_outline
from apiglot.document.structure.shared_parameters import omit_parameters_page
from apiglot.document.structure.sitemap import ROOT
from apiglot.document.structure.splitting import MAX_PAGE_SIZE, estimate_page_size
from apiglot.document.website.names import find_api_groups, is_built_in_kind, parse_type_name, parse_type_names
from apiglot.document.website.operations import omit_delete_notes, sort_operations
from apiglot.document.website.owners import Owners
from apiglot.i18n.extraction.contexts import Contexts
from apiglot.model.api import Api
from apiglot.model.types import version_priority
from apiglot.model.views.boilerplate import trim_field_description
from apiglot.model.views.repeats import Subset
from apiglot.text.description import parse_description

GROUP_VERSIONS = f"{ROOT}/group-versions.md"


class GroupVersionsPage(Page, frozen=True, kw_only=True):
    """The table of API groups and their versions."""

    versions: tuple[tuple[str, tuple[str, ...]], ...]
    """Each group with its versions, the preferred one first."""


def build_website_outline(  # noqa: PLR0913 - the arguments of `build_outline`
    api: Api,
    owners: Owners,
    settings: ConfigFile,
    *,
    api_with_hidden: Api | None = None,
    hidden: Collection[str] = (),
    subsets: Mapping[str, Subset] | None = None,
    contexts: Contexts | None = None,
) -> Outline:
    """Return the outline of an API that has built-in kinds, with their types and operations where the site has them."""
    moved = owners.move_types(api)
    # The site never splits a kind into subpages.
    sizes = (estimate_page_size(resource) for resource in moved.resources if is_built_in_kind(resource))
    limit = max((MAX_PAGE_SIZE, *sizes))
    outline = build_outline(
        moved,
        settings,
        max_page_size=limit,
        api_with_hidden=api_with_hidden,
        hidden=hidden,
        subsets=subsets,
        contexts=contexts,
    )
    descriptions = dict(_find_standard_descriptions(api))
    pages = [_adapt_page(page, descriptions) for page in omit_parameters_page(outline).pages]
    pages.append(_build_group_versions(api))
    return replace(outline, pages=tuple(sorted(pages, key=lambda page: page.src_uri)))


def _adapt_page(page: Page, descriptions: dict[tuple[str, str], str]) -> Page:
    if isinstance(page, ReferencePage):
        # The page of group versions takes this page's usual title.
        return replace(page, title=str(phrases.API_REFERENCE), label=phrases.API_REFERENCE)
    if not isinstance(page, ResourcePage | DefinitionPage) or not parse_type_name(page.sections[0].definition):
        return page
    if isinstance(page, ResourcePage):
        page = replace(page, operations=sort_operations(map(omit_delete_notes, page.operations)))
    return replace(page, sections=tuple(_describe_fields(section, descriptions) for section in page.sections))


def _find_standard_descriptions(api: Api) -> Iterator[tuple[tuple[str, str], str]]:
    """Yield the type, name and description of the fields whose boilerplate can be shown in every language.

    Catalogs omit the descriptions of a kind's `apiVersion`, `kind` and `metadata`. But they have most of those texts,
    because types such as DeleteOptions use them too.
    """
    shown: set[str] = set()
    omitted: dict[tuple[str, str], str] = {}
    for definition in api.definitions():
        for field in definition.fields:
            if description := trim_field_description(field, definition):
                shown.add(description)
            else:
                omitted[definition.name, field.name] = field.description
    return ((place, description) for place, description in omitted.items() if description in shown)


def _describe_fields(section: Section, descriptions: dict[tuple[str, str], str]) -> Section:
    def describe(entry: Entry) -> Entry:
        description = descriptions.get((section.definition, entry.name))
        if not description:
            return entry
        return replace(entry, details=replace(entry.details, blocks=parse_description(description).blocks))

    return replace(section, fields=tuple(map(describe, section.fields)))


def _build_group_versions(api: Api) -> GroupVersionsPage:
    groups = find_api_groups(api)
    versions: defaultdict[str, set[str]] = defaultdict(set)
    for package, version, _ in parse_type_names(api).values():
        # `parse_type_name` gives Quantity the version `resource`, which is no API version.
        if package in groups and version != "resource":
            versions[groups[package] or "core"].add(version)
    for resource in api.resources:
        versions[resource.group or "core"].add(resource.version)
    rows = []
    for group in sorted(versions):
        preferred_first = sorted(versions[group], key=version_priority, reverse=True)
        rows.append((group, tuple(preferred_first)))
    return GroupVersionsPage(
        src_uri=GROUP_VERSIONS,
        template="formats/hugo/group_versions.md.j2",
        title=str(phrases.REFERENCE_TITLE),
        label=phrases.REFERENCE_TITLE,
        versions=tuple(rows),
    )
