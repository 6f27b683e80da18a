"""Plan the files of an output folder together with their file list.

If the list has `a.md` and `b.md`, and only `a.md` is desired, the plan removes `b.md`. The user's `c.md` stays.

Releases before 0.3.0 kept no list. For a folder without one, the writer finds its earlier output by its content. A
list can also be incomplete, after a merge or a run of such a release. A file that it lacks is removed only if both
its content and its path show that it is the writer's.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path

from msgspec.structs import replace

from apiglot.files.ownership.file_lists import FileLists, Writer, file_list_name, format_file_list, read_file_list
from apiglot.files.ownership.signatures import is_generated_page
from apiglot.files.plan import File, Plan, list_paths, plan_files, read_files, refuse_to_overwrite


def plan_output(  # noqa: PLR0913 - the keywords say how to tell the writer's files
    root: Path,
    folder: str,
    writer: Writer,
    desired: Mapping[str, str | bytes],
    *,
    recognize: Callable[[], Collection[str]],
    has_marker: Callable[[bytes], bool] | None = None,
    find_unlisted: Callable[[set[str]], Mapping[str, bool]] | None = None,
    taken_in: Collection[str] = (),
    given_up: Collection[str] = (),
) -> Plan:
    """Plan the changes that make `desired` the only files of a writer in a folder.

    Args:
        root: The directory to which all paths are relative, in the arguments and in the plan.
        folder: The folder that holds the files and their file list; "" is `root` itself.
        writer: The kind of output.
        desired: The content of each file.
        recognize: Finds the writer's files by their content. They are all removed if the folder has no file list.
        has_marker: For files that say that they are generated. A file without the marker is the user's, even if it is
            recorded. One with the marker may be replaced, even if it is not. Default: a file may be replaced if it is
            recorded or recognized.
        find_unlisted: Finds the files, other than the given ones, that look like the writer's, and says for each
            whether that is certain. Those are removed; the others are `Plan.strays`. Default: none are looked for.
        taken_in: The hand-edited files that `harvest` has read, which may be replaced.
        given_up: The recorded files that have become the user's. They only leave the file list.

    Raises:
        OutputError: A desired file would overwrite a file of the user or of another writer.
    """
    prefix = f"{folder}/" if folder else ""
    recognize = cache(recognize)
    file_list = read_file_list(root / folder, writer)
    recorded = {prefix + path for path in file_list or ()}

    # Stale files are earlier output that is no longer desired.
    earlier_output = set(recognize()) if file_list is None else recorded
    stale = earlier_output - desired.keys()
    lookalikes = find_unlisted(stale | desired.keys()) if find_unlisted else {}
    stale |= {path for path, is_certain in lookalikes.items() if is_certain}
    strays = lookalikes.keys() - stale
    case_renames = set(_find_case_renames(root, desired, stale))
    existing = read_files(root, stale | (desired.keys() - case_renames))
    # The folders of two outputs can be nested, and neither may take the other's files.
    of_other_outputs = _find_in_any_file_list(root, existing.keys() - recorded)
    refuse_to_overwrite(
        of_other_outputs & desired.keys(), "belongs to another output of Apiglot; choose another folder"
    )

    def is_owned(path: str, content: bytes) -> bool:
        if path in of_other_outputs or path in given_up:
            return False
        if path in taken_in:
            return True
        if has_marker:
            return has_marker(content)
        return path in recorded or path in recognize()

    removed = [path for path in existing.keys() - desired.keys() if is_owned(path, existing[path])]
    plan = plan_files(desired, existing, remove=removed, taken_in=taken_in)
    refuse_to_overwrite([path for path in list_paths(plan.changed) if not is_owned(path, existing[path])])
    if writer != "progress":  # `Plan.outputs` get a backup if they were edited, but statistics are disposable.
        touched_paths = tuple(path for path, _ in plan.read)
        plan = replace(plan, outputs=touched_paths)
    if file_list is not None:
        unlisted = [path for path in desired if path in existing and path not in recorded]
        plan = replace(plan, unlisted=tuple(sorted(unlisted)))
    strays -= _find_in_any_file_list(root, strays)
    plan = replace(plan, strays=tuple(sorted(strays)))
    file_list_is_current = recorded == desired.keys() and not plan.removed
    return plan if file_list_is_current else _plan_file_list(plan, prefix, writer, desired.keys())


def plan_single_file(
    folder: Path, name: str, content: str, *, siblings: Collection[str] = (), taken_in: Collection[str] = ()
) -> Plan:
    """Plan a page whose name the user chose. Nothing is removed, because other commands can write to its folder too.

    The file list keeps an export to the same folder from taking the page for one of its own.

    Args:
        folder: The folder that holds the page and the file list.
        name: The name of the page.
        content: Its content.
        siblings: The other such pages that this command writes to the folder. Each plan records them all.
        taken_in: The hand-edited files that `harvest` has read, which may be replaced.

    Raises:
        OutputError: The page would overwrite a file of the user or of another writer.
    """
    recorded = read_file_list(folder, "single-file") or frozenset()
    existing = read_files(folder, {name, *recorded})
    if name in existing:
        writers = {listing.writer for listing in FileLists().find_listings(folder.resolve() / name)}
        # A forwarding page only stands in for the old page, whose place the export now takes.
        if writers - {"forwarding"} and name not in recorded:
            refuse_to_overwrite([name], "belongs to another output of Apiglot; choose another name")
    plan = plan_files({name: content}, existing, taken_in=taken_in)
    if plan.changed and name not in taken_in and not is_generated_page(existing[name]):
        refuse_to_overwrite([name])
    plan = replace(plan, outputs=tuple(path for path, _ in plan.read))
    listed = {name, *siblings, *(path for path, page in existing.items() if is_generated_page(page))}
    return plan if listed == recorded else _plan_file_list(plan, "", "single-file", listed)


def _plan_file_list(plan: Plan, prefix: str, writer: Writer, desired: Collection[str]) -> Plan:
    """Add the update of a folder's file list to a plan. `prefix` is the folder with its slash."""

    def build_file_list(paths: Collection[str]) -> File:
        # An empty file in `Plan.last` removes the file list.
        content = format_file_list(path.removeprefix(prefix) for path in paths) if paths else b""
        return File(path=prefix + file_list_name(writer), content=content)

    # The list has the removed files until they are gone, so that they are still known as Apiglot's after a crash.
    plan = replace(plan, first=(build_file_list([*desired, *plan.removed]),))
    if plan.removed or not desired:
        plan = replace(plan, last=(build_file_list(desired),))
    return plan


def _find_case_renames(root: Path, desired: Iterable[str], stale: Iterable[str]) -> Iterator[str]:
    """Yield the desired paths that only seem to exist, because the file system ignores the case of a stale one.

    An example is `Lamp.md`, which is to replace `lamp.md`.
    """
    spellings = {path.casefold(): path for path in stale}
    for path in desired:
        stale_path = spellings.get(path.casefold())
        if stale_path is None:
            continue
        with suppress(OSError):
            if (root / stale_path).samefile(root / path):
                yield path


def _find_in_any_file_list(root: Path, paths: Iterable[str]) -> set[str]:
    """Return those of the paths that a file list has, in any folder above them."""
    top = root.resolve()
    file_lists = FileLists()
    return {path for path in paths if any(file_lists.find_listings(top / path))}
