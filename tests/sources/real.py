"""The real documents: where they are, and how a test that needs one is skipped."""

from __future__ import annotations

import os
from functools import cache
from pathlib import Path

import pytest
from apiglot.sources import Document, ImportResult, import_documents

DATA = Path(os.environ.get("APIGLOT_DATA", Path(__file__).resolve().parents[3] / "shared" / "data"))


def document(relative: str) -> Document:
    """A document under the name of its source: `kubernetes` for openapi/kubernetes-1.36-swagger.json."""
    path = DATA / relative
    if not path.is_file():
        pytest.skip(f"needs {relative} in the folder that APIGLOT_DATA names")
    return Document(name=path.name, source=path.stem.partition("-")[0], data=path.read_bytes())


def kubernetes_releases() -> dict[str, str]:
    """The path of each Kubernetes document in the data folder, by release and oldest first."""
    paths = sorted(DATA.glob("*/kubernetes-1.*-swagger.json"), key=lambda path: path.name)
    return {path.name.split("-")[1]: path.relative_to(DATA).as_posix() for path in paths}


@cache
def imported(relative: str) -> ImportResult:
    """What an import makes of a document alone; made once, for whichever tests ask."""
    return import_documents([document(relative)])
