"""The folder of real documents, and how a test is skipped if its document is not there.

APIGLOT_DATA may have more files than `make data` downloads. Only `require_data` reaches those, so a test that
would fail without them fails on every machine.
"""

import os
import shutil
from functools import cache
from pathlib import Path

import pytest

from tools.data import FOLDER
from tools.data_manifest import MANIFEST, read_manifest

NO_DATA = "no real documents"
"""Starts the reason of every such skip, which CI then allows."""

_DATA = Path(os.environ.get("APIGLOT_DATA") or FOLDER).resolve()
_read_downloads = cache(read_manifest)


def find_missing_downloads(folder: Path, manifest: Path = MANIFEST, *, optional: bool = False) -> list[str]:
    """Return the required, or the optional, files of the manifest that a folder lacks."""
    names = [file.name for file in read_manifest(manifest) if file.optional == optional]
    return [name for name in names if not (folder / name).is_file()]


def copy_required_data(target: Path) -> None:
    """Copy the files that every run of `make data` downloads, or skip the test."""
    if not _DATA.is_dir():
        pytest.skip(f"{NO_DATA} in {_DATA}; run `make data`")
    if missing := find_missing_downloads(_DATA):
        pytest.skip(f"{NO_DATA}: {_DATA} lacks {missing[0]}; run `make data`")
    for file in _read_downloads():
        if not file.optional:
            (target / file.name).parent.mkdir(parents=True, exist_ok=True)
            # Apiglot refuses a source that is a link out of its folder.
            shutil.copyfile(_DATA / file.name, target / file.name)


def list_data(pattern: str) -> list[str]:
    """Return the names in the test data that match a glob, to parametrize a test that calls `require_data`."""
    return sorted(path.relative_to(_DATA).as_posix() for path in _DATA.glob(pattern))


def require_data(name: str) -> Path:
    """Return a file or a whole folder of the test data, or skip the test."""
    path = _DATA / name
    listed = [file.name for file in _read_downloads() if f"{file.name}/".startswith(f"{name}/")]
    if missing := [listed_name for listed_name in listed if not (_DATA / listed_name).is_file()]:
        pytest.skip(f"{NO_DATA}: {_DATA} lacks {missing[0]}; run `make data`")
    if not path.exists():
        pytest.skip(f"{NO_DATA}: `make data` cannot download {name}; see tests/README.md")
    return path
