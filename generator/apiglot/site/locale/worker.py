"""Build one locale with MkDocs."""

from __future__ import annotations

import time
from html import unescape
from pathlib import Path

from mkdocs.commands.build import build

from apiglot.config import load_config
from apiglot.indexes.records import decode_indexes, encode_indexes
from apiglot.site.csp import hash_theme_scripts
from apiglot.site.locale import reuse
from apiglot.site.locale.runner import BuildObserver, capture_build, get_plugin, load_locale_config
from apiglot.site.records import SCHEMAS, BuiltLocale, MkDocsOptions, ProgressCallback, read_build_record


def build_locale(  # noqa: PLR0913 - all but three are optional
    project: Path,
    locale: str,
    site_dir: Path,
    report: ProgressCallback | None = None,
    *,
    published: Path | None = None,
    indexes: bytes | None = None,
    options: MkDocsOptions | None = None,
) -> BuiltLocale:
    """Build a locale, changing the working directory to the project.

    Args:
        project: The project's directory.
        locale: The locale to build.
        site_dir: The output directory.
        report: Called after each page.
        published: The locale's directory in the current site. Its files are reused if no input has changed.
        indexes: The encoded indexes of the locale. Default: none, as for a site without a reference.
        options: Overrides from the command line.

    Raises:
        ConfigError: The MkDocs configuration is missing or invalid.
        RenderError: A page cannot be built.
    """
    with capture_build(project, locale) as log:
        started = time.time()
        config = load_locale_config(project, locale, site_dir, options)
        config.extra[SCHEMAS] = load_config(project).schemas
        indexes = indexes or encode_indexes({})
        settings = reuse.fingerprint_settings(config, indexes)
        inputs = reuse.fingerprint_inputs(project, locale, config) if settings else {}
        last = read_build_record(project, locale)
        is_unchanged = last and inputs and (settings, inputs) == (last.settings, last.inputs)
        if last and is_unchanged and published and reuse.reuse_previous_build(last, published, site_dir):
            return last
        get_plugin(config).supplied_indexes = decode_indexes(indexes)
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
        scripts=hash_theme_scripts(site_dir, config.theme.dirs),
        findings=tuple(log.warnings),
        details=tuple(log.details),
        inputs={} if reuse.was_modified(inputs, started) else inputs,
        settings=settings,
        files=reuse.fingerprint_outputs(site_dir),
    )
