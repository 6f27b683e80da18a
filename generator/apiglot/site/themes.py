"""Material for MkDocs and its fork MaterialX, the themes of Apiglot's own sites.

Both install their files as the package `material`. So the one that was installed last overwrites the other, and
uninstalling either removes the files of both.
"""

from functools import cache
from importlib.util import find_spec
from pathlib import Path
from typing import TYPE_CHECKING

from apiglot.errors import ConfigError
from apiglot.site.records import CONFIG_FILE

if TYPE_CHECKING:
    from mkdocs.config.defaults import MkDocsConfig

MATERIAL, MATERIALX = "material", "materialx"
THEMES = (MATERIAL, MATERIALX)
SEARCH_PLUGINS = frozenset({"search", "material/search", "materialx/search"})
OVERWRITTEN_FORK = (
    "mkdocs-material has overwritten the files of the theme materialx; "
    "run `pip uninstall mkdocs-material`, then `pip install --force-reinstall --no-deps mkdocs-materialx`"
)


@cache
def find_theme_folder() -> Path:
    """Return the templates of the installed theme.

    Raises:
        ConfigError: Neither theme is installed, or its files were removed.
    """
    spec = find_spec("material")
    locations = spec.submodule_search_locations if spec else None
    for location in locations or ():
        if Path(location, "templates", "base.html").is_file():
            return Path(location, "templates").resolve()
    raise explain_missing_theme()


@cache
def find_installed_theme() -> str:
    """Return the name of the theme whose files are installed. Its pages name it as their generator."""
    return MATERIALX if b"mkdocs-materialx" in (find_theme_folder() / "base.html").read_bytes() else MATERIAL


def explain_missing_theme() -> ConfigError:
    """Return the error for a theme that is not installed, or only partly."""
    from importlib.metadata import distributions  # noqa: PLC0415 - slow to load, and `sync` does not need it

    for package in ("mkdocs-materialx", "mkdocs-material"):
        if any(distributions(name=package)):
            return ConfigError(f"{package} has lost its files; run `pip install --force-reinstall --no-deps {package}`")
    return ConfigError("Apiglot's own site needs a theme; run `pip install mkdocs-material`")


def is_overwritten_fork(config: MkDocsConfig) -> bool:
    """Return whether a site asks for MaterialX, and would get Material."""
    return config.theme.name == MATERIALX and find_installed_theme() == MATERIAL


def require_supported_theme(config: MkDocsConfig) -> None:
    """Raise a ConfigError unless the site's theme is Material or MaterialX, or extends one of them."""
    if is_overwritten_fork(config):
        raise ConfigError(OVERWRITTEN_FORK)
    if find_theme_folder() not in (Path(folder).resolve() for folder in config.theme.dirs):
        raise ConfigError(
            f"Apiglot's own site needs Material or MaterialX; set `theme.name` to {find_installed_theme()}. "
            "For another theme, embed the reference in a separate MkDocs site, with `apiglot: {project: DIR}`.",
            where=Path(config.config_file_path or CONFIG_FILE).name,
        )
