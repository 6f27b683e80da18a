"""What templates call on one page, as `md`: texts, words, types and links as Markdown in one locale.

In: a page's address, the locale's translations. Out: Markdown strings, relative links resolved against the page.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterable, Mapping
from functools import lru_cache
from itertools import groupby
from typing import Any, NamedTuple

from apiglot.i18n.translations import Translations
from apiglot.model.api import Link as WebLink
from apiglot.model.text_blocks import Block, Paragraph, mapped, split_first_sentence, texts
from apiglot.model.text_inline import leaves, plain
from apiglot.pages import markdown, words
from apiglot.pages.outline import (
    ChangeRow,
    Column,
    Entry,
    FieldPaths,
    GroupRow,
    KindRow,
    KindWord,
    Link,
    MovedTypes,
    OperationSection,
    ParameterGroup,
    ResourcePage,
    ResponseRow,
    Rule,
    Section,
    Statement,
    TextPart,
    TypeText,
    VersionLink,
    WholeText,
)
from apiglot.pages.places import folder_uri
from apiglot.pages.words import Phrase

SEPARATOR = " · "
REPEATED = "repeated"
"""The class of an untranslated text that stands above on the page: a translator is asked for it there."""
_HOLDER = 0xE000
_MARKS = {words.SINCE.msgid: "{ .since }", words.DEPRECATED_FIELD.msgid: "{ .warn .deprecated }"}
"""Classes of marks by which the tree of a kind's fields is filtered."""
# A word of letters that is no part of a path, a name or an address; code, links, HTML, attribute lists are passed by.
_MENTION = re.compile(
    r"(?P<skipped>^ *(?P<fence>`{3,})[\s\S]*?^ *(?P=fence)$|(?P<marks>`+)[^`][\s\S]{0,1000}?(?P=marks)(?!`)"
    r"|\[[^\]]{0,1000}\]\([^)]{0,1000}\)|<[^>]{0,1000}>|\{[^}]{0,1000}\})"
    r"|(?<![\w./@:-])[A-Z][A-Za-z0-9]+(?![A-Za-z0-9_/@-]|\.[A-Za-z])",
    re.MULTILINE,
)
_relative = lru_cache(maxsize=65_536)(posixpath.relpath)
_AWAY = re.compile(r"\]\((?!#|https?:)")
_PLURAL = re.compile(r"(?<=s)es$|s$")


class Word(str):
    """A message of ours as a template writes it: Markdown that shows it in a line, a term or a cell."""

    __slots__ = ("plain",)
    plain: str
    """What its translator wrote, which may be anything."""


def word(text: str) -> Word:
    """A translated message for a template."""
    shown = Word(markdown.cell(text))
    shown.plain = text
    return shown


def unmarked(text: str) -> str:
    """The plain text of a word, for what escapes it itself; any other text as it is."""
    return text.plain if isinstance(text, Word) else text


class PageLocale(NamedTuple):
    """What the pages of one locale share."""

    translations: Translations
    folder: str
    """Its folder below docs/."""
    addresses: Mapping[str, str] = {}
    """Addresses in texts, and those that stand for them."""
    kinds: Mapping[str, KindWord] = {}
    """Words of prose that lead to a kind; none in partials, which do not know on which page they stand."""

    def text(self, msgid: str, context: str = "") -> tuple[str, str]:
        """A text in this locale, and its language where that is another one."""
        text, lang = self.translations.text(msgid, context)
        if self.addresses:
            text = readdressed(text, self.addresses)
        return text, "" if lang == self.translations.locale else lang


Written = dict[ParameterGroup, str]
"""The Markdown of parameters that read the same on every page."""


