import shutil
from pathlib import Path

import pytest

from tests.support.command_line import run_apiglot


@pytest.fixture(scope="session")
def ferry(once):
    """A project from `init`, in English and Ukrainian, built without other plugins. Its API has template syntax."""

    def create(root):
        shutil.copy(Path(__file__).with_name("ferry.yaml"), root)
        run_apiglot("init", ".", "ferry.yaml", "--locales", "en,uk", cwd=root)
        with (root / "mkdocs.yml").open("a", encoding="utf-8") as settings:
            settings.write("site_url: https://example.org/\nsite_description: Crossings\n")
        run_apiglot("build", "--strict", cwd=root)

    return once("ferry", create)[0]
