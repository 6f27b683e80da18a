"""Locate the built-in templates, theme, model and catalogs, and the places where the package is published."""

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


def read_project_url(label: str) -> str:
    """Return a URL of `[project.urls]`, such as "Documentation", or "" if Apiglot has not been published."""
    from importlib.metadata import metadata  # noqa: PLC0415 - slow, and most commands do not need it

    for entry in metadata("apiglot").get_all("Project-URL") or ():
        name, _, url = entry.partition(",")
        if name == label:
            return str(url.strip())
    return ""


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
