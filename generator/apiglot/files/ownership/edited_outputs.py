"""Notice the edits that someone made to a generated page or schema, so that they can be kept in a copy.

Such a file says that it is generated, and is replaced without asking. An edit that git has is safe. Any other is found
by the checksums of what Apiglot wrote on this machine, or, in a new clone, by comparison with the last commit.
"""

from __future__ import annotations

import posixpath
import zlib
from collections.abc import Container
from contextlib import suppress
from functools import cached_property
from pathlib import Path

import msgspec

from apiglot.config import FILE_NAME
from apiglot.errors import OutputError
from apiglot.files.ownership.checksums import name_checksums
from apiglot.files.plan import Plan, list_paths, relative_path
from apiglot.files.state_folder import CACHE_DIR, locate_state, write_cache_file
from apiglot.git_process import list_changed_files, list_committed_files


def name_copy(path: str, content: bytes) -> str:
    """Return the path for the backup of an edited file. It is hidden, so site generators skip it, but git lists it."""
    folder, name = posixpath.split(path)
    return posixpath.join(folder, f".edited-{name}.{_compute_checksum(content):08x}")


def recall_document(project: Path, file: Path) -> bytes:
    """Return the content that Apiglot last wrote to a translated document on this machine, or nothing."""
    try:
        return locate_state(project, f"{CACHE_DIR}/{_name_cache_file('document', project, file)}").read_bytes()
    except (OSError, OutputError):
        return b""


def _name_cache_file(prefix: str, project: Path, path: Path) -> str:
    relative = relative_path(path.resolve(), project.resolve())
    return f"{prefix}-{_compute_checksum(relative.encode(errors='replace')):08x}"


class WrittenOutputs:
    """The checksums of the files that Apiglot has written to one folder."""

    def __init__(self, project: Path, top: Path) -> None:
        """Take the project's folder and the resolved output folder `top`.

        Checksums are stored only if `project` has an apiglot.yml. For a host site, git alone detects edits.
        """
        self._project = project
        self._top = top

    def find_edited(self, plan: Plan) -> dict[str, bytes]:
        """Return the content of each output that a plan replaces or removes, and that has uncommitted manual edits."""
        suspects = {path: content for path, content in _read_outputs(plan).items() if not self._wrote(path, content)}
        if not suspects:
            return {}

        committed = list_committed_files(self._top)
        modified = list_changed_files(self._top, "HEAD") if committed else set()

        def is_edited(path: str) -> bool:
            file = self._top / path
            return file in modified if file in committed else path in self._checksums

        return {path: content for path, content in suspects.items() if is_edited(path)}

    def remember(self, plan: Plan, *, except_for: Container[str]) -> None:
        """Store the checksums of a plan's outputs. The old ones stay valid, since the plan may yet be undone."""
        if not plan.outputs or not (self._project / FILE_NAME).is_file():
            return
        old = {path: content for path, content in _read_outputs(plan).items() if path not in except_for}
        new = {file.path: file.content for file in (*plan.added, *plan.changed)}
        for path in plan.outputs:
            self._checksums[path] = [_compute_checksum(version[path]) for version in (old, new) if path in version]
        with suppress(OSError, OutputError, UnicodeError):
            write_cache_file(self._project, self._name, msgspec.msgpack.encode(self._checksums))

    def remember_documents(self, plan: Plan) -> None:
        """Store the translated documents of a plan, so that `harvest` can compare an edited one with its original."""
        records = set(list_paths(plan.last))
        for file in (*plan.added, *plan.changed) if (self._project / FILE_NAME).is_file() else ():
            if name_checksums(file.path) in records:
                name = _name_cache_file("document", self._project, self._top / file.path)
                with suppress(OSError, OutputError):
                    write_cache_file(self._project, name, file.content)

    def _wrote(self, path: str, content: bytes) -> bool:
        return _compute_checksum(content) in self._checksums.get(path, ())

    @cached_property
    def _name(self) -> str:
        return _name_cache_file("written", self._project, self._top)

    @cached_property
    def _checksums(self) -> dict[str, list[int]]:
        try:
            content = locate_state(self._project, f"{CACHE_DIR}/{self._name}").read_bytes()
            return msgspec.msgpack.decode(content, type=dict[str, list[int]])
        except (OSError, OutputError, msgspec.DecodeError, UnicodeError):
            return {}


def _read_outputs(plan: Plan) -> dict[str, bytes]:
    outputs = set(plan.outputs)
    return {path: content for path, content in plan.read if content and path in outputs}


def _compute_checksum(content: bytes) -> int:
    return zlib.crc32(content.replace(b"\r\n", b"\n"))
