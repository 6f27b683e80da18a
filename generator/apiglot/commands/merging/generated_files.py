"""Remove the conflicts from files that hold nobody's work: pages, exports, schemas and lists.

A "file list" names the files that Apiglot generated in a folder. Each "writer", such as the export, has its own.
"""

import posixpath
from collections.abc import Iterator, Sequence
from pathlib import Path, PurePosixPath

from apiglot.files.conflicts import Conflict, split_sides
from apiglot.files.ownership import Writer, file_list_name, format_file_list, is_generated_page, read_file_list
from apiglot.files.ownership.file_lists import FileLists
from apiglot.files.ownership.signatures import is_signed
from apiglot.files.plan import is_inner_path, relative_path
from apiglot.git_process import read_git_output
from apiglot.model.storage.files import SCHEMA_FOLDER
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import PARTIALS

_WRITERS: tuple[Writer, ...] = ("pages", "export", "single-file", "forwarding", "source")
"""The writers that `sync` runs."""
_LISTS = ("harvested.txt", "harvested-pages.txt", "harvested-places.txt", "model-written.txt")
"""The files in a locale's folder whose lines are independent of each other."""


def reset_generated_files(project: ProjectState, conflicts: Sequence[Conflict]) -> dict[str, bytes]:
    """Return the new content of files, by path in the project.

    A page gets our version, for `generate` to replace. A list gets the lines of both sides. Translated documents and
    their checksums keep their markers, because `generate` looks for edits on both sides of those.
    """
    root = project.root.resolve()
    listings = FileLists()
    output_folders = tuple(_list_output_folders(project))
    locales = relative_path(root / project.config.paths.locales, root)
    files: dict[str, bytes] = {}
    file_lists: dict[tuple[str, Writer], set[str]] = {}

    def rewrite_file_list(folder: str, writer: Writer, *added_paths: str) -> None:
        """Plan to write a file list again. One with markers lists the files of both sides."""
        listed = set(read_file_list(root / folder, writer) or ())
        file_lists.setdefault((folder, writer), listed).update(added_paths)

    for conflict in conflicts:
        folder, name = posixpath.split(conflict.path)
        is_output = any(is_inner_path(posixpath.relpath(conflict.path, output)) for output in output_folders)
        if not conflict.marker_line:
            # One side deleted the file, and its line in the file list. Only a listed file can be removed.
            is_deleted_output = is_output and len(conflict.sides) == 1
            listing = _find_former_listing(root, conflict.path) if is_deleted_output else None
            if listing:
                file_list_folder, writer, listed_path = listing
                rewrite_file_list(file_list_folder, writer, listed_path)
        elif name in _LISTS and posixpath.dirname(folder) == locales:
            files[conflict.path] = _unite_lines(conflict.content)
        elif is_output and (file_list_writer := _find_writer_of_file_list(name)):
            rewrite_file_list(folder, file_list_writer)
        elif is_output and _is_generated(root, conflict, listings):
            files[conflict.path] = conflict.sides[0]

    for (folder, writer), paths in file_lists.items():
        files[posixpath.join(folder, file_list_name(writer))] = format_file_list(paths)
    return files


def _find_writer_of_file_list(file_name: str) -> Writer | None:
    """Return the writer whose file list has a name, or None for any other file."""
    return next((writer for writer in _WRITERS if file_list_name(writer) == file_name), None)


def _list_output_folders(project: ProjectState) -> Iterator[str]:
    """Yield the folders into which `sync` generates files. Another project of the repository has its own."""
    config = project.config
    root = project.root.resolve()
    folders = [f"{config.paths.model}/{SCHEMA_FOLDER}", config.paths.docs]
    for output in config.outputs:
        folder = posixpath.dirname(output.folder) if output.is_file else output.folder
        folders += [folder.replace("{locale}", locale) for locale in config.select_locales(output.locales)]
    for folder in folders:
        yield relative_path(root / folder, root)


def _is_generated(root: Path, conflict: Conflict, listings: FileLists) -> bool:
    """Return whether both sides of a file are a generated page, a partial or a schema of the model."""
    file = (root / conflict.path).resolve()
    if file.parent.name == SCHEMA_FOLDER:
        return all(is_signed(file.as_posix(), side) for side in conflict.sides)
    is_partial = any(listing.folder.name == PARTIALS for listing in listings.find_listings(file))
    return is_partial or all(map(is_generated_page, conflict.sides))


def _find_former_listing(root: Path, path: str) -> tuple[str, Writer, str] | None:
    """Return the folder and the writer of the file list that had a file in some commit, and its path in that list."""
    for parent in PurePosixPath(path).parents:
        folder = "" if parent.name == "" else str(parent)
        listed_path = str(PurePosixPath(path).relative_to(parent))
        for writer in _WRITERS:
            file_list = posixpath.join(folder, file_list_name(writer))
            if not (root / file_list).is_file():
                continue
            # `-S` finds a commit that added or removed the file's line.
            if read_git_output(root, "log", "--all", "-1", "--format=%h", f"-S./{listed_path}\n", "--", file_list):
                return folder, writer, listed_path
    return None


def _unite_lines(content: bytes) -> bytes:
    ours, theirs = split_sides(content)
    lines = dict.fromkeys((*ours.splitlines(), *theirs.splitlines()))
    return b"".join(line + b"\n" for line in lines)
