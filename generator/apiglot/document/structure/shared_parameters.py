"""The page of the query parameters that operations share."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import (
    CommonParameter,
    DiscoveryPage,
    Entry,
    KindOperation,
    Link,
    OperationSection,
    Outline,
    Page,
    ParametersPage,
    Phrase,
    ReferencePage,
    ResourcePage,
    SharedParameter,
)
from apiglot.document.rest.tags import link_operation
from apiglot.document.structure.sitemap import ROOT
from apiglot.model.api import Api, Operation, Parameter

PARAMETERS = f"{ROOT}/query-parameters.md"


class _Use(NamedTuple):
    """An operation on its page."""

    page: ResourcePage | DiscoveryPage
    section: OperationSection


def find_common_names(api: Api) -> set[str]:
    """Return the names of the query parameters that several kinds, or several REST operations, have in one wording.

    A parameter that only one of several kinds has, such as `container` of Pod, makes sense only on that kind's page.
    """
    owners: defaultdict[str, set[object]] = defaultdict(set)
    for resource in api.resources:
        for key in {key for operation in resource.operations for key in operation.parameters}:
            owners[key].add((resource.group, resource.kind))
    query_keys = {parameter.key: parameter.name for parameter in api.parameters if parameter.location == "query"}
    kinds = set().union(*(owners[key] for key in query_keys))
    shared = {key for key in query_keys if owners[key]} if len(kinds) == 1 else set()
    for operation in api.discovery:
        for key in operation.parameters if operation.is_rest and not operation.webhook else ():
            owners[key].add(operation.request)
    return {name for key, name in query_keys.items() if key in shared or len(owners[key]) > 1}


def build_parameters_page(api: Api, pages: Iterable[Page], build_entry: Callable[[Parameter], Entry]) -> ParametersPage:
    """Return the page, with every wording of each common name.

    Args:
        api: The visible model.
        pages: The pages that show its operations, after large tags were split.
        build_entry: Returns a parameter with its whole description.
    """
    uses: defaultdict[str, list[_Use]] = defaultdict(list)
    kind_uses: defaultdict[Phrase, list[_Use]] = defaultdict(list)
    for operation, use in _locate_operations(api, pages):
        for key in operation.parameters:
            uses[key].append(use)
        if isinstance(use.page, ResourcePage):
            kind_uses[use.section.title].append(use)

    names = find_common_names(api)
    namesakes: defaultdict[str, list[Parameter]] = defaultdict(list)
    for parameter in api.parameters:
        if parameter.location == "query" and parameter.name in names and uses[parameter.key]:
            namesakes[parameter.name].append(parameter)

    entries = []
    for name in sorted(namesakes, key=lambda name: (name.casefold(), name)):
        ranked = sorted(namesakes[name], key=lambda each: (each.key != name, -len(uses[each.key]), each.key))
        wordings = tuple(_describe_wording(build_entry(each), uses[each.key], kind_uses) for each in ranked)
        entries.append(CommonParameter(wordings=wordings))
    return ParametersPage(
        src_uri=PARAMETERS,
        template="parameters.md.j2",
        title=str(phrases.PARAMETERS_TITLE),
        label=phrases.PARAMETERS_TITLE,
        intro=phrases.PARAMETERS_INTRO,
        entries=tuple(entries),
    )


def omit_parameters_page(outline: Outline) -> Outline:
    """Return the outline for an export, which has no partials."""
    kept = (page for page in outline.pages if not isinstance(page, ParametersPage))
    pages = (replace(page, parameters="") if isinstance(page, ReferencePage) else page for page in kept)
    return replace(outline, pages=tuple(pages))


def _locate_operations(api: Api, pages: Iterable[Page]) -> Iterator[tuple[Operation, _Use]]:
    """Yield the operations that a reader can call, in the order of the pages."""
    of_kinds = {(page.gvk, each.request): each for page in api.resources for each in page.operations}
    others = {operation.request: operation for operation in api.discovery}
    for page in pages:
        if not isinstance(page, ResourcePage | DiscoveryPage):
            continue
        for section in page.operations:
            request = f"{section.method} {section.path}"
            operation = of_kinds[page.gvk, request] if isinstance(page, ResourcePage) else others[request]
            if not (operation.webhook and operation.is_rest):
                yield operation, _Use(page, section)


def _describe_wording(entry: Entry, uses: Sequence[_Use], kind_uses: Mapping[Phrase, list[_Use]]) -> SharedParameter:
    """Return a wording with its operations. `kind_uses` has the operations of all kinds, by title."""
    by_title: defaultdict[Phrase, list[_Use]] = defaultdict(list)
    others = []
    for use in uses:
        if isinstance(use.page, ResourcePage):
            by_title[use.section.title].append(use)
        else:
            others.append(link_operation(use.section, use.page.src_uri))
    kind_operations = []
    for title, own in by_title.items():
        is_general = len(own) == len(kind_uses[title])
        kind_operations.append(KindOperation(title=title, kinds=() if is_general else tuple(map(_link_kind, own))))
    methods = sorted({use.section.method for use in uses})
    return SharedParameter(
        entry=entry,
        usage=phrases.HTTP_METHODS.filled(methods=tuple(methods)),
        kind_operations=tuple(kind_operations),
        operations=tuple(others),
    )


def _link_kind(use: _Use) -> Link:
    page = use.page
    assert isinstance(page, ResourcePage)
    text = f"{page.title} {page.gvk.version}" if page.versions else page.title
    return Link(text=text, src_uri=page.src_uri, anchor=use.section.anchor)
