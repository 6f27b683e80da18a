"""Every use of an undocumented part of MkDocs, Material or MaterialX, with the reason for it.

mkdocs_helpers.py lists the public helpers that are only imported. pyproject.toml bounds MkDocs and Material below their
next major version. tests/site/locale/adapters/test_private_api.py fails if a release within the bounds changes
one of these parts, and tests/site/test_materialx.py if MaterialX does.
The search worker's message protocol is the only other such dependency:
see templates/theme/assets/search/worker.js, which tests/browser/test_search.py drives through the real search box.
"""

import copy
import json
import os
import posixpath
import re
import traceback
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, partial
from itertools import groupby
from pathlib import Path
from types import ModuleType, SimpleNamespace
from typing import TYPE_CHECKING, Any, cast

import jinja2
from jinja2.runtime import Context
from mkdocs.commands import build
from mkdocs.config.base import Config
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import BasePlugin, CombinedEvent, PluginCollection, event_priority
from mkdocs.structure import StructureItem
from mkdocs.structure.files import File, Files
from mkdocs.structure.nav import Navigation, Section
from mkdocs.structure.pages import Page
from mkdocs.theme import Theme
from mkdocs.utils.templates import TemplateContext

from apiglot.bundled import bundled_path, is_built_in_theme
from apiglot.indexes.urls import OPERATIONS, REFERENCE
from apiglot.mkdocs_helpers import get_relative_url
from apiglot.site.locale.adapters.navigation import find_unlisting_section, is_linked_subpage
from apiglot.site.locale.adapters.templates import add_template
from apiglot.site.locale.inputs import loads_other_code
from apiglot.site.themes import THEMES

if TYPE_CHECKING:
    from mkdocs.livereload import LiveReloadServer

_THEME_WORKER = re.compile(r"assets/javascripts/workers/search\.\w+\.min\.js")
"""`assets/javascripts/workers/search.2c215733.min.js`, with any hash."""
_THEME_SEARCH_FILES = ("assets/javascripts/lunr/", "assets/javascripts/workers/search.")
_SHARED_PARTIALS = ("palette", "search", "logo", "top", "copyright", "javascripts/base", "javascripts/palette")
_SECTION_PARTIALS = ("nav", "path")
_SHARED_BLOCKS = frozenset({"styles", "fonts", "config", "scripts"})
_NAV_ITEM = "partials/nav-item.html"
_CACHED_NAV_ITEM = """{% import "uncached/partials/nav-item.html" as item with context %}
{% set render = cache_nav_item(item.render, page) %}"""
"""Takes the place of the theme's template, imports that under another name, and memoizes its macro."""
_CONTENT_SCRIPTS = "partials/javascripts/content.html"
_WITH_LANGUAGE_LINKS = """{% include "original/partials/javascripts/content.html" %}
<template id="__languages">{% include "partials/alternate.html" %}</template>"""

_Render = Callable[[Context], Iterator[str]]


def read_page(page: Page, config: MkDocsConfig, files: Files) -> None:
    """Read and convert one page again, for the live preview (MkDocs 1.6).

    MkDocs can only build a whole site, and `--dirty` loses the titles in the navigation. The private name is looked up
    at the call, so its removal would not affect `apiglot build`.
    """
    build._populate_page(page, config, files)  # noqa: SLF001


def write_page(page: Page, config: MkDocsConfig, files: Files, nav: Navigation, env: jinja2.Environment) -> None:
    """Apply the theme to one page and write it, for the same reason as `read_page` (MkDocs 1.6)."""
    build._build_page(page, config, files.documentation_pages(), nav, env)  # noqa: SLF001


def create_theme_context(
    nav: Navigation, pages: Sequence[File], config: MkDocsConfig, base_url: str
) -> TemplateContext:
    """Return the variables that the theme's templates expect, for an HTML file that is not a page (MkDocs 1.6).

    MkDocs renders such a template only once per site, under a fixed name. There is a print view for each group.
    """
    return build.get_context(nav, pages, config, base_url=base_url)


def replace_conversion(page: Page, convert: Callable[[Page, MkDocsConfig, Files], None]) -> None:
    """Make MkDocs call `convert` in place of `Page.render`, for a page that it has created itself."""
    vars(page)["render"] = partial(convert, page)


def get_converted_title(page: Page) -> str | None:
    """Return the heading that `Page.render` found. `Page.title` may come from elsewhere, such as `nav` (MkDocs 1.6)."""
    return page._title_from_render  # noqa: SLF001


