"""Convert a whole generated page, and give MkDocs what its own conversion would: links, anchors and contents."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterator
from functools import cached_property
from html import escape, unescape
from typing import Any
from urllib.parse import unquote, urlsplit

import markdown
from markdown.extensions.toc import nest_toc_tokens, slugify, strip_tags, unique
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import get_plugin_logger
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from apiglot.fragments.conversion.attributes import UnsupportedSyntaxError
from apiglot.fragments.conversion.blocks import convert_blocks
from apiglot.mkdocs_helpers import get_relative_url, get_toc
from apiglot.writers.pages.snippets import Snippet, expand_snippets

_SNIPPETS = "pymdownx.snippets"
_SUPPORTED_OPTIONS = {
    "admonition": (),
    "attr_list": (),
    "def_list": (),
    "fenced_code": (),
    "tables": (),
    "toc": ("permalink", "permalink_title", "toc_depth", "title", "slugify"),
    "pymdownx.details": (),
    "pymdownx.highlight": (),
    _SNIPPETS: ("base_path", "check_paths", "restrict_base_path"),
    "pymdownx.superfences": ("custom_fences",),
}
_INERT_EXTENSIONS = ("abbr", "footnotes", "md_in_html", "pymdownx.tabbed")
"""Extensions that act only on block syntax which the fast route rejects."""
_BLANK_LINE = re.compile(r"\n +(?=\n)")
_NEEDS_PREPROCESSING = ("8<-", "\t", "\r", "\0", "\x02", "\x03")
# The converter escapes `<` and `>` in text and admits no raw HTML, so these match only tags that it has just written.
_HREF = re.compile(r' href="([^"<>]*)"(?=[^<>]*>)')
_ID = re.compile(r' id="([^"<>]*)"(?=[^<>]*>)')
_HEADING = re.compile(r"<h([1-6])([^>]*)>(.*)</h\1>")
_log = get_plugin_logger("apiglot")


def supports_config(config: MkDocsConfig) -> bool:
    """Return whether the fast route reproduces the site's Markdown extensions and their options."""
    for name in config.markdown_extensions:
        if name in _INERT_EXTENSIONS:
            continue
        if name not in _SUPPORTED_OPTIONS:
            return False
        for option, value in config.mdx_configs.get(name, {}).items():
            if option not in _SUPPORTED_OPTIONS[name] and (option, value) != ("anchor_linenums", False):
                return False
    toc = config.mdx_configs.get("toc", {})
    return isinstance(toc.get("toc_depth", 6), int) and toc.get("permalink", False) in {True, False, "#", "¶"}


class PageConverter:
    """Converts the generated pages of one build, reading each snippet once."""

    def __init__(self, config: MkDocsConfig) -> None:
        self._config = config
        self._toc = config.mdx_configs.get("toc", {})
        self._snippets: dict[str, str] = {}
        fences = config.mdx_configs.get("pymdownx.superfences", {}).get("custom_fences", ())
        self._rejected = (*_NEEDS_PREPROCESSING, *(f"```{fence['name'].strip('*')}" for fence in fences))

    def clear_snippets(self) -> None:
        """Forget the included files, which may have changed during a live preview."""
        self._snippets.clear()

    def convert(self, page: Page, files: Files) -> None:
        """Set the page's content, table of contents, anchors and links, as `Page.render` does.

        Raises:
            UnsupportedSyntaxError: Python-Markdown has to convert this page. The page is unchanged.
        """
        source = expand_snippets(f"\n{page.markdown}\n", self.include)
        if rejected := next((each for each in self._rejected if each in source), None):
            raise UnsupportedSyntaxError(rejected)
        html = convert_blocks(_BLANK_LINE.sub("\n", source))
        anchors = set(map(unescape, _ID.findall(html)))
        headings: list[Any] = []
        html = _HEADING.sub(lambda heading: self._finish_heading(heading, anchors, headings), html)
        links: dict[File, dict[str, str]] = {}
        pieces = _HREF.split(html)
        hrefs = {
            href: f' href="{_resolve_link(href, page.file, files, links)}"' for href in dict.fromkeys(pieces[1::2])
        }
        pieces[1::2] = [hrefs[href] for href in pieces[1::2]]
        page.content = "".join(pieces)
        page.toc = get_toc(nest_toc_tokens(headings))
        page.present_anchor_ids = anchors
        page.links_to_anchors = links

    @cached_property
    def _snippet_parser(self) -> markdown.Markdown:
        return markdown.Markdown(extensions=[_SNIPPETS], extension_configs=self._config.mdx_configs)

    def include(self, snippet: Snippet) -> str:
        """Return the text of a snippet. The extension reads it, so that its search path and restrictions apply."""
        if snippet.directive not in self._snippets:
            lines = self._snippet_parser.preprocessors["snippet"].run([snippet.directive])
            self._snippets[snippet.directive] = "\n".join(lines)
        return self._snippets[snippet.directive]

    def _finish_heading(self, heading: re.Match[str], anchors: set[str], headings: list[Any]) -> str:
        """Give a heading its id and permalink, and list it in `headings`."""
        level, attributes, content = heading.groups()
        if "data-toc-label" in attributes:
            raise UnsupportedSyntaxError(attributes)
        name = strip_tags(content)
        if explicit := _ID.search(f"{attributes}>"):
            anchor = explicit[1]
        else:
            anchor = unique(self._toc.get("slugify", slugify)(unescape(name), "-"), anchors)
            attributes += f' id="{escape(anchor)}"'
        if int(level) <= self._toc.get("toc_depth", 6):
            headings.append({"level": int(level), "id": anchor, "name": name})
        if symbol := self._toc.get("permalink"):
            title = self._toc.get("permalink_title", "Permanent link")
            tooltip = f' title="{escape(title)}"' if title else ""
            symbol = "&para;" if symbol is True else symbol
            content += f'<a class="headerlink" href="#{escape(anchor)}"{tooltip}>{symbol}</a>'
        return f"<h{level}{attributes}>{content}</h{level}>"


