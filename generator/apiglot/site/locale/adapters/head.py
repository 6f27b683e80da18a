"""Keep the project's own parts of the block `site_meta`, which Apiglot's main.html replaces."""

import re
from collections.abc import Callable
from html import escape, unescape
from pathlib import Path
from typing import Any

import jinja2
import lxml.html
from jinja2.runtime import Context
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import Files
from mkdocs.utils.templates import url_filter

from apiglot.site.themes import find_theme_folder

_THEME_FAVICON = "assets/images/favicon.png"
_FEEDS = ("feed_rss_created.xml", "feed_rss_updated.xml")
_TAG = re.compile(r"""<(?:meta|link)\s(?>(?:"[^"]*"|[^>])*)>""")
"""`<meta name="description" content="a > b">`."""
_STANDARD_NAMES = frozenset({"viewport", "description", "author", "generator", "canonical", "prev", "next"})
"""The `name` or `rel` of the theme's tags that the frame prints in its own way, or leaves out."""


def keep_own_head(env: jinja2.Environment, config: MkDocsConfig, files: Files) -> None:
    """Tell the frame whether the project replaces the theme's favicon file, or its base.html."""
    icon = files.get_file_from_path(_THEME_FAVICON)
    if icon and icon.inclusion.is_included():
        env.globals["has_own_favicon"] = Path(icon.src_dir or "").resolve() != find_theme_folder()
    if config.theme.custom_dir and Path(config.theme.custom_dir, "base.html").is_file():
        env.globals["render_added_tags"] = _render_added_tags


@jinja2.pass_context
def _render_added_tags(context: Context, render_block: Callable[[], str]) -> str:
    """Return the block of the project's base.html, without the tags that it has as a copy of the theme's."""
    try:
        block = render_block()
    except jinja2.UndefinedError:
        return ""  # `page.meta.keywords` fails on the 404 page and in a print view, which have no `page`.
    config = context["config"]
    # The theme does not escape these texts, so a quote in one would hide where its tag ends.
    meta = getattr(context.get("page"), "meta", {})
    for name in ("description", "author"):
        text = meta.get(name) or config[f"site_{name}"]
        block = block.replace(f'content="{text}"', f'content="{escape(unescape(str(text)))}"')
    languages = [language.get("link") for language in config.extra.get("alternate", ())]
    paths = filter(None, (config.theme.get("favicon"), *_FEEDS, *languages))
    standard_urls = {url_filter(context, path) for path in paths}  # type: ignore[arg-type]

    def drop_if_standard(match: re.Match[str]) -> str:
        tag: Any = next(lxml.html.document_fromstring(match[0]).iter("meta", "link"), {})
        name = tag.get("name") or tag.get("rel")
        is_standard_link = name in {"icon", "alternate"} and tag.get("href") in standard_urls
        return "" if tag.get("charset") or name in _STANDARD_NAMES or is_standard_link else match[0]

    return _TAG.sub(drop_if_standard, block).strip()
