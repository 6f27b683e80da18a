"""Write the plain Markdown copy that the site publishes beside each generated page.

The copy is for programs and for people who read plain text. It has no MkDocs syntax: shared parameters are written
out, collapsible sections are open, and links point to the site's URLs.
"""

from __future__ import annotations

import posixpath
import textwrap
from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import groupby

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.localize import Document
from apiglot.document.nodes import (
    Badge,
    ChangesPage,
    DefinitionPage,
    DefinitionsPage,
    Details,
    DiscoveryPage,
    Entry,
    Example,
    GroupPage,
    Page,
    Phrase,
    ReferencePage,
    ReleaseSection,
    ResourcePage,
    Section,
    SplitPage,
    Text,
)
from apiglot.document.sitemap import folder_uri
from apiglot.document.texts import draft_sources
from apiglot.text.blocks import Block
from apiglot.writers import markdown
from apiglot.writers.template_context import PageMarkdown, RenderCache


def render_markdown_copy(document: Document, src_uri: str, cache: RenderCache | None = None) -> str:
    """Return one page as plain Markdown.

    Args:
        document: The reference in one locale.
        src_uri: The page.
        cache: An initially empty dictionary. Passing the same one for all copies of a Document saves time.
    """
    return _join(_Copy(src_uri, document, cache).write_page(document.page(src_uri))) + "\n"


def _join(blocks: Iterable[str]) -> str:
    return "\n\n".join(filter(None, blocks))


def _list_item(head: str, body: Iterable[str]) -> str:
    return _join((f"- {head.rstrip()}", textwrap.indent(_join(body), "    ")))


def _fence(code: str, language: str) -> str:
    return markdown.fence(code, language, snippets=False) if code else ""


@lru_cache(maxsize=65_536)
def _relative_url(target: str, start: str) -> str:
    return posixpath.relpath(folder_uri(target), folder_uri(start)) + "/"


