"""The folder of real documents, and how a test is skipped if its document is not there."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from tools.data import FOLDER, RECORD
from tools.data_manifest import MANIFEST, read_manifest

NO_DATA = "no real documents"
"""Starts the reason of every such skip, which CI then allows."""


def find_data_folder() -> Path:
    """Return APIGLOT_DATA, or else the folder that `make data` fills."""
    return Path(os.environ.get("APIGLOT_DATA") or FOLDER).resolve()


DATA = find_data_folder()


def find_missing_downloads(folder: Path, manifest: Path = MANIFEST, *, optional: bool = False) -> list[str]:
    """Return the required, or the optional, files that `make data` lacks. A folder that it did not fill lacks none."""
    if not (folder / RECORD).exists():
        return []
    names = [file.name for file in read_manifest(manifest) if file.optional == optional]
    return [name for name in names if not (folder / name).is_file()]


def require_data(name: str) -> Path:
    """Return a file or a whole folder of the test data, or skip the test."""
    path = DATA / name
    is_partial = path.is_dir() and any(
        Path(missing).is_relative_to(name) for missing in find_missing_downloads(DATA, optional=True)
    )
    if path.exists() and not is_partial:
        return path
    if any(Path(file.name).is_relative_to(name) for file in read_manifest()):
        pytest.skip(f"{NO_DATA}: {name} is not in {DATA}; run `make data`")
    pytest.skip(f"{NO_DATA}: `make data` cannot download {name}; see tests/README.md")
