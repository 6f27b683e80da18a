import shutil
from pathlib import Path

import pytest

from tests.guest.hosts import run_apiglot


@pytest.fixture(scope="session")
def ferry(once):
    """A project from `init`, in English and Ukrainian, built without other plugins. Its API has template syntax."""

    def create(root):
        shutil.copy(Path(__file__).with_name("ferry.yaml"), root)
        run_apiglot(root, "init", ".", "ferry.yaml", "--locales", "en,uk")
        with (root / "mkdocs.yml").open("a", encoding="utf-8") as settings:
            settings.write("site_url: https://example.org/\nsite_description: Crossings\n")
        run_apiglot(root, "build", "--strict")

    return once("ferry", create)[0]
