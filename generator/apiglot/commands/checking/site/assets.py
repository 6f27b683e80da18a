"""Find the logo, favicon, style sheets and scripts that mkdocs.yml names and that a language does not publish.

In other MkDocs sites they are in docs/, but here only the folders of the languages are published. MkDocs never checks
these settings, so the site would be built with a broken logo.
"""

import posixpath
from collections.abc import Iterator
from urllib.parse import unquote

from apiglot.commands.checking.site.files import LocaleFiles
from apiglot.commands.checking.site.plugins import Effect
from apiglot.commands.checking.site.theme_files import list_theme_folders
from apiglot.config import FILE_NAME
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.files.plan import relative_path
from apiglot.listing.settings import SiteSettings
from apiglot.workspace.state import ProjectState


def check_assets(project: ProjectState, files: LocaleFiles) -> Iterator[Finding]:
    """Report each such file, and say where it belongs. Nothing is reported that a theme or a plugin may provide."""
    theme_folders = list_theme_folders(project.root, files.settings)
    if theme_folders is None or files.plugins.find(Effect.COPIES):
        return
    for setting, name in _iter_assets(files.settings):
        src_uri = posixpath.normpath(unquote(name.partition("#")[0].partition("?")[0]))
        is_outside = src_uri.startswith(("/", "../")) or ":" in src_uri
        if is_outside or files.listing.has_file(src_uri):
            continue
        if any((folder / src_uri).is_file() for folder in theme_folders):
            continue
        if advice := _advise(project, files, src_uri):
            file = files.settings.files[setting.partition(".")[0]]
            before, found, _ = file.read_bytes().partition(name.encode())
            line = before.count(b"\n") + 1 if found else 0
            where = relative_path(file, project.root)
            yield create_finding("asset-unpublished", where, f"`{setting}` names {name}, {advice}", line=line)


def _iter_assets(settings: SiteSettings) -> Iterator[tuple[str, str]]:
    """Yield each setting with a path or URL in it."""
    theme = settings.values.get("theme")
    values = [(f"theme.{key}", theme.get(key)) for key in ("logo", "favicon")] if isinstance(theme, dict) else []
    for setting in ("extra_css", "extra_javascript"):
        items = settings.values.get(setting)
        for item in items if isinstance(items, list) else ():
            # A script can have attributes: `{path: a.js, defer: true}`.
            values.append((setting, item.get("path") if isinstance(item, dict) else item))
    return ((setting, value) for setting, value in values if isinstance(value, str) and value)


def _advise(project: ProjectState, files: LocaleFiles, src_uri: str) -> str:
    """Return the problem and its fix, or "" if the file is nowhere in the project and may be a plugin's."""
    config = project.config
    path = f"{files.locale}/{src_uri}"
    if files.is_excluded(path) or src_uri in files.listing.left_in_source:
        return "which `exclude_docs` or `draft_docs` keeps out of the site; publish it, or remove the entry"
    if fix := files.suggest_fix(path):
        return f"which only the source language has; {fix}"
    needs_setting = len(config.locale_codes) > 1 and not config.page_fallback
    home = files.locate(f"{config.source_locale}/{src_uri}")
    home += f", and set `page_fallback: true` in {FILE_NAME}" if needs_setting else ""
    for misplaced in (files.locate(src_uri), src_uri):
        if (project.root / misplaced).is_file():
            return f"but {misplaced} is outside the folders of the languages, so it is not published; move it to {home}"
    return "" if files.plugins.find(Effect.ASSETS) else f"which is missing; put it at {home}"
