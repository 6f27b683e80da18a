"""The page of the query parameters that kinds share."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import Entry, Outline, Page, ParametersPage, ReferencePage, ResourcePage, SharedParameter
from apiglot.document.structure.sitemap import ROOT

PARAMETERS = f"{ROOT}/query-parameters.md"


def build_parameters_page(pages: Iterable[Page]) -> ParametersPage | None:
    """Return the page, or None if the given pages show no shared query parameter.

    A parameter that only one of several kinds has, such as `container` of Pod, makes sense only on that kind's page.
    """
    entries: dict[str, Entry] = {}
    kinds: defaultdict[str, set[tuple[str, str]]] = defaultdict(set)
    methods: defaultdict[str, set[str]] = defaultdict(set)
    for page in (page for page in pages if isinstance(page, ResourcePage)):
        for method, entry in _iter_query_parameters(page):
            entries[entry.partial] = entry
            kinds[entry.partial].add((page.gvk.group, page.gvk.kind))
            methods[entry.partial].add(method)
    has_one_kind = len(set().union(*kinds.values())) == 1
    parameters = []
    for name in sorted(entries, key=lambda name: (entries[name].name.casefold(), name)):
        if has_one_kind or len(kinds[name]) > 1:
            usage = phrases.HTTP_METHODS.filled(methods=tuple(sorted(methods[name])))
            parameters.append(SharedParameter(entry=replace(entries[name], anchor=name, whole=None), usage=usage))
    if not parameters:
        return None
    return ParametersPage(
        src_uri=PARAMETERS,
        template="parameters.md.j2",
        title=str(phrases.PARAMETERS_TITLE),
        label=phrases.PARAMETERS_TITLE,
        intro=phrases.PARAMETERS_INTRO,
        parameters=tuple(parameters),
    )


def omit_parameters_page(outline: Outline) -> Outline:
    """Return the outline for an export, which has no partials."""
    kept = (page for page in outline.pages if not isinstance(page, ParametersPage))
    pages = (replace(page, parameters="") if isinstance(page, ReferencePage) else page for page in kept)
    return replace(outline, pages=tuple(pages))


def _iter_query_parameters(page: ResourcePage) -> Iterator[tuple[str, Entry]]:
    for operation in page.operations:
        for group in operation.groups:
            if group.label == phrases.QUERY_PARAMETERS:
                yield from ((operation.method, entry) for entry in group.entries if entry.partial)
