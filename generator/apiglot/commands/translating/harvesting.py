"""Plan the catalog changes of `apiglot harvest`."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from msgspec.structs import replace

from apiglot.commands.translating.updating import merge_project, plan_catalogs
from apiglot.errors import ConfigError
from apiglot.file_plan import Plan, merge_plans, plan_files, read_files
from apiglot.harvest.api_index import ApiIndex
from apiglot.harvest.files import load_pages
from apiglot.harvest.outcomes import Harvester
from apiglot.harvest.results import Harvest
from apiglot.harvest.storing import mark_kept, rank_candidates, store_candidates
from apiglot.i18n.attribution import Attribution, add_attribution, attribution_path, find_license_url, read_attributions
from apiglot.i18n.texts import ARCHIVE
from apiglot.workspace.state import ProjectState


def create_attribution(credit: str, url: str, license_name: str) -> Attribution | None:
    """Return the credit for harvested pages, or None if there is none.

    Raises:
        ConfigError: The URL is invalid, or the URL or the license comes without a credit.
    """
    if not credit.strip():
        if url or license_name:
            raise ConfigError("is missing; a source URL or a license needs the authors to credit", where="credit")
        return None
    try:
        return Attribution(credit=credit, url=url, license=license_name, license_url=find_license_url(license_name))
    except ValueError as error:
        raise ConfigError(str(error), where="source_url") from None


def plan_harvest(
    project: ProjectState,
    locale: str,
    pages: Iterable[Path],
    *,
    source_pages: Iterable[Path] = (),
    attribution: Attribution | None = None,
) -> tuple[Plan, Harvest]:
    """Return the files that a harvest would write, and its report. Nothing is written.

    Args:
        project: The project whose catalogs receive the translations.
        locale: The language of the pages.
        pages: Translated pages, or folders of them.
        source_pages: The English pages that they were translated from.
        attribution: The credit to record if any translation is found.

    Raises:
        ConfigError: a page does not exist, or the project does not have the locale.
        CatalogError: a catalog or the attribution file cannot be read.
    """
    languages, api = project.languages, project.visible.api
    languages.require_target(locale)
    credited = read_attributions(project.root, project.config.paths.locales, locale)
    merged = merge_project(project)
    harvester = Harvester(api, languages.messages, languages.check_context(locale))
    for page in load_pages(pages, tuple(source_pages), ApiIndex(api)):
        harvester.add_page(page.name, page.texts, page.problem)
    reports = harvester.finish()
    candidates = rank_candidates(reports)
    filled = {
        catalog.where: catalog.mapped(lambda entry: store_candidates(entry, candidates.get(entry.key, ())))
        for catalog in merged.catalogs
        if catalog.locale == locale and catalog.domain != ARCHIVE
    }
    entries = {entry.key: entry for catalog in filled.values() for entry in catalog.entries}
    reports = tuple(replace(page, texts=tuple(mark_kept(text, entries) for text in page.texts)) for page in reports)
    changes = plan_catalogs(project, replace(merged, catalogs=tuple(filled.get(c.where, c) for c in merged.catalogs)))
    if candidates and attribution is not None and attribution not in credited:
        credit = _plan_attribution(project, locale, attribution)
        changes = merge_plans(changes, credit)
    return changes, Harvest(locale=locale, pages=reports)


def _plan_attribution(project: ProjectState, locale: str, attribution: Attribution) -> Plan:
    path = attribution_path(project.config.paths.locales, locale)
    existing = read_files(project.root, [path])
    return plan_files({path: add_attribution(existing.get(path, b""), attribution)}, existing, lambda *_: True)
