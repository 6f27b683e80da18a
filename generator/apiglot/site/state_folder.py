"""The way into `.apiglot/`, a project's folder for disposable files.

Git ignores the folder, but a pull request can still add files to it. A link there could lead a write or a removal
anywhere, so every path into the folder comes from `locate_state`.
"""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from apiglot.errors import OutputError

STATE_DIR = ".apiglot"


def locate_state(project: Path, path: str = STATE_DIR) -> Path:
    """Return the location of a file or folder in the state folder. It need not exist.

    Args:
        project: The project's directory.
        path: Relative to the project, and starting with `STATE_DIR`.

    Raises:
        OutputError: There is a symbolic link on the way to it, or inside it.
    """
    for link in _find_links(project, path):
        message = f"is a symbolic link, which Apiglot does not follow in {STATE_DIR}/; delete the link"
        raise OutputError(message, where=link)
    return project / path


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
