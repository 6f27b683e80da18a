"""Cope with the old packages that Apiglot allows, so that it installs beside the pins of a site that embeds it."""

import re
from functools import cache
from importlib.metadata import PackageNotFoundError, version

from apiglot.errors import ConfigError
from apiglot.site.themes import MATERIAL, MATERIALX, explain_missing_theme, find_installed_theme

_OLDEST_THEMES = {
    MATERIAL: ("9.7.7", "lets a search query inject HTML"),
    MATERIALX: ("10.2.2", "is not tested with Apiglot's search"),
}
"""The first release that Apiglot's own sites accept, and the reason."""


def require_safe_theme() -> None:
    """Raise a ConfigError if the theme is missing, or too old for Apiglot's own sites."""
    theme = find_installed_theme()
    package = f"mkdocs-{theme}"
    oldest, reason = _OLDEST_THEMES[theme]
    try:
        is_too_old = _is_older(package, oldest)
    except PackageNotFoundError:
        raise explain_missing_theme() from None
    if is_too_old:
        raise ConfigError(
            f"{package} {version(package)} {reason}, so Apiglot does not build its own site with it; "
            f'run `pip install "{package}>={oldest}"`'
        )


def adapt_snippet_ranges(markdown: str) -> str:
    """Keep the first line of a partial with pymdown-extensions before 10.8.1, which starts a range at line 2."""
    return markdown.replace('.md:1:1"\n', '.md::1"\n') if _is_older("pymdown-extensions", "10.8.1") else markdown


@cache
def _is_older(package: str, release: str) -> bool:
    return _parse_version(version(package)) < _parse_version(release)


def _parse_version(text: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", text)]
