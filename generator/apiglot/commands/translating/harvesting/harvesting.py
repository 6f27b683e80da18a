"""Plan the catalog changes of `apiglot harvest`.

A harvest aligns existing translations with their source texts, as one does to fill a translation memory:

1. Read the translated pages and documents. Each translation found for a message is a "candidate".
2. Add message contexts where one source text has different translations (separating.py).
3. Store the candidates as fuzzy entries, also in place of outdated and held-back ones. `--accept` approves them.
4. Record the digest of each page, so that `generate --replace-harvested` may replace it.

guides.py takes the translated files of guides instead.
"""

import posixpath
from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.commands.translating.catalog_merge import merge_project, plan_catalogs
from apiglot.commands.translating.harvesting.replacing import make_way
from apiglot.commands.translating.harvesting.separating import Separated, Separation
from apiglot.commands.translating.harvesting.translated_documents import TranslatedDocuments
from apiglot.errors import ConfigError
from apiglot.files.plan import Plan, merge_plans, plan_files, read_files
from apiglot.harvest.api_index import ApiIndex
from apiglot.harvest.document_files import read_openapi_files
from apiglot.harvest.documents import DocumentHarvester
from apiglot.harvest.pages.files import HarvestedPage, load_pages
from apiglot.harvest.readings import Readings
from apiglot.harvest.record import plan_record, read_harvested
from apiglot.harvest.results import Candidate, Harvest, PageReport
from apiglot.harvest.stale_texts import StaleTexts
from apiglot.harvest.storing import is_stored, mark_kept, mark_unaccepted, rank_candidates, store_candidates
from apiglot.i18n.catalogs.attribution import (
    Attribution,
    add_attribution,
    attribution_path,
    find_license_url,
    read_attributions,
)
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.extraction.texts import ARCHIVE, TextPath
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.review.drafts import accept_drafts, selector_names
from apiglot.model.api import Api
from apiglot.model.parameter_keys import list_kubernetes_parameters
from apiglot.sources import import_documents
from apiglot.sources.options import create_import_options
from apiglot.workspace.state import ProjectState
from apiglot.workspace.text_origins import index_texts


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


def plan_harvest(  # noqa: PLR0913 - the last three are options of the command
    project: ProjectState,
    locale: str,
    pages: Iterable[Path],
    *,
    source_pages: Iterable[Path] = (),
    attribution: Attribution | None = None,
    accept: bool = False,
) -> tuple[Plan, Harvest]:
    """Return the files that a harvest would write, and its report. Nothing is written.

    Args:
        project: The project whose catalogs receive the translations.
        locale: The language of the pages.
        pages: Translated pages, or folders of them.
        source_pages: The English pages that they were translated from, or the OpenAPI document of that release.
        attribution: The credit to record if any translation is found.
        accept: Mark the translations from these pages as reviewed, as `update --accept` would.

    Raises:
        ConfigError: a page does not exist, or the project does not have the locale.
        CatalogError: a catalog or the attribution file cannot be read.
    """
    api = project.visible.api
    root, folder = project.root, project.config.paths.locales
    project.languages.require_target(locale)
    pages, source_pages = tuple(pages), tuple(source_pages)
    if project.config.translations.pages:
        from apiglot.commands.translating.harvesting import guides  # noqa: PLC0415 - it loads Python-Markdown

        if guides.names_guides(project, locale, pages):
            if source_pages or attribution:
                raise ConfigError("the site's own pages take neither --source-pages nor --credit; leave those out")
            return guides.plan_guides(project, locale, pages, accept=accept)
    credited = read_attributions(root, folder, locale)
    harvester, documents, loaded, skipped = _read_pages(project, api, locale, pages, source_pages, accept=accept)

    readings = Readings(root, folder, locale)
    merged = merge_project(project)
    own_catalogs = [catalog for catalog in merged.catalogs if catalog.locale == locale]
    recorded = read_harvested(root, folder, locale)
    stale_texts = StaleTexts(own_catalogs, readings.stored, {page.name for page in loaded if page.digest in recorded})
    reports = stale_texts.add_doubts(harvester.finish(), documents.edited_names)
    separation = Separation(project, locale, merged, documents)
    separated = separation.separate(reports, harvester.seen, harvester.absent, readings.stored)
    project_with_contexts = separated.project

    candidates = rank_candidates(separated.reports)
    catalogs = make_way(project_with_contexts.languages, locale, separated.merged.catalogs, candidates)
    filled = _fill_catalogs(catalogs, locale, candidates)
    if accept:
        edits = rank_candidates(report for report in separated.reports if report.page in documents.edited_names)
        filled = _apply_edits(filled, edits, project_with_contexts.languages.check_context(locale))
    result = replace(_create_report(separated, locale, filled, loaded, documents), skipped=skipped)
    replaceable = _index_replaceable_pages(loaded, result.pages)
    if accept:
        filled, result = _accept_pages(filled, result, project_with_contexts.languages.check_context(locale))

    catalogs = tuple(filled.get(catalog.where, catalog) for catalog in catalogs)
    changes = plan_catalogs(project_with_contexts, replace(separated.merged, catalogs=catalogs))
    replaceable |= documents.list_referenced_files(replaceable)
    changes = merge_plans(changes, plan_record(root, folder, locale, replaceable))
    new_readings = separation.partial_readings | stale_texts.readings
    changes = merge_plans(changes, separated.plan, readings.plan_adding(new_readings))
    if candidates and attribution is not None and attribution not in credited:
        changes = merge_plans(changes, _plan_attribution(project_with_contexts, locale, attribution))
    return changes, result


