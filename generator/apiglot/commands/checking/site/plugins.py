"""Tell what the plugins and hooks in mkdocs.yml can add to a site, without running them."""

import re
from collections.abc import Iterator
from enum import Flag, auto
from pathlib import Path, PurePosixPath

from apiglot.listing.plugins import list_options
from apiglot.listing.settings import UNKNOWN, SiteSettings


class Effect(Flag):
    """What a plugin or hook may do to a site."""

    NONE = 0
    TEXT = auto()
    """It changes the Markdown of pages, such as their headings and includes."""
    NAV_SYNTAX = auto()
    """It resolves entries of `nav` that are not files, such as `...`."""
    NAV_ADDITIONS = auto()
    """It adds the reference to a `nav` of plain paths."""
    ASSETS = auto()
    """It has a style sheet, script or image of its own."""
    COPIES = auto()
    """It publishes files that lie outside the locale's folder."""
    PAGES = auto()
    """It is known to add pages, or to resolve the paths in links by its own rules."""


_NO, _TEXT, _SYNTAX, _ASSETS, _PAGES = Effect.NONE, Effect.TEXT, Effect.NAV_SYNTAX, Effect.ASSETS, Effect.PAGES
_ANY_NAV = Effect.NAV_SYNTAX | Effect.NAV_ADDITIONS
_ANY_FILE = Effect.ASSETS | Effect.COPIES
_UNKNOWN_EFFECTS = _TEXT | _ANY_NAV | _ANY_FILE

# fmt: off
_PLUGINS = (
    # text  navigation files          pages   names
    (_NO,   _NO,       _NO,           _NO,    "apiglot meta redirects search"),
    (_NO,   _NO,       _ASSETS,       _NO,    """autorefs charts git-authors git-committers git-revision-date
                                              git-revision-date-localized glightbox htmlproofer llmstxt mermaid2
                                              mike minify minify_html offline open-in-new-tab optimize privacy rss
                                              section-index social typeset"""),
    (_NO,   _SYNTAX,   _NO,           _NO,    "awesome-pages"),
    (_NO,   _ANY_NAV,  _NO,           _NO,    "awesome-nav literate-nav"),
    (_TEXT, _NO,       _NO,           _NO,    "tags"),
    (_TEXT, _NO,       _ASSETS,       _NO,    "include-markdown macros markdownextradata mkdocstrings table-reader"),
    (_TEXT, _SYNTAX,   _ANY_FILE,     _NO,    "exclude"),
    (_TEXT, _SYNTAX,   Effect.COPIES, _PAGES, "blog"),
    (_TEXT, _SYNTAX,   _ANY_FILE,     _PAGES, "autolinks ezlinks gen-files monorepo roamlinks"),
    (_TEXT, _ANY_NAV,  _ANY_FILE,     _PAGES, "api-autonav mkdocs-autoapi mkdocs-simple-hooks mkdoxy multirepo simple"),
)
# fmt: on
_EFFECTS = {name: text | nav | files | pages for text, nav, files, pages, names in _PLUGINS for name in names.split()}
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
        self._settings = settings
        self._hooks = [_describe_hook(root, path) for path in settings.index_entries("hooks")]

    @property
    def is_host(self) -> bool:
        """Whether the site only embeds the reference. In Apiglot's own site, the plugin has no options."""
        extensions = self._settings.index_entries("markdown_extensions")
        return any(list_options(self._settings, "apiglot")) or "apiglot.guest" in extensions

    def find(self, effects: Effect, src_uri: str = "") -> str:
        """Return the first hook or plugin with any of the effects, in words, or "". `src_uri` is a missing page."""
        described = (*self._hooks, *self._describe_plugins(src_uri))
        return next((name for name, own_effects in described if own_effects & effects), "")

    def _describe_plugins(self, src_uri: str) -> Iterator[tuple[str, Effect]]:
        for full_name, value in self._plugins.items():
            options = value if isinstance(value, dict) else {}
            # A theme's plugin can have its prefix: `material/search`.
            name = str(full_name).rpartition("/")[2]
            effects = _EFFECTS.get(name, _UNKNOWN_EFFECTS)
            if full_name is UNKNOWN:
                yield "a plugin", effects
            elif options.get("enabled") is False:
                # The settings may still name its style sheet.
                yield f"the plugin {name}", effects & Effect.ASSETS
            elif name != "blog" or _may_be_in_blog(src_uri, options.get("blog_dir", "blog")):
                yield f"the plugin {name}", effects


def _may_be_in_blog(src_uri: str, folder: object) -> bool:
    """Material's blog generates pages only in its own folder."""
    return not isinstance(folder, str) or PurePosixPath(src_uri).is_relative_to(folder)


def _describe_hook(root: Path, path: object) -> tuple[str, Effect]:
    if not isinstance(path, str):
        return "a hook", _UNKNOWN_EFFECTS
    try:
        effects = _find_hook_effects((root / path).read_bytes())
    except OSError:
        effects = _UNKNOWN_EFFECTS  # The build reports it.
    return f"the hook {path}", effects


def _find_hook_effects(source: bytes) -> Effect:
    adds_files, is_setup, writes = _FILE_EVENT.search(source), _SETUP_EVENT.search(source), _WRITING.search(source)
    runs_before_nav = adds_files or is_setup
    effects = Effect.TEXT | Effect.ASSETS
    if runs_before_nav:
        effects |= Effect.NAV_SYNTAX
    if runs_before_nav or writes:
        effects |= Effect.COPIES
    if adds_files or (is_setup and writes):
        effects |= Effect.PAGES
    # Many hooks have `on_config` only to set something else.
    if b"on_nav" in source or (runs_before_nav and _NAV_OR_IMPORTED_EVENT.search(source)):
        effects |= Effect.NAV_ADDITIONS
    return effects
