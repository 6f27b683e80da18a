"""Render the pages of an edition in one locale, as the site shows their content."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import NamedTuple

from apiglot.bundled import bundled_path
from apiglot.commands.comparing.pages.editions import Edition
from apiglot.commands.comparing.pages.passages import Passage, split_passages
from apiglot.fragments.conversion.standalone import convert_markdown
from apiglot.fragments.notices import Notices
from apiglot.i18n.entries import Catalog
from apiglot.i18n.texts import UI
from apiglot.indexes.coverage import measure_page
from apiglot.indexes.records import MessageLink
from apiglot.workspace.documents import build_document
from apiglot.writers.mkdocs import MkDocsWriter
from apiglot.writers.plain_markdown import strip_front_matter
from apiglot.writers.sandbox import Sandbox
from apiglot.writers.snippets import Snippet, expand_snippets
from apiglot.writers.templates import create_environment


class Content(NamedTuple):
    """A rendered page or partial."""

    html: str
    passages: list[Passage]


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
        self._notices = Notices(locale, self.document.locale.translations.ui)

    @cached_property
    def _writer(self) -> MkDocsWriter:
        translations = self.document.locale.translations
        if self._use_overrides and self.edition.sources["template"].page_templates:
            # Either side can be a stranger's branch, so its templates never run outside the sandbox.
            jinja = create_environment(self.edition.template_folders, translations, Sandbox)
        else:
            jinja = create_environment((bundled_path("templates"),), translations)
        return MkDocsWriter(self.document, jinja)

    @cached_property
    def layout(self) -> object:
        """The inputs that any page may depend on without its nodes showing it: templates, UI strings and glossary."""
        templates = self.edition.sources["template"].read_input("template") if self._use_overrides else None
        entries = (entry for catalog in self.ui_catalogs for entry in catalog.by_key.values())
        ui_strings = [(entry.key, entry.forms) for entry in entries if entry.translated]
        plural_rules = [dict(catalog.header).get("Plural-Forms") for catalog in self.ui_catalogs]
        return templates, ui_strings, plural_rules, self.document.locale.translations.glossary

    @cached_property
    def ui_catalogs(self) -> list[Catalog]:
        """The project's own and shared translations of UI strings."""
        own = self.edition.languages.catalogs.of(self._locale)
        return [*(each for each in own if each.domain == UI), *self.document.locale.translations.shared.labels]

    @cached_property
    def partials(self) -> dict[str, str]:
        """The Markdown of each partial, by its path in the docs folder."""
        return {f"{self._locale}/{path}": text for path, text in self._writer.render_partials()}

    def render_page(self, src_uri: str) -> str:
        """Return the Markdown file of a page."""
        return self._writer.render_page(src_uri)

    def render_notices(self, src_uri: str) -> str:
        """Return the translation notices that the build adds to a page."""
        return self._add_notices("", src_uri)

    def expand(self, markdown: str, partials: Mapping[str, str]) -> str:
        """Paste the included files into a page. `partials` take precedence over those of this edition."""

        def include(snippet: Snippet) -> str | None:
            text = partials.get(snippet.path) or self.partials.get(snippet.path)
            if text is None and (content := self.edition.sources["template"].includes.get(snippet.path)):
                text = content.decode(errors="replace")
            return text and snippet.select(text)

        return expand_snippets(markdown, include)

    def read_page(self, src_uri: str, expanded: str) -> Content:
        """Return the content of a page, given its Markdown with the included files pasted in."""
        html = self._add_notices(convert_markdown(strip_front_matter(expanded)), src_uri)
        return Content(html, split_passages(html))

    def _add_notices(self, html: str, src_uri: str) -> str:
        coverage = measure_page(self.document.page(src_uri), self.document, lambda *_: MessageLink())
        return self._notices.annotate(html, coverage)


def read_partial(markdown: str) -> Content:
    """Return the content of a partial, which is a definition without its term."""
    html = convert_markdown(f"term\n{markdown}")
    return Content(html, split_passages(html.replace("term", "", 1)))


def list_includes(markdown: str) -> set[str]:
    """Return the paths of the files that a page includes."""
    paths: set[str] = set()
    expand_snippets(markdown, lambda snippet: paths.add(snippet.path))
    return paths