class _Copy(PageMarkdown):
    def uri(self, src_uri: str) -> str:
        return _relative_url(src_uri, self.src_uri)

    @staticmethod
    def attr(anchor: str = "", *classes: str) -> str:  # noqa: ARG004 - plain Markdown has no attributes
        return ""

    def draft_source(self, blocks: tuple[Block, ...], *, expanded: bool = False) -> str:  # noqa: ARG002 - always open
        sources = "".join(f"\n>\n> {self.text(source.text)}" for source in draft_sources(blocks))
        return f"\n\n> {self.phrase(phrases.DRAFT_SOURCE)}:{sources}" if sources else ""

    def _prose(self) -> markdown.Prose:
        return markdown.Prose(self._document.mentions(self.src_uri), self.uri, attributes=False)

    def _embedded(self, text: Text, **options: bool) -> str:
        return super()._embedded(replace(text, lang=""), **options)

    def _with_source(self, text: Text, **options: bool) -> str:
        return self._embedded(text, **options) + (f" ({self.text(text.msgid)})" if text.state == "draft" else "")

    def _badge(self, badge: Badge) -> str:
        return f"*{self.phrase(badge.label)}*"

    def _heading(self, title: Phrase | str, level: int) -> str:
        return self.heading(self.title(title), level)

    def write_page(self, page: Page) -> Iterator[str]:
        yield from self._write_header(page)
        if isinstance(page, (ResourcePage, DefinitionPage, SplitPage)):
            for section in page.sections:
                yield from self._write_section(section)
        if isinstance(page, (ResourcePage, SplitPage)) and page.moved:
            yield self._heading(phrases.MORE_TYPES, 2)
            yield from (f"- {self.row_term(each)}" for each in page.moved)
        if isinstance(page, ResourcePage) and page.example:
            yield from self._write_example(page.example)
        if isinstance(page, (ResourcePage, DiscoveryPage)) and page.operations:
            yield from self._write_operations(page)
        for topic in page.topics if isinstance(page, DiscoveryPage) else ():
            yield self._heading(topic.title, 2)
            yield from map(self._write_entry, topic.entries)
        yield from self._write_index(page)

    def _write_header(self, page: Page) -> Iterator[str]:
        version = page.gvk.version if isinstance(page, ResourcePage) else getattr(page, "version", "")
        title = (self._heading(page.title, 1), version and f"*{self.text(version)}*", self.badges(page.badges))
        yield " ".join(filter(None, title))
        for notice in page.notices:
            yield f"**{self.phrase(notice.title)}** {self.inline(notice.blocks)}".rstrip()
            yield self.value(notice.see_also) if notice.see_also else ""
        describe = self.all if isinstance(page, DiscoveryPage) else self.summary_inline
        yield self.phrase(page.intro) if page.intro else describe(page.blocks)
        if isinstance(page, SplitPage):
            yield f"{self.phrase(page.summary)} {self.filled(page.back, kind=self.link(page.kind))}"
        yield "\n".join(f"- {self.phrase(row.label)}: {self.values(row)}" for row in page.properties)
        if isinstance(page, ResourcePage) and page.columns:
            yield f"{self.phrase(phrases.COLUMNS)}:"
            for each in page.columns:
                source = self.codes((each.type, each.json_path))
                yield f"- {self.text(each.name)}: {source} {self.column_text(each)}".rstrip()

    def _write_index(self, page: Page) -> Iterator[str]:
        match page:
            case GroupPage(kinds=rows) | DefinitionsPage(rows=rows):
                for package, members in groupby(rows, key=lambda row: row.package):
                    yield self._heading(package, 2) if package else ""
                    yield from (_list_item(self.row_term(row), [self.summary_inline(row.blocks)]) for row in members)
            case ReferencePage():
                yield from (_list_item(self.group_term(row), [self.kind_links(row)]) for row in page.groups)
                for src_uri in filter(
                    None, (*(tag.src_uri for tag in page.tags), page.definitions, page.changes, page.discovery)
                ):
                    yield f"- {self.link_to(self._document.page(src_uri).title, self.uri(src_uri))}"
                yield self._heading(phrases.LEGEND, 2)
                yield from (_list_item(self.legend_term(row), [self.phrase(row.meaning)]) for row in page.legend)
            case ChangesPage():
                for release in page.releases:
                    yield from self._write_release(release)

    def _write_section(self, section: Section) -> Iterator[str]:
        yield self._heading(section.title, 2)
        if section.paths:
            yield self.paths(section.paths)
        yield self.badges(section.details.badges)
        yield from self._write_details(section.details)
        if section.type:
            yield f"{self.phrase(phrases.TYPE_LABEL)} {self.type(section.type)}"
        for uses in section.uses:
            yield f"{self.phrase(uses.label)} {self.uses(uses)}"
        yield from map(self._write_entry, section.fields)

    def _write_entry(self, entry: Entry) -> str:
        details = self._document.details(entry)
        purpose = self.phrase(entry.body_text) if entry.body_text else ""
        if entry.whole:
            summary = self.summary_inline(details.blocks) or purpose
            return f"- {self.term(entry)}\n\n    {summary} {self.more_link(entry.whole)}"
        return _list_item(self.term(entry), (purpose, *self._write_details(details)))

    def _write_details(self, details: Details) -> Iterator[str]:
        yield self.body(details).rstrip()
        if details.values:
            yield self.phrase(phrases.KNOWN_VALUES if details.values.open else phrases.VALUES_LABEL)
            yield self.all((details.values,))
        yield self.constraints(details.constraints)
        if details.item_label:
            yield f"{self.phrase(details.item_label)} {self.constraints(details.item_constraints)}".rstrip()
            yield self.all(details.item_blocks)
        for rule in details.rules:
            yield self.all(rule.message) or self.phrase(phrases.VALIDATION_RULE)
            yield _fence(rule.code, rule.language)
            if rule.computed:
                yield self.phrase(phrases.COMPUTED_MESSAGE)
                yield _fence(rule.computed, "text")
            yield self.constraints(rule.facts)

    def _write_example(self, example: Example) -> Iterator[str]:
        yield self._heading(example.title, 2)
        yield from map(self.phrase, example.notes)
        yield _fence(example.manifest, "yaml")
        if example.skeleton:
            yield self.phrase(phrases.ALL_FIELDS)
            yield _fence(example.skeleton, "yaml")

    def _write_operations(self, page: ResourcePage | DiscoveryPage) -> Iterator[str]:
        yield self._heading(phrases.OPERATIONS, 2)
        for setup in self.setups(page.operations):
            yield from (self._strong(self.phrase(setup.title)), self.phrase(setup.text), _fence(setup.script, "sh"))
        for operation in page.operations:
            yield f"### {self.link_to(self.title(operation.title), f'#{operation.anchor}')}"
            yield f"{self.code(operation.method)} {self.code(operation.path)} {self.badges(operation.badges)}".rstrip()
            yield self.rbac(operation)
            yield self.all(operation.blocks)
            yield self.constraints(operation.facts)
            for group in operation.groups:
                yield self.phrase(group.label)
                yield self.parameters(group, lambda _, each: _join(map(self._write_entry, each.entries)))
            if operation.responses:
                yield f"{self.phrase(phrases.RESPONSE_LABEL)} {self.answers(operation)}"
                yield from map(self.phrase, operation.notes)
                yield from (_fence(command, "sh") for command in operation.commands)

    def _write_release(self, release: ReleaseSection) -> Iterator[str]:
        yield self._heading(release.name, 2)
        yield self.plain_facts(release.counts or (phrases.NO_CHANGES,))
        if release.base:
            yield self._plain(phrases.COMPARED_WITH.filled(base=release.base))
        for group in release.groups:
            yield f"### {self.kind_name(group.title) if group.title else self.phrase(phrases.OPERATIONS)}"
            yield "\n".join(f"- {self.change(row)}" for row in group.rows)
        if release.texts:
            yield self._heading(phrases.CHANGED_TEXTS, 3)
        for texts in release.texts:
            yield self.kind_name(texts.title) if texts.title else self.phrase(phrases.OPERATIONS)
            yield from (_list_item(self.link(each.link), [self.word_diff(each.parts)]) for each in texts.changes)