def set_converted_title(page: Page, title: str | None) -> None:
    """Give a page the result of `get_converted_title`, in place of a conversion (MkDocs 1.6)."""
    page._title_from_render = title  # noqa: SLF001


def skip_writing(pages: Iterable[Page], env: jinja2.Environment) -> None:
    """Keep pages in the navigation and the events, but neither apply the theme to them nor write them (MkDocs 1.6).

    MkDocs passes the `template` of the front matter to Jinja, which also takes a template object, and it writes no
    file for empty output.
    """
    nothing = env.from_string("")
    for page in pages:
        page.meta["template"] = nothing


def split_section_page(page: Page) -> None:
    """Turn an item that is both a section and a page into a plain page (MkDocs 1.6, section-index 0.3).

    The plugin changes the class of the existing page, since its file and its neighbours refer to that object.
    """
    page.__class__ = Page
    for name in ("title", "children", "is_section"):
        vars(page).pop(name, None)


def merge_section_page(page: Page, merged_class: type, section: Section, children: list[StructureItem]) -> None:
    """Undo `split_section_page`, so that the page stands for a section again."""
    page.__class__ = merged_class
    vars(page).update(title=section.title, children=children, is_section=True, parent=section.parent)
    for child in children:
        vars(child)["parent"] = page


def set_default_priority(event: Any, priority: float) -> None:
    """Give a priority to each handler of an event that has none. There is no API to read one (MkDocs 1.6)."""
    for handler in event.methods if isinstance(event, CombinedEvent) else [event]:
        if not hasattr(handler, "mkdocs_priority"):
            event_priority(priority)(handler)


def list_apiglot_first(config: MkDocsConfig) -> None:
    """Move Apiglot to the start of the list, for plugins such as print-site, which want to be last (MkDocs 1.6)."""
    others = {name: config.plugins.pop(name) for name in list(config.plugins) if name != "apiglot"}
    # Unlike an assignment, this does not register their handlers again.
    dict.update(config.plugins, others)


def add_unlisted_handlers(config: MkDocsConfig, handlers: object) -> None:
    """Register the `on_` attributes of an object, and leave the list of plugins as the user wrote it (MkDocs 1.6).

    Each needs the priority `FIRST` or `LAST`: Material's group plugin sorts handlers of equal priority by their
    plugin's position in the list, and these handlers have no position.
    """
    config.plugins["apiglot.unlisted"] = cast("BasePlugin[Config]", handlers)
    del config.plugins["apiglot.unlisted"]


def remove_event_handlers(plugins: PluginCollection, events: Iterable[str], *, only: object = None) -> None:
    """Unregister the handlers of some events, for one plugin or for all (MkDocs 1.6).

    MkDocs has no API for this. The lists are changed in place, which also ends an event that is being sent.
    """
    for event in events:
        handlers = plugins.events[event]
        if only is None:
            handlers.clear()
        else:
            handlers[:] = [handler for handler in handlers if getattr(handler, "__self__", None) is not only]


def surround_plugin_handlers(
    config: MkDocsConfig, event: str, before: Callable[..., object], after: Callable[..., object]
) -> bool:
    """Add a handler before and after each run of other plugins' handlers, leaving out hooks (MkDocs 1.6).

    Priorities cannot do this, since a hook can have the same one as a plugin. Return whether there was such a run.
    """
    handlers: list[Callable[..., object]] = []

    def is_of_plugin(handler: Callable[..., object]) -> bool:
        name = _get_origin(config.plugins, handler)
        return bool(name) and name not in config["hooks"]

    for is_surrounded, group in groupby(config.plugins.events[event], is_of_plugin):
        run = list(group)
        handlers += [before, *run, after] if is_surrounded else run
    config.plugins.events[event] = handlers
    return before in handlers


@dataclass(frozen=True)
class FailedHandler:
    """The handler that raised an exception. Its `kind` is "plugin" or "hook"."""

    kind: str
    name: str
    event: str
    page: Page | None


def find_failed_handler(error: BaseException) -> FailedHandler | None:
    """Return the innermost handler in a traceback, unless it is Apiglot's (MkDocs 1.6).

    MkDocs records the current plugin, but forgets it when it sends `on_build_error`.
    """
    frames = (frame for frame, _ in traceback.walk_tb(error.__traceback__))
    calls = [frame.f_locals for frame in frames if frame.f_code is PluginCollection.run_event.__code__]
    if not calls:
        return None
    call = calls[-1]
    plugins = call["self"]
    name = _get_origin(plugins, call.get("method"))
    if not name:
        return None
    kind = "hook" if isinstance(plugins.get(name), ModuleType) else "plugin"
    page = call["item"] if call["name"] == "pre_page" else call["kwargs"].get("page")
    return FailedHandler(kind, name, call["name"], page)


