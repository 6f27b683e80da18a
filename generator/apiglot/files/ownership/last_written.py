"""Back up a generated file before it is replaced, if someone may have edited it.

The state folder has the checksums of what Apiglot wrote. A file with another checksum, such as `docs/lamp.md`, is
copied to `.apiglot/replaced/docs/lamp.md.CHECKSUM`, unless edit_evidence.py finds that it came from git unedited.
"""

import os
import zlib
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import msgspec

from apiglot.config import FILE_NAME
from apiglot.errors import OutputError
from apiglot.files.conflicts import find_marker_line
from apiglot.files.ownership.edit_evidence import Replacement, judge_replacements, strip_markup
from apiglot.files.plan import Plan, convert_os_error, relative_path
from apiglot.files.state_folder import CACHE_DIR, REPLACED_DIR, locate_state, write_cache_file, write_replaced_files
from apiglot.output import format_list

_REMEMBERED = 20
"""The number of versions of each file. Git can bring back any of them, as after `stash pop`."""
_NAMED = 3
"""The number of paths that a warning lists."""


class ReplacedEdit(NamedTuple):
    """A generated file that someone had changed. Both paths are relative to the project."""

    path: str
    copy: str


def keep_other_versions(plan: Plan, project: Path, top: Path) -> list[ReplacedEdit]:
    """Copy the outputs that a plan replaces or removes in the folder `top`, unless nobody has edited them.

    Returns:
        Those that were edited. A file about which nothing is known is copied, but not returned.

    Raises:
        OutputError: The project is writable but a copy is not, so the plan must not be applied.
    """
    if not plan.outputs or not (project / FILE_NAME).is_file():
        return []
    history = _History(project, top)
    old = dict(plan.read)
    new = {file.path: file.content for file in (*plan.added, *plan.changed)}
    unrecognized = {}
    for path in plan.outputs:
        content = old.get(path)
        if content and not history.has_version(path, content):
            unrecognized[path] = history.describe_replacement(path, content, new.get(path))
        # This comes second, so that the comparison sees only earlier versions.
        if path in new:
            history.add_version(path, new[path])

    edits = _copy_versions(plan, unrecognized, project, top)
    history.save()
    return edits


class _History:
    """The checksums of the files that Apiglot wrote to one folder on this machine."""

    def __init__(self, project: Path, top: Path) -> None:
        self._project = project
        self._versions_file = _name_cache_file("written", project, top)
        self._wordings_file = _name_cache_file("wording", project, top)
        self._versions = _read_checksums(project, self._versions_file)
        """By path, the checksums of the recent versions, the latest last."""
        self._wordings = _read_checksums(project, self._wordings_file)
        """By path, a list of one checksum: that of the latest version without its markup."""

    def has_version(self, path: str, content: bytes) -> bool:
        return _compute_checksum(content) in self._versions.get(path, [])

    def describe_replacement(self, path: str, old: bytes, new: bytes | None) -> Replacement:
        """Compare a file with its earlier versions. `new` is None if the file is to be removed."""
        versions = self._versions.get(path)
        latest = versions[-1] if versions else None
        generated_wordings = [*self._wordings.get(path, ()), _digest_wording(new)]
        return Replacement(
            old=old,
            new=new or b"",
            was_written=latest is not None,
            is_rewritten=new is not None and _compute_checksum(new) == latest,
            is_reformatted=_digest_wording(old) in generated_wordings,
        )

    def add_version(self, path: str, content: bytes) -> None:
        latest = _compute_checksum(content)
        earlier = [checksum for checksum in self._versions.get(path, []) if checksum != latest]
        self._versions[path] = [*earlier, latest][-_REMEMBERED:]
        self._wordings[path] = [_digest_wording(content)]

    def save(self) -> None:
        # Unlike the copies, the checksums are only a cache, so a failure to write them stops nothing.
        with suppress(OSError, OutputError, UnicodeError):
            write_cache_file(self._project, self._versions_file, msgspec.msgpack.encode(self._versions))
            write_cache_file(self._project, self._wordings_file, msgspec.msgpack.encode(self._wordings))


def _copy_versions(plan: Plan, unrecognized: Mapping[str, Replacement], project: Path, top: Path) -> list[ReplacedEdit]:
    copies, edits = {}, []
    for path, verdict in judge_replacements(top, unrecognized).items():
        # A catalog with markers is among the outputs only if an edit, such as a removed flag, could go unnoticed.
        is_unproven_merge = path in plan.taken_in and find_marker_line(unrecognized[path].old)
        if verdict == "unedited" and not is_unproven_merge:
            continue
        project_path = relative_path(top / path, project.resolve())
        # An output can be outside the project, or on another Windows drive. Its copy must stay in the state folder.
        inner_path = project_path.replace("../", "").replace(":", "").lstrip("/")
        copy = name_version(inner_path, unrecognized[path].old)
        copies[copy] = unrecognized[path].old
        # The command has stored the text of a file that it took in, and reports that itself.
        if verdict == "edited" and path not in plan.taken_in:
            edits.append(ReplacedEdit(project_path, f"{REPLACED_DIR}/{copy}"))
    try:
        write_replaced_files(project, copies)
    except OSError as error:
        # A read-only project cannot remember what it wrote to another folder, so every update would stop here.
        if os.access(project, os.W_OK):
            raise convert_os_error(error, project) from None
        return []
    return edits


def describe_replaced_edits(edits: Sequence[ReplacedEdit]) -> str:
    """Return one line that names some replaced edits, says where they are kept, and where such changes belong."""
    paths = format_list([edit.path for edit in edits], _NAMED)
    kept = f"your version is {edits[0].copy}" if len(edits) == 1 else f"your versions are in {REPLACED_DIR}/"
    advice = "make such changes in a source, the model, a PO file or a template"
    return f"replaced changes that Apiglot did not generate in {paths}; {kept}; {advice}"


def _read_checksums(project: Path, name: str) -> dict[str, list[int]]:
    try:
        return msgspec.msgpack.decode(_read_cache_file(project, name), type=dict[str, list[int]])
    except msgspec.DecodeError, UnicodeError:
        return {}


def _digest_wording(content: bytes | None) -> int:
    """Return a checksum that stays the same when a formatter changes white space or markup."""
    return zlib.crc32(strip_markup(content or b""))


def name_version(path: str, content: bytes) -> str:
    """Return a path for the copy of a file, which a copy of other content does not replace."""
    return f"{path}.{_compute_checksum(content):08x}"


def remember_documents(plan: Plan, project: Path, top: Path) -> None:
    """Store the translated documents of an applied plan, for `recall_document`."""
    if not (project / FILE_NAME).is_file():
        return
    for file in plan.documents:
        with suppress(OSError, OutputError):
            write_cache_file(project, _name_cache_file("document", project, top / file.path), file.content)


def recall_document(project: Path, file: Path) -> bytes:
    """Return the content that Apiglot last generated for a translated document on this machine, or nothing."""
    return _read_cache_file(project, _name_cache_file("document", project, file))


def _read_cache_file(project: Path, name: str) -> bytes:
    try:
        return locate_state(project, f"{CACHE_DIR}/{name}").read_bytes()
    except OSError, OutputError:
        return b""


def _name_cache_file(prefix: str, project: Path, path: Path) -> str:
    relative = relative_path(path.resolve(), project.resolve())
    return f"{prefix}-{_compute_checksum(relative.encode(errors='replace')):08x}"


def _compute_checksum(content: bytes) -> int:
    return zlib.crc32(content.replace(b"\r\n", b"\n"))