class _ReadPages(NamedTuple):
    harvester: DocumentHarvester
    documents: TranslatedDocuments
    loaded: list[HarvestedPage]
    """The pages and documents that the harvester was given, in the order of its reports."""
    skipped: int
    """The number of files that were left out because Apiglot generated them."""


def _read_pages(  # noqa: PLR0913 - the arguments of `plan_harvest`
    project: ProjectState, api: Api, locale: str, pages: Iterable[Path], source_pages: Iterable[Path], *, accept: bool
) -> _ReadPages:
    languages = project.languages
    messages = (*languages.messages, *languages.optional_messages)
    pages, source_pages = tuple(pages), tuple(source_pages)
    documents = TranslatedDocuments(project, locale, pages, source_pages)
    reviewed: set[MessageKey] = set()
    for catalog in languages.catalogs.of(locale):
        reviewed.update(entry.key for entry in catalog.entries if entry.is_published)
    harvester = DocumentHarvester(api, messages, languages.check_context(locale), documents.index_kinds(), reviewed)

    originals = () if documents.paths else _import_originals(project, source_pages)
    all_pages = list(load_pages(pages, source_pages, ApiIndex(api), documents=documents.paths, originals=originals))
    loaded = [page for page in all_pages if not _may_hide_model_written_text(page, project, locale, accept=accept)]
    for page in loaded:
        harvester.add_file(page)
    skipped = len(all_pages) - len(loaded) + len(documents.generated)
    loaded += documents.add_to(harvester)
    return _ReadPages(harvester, documents, loaded, skipped)


def _import_originals(project: ProjectState, paths: Iterable[Path]) -> Iterator[tuple[Path, dict[TextPath, str]]]:
    """Yield each path that has an OpenAPI document, with that release's text of the project's descriptions."""
    config = project.config
    source_root = (project.root / config.source_root).resolve() if config.source_root else None
    # With the project's parameters, those of the document get the same keys.
    options = create_import_options(config, strict=False, parameters=list_kubernetes_parameters(project.imported))
    for path in paths:
        # A document in a folder of pages can be an example, or belong to another release.
        has_pages = any(path.rglob("*.md"))
        if not has_pages and (files := list(read_openapi_files(path, config.limits, source_root))):
            texts = index_texts(import_documents(files, options=options).api)
            yield path, {place: texts[place] for place in index_texts(project.visible.api) if place in texts}