def _get_origin(plugins: PluginCollection, handler: Any) -> str:
    """Return the name of the plugin or hook that registered a handler, or "" for Apiglot's own."""
    name = plugins._event_origins.get(handler, "")  # noqa: SLF001
    return "" if name in {"apiglot", "apiglot.unlisted"} else name


def filter_watch(server: LiveReloadServer, folder: Path, is_input: Callable[[Path], bool]) -> None:
    """Let only some files of a watched folder start a rebuild (MkDocs 1.6).

    MkDocs has no filter, and no API to ask for a rebuild, so this replaces its handler of the folder's events.
    """

    class Handler:
        def dispatch(self, event: Any) -> None:
            # Only a move has a destination.
            paths = filter(None, (event.src_path, getattr(event, "dest_path", "")))
            if not event.is_directory and any(is_input(Path(path)) for path in paths):
                with server._rebuild_cond:  # noqa: SLF001
                    server._want_rebuild = True  # noqa: SLF001
                    server._rebuild_cond.notify_all()  # noqa: SLF001

    observer: Any = server.observer
    watches = server._watch_refs  # noqa: SLF001
    if watch := watches.get(str(folder)):
        observer.unschedule(watch)
        watches[str(folder)] = observer.schedule(Handler(), str(folder), recursive=True)


def disable_theme_indexing(plugins: PluginCollection) -> bool:
    """Stop the theme's search plugin from indexing, and return whether it has a box for us (Material 9, MaterialX 10).

    The theme shows the box only if its plugin is enabled, and the plugin would parse every page for an index that our
    worker never loads. MaterialX's Pagefind provider has no worker to replace, so it is left alone.
    """
    search = plugins.get("material/search") or plugins.get("materialx/search")
    if search is None or not search.config.get("enabled", True):
        return False
    has_worker = search.config.get("provider", "lunr") == "lunr"
    if not has_worker:
        return False
    remove_event_handlers(plugins, ("page_context", "post_build"), only=search)
    return True


def is_theme_search_file(src_uri: str) -> bool:
    """Return whether a file of the theme is its search worker, or a language module of that worker (Material 9)."""
    return src_uri.startswith(_THEME_SEARCH_FILES)


def replace_search_worker(html: str, worker: str) -> str | None:
    """Point a page at another search worker; return None if the theme's URL is not where expected (Material 9).

    The theme hard-codes the URL in its `config` block. Replacing it in the output also works for projects that override
    that block or main.html.
    """
    before, marker, settings = html.rpartition('id="__config"')
    if not marker:
        return html
    settings, count = _THEME_WORKER.subn(worker, settings, count=1)
    return before + marker + settings if count else None


def skip_hidden_theme_folders(theme: Theme) -> None:
    """Keep MkDocs from listing the theme's hidden folders when it looks for static files (MkDocs 1.6).

    It lists every template of the environment, and only then drops the hidden ones. Material has 14,000 icons there.
    """
    create_environment = theme.get_env

    def list_visible(folder: str) -> Iterator[str]:
        for parent, folders, names in os.walk(folder):
            folders[:] = [name for name in folders if not name.startswith(".")]
            yield from (Path(parent, name).relative_to(folder).as_posix() for name in names)

    def get_env() -> jinja2.Environment:
        env = create_environment()

        def list_templates(filter_func: Callable[[str], bool]) -> list[str]:
            names = {name for folder in theme.dirs for name in list_visible(folder)}
            return sorted(name for name in names if filter_func(name))

        vars(env)["list_templates"] = list_templates
        return env

    vars(theme)["get_env"] = get_env


def add_blog_authors(config: MkDocsConfig, docs_dir: str) -> None:
    """Give each blog the authors of another docs folder too (Material 9).

    The plugin reads them only from its own `docs_dir`, in `on_config`, and aborts at a post by any other author.
    """
    for blog in _list_blogs(config):
        if blog.config.enabled and blog.config.authors:
            own_authors = blog.authors
            blog.on_config(SimpleNamespace(docs_dir=docs_dir))
            blog.authors = {**blog.authors, **own_authors}


