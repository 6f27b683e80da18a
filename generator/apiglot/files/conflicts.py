"""Read git's merge conflicts: the versions of a file in the index, and the markers in the work tree."""

import os
import re
import tempfile
from pathlib import Path
from typing import Literal, NamedTuple

from apiglot.files.plan import read_if_present
from apiglot.git_process import read_blobs, read_committed_file, read_git_output, run_git

_OPENING = re.compile(rb"^<{7,}(?: .*)?\r?$", re.MULTILINE)
"""The attribute `conflict-marker-size` makes markers longer."""
# A whole line: `<<<<<<< HEAD`, `||||||| base`, `=======` or `>>>>>>> topic`.
_MARKER = re.compile(rb"(<{7,}|\|{7,}|={7,}|>{7,})(?: .*)?\s*")
_SECTION_AFTER_MARKER = {b"<": "ours", b"|": "base", b"=": "theirs", b">": "common"}
_REGULAR_FILE = b"100"
"""The start of the modes 100644 and 100755. Links and submodules have others."""
_UNDO_TAG = b"U"
"""How `ls-files -t` marks the versions of a conflict that has since been staged."""
_BASE, _OURS, _THEIRS = 1, 2, 3
"""The stages under which git's index has the versions of a conflict."""

_StagesByPath = dict[str, dict[int, str]]
"""For each file, the id of the blob in each stage."""


class Conflict(NamedTuple):
    """A file that git could not merge. A version is None if that side has no such file."""

    path: str
    """POSIX, relative to the folder that was searched. It can start with `../`."""
    base: bytes | None
    ours: bytes | None
    theirs: bytes | None
    content: bytes
    """What the work tree has now."""

    @property
    def sides(self) -> list[bytes]:
        """Our version and theirs, as far as they exist."""
        return [version for version in (self.ours, self.theirs) if version is not None]

    @property
    def marker_line(self) -> int:
        """The line of the first conflict marker, or 0."""
        return find_marker_line(self.content)

    @property
    def has_typed_lines(self) -> bool:
        """Whether the work tree has a line that is neither a marker nor from one of the versions."""
        new_lines = set(self.content.splitlines())
        for version in (self.base, self.ours, self.theirs):
            if version:
                new_lines.difference_update(version.splitlines())
        return any(line.strip() and not _MARKER.fullmatch(line) for line in new_lines)


def find_conflicts(folder: Path, *, with_resolved: bool = False) -> list[Conflict]:
    """Return the unmerged files in a folder's repository that still exist. Outside a repository there are none.

    A file that was staged with its markers counts too, because git remembers its versions. `with_resolved` adds the
    files that were staged without them.
    """
    depth = _find_depth(folder)
    if depth is None:
        return []
    path_to_top = "../" * depth if depth > 0 else "."
    unmerged, staged = _list_stages(folder, path_to_top)
    stages_by_path = staged | unmerged
    contents = {}
    blob_ids: list[str] = []
    for path, stages in stages_by_path.items():
        content = read_if_present(folder / path)
        if content is None:
            continue
        if with_resolved or path in unmerged or find_marker_line(content):
            contents[path] = content
            blob_ids += stages.values()

    blobs = read_blobs(folder, blob_ids)
    conflicts = []
    for path, content in sorted(contents.items()):
        versions = {stage: blobs.get(blob_id) for stage, blob_id in stages_by_path[path].items()}
        conflicts.append(Conflict(path, versions.get(_BASE), versions.get(_OURS), versions.get(_THEIRS), content))
    return conflicts


def _list_stages(folder: Path, top: str) -> tuple[_StagesByPath, _StagesByPath]:
    """Return the versions of the unmerged files below `top`, and those of the conflicts that were staged since."""
    listing = read_git_output(folder, "ls-files", "-z", "-t", "--unmerged", "--resolve-undo", "--", top)
    unmerged: _StagesByPath = {}
    staged: _StagesByPath = {}
    for line in filter(None, listing.split(b"\0")):
        # Each line is `TAG MODE BLOB STAGE`, a tab and the path.
        columns, _, name = line.partition(b"\t")
        tag, mode, blob_id, stage = columns.split()
        if mode.startswith(_REGULAR_FILE):
            files = staged if tag == _UNDO_TAG else unmerged
            stages = files.setdefault(os.fsdecode(name), {})
            stages[int(stage)] = blob_id.decode()
    return unmerged, staged


def _find_depth(folder: Path) -> int | None:
    """Return how far a folder is below the top of its repository."""
    real_folder = folder.resolve()
    for depth, ancestor in enumerate((real_folder, *real_folder.parents)):
        if os.path.lexists(ancestor / ".git"):
            return depth
    return None


def find_marker_line(content: bytes) -> int:
    """Return the line on which the first conflict of a file starts, or 0."""
    opening = _OPENING.search(content)
    return content.count(b"\n", 0, opening.start()) + 1 if opening else 0


def split_sides(content: bytes) -> tuple[bytes, bytes]:
    """Return our version and their version of a file with conflict markers. A diff3 base section is left out."""
    if b"<<<<<<<" not in content or b">>>>>>>" not in content:
        return content, content
    ours, theirs = [], []
    section = "common"
    # All markers of one conflict have the same size, so a `=========` of another size is content.
    marker_size = 0
    for line in content.splitlines(keepends=True):
        match = _MARKER.fullmatch(line)
        marker = match[1] if match else b""
        if section == "common" and marker.startswith(b"<"):
            section = "ours"
            marker_size = len(marker)
        elif section != "common" and len(marker) == marker_size:
            section = _SECTION_AFTER_MARKER[marker[:1]]
        else:
            if section in {"common", "ours"}:
                ours.append(line)
            if section in {"common", "theirs"}:
                theirs.append(line)
    return b"".join(ours), b"".join(theirs)


def judge_edits(folder: Path, conflict: Conflict) -> Literal["edited", "unedited", "unknown"]:
    """Return whether someone has edited a file with markers, or resolved some of its conflicts."""
    if conflict.has_typed_lines:
        return "edited"
    recorded, replayed = read_line_merges(folder, conflict)
    if _split_lines(conflict.content) in (_split_lines(recorded), _split_lines(replayed)):
        return "unedited"
    # An autostash, a commit of the markers and a git before 2.34 leave no record.
    return "edited" if find_marker_line(recorded) else "unknown"


def _split_lines(content: bytes) -> list[list[bytes]]:
    """Return the lines of both sides, which depend neither on the conflict style nor on line endings."""
    return [side.splitlines() for side in split_sides(content)]


def read_line_merges(folder: Path, conflict: Conflict) -> tuple[bytes, bytes]:
    """Return a file as the merge recorded it, or nothing, and as `git checkout --merge` writes it.

    The two can align the lines differently.
    """
    recorded = read_committed_file(folder / conflict.path, "AUTO_MERGE")
    return recorded, merge_lines(conflict.base or b"", conflict.ours or b"", conflict.theirs or b"")


def merge_lines(base: bytes, ours: bytes, theirs: bytes) -> bytes:
    """Return git's merge of three versions, with markers where they conflict."""
    with tempfile.TemporaryDirectory() as name:
        versions = {"ours": ours, "base": base, "theirs": theirs}
        for label, content in versions.items():
            with Path(name, label).open("xb") as file:
                file.write(content)
        return run_git(Path(name), "merge-file", "--stdout", *versions).stdout