def _fill_catalogs(
    catalogs: Iterable[Catalog], locale: str, candidates: Mapping[MessageKey, Sequence[Candidate]]
) -> dict[str, Catalog]:
    """Return a locale's catalogs by path, with the candidates stored in their entries."""
    filled = {}
    for catalog in catalogs:
        if catalog.locale == locale and catalog.domain != ARCHIVE:
            filled[catalog.where] = catalog.mapped(lambda entry: store_candidates(entry, candidates.get(entry.key, ())))
    return filled


def _create_report(
    separated: Separated,
    locale: str,
    filled: Mapping[str, Catalog],
    pages: Sequence[HarvestedPage],
    documents: TranslatedDocuments,
) -> Harvest:
    """Report which texts of the pages reached the `filled` catalogs."""
    before = _index_entries(catalog for catalog in separated.merged.catalogs if catalog.where in filled)
    after = _index_entries(filled.values())
    unchanged = {key: entry for key, entry in before.items() if entry.msgstr == after[key].msgstr}
    reports = []
    for report in separated.reports:
        texts = tuple(mark_kept(text, after) for text in report.texts)
        reports.append(replace(report, texts=texts))

    recorded = read_harvested(separated.project.root, separated.project.config.paths.locales, locale)
    unused_edits = _find_unused_edits(zip(pages, reports, strict=True), recorded, documents.edited_names, unchanged)
    return Harvest(
        locale=locale,
        pages=tuple(map(_explain_refusal, pages, reports, strict=True)),
        divided=separated.divided,
        unused_edits=tuple(unused_edits),
        blocked=_count_blocked(reports, after),
    )


def _count_blocked(reports: Sequence[PageReport], entries: Mapping[MessageKey, PoEntry]) -> int:
    """Return the number of messages that keep another translation than those of the pages."""
    ranked = {key: candidates for key, candidates in rank_candidates(reports).items() if key in entries}
    count = 0
    for key, candidates in ranked.items():
        if all(candidate.is_stale for candidate in candidates):
            continue  # The advice to prefer the pages would bring back the earlier meaning.
        texts = {candidate.msgstr for candidate in candidates}
        count += entries[key].has_text and entries[key].msgstr not in texts
    return count


def _index_entries(catalogs: Iterable[Catalog]) -> dict[MessageKey, PoEntry]:
    return {entry.key: entry for catalog in catalogs for entry in catalog.entries}


def _apply_edits(
    catalogs: Mapping[str, Catalog], edits: Mapping[MessageKey, Sequence[Candidate]], context: CheckContext
) -> dict[str, Catalog]:
    """Let the edits of a generated document replace the texts that they correct, if they can be accepted."""

    def correct(entry: PoEntry) -> PoEntry:
        candidates = edits.get(entry.key, ())
        if entry.obsolete or not candidates or entry.msgstr == candidates[0].msgstr:
            return entry
        # `_fill_catalogs` kept the old text, and quoted the edits as alternatives. Swap their roles.
        emptied = entry.without_text().without_alternatives(*(candidate.msgstr for candidate in candidates))
        return store_candidates(emptied, candidates).with_alternatives(*entry.forms)

    def keep_acceptable(old: Catalog, edited: Catalog, trial: Catalog) -> Catalog:
        entries = []
        for old_entry, edited_entry, trial_entry in zip(old.entries, edited.entries, trial.entries, strict=True):
            entries.append(edited_entry if trial_entry.translated else old_entry)
        return replace(old, entries=tuple(entries))

    # Accept the edits on trial. An entry whose edit would not be accepted keeps its old text.
    corrected = [catalog.mapped(correct) for catalog in catalogs.values()]
    accepted, _ = accept_drafts(corrected, lambda _, entry: entry.key in edits, {context.locale: context})
    results = map(keep_acceptable, catalogs.values(), corrected, accepted, strict=True)
    return dict(zip(catalogs, results, strict=True))


def _may_hide_model_written_text(page: HarvestedPage, project: ProjectState, locale: str, *, accept: bool) -> bool:
    """Return whether a page could pass off model-written text as a team's. An export does not mark such text."""
    if page.generated_file is None:
        return False  # A person wrote it.
    if accept:
        return True
    own_exports = (project.root / output.folder.replace("{locale}", locale) for output in project.config.outputs)
    return any(page.generated_file.is_relative_to(folder.resolve()) for folder in own_exports)