def list_blog_paths(config: MkDocsConfig, options: dict[str, Any], posts: Iterable[File]) -> dict[str, str]:
    """Return where a blog with other options puts some posts, their archives and their categories (Material 9).

    Each `src_uri` has the path of an ordinary page at the same URL. The plugin tells that only for its own build.
    """
    blogs = _list_blogs(config)
    if not blogs:
        return {}
    blog = copy.copy(blogs[0])
    blog.load_config(options, config.config_file_path)
    paths = {}
    for file in posts:
        # An invalid post or option raises errors of many types. The build of its own language reports it.
        with suppress(Exception):
            post = blog._resolve_post(file, config)  # noqa: SLF001
            paths[file.src_uri] = blog._format_path_for_post(post, config)  # noqa: SLF001
            views = [blog._format_path_for_archive(post, config)] if blog.config.archive else []  # noqa: SLF001
            if blog.config.categories:
                views += map(blog._format_path_for_category, post.config.categories)  # noqa: SLF001
            paths |= {view: view for view in map(posixpath.normpath, views)}
    return paths


def _list_blogs(config: MkDocsConfig) -> list[Any]:
    return [plugin for plugin in config.plugins.values() if type(plugin).__name__ == "BlogPlugin"]


def list_social_plugins(config: MkDocsConfig) -> list[Any]:
    """Return the enabled instances of the theme's social plugin, under any name (Material 9)."""
    plugins = config.plugins.values()
    return [plugin for plugin in plugins if type(plugin).__name__ == "SocialPlugin" and plugin.config["enabled"]]


def move_card_cache(social: Any, folder: Path) -> None:
    """Make a social plugin cache its cards and their manifest in another folder, after `on_config` (Material 9.7).

    Its option `cache_dir` would move the fonts too, which an offline build cannot download again.
    """

    def locate_card(path: str, config: MkDocsConfig) -> File:
        card: File = type(social)._path_to_file(social, path, config)  # noqa: SLF001
        card.src_dir = str(folder)
        return card

    folder.mkdir(parents=True, exist_ok=True)
    manifest = folder / "manifest.json"
    vars(social).update(_path_to_file=locate_card, manifest_file=str(manifest), manifest={})
    if social.config.cache:
        with suppress(OSError, ValueError):  # The cards are then drawn again.
            social.manifest = json.loads(manifest.read_bytes())


def postpone_cards(social: Any, config: MkDocsConfig) -> None:
    """Make a social plugin start each card after the page is converted (Material 9.7).

    Its thread races with the conversion, before which the title is the raw heading, such as `Fares { #fares }`.
    """

    def start_card(_html: str, /, *, page: Page, config: MkDocsConfig, files: Files) -> None:
        social.on_page_markdown(page.markdown, page=page, config=config, files=files)

    remove_event_handlers(config.plugins, ["page_markdown"], only=social)
    config.plugins.events["page_content"].append(start_card)
    # An error must still name the plugin.
    config.plugins._event_origins[start_card] = _get_origin(config.plugins, social.on_page_markdown)  # noqa: SLF001


def wrap_sidebar_title(item: StructureItem, wrap: Callable[[str], str]) -> None:
    """Add markup to a title in the sidebar alone (Material 9). The theme prefers `typeset`, which is for a plugin."""
    typeset = getattr(item, "typeset", None) or {"title": item.title}
    vars(item)["typeset"] = {**typeset, "title": wrap(str(typeset["title"]))}


def repeat_language_links(env: jinja2.Environment, config: MkDocsConfig) -> None:
    """Repeat the language switcher in the part of a page that instant navigation replaces (Material 9).

    The header stays, so reference.js updates its links from there. The theme includes the wrapped partial outside all
    blocks, so this works with any main.html.
    """
    if "navigation.instant" in (config.theme.get("features") or ()):
        add_template(env, _CONTENT_SCRIPTS, _WITH_LANGUAGE_LINKS, prefix="original")


