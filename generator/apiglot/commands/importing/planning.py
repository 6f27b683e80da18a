"""Plan `apiglot import`: read the sources, merge them into the model and protect manual edits. Nothing is written."""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from apiglot.commands.importing import origins, tracking
from apiglot.commands.importing.cluster import read_cluster
from apiglot.commands.importing.edit_guard import EditGuard, EditPolicy, create_edit_finder
from apiglot.commands.importing.moved_texts import follow_moved_texts
from apiglot.commands.importing.other_apis import refuse_to_replace_other_apis
from apiglot.commands.importing.succession import Succession
from apiglot.commands.importing.summary import describe_import, describe_unlisted_sources, find_takeovers
from apiglot.errors import SourceError
from apiglot.files.plan import File, Plan
from apiglot.kubernetes.stages.release import mark_mixed_sources
from apiglot.model.api import Api
from apiglot.model.merging import merge_import
from apiglot.model.overlays import baseline
from apiglot.output import StatusLine
from apiglot.record import Record
from apiglot.sources import Document, ImportOptions, ImportResult, Selector, import_documents
from apiglot.workspace.model_writing import is_same_json, plan_model
from apiglot.workspace.source_files import read_sources
from apiglot.workspace.state import ProjectState


class ImportRequest(Record, frozen=True, kw_only=True):
    """The arguments of an import."""

    sources: tuple[str, ...] = ()
    """Files, folders, globs or `-`. Default: the `sources` of apiglot.yml and those that an import recorded."""
    only: tuple[Selector, ...] = ()
    source: str = ""
    """The source name for documents that apiglot.yml does not list. Default: the name of their file or folder."""
    strict: bool = False
    """Fail on input that would otherwise be skipped with a notice, like `strict` in apiglot.yml."""
    cluster: bool = False
    """Read a live cluster through kubectl, instead of the `sources` of apiglot.yml."""
    context: str = ""
    """The kubeconfig context of that cluster. Default: the current one."""
    edits: EditPolicy = "stop"
    """What to do with manual edits that the import would drop: fail, move them to overlays, or drop them."""
    skip_missing: bool = False
    """Without `sources`, leave out those of apiglot.yml that do not exist."""


class Import(Record, frozen=True, kw_only=True):
    """A planned import."""

    api: Api
    """The whole model after the import."""
    plan: Plan
    """The changes to the model folder."""
    result: ImportResult
    """The model of the imported documents alone."""
    notices: tuple[str, ...] = ()
    """One line for each thing that the import leaves out, removes, replaces or keeps."""
    status_lines: tuple[StatusLine, ...] = ()
    """The same lines, with the warnings marked."""
    files: Mapping[str, bytes]
    """The content of the model folder after the import."""


