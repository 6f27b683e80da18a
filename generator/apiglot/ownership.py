"""The record of the files that Apiglot wrote to an output folder.

Each writer keeps a list of its files in the folder, such as `.apiglot-pages`, and replaces or removes only those. The
list is committed, ignored and copied together with the files. It has one path per line and no digests, so it changes
only when a file is added or removed, and git can merge it.

Releases before 0.3.0 kept no list. For a folder without one, the writer recognizes its earlier output by its content.
A list can also be incomplete, after a merge or a run of such a release. A file that it lacks is removed only if both
its content and its path show that it is the writer's.
"""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path, PurePosixPath
from typing import Literal, get_args

from msgspec.structs import replace

from apiglot.errors import OutputError
from apiglot.file_plan import File, Plan, is_inner_path, plan_files, read_files, refuse_to_overwrite

Writer = Literal["site", "pages", "export", "schemas", "stubs", "progress", "forwarding", "source"]
FORMAT = 1
_HEADER = f"# Apiglot replaces and removes only the files in this list. Do not edit it. Format {FORMAT}\n"
_FORMAT = re.compile(r"^# Apiglot .* Format (\d{1,9})$", re.MULTILINE)


def record_name(writer: Writer) -> str:
    """Return the file name of a writer's record."""
    return f".apiglot-{writer}"


def format_record(paths: Iterable[str]) -> bytes:
    """Return the content of a record that lists paths, which are relative to its folder."""
    return os.fsencode(_HEADER + "".join(f"./{path}\n" for path in sorted(paths) if "\n" not in path))


def read_record(folder: Path, writer: Writer) -> frozenset[str] | None:
    """Return the paths that a writer recorded in a folder, or None if there is no record.

    Other lines are skipped, so the conflict markers of a merge leave the files of both branches.

    Raises:
        OutputError: The record cannot be read, or has a newer format.
    """
    name = record_name(writer)
    text = os.fsdecode(read_files(folder, [name]).get(name, b"")).replace("\r\n", "\n")
    header = _FORMAT.search(text)
    if header is None:
        return None
    if int(header[1]) > FORMAT:
        raise OutputError("was written by a newer release; upgrade Apiglot", where=str(folder.absolute() / name))
    paths = (line.removeprefix("./") for line in text.split("\n") if line.startswith("./"))
    return frozenset(filter(is_inner_path, paths))


def plan_output(  # noqa: PLR0913 - the last three say how to tell the writer's files
    root: Path,
    folder: str,
    writer: Writer,
    desired: Mapping[str, str | bytes],
    *,
    recognize: Callable[[], Collection[str]],
    has_marker: Callable[[bytes], bool] | None = None,
    find_unlisted: Callable[[set[str]], Mapping[str, bool]] | None = None,
) -> Plan:
    """Plan the changes that make `desired` the only files of a writer in a folder.

    Args:
        root: The directory to which all paths are relative, in the arguments and in the plan.
        folder: The folder that holds the files and their record; "" is `root` itself.
        writer: The kind of output.
        desired: The content of each file.
        recognize: Finds the writer's files by their content. They are all removed if the folder has no record.
        has_marker: For files that say that they are generated. A file without the marker is the user's, even if it is
            recorded. One with the marker may be replaced, even if it is not. Default: a file may be replaced if it is
            recorded or recognized.
        find_unlisted: Finds the files, other than the given ones, that look like the writer's, and says for each
            whether that is certain. Those are removed; the others are `Plan.strays`. Default: none are looked for.

    Raises:
        OutputError: A desired file would overwrite a file of the user or of another writer.
    """
    prefix, recognize = f"{folder}/" if folder else "", cache(recognize)
    record = read_record(root / folder, writer)
    recorded = {prefix + path for path in record or ()}
    stale = set(recognize() if record is None else recorded) - desired.keys()
    unknown = find_unlisted(stale | desired.keys()) if find_unlisted else {}
    stale |= {path for path, is_own in unknown.items() if is_own}
    strays = unknown.keys() - stale
    existing = read_files(root, stale | (desired.keys() - _find_respelled(root, desired, stale)))
    claimed = _find_claimed(root, existing.keys() - recorded)
    refuse_to_overwrite(claimed & desired.keys(), "belongs to another output of Apiglot; choose another folder")

    def is_owned(path: str, content: bytes) -> bool:
        if path in claimed:
            return False
        return has_marker(content) if has_marker else path in recorded or path in recognize()

    plan = plan_files(desired, existing, is_owned)
    unlisted = () if record is None else (existing.keys() & desired.keys()) - recorded
    plan = replace(plan, unlisted=tuple(sorted(unlisted)), strays=tuple(sorted(strays - _find_claimed(root, strays))))
    if recorded == desired.keys() and not plan.removed:
        return plan

    def list_files(*paths: str) -> tuple[File, ...]:
        content = format_record(path.removeprefix(prefix) for path in paths) if paths else b""
        return (File(path=prefix + record_name(writer), content=content),)

    return replace(
        plan,
        first=list_files(*desired, *plan.removed),
        last=list_files(*desired) if plan.removed or not desired else (),
    )


def _find_respelled(root: Path, desired: Iterable[str], stale: Iterable[str]) -> Iterator[str]:
    """Yield the desired paths that only seem to exist, because the file system ignores the case of a stale one."""
    spellings = {path.casefold(): path for path in stale}
    for path in desired:
        with suppress(KeyError, OSError):
            if (root / spellings[path.casefold()]).samefile(root / path):
                yield path


def _find_claimed(root: Path, paths: Iterable[str]) -> set[str]:
    """Return those of the paths that a record lists, in any folder above them."""
    top = root.resolve()

    @cache
    def list_recorded(folder: Path) -> frozenset[str]:
        present = (writer for writer in get_args(Writer) if os.access(folder / record_name(writer), os.R_OK))
        return frozenset(path for writer in present for path in read_record(folder, writer) or ())

    def is_claimed(file: Path) -> bool:
        return any(str(PurePosixPath(*file.parts[len(each.parts) :])) in list_recorded(each) for each in file.parents)

    return {path for path in paths if is_claimed(top / path)}
