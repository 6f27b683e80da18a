"""Locate the built-in templates, theme, model and catalogs."""

from __future__ import annotations

from functools import cache
from pathlib import Path


@cache
def bundled_path(*parts: str) -> Path:
    """Return the path of a built-in file: under bundled/ in a wheel, or under the root of a checkout."""
    package = Path(__file__).parent
    inside = package / "bundled"
    return (inside if inside.is_dir() else package.parents[1]).joinpath(*parts)
