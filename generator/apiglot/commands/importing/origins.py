"""Record each source's origin, so that an import does not mistake a same-named or broken file for a deletion.

`a/crd.yaml` and `b/crd.yaml` are namesakes: both would be the source `crd.yaml`. If they share no kind, the second is
added as `b/crd.yaml`. A file that is rewritten in place replaces its source, whatever it now contains.
"""

import zlib
from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import PurePosixPath

import msgspec
from msgspec.structs import replace

from apiglot.commands.importing.other_apis import describe_difference, refuse_to_replace_other_apis
from apiglot.commands.importing.summary import list_removals
from apiglot.errors import ModelError, SourceError
from apiglot.model.api import Api, Source
from apiglot.record import Record
from apiglot.sources import ImportResult, InputFile
from apiglot.workspace.source_files import STDIN
from apiglot.workspace.state import ProjectState

FILE = ".sources.json"
FORMAT = 3
"""Format 2 adds `shadowed`, and format 3 `selected_from`. A file is written in the lowest format that has its keys."""
_ABOUT = "Written by `apiglot import` to recognize its sources. Commit this file, but do not edit it."


class LastImport(Record, frozen=True, kw_only=True):
    """The last import of a source."""

    location: str = ""
    """A checksum of the path of its file or folder, if it is named after that. The path itself may be private."""
    files: tuple[str, ...] = ()
    """The files that were imported without an error, if they were found in a folder or by a glob."""
    paths: tuple[str, ...] = ()
    """Where to read the whole source again, relative to the project. Only paths in the repository are recorded."""
    shadowed: tuple[str, ...] = ()
    """The hand-written kinds and operations that the source has too, or had until it removed them."""
    selected_from: tuple[str, ...] = ()
    """The paths in the repository of which `--only` selected a part, for a named source, which has no `location`."""


class _OriginsFile(Record, frozen=True, kw_only=True):
    about: str
    format: int
    sources: dict[str, LastImport]


class _Header(msgspec.Struct):
    format: int


def read_origins(project: ProjectState) -> dict[str, LastImport]:
    """Return the origin of each source, by name. Releases before 0.3.0 recorded none.

    Raises:
        ModelError: The file is damaged, or has a newer format.
    """
    data = project.model_files.get(FILE)
    where = f"{project.config.paths.model}/{FILE}"
    if data is None:
        return {}
    try:
        if msgspec.json.decode(data, type=_Header).format > FORMAT:
            raise ModelError("was written by a newer release; upgrade Apiglot", where=where)
        return msgspec.json.decode(data, type=_OriginsFile).sources
    except msgspec.DecodeError, UnicodeError:
        message = "is damaged, perhaps by a merge conflict; restore it from git, or delete it and import again"
        raise ModelError(message, where=where) from None


def format_origins(  # noqa: PLR0913 - the record has a key for each
    origins: Mapping[str, LastImport],
    documents: Sequence[InputFile],
    result: ImportResult,
    api: Api,
    paths: Mapping[str, tuple[str, ...]],
    *,
    selections: Mapping[str, tuple[str, ...]],
) -> str:
    """Return the file's content after an import that gave the model `api` and changed the `paths` of some sources.

    `selections` has the paths of the sources that were imported with `--only`.
    """
    updated = dict(origins)
    for name in {document.source for document in documents}:
        members = [document for document in documents if document.source == name]
        readable = [document for document in members if document.name not in result.skipped_files]
        files = tuple(sorted({document.member for document in readable if document.found}))
        location = _checksum(min(document.location for document in members))
        previous = origins.get(name, LastImport())
        keeps_paths = name not in paths or paths[name] == previous.paths
        # Documents that are read from the recorded paths have no location.
        is_read_again = not location and previous.paths and keeps_paths
        if is_read_again:
            location = previous.location
            files = files or previous.files
        is_tracked = paths.get(name, previous.paths)
        selected_from = () if location or is_tracked else selections.get(name, ())
        updated[name] = replace(previous, location=location, files=files, selected_from=selected_from)
    for name in paths.keys() & updated.keys():
        updated[name] = replace(updated[name], paths=paths[name])
    in_model = {source.name for source in api.sources}
    # A source of which everything is hand-written may not be in the model.
    sources = {name: origin for name, origin in updated.items() if name in in_model or origin.shadowed}
    number = max(map(_find_lowest_format, sources.values()), default=1)
    encoded = msgspec.json.encode(_OriginsFile(about=_ABOUT, format=number, sources=sources), order="sorted")
    return msgspec.json.format(encoded, indent=1).decode() + "\n"


def _find_lowest_format(origin: LastImport) -> int:
    if origin.selected_from:
        return 3
    return 2 if origin.shadowed else 1


def _checksum(location: str) -> str:
    return f"{zlib.crc32(location.encode(errors='replace')):08x}" if location else ""


def find_source_at(location: str, origins: Mapping[str, LastImport]) -> str:
    """Return the source that was named after the file or folder at a path, or ""."""
    checksum = _checksum(location)
    return next((name for name, origin in origins.items() if origin.location == checksum), "")


