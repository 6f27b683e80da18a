"""Cope with the old packages that Apiglot allows, so that it installs beside the pins of a site that embeds it."""

from __future__ import annotations

import re
from functools import cache
from importlib.metadata import version

from apiglot.errors import ConfigError

_THEME, _SAFE_THEME = "mkdocs-material", "9.7.7"


def require_safe_theme() -> None:
    """Raise a ConfigError if the installed Material inserts the search query into the page as HTML."""
    if _is_older(_THEME, _SAFE_THEME):
        raise ConfigError(
            f"{_THEME} {version(_THEME)} lets a search query inject HTML, so Apiglot does not build its own site with "
            f'it; run `pip install "{_THEME}>={_SAFE_THEME}"`'
        )


def adapt_snippet_ranges(markdown: str) -> str:
    """Keep the first line of a partial with pymdown-extensions before 10.8.1, which starts a range at line 2."""
    return markdown.replace('.md:1:1"\n', '.md::1"\n') if _is_older("pymdown-extensions", "10.8.1") else markdown


@cache
def _is_older(package: str, release: str) -> bool:
    installed, wanted = ([int(number) for number in re.findall(r"\d+", text)] for text in (version(package), release))
    return installed < wanted
