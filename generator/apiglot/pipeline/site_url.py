"""Read the public URL of a locale from its MkDocs configuration."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import yaml

from apiglot.errors import ConfigError


def read_site_url(project: Path, locale: str) -> Callable[[str], str] | None:
    """Return a function that makes a locale's relative URLs absolute, or None if `site_url` is not set.

    Raises:
        ConfigError: The configuration is not valid YAML.
    """
    # MkDocs takes long to load, and few commands need it.
    from mkdocs.exceptions import ConfigurationError  # noqa: PLC0415
    from mkdocs.utils.yaml import yaml_load  # noqa: PLC0415

    path = project / f"mkdocs.{locale}.yml"
    try:
        with path.open("rb") as file:
            settings = yaml_load(file)
    except FileNotFoundError:
        return None
    except (yaml.YAMLError, ConfigurationError) as error:
        raise ConfigError(f"cannot be read: {error}; correct it", where=path.name) from None
    site_url = str(settings.get("site_url") or "")
    if not site_url:
        return None
    folders = settings.get("use_directory_urls", True)
    start = f"{site_url.rstrip('/')}/"
    return lambda address: start + (address if folders else address.replace("/#", ".html#"))
