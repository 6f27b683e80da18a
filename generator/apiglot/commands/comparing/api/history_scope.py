"""Limit the history that documents give to what the site's own pages show."""

from __future__ import annotations

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.reports.content import Report
from apiglot.changes.rules import TEXT_RULES
from apiglot.model.api import Api, Source
from apiglot.sources.selection import NOT_SELECTED, Selector, select_pages


def select_documented_kinds(document: Api, model: Api) -> Api:
    """Return a document's API without the kinds that the model leaves out, if it was written by hand or with `--only`.

    A model that has a whole source keeps everything, since its history includes the kinds that are gone.
    """
    if not model.resources or not all(map(_is_partial, model.sources)):
        return document
    selectors = [Selector(group=page.group, version=page.version, kind=page.kind) for page in model.resources]
    return select_pages(document, selectors) if document.resources else document


def _is_partial(source: Source) -> bool:
    return any(omission.reason == NOT_SELECTED for omission in source.left_out)


def omit_foreign_wording(report: Report, model: Api) -> Report:
    """Return a report without the reworded texts of hand-written pages, which never had the document's words."""
    own_pages = [page for page in model.pages() if not page.source]
    own_types = {definition.name for page in own_pages for definition in page.definitions}
    own_kinds = {page.gvk for page in model.resources if not page.source}
    is_all_handwritten = bool(own_pages) and not model.sources

    def is_foreign_wording(change: Change) -> bool:
        is_handwritten = is_all_handwritten or change.type in own_types or change.gvk in own_kinds
        return is_handwritten and change.rule in TEXT_RULES

    return replace(report, changes=tuple(change for change in report.changes if not is_foreign_wording(change)))
