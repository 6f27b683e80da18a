"""The defaults of a locale in the MkDocs configuration."""

from functools import cache

from apiglot.i18n.languages.locale_matching import find_closest_locale
from apiglot.site.themes import find_theme_folder

DEFAULT_TITLE = "API reference"


@cache
def theme_language(locale: str) -> str:
    """Return Material's closest language for a locale: one in the same script, or else English."""
    languages = find_theme_folder() / "partials" / "languages"
    return find_closest_locale(locale, sorted(path.stem for path in languages.glob("*.html"))) or "en"