def plan_import(project: ProjectState, request: ImportRequest) -> Import:
    """Read the sources and plan the changes to the model folder.

    Raises:
        SourceError: A document cannot be read or imported.
        ModelError: The current model is invalid, or the import would drop manual edits.
        ConfigError: No source is named, in the request or in apiglot.yml.
    """
    config, current = project.config, project.imported
    documents = tuple(tracking.keep_separate_sources(project, _read_documents(project, request)))
    options = ImportOptions(
        limits=config.limits,
        strict=request.strict or config.strict,
        drop_internal=config.texts.drop_internal,
        parameters=current.parameters,
    )

    known = origins.read_origins(project)
    succession = Succession(project, origins.assign_names(documents, known), request.only)
    guess = succession.guess()
    result = import_documents(succession.rename(guess), only=request.only, options=options)
    continued = succession.confirm(result.api, guess)
    documents = succession.rename(continued)
    if continued != guess:
        result = import_documents(documents, only=request.only, options=options)
    origins.refuse_failed_reads(documents, known, result)
    # Standard input has no other name to take, and needs none with --only, which removes nothing.
    candidates = [
        each for each in documents if (each.path or not request.only) and each.source not in continued.values()
    ]
    if renamed := origins.rename_namesakes(candidates, known, project, result):
        documents = tuple(replace(each, source=renamed.get(each.source, each.source)) for each in documents)
        result = import_documents(documents, only=request.only, options=options)
    if request.only and result.unmatched:
        names = ", ".join(result.unmatched)
        raise SourceError(f"--only {names} matches nothing in these documents; use GROUP[/VERSION[/KIND]]")

    sources = frozenset(document.source for document in documents)
    # Earlier releases let two APIs overwrite each other, and stopped tracking the loser. Such imports still work.
    untracked = {source.name for source in current.sources if not known.get(source.name, origins.Origin()).paths}
    refuse_to_replace_other_apis(project, result.api, sources - untracked, sources)

    finder = create_edit_finder(project)
    replaced = frozenset(continued.values()) if request.only else sources
    merged = merge_import(current, mark_mixed_sources(current, result.api, replaced), replaced, finder.is_handwritten)
    origins.refuse_doubtful_removals(documents, result, current, merged.api)
    guard = EditGuard(project, finder, merged)
    paths = [document.path for document in documents if document.path]
    guard.protect(request.edits, paths if len(paths) == len(documents) else ())

    plan = plan_model(project, merged.api, guard.files | follow_moved_texts(project, merged.api))
    # Like an ownership record, this file is no change of the model, so `import --check` passes without it.
    tracked = _choose_tracked_paths(project, request, documents, result)
    content = origins.format_origins(known, documents, result, merged.api, tracked)
    record = File(path=origins.FILE, content=content.encode())
    if not is_same_json(project.model_files.get(record.path, b""), record.content):
        plan = replace(plan, last=(record,))
    # If the import is interrupted, an edit must already be in its overlay, and no old value may look like an edit.
    changed = sorted(plan.changed, key=lambda file: (file.path == baseline.FILE, file.path not in guard.files))

    lines = []
    for old, new in renamed.items():
        lines.append(StatusLine(f"added as {new}: the model already has a different source named {old}"))
    lines += succession.describe(continued)
    lines += describe_import(project, result, merged.api, sources)
    if not request.sources and not request.cluster:
        lines += map(StatusLine, describe_unlisted_sources(merged.api, config, sources))
    lines += map(StatusLine, guard.notices)
    files = {path: content for path, content in project.model_files.items() if path not in plan.removed}
    files |= {file.path: file.content for file in (*plan.added, *plan.changed, *plan.last)}
    return Import(
        api=merged.api,
        plan=replace(plan, changed=tuple(changed)),
        result=result,
        notices=tuple(line.text for line in lines),
        status_lines=tuple(lines),
        files=dict(sorted(files.items())),
    )


def _read_documents(project: ProjectState, request: ImportRequest) -> tuple[Document, ...]:
    if request.sources or request.cluster:
        cluster = read_cluster(request.context, request.source or "cluster", request.only) if request.cluster else ()
        return (*cluster, *read_sources(project, request.sources, request.source))
    return tuple(tracking.read_tracked_sources(project, skip_missing=request.skip_missing))


def _choose_tracked_paths(
    project: ProjectState, request: ImportRequest, documents: tuple[Document, ...], result: ImportResult
) -> dict[str, tuple[str, ...]]:
    """Return the paths that change in the record. Empty paths mean that the source is no longer tracked."""
    if not (request.sources or request.cluster):
        return {}
    paths = dict(tracking.find_trackable_paths(project, request.sources, documents))
    if request.only:
        # Reading such a source again would import all of it.
        known = tracking.list_tracked_sources(project)
        paths = {name: () for name in paths if paths[name] != known.get(name)}
    # Reading an overwritten source again would undo this import.
    sources = frozenset(document.source for document in documents)
    return paths | dict.fromkeys(find_takeovers(project.imported, result.api, sources), ())
