"""Tell what the plugins and hooks in mkdocs.yml can add to a site, without running them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from enum import IntEnum
from pathlib import Path, PurePosixPath

from apiglot.listing.plugins import list_options
from apiglot.listing.settings import UNKNOWN, SiteSettings


class Reach(IntEnum):
    """How much a plugin or hook can change. Each level includes those before it."""

    NOTHING = 0
    TEXT = 1
    """It changes the Markdown of pages, such as their headings and includes."""
    UNKNOWN = 2
    PAGES = 3
    """It is known to add pages, or to resolve the paths in links by its own rules."""


_PLUGINS = {
    Reach.NOTHING: """
        apiglot autorefs charts git-authors git-committers git-revision-date git-revision-date-localized glightbox
        htmlproofer llmstxt mermaid2 meta mike minify minify_html offline open-in-new-tab optimize privacy redirects rss
        search section-index social typeset
        """,
    Reach.TEXT: "include-markdown macros markdownextradata mkdocstrings table-reader tags",
    Reach.PAGES: """
        api-autonav autolinks ezlinks gen-files mkdocs-autoapi mkdocs-simple-hooks mkdoxy monorepo multirepo roamlinks
        simple
        """,
}
_REACH_BY_PLUGIN = {name: reach for reach, names in _PLUGINS.items() for name in names.split()}
_WITHOUT_FILES = frozenset({"apiglot", "blog", "meta", "redirects", "search", "tags"})
_KEEPING_PLAIN_NAV = frozenset(
    f"the plugin {name}"
    for name in ("autolinks", "awesome-pages", "blog", "exclude", "ezlinks", "gen-files", "monorepo", "roamlinks")
)
"""Plugins with a wide reach that do not add the reference to a `nav` of plain paths."""
_FILE_EVENT = re.compile(rb"\bon_(?:files|pre_build)\b")
"""The events that exist to add files."""
_SETUP_EVENT = re.compile(rb"\bon_(?:config|startup)\b|\bimport \*")
"""The other events before MkDocs reads `nav`. `from shared import *` can bring any event."""
_NAV_OR_IMPORTED_EVENT = re.compile(rb"nav|\bimport (?:[*(]|.*\bon_)")
"""`config.nav.append(`, `add_to_nav(config)` or `from shared import on_config`."""
_WRITING = re.compile(rb"\.(?:write|copy)\w*\(")
"""`page.write_text(` or `shutil.copyfile(`."""


class SitePlugins:
    """The plugins and hooks of one locale."""

    def __init__(self, root: Path, settings: SiteSettings) -> None:
        self._plugins = settings.index_entries("plugins")
        self._root = root
        self._settings = settings
        self._hook_paths = list(settings.index_entries("hooks"))
        self._hooks = [_describe_hook(root, path) for path in settings.index_entries("hooks")]

    @property
    def is_host(self) -> bool:
        """Whether the site only embeds the reference. In Apiglot's own site, the plugin has no options."""
        extensions = self._settings.index_entries("markdown_extensions")
        return any(list_options(self._settings, "apiglot")) or "apiglot.guest" in extensions

    def find(self, reach: Reach, src_uri: str = "") -> str:
        """Return the first hook or plugin with at least that reach, in words, or "". `src_uri` is a missing page."""
        described = (*self._hooks, *self._describe_plugins(src_uri))
        return next((name for name, own_reach in described if own_reach >= reach), "")

    def may_copy_files(self) -> bool:
        """Return whether a hook or an unknown plugin may publish a file that lies outside the locale's folder."""
        # Each hook that cannot be read has been found as unknown.
        return bool(self.find(Reach.UNKNOWN)) or any(
            _WRITING.search((self._root / path).read_bytes()) for path in self._hook_paths
        )

    def may_extend_nav(self) -> bool:
        """Return whether a hook or plugin may add the reference to a `nav` that has only plain paths."""
        described = self._describe_plugins("")
        if any(reach >= Reach.UNKNOWN and name not in _KEEPING_PLAIN_NAV for name, reach in described):
            return True
        return any(_may_change_nav(self._root, path) for path in self._hook_paths)

    def may_bring_files(self) -> bool:
        """Return whether any hook or plugin may have a style sheet, script or image of its own."""
        names = {str(name).rpartition("/")[2] for name in self._plugins}
        return bool(self._hook_paths or names - _WITHOUT_FILES)

    def _describe_plugins(self, src_uri: str) -> Iterator[tuple[str, Reach]]:
        for full_name, value in self._plugins.items():
            options = value if isinstance(value, dict) else {}
            # A theme's plugin can have its prefix: `material/search`.
            name = str(full_name).rpartition("/")[2]
            if full_name is UNKNOWN:
                yield "a plugin", Reach.UNKNOWN
            elif options.get("enabled") is False:
                continue
            elif name == "blog":
                # Material's blog generates pages only in its own folder.
                folder = options.get("blog_dir", "blog")
                if not isinstance(folder, str) or PurePosixPath(src_uri).is_relative_to(folder):
                    yield "the plugin blog", Reach.PAGES
            else:
                yield f"the plugin {name}", _REACH_BY_PLUGIN.get(name, Reach.UNKNOWN)


def _may_change_nav(root: Path, path: object) -> bool:
    """Return whether a hook may change the navigation. Many have `on_config` only to set something else."""
    try:
        source = (root / str(path)).read_bytes()
    except OSError:
        return True
    runs_before_nav = _SETUP_EVENT.search(source) or _FILE_EVENT.search(source)
    return b"on_nav" in source or bool(runs_before_nav and _NAV_OR_IMPORTED_EVENT.search(source))


def _describe_hook(root: Path, path: object) -> tuple[str, Reach]:
    if not isinstance(path, str):
        return "a hook", Reach.UNKNOWN
    name = f"the hook {path}"
    try:
        source = (root / path).read_bytes()
    except OSError:
        return name, Reach.UNKNOWN  # The build reports it.
    is_setup = _SETUP_EVENT.search(source)
    if _FILE_EVENT.search(source) or (is_setup and _WRITING.search(source)):
        return name, Reach.PAGES
    return name, Reach.UNKNOWN if is_setup else Reach.TEXT
