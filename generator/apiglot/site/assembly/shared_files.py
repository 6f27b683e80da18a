"""Tell when the preview must rebuild for a file of docs/ that belongs to no language, such as docs/snippets/note.md.

Any page may include such a file, so a change rebuilds the whole site. But a hook may write one in every build, even
with new content, and that must not start the next build forever. So a change during a build gets one more build, in
case the author made it. A file that changes again in that build is taken for a hook's output.
"""

from collections.abc import Iterable
from pathlib import Path

from watchfiles import Change, DefaultFilter

from apiglot.cache import digest, read_file
from apiglot.files.stamps import Stamp, stamp_files

_REPEATS_WHILE_EDITING = 5
"""An editor that saves as the author types can change a file during several builds in a row."""
_TOOL_FOLDERS = tuple(DefaultFilter.ignore_dirs)
"""The preview ignores `node_modules`, `.venv` and the like. Listing their files would delay each save by seconds."""


class SharedFiles:
    """The files of docs/, apart from those at or below the `excluded` paths."""

    def __init__(self, docs: Path, excluded: Iterable[Path]) -> None:
        self._docs = docs
        self._excluded = tuple(excluded)
        self._is_watched = DefaultFilter()
        """Rejects the swap and backup files of editors."""
        self._stamps: dict[str, Stamp] = {}
        self._digests: dict[str, str] = {}
        self._edited: set[str] = set()
        """The latest files that changed while no build ran."""
        self._changed_in_build: set[str] = set()
        self._hook_outputs: set[str] = set()
        self._repeats = 0
        self._scan()

    def __contains__(self, path: Path) -> bool:
        """Return whether a path is that of a shared file or folder, which need not exist."""
        return self._docs in path.parents and not any(map(path.is_relative_to, self._excluded))

    def record_build(self) -> None:
        """Note the files that changed during the build that has just ended."""
        self._changed_in_build |= self._scan() - self._hook_outputs

    def take_changes(self) -> set[Path]:
        """Return the files that need a build, and forget them."""
        changed, self._changed_in_build = self._changed_in_build, set()
        if edited := self._scan():
            self._edited = edited
            self._hook_outputs -= edited
            self._repeats = 0
            return set(map(Path, edited))
        limit = _REPEATS_WHILE_EDITING if changed & self._edited else 1
        if changed and self._repeats < limit:
            self._repeats += 1
            return set(map(Path, changed))
        self._hook_outputs |= changed
        self._repeats = 0
        return set()

    def _scan(self) -> set[str]:
        """Return the files that were added, removed or given other content since the last scan."""
        paths = [path for path in self._docs.glob("*") if path in self and path.name not in _TOOL_FOLDERS]
        stamps = stamp_files(paths, skipped_folders=_TOOL_FOLDERS)
        digests = {}
        for file, stamp in stamps.items():
            if file in self._digests and stamp == self._stamps[file]:
                digests[file] = self._digests[file]
            elif Path(file) in self and self._is_watched(Change.modified, file):
                digests[file] = digest(read_file(file) or b"")
        changed = {file for file, _ in digests.items() ^ self._digests.items()}
        self._stamps, self._digests = stamps, digests
        return changed
