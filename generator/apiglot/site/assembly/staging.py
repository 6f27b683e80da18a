"""Build a site in a staging folder and swap it in, so that a failed or killed build leaves the previous site intact."""

from __future__ import annotations

import contextlib
import os
import shutil
from collections.abc import Iterator
from pathlib import Path

from apiglot.errors import OutputError
from apiglot.file_plan import convert_os_error
from apiglot.locking import lock_project
from apiglot.site.csp import POLICY_FILE
from apiglot.site.records import STATE_DIR

_PREVIOUS = "former"
HOST_FILES = ("CNAME", "robots.txt")
"""Files that only work at the root of a site. They are copied there from the docs folder."""
ROOT_FILES = frozenset({*HOST_FILES, ".nojekyll", "404.html", POLICY_FILE, "index.html", "sitemap.xml"})
"""The files that a build writes beside the locales."""


@contextlib.contextmanager
def staging(project: Path, site_dir: Path) -> Iterator[Path]:
    """Lock the project's build and yield a temporary folder on the site's file system.

    Raises:
        OutputError: Another build is running, or a folder cannot be written.
    """
    state = project / STATE_DIR
    try:
        _check_replaceable(project, site_dir)
        state.mkdir(exist_ok=True)
        _make_parent(site_dir)
        same = state.stat().st_dev == site_dir.parent.stat().st_dev
        parent = state if same else site_dir.parent
        with lock_project(state):
            _recover(parent, site_dir)
            # The name is unique because the workers of a killed build may still be writing to theirs.
            folder = parent / f"{_staging_prefix(site_dir)}{os.getpid()}"
            folder.mkdir()
            try:
                yield folder
            finally:
                _recover(parent, site_dir)
    except OSError as error:
        raise convert_os_error(error, project) from error


def _make_parent(site_dir: Path) -> None:
    """Create the site's parent directory, and check that the site can be created in it."""
    try:
        site_dir.parent.mkdir(parents=True, exist_ok=True)
        site_dir.mkdir()
        site_dir.rmdir()
    except FileExistsError:
        if not site_dir.is_dir():
            raise
    except OSError as error:
        message = f"cannot be created: {error.strerror}; choose another folder with --site"
        raise OutputError(message, where=str(site_dir)) from None


def publish(staged: Path, site_dir: Path) -> None:
    """Replace the previous site with a finished one.

    This takes two renames. If the process is killed between them, the next build restores the previous site.
    """
    previous = staged.parent / _PREVIOUS
    if site_dir.exists():
        site_dir.rename(previous)
    try:
        staged.rename(site_dir)
    except BaseException:
        if previous.exists():
            previous.rename(site_dir)
        raise


def _recover(parent: Path, site_dir: Path) -> None:
    """Remove staging folders, first restoring the previous site from one if the site is missing."""
    for folder in sorted(parent.glob(f"{_staging_prefix(site_dir)}*")):
        previous = folder / _PREVIOUS
        if previous.exists() and not site_dir.exists():
            previous.rename(site_dir)
        shutil.rmtree(folder, ignore_errors=True)


def _staging_prefix(site_dir: Path) -> str:
    return f".{site_dir.name}.staging-"


def _check_replaceable(project: Path, site_dir: Path) -> None:
    """Reject an output folder with files that no build wrote, since the build would delete them."""
    if site_dir == project or site_dir in project.parents:
        raise OutputError("the site would replace the project; choose another folder", where=str(site_dir))
    if site_dir.is_dir():
        for entry in sorted(site_dir.iterdir()):
            if entry.name not in ROOT_FILES and not (entry / "404.html").is_file():
                raise OutputError(
                    f"contains {entry.name}, which is not from a previous build; choose another folder or empty it",
                    where=str(site_dir),
                )
    elif site_dir.exists():
        raise OutputError("is a file; choose a folder", where=str(site_dir))
