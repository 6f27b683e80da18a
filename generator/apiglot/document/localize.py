"""Translate an outline into the Document of one locale.

A Document has the same node types as its outline. Pages are translated on first use, so the preview can render one
page without the others.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property, lru_cache
from hashlib import blake2b
from pathlib import PurePosixPath
from typing import Any, TypeVar

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.commonmark import translate_commonmark
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.mentions import Mentions
from apiglot.document.nodes import (
    BodyFields,
    Comments,
    Details,
    DiscoveryPage,
    Entry,
    Example,
    GroupPage,
    GroupRow,
    Link,
    OperationPage,
    OperationSection,
    Outline,
    Page,
    Partial,
    ReferencePage,
    Section,
    Text,
    Topic,
    TypeText,
    Value,
)
from apiglot.document.rest.links import resolve_link
from apiglot.document.rest.overflow import link_topics
from apiglot.document.rest.summaries import find_opening_sentence, format_title, is_only_title
from apiglot.document.traversal import BLOCK_TYPES, attributes_with_text
from apiglot.document.type_words import join_words
from apiglot.document.wholes import list_anchors
from apiglot.i18n.extraction.group_titles import translate_group_title
from apiglot.i18n.languages.collation import collation_key, has_alphabet
from apiglot.kubernetes.examples.manifest_yaml import replace_comments
from apiglot.text.blocks import Block, Paragraph, iter_texts, iter_translatable, map_texts
from apiglot.text.contexts import add_contexts
from apiglot.text.description import parse_description
from apiglot.text.inline import page_target, plain_text

_T = TypeVar("_T")


class Document:
    """The whole reference in one language.

    Attributes:
        outline: The untranslated pages, and the redirects.
        locale: Translates the UI strings that nodes contain as a `Phrase`.
    """

    def __init__(self, outline: Outline, locale: LocaleTranslations) -> None:
        self.outline = outline
        self.locale = locale
        self._sources = {page.src_uri: page for page in outline.pages}
        self._kinds = {kind.word: kind for kind in outline.kinds}
        self._link_targets = dict(outline.link_targets)
        self._pages: dict[str, Page] = {}
        self._page_texts: dict[str, tuple[Text, ...]] = {}
        self._blocks: dict[tuple[Block, ...], tuple[Block, ...]] = {}
        self._is_source = not (locale.translations.has_messages or locale.url_map or outline.commonmark)

    @property
    def pages(self) -> tuple[Page, ...]:
        """Every page, sorted by `src_uri`."""
        return tuple(map(self.page, self._sources))

    def has_page(self, src_uri: str) -> bool:
        """Return whether the reference has a page."""
        return src_uri in self._sources

    def page(self, src_uri: str) -> Page:
        """Return one page.

        Raises:
            KeyError: The reference has no such page.
        """
        if (page := self._pages.get(src_uri)) is None:
            page = self.localize_node(self._sources[src_uri])
            if page.label:
                page = replace(page, title=self.locale.phrase(page.label))
            self._pages[src_uri] = page
        return page

    @cached_property
    def partials(self) -> tuple[Partial, ...]:
        """The parameters that operations share."""
        return self.localize_node(self.outline.partials)

    @cached_property
    def _shared_details(self) -> dict[str, Details]:
        return {partial.name: partial.entry.details for partial in self.partials}

    def details(self, entry: Entry) -> Details:
        """Return the details of a field or parameter, even if they are stored in a partial."""
        return self._shared_details[entry.partial] if entry.partial and not entry.is_open else entry.details

    def resolve_link(self, target: str) -> str:
        """Return the place in the reference that a relative link of a description leads to, or ""."""
        place = resolve_link(target, self._link_targets)
        return self._lost_headings.get(place, place)

    @cached_property
    def _lost_headings(self) -> dict[str, str]:
        """The top of the page, for each heading that a whole translation does not have."""
        lost = {}
        for page in self.outline.pages if self.locale.wholes.by_opening else ():
            kept = (list_anchors(run) for run, _ in self.locale.wholes.split(page.blocks))
            for anchor in set(list_anchors(page.blocks)).difference(*kept):
                lost[page_target(page.src_uri, anchor)] = page_target(page.src_uri, "")
        return lost

    def mentions(self, src_uri: str) -> Mentions | None:
        """Return a finder of kind names for one description on a page.

        A partial gets None: it is included from several folders, so it cannot have relative links.
        """
        if not self._kinds or src_uri not in self._sources:
            return None
        return Mentions(self._kinds, src_uri, self.locale.translations.kind_names)

    def iter_texts(self, node: object, *, shared: bool = True) -> Iterator[Text]:
        """Yield the texts of a node or a tuple of nodes; `shared=False` skips those of shared parameters."""
        if not (shared and isinstance(node, Page) and self._pages.get(node.src_uri) is node):
            return self._walk_texts(node, shared=shared)
        # Several indexes read all texts of each page.
        if node.src_uri not in self._page_texts:
            self._page_texts[node.src_uri] = tuple(self._walk_texts(node, shared=True))
        return iter(self._page_texts[node.src_uri])

    def _walk_texts(self, node: object, *, shared: bool) -> Iterator[Text]:
        pending: list[Any] = [node]
        while pending:
            each = pending.pop()
            if isinstance(each, Paragraph):
                yield each
            elif isinstance(each, tuple):
                pending += reversed(each)
            elif isinstance(each, Entry):
                pending.append(self.details(each) if shared else each.details)
            elif isinstance(each, BLOCK_TYPES):
                yield from (text for _, text in iter_translatable((each,)))
            else:
                pending += [child for name in attributes_with_text(each)[::-1] if (child := getattr(each, name))]

    def shows_built_in(self, node: object) -> bool:
        """Return whether a node has a built-in translation, which readers must be told is model-written."""
        return any(text.origin == "built-in" for text in self.iter_texts(node))

    def localize_node(self, node: _T) -> _T:
        """Translate any part of the outline, such as a single section, or a tuple of such parts."""
        localized: _T = node if self._is_source or not node else self._localize(node)
        return localized

    def _localize(self, node: Any) -> Any:
        if isinstance(node, tuple):
            if isinstance(node[0], BLOCK_TYPES):
                return self._translate_blocks(node)
            return tuple(map(self._localize, node))
        if isinstance(node, Entry) and node.partial and not node.is_open:
            return node
        if isinstance(node, BLOCK_TYPES):
            return next(iter(self._translate_blocks((node,))), node)
        if isinstance(node, Example):
            return translate_comments(node, self.locale)
        return self._localize_attributes(node)

    def _translate_link(self, node: Any) -> dict[str, Any]:
        """Return the attributes of a link in a page's header, translated if an author wrote its title."""
        if not (isinstance(node, Value) and node.blocks and node.link):
            return {}
        title = self.locale.translate_title(node.link.text)
        return {"text": title, "link": replace(node.link, text=title)}

    def _localize_attributes(self, node: Any) -> Any:
        changes = {name: self._localize(child) for name in attributes_with_text(node) if (child := getattr(node, name))}
        changes |= self._translate_choices(node) | self._translate_link(node)
        if isinstance(node, (GroupPage, GroupRow)):
            changes["title"] = self._translate_group_title(node)
        elif isinstance(node, (DiscoveryPage, ReferencePage)):
            changes |= self._translate_tags(node)
            if "groups" in changes:
                changes["groups"] = self._sort_groups(changes["groups"])
            if isinstance(node, OperationPage):
                title = self.locale.phrase(changes["subject"].operation.title)
                changes["title"] = f"{title} ({node.part})" if node.part > 1 else title
                changes["moved"] = link_topics(map(self.page, dict.fromkeys(each.page.src_uri for each in node.moved)))
        elif isinstance(node, OperationSection) and changes.get("summary"):
            changes |= self._title_operation(node, changes["summary"])
        elif isinstance(node, Entry) and node.title:
            changes["name"] = self._name_alternative(node.title)
        elif isinstance(node, Topic) and node.alternative:
            changes["title"] = node.title.filled(name=self._name_alternative(node.alternative))
        elif isinstance(node, BodyFields) and node.summary and node.summary.title:
            name = changes["summary"].name
            changes |= {"name": name, "title": phrases.BODY_ALTERNATIVE.filled(name=name)}
        elif isinstance(node, Section) and node.qualifiers:
            changes |= self._translate_qualifiers(node)
        return replace(node, **changes) if changes else node

    def _translate_choices(self, node: Any) -> dict[str, Any]:
        """Return the attributes of a node that offer choices by their authors' titles, translated."""
        if isinstance(node, Section) and node.subtypes:
            return {"subtypes": tuple(map(self._translate_options, node.subtypes))}
        if isinstance(node, (Entry, Section)) and node.type and node.type.options:
            return {"type": self._translate_options(node.type)}
        if isinstance(node, (OperationSection, Topic)) and (connection := node.connection):
            servers = (replace(each, title=self._name_alternative(each.source_title)) for each in connection.servers)
            return {"connection": replace(connection, servers=tuple(servers))}
        return {}

    def _translate_options(self, type_text: TypeText) -> TypeText:
        title = self._name_alternative(type_text.source_title) if type_text.source_title else ""
        return replace(type_text, title=title, options=tuple(map(self._translate_options, type_text.options)))

    def _name_alternative(self, title: str) -> str:
        return " ".join(plain_text(self.locale.translate_title(title)).split())

    def _translate_qualifiers(self, section: Section) -> dict[str, Any]:
        """Return the attributes of a section that name inline alternatives, with their titles translated."""

        def translate(name: str) -> str:
            for english in section.qualifiers:
                name = name.replace(f"({english})", f"({self.locale.translate_title(english)})")
            return name

        uses = []
        for line in section.uses:
            links = tuple(replace(link, text=translate(link.text)) for link in line.links)
            values = {name: tuple(map(translate, given)) for name, given in line.fold.values} if line.fold else {}
            uses.append(replace(line, links=links, fold=line.fold and line.fold.filled(**values)))
        return {"title": translate(section.title), "uses": tuple(uses)}

    def _title_operation(self, node: OperationSection, blocks: tuple[Block, ...]) -> dict[str, Any]:
        if node.title_source:
            return self._title_from_opening(node)
        # A title has no room for the further blocks of a whole translation.
        fits = len(blocks) == 1 and isinstance(blocks[0], Paragraph)
        summary: Any = (blocks if fits else map_texts(node.summary, self.locale.translate))[0]
        return self._show_as_title(node, summary, plain_text(summary.text))

    def _title_from_opening(self, node: OperationSection) -> dict[str, Any]:
        """Return the attributes of an operation whose title is the first sentence of a translated text."""
        blocks = self._translate_blocks(parse_description(node.title_source).blocks)
        sentence = find_opening_sentence(blocks)
        changes: dict[str, Any] = {"summary": ()}
        if sentence:
            changes = self._show_as_title(node, sentence, format_title(sentence))
        if not node.blocks and not is_only_title(blocks):
            # The English fits into the title, but its translation does not.
            changes["blocks"] = blocks
        return changes

    def _show_as_title(self, node: OperationSection, summary: Text, text: str) -> dict[str, Any]:
        title = self.locale.label_title(text, is_draft=summary.state == "draft")
        lang = self.locale.find_title_lang(add_contexts(summary.msgid, (summary.context,))) if summary.lang else ""
        return {"summary": (summary,), "title": node.title.filled(text=title), "title_lang": lang}

    def _translate_blocks(self, blocks: tuple[Block, ...]) -> tuple[Block, ...]:
        if (result := self._blocks.get(blocks)) is None:
            result = translate_commonmark(blocks, self.locale, self.outline, self.resolve_link)
            if any("://" in text for text in iter_texts(result)):
                result = map_texts(result, self.locale.title_links)
            self._blocks[blocks] = result
        return result

    @cached_property
    def groups(self) -> tuple[GroupRow, ...]:
        """The groups of the reference, in the order of this language."""
        rows = next((page.groups for page in self.outline.pages if isinstance(page, ReferencePage)), ())
        return self._sort_groups(self.localize_node(rows))

    @cached_property
    def release(self) -> str:
        """The API and its release, such as `Kubernetes 1.36`; empty if the release is unknown."""
        return next((page.release for page in self.outline.pages if isinstance(page, ReferencePage)), "")

    def _sort_groups(self, rows: tuple[GroupRow, ...]) -> tuple[GroupRow, ...]:
        """Sort translated titles alphabetically, within the order that the project sets."""
        locale = self.locale.translations.locale
        is_translated = any(row.title != self._sources[row.src_uri].title for row in rows)
        if not is_translated or not has_alphabet(locale):
            return rows
        return tuple(sorted(rows, key=lambda row: (row.order, collation_key(row.title, locale))))

    def _translate_group_title(self, node: GroupPage | GroupRow) -> str:
        folder = PurePosixPath(node.src_uri).parent.name
        states = set()

        def translate(text: str) -> str:
            found = self.locale.translations.lookup(text)
            states.add(found.state)
            return found.text

        title = translate_group_title(node.title, node.group, folder, translate)
        return self.locale.label_title(title, is_draft="draft" in states and title != node.title)

    def _translate_tags(self, page: DiscoveryPage | ReferencePage) -> dict[str, Any]:
        """Return the attributes of a page that have the titles of tags or of their groups, translated."""
        tags = {str(title): title for title in self.outline.tag_titles}
        tag_groups = {str(title): title for title in self.outline.tag_group_titles}

        def translate(title: str, with_contexts: Mapping[str, str] = tags) -> str:
            return self.locale.translate_title(with_contexts.get(title, title))

        def translate_links(links: tuple[Link, ...]) -> tuple[Link, ...]:
            pages = ((link, self._sources[link.src_uri]) for link in links)
            return tuple(replace(link, text=translate(link.text)) if _has_tag_title(of) else link for link, of in pages)

        if isinstance(page, OperationPage):
            return {"tag": translate_links((page.tag,))[0]}
        if isinstance(page, DiscoveryPage):
            if not page.has_tag_title:
                return {}
            lang = self.locale.find_title_lang(tags.get(page.title, page.title))
            return {
                "title": translate(page.title),
                "title_lang": lang,
                "tag_group": translate(page.tag_group, tag_groups),
            }
        groups = (
            replace(each, title=translate(each.title, tag_groups), tags=translate_links(each.tags))
            for each in page.tag_groups
        )
        return {"tags": translate_links(page.tags), "tag_groups": tuple(groups)}


def _has_tag_title(page: Page) -> bool:
    return isinstance(page, DiscoveryPage) and page.has_tag_title


def translate_comments(example: Example, locale: LocaleTranslations) -> Example:
    """Return an example with the comments that Apiglot wrote in the language of a locale."""

    def translate(text: str, comments: Comments) -> str:
        spelled = {english: join_words(words, locale.phrase) for english, words in comments}
        return replace_comments(
            text, {english: "".join(part.text for part in parts) for english, parts in spelled.items()}
        )

    return replace(
        example,
        manifest=translate(example.manifest, example.manifest_comments),
        skeleton=translate(example.skeleton, example.skeleton_comments),
    )


def localize(outline: Outline, locale: LocaleTranslations) -> Document:
    """Return the Document of an outline in one locale."""
    return Document(outline, locale)


@lru_cache(maxsize=16_384)
def message_id(msgid: str, context: str = "") -> str:
    """Return the short id by which a page's markup refers to a message."""
    return blake2b(f"{context}\0{msgid}".encode(errors="surrogatepass"), digest_size=4).hexdigest()
