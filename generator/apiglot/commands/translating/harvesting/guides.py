"""Plan a harvest of a language's own files of the pages in `translations.pages`. harvest/guides/ does the pairing.

No file is changed or deleted. A file wins for as long as it exists, so its drafts can be reviewed first.
"""

from collections.abc import Sequence
from pathlib import Path

from msgspec.structs import replace

from apiglot.commands.translating.catalog_merge import merge_project, plan_catalogs
from apiglot.commands.translating.harvesting.guide_files import OwnFiles, find_name_in_folder, find_own_files
from apiglot.commands.translating.harvesting.replacing import make_way
from apiglot.errors import ConfigError
from apiglot.files.plan import Plan, merge_plans
from apiglot.harvest.guides.differences import describe_mismatch
from apiglot.harvest.guides.drafts import approve_drafts, store_drafts
from apiglot.harvest.guides.pairing import doubt_partial_wordings, pair_file
from apiglot.harvest.guides.texts import TranslatedFile
from apiglot.harvest.guides.verdicts import add_verdict, report_mismatch, report_skipped
from apiglot.harvest.results import Harvest
from apiglot.harvest.storing import mark_kept, mark_unaccepted, rank_candidates
from apiglot.i18n.catalogs.harvested_guides import plan_harvested_guides
from apiglot.i18n.extraction.texts import GUIDES_DOMAIN
from apiglot.listing.files import is_page
from apiglot.workspace.guides.files import find_guide_files
from apiglot.workspace.state import ProjectState


def names_guides(project: ProjectState, locale: str, paths: Sequence[Path]) -> bool:
    """Return whether a path has pages of a language's own folder. That can also have a translated OpenAPI document."""
    folder = project.root / find_guide_files(project.root, project.config).get_folder(locale)
    for path in paths:
        has_pages = is_page(path.name) or any(is_page(file.name) for file in path.rglob("*"))
        if has_pages and find_name_in_folder(path, folder) is not None:
            return True
    return False


def plan_guides(project: ProjectState, locale: str, paths: Sequence[Path], *, accept: bool) -> tuple[Plan, Harvest]:
    """Return the files that the harvest would write, and its report, which has a verdict for each hand-written file.

    Raises:
        ConfigError: The paths have no translation of a page that the locale could have in its PO file.
        CatalogError: A catalog cannot be read.
    """
    source = project.languages.source
    if source.is_native(locale, source.locale):
        raise ConfigError(f"{locale} is the language of the originals; name the folder and the code of a translation")
    found = find_own_files(project, locale, paths)
    _require_translations(found, paths)
    reports = [report_skipped(path, reason) for path, reason in found.skipped.items()]
    files = []
    for file in found.translations:
        if mismatch := describe_mismatch(file.original, file.translation):
            reports.append(report_mismatch(file, mismatch))
        elif not file.today.texts:
            reports.append(report_skipped(file.path, "its original has no text for a PO file"))
        else:
            files.append(file)

    plan, result = Plan(), Harvest(locale=locale, pages=())
    if files:
        plan, result = _take_files(project, locale, files, accept=accept)
    pages = sorted((*reports, *result.pages), key=lambda report: report.page)
    return plan, replace(result, pages=tuple(pages), skipped=found.generated)


def _require_translations(found: OwnFiles, paths: Sequence[Path]) -> None:
    if found.translations:
        return
    if not found.skipped:
        raise ConfigError("has only pages that Apiglot generated; name your translated files", where=str(paths[0]))
    path, reason = next(iter(found.skipped.items()))
    others = ", and neither can any other of these files" if len(found.skipped) > 1 else ""
    raise ConfigError(f"cannot be harvested{others}: {reason}", where=path)


def _take_files(
    project: ProjectState, locale: str, files: Sequence[TranslatedFile], *, accept: bool
) -> tuple[Plan, Harvest]:
    languages = project.languages
    paths = {file.path for file in files}
    languages.reread_guides(harvesting=sorted(paths))
    merged = merge_project(project)
    where = languages.layout.po_path(locale, GUIDES_DOMAIN)
    before = next(catalog for catalog in merged.catalogs if catalog.where == where)
    context = languages.check_context(locale)

    reports = [pair_file(file, context, before.by_key) for file in files]
    reports = doubt_partial_wordings(reports, {message.key: len(message.paths) for message in languages.guide_messages})
    candidates = rank_candidates(reports)
    catalogs = {catalog.where: catalog for catalog in make_way(languages, locale, merged.catalogs, candidates)}
    drafts = store_drafts(catalogs[where], candidates, paths)
    approved, skipped = approve_drafts(drafts, candidates, paths, context) if accept else (drafts, ())
    catalogs[where] = approved

    held = {draft.key: draft for draft in skipped}
    checks = languages.guide_checks(locale)
    judged = []
    for file, report in zip(files, reports, strict=True):
        texts = tuple(mark_unaccepted(mark_kept(outcome, drafts.by_key), held) for outcome in report.texts)
        judged.append(add_verdict(file, replace(report, texts=texts), approved.by_key, checks))
    accepted = sum(old.fuzzy and not new.fuzzy for old, new in zip(drafts.entries, approved.entries, strict=True))

    plan = plan_catalogs(project, replace(merged, catalogs=tuple(catalogs.values())))
    record = plan_harvested_guides(project.root, project.config.paths.locales, locale, paths)
    result = Harvest(locale=locale, pages=tuple(judged), accepted=accepted, unaccepted=len(skipped))
    return merge_plans(plan, record), result
