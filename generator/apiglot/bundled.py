"""Locate the built-in templates, theme, model and catalogs."""

from __future__ import annotations

from functools import cache
from pathlib import Path

PACKAGE_DIR = Path(__file__).parent
"""The folder of all of Apiglot's code. Caches are keyed on its files."""
SAMPLE_MARKER = "generator/sample-project"
"""The file that only Apiglot's own project has, relative to it."""


@cache
def bundled_path(*parts: str) -> Path:
    """Return the path of a built-in file: under bundled/ in a wheel, or under the root of a checkout."""
    inside = PACKAGE_DIR / "bundled"
    return (inside if inside.is_dir() else PACKAGE_DIR.parents[1]).joinpath(*parts)


def is_sample_project(root: Path) -> bool:
    """Return whether a folder has Apiglot's own project, whichever installation is running."""
    return (root / SAMPLE_MARKER).is_file()


def is_built_in_theme(folder: str | Path | None) -> bool:
    """Return whether a theme's folder has exactly the built-in templates, as that of the sample project does."""
    if not folder:
        return False
    return _read_templates(Path(folder)) == _read_templates(bundled_path("templates", "theme"))


def _read_templates(folder: Path) -> dict[Path, bytes]:
    files = (file for file in folder.rglob("*") if file.suffix in (".html", ".xml") and file.is_file())
    return {file.relative_to(folder): file.read_bytes() for file in files}
