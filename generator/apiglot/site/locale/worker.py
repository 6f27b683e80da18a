"""Build one locale with MkDocs."""

from __future__ import annotations

from html import unescape
from pathlib import Path

from mkdocs.commands.build import build
from mkdocs.config.defaults import MkDocsConfig

from apiglot.config import load_config
from apiglot.indexes.records import decode_indexes, encode_indexes
from apiglot.site.csp import hash_theme_scripts
from apiglot.site.locale.inputs import list_inputs
from apiglot.site.locale.private_api import skip_hidden_theme_folders
from apiglot.site.locale.reuse import PreviousBuild
from apiglot.site.locale.runner import BuildLog, BuildObserver, capture_build, get_plugin, load_locale_config
from apiglot.site.records import SCHEMAS, BuiltLocale, MkDocsOptions, ProgressCallback, SlowBuildError


def build_locale(  # noqa: PLR0913 - all but three are optional
    project: Path,
    locale: str,
    site_dir: Path,
    report: ProgressCallback | None = None,
    *,
    published: Path | None = None,
    indexes: bytes | None = None,
    options: MkDocsOptions | None = None,
    only_if_quick: bool = False,
) -> BuiltLocale:
    """Build a locale, changing the working directory to the project.

    Args:
        project: The project's directory.
        locale: The locale to build.
        site_dir: The output directory.
        report: Called after each page.
        published: The locale's directory in the current site. Its files are reused where their inputs are the same.
        indexes: The encoded indexes of the locale. Default: none, as for a site without a reference.
        options: Overrides from the command line.
        only_if_quick: Do not build the locale if most of its pages have to be rendered.

    Raises:
        ConfigError: The MkDocs configuration is missing or invalid.
        RenderError: A page cannot be built.
        SlowBuildError: The locale was not built because of `only_if_quick`.
    """
    with capture_build(project, locale) as log:
        config = load_locale_config(project, locale, site_dir, options)
        config.extra[SCHEMAS] = load_config(project).schemas
        indexes = indexes or encode_indexes({})
        inputs = list_inputs(project, locale, config) if published else None
        previous = PreviousBuild(project, locale, published, inputs, indexes) if published and inputs else None
        if previous and (unchanged := previous.link_if_unchanged(site_dir)):
            return unchanged
        if only_if_quick and not (previous and previous.is_mostly_current):
            raise SlowBuildError(locale)
        plugin = get_plugin(config)
        plugin.supplied_indexes = decode_indexes(indexes)
        plugin.reuse = previous.pages if previous else None
        if inputs:
            # Otherwise another plugin may want the full list.
            skip_hidden_theme_folders(config.theme)
        built = _run_mkdocs(config, locale, log, report)
        if previous:
            previous.replace_with(built, site_dir)
        return built


def _run_mkdocs(config: MkDocsConfig, locale: str, log: BuildLog, report: ProgressCallback | None) -> BuiltLocale:
    config.plugins["apiglot.observer"] = observer = BuildObserver(log, report)
    config.plugins.on_startup(command="build", dirty=False)
    try:
        build(config)
    finally:
        config.plugins.on_shutdown()
    return BuiltLocale(
        locale=locale,
        language=str(config.theme.get("language", locale)),
        site_name=unescape(str(config.site_name)),
        site_url=config.site_url or "",
        pages=tuple(observer.pages[url] for url in sorted(observer.pages)),
        scripts=hash_theme_scripts(Path(config.site_dir), config.theme.dirs),
        findings=tuple(log.warnings),
        details=tuple(log.details),
    )
