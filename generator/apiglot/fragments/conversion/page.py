"""Convert a whole generated page, and give MkDocs what its own conversion would: links, anchors and contents.

MkDocs converts a page with Python-Markdown, which is slow. Generated pages use little of its syntax, so they can take
a fast route:

1. `install_fast_pages` gives MkDocs a `FastPage` for each page of the reference.
2. MkDocs calls `FastPage.render`, which calls `PageConverter.convert`.
3. That expands the snippets, has `convert_blocks` write the HTML, and then finishes the headings and the links.

Whatever the fast route cannot reproduce raises `UnsupportedSyntaxError`, and Python-Markdown converts that page.
"""

import posixpath
import re
from collections.abc import Callable, Iterator, Mapping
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
"""The extensions that the fast route reproduces, each with the options that a site may set."""
_SUPPORTED_PERMALINKS = frozenset({True, False, "#", "¶"})
_DEFAULT_TOC_DEPTH = 6
_INERT_EXTENSIONS = ("abbr", "footnotes", "md_in_html", "pymdownx.tabbed")
"""Extensions that act only on block syntax which the fast route rejects."""
_BLANK_LINE = re.compile(r"\n +(?=\n)")
"""A line that has only spaces, with the line break before it."""
_NEEDS_PREPROCESSING = ("8<-", "\t", "\r", "\0", "\x02", "\x03")
"""A snippet marker that was not expanded, and the control characters that Python-Markdown may treat specially."""

# The converter escapes `<` and `>` in text and admits no raw HTML, so these match only tags that it has just written.
# The lookahead requires a `>` before any `<`: it accepts `<a id="x">` and rejects `<code>a id="x"</code>`.
_HREF = re.compile(r' href="([^"<>]*)"(?=[^<>]*>)')
_ID = re.compile(r' id="([^"<>]*)"(?=[^<>]*>)')
_HEADING = re.compile(r"<h([1-6])([^>]*)>(.*)</h\1>")

_AnchorLinks = dict[File, dict[str, str]]
"""For each linked file, the anchors that a page links to, each with its first link. MkDocs checks that they exist."""

_log = get_plugin_logger("apiglot")


def supports_config(config: MkDocsConfig) -> bool:
    """Return whether the fast route reproduces the site's Markdown extensions and their options."""
    for name in config.markdown_extensions:
        options = config.mdx_configs.get(name, {})
        if not _supports_extension(name, options):
            return False

    toc_options = config.mdx_configs.get("toc", {})
    # The depth can also be a range, such as "2-4".
    has_plain_depth = isinstance(toc_options.get("toc_depth", _DEFAULT_TOC_DEPTH), int)
    return has_plain_depth and toc_options.get("permalink", False) in _SUPPORTED_PERMALINKS


def _supports_extension(name: str, options: Mapping[str, Any]) -> bool:
    """Return whether the fast route gives the same HTML as an extension with these options.

    >>> _supports_extension("toc", {"permalink": True}), _supports_extension("toc", {"baselevel": 2})
    (True, False)
    """
    if name in _INERT_EXTENSIONS:
        return True
    if name not in _SUPPORTED_OPTIONS:
        return False
    for option, value in options.items():
        has_no_effect = (option, value) == ("anchor_linenums", False)
        if option not in _SUPPORTED_OPTIONS[name] and not has_no_effect:
            return False
    return True


class PageConverter:
    """Converts the generated pages of one build, reading each snippet once."""

    def __init__(self, config: MkDocsConfig) -> None:
        self._config = config
        self._toc_options = config.mdx_configs.get("toc", {})
        self._snippets: dict[str, str] = {}

        # A custom fence, such as `mermaid`, has its own formatter. The name `*` stands for every fence.
        superfences_options = config.mdx_configs.get("pymdownx.superfences", {})
        self._unsupported_markers = list(_NEEDS_PREPROCESSING)
        for fence in superfences_options.get("custom_fences", ()):
            language = fence["name"].strip("*")
            self._unsupported_markers.append(f"```{language}")

    def clear_snippets(self) -> None:
        """Forget the included files, which may have changed during a live preview."""
        self._snippets.clear()

    def convert(self, page: Page, files: Files) -> None:
        """Set the page's content, table of contents, anchors and links, as `Page.render` does.

        Raises:
            UnsupportedSyntaxError: Python-Markdown has to convert this page. The page is unchanged.
        """
        source = self._prepare_source(page)
        html = convert_blocks(source)

        # Explicit ids are collected first, so that no heading gets one of them as its automatic id.
        anchors = set(map(unescape, _ID.findall(html)))
        headings = _HeadingFinisher(self._toc_options, anchors)
        html = _HEADING.sub(headings.finish, html)
        html, anchor_links = _rewrite_links(html, page.file, files)

        # The page is changed last, because any step above may reject it.
        page.content = html
        page.toc = get_toc(nest_toc_tokens(headings.toc_entries))  # type: ignore[arg-type]  # equal TypedDicts
        page.present_anchor_ids = headings.anchors
        page.links_to_anchors = anchor_links

    def _prepare_source(self, page: Page) -> str:
        """Return a page's Markdown with its snippets expanded and its blank lines emptied."""
        source = expand_snippets(f"\n{page.markdown}\n", self.include)
        for marker in self._unsupported_markers:
            if marker in source:
                raise UnsupportedSyntaxError(marker)
        return _BLANK_LINE.sub("\n", source)

    @cached_property
    def _snippet_parser(self) -> markdown.Markdown:
        return markdown.Markdown(extensions=[_SNIPPETS], extension_configs=self._config.mdx_configs)

    def include(self, snippet: Snippet) -> str:
        """Return the text of a snippet. The extension reads it, so that its search path and restrictions apply."""
        if snippet.directive not in self._snippets:
            lines = self._snippet_parser.preprocessors["snippet"].run([snippet.directive])
            self._snippets[snippet.directive] = "\n".join(lines)
        return self._snippets[snippet.directive]


