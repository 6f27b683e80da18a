"""Every use of an undocumented part of a host, with the reason for it. tests/guest builds sites with each host.

Python-Markdown does not tell an extension which page it converts. MkDocs, ProperDocs and Zensical each register a
processor that knows. Without one, the directive still works, in English unless `locale` is set.
"""

import posixpath
import re
import sys
from collections.abc import Mapping
from copy import copy
from html import escape
from itertools import chain
from pathlib import Path
from typing import Any
from urllib.parse import quote

import lxml.html
from markdown import Markdown
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, InclusionLevel
from mkdocs.structure.pages import Page

from apiglot.config import ENGLISH
from apiglot.errors import ApiglotError
from apiglot.hosting.settings import is_served
from apiglot.mkdocs_helpers import get_relative_url
from apiglot.output import sanitize_line

OWN_HEADING = "data-apiglot"
"""The attribute that tells the headings of a fragment from the host's."""
_OWN_HEADING = re.compile(rf"<h[1-6][^<>]* {OWN_HEADING}.*?(?=</h[1-6]>)", re.DOTALL)
"""`<h2 data-apiglot="">Lamp</h2>`, without its end tag."""


class HostPage:
    """The page being converted. This base class is for Python-Markdown without a site generator.

    Attributes:
        root: The directory of the site's configuration file.
        docs_dir: The directory of its pages.
        source: The page's file, if it has one.
        src_uri: Its path in `docs_dir`.
        layout: How that path names its language; see `find_layout`.
        meta: Its front matter, which an extension may change.
        escapes_description: Whether the `description` in it is escaped. The themes of MkDocs print it as it is.
        markdown_settings: Has the site's `markdown_extensions` and `mdx_configs`.
        language: The page's language.
        alternate_urls: The URL of the same page in each other language, relative to this one.
        cache_inputs: The paths whose changes clear the generator's page cache; None if it has no such cache.
        is_preview: Whether the page is known not to be published.
    """

    def __init__(self) -> None:
        self.root = self.docs_dir = Path.cwd()
        self.source: Path | None = None
        self.src_uri = ""
        self.layout = ""
        self.meta: dict[str, Any] = {}
        self.escapes_description = False
        self.markdown_settings: Mapping[str, Any] = {}
        self.language = ENGLISH
        self.alternate_urls: dict[str, str] = {}
        self.cache_inputs: list[Path] | None = None
        self.is_preview = False

    def read(self, src_uri: str) -> bytes:  # noqa: ARG002 - for subclasses
        """Return the Markdown of another page, or nothing if the site lacks it."""
        return b""

    def url(self, src_uri: str) -> str:
        """Return the final URL of another page, relative to this one."""
        return quote(src_uri)

    def href(self, src_uri: str) -> str:
        """Return the `href` that becomes that URL once the generator has processed the HTML."""
        return self.url(src_uri)

    def convert_error(self, error: ApiglotError) -> BaseException:
        """Return the exception that stops the generator with the error's message."""
        return error


class _MkDocsPage(HostPage):
    """MkDocs 1.6 and ProperDocs 1.6."""

    def __init__(self, processor: Any) -> None:
        super().__init__()
        self._file, self._files = processor.file, processor.files
        self.root = site_root(processor.config)
        self.docs_dir = Path(processor.config.docs_dir)
        self.source = Path(self._file.abs_src_path) if self._file.abs_src_path else None
        self.src_uri, self.layout = self._file.src_uri, find_layout(processor.config)
        self.meta = self._file.page.meta if self._file.page else {}
        self.markdown_settings = processor.config
        self.language = site_language(processor.config)
        self.is_preview = is_served()
        # mkdocs-static-i18n gives each page its counterparts, by language.
        for language, file in getattr(self._file, "alternates", {}).items():
            if language != self.language:
                self.alternate_urls[language] = get_relative_url(file.url, self._file.url)

    def read(self, src_uri: str) -> bytes:
        file = self._files.get_file_from_path(src_uri)
        return bytes(file.content_bytes) if file else b""

    def url(self, src_uri: str) -> str:
        return get_relative_url(self._files.get_file_from_path(src_uri).url, self._file.url)

    def convert_error(self, error: ApiglotError) -> BaseException:
        return PluginError(str(error))


class _ZensicalPage(HostPage):
    """Zensical 0.1."""

    def __init__(self, processor: Any) -> None:
        super().__init__()
        self._page, self._config = processor.page, processor.config
        self.root = Path(self._config["root_dir"]).resolve()
        self.docs_dir = self.root / self._config["docs_dir"]
        self.source = self.docs_dir / self._page.path
        self.src_uri = self._page.path
        self.meta = self._page.meta
        self.escapes_description = True
        self.markdown_settings = self._config
        self.language = self._config["theme"].get("language") or ENGLISH
        self.cache_inputs = [(self.root / path).resolve() for path in self._config["watch"]]
        self.is_preview = sys.argv[1:2] == ["serve"]  # Zensical does not pass its command on to extensions.

    def read(self, src_uri: str) -> bytes:
        path = self.docs_dir / src_uri
        return path.read_bytes() if path.is_file() else b""

    def url(self, src_uri: str) -> str:
        return get_relative_url(File(src_uri, None, "", self._config["use_directory_urls"]).url, self._page.url)

    def href(self, src_uri: str) -> str:
        # Unlike MkDocs, Zensical resolves links in raw HTML, and would add `../` to a final URL.
        return quote(posixpath.relpath(src_uri, posixpath.dirname(self._page.path) or "."))

    def convert_error(self, error: ApiglotError) -> BaseException:
        # Zensical buries the message between two tracebacks.
        sys.stderr.write(f"Error: {sanitize_line(str(error))}\n")
        return error


