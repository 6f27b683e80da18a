"""Plan the end of a merge. Nothing is written here."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from msgspec.structs import replace

from apiglot.commands.merging import catalogs, generated_files, glossaries, model_files
from apiglot.errors import CatalogError, ModelError
from apiglot.files.conflicts import Conflict, find_conflicts
from apiglot.files.ownership import is_generated_page
from apiglot.files.plan import Plan, plan_files, read_files, relative_path
from apiglot.output import format_count, format_list
from apiglot.record import Record
from apiglot.workspace.state import ProjectState, path_in_repository

_NAMED = 5


class FinishedMerge(Record, frozen=True, kw_only=True):
    """The changes that remove the conflicts from Apiglot's files."""

    top: Path
    """The folder to which the plan is relative: that of the repository, since an export can be outside the project."""
    plan: Plan = Plan()
    summary: tuple[str, ...] = ()
    """The lines that say what was resolved."""
    disagreement: CatalogError | None = None
    """The error to raise after applying the plan, which leaves both texts of some entries between markers."""


def plan_merge(project: ProjectState) -> FinishedMerge:
    """Plan the resolution of a project's merge conflicts. Without any, the plan is empty.

    Raises:
        ModelError: A file that people wrote still has a conflict.
        CatalogError: A version of a catalog cannot be read.
    """
    conflicts = find_conflicts(project.root)
    if not conflicts:
        return FinishedMerge(top=project.root)

    model = model_files.merge_model_files(project, conflicts)
    merged = catalogs.merge_catalog_files(project, conflicts)
    generated = generated_files.reset_generated_files(project, conflicts)
    by_entry = merged.files | glossaries.merge_seeded_glossaries(project, conflicts)
    desired = {**model, **by_entry, **generated}
    _refuse_unresolved_inputs(project, [conflict for conflict in conflicts if conflict.path not in desired])

    conflicted = {conflict.path: conflict for conflict in conflicts}
    existing = (
        read_files(project.root, desired) | merged.read | {path: each.content for path, each in conflicted.items()}
    )
    edited = [path for path in generated if path in conflicted and conflicted[path].has_typed_lines]
    resolved = {path for path in desired if path in conflicted and desired[path] != existing[path]}
    resolved -= {path for path, _ in merged.disagreements}
    groups = {"merged by value": model, "merged by entry": by_entry, "generated again": generated}

    # An edited file needs the usual proof, unless a conflict hides the marker in its front matter.
    hidden = {path for path in edited if is_generated_page(desired[path]) and not is_generated_page(existing[path])}
    parsed = {path: content for path, content in desired.items() if path not in edited or path in hidden}
    prefix = path_in_repository(project.root)
    top = project.root.resolve().joinpath(*[".."] * prefix.count("/")).resolve()
    plan = plan_files(_move(desired, prefix), _move(existing, prefix), taken_in=_move(parsed, prefix))
    return FinishedMerge(
        top=top,
        plan=replace(plan, outputs=tuple(posixpath.normpath(prefix + path) for path in edited)),
        summary=tuple(_summarize(groups, resolved)),
        disagreement=catalogs.report_disagreements(merged.disagreements),
    )


def plan_duplicate_removal(project: ProjectState) -> FinishedMerge:
    """Plan the repair of catalogs to which two branches added the same message. Git sees no conflict in that."""
    stored = project.languages.catalogs
    desired = catalogs.join_duplicates(stored)
    if not desired:
        return FinishedMerge(top=project.root)
    plan = plan_files(desired, dict(stored.contents), taken_in=desired)
    summary = f"joined the duplicate entries in {format_list(sorted(desired), _NAMED)}"
    return FinishedMerge(top=project.root, plan=plan, summary=(summary,))


def _move(files: Mapping[str, bytes], prefix: str) -> dict[str, bytes]:
    return {posixpath.normpath(prefix + path): content for path, content in files.items()}


def _refuse_unresolved_inputs(project: ProjectState, conflicts: Sequence[Conflict]) -> None:
    """Stop at the first conflict in the model, the templates or a glossary. The importer reports those of a source."""
    paths = project.config.paths
    model, templates, locales = (
        relative_path(project.root / folder, project.root) for folder in (paths.model, paths.templates, paths.locales)
    )
    unresolved = []
    for conflict in conflicts:
        is_model_file = conflict.path.startswith(f"{model}/") and conflict.path.endswith((".yaml", ".yml"))
        is_glossary = conflict.path.startswith(f"{locales}/") and conflict.path.endswith("/glossary.csv")
        is_input = is_model_file or is_glossary or conflict.path.startswith(f"{templates}/")
        if is_input and conflict.marker_line and not model_files.has_own_advice(conflict.path):
            unresolved.append(f"{conflict.path}:{conflict.marker_line}")
    if unresolved:
        first, *others = unresolved
        more = f" (also {format_list(others, _NAMED)})" if others else ""
        raise ModelError(f"has a merge conflict{more}; resolve it, then run `apiglot sync` again", where=first)


def _summarize(groups: Mapping[str, Mapping[str, bytes]], resolved: set[str]) -> Iterator[str]:
    if resolved:
        yield f"resolved the conflicts in {format_count(len(resolved), 'file')}; stage the changes with `git add`"
    for method, files in groups.items():
        if paths := sorted(resolved.intersection(files)):
            yield f"  {method}: {format_list(paths, _NAMED)}"
