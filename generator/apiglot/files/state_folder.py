"""The way into `.apiglot/`, a project's folder for disposable files.

Git ignores the folder, but a pull request can still add files to it. A link there could lead a write or a removal
anywhere, so every path into the folder comes from `locate_state`.
"""

import os
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from apiglot.errors import OutputError

STATE_DIR = ".apiglot"
CACHE_DIR = f"{STATE_DIR}/cache"
REPLACED_DIR = f"{STATE_DIR}/replaced"
IGNORE_FILE = f"{CACHE_DIR}/.gitignore"


def locate_state(project: Path, path: str = STATE_DIR) -> Path:
    """Return the location of a file or folder in the state folder. It need not exist.

    Args:
        project: The project's directory.
        path: Relative to the project, and starting with `STATE_DIR`.

    Raises:
        OutputError: There is a symbolic link on the way to it, or inside it.
    """
    link = next(_find_links(project, path), None)
    if link is not None:
        message = f"is a symbolic link, which Apiglot does not follow in {STATE_DIR}/; delete the link"
        raise OutputError(message, where=link)
    return project / path


def write_cache_file(project: Path, name: str, *parts: bytes) -> None:
    """Write a file in the cache folder, which git ignores.

    Raises:
        OSError: It cannot be written.
        OutputError: There is a symbolic link on the way to it.
    """
    path = locate_state(project, f"{CACHE_DIR}/{name}")
    create_cache_folder(project)
    # A copy of the project may share the file through a hard link.
    path.unlink(missing_ok=True)
    with path.open("xb") as file:
        file.writelines(parts)


def write_replaced_files(project: Path, copies: Mapping[str, bytes]) -> None:
    """Add files to the folder of replaced versions, which git ignores. Raises the errors of `write_cache_file`."""
    if not copies:
        return
    folder = locate_state(project, REPLACED_DIR)
    for path, content in {".gitignore": b"*\n", **copies}.items():
        copy = folder / path
        copy.parent.mkdir(parents=True, exist_ok=True)
        # A full disk or a killed run may have cut an earlier copy short.
        if not copy.is_file() or copy.stat().st_size < len(content):
            copy.write_bytes(content)


def create_cache_folder(project: Path) -> None:
    """Create the cache folder with its .gitignore, if they are missing."""
    ignore_file = locate_state(project, IGNORE_FILE)
    ignore_file.parent.mkdir(parents=True, exist_ok=True)
    with suppress(FileExistsError), ignore_file.open("xb") as file:
        file.write(b"*\n")


def _find_links(project: Path, path: str) -> Iterator[str]:
    steps = path.split("/")
    for length in range(1, len(steps) + 1):
        step = "/".join(steps[:length])
        if os.path.islink(project / step):  # noqa: PTH114 - unlike Path, it does not raise in an unreadable folder
            yield step
    yield from _find_links_inside(project, path)


def _find_links_inside(project: Path, folder: str) -> Iterator[str]:
    with suppress(OSError), os.scandir(project / folder) as entries:
        for entry in entries:
            if entry.is_symlink():
                yield f"{folder}/{entry.name}"
            elif entry.is_dir():
                yield from _find_links_inside(project, f"{folder}/{entry.name}")
