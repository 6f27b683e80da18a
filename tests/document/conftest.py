"""Real documents, read and laid out once a run."""

from __future__ import annotations

from tests.document.kubernetes_releases import (
    release,  # noqa: F401 - a shared fixture
)