def cache_sidebar(env: jinja2.Environment, config: MkDocsConfig) -> None:
    """Render each collapsed group of the sidebar once per depth of page, not once per page (Material 9).

    With many groups the sidebar is most of the theme's time, and it grows with groups times pages. This wraps the macro
    `render(nav_item, ...)`, and only if the navigation and its templates are the usual ones.
    """
    is_overridden = config.theme.custom_dir and any(Path(config.theme.custom_dir).glob("partials/nav*.html"))
    has_usual_sidebar = config.theme.name in THEMES and not config.nav and not is_overridden
    if not has_usual_sidebar:
        return
    rendered: dict[tuple[object, ...], str] = {}

    def cache_nav_item(render: Callable[..., str], page: Page | None) -> Callable[..., str]:
        if not page or not page.url.startswith(REFERENCE):
            return render
        is_tag = page.url.startswith(OPERATIONS)
        # The key below holds only for a tag or for a page inside a group.
        if page.parent is None and not is_tag:
            return render

        def render_once(item: StructureItem, *arguments: object) -> str:
            if getattr(item, "active", True):
                return render(item, *arguments)
            # An inactive item is outside the page's group, so its relative links depend only on the page's depth.
            # The tags of a REST API share a folder.
            key = (id(item), page.url.count("/"), is_tag)
            if key not in rendered:
                rendered[key] = render(item, *arguments)
            return rendered[key]

        return render_once

    env.globals["cache_nav_item"] = cache_nav_item
    add_template(env, _NAV_ITEM, _CACHED_NAV_ITEM, prefix="uncached")


def cache_frame(env: jinja2.Environment, config: MkDocsConfig) -> None:
    """Memoize the shared parts of the frame, the theme's HTML around the content, by depth of page (Material 9).

    A REST API has hundreds of small pages, which consist mostly of the frame. This applies only if the project
    overrides none of the theme's partials, since an override may print anything about the page.
    """
    custom = Path(config.theme.custom_dir or bundled_path("templates", "theme")).resolve()
    is_custom = not is_built_in_theme(custom)
    is_overridden = is_custom and (custom / "partials").exists()
    has_usual_frame = config.theme.name == "material" and not config.nav and not is_overridden
    if not has_usual_frame or _has_assets_among_pages(config):
        return
    for name in (*_SHARED_PARTIALS, *_SECTION_PARTIALS):
        template = env.get_template(f"partials/{name}.html")
        template.root_render_func = _cache_output(template.root_render_func, by_section=name in _SECTION_PARTIALS)
    # A template, hook or plugin may give each page other styles and scripts.
    has_own_templates = is_custom and any(custom.glob("*.html"))
    if not has_own_templates and not loads_other_code(config):
        blocks = env.get_template("base.html").blocks
        for name in blocks.keys() & _SHARED_BLOCKS:
            blocks[name] = _cache_output(blocks[name], by_section=False)
    # The theme imports this template for its translation macro `t`. Evaluate it once, and memoize the macro.
    language = env.get_template("partials/language.html")
    module = SimpleNamespace(t=cache(language.make_module({"config": config}).t))  # type: ignore[attr-defined]
    language.make_module = lambda *_, **__: module  # type: ignore[method-assign, assignment]


def _has_assets_among_pages(config: MkDocsConfig) -> bool:
    """Return whether the logo or a script is inside the reference, where a link depends on more than the depth."""
    assets = (config.theme.get("logo"), *config.extra_javascript)
    return any(posixpath.normpath(str(asset)).startswith(REFERENCE) for asset in assets)


def _cache_output(render: _Render, *, by_section: bool) -> _Render:
    """Reuse a template's output for the generated pages of the same depth.

    With `by_section`, only the pages of one section share an output, and only if the sidebar does not list them.
    """
    rendered: dict[tuple[int, int], str] = {}

    def render_once(context: Context) -> Iterator[str]:
        page = context.get("page")
        is_generated = page and page.url.startswith(REFERENCE) and "generated_by" in page.meta
        if not is_generated:
            yield from render(context)
            return
        section = find_unlisting_section(page) if by_section else None
        is_listed_in_sidebar = by_section and not section
        if is_listed_in_sidebar:
            yield from render(context)
            return
        key = (id(section), page.url.count("/"))
        # A page links to itself as `./`, which its siblings cannot use.
        folder_name = page.url.rstrip("/").rpartition("/")[2]
        link_from_siblings = f'href="../{folder_name}/"'
        if key not in rendered:
            rendered[key] = "".join(render(context)).replace('href="./"', link_from_siblings)
        yield rendered[key].replace(link_from_siblings, 'href="./"')

    return render_once


def mark_current_subpage(html: str, page: Page) -> str:
    """Highlight the sidebar's link to a subpage (Material 9). The pages of a tag share one sidebar."""
    if not is_linked_subpage(page):
        return html
    link = f'<a href="{get_relative_url(page.url, page.url)}" class="md-nav__link'
    return html.replace(f'{link}"', f'{link} md-nav__link--active" aria-current="page"', 1)
