"""Real documents, read and laid out once a run."""

from pathlib import Path
from typing import NamedTuple

import pytest
from apiglot.document.nodes import Outline
from apiglot.document.structure.outline import build_outline
from apiglot.model.api import Api

from tests.document.builders import rendered
from tests.sources.accounting import RawDocument
from tests.sources.real import document, imported

RELEASES = ("1.35", "1.36")


class Release(NamedTuple):
    """One release of Kubernetes: the document as plain JSON, and what we made of it."""

    raw: RawDocument
    api: Api
    outline: Outline
    english: dict[str, str]
    """Path -> Markdown."""


@pytest.fixture(scope="session", params=RELEASES)
def release(request: pytest.FixtureRequest, data: Path) -> Release:  # noqa: ARG001 - marks its tests
    relative = f"openapi/kubernetes-{request.param}-swagger.json"
    api = imported(relative).api
    found = build_outline(api)
    return Release(RawDocument(document(relative).data.decode()), api, found, rendered(found))