def find_host_page(md: Markdown) -> HostPage:
    """Return the page that a parser is converting."""
    if "rendering_context" in md.preprocessors:
        return _ZensicalPage(md.preprocessors["rendering_context"])
    if "relpath" in md.treeprocessors:
        return _MkDocsPage(md.treeprocessors["relpath"])
    return HostPage()


def site_root(config: MkDocsConfig) -> Path:
    """Return the directory of mkdocs.yml."""
    return Path(config.config_file_path or "").parent.resolve()


def site_language(config: MkDocsConfig) -> str:
    """Return the language being built. mkdocs-static-i18n passes it on only to the themes that it knows."""
    i18n = config.plugins.get("i18n")
    # It has no current language until its own `on_config` has run, which is after Apiglot's.
    current = getattr(i18n, "current_language", None) or getattr(i18n, "default_language", None)
    return str(current or config.theme.get("language") or config.theme.get("locale") or ENGLISH)


def list_site_languages(config: MkDocsConfig) -> list[str]:
    """Return the languages that this run of MkDocs builds, one after another."""
    i18n: Any = config.plugins.get("i18n")
    return list(i18n.build_languages) if uses_static_i18n(config) else [site_language(config)]


def list_implied_titles(config: MkDocsConfig) -> dict[str, str]:
    """Return the `admonition_translations` of mkdocs-static-i18n for the language being built, by lower-case type."""
    i18n: Any = config.plugins.get("i18n")
    titles = i18n.current_language_config.admonition_translations if uses_static_i18n(config) else None
    return {name.lower(): title for name, title in (titles or {}).items()}


def find_layout(config: MkDocsConfig) -> str:
    """Return the `docs_structure` of mkdocs-static-i18n, or "" in a site without it."""
    return str(config.plugins["i18n"].config["docs_structure"]) if uses_static_i18n(config) else ""


def uses_static_i18n(config: MkDocsConfig) -> bool:
    """Return whether the site has mkdocs-static-i18n, and not another plugin of the same name."""
    return hasattr(config.plugins.get("i18n"), "i18n_files_per_language")


def create_page_file(config: MkDocsConfig, src_uri: str, content: str, inclusion: InclusionLevel) -> File:
    """Create a page that has no file on disk.

    mkdocs-static-i18n 1.3 rejects such pages. They are added after it has run, with the attributes that it would have
    set for its language switcher and sitemap.
    """
    i18n: Any = config.plugins.get("i18n")
    if not uses_static_i18n(config):
        return File.generated(config, src_uri, content=content, inclusion=inclusion)
    alternates: dict[str, File] = {}
    for language in i18n.build_languages:
        file = alternates[language] = File.generated(config, src_uri, content=content, inclusion=inclusion)
        if language != i18n.default_language:
            file.dest_uri = f"{language}/{file.dest_uri}"
        vars(file).update(
            alternates=alternates,
            locale=language,
            locale_alternate_of=language,
            localization=None,
            norm_src_uri=src_uri,
        )
    i18n.i18n_files_per_language[i18n.current_language].append(alternates[i18n.current_language])
    return alternates[i18n.current_language]


def exclude_controls_from_search(config: MkDocsConfig) -> None:
    """Keep the field trees and the switch to the originals out of the index of MkDocs' own search plugin.

    It ignores `data-search-exclude`, and reads `page.content`, from which the theme then renders the page.
    Material's plugin has another name, `material/search`.
    """
    index: Any = getattr(config.plugins.get("search"), "search_index", None)
    add_page = getattr(index, "add_entry_from_context", None)
    if add_page is None:
        return

    def add_page_without_controls(page: Page) -> None:
        indexed = copy(page)
        indexed.content = _remove_controls(page.content or "")
        add_page(indexed)

    index.add_entry_from_context = add_page_without_controls


def _remove_controls(html: str) -> str:
    if "data-search-exclude" not in html:
        return html
    content = lxml.html.fragment_fromstring(html, create_parent="div")
    for element in chain(*map(content.find_class, ("fields", "apiglot-switch", "page-notice"))):
        if "data-search-exclude" in element.attrib:
            element.drop_tree()
    return str(lxml.html.tostring(content, encoding="unicode"))


def label_search_entries(html: str, config: MkDocsConfig, *, is_translated: bool) -> str:
    """Add the language's name to the search entries of a translated fragment or page, as hidden text.

    mkdocs-static-i18n has one index, in which a type has the same title in every language. It also drops entries that
    equal those of the default language. If that is a page's first entry, Material links its results to `/undefined`.
    """
    i18n: Any = config.plugins.get("i18n")
    if getattr(i18n, "is_default_language_build", True) or not (is_translated or _OWN_HEADING.search(html)):
        return html
    label = f"<span hidden> ({escape(i18n.current_language_config.name)})</span>"
    html = _OWN_HEADING.sub(lambda heading: heading[0] + label, html)
    return html.replace("</h1>", f"{label}</h1>", 1) if html.startswith("<h1") else label + html