class PageMarkdown:
    """The helper `md` of every template."""

    def __init__(self, src_uri: str, locale: PageLocale, written: Written | None = None) -> None:
        """Take where the page stands, and what pages of the locale have in common."""
        self.src_uri = src_uri
        self._written = {} if written is None else written
        self._locale = locale
        self._translations = locale.translations

    def _localised(self, blocks: Iterable[Block]) -> tuple[Block, ...]:
        return mapped(tuple(blocks), self._locale.text)

    def _first(self, blocks: tuple[Block, ...], otherwise: str = "") -> tuple[str, str]:
        """The first sentence, if blocks begin with one, and its language where that is another one than the page's."""
        first = split_first_sentence(self._localised(blocks[:1]))[0]
        return (first.text, first.lang) if first else (otherwise, "")

    # Descriptions

    def all(self, blocks: tuple[Block, ...]) -> str:
        """Every block of a description."""
        return self._with_kinds(markdown.blocks(self._localised(blocks)))

    def body(self, says: Statement) -> str:
        """A description below the title of its schema, where it has one."""
        return self._titled(says) + self.all(says.blocks)

    def rest(self, says: Statement) -> str:
        """A description without its first sentence, which stands elsewhere on the page."""
        rest = markdown.blocks(split_first_sentence(self._localised(says.blocks))[1])
        return self._titled(says) + self._with_kinds(rest)

    def _with_kinds(self, text: str) -> str:
        """Markdown of a text in which the first mention of each kind leads to its page."""
        seen = set[str]()

        def linked(match: re.Match[str]) -> str:
            shown = match[0]
            kind = self._locale.kinds.get(shown) or self._locale.kinds.get(_PLURAL.sub("", shown))
            if match["skipped"] or kind is None or self.src_uri in kind.own or kind.word in seen:
                return shown
            seen.add(kind.word)
            return f"[{shown}]({self.uri(kind.link.src_uri)})"

        return _MENTION.sub(linked, text) if any(map(text.__contains__, self._locale.kinds)) else text

    def _titled(self, says: Statement) -> str:
        return f"**{self.inline(says.title)}**\n\n" if says.title else ""

    def summary(self, blocks: tuple[Block, ...]) -> str:
        """The first sentence as the paragraph under a page's title; empty where there is none."""
        text, lang = self._first(blocks)
        attributes = markdown.attr(classes=("summary",), lang=lang)
        return f"{self._with_kinds(markdown.inline(text))}\n{attributes}\n" if text else ""

    def summary_inline(self, blocks: tuple[Block, ...]) -> str:
        """The first sentence inside another line."""
        return markdown.fallback(*self._first(blocks))

    def front_matter(self, title: str, blocks: tuple[Block, ...], **more: str) -> str:
        """The front matter of a generated page: its title, its summary, and who wrote it."""
        summary = plain(self._first(blocks)[0])
        values = {"title": unmarked(title), "description": summary, "generated_by": "apiglot", **more}
        return markdown.front_matter({name: value for name, value in values.items() if value})

    def inline(self, blocks: tuple[Block, ...]) -> str:
        """Every text of a title or a warning inside one line."""
        return " ".join(markdown.typed(*self._locale.text(text)) for text in texts(blocks))

    def cell(self, blocks: tuple[Block, ...]) -> str:
        """Every text of a description in a cell of a table."""
        shown = (self._locale.text(text) for text in texts(blocks))
        return " ".join(markdown.cell(text, lang) for text, lang in shown)

    # Folds

    def fold_title(self, entry: Entry) -> str:
        """The first sentence of a parameter as the quoted title of the fold that holds the rest."""
        return markdown.details_title(*self._fold_text(entry))

    def list_title(self, section: Section) -> str:
        """The first sentence of a type, or its name, as the quoted title of the fold that holds the rest."""
        return markdown.details_title(*self._first(section.says.blocks, section.title))

    def field_names(self, section: Section) -> str:
        """The names of a type's fields, each a link to its field."""
        return " ".join(markdown.code_span(field.name, f"#{field.anchor}") for field in section.fields)

    def _fold_text(self, entry: Entry) -> tuple[str, str]:
        """What a fold is called, and its language where that is another one."""
        return self._first(entry.says.blocks, self.title(entry.body_text) if entry.body_text else entry.name)

    def first_sentence(self, entry: Entry) -> str:
        """The same where the fold stands elsewhere on the page: a translator is asked for it there."""
        text, lang = self._fold_text(entry)
        if not lang:
            return markdown.inline(text)
        return f"*{markdown.inline(text)}*{markdown.attr(classes=(REPEATED,), lang=lang)}"

    def more_link(self, whole: WholeText) -> str:
        """The link from a first sentence to the place that has the whole text."""
        phrase = words.MORE_OF.filled(operation=self.title(whole.operation))
        return f"{markdown.link(self.title(phrase), f'#{whole.anchor}')}{markdown.attr(classes=('again',))}"

    def first_line(self, entry: Entry) -> str:
        """The first sentence of a parameter that has no more to say."""
        return markdown.fallback(*self._first(entry.says.blocks)) or (
            self.phrase(entry.body_text) if entry.body_text else ""
        )

    def rule_title(self, rule: Rule, otherwise: str) -> str:
        """The message of a rule as the quoted title of its fold; `otherwise` where it has none."""
        first = self._localised(rule.message[:1])
        if first and isinstance(first[0], Paragraph):
            return markdown.details_title(first[0].text, first[0].lang)
        return markdown.details_title(unmarked(otherwise))

    def rule_rest(self, rule: Rule) -> str:
        """What a message says beyond its first paragraph."""
        begins = bool(rule.message) and isinstance(rule.message[0], Paragraph)
        return markdown.blocks(self._localised(rule.message[1:] if begins else rule.message))

    def quoted(self, phrase: Phrase) -> str:
        """A message of ours as the quoted title of a fold."""
        return markdown.details_title(self.title(phrase))

    # Phrases

    def phrase(self, phrase: Phrase) -> str:
        """A message of ours, its values as code."""
        return self.filled(phrase, **{name: ", ".join(map(self.code, values)) for name, values in phrase.values})

    def filled(self, phrase: Phrase, **values: str) -> str:
        """A message of ours, its placeholders filled with Markdown."""
        holders = {name: chr(_HOLDER + index) for index, name in enumerate(values)}
        # What a translator wrote stands in terms and cells too, where bars and braces would do something.
        text = self.name_cell(self._translations.ui(phrase.msgid, phrase.context, **holders))
        for name, holder in holders.items():
            text = text.replace(holder, values[name])
        return text

    def title(self, phrase: Phrase) -> str:
        """A message of ours in a heading: its values are plain words, nothing is escaped."""
        values: dict[str, Any] = {name: ", ".join(given) for name, given in phrase.values}
        return self._translations.ui(phrase.msgid, phrase.context, **values)

    def facts(self, phrases: Iterable[Phrase], names: Link | None = None) -> str:
        """Facts in one line, the first of them the kind that a value names."""
        shown = list(map(self.phrase, phrases))
        if names:
            phrase = words.NAMES_AN if names.text[0] in "AEIO" else words.NAMES_A
            shown.insert(0, self.filled(phrase, kind=self.link(names)))
        return SEPARATOR.join(shown)

    def marks(self, of: Statement) -> str:
        """The marks beside a name."""
        default = ""
        if of.default:
            default = f"*{self.phrase(of.default)}*{markdown.attr(title=self.title(words.STATED_IN_TEXT))}"
        quiet = (f"*{self.phrase(mark)}*{_MARKS.get(mark.msgid, '')}" for mark in of.marks)
        loud = (f"*{self.phrase(mark)}*{_MARKS.get(mark.msgid, '{ .warn }')}" for mark in of.warnings)
        return " ".join(filter(None, (default, *quiet, *loud)))

    # Names

    text = staticmethod(markdown.inline)
    """A name as plain text."""
    fence = staticmethod(markdown.fence)
    """A block of code in a language."""

    @staticmethod
    def names(names: Iterable[str]) -> str:
        """Names as plain text in one line."""
        return SEPARATOR.join(map(markdown.inline, names))

    @staticmethod
    def code(text: str) -> str:
        """A code span."""
        return markdown.code_span(text)

    @staticmethod
    def codes(texts: Iterable[str]) -> str:
        """Code spans, joined by a comma."""
        return ", ".join(map(markdown.code_span, texts))

    @staticmethod
    def name_cell(text: str) -> str:
        """A name in a cell of a table."""
        return markdown.cell(text)

    @staticmethod
    def attr(anchor: str = "", *classes: str) -> str:
        """An attribute list."""
        return markdown.attr(id=anchor, classes=classes)

    @staticmethod
    def heading(text: str, level: int, anchor: str = "", under: str = "") -> str:
        """A heading with its anchor, and the anchor of the one under which the contents list it."""
        return markdown.heading(unmarked(text), level, anchor, under)

    # Links

    def uri(self, src_uri: str) -> str:
        """Another page, relative to this one."""
        return _relative(src_uri, posixpath.dirname(self.src_uri) or ".")

    def link(self, link: Link) -> str:
        """A name as code, linked where it leads somewhere."""
        if link.url or not link.src_uri:
            return markdown.code_span(link.text, link.url)
        page = "" if link.src_uri == self.src_uri else self.uri(link.src_uri)
        return markdown.code_span(link.text, f"{page}#{link.anchor}" if link.anchor else page)

    def links(self, links: Iterable[Link]) -> str:
        """Several names, joined by a comma."""
        return ", ".join(map(self.link, links))

    @staticmethod
    def web_links(links: Iterable[WebLink]) -> str:
        """Titles of pages elsewhere, linked, joined by a comma."""
        return ", ".join(markdown.link(link.text, link.url) for link in links)

    def type(self, type_text: TypeText | None) -> str:
        """A type as code, linked to its section; nothing where there is none."""
        return "".join(map(self.link, type_text.parts)) if type_text else ""

    def parameters(self, group: ParameterGroup, write: Callable[[PageMarkdown, ParameterGroup], str]) -> str:
        """The parameters of an operation as a macro writes them, once for all pages that have the same."""
        if group in self._written:
            return self._written[group]
        text = write(self, group)
        # A text of its own may mention a kind, and a link to another page is relative.
        if all(entry.partial for entry in group.entries) and not _AWAY.search(text):
            self._written[group] = text
        return text

    def partial(self, name: str) -> str:
        """The address of a partial in an include line."""
        return f"{self._locale.folder}/_partials/{name}.md"

    # Heads of pages

    def page_front_matter(self, page: ResourcePage) -> str:
        """The front matter of a kind; a version that is not the preferred one names the address to index instead."""
        api_version = page.gvk.api_version
        if not page.canonical:
            return self.front_matter(page.title, page.blocks, api_version=api_version)
        title = f"{page.title} {page.gvk.version}"
        return self.front_matter(title, page.blocks, api_version=api_version, canonical=folder_uri(page.canonical))

    def versions(self, page: ResourcePage) -> str:
        """The served versions, this page's one without a link."""
        return ", ".join(self._version(version) for version in page.versions)

    def _version(self, version: VersionLink) -> str:
        marks = tuple(map(self.phrase, version.marks))
        if version.src_uri == self.src_uri:
            return f"**{markdown.inline(version.version)}** ({', '.join((*marks, self.phrase(words.THIS_PAGE)))})"
        link = markdown.link(version.version, self.uri(version.src_uri))
        return f"{link} ({', '.join(marks)})" if marks else link

    def column_text(self, column: Column) -> str:
        """What a column of kubectl's table holds, in a cell."""
        option = f"({self.phrase(words.WIDE_COLUMN.filled(option='-o wide'))})" if column.wide else ""
        return " ".join(filter(None, (self.cell(column.blocks), option)))

    def paths(self, paths: FieldPaths) -> str:
        """Where in a kind a type stands."""
        phrase = words.IN_KIND_MORE if paths.more else words.IN_KIND
        kind, links = markdown.inline(paths.kind), self.links(paths.paths)
        return self.filled(phrase, kind=kind, paths=links, count=str(paths.more))

    # Rows

    def term(self, entry: Entry, *classes: str) -> str:
        """Name, type and marks of a field or parameter, with its anchor."""
        parts = (
            markdown.code_span(entry.name, f"#{entry.anchor}"),
            self.type(entry.type),
            f"**{self.phrase(entry.required)}**" if entry.required else "",
            self.marks(entry.says),
            markdown.attr(id=entry.anchor, classes=classes),
        )
        return " ".join(filter(None, parts))

    def change(self, row: ChangeRow) -> str:
        """One difference of a release, linked to what changed."""
        sentence = self.phrase(row.sentence)
        if row.link:
            plain, linked = markdown.code_span(row.link.text), self.link(row.link)
            sentence = sentence.replace(plain, linked, 1) if plain and plain in sentence else f"{linked}: {sentence}"
        level = f"*{self.phrase(row.level)}*{{ .warn }} " if row.level else ""
        users = f" · {self._plain(row.users)}" if row.users else ""
        return f"{level}{sentence}{users}"

    def plain_facts(self, phrases: Iterable[Phrase]) -> str:
        """Facts in one line, their values as plain text: numbers are no code."""
        return SEPARATOR.join(map(self._plain, phrases))

    def _plain(self, phrase: Phrase) -> str:
        return self.filled(phrase, **{name: markdown.inline(", ".join(values)) for name, values in phrase.values})

    def change_links(self, changes: Iterable[tuple[Phrase, Link]]) -> str:
        """How much the newest releases changed, each linked to where it is told."""
        return SEPARATOR.join(f"[{self._plain(phrase)}]({self.uri(to.src_uri)}#{to.anchor})" for phrase, to in changes)

    def kind_name(self, title: Link) -> str:
        """A kind with its group and version, or a type with its package, as a heading says it."""
        version, _, name = title.text.rpartition(" ")
        shown = markdown.inline(name)
        if title.src_uri:
            shown = markdown.link(name, f"{self.uri(title.src_uri)}#{title.anchor}")
        return f"{shown} *{markdown.inline(version)}*" if version else shown

    def word_diff(self, parts: Iterable[TextPart]) -> str:
        """An English text with the words that went and those that came, as HTML marks them."""
        tags = {"removed": "del", "added": "ins"}
        shown = ((markdown.inline(part.text), tags.get(part.state)) for part in parts)
        text = " ".join(f"<{tag}>{text}</{tag}>" if tag else text for text, tag in shown)
        return text if self._translations.locale == "en" else f'<span lang="en">{text}</span>'

    def moved(self, moved: MovedTypes) -> str:
        """Links to types that have moved to another page, each under the anchor that the type had on this one."""
        return " ".join(f"{self.link(link)}{markdown.attr(id=link.anchor)}" for link in moved.types)

    def row_term(self, row: KindRow) -> str:
        """A kind and its versions on an index page."""
        others = (self._row_version(version, row) for version in row.versions)
        return " ".join((self.link(Link(text=row.title, src_uri=row.src_uri)), *others, markdown.attr(id=row.anchor)))

    def _row_version(self, version: VersionLink, row: KindRow) -> str:
        uri = "" if version.src_uri == row.src_uri else self.uri(version.src_uri)
        mark = f" *{self.phrase(words.DEPRECATED_VERSION)}*{{ .warn }}"
        return markdown.code_span(version.version, uri) + (mark if words.DEPRECATED_VERSION in version.marks else "")

    def group_term(self, row: GroupRow) -> str:
        """A group on the index of the reference."""
        name = markdown.link(row.title, self.uri(row.src_uri))
        return " ".join(filter(None, (name, self.code(row.group) if row.group else "", markdown.attr(id=row.anchor))))

    def request(self, operation: OperationSection) -> str:
        """Method, path and the verb that RBAC checks."""
        verb = words.RBAC.filled(verb=operation.rbac_verb)
        mark = f" *{markdown.inline(self.title(verb))}*" if operation.rbac_verb else ""
        return f"{markdown.code_span(operation.method)} {markdown.code_span(operation.path)}{mark}"

    def operation_link(self, operation: OperationSection) -> str:
        """The title of an operation, linked to its section; to its row where the project has no more."""
        link = markdown.link(self.title(operation.title), f"#{operation.anchor}")
        return link if operation.responses else f"{link}{{#{operation.anchor}}}"

    def deprecated_operations(self, operations: Iterable[OperationSection]) -> str:
        """The quoted title of the fold that holds operations to avoid."""
        titles = ", ".join(self.title(operation.title) for operation in operations)
        return self.quoted(words.DEPRECATED_OPERATIONS.filled(operations=titles))

    def answers(self, operation: OperationSection) -> str:
        """What a server answers, codes together that give the same: `200, 201: Deployment · 401`."""
        same = groupby(operation.responses, key=lambda row: (row.type, row.blocks))
        return SEPARATOR.join(self._answer(tuple(rows)) for _, rows in same)

    def _answer(self, rows: tuple[ResponseRow, ...]) -> str:
        """Status codes, each with its anchor, and what comes with them."""
        codes = ", ".join(f"{markdown.link(row.code, f'#{row.anchor}')}{markdown.attr(id=row.anchor)}" for row in rows)
        says = " ".join(filter(None, (self.type(rows[0].type), self.inline(rows[0].blocks))))
        return f"{codes}: {says}" if says else codes


def readdressed(text: str, addresses: Mapping[str, str]) -> str:
    """A text whose links lead, and bare addresses read, as the settings of the project map them."""
    if not any(target in text for target in addresses):
        return text
    parts: list[str] = []
    done = at = 0
    for span in leaves(text):
        at = max(text.find(span.text, at), at)
        if span.kind != "link":
            at += len(span.text)
            continue
        at = max(text.find(span.href, at), at)
        if span.href in addresses:
            parts += (text[done:at], addresses[span.href])
            done = at + len(span.href)
        at += len(span.href)
    return "".join((*parts, text[done:]))
