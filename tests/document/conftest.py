"""Real documents, read and laid out once a run."""

from tests.document.kubernetes_releases import (
    release,  # noqa: F401 - a shared fixture
)
