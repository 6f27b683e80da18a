"""Find the sources of a project whose current content may not be in its model.

The diff of a project compares models. If someone removes a field from a CRD and forgets `apiglot sync`, the model is
unchanged, and the break would pass without this check.
"""

from collections.abc import Iterable, Iterator
from pathlib import PurePosixPath

from msgspec.structs import replace

from apiglot.changes.notices import DiffNotice, report_unchecked_api
from apiglot.commands.checking.model.stored import check_sources
from apiglot.commands.comparing.sides.loading import Inputs, Side
from apiglot.commands.comparing.sides.trees import CommitTree, strip_glob
from apiglot.commands.importing.origins import find_source_at, read_origins
from apiglot.commands.importing.tracking import (
    iter_unchecked_sources,
    iter_unchecked_whole_sources,
    list_missing_sources,
    list_snapshots,
    list_tracked_sources,
)
from apiglot.diagnostics.finding import Finding
from apiglot.diagnostics.suppression import apply_ignores
from apiglot.errors import ApiglotError
from apiglot.files.plan import relative_path
from apiglot.model.api import Omission
from apiglot.workspace.source_files import SUFFIXES
from apiglot.workspace.state import ProjectState

_CHANGED = "source-changed"
_BROKEN = "source-broken"
_UNCHECKED = "source-unchecked"
_DIFFERS = "source-differs"
_ALL_SOURCES = "the sources"
_OUTDATED = "they changed since the last import"
_OUTDATED_WITH_FIX = f"{_OUTDATED}; run `apiglot sync` first"


def add_unread_sources(revision: Side, base: Side, project: ProjectState) -> Side:
    """Return the revision with its unread sources. This runs a trial import.

    Against a commit, a source that may hide a breaking change also gets a notice that fails the run.
    """
    if base.inputs and isinstance(base.inputs.tree, CommitTree):
        omission, notices = _try_import(project, can_fail_run=True)
        is_omission_a_failure = any(notice.what == _ALL_SOURCES for notice in notices)
        if not _accepts_unchecked(project) and any(iter_unchecked_sources(project)):
            notices += _report_deleted_sources(project, base.inputs.tree)
            notices += _report_untracked_sources(project, base.inputs)
    else:
        omission, _ = _try_import(project, can_fail_run=False)
        notices = []
        is_omission_a_failure = False

    unread = [omission] if omission else []
    if not _accepts_unchecked(project):
        for name, reason in iter_unchecked_whole_sources(project):
            unread.append(Omission(reason=_UNCHECKED, what=f"changes to {name} since its import", explanation=reason))

    if omission and not is_omission_a_failure:  # A failure is at the top of the report, and needs no warning too.
        revision = replace(revision, note=f"warning: {omission.what}: {omission.explanation}", is_note_a_warning=True)
    return replace(revision, unread=tuple(unread)).add_notices(*notices)


def add_changed_snapshots(revision: Side, base: Side, project: ProjectState) -> Side:
    """Return the revision with the documents that were imported with `--only`, and have changed since the base.

    Such a document is not tracked, so its changes reach the model only if someone imports it again.
    """
    old_tree = base.inputs.tree if base.inputs else None
    if not isinstance(old_tree, CommitTree) or _accepts_unchecked(project):
        return revision
    try:
        snapshots, origins = list_snapshots(project), read_origins(project)
    except ApiglotError:
        return revision  # The trial import reports that.
    if not snapshots:
        return revision

    new_tree = revision.inputs.tree if revision.inputs else None
    files = old_tree.revision.list_changed_files(new_tree.revision if isinstance(new_tree, CommitTree) else None)
    paths: set[PurePosixPath] = set()
    for file in map(PurePosixPath, files):
        paths.add(file)
        if file.suffix.lower() in SUFFIXES:  # Such a file is also part of a source that is a folder.
            paths.update(file.parents)
    root = project.root.resolve()
    locations = {relative_path(old_tree.working.top / path, root) for path in paths}
    changed = {find_source_at(location, origins) for location in locations}
    changed.update(name for name, origin in origins.items() if locations.intersection(origin.selected_from))
    explanation = "it changed, and a selection with `--only` is not tracked; import it again, unless you just have"
    omissions = (
        Omission(reason=_UNCHECKED, what=f"changes to {name} since its import", explanation=explanation)
        for name in sorted(changed & snapshots)
    )
    return replace(revision, unread=(*revision.unread, *omissions))


def _accepts_unchecked(project: ProjectState) -> bool:
    return any(ignored.id == _UNCHECKED for ignored in project.config.checks.ignore)


def _try_import(project: ProjectState, *, can_fail_run: bool) -> tuple[Omission | None, list[DiffNotice]]:
    """Return an omission if an import would fail or change the model, and notices of what also fails `check`."""
    try:
        findings = list(check_sources(project))
    except ApiglotError as error:
        omission = Omission(reason=_BROKEN, what=_ALL_SOURCES, explanation=f"they cannot be imported: {error}")
        return omission, [report_unchecked_api(_ALL_SOURCES, "fix them, and run `apiglot sync`", str(error))]
    # A project that ignores `source-changed` has accepted the difference, so the diff passes too.
    unignored = apply_ignores(findings, project.config.checks.ignore, {}, ())
    notices = list(_report_shadowed_breaks(unignored))
    if not any(finding.check == _CHANGED for finding in findings):
        return None, notices

    if can_fail_run and any(finding.check == _CHANGED for finding in unignored):
        # The failure at the top of the report says what to do, so the omission need not.
        notices.append(report_unchecked_api(_ALL_SOURCES, _OUTDATED_WITH_FIX))
        return Omission(reason=_CHANGED, what=_ALL_SOURCES, explanation=_OUTDATED), notices
    return Omission(reason=_CHANGED, what=_ALL_SOURCES, explanation=_OUTDATED_WITH_FIX), notices


def _report_shadowed_breaks(findings: Iterable[Finding]) -> Iterator[DiffNotice]:
    """Yield one notice for each hand-written file that hides a breaking change of its source from the comparison."""
    breaks: dict[str, Finding] = {}
    for finding in findings:
        if finding.check == _DIFFERS and finding.severity == "error":
            breaks.setdefault(finding.file, finding)
    explanation = "this hand-written file hides a breaking change of its source; `apiglot check` lists the differences"
    for file, first in breaks.items():
        yield report_unchecked_api(file, explanation, detail=first.advice)


def _report_deleted_sources(project: ProjectState, base: CommitTree) -> Iterator[DiffNotice]:
    """Yield the missing sources that the base had. One that was never committed cannot have changed."""
    explanation = (
        "this source is gone, so changes to it are unknown; import it from its new place, "
        f"or add `{_UNCHECKED}` to `checks.ignore`"
    )
    for source in list_missing_sources(project).values():
        path = base.working.describe(project.root.resolve() / strip_glob(source))
        if base.revision.list_files(path):
            yield report_unchecked_api(path, explanation)


def _report_untracked_sources(project: ProjectState, base: Inputs) -> list[DiffNotice]:
    """Return a notice for each source of the model whose files the base knew, and the revision no longer does."""
    try:
        recorded = {name for name, origin in read_origins(ProjectState(base.root)).items() if origin.paths}
    except ApiglotError:
        recorded = set()
    untracked = {source.name for source in project.imported.sources} - list_tracked_sources(project).keys()
    explanation = (
        "the project no longer knows this source's files, so changes to them are unknown; import it again, "
        f"or add `{_UNCHECKED}` to `checks.ignore`"
    )
    names = sorted(untracked & {*recorded, *base.config.sources})
    return [report_unchecked_api(name, explanation) for name in names]
