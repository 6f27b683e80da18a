"""Derive a locale's MkDocs settings from mkdocs.yml, apiglot.yml and the optional mkdocs.<locale>.yml.

Later layers override earlier ones: mkdocs.yml; the locale's own values, such as `docs_dir: docs/uk` and a `site_url`
that ends in `/uk/`; mkdocs.uk.yml; the command line.
"""

import os
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import ConfigurationError

from apiglot.config import PSEUDO_LOCALE, load_config
from apiglot.errors import ConfigError
from apiglot.i18n.translations import pseudo
from apiglot.listing.settings import merge_settings
from apiglot.mkdocs_helpers import get_yaml_loader, yaml_load
from apiglot.model.storage.encoding import decode_unicode
from apiglot.site.languages import theme_language
from apiglot.site.records import CONFIG_FILE, CONFIG_MISSING, MIKE_VERSION, MkDocsOptions, config_path
from apiglot.site.themes import MATERIALX, SEARCH_PLUGINS, THEMES, find_installed_theme

Settings = dict[str, Any]

_MATERIAL_INDEX_OPTIONS = frozenset({"lang", "separator", "pipeline", "fields", "jieba_dict", "jieba_dict_user"})


def read_locale_settings(
    project: Path,
    locale: str,
    options: MkDocsOptions,
    config: MkDocsConfig,
    read_shared: Callable[[], Settings] | None = None,
) -> Settings:
    """Return the settings of one locale, not yet validated.

    Args:
        project: The project's directory.
        locale: The locale.
        options: Overrides from the command line.
        config: The configuration that the settings are for; `!relative` tags refer to it.
        read_shared: Returns the settings of mkdocs.yml, so that a caller can parse it once for many locales.

    Raises:
        ConfigError: mkdocs.yml is missing, or a file is not a YAML mapping.
    """
    read_shared = read_shared or partial(read_settings, project / options.config_file, config)
    shared, overrides = _read_layers(project, locale, read_shared, config)
    settings = merge_settings(_localize(shared, project, locale), overrides)
    if options.site_url:
        settings["site_url"] = _append_locale(options.site_url, locale)
    if options.use_directory_urls is not None:
        settings["use_directory_urls"] = options.use_directory_urls
    return _adapt_to_materialx(settings) if find_installed_theme() == MATERIALX else settings


def list_watched_inputs(project: Path, locale: str) -> set[Path]:
    """Return the paths in a locale's `theme.custom_dir` and `watch`. Its build reports any invalid setting."""
    try:
        settings = read_locale_settings(project, locale, MkDocsOptions(), MkDocsConfig())
    except ConfigError:
        return set()
    names = [_expand_theme(settings.get("theme")).get("custom_dir")]
    if isinstance(settings.get("watch"), list):
        names += settings["watch"]
    return {(project / name).resolve() for name in names if isinstance(name, str)}


def list_overridden_settings(project: Path, locale: str, config: MkDocsConfig) -> set[str]:
    """Return the names of the settings in mkdocs.<locale>.yml, without those that it inherits."""
    return set(_read_overrides(config_path(project, locale), config))


def _read_overrides(path: Path, config: MkDocsConfig) -> Settings:
    return read_settings(path, config, inherit=False) if path.is_file() else {}


def _read_layers(
    project: Path, locale: str, read_shared: Callable[[], Settings], config: MkDocsConfig
) -> tuple[Settings, Settings]:
    """Return the settings that a locale inherits from mkdocs.yml, and those of mkdocs.<locale>.yml."""
    path = config_path(project, locale)
    overrides = _read_overrides(path, config)
    if "INHERIT" in overrides:
        inherits_shared = Path(str(overrides.pop("INHERIT"))) == Path(CONFIG_FILE)
    elif overrides:
        # A file that sets docs_dir is a complete configuration.
        inherits_shared = "docs_dir" not in overrides and (project / CONFIG_FILE).is_file()
    else:
        inherits_shared = True
    # The two files stay apart, so that the locale's values can go between them. MkDocs resolves any other parent.
    if inherits_shared:
        return read_shared(), overrides
    return {}, read_settings(path, config)


