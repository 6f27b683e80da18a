"""The defaults of a locale in the MkDocs configuration."""

from __future__ import annotations

from importlib import resources
from pathlib import Path

from apiglot.fragments.theme_strings import language_tag

DEFAULT_TITLE = "API reference"


def theme_language(locale: str) -> str:
    """Return Material's closest language for a locale: the same, the same without a region, or English."""
    languages = Path(str(resources.files("material")), "templates", "partials", "languages")
    available = {path.stem.lower(): path.stem for path in languages.glob("*.html")}
    tag = language_tag(locale).lower()
    return available.get(tag) or available.get(tag.partition("-")[0], "en")
