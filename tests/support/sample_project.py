"""A project of the built-in model, for tests that need real Kubernetes kinds. An edit of the site does not reach it."""

import shutil
from pathlib import Path

from apiglot import Project
from apiglot.bundled import bundled_path

_TESTS = Path(__file__).parents[1]


def write_sample_project(folder):
    shutil.copytree(_TESTS / "specs/sample", folder, dirs_exist_ok=True)
    for name in ("model", "locales", "templates"):
        shutil.copytree(bundled_path(name), folder / name, ignore=shutil.ignore_patterns("built-in"))
    for locale in ("en", "uk", "ko"):
        shutil.copytree(_TESTS.parent / "docs" / locale / "guides", folder / "docs" / locale / "guides")
    Project.load(folder).update_catalogs()
    Project.load(folder).generate()
