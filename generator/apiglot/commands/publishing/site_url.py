"""Read the public URL of a locale from its MkDocs configuration."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from apiglot.config import load_config
from apiglot.site.records import CONFIG_FILE, MkDocsOptions, config_path


def read_site_url(project: Path, locale: str) -> Callable[[str], str] | None:
    """Return a function that makes a locale's relative URLs absolute, or None if `site_url` is not set.

    Raises:
        ConfigError: The configuration is not valid YAML.
    """
    has_settings = (project / CONFIG_FILE).is_file() or config_path(project, locale).is_file()
    if not has_settings or not load_config(project).site:
        return None
    # MkDocs takes long to load, and few commands need it.
    from mkdocs.config.defaults import MkDocsConfig  # noqa: PLC0415

    from apiglot.site.locale.config import read_locale_settings  # noqa: PLC0415

    settings = read_locale_settings(project, locale, MkDocsOptions(), MkDocsConfig())
    site_url = str(settings.get("site_url") or "")
    if not site_url:
        return None
    has_directory_urls = settings.get("use_directory_urls", True)
    base_url = f"{site_url.rstrip('/')}/"
    return lambda address: base_url + (address if has_directory_urls else address.replace("/#", ".html#"))


def describe_site_url(project: Path, locale: str) -> str:
    """Return a text that changes whenever the result of `read_site_url` does, for the key of a cache."""
    make_absolute = read_site_url(project, locale)
    return make_absolute("page/#anchor") if make_absolute else ""