def _resolve_link(href: str, source: File, files: Files, links: dict[File, dict[str, str]]) -> str:
    """Return the URL for a link between Markdown files, and record its anchor in `links` for validation."""
    path, separator, anchor = href.partition("#")
    target: File | None = source
    if path:
        if urlsplit(path).scheme:
            return href
        target = files.src_uris.get(
            posixpath.normpath(posixpath.join(posixpath.dirname(source.src_uri), unquote(path)))
        )
    if target is None or target.inclusion.is_excluded():
        # MkDocs reports a broken link at the configured level, with a suggestion.
        raise UnsupportedSyntaxError(href)
    if anchor:
        links.setdefault(target, {}).setdefault(anchor, href)
    return f"{get_relative_url(target.url, source.url)}{separator if anchor else ''}{anchor}" if path else href


class FastPage(Page):
    """A page that takes the fast route if Apiglot generated it."""

    def __init__(self, title: str | None, file: File, config: MkDocsConfig, converter: PageConverter) -> None:
        super().__init__(title, file, config)
        self._converter = converter
        self.took_fast_route = False
        self.restore: Callable[[FastPage, Files], bool] | None = None
        """May take the place of the conversion, and returns whether it did."""

    def render(self, config: MkDocsConfig, files: Files) -> None:
        """Convert the page's Markdown to HTML."""
        if self.restore and self.restore(self, files):
            return
        if "generated_by" in self.meta and "title" in self.meta:
            try:
                self._converter.convert(self, files)
            except UnsupportedSyntaxError as error:
                _log.debug("%s is converted by Python-Markdown because of %.200r", self.file.src_uri, str(error))
            else:
                self.took_fast_route = True
                return
        super().render(config, files)


def install_fast_pages(files: Files, config: MkDocsConfig, converter: PageConverter) -> None:
    """Create the reference's pages before MkDocs does, which is its documented way to use a subclass of Page."""
    if not supports_config(config):
        _log.info("The Markdown extensions of this site rule out the fast conversion of generated pages.")
        return
    titles = dict(_nav_titles(config.nav))
    for file in files.documentation_pages():
        if file.page is None and file.src_uri.startswith("reference/"):
            file.page = FastPage(titles.get(file.src_uri), file, config, converter)


def _nav_titles(nav: object) -> Iterator[tuple[str, str]]:
    """Yield (path, title) from the `nav` setting: MkDocs applies these titles only to pages that it creates."""
    if isinstance(nav, list):
        for item in nav:
            yield from _nav_titles(item)
    elif isinstance(nav, dict):
        for title, target in nav.items():
            yield from [(target.lstrip("/"), title)] if isinstance(target, str) else _nav_titles(target)
