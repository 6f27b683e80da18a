"""Write files into a site that is being built."""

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


def copy_file(source: str | Path, target: str | Path) -> None:
    """Copy a file in place of any existing one, which may be a link to another."""
    with suppress(FileNotFoundError):
        os.unlink(target)  # noqa: PTH108 - a Path for each of thousands of files would take longer
    shutil.copy2(source, target)


def link_file(source: str, target: str) -> None:
    """Reuse a file of the published site in the new one, through a hard link if possible.

    A file that already has another link is copied, so that the new site shares nothing with a snapshot of the old one.
    """
    with suppress(OSError):
        if os.stat(source).st_nlink == 1:  # noqa: PTH116
            os.link(source, target)
            return
    copy_file(source, target)
