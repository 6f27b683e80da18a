"""Read the public URL of a locale from its MkDocs configuration."""

from collections.abc import Callable
from pathlib import Path

from apiglot.config import load_config
from apiglot.listing.settings import SiteSettings
from apiglot.site.records import CONFIG_FILE, MkDocsOptions, config_path


def read_site_url(project: Path, locale: str, options: MkDocsOptions | None = None) -> Callable[[str], str] | None:
    """Return a function that makes a locale's relative URLs absolute, or None if `site_url` is not set.

    The URLs are those of a build with the `options`, and with mike's version if mike started it.

    Raises:
        ConfigError: The configuration is not valid YAML.
    """
    has_settings = (project / CONFIG_FILE).is_file() or config_path(project, locale).is_file()
    if not has_settings or not load_config(project).site:
        return None
    # MkDocs takes long to load, and few commands need it.
    from mkdocs.config.defaults import MkDocsConfig  # noqa: PLC0415

    from apiglot.site.locale.config import add_version, read_locale_settings  # noqa: PLC0415

    settings = read_locale_settings(project, locale, options or MkDocsOptions(), MkDocsConfig())
    site_url = str(settings.get("site_url") or "")
    if not site_url:
        return None
    has_directory_urls = settings.get("use_directory_urls", True)
    mike_options = SiteSettings(settings).index_entries("plugins").get("mike")
    base_url = add_version(f"{site_url.rstrip('/')}/", locale, mike_options if isinstance(mike_options, dict) else {})
    return lambda address: base_url + (address if has_directory_urls else address.replace("/#", ".html#"))


def describe_site_url(project: Path, locale: str, options: MkDocsOptions | None = None) -> str:
    """Return a text that changes whenever the result of `read_site_url` does, for the key of a cache."""
    make_absolute = read_site_url(project, locale, options)
    return make_absolute("page/#anchor") if make_absolute else ""
