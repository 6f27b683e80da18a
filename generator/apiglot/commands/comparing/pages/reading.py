"""Render the pages of an edition in one locale, as the site shows their content."""

import re
from collections.abc import Mapping
from functools import cached_property

from jinja2 import Environment, FileSystemLoader

from apiglot.bundled import bundled_path
from apiglot.commands.comparing.pages.editions import Edition
from apiglot.commands.comparing.pages.passages import Passage, split_passages
from apiglot.document.nodes import Entry, Page, ReferencePage
from apiglot.document.structure.sitemap import INDEX
from apiglot.fragments.conversion.standalone import convert_markdown
from apiglot.fragments.notices import Notices
from apiglot.fragments.theme import configure_environment
from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.po.entries import Catalog
from apiglot.indexes.coverage import measure_page
from apiglot.indexes.home import build_home
from apiglot.indexes.records import MessageLink
from apiglot.workspace.documents import build_document
from apiglot.writers.bytecode import get_bytecode_cache
from apiglot.writers.pages.mkdocs import MkDocsWriter
from apiglot.writers.pages.plain_markdown import strip_front_matter
from apiglot.writers.pages.snippets import Snippet, expand_snippets
from apiglot.writers.pages.template_context import PageMarkdown
from apiglot.writers.sandbox import Sandbox
from apiglot.writers.templates import create_environment, render_template

_KIND_ON_HOME_PAGE = re.compile(r'<\w+ class="marks"')
"""The start of a kind's element in partials/home.html."""


class PageReader:
    """The pages of one edition in one locale. Its methods raise RenderError if a template fails.

    Attributes:
        edition: The project.
        document: Its Document in the locale.
    """

    def __init__(self, edition: Edition, locale: str, *, use_overrides: bool) -> None:
        self.edition = edition
        self.document = build_document(edition, locale)
        self._locale = locale
        self._use_overrides = use_overrides
        self._pages: dict[str, str] = {}
        self._notices = Notices(locale, self.document.locale.translations.ui)

    @cached_property
    def _jinja(self) -> Environment:
        translations = self.document.locale.translations
        if self._use_overrides and self.edition.sources["template"].page_templates:
            # Either side can be a stranger's branch, so its templates never run outside the sandbox.
            return create_environment(self.edition.template_folders, translations, Sandbox)
        return create_environment((bundled_path("templates"),), translations)

    @cached_property
    def _writer(self) -> MkDocsWriter:
        return MkDocsWriter(self.document, self._jinja)

    @cached_property
    def layout(self) -> object:
        """The inputs that any page may depend on without its nodes showing it: templates, UI strings and glossary."""
        templates = self.edition.sources["template"].read_input("template") if self._use_overrides else None
        find_label = self.document.locale.translations.find_label
        ui_strings = []
        for catalog in self.ui_catalogs:
            for entry in catalog.by_key.values():
                # A draft counts only if it is the entry that pages use for its label.
                is_shown = entry.translated or entry in (find_label(entry.key) or ())
                if is_shown:
                    ui_strings.append((entry.key, entry.forms))
        plural_rules = [dict(catalog.header).get("Plural-Forms") for catalog in self.ui_catalogs]
        return templates, ui_strings, plural_rules, self.document.locale.translations.glossary

    @cached_property
    def ui_catalogs(self) -> list[Catalog]:
        """The project's own and shared translations of UI strings."""
        catalogs = [catalog for catalog in self.edition.languages.catalogs.of(self._locale) if catalog.domain == UI]
        return [*catalogs, *self.document.locale.translations.shared.labels]

    @cached_property
    def partials(self) -> dict[str, str]:
        """The Markdown of each partial, by its path in the docs folder."""
        return {f"{self._locale}/{path}": text for path, text in self._writer.render_partials()}

    def render_page(self, src_uri: str) -> str:
        """Return the Markdown file of a page."""
        if src_uri not in self._pages:
            self._pages[src_uri] = self._writer.render_page(src_uri)
        return self._pages[src_uri]

    def render_excerpt(self, page: Page, field: Entry | None) -> str:
        """Return the HTML of a part of the reference that a host's page embeds."""
        md = PageMarkdown(page.src_uri, self.document, jinja=self._jinja)
        markdown = render_template(self._jinja, page.template, page.src_uri, md=md, page=page, field=field)
        expanded = strip_front_matter(self.expand(markdown, partials={}))
        html = self._notices.annotate(convert_markdown(expanded), None)
        has_built_in = self.document.shows_built_in((page, field) if field else page)
        return html + self._notices.format_built_in_notice() if has_built_in else html

    def render_variant(self, page: Page) -> str:
        """Return the HTML of a modified page, without translation notices."""
        md = PageMarkdown(page.src_uri, self.document, jinja=self._jinja)
        markdown = render_template(self._jinja, page.template, page.src_uri, md=md, page=page)
        return convert_markdown(strip_front_matter(self.expand(markdown, partials={})))

    def render_home(self) -> str:
        """Return the HTML of the kinds and links on the home page, as the built-in theme shows them."""
        root = self.document.page(INDEX) if self.document.has_page(INDEX) else None
        if not isinstance(root, ReferencePage):
            return ""
        loader = FileSystemLoader(bundled_path("templates", "theme"))
        theme = Environment(loader=loader, bytecode_cache=get_bytecode_cache("home"))  # noqa: S701 - as in MkDocs
        configure_environment(theme, self.document.locale.translations)
        theme.filters["url"] = str
        template = theme.get_template("partials/home.html")
        html = template.render(reference=build_home(root, self.document), page_urls={}, page={})
        # The theme's styles set each kind apart, so each is a passage. They also part its API version from its summary.
        return _KIND_ON_HOME_PAGE.sub(r"<div></div>\g<0>", html).replace("</code><span", "</code> <span")

    def render_notices(self, src_uri: str) -> str:
        """Return the translation notices that the build adds to a page."""
        return self._add_notices("", src_uri)

    def expand(self, markdown: str, partials: Mapping[str, str]) -> str:
        """Paste the included files into a page. `partials` take precedence over those of this edition."""

        def include(snippet: Snippet) -> str | None:
            text = partials.get(snippet.path) or self.partials.get(snippet.path)
            if text is None and (content := self.edition.sources["template"].includes.get(snippet.path)):
                text = content.decode(errors="replace")
            return snippet.select(text) if text else text

        return expand_snippets(markdown, include)

    def convert_page(self, src_uri: str, expanded: str) -> str:
        """Return the HTML of a page, given its Markdown with the included files pasted in."""
        return self._add_notices(convert_markdown(strip_front_matter(expanded)), src_uri)

    def _add_notices(self, html: str, src_uri: str) -> str:
        coverage = measure_page(self.document.page(src_uri), self.document, lambda *_: MessageLink())
        return self._notices.annotate(html, coverage)


def read_partial(markdown: str) -> list[Passage]:
    """Return the passages of a partial, which is a definition without its term."""
    # Markdown recognizes a definition only below a term, so add one and remove it again.
    html = convert_markdown(f"term\n{markdown}")
    return split_passages(html.replace("term", "", 1))


def list_includes(markdown: str) -> set[str]:
    """Return the paths of the files that a page includes."""
    paths: set[str] = set()
    expand_snippets(markdown, lambda snippet: paths.add(snippet.path))
    return paths
