"""Build a copy of this repository's own site, with whatever its owner has added, such as overrides and hooks."""

import shutil
from pathlib import Path

from apiglot import Project

from tests.support.git_commands import git
from tests.support.paths import ROOT
from tests.support.shared_folders import Once

_NOT_COPIED = shutil.ignore_patterns(".*cache", ".apiglot", ".git", ".hypothesis", "*venv", "build", "dist", "site")
"""Environments, caches and build output at the top of the repository."""


def load_delivered_site(once: Once) -> Project:
    """Return the copy, regenerated as the workflow does it, and built strictly."""
    folder, _ = once("delivered", _build)
    return Project.load(folder)


def _build(folder: Path) -> None:
    shutil.copytree(ROOT, folder, ignore=_list_ignored, dirs_exist_ok=True)
    if (ROOT / ".git").exists():  # A hook or plugin may read the history.
        git(folder, "clone", "--quiet", "--shared", "--bare", str(ROOT), ".git")
        git(folder, "config", "core.bare", "false")
        git(folder, "reset", "--quiet")
    Project.load(folder).update_catalogs()
    report = Project.load(folder).build(strict=True)
    assert report.published, report.warnings


def _list_ignored(folder: str, names: list[str]) -> set[str]:
    # Another worker may be writing bytecode.
    return _NOT_COPIED(folder, names) if Path(folder) == ROOT else {"__pycache__"}
