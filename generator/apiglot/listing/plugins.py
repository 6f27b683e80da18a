"""Tell what a language's plugins withhold, and whether another language's build would withhold it too.

A borrowed page goes through the plugins, hooks and Markdown extensions of the language that borrows it. If only the
source language had a plugin that drops or encrypts a page, the other language would publish that page in full.
"""

import posixpath
import re
from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any

from apiglot.listing.settings import UNKNOWN, SiteSettings

_HARMLESS_PLUGIN = re.compile(
    r"apiglot|autorefs|git-[\w-]+|glightbox|htmlproofer|llmstxt|mike|minify|minify_html|offline|open-in-new-tab"
    r"|optimize|privacy|redirects|rss|search|section-index|social|typeset"
)
"""Plugins that withhold nothing and that no page needs, such as `git-revision-date-localized`."""
_HARMLESS_EXTENSION = re.compile(
    r"abbr|admonition|attr_list|codehilite|def_list|fenced_code|footnotes|md_in_html|nl2br|sane_lists|smarty|tables|toc"
    r"|pymdownx\.(?!critic|striphtml)[\w.]+"
)
"""Extensions that only format text. `critic` and `striphtml` can remove an author's comments."""
_THEME_EXTRAS = frozenset({"alternate", "analytics", "consent", "generator", "homepage", "social", "status", "version"})
_SNIPPETS = "pymdownx.snippets"
_SNIPPET_ACCESS = ("restrict_base_path", "url_download", "encoding")
"""The options that decide whether a file can be included. The build adds the source language's `base_path` itself."""
_BLOG_DRAFTS = ("blog_dir", "post_dir", "draft", "draft_if_future_date")
"""The options of Material's blog that decide which posts are published. Others, such as titles, can be translated."""


def find_obstacle(own: SiteSettings, source: SiteSettings) -> str:
    """Return the plugin, hook, extension or value that keeps a language from borrowing files, in words, or ""."""
    own_code, source_code = list(_describe_code(own)), list(_describe_code(source))
    for name, options in source_code:
        if (name, options) not in own_code:
            return name
    # A macro or hook can withhold a page by a value of `extra`.
    # A different value is deliberate; a missing key may publish a private page.
    if source_code and (lacking := _list_extra_keys(source) - _list_extra_keys(own)):
        return f"`extra.{min(lacking)}`"
    # A blog of this language alone would take ordinary pages for posts, and abort because they have no date.
    if len(list_options(own, "blog")) > len(list_options(source, "blog")):
        return "the plugin blog"
    return ""


def list_options(settings: SiteSettings, plugin: str) -> list[dict[str, Any]]:
    """Return the options of each enabled instance of a plugin."""
    return [options for name, options in _iter_plugins(settings) if name == plugin]


def locate_blog(options: Mapping[str, Any]) -> tuple[str, str]:
    """Return the path of a blog's index page, and the prefix of the paths of its posts."""
    folder = str(options.get("blog_dir", "blog"))
    posts = str(options.get("post_dir", "{blog}/posts")).replace("{blog}", folder)
    return posixpath.normpath(f"{folder}/index.md"), posixpath.normpath(posts)


def find_meta_file(settings: SiteSettings) -> str:
    """Return the name of the files from which Material's meta plugin gives a folder's pages front matter, or ""."""
    return next((str(options.get("meta_file", ".meta.yml")) for options in list_options(settings, "meta")), "")


def _list_extra_keys(settings: SiteSettings) -> set[str]:
    extra = settings.values.get("extra")
    return set(map(str, extra)) - _THEME_EXTRAS if isinstance(extra, dict) else set()


def _iter_plugins(settings: SiteSettings) -> Iterator[tuple[str, dict[str, Any]]]:
    for full_name, value in settings.iter_entries("plugins"):
        options = value if isinstance(value, dict) else {}
        if options.get("enabled") is False:
            continue
        # A theme's plugin can have its prefix: `material/search`.
        name = "that a tag names" if full_name is UNKNOWN else str(full_name).rpartition("/")[2]
        if name != "group":
            yield name, {key: option for key, option in options.items() if key != "enabled"}
        elif options.get("enabled"):  # Material's groups of plugins are off by default.
            yield from _iter_plugins(SiteSettings(options))


def _describe_code(settings: SiteSettings) -> Iterator[tuple[str, object]]:
    """Yield the plugins, hooks and extensions that may withhold something, each with the options that matter."""
    for name, options in _iter_plugins(settings):
        if name == "blog":
            yield "the plugin blog", _describe_value({key: options.get(key) for key in _BLOG_DRAFTS})
        elif not _HARMLESS_PLUGIN.fullmatch(name):
            yield f"the plugin {name}", _describe_value(options)
    for path, _ in settings.iter_entries("hooks"):
        yield "a hook" if path is UNKNOWN else f"the hook {path}", None
    for name, value in settings.iter_entries("markdown_extensions"):
        options = value if isinstance(value, dict) else {}
        if name == _SNIPPETS:
            if options.get("restrict_base_path") is False or options.get("url_download") or "encoding" in options:
                yield f"the Markdown extension {name}", [options.get(key) for key in _SNIPPET_ACCESS]
        elif name is UNKNOWN:
            yield "a Markdown extension", None
        elif not _HARMLESS_EXTENSION.fullmatch(str(name).removeprefix("markdown.extensions.")):
            yield f"the Markdown extension {name}", _describe_value(options)


def _describe_value(value: object) -> object:
    """Return a value that is equal for two readings of one setting. Its YAML tags give new objects each time."""
    if isinstance(value, Mapping):
        return {key: _describe_value(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [_describe_value(item) for item in value]
    if isinstance(value, partial):  # `!!python/object/apply:pymdownx.slugs.slugify`
        return _describe_value((value.func, value.args, value.keywords))
    if hasattr(value, "__fspath__") and hasattr(value, "suffix"):  # `!relative $config_dir/includes`
        return type(value), value.suffix
    return value