def read_settings(path: Path, config: MkDocsConfig, *, inherit: bool = True) -> Settings:
    """Read an MkDocs configuration file, by default together with the files that it inherits from.

    Raises:
        ConfigError: The file is missing, or is not a YAML mapping.
    """
    settings: object
    try:
        with path.open("rb") as file:
            # MkDocs follows `INHERIT` only if it is given a file, and not a string.
            source = file if inherit else decode_unicode(file.read(), where=path.name, error=ConfigError)
            settings = yaml_load(source, get_yaml_loader(config=config))
    except FileNotFoundError:
        raise ConfigError(CONFIG_MISSING, where=path.name) from None
    except (ConfigurationError, OSError, UnicodeError) as error:
        reason = " ".join(str(error).split())
        raise ConfigError(f"is not a valid MkDocs configuration: {reason}", where=path.name) from None
    except RecursionError:
        raise ConfigError("inherits from itself; correct `INHERIT`", where=path.name) from None
    except TypeError, AttributeError:
        # MkDocs looks for `INHERIT` without checking that the file has a mapping.
        settings = None
    if not isinstance(settings, dict):
        raise ConfigError("is not a valid MkDocs configuration: expected a mapping of settings", where=path.name)
    return settings


def _localize(shared: Settings, project: Path, locale: str) -> Settings:
    """Return the shared settings with the name, pages, language and URL of a locale."""
    config = load_config(project)
    name = shared.get("site_name") or config.title
    title = next((language.title for language in config.languages if language.code == locale), "")
    if locale == PSEUDO_LOCALE:
        name = pseudo(str(name))
    theme = _expand_theme(shared.get("theme", "mkdocs"))
    settings = shared | {
        "site_name": title or name,
        "docs_dir": f"{config.paths.docs}/{locale}",
        "theme": theme | {"language": theme_language(locale)},
    }
    if url := shared.get("site_url"):
        settings["site_url"] = _append_locale(str(url), locale)
    return settings


def _expand_theme(theme: object) -> Settings:
    """Turn the short form `theme: material` into a mapping."""
    return theme if isinstance(theme, dict) else {"name": theme}


def _adapt_to_materialx(settings: Settings) -> Settings:
    """Let settings that were written for Material work where MaterialX has taken its place."""
    theme = _expand_theme(settings.get("theme"))
    plugins = settings.get("plugins")
    if theme.get("name") not in THEMES or plugins is None:
        return settings
    if isinstance(plugins, list):
        # An item is `- search`, or `- search: {lang: en}`.
        mappings: list[Any] = [{item: {}} if isinstance(item, str) else item for item in plugins]
        plugins = [_adapt_search_plugin(mapping) for mapping in mappings]
    else:
        plugins = _adapt_search_plugin(plugins)
    return settings | {"theme": theme | {"name": MATERIALX}, "plugins": plugins}


def _adapt_search_plugin(plugins: object) -> object:
    """Choose MaterialX's search through a worker, which Apiglot can replace, unless the site chooses Pagefind."""
    if not isinstance(plugins, dict):
        return plugins
    adapted = {}
    for name, options in plugins.items():
        if name in SEARCH_PLUGINS and isinstance(options, dict | None):
            kept = {key: value for key, value in (options or {}).items() if key not in _MATERIAL_INDEX_OPTIONS}
            adapted["search"] = {"provider": "lunr"} | kept
        else:
            adapted[name] = options
    return adapted


def add_version(site_url: str, locale: str, mike_options: Mapping[str, Any]) -> str:
    """Return the public URL of a locale. Under `mike deploy 1.1`, `/docs/uk/` becomes `/docs/1.1/uk/`."""
    version = os.environ.get(MIKE_VERSION)
    if not version:
        return site_url
    root = site_url.removesuffix(f"/{locale}/").rstrip("/")
    return f"{root}/{mike_options.get('canonical_version') or version}/{locale}/"


def _append_locale(url: str, locale: str) -> str:
    # Apiglot 0.1 asked for a URL that already ends in the locale.
    root = url.rstrip("/").removesuffix(f"/{locale}")
    return f"{root}/{locale}/"