class _HeadingFinisher:
    """Does the work of the `toc` extension for the headings of one page.

    For example, a heading whose id is taken gets a number:

    >>> headings = _HeadingFinisher({"permalink": "#", "permalink_title": ""}, anchors={"spec"})
    >>> _HEADING.sub(headings.finish, "<h2>Spec</h2>")
    '<h2 id="spec_1">Spec<a class="headerlink" href="#spec_1">#</a></h2>'
    >>> headings.toc_entries
    [{'level': 2, 'id': 'spec_1', 'name': 'Spec'}]

    Attributes:
        anchors: The ids on the page, including those that headings have been given.
        toc_entries: The finished headings that belong in the table of contents.
    """

    def __init__(self, toc_options: Mapping[str, Any], anchors: set[str]) -> None:
        self._options = toc_options
        self.anchors = anchors
        self.toc_entries: list[Any] = []

    def finish(self, heading: re.Match[str]) -> str:
        """Return a heading with its id and permalink, and add it to `toc_entries`."""
        level, attributes, content = heading.groups()
        if "data-toc-label" in attributes:
            raise UnsupportedSyntaxError(attributes)
        name = strip_tags(content)

        # The pattern looks for the end of the tag.
        explicit_id = _ID.search(f"{attributes}>")
        if explicit_id:
            anchor = explicit_id[1]
        else:
            anchor = self._add_anchor(name)
            attributes += f' id="{escape(anchor)}"'

        if int(level) <= self._options.get("toc_depth", _DEFAULT_TOC_DEPTH):
            self.toc_entries.append({"level": int(level), "id": anchor, "name": name})
        permalink = self._format_permalink(anchor)
        return f"<h{level}{attributes}>{content}{permalink}</h{level}>"

    def _add_anchor(self, name: str) -> str:
        """Return an unused id for a heading. `unique` also adds it to `anchors`."""
        make_slug = self._options.get("slugify", slugify)
        slug = make_slug(unescape(name), "-")
        return unique(slug, self.anchors)

    def _format_permalink(self, anchor: str) -> str:
        """Return the link from a heading to itself, or an empty string if the site has no permalinks."""
        symbol = self._options.get("permalink")
        if not symbol:
            return ""
        if symbol is True:
            symbol = "&para;"
        title = self._options.get("permalink_title", "Permanent link")
        tooltip = f' title="{escape(title)}"' if title else ""
        return f'<a class="headerlink" href="#{escape(anchor)}"{tooltip}>{symbol}</a>'


def _rewrite_links(html: str, source: File, files: Files) -> tuple[str, _AnchorLinks]:
    """Return a page's HTML with URLs in place of the paths of Markdown files, and the anchors that it links to."""
    # Splitting leaves the value of each `href` at an odd index, and the HTML around them at the even ones.
    pieces = _HREF.split(html)
    hrefs = pieces[1::2]

    # A page repeats many of its links, so each distinct one is resolved once.
    anchor_links: _AnchorLinks = {}
    attributes = {}
    for href in dict.fromkeys(hrefs):
        url = _resolve_link(href, source, files, anchor_links)
        attributes[href] = f' href="{url}"'

    pieces[1::2] = [attributes[href] for href in hrefs]
    return "".join(pieces), anchor_links


def _resolve_link(href: str, source: File, files: Files, anchor_links: _AnchorLinks) -> str:
    """Return the URL for a link in the `source` file, and record its anchor in `anchor_links`.

    For example, `pod.md#spec` in `job.md` becomes `../pod/#spec`. An external link and `#spec` stay as they are.
    """
    path, _, anchor = href.partition("#")
    is_external = bool(path and urlsplit(path).scheme)
    if is_external:
        return href

    target = _find_linked_file(path, source, files)
    if target is None or target.inclusion.is_excluded():
        # MkDocs reports a broken link at the configured level, with a suggestion.
        raise UnsupportedSyntaxError(href)
    if anchor:
        links_to_target = anchor_links.setdefault(target, {})
        links_to_target.setdefault(anchor, href)

    if not path:
        return href
    url = get_relative_url(target.url, source.url)
    return f"{url}#{anchor}" if anchor else url


def _find_linked_file(path: str, source: File, files: Files) -> File | None:
    """Return the file at a path relative to `source`, or None. An empty path is `source` itself."""
    if not path:
        return source
    folder = posixpath.dirname(source.src_uri)
    target_uri = posixpath.normpath(posixpath.join(folder, unquote(path)))
    return files.src_uris.get(target_uri)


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
        # Without a title in the front matter, MkDocs takes the one that its own conversion finds.
        can_take_fast_route = "generated_by" in self.meta and "title" in self.meta
        if can_take_fast_route:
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
    titles = dict(_iter_nav_titles(config.nav))
    for file in files.documentation_pages():
        if file.page is None and file.src_uri.startswith("reference/"):
            file.page = FastPage(titles.get(file.src_uri), file, config, converter)


def _iter_nav_titles(nav: object) -> Iterator[tuple[str, str]]:
    """Yield (path, title) from the `nav` setting: MkDocs applies these titles only to pages that it creates.

    >>> list(_iter_nav_titles(["index.md", {"API": [{"Pods": "/reference/pod.md"}]}]))
    [('reference/pod.md', 'Pods')]
    """
    if isinstance(nav, list):
        for item in nav:
            yield from _iter_nav_titles(item)
    elif isinstance(nav, dict):
        for title, target in nav.items():
            if isinstance(target, str):
                yield target.lstrip("/"), title
            else:
                yield from _iter_nav_titles(target)
