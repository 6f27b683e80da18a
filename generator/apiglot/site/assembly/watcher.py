"""Watch the files and folders of the live preview, also while editors and git replace them.

The operating system watches an inode, not a path. So single files, which an editor replaces when it saves, are polled.
Folders are watched, and the watch starts again whenever one of them is replaced, as by `git checkout`.
"""

import contextlib
import threading
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

import watchfiles

from apiglot.files.journal import TEMPORARY_SUFFIX
from apiglot.files.stamps import Stamp, stamp_file

_QUIET_MS = 20
"""How long no further change must arrive: editors save in several steps."""
_DEBOUNCE_MS = 200
_IDLE_MS = 200


def watch_paths(paths: set[Path], stop: threading.Event) -> Iterator[frozenset[Path]]:
    """Yield batches of changed files, and an empty batch whenever nothing has changed for a while.

    A folder of `paths` that was created, replaced or removed is in the batch itself. It needs a new watch, and the
    files that changed while that started are unknown.
    """
    stamps = _stamp_single_files(paths)
    folders = _identify_folders(paths)
    batch: set[Path] = set()
    # If watchfiles caught the interrupt itself, it would log a warning.
    with contextlib.suppress(KeyboardInterrupt):
        while not stop.is_set():
            old_folders = folders
            folders = _identify_folders(paths)
            batch |= _find_differences(old_folders, folders)
            for changes in _watch_folders(folders, stop):
                old_stamps = stamps
                stamps = _stamp_single_files(paths)
                batch |= _find_differences(old_stamps, stamps) | changes
                # A new folder can get the inode of the one that it replaces, so an event for the folder counts too.
                needs_new_watch = folders != _identify_folders(paths) or any(folder in changes for folder in folders)
                if needs_new_watch:
                    break  # `batch` is kept, and yielded once the new watch runs.
                yield frozenset(batch)
                batch = set()


def _find_differences(old: Mapping[Path, object], new: Mapping[Path, object]) -> set[Path]:
    return {path for path in old.keys() | new.keys() if old.get(path) != new.get(path)}


def _stamp_single_files(paths: Iterable[Path]) -> dict[Path, Stamp | None]:
    return {path: stamp_file(path) for path in paths if path.is_file()}


def _identify_folders(paths: Iterable[Path]) -> dict[Path, int]:
    """Return the inode of each path that is a folder. A watch follows the inode, also if a parent is renamed."""
    inodes = {}
    for path in filter(Path.is_dir, paths):
        with contextlib.suppress(FileNotFoundError):
            inodes[path] = path.stat().st_ino
    return inodes


def _watch_folders(folders: Iterable[Path], stop: threading.Event) -> Iterator[set[Path]]:
    """Yield batches of changes. There are none if a folder disappears while the watch starts."""
    with contextlib.suppress(FileNotFoundError):
        for changes in watchfiles.watch(
            *folders,
            step=_QUIET_MS,
            debounce=_DEBOUNCE_MS,
            stop_event=stop,
            rust_timeout=_IDLE_MS,
            yield_on_timeout=True,
            raise_interrupt=True,
        ):
            yield {Path(path) for _, path in changes if TEMPORARY_SUFFIX not in path}
