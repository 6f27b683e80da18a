"""Remember in a project's state folder what Apiglot last wrote, and keep any other version that it replaces.

Who made that version does not matter: a person, git and a formatter are all treated alike.
"""

from __future__ import annotations

import os
import zlib
from contextlib import suppress
from pathlib import Path

import msgspec

from apiglot.config import FILE_NAME
from apiglot.errors import OutputError
from apiglot.files.plan import Plan, convert_os_error, relative_path
from apiglot.files.state_folder import CACHE_DIR, locate_state, write_cache_file, write_replaced_files


def keep_other_versions(plan: Plan, project: Path, top: Path) -> None:
    """Copy the outputs that a plan replaces or removes in the folder `top`, unless they are as last written.

    Raises:
        OutputError: The project is writable but a copy is not, so the plan must not be applied.
    """
    if not plan.outputs or not (project / FILE_NAME).is_file():
        return
    name = _name_cache_file("written", project, top)
    try:
        written = msgspec.msgpack.decode(_read_cache_file(project, name), type=dict[str, list[int]])
    except (msgspec.DecodeError, UnicodeError):
        written = {}

    old, new = dict(plan.read), {file.path: file.content for file in (*plan.added, *plan.changed)}
    copies = {}
    for path in plan.outputs:
        if (content := old.get(path)) and _compute_checksum(content) not in written.get(path, ()):
            inner_path = relative_path(top / path, project.resolve()).replace("../", "").replace(":", "").lstrip("/")
            copies[name_version(inner_path, content)] = content
        written[path] = [_compute_checksum(new[path])] if path in new else []
    try:
        write_replaced_files(project, copies)
    except OSError as error:
        # A read-only project cannot remember what it wrote to another folder, so every update would stop here.
        if os.access(project, os.W_OK):
            raise convert_os_error(error, project) from None
    with suppress(OSError, OutputError, UnicodeError):
        write_cache_file(project, name, msgspec.msgpack.encode(written))


def name_version(path: str, content: bytes) -> str:
    """Return a path for the copy of a file, which a copy of other content does not replace."""
    return f"{path}.{_compute_checksum(content):08x}"


def remember_documents(plan: Plan, project: Path, top: Path) -> None:
    """Store the translated documents of an applied plan, for `recall_document`."""
    for file in plan.documents if (project / FILE_NAME).is_file() else ():
        with suppress(OSError, OutputError):
            write_cache_file(project, _name_cache_file("document", project, top / file.path), file.content)


def recall_document(project: Path, file: Path) -> bytes:
    """Return the content that Apiglot last generated for a translated document on this machine, or nothing."""
    return _read_cache_file(project, _name_cache_file("document", project, file))


def _read_cache_file(project: Path, name: str) -> bytes:
    try:
        return locate_state(project, f"{CACHE_DIR}/{name}").read_bytes()
    except (OSError, OutputError):
        return b""


def _name_cache_file(prefix: str, project: Path, path: Path) -> str:
    relative = relative_path(path.resolve(), project.resolve())
    return f"{prefix}-{_compute_checksum(relative.encode(errors='replace')):08x}"


def _compute_checksum(content: bytes) -> int:
    return zlib.crc32(content.replace(b"\r\n", b"\n"))
