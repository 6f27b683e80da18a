"""Write files into a site that is being built."""

from __future__ import annotations

import os
import shutil
from contextlib import suppress
from pathlib import Path


def write_file(path: Path, content: str | bytes) -> None:
    """Write a file, creating its directory if needed. An existing one is replaced: the published site may share it."""
    try:
        file = path.open("xb")
    except FileExistsError:
        path.unlink()
        file = path.open("xb")
    except FileNotFoundError:
        path.parent.mkdir(parents=True, exist_ok=True)
        file = path.open("xb")
    with file:
        file.write(content.encode() if isinstance(content, str) else content)


def link_file(source: str, target: str) -> None:
    """Make a hard link in place of any existing file, or a copy if the file system has no links."""
    with suppress(FileNotFoundError):
        os.unlink(target)  # noqa: PTH108 - a Path for each of thousands of files would take longer
    try:
        os.link(source, target)
    except OSError:
        shutil.copyfile(source, target)