def _find_unused_edits(
    pages: Iterable[tuple[HarvestedPage, PageReport]],
    recorded: Mapping[str, str],
    edited_names: Iterable[str],
    unchanged_entries: Mapping[MessageKey, PoEntry],
) -> Iterator[str]:
    """Yield the descriptions that were edited on a page after an earlier harvest, and whose entries keep their text."""
    # A page has a shorter name if it is given by itself, instead of with its folder.
    file_names = set(map(posixpath.basename, (*recorded.values(), *edited_names)))
    for page, report in pages:
        has_new_content = page.digest and page.digest not in recorded
        if has_new_content and posixpath.basename(page.name) in file_names:
            yield from (f"{page.name}: {text.label}" for text in report.texts if not is_stored(text, unchanged_entries))


def _accept_pages(
    catalogs: Mapping[str, Catalog], result: Harvest, context: CheckContext
) -> tuple[dict[str, Catalog], Harvest]:
    """Accept the drafts that came from the pages of a harvest, and count them in its report."""
    pages = {page.page for page in result.pages}

    def is_harvested(catalog: Catalog, entry: PoEntry) -> bool:
        return not pages.isdisjoint(selector_names(catalog, entry))

    candidates = rank_candidates(result.pages)

    def is_published(catalog: Catalog, entry: PoEntry) -> bool:
        usable = [candidate for candidate in candidates.get(entry.key, ()) if candidate.is_usable]
        texts = [candidate.msgstr for candidate in usable if candidate.is_published]
        return entry.msgstr in texts and is_harvested(catalog, entry) and not entry.doubts

    # A team has already published the texts of its own document, so only a doubt holds one back.
    after_published, _ = accept_drafts(catalogs.values(), is_published, {result.locale: context}, doubtful=True)
    accepted, skipped = accept_drafts(after_published, is_harvested, {result.locale: context})
    count = _count_fuzzy(catalogs.values()) - _count_fuzzy(accepted)
    reasons = {draft.key: draft for draft in skipped}
    reports = []
    for page in result.pages:
        texts = tuple(mark_unaccepted(text, reasons) for text in page.texts)
        reports.append(replace(page, texts=texts))
    result = replace(result, pages=tuple(reports), accepted=count, unaccepted=len(skipped))
    return dict(zip(catalogs, accepted, strict=True)), result


def _count_fuzzy(catalogs: Iterable[Catalog]) -> int:
    return sum(entry.fuzzy for catalog in catalogs for entry in catalog.entries)


def _explain_refusal(page: HarvestedPage, report: PageReport) -> PageReport:
    """Say why harvesting a document does not let `generate` replace it."""
    is_document_with_texts = report.is_document and report.texts
    if not is_document_with_texts or _is_replaceable(page, report):
        return report
    advice = "give it the paths or the operationIds of the source and harvest it again, or move it away"
    return replace(report, problem=f"most of its texts have no place in the API, so no export replaces it; {advice}")


def _index_replaceable_pages(pages: Sequence[HarvestedPage], reports: Sequence[PageReport]) -> dict[str, str]:
    """Return the name of each page that an export may replace, by its digest."""
    return {
        page.digest: page.name for page, report in zip(pages, reports, strict=True) if _is_replaceable(page, report)
    }


def _is_replaceable(page: HarvestedPage, report: PageReport) -> bool:
    """Return whether an export may replace a page: most of its texts must belong to a part of the API."""
    if not page.digest:
        return False  # The record of harvested pages knows them by their digests.
    if not report.texts:
        # An index has no texts to lose. A reference page has some, which were not recognized.
        return not page.is_reference
    orphans = sum(text.state == "orphan" for text in report.texts)
    placed = len(report.texts) - orphans
    return placed > orphans


def _plan_attribution(project: ProjectState, locale: str, attribution: Attribution) -> Plan:
    path = attribution_path(project.config.paths.locales, locale)
    existing = read_files(project.root, [path])
    return plan_files({path: add_attribution(existing.get(path, b""), attribution)}, existing, taken_in=existing)