def assign_names(documents: Sequence[InputFile], origins: Mapping[str, LastImport]) -> tuple[InputFile, ...]:
    """Give each file or folder the name that it had before, and distinct names to namesakes within one import."""
    defaults = {document.location: document.source for document in documents if document.location}
    by_checksum = {origin.location: name for name, origin in origins.items()}
    names = {location: by_checksum[_checksum(location)] for location in defaults if _checksum(location) in by_checksum}
    for location, default in sorted(defaults.items()):
        if location not in names:
            if default in names.values():
                names[location] = _choose_longer_name(location, default, taken={*names.values(), *origins})
            else:
                names[location] = default
    return tuple(replace(document, source=names.get(document.location, document.source)) for document in documents)


def rename_namesakes(
    documents: Sequence[InputFile], origins: Mapping[str, LastImport], project: ProjectState, result: ImportResult
) -> dict[str, str]:
    """Return new names for the imported sources that share only their name with a source of the model.

    A source from the same place, or with mostly the same content, is the next version and replaces the old one.

    Raises:
        SourceError: Such a source has no path from which to take another name.
    """
    current = project.imported
    taken = {source.name for source in current.sources} | {document.source for document in documents}
    renamed: dict[str, str] = {}
    readable = [document for document in documents if document.location and document.name not in result.skipped_files]
    for name, location in sorted({(document.source, document.location) for document in readable}):
        is_same_place = location != STDIN and origins.get(name, LastImport()).location == _checksum(location)
        if is_same_place or _is_next_version(name, current, result.api):
            continue
        if location == STDIN:
            # This error comes first, because the advice below would not help with it.
            refuse_to_replace_other_apis(project, result.api, [name], replaced=frozenset())
            advice = f"pass --source NAME to add this one, or --source {name} to replace it"
            raise SourceError(f"the model has a different source named {name}; {advice}", where="<stdin>")
        renamed[name] = _choose_longer_name(location, name, {*taken, *renamed.values()})
    return renamed


def _is_next_version(name: str, current: Api, imported: Api) -> bool:
    """Return whether an import continues a source. Unrelated APIs often share `GET /health`, but never a kind."""
    if kinds := {(page.gvk.group, page.gvk.kind) for page in current.resources if page.source == name}:
        return any((page.gvk.group, page.gvk.kind) in kinds for page in imported.resources)
    is_other_api = bool(describe_difference(current, old=name, imported=imported, new=name))
    if is_other_api:
        return False
    if requests := {operation.request for operation in current.standalone_operations if operation.source == name}:
        return _keeps_most(requests, {operation.request for operation in imported.operations()})
    types = {page.definitions[0].name for page in current.common if page.source == name}
    return _keeps_most(types, {definition.name for definition in imported.definitions()})


def _keeps_most(old: set[str], new: set[str]) -> bool:
    return not old or 2 * len(old & new) > len(old)


def _choose_longer_name(location: str, default: str, taken: Collection[str]) -> str:
    return next(name for name in _iter_longer_names(location, default) if name not in taken)


def _iter_longer_names(location: str, default: str) -> Iterator[str]:
    """Yield `b/openapi.yaml`, `apis/b/openapi.yaml` and so on, and last a name that only this location has."""
    parts = [part for part in PurePosixPath(location).parts if part != ".."]
    default_length = len(default.split("/"))
    for length in range(default_length + 1, len(parts) + 1):
        yield "/".join(parts[-length:])
    yield f"{default}-{_checksum(location)}"


def refuse_failed_reads(
    documents: Sequence[InputFile], origins: Mapping[str, LastImport], result: ImportResult
) -> None:
    """Raise a SourceError if a file that was imported before has now been skipped."""
    for document in documents:
        if document.name not in result.skipped_files:
            continue
        previous = origins.get(document.source, LastImport())
        if document.member in previous.files:
            error = result.skipped_files[document.name]
            raise _add_advice(
                error or SourceError("no longer contains an API description", where=document.name),
                "It was imported before, so nothing was changed. Fix the file, or delete it to remove its content.",
            )


def refuse_doubtful_removals(documents: Sequence[InputFile], result: ImportResult, current: Api, merged: Api) -> None:
    """Raise a SourceError if a source loses content while one of its files has a new error.

    The file may have been renamed, or imported by a release that recorded no origins.
    """
    sources = {source.name: source for source in current.sources}
    for document in documents:
        error = result.skipped_files.get(document.name)
        source = sources.get(document.source)
        if not error or not source or not _is_new_error(error, document, source):
            continue
        removals = list_removals(current, merged, source.name)
        if removals.kinds or removals.operations or removals.types:
            advice = "The import would remove content that may be in it, so nothing was changed. Fix or move the file."
            raise _add_advice(error, advice)


def _add_advice(error: SourceError, advice: str) -> SourceError:
    return SourceError(f"{error.message.rstrip('.')}. {advice}", where=error.where, pointer=error.pointer)


def _is_new_error(error: SourceError, document: InputFile, source: Source) -> bool:
    """Return True unless the previous import of a source skipped the file for the same reason."""
    name = PurePosixPath(document.member).name
    for omission in source.left_out:
        file_name, _, _ = omission.what.partition(":")
        if file_name == name and omission.explanation == error.message:
            return False
    return True
