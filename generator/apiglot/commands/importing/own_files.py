"""Recognize hand-written model files that name a source, as Apiglot's own site did up to 0.7.0.

A model of format 1 has no import record either, so the missing record alone proves nothing.

An import would replace such a file, so its line `source: kubernetes` is removed first. That marks it as hand-written.
"""

import re
from collections.abc import Collection, Iterable
from itertools import chain

from msgspec.structs import replace

from apiglot.bundled import bundled_path
from apiglot.files.plan import Plan, plan_files
from apiglot.model.api import Api, Page, Resource
from apiglot.model.overlays.baseline import ImportBaseline
from apiglot.model.paths import Stems
from apiglot.model.short_forms.expansion import names_operation_set
from apiglot.model.storage.comments import copy_comments
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.files import ApiFile, format_file, index_files, split_into_files
from apiglot.workspace.state import ProjectState

_SOURCE_LINE = re.compile(rb"^source:[ \t]+[^\s#]+[ \t]*(?:\r?\n|(?=#)|\Z)", re.MULTILINE)
"""`source: kubernetes` with its line break, or up to a comment, which stays."""
_MIN_SHARE_OF_BUILT_IN_TEXTS = 0.25
"""Each release of the site has over two thirds of these texts, and Kubernetes' own documents have none."""


def mark_own_files(project: ProjectState, baseline: ImportBaseline, imported: Api) -> dict[str, bytes]:
    """Return the new content of the hand-written files that still name a source, if an import overlaps with them."""
    current = project.imported
    imported_types = {definition.name for definition in imported.definitions()}
    paths = index_files(project.model_texts)
    stems = Stems(current)
    files: dict[str, bytes] = {}
    emptied_sources = set()
    for source in current.sources:
        if source.name in baseline.sources or source.format == "crd" or not source.name:
            continue
        pages = [page for page in current.pages() if page.source == source.name]
        unrecorded = {paths[stems.of(page)]: page for page in pages if not _is_recorded(page, baseline)}
        overlaps = any(page.definitions[0].name in imported_types for page in unrecorded.values())
        if overlaps and _were_never_imported(project, unrecorded):
            files |= {path: _SOURCE_LINE.sub(b"", project.model_files[path], count=1) for path in unrecorded}
            has_operations = any(operation.source == source.name for operation in current.standalone_operations)
            if len(unrecorded) == len(pages) and not has_operations:
                emptied_sources.add(source.name)
    if emptied_sources:
        files[paths["api"]] = _remove_sources(project, paths["api"], emptied_sources)
    return files


def _is_recorded(page: Page, baseline: ImportBaseline) -> bool:
    return ("pages", page.definitions[0].name) in baseline.digests


def _were_never_imported(project: ProjectState, pages: dict[str, Page]) -> bool:
    """Return whether the files of a source have a form or a wording that no import produces."""
    kind_paths = [path for path, page in pages.items() if isinstance(page, Resource)]
    kind_files = (WrittenEntry.parse(project.model_texts[path], path) for path in kind_paths)
    if kind_paths and all(map(names_operation_set, kind_files)):
        return True
    # A copy of Apiglot's own site has the wording of the built-in model.
    texts = _index_descriptions(pages.values())
    built_in = _index_descriptions(ProjectState(bundled_path()).imported.pages())
    comparable = texts.keys() & built_in.keys()
    same = [place for place in comparable if texts[place] == built_in[place]]
    return len(same) > _MIN_SHARE_OF_BUILT_IN_TEXTS * len(comparable)


def _index_descriptions(pages: Iterable[Page]) -> dict[tuple[str, str], str]:
    descriptions = {}
    for definition in chain.from_iterable(page.definitions for page in pages):
        descriptions[definition.name, ""] = definition.description
        for field in definition.fields:
            descriptions[definition.name, field.name] = field.description
    return {place: text for place, text in descriptions.items() if text}


def _remove_sources(project: ProjectState, path: str, names: Collection[str]) -> bytes:
    header = split_into_files(project.imported)["api"]
    assert isinstance(header, ApiFile)
    sources = tuple(source for source in header.sources if source.name not in names)
    text = format_file(replace(header, sources=sources), path)
    return copy_comments(project.model_texts[path], text).encode()


def forget_borrowed_parameters(baseline: ImportBaseline, api: Api) -> ImportBaseline:
    """Return the baseline without the parameters that only hand-written kinds and CRDs use.

    The import of a CRD records the parameters that it borrows, unless they are known to be hand-written.
    """
    openapi_sources = {source.name for source in api.sources if source.format != "crd"}
    handwritten_keys, imported_keys = set(), set()
    for page in api.resources:
        keys = {key for operation in page.operations for key in operation.parameters}
        if not page.source:
            handwritten_keys |= keys
        elif page.source in openapi_sources:
            imported_keys |= keys
    for operation in api.standalone_operations:
        imported_keys.update(operation.parameters)
    forgotten = {("parameters", key) for key in handwritten_keys - imported_keys}
    digests = {location: digest for location, digest in baseline.digests.items() if location not in forgotten}
    return replace(baseline, digests=digests)


def open_with_files(project: ProjectState, files: dict[str, bytes]) -> ProjectState:
    """Return the project as it would be if some files of its model had another content."""
    changed = ProjectState(project.root, project.config)
    changed.model_files = {**project.model_files, **files}
    return changed


def include_files(plan: Plan, project: ProjectState, files: dict[str, bytes]) -> Plan:
    """Turn a plan for `open_with_files(project, files)` into one for the project as it is on disk."""
    desired = files | {file.path: file.content for file in (*plan.added, *plan.changed)}
    combined = plan_files(desired, project.model_files, remove=plan.removed, taken_in=project.model_texts)
    total = len(plan.added) + len(plan.changed) + plan.unchanged
    return replace(combined, unchanged=total - len(combined.added) - len(combined.changed))
