"""The hostile project, built once."""

from pathlib import Path

import pytest

from tests.security.hostile import built_hostile_project
from tests.support.shared_folders import Once


@pytest.fixture(scope="session")
def hostile(once: Once) -> Path:
    """A generated and built project whose every way in holds payloads; tests write nothing beside it."""
    return built_hostile_project(once)
