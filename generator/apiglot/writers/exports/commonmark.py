"""The `md` object of export templates, which writes Markdown that every engine reads alike.

Inline formatting is HTML. Every character that is syntax in CommonMark, GFM, MDX or Hugo becomes an entity.

>>> escape_text("{id} | *")
'&#123;id&#125; &#124; &#42;'

The methods override those of `PageMarkdown`, which writes for MkDocs. Facts are what a field has beside its
description, such as its constraints.
"""

import html
import posixpath
import re
from collections.abc import Iterable, Iterator, Mapping
from itertools import groupby
from typing import Any

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.localize import Document
from apiglot.document.nodes import (
    Badge,
    ChangeRow,
    ChangesPage,
    Details,
    Entry,
    GroupRow,
    KindRow,
    Link,
    OperationPage,
    Page,
    Rule,
    Section,
    Text,
    TextChange,
    TypeText,
)
from apiglot.document.texts import draft_sources, first_sentence, title_draft_sources
from apiglot.document.type_words import abbreviate
from apiglot.record import Record
from apiglot.text.blocks import (
    Block,
    CodeBlock,
    Divider,
    EnumTable,
    EnumValue,
    Fold,
    Item,
    ListBlock,
    Paragraph,
    Quote,
    Table,
)
from apiglot.text.inline import Span, iter_leaf_spans, parse_spans, plain_text
from apiglot.text.lines import normalize_text
from apiglot.text.translated.punctuation import join_parts
from apiglot.writers.exports.context import ExportContext, shorten_section_titles
from apiglot.writers.exports.wrapping import WRAPPING, has_long_word, wrap_long_words
from apiglot.writers.markdown import has_safe_scheme, safe_uri, write_image
from apiglot.writers.pages.template_context import PageMarkdown
from apiglot.writers.plain_text import EMPTY_STRING

_PAGE_ATTRIBUTES = {name for page_type in (OperationPage, *Page.__subclasses__()) for name in dir(page_type)}
# Syntax of Markdown dialects, shortcodes, mathematics and emoji, and URLs that GFM would link automatically.
_ACTIVE = re.compile(
    r"[\\`*{}\[\]#|~$]"
    r"|(?<![A-Za-z0-9])_|_(?![A-Za-z0-9])"  # `_a_`. No dialect reads the underscore of `max_size` as syntax.
    r"|^[-+=](?=\s|$)"  # `- item`
    r"|(?<=^\d)[.)]"  # `1. item`
    r"|(?<=:)//|(?<=www)\.|(?<=\w)@(?=\w)"  # `https://a.org`, `www.a.org`, `me@a.org`
    r"|:(?=[\w+-]+:)"  # `:smile:`
    r"|\^(?=\S*\^)"  # `^[^/]+`, a superscript for pymdownx.caret
    r"|\((?=(?:c|r|tm)\))|(?<=\b[1-7])/(?=[2-8]\b)"  # `size(c)` and `1/2`, symbols for pymdownx.smartsymbols
)
# What Hugo, Jinja macros and snippets obey even in a code fence: `{{`, `{%`, `--8<--`.
_TEMPLATE_SYNTAX = re.compile(r"\{[{%#]|8<")
# White space other than no-break spaces.
_BREAKING_SPACE = re.compile(r"[^\S\xa0\u2007\u202f]+")
_MARKDOWN_LINK = re.compile(r"\[([^\[\]]*)\]\([^()]*\)")
"""Brackets in text are entities, so this matches only links."""
_TAGS = {"strong": "strong", "emphasis": "em"}
_BREAK = "<br/>"
_BLOCK_BEGINS = ("<ul", "<ol", "<pre", "<table", "<blockquote", "<details", "<hr")
_BLOCK_ENDS = ("</ul>", "</ol>", "</pre>", "</table>", "</blockquote>", "</details>", "<hr />")


def escape_text(text: str) -> str:
    """Escape a text, and put it on one line."""
    return _entities(_BREAKING_SPACE.sub(" ", normalize_text(text)).strip(" "))


def _entities(text: str) -> str:
    return _ACTIVE.sub(_entity, html.escape(text, quote=False))


def _entity(match: re.Match[str]) -> str:
    return "".join(f"&#{ord(letter)};" for letter in match[0])


class ExportLocation(Record, frozen=True, kw_only=True):
    """The location of a page in an export."""

    file: str
    """POSIX, relative to the folder of a locale."""
    prefix: str = ""
    """The prefix of its anchors if the file has several pages, such as `csi-driver-v1--`."""

    @property
    def is_shared_file(self) -> bool:
        """Whether the layout puts several pages into one file."""
        return bool(self.prefix)

    def find_anchor(self, anchor: str) -> str:
        """Return the id that an anchor of the page has in its file. Without an anchor, return that of the page."""
        return f"{self.prefix}{anchor}" if anchor else _page_anchor(self)


class CommonMarkPage(PageMarkdown):
    """Formats the nodes of one exported page."""

    is_brief = True
    """Whether to shorten repeated parameter descriptions and long URLs."""

    def __init__(
        self,
        page: Page,
        locations: Mapping[str, ExportLocation],
        document: Document,
        context: ExportContext | None = None,
    ) -> None:
        """Take a page. Without the `context` of a whole export, links into other files keep their exact anchors."""
        super().__init__(page.src_uri, document)
        self._keeps_exact_anchors = context is None
        self._page = page
        self._locations = locations
        self._location = locations[page.src_uri]
        self._context = context or ExportContext(document.outline)
        self._open_levels = [1, 2] if self._location.is_shared_file else [1]
        """The levels that templates gave to the headings above the current place."""
        self._section_titles = shorten_section_titles(page, is_compact=document.outline.is_compact)
        sections: tuple[Section, ...] = getattr(page, "sections", ())
        self._name_prefixes = {section.anchor: self.html(section.name_prefix) for section in sections}
        self._former_anchors = page.former_anchors if isinstance(page, ChangesPage) else {}

    def front_matter(self, title: str, blocks: tuple[Block, ...], **more: str) -> str:
        """Format the front matter. Docusaurus counts `<a id>` as an anchor only in a page that it reads as Markdown."""
        start = super().front_matter(title, blocks, **more).removesuffix("---\n")
        # MyST gives headings the slugs that links need only if the page asks for them; see heading_links.py.
        slugs = "myst:\n  heading_anchors: 6\n" if self._context.links.has_targets(self._location.file) else ""
        return f"{start}mdx:\n  format: md\n{slugs}---\n"

    @staticmethod
    def original_id(text: Text) -> str:  # noqa: ARG004 - overrides a method
        """Return no id, because an export has no script that shows originals."""
        return ""

    # Texts

    def html(self, text: str) -> str:
        """Format one text with its code, links and emphasis."""
        return "".join(map(self._span, parse_spans(text))).strip()

    def _span(self, span: Span) -> str:  # noqa: PLR0911 - one for each kind of span
        if span.kind == "code":
            return self.code(span.text)
        if span.is_image:
            return write_image(span)
        if span.is_break:
            return _BREAK
        if span.page:
            src_uri, anchor = span.page
            return self.link(Link(text=plain_text(span.text), src_uri=src_uri, anchor=anchor))
        if span.kind == "link":
            return self._link_to_url(span)
        if tag := _TAGS.get(span.kind):
            return f"<{tag}>{self.html(span.text)}</{tag}>"
        if not span.text.strip():
            return " "
        # `escape_text` strips the spaces that separate this span from its neighbours.
        before = " " if span.text[0].isspace() else ""
        after = " " if span.text[-1].isspace() else ""
        return f"{before}{escape_text(span.text)}{after}"

    def _link_to_url(self, span: Span) -> str:
        if span.is_bare_url and not self.is_brief:
            return _external_link(escape_text(span.href), span.href)
        is_plain = span.is_bare_url or span.text == span.href
        label = escape_text(span.text) if is_plain else self._label(span.text)
        return _external_link(label, span.href, span.lang)

    def _label(self, text: str) -> str:
        """Format the label of a link, which can have code but no other link."""
        parts = []
        for span in iter_leaf_spans(text):
            is_nested_link = span.kind == "link" and not span.is_image
            parts.append(self._span(Span(kind="text", text=span.text) if is_nested_link else span))
        return "".join(parts).strip()

    def code(self, text: str) -> str:
        """Format inline code. Long code has its own style, because themes override the one that it would inherit."""
        style = WRAPPING if has_long_word(text) and not self._context.is_website else ""
        return f"<code{style}>{escape_text(text)}</code>" if text.strip() else ""

    def wrap(self, markup: str) -> str:
        """Let the long words of a table cell wrap. The pages of kubernetes.io stay close to the English ones."""
        return markup if self._context.is_website else wrap_long_words(markup)

    @staticmethod
    def name_cell(text: str) -> str:
        """Format a name for a table cell."""
        return escape_text(text)

    @staticmethod
    def pre(code: str) -> str:
        """Format a code block as a single line of HTML, because a blank line would end the HTML block."""
        lines = "&#10;".join(map(_entities, code.rstrip().split("\n")))
        return f'<pre><code style="white-space:pre-wrap;overflow-wrap:anywhere">{lines}</code></pre>'

    def cell(self, blocks: Iterable[Block]) -> str:
        """Format a description on one line, for a table cell."""
        blocks = tuple(blocks)
        return self._join_blocks(blocks) + self.draft_source(blocks)

    def _join_blocks(self, blocks: Iterable[Block], line: str = "") -> str:
        """Format blocks as the continuation of a line."""
        for part in filter(None, map(self._block, blocks)):
            starts_new_line = not line or line.endswith(_BLOCK_ENDS) or part.startswith(_BLOCK_BEGINS)
            line += part if starts_new_line else f"{_BREAK}{_BREAK}{part}"
        return line

    def paragraphs(self, blocks: Iterable[Block]) -> str:
        """Format a description as separate blocks."""
        blocks = tuple(blocks)
        parts = [self._separate_block(block) for block in blocks]
        parts.append(self.draft_source(blocks))
        return "\n\n".join(filter(None, parts))

    def _separate_block(self, block: Block) -> str:
        if not isinstance(block, Paragraph):
            return _unlink(self._block(block))
        if block.level:
            return self.titled(block.level, self.html(block.text), block.anchor)
        markup = self.html(block.text)
        return f"> {markup}" if block.quoted else markup

    def draft_source(self, blocks: tuple[Block, ...], *, expanded: bool = False) -> str:
        """Format the label and the collapsible original that follow draft translations, if there are any."""
        originals = draft_sources(blocks, self._locale.translations.source)
        if not originals:
            return ""
        runs = []
        for language, texts in groupby(originals, key=lambda original: original.lang):
            lines = _BREAK.join(self.html(original.text) for original in texts)
            runs.append(f'<span lang="{language}">{lines}</span>')
        body = f"<summary>{self.phrase(title_draft_sources(originals))}</summary>{_BREAK.join(runs)}"
        return _wrap_facts(f'<details class="draft"{" open" if expanded else ""}>{body}</details>')

    @staticmethod
    def text(text: str) -> str:
        """Format a name as plain text."""
        return escape_text(text)

    def _escape_phrase(self, text: str) -> str:
        return self.html(text)

    def aside(self, markup: str) -> str:
        """Format a paragraph that is not part of a description."""
        return markup

    def bullets(self, items: Iterable[str]) -> str:
        """Format lines of markup as a list."""
        return "\n".join(f"- {item.strip()}" for item in items)

    def _badge(self, badge: Badge) -> str:
        return f"<em>{self.phrase(badge.label)}</em>"

    def badges(self, badges: Iterable[Badge]) -> str:
        """Format badges on one line."""
        return self.punctuation.join(map(self._badge, badges))

    @staticmethod
    def _strong(markup: str) -> str:
        return f"<strong>{markup}</strong>"

    def _text_link(self, text: str, link: Link) -> str:
        return self.link(replace(link, text=text))

    def _block(self, block: Block) -> str:  # noqa: PLR0911 - one for each kind of block
        match block:
            case Paragraph(text=text):
                return self.html(text)
            case CodeBlock(text=text):
                return self.pre(text.expandtabs(4))
            case ListBlock(items=items, ordered=ordered, start=start):
                tag = "ol" if ordered else "ul"
                begins = f' start="{start}"' if ordered and start != 1 else ""
                return f"<{tag}{begins}>{''.join(map(self._item, items))}</{tag}>"
            case Quote(blocks=blocks):
                return f"<blockquote>{self._join_blocks(blocks)}</blockquote>"
            case Fold(summary=summary, blocks=blocks):
                return f"<details><summary>{self.html(summary.text)}</summary>{self._join_blocks(blocks)}</details>"
            case Divider():
                return "<hr />"
            case EnumTable(values=values):
                return f"<ul>{''.join(map(self._value, values))}</ul>"
            case Table(rows=rows):
                header = self._row(rows[0], "th") if any(cell.text for cell in rows[0]) else ""
                body = "".join(self._row(row, "td") for row in rows[1:])
                return f"<table>{header}{body}</table>"

    def _row(self, cells: Iterable[Paragraph], tag: str) -> str:
        content = "".join(f"<{tag}>{self.html(cell.text)}</{tag}>" for cell in cells)
        return f"<tr>{content}</tr>"

    def _item(self, item: Item) -> str:
        return f"<li>{self._join_blocks(item.blocks, self.html(item.text))}</li>"

    def _value(self, value: EnumValue) -> str:
        line = self.code(value.label or EMPTY_STRING)
        if value.text:
            line += self.punctuation.colon + self.html(value.text)
        return f"<li>{self._join_blocks(value.blocks, line)}</li>"

    def sentence(self, blocks: tuple[Block, ...]) -> str:
        """Format the first sentence of a description."""
        first = first_sentence(blocks)
        return self._marks.label_draft(first, self.html(first.text))

    # Words and facts

    def facts_of(self, details: Details) -> str:
        """Format everything but the description: valid values, title, badges, constraints and rules."""
        values = ""
        if details.values:
            label = phrases.KNOWN_VALUES if details.values.open else phrases.VALUES_LABEL
            values = f"{_wrap_facts(self.phrase(label))}{self.cell((details.values,))}"
        lines = [line for line in self._list_facts(details) if line]
        return values + _wrap_facts(_BREAK.join(lines))

    def type_facts(self, details: Details) -> str:
        """Format the same as `facts_of`, for use outside a table cell."""
        # A Markdown link is not parsed inside an HTML block, so linked constraints get their own paragraph.
        linked = [constraint for constraint in details.constraints if constraint.link]
        unlinked = tuple(constraint for constraint in details.constraints if not constraint.link)
        paragraphs = []
        if line := self.constraints(linked):
            paragraphs.append(f'<span class="facts">{line}</span>')
        if block := _unlink(self.facts_of(replace(details, constraints=unlinked))):
            paragraphs.append(block)
        return "\n\n".join(paragraphs)

    def _list_facts(self, details: Details) -> Iterator[str]:
        if details.title:
            yield self._strong(self.cell(details.title))
        yield self.badges(details.badges)
        yield self.constraints(details.constraints)
        if details.item_label:
            yield self.line(self.phrase(details.item_label), self.constraints(details.item_constraints))
            yield self.cell(details.item_blocks)
        yield from map(self._rule, details.rules)

    def _rule(self, rule: Rule) -> str:
        message = self.cell(rule.message) or self.phrase(phrases.VALIDATION_RULE)
        parts = [self.punctuation.label(message, self.code(rule.code))]
        if rule.computed:
            parts += (self.phrase(phrases.COMPUTED_MESSAGE), self.code(rule.computed))
        return self.punctuation.annotate(join_parts(parts), self.constraints(rule.facts))

    def entry_text(self, entry: Entry) -> str:
        """Format the description and facts of a field, parameter or body."""
        details = self._document.details(entry)
        # `whole` is the operation on this page that has the full description of a repeated parameter.
        if entry.whole and self.is_brief:
            more = phrases.MORE_OF.filled(operation=self.title(entry.whole.operation))
            return f"{self.sentence(details.blocks)} {_link_within(self.phrase(more), self.anchor(entry.whole.anchor))}"
        text = self.cell(details.blocks)
        if not text and entry.body_text:
            text = self.aside(self.phrase(entry.body_text))
        return f"{text}{self.facts_of(details)}"

    def code_block(self, code: str, language: str) -> str:
        """Format a code fence, or HTML if the code could be read as a Hugo shortcode, a macro or a snippet."""
        return self.pre(code) if _TEMPLATE_SYNTAX.search(code) else self.fence(code, language)

    # Pages and links

    @staticmethod
    def of(page: Page, name: str) -> Any:
        """Return an attribute of a page, or an empty tuple if its type has no such attribute."""
        if name not in _PAGE_ATTRIBUTES:
            raise AttributeError(f"no page has the attribute {name!r}")
        return getattr(page, name, ())

    @property
    def top(self) -> str:
        """The anchor of the page itself, where its file holds several."""
        return _page_anchor(self._location)

    def anchor(self, anchor: str) -> str:
        """Return an anchor of this page with its prefix, and record it so that no heading's slug takes it."""
        prefixed = f"{self._location.prefix}{anchor}"
        self._context.links.add_anchor(self._location.file, prefixed)
        return prefixed

    def anchors(self, anchor: str) -> tuple[str, ...]:
        """Return every id that the element with this anchor has."""
        return (self.anchor(anchor),)

    @property
    def page_title(self) -> str:
        """The page's title with a kind's version, and with its group if another group has a kind of that name."""
        gvk = self.of(self._page, "gvk")
        return self.html(self._context.title_page(self._page, gvk.version if gvk else ""))

    def page_heading(self, *, whole: bool) -> str:
        """Format the heading of the page. `whole` says whether the file has no other pages."""
        self._open_levels = [] if whole else [1]
        # The translated title of an API keeps its slug, and so does the dotted name of a type.
        former_title = self.html(getattr(self._page, "source_title", ""))
        return self._heading(1 if whole else 2, self.page_title, "" if whole else self.top, former_title)

    def page_link(self) -> str:
        """Format the link to the page from the contents of its file."""
        return _link_within(self.page_title, self.top)

    def section_title(self, section: Section) -> str:
        """Format the title of a type. A long path is reduced to its end."""
        return self.html(section.shared_title or self._section_titles.get(section.anchor, section.title))

    @property
    def required_note(self) -> str:
        """The explanation of the star, for a page of the compact layout that has a required field."""
        entries = (entry for section in self.of(self._page, "sections") for entry in section.fields)
        if self._context.is_website or not self._document.outline.is_compact:
            return ""
        if not any(entry.required for entry in entries):
            return ""
        return f"<strong>&#42;</strong> {self.phrase(phrases.REQUIRED_MEANING)}"

    def name_column(self, heading: str) -> str:
        """Format the heading of a column of names. Long descriptions would otherwise squeeze it on a wide screen."""
        if self._context.is_website:
            return heading
        return f'<span style="display:inline-block;min-width:min(14em,30vw)">{heading}</span>'

    def type(self, type_text: TypeText | None) -> str:
        """Format a type. One that is named after its path is called `object`."""
        if type_text and any(part.src_uri and "." in part.text for part in type_text.parts):
            type_text = abbreviate(type_text)
        return super().type(type_text)

    def _link_type(self, part: Link) -> str:
        """Format a part of a type without its text direction, because CommonMark has no attribute lists."""
        return self.link(part)

    def titled(self, level: int, title: str, anchor: str) -> str:
        """Format a heading with an anchor, one level deeper if the file has several pages."""
        if self._location.is_shared_file:
            level += 1
        former_title = title.removeprefix(self._name_prefixes.get(anchor, ""))
        return self._format_former_anchors(anchor) + self._heading(level, title, self.anchor(anchor), former_title)

    def _format_former_anchors(self, anchor: str) -> str:
        """Format a paragraph with the anchors of the headings that this one stands for, if there are any."""
        targets = self.targets(self._former_anchors.get(anchor, ()))
        return f"{targets}\n\n" if targets else ""

    def targets(self, anchors: Iterable[str]) -> str:
        """Format anchors that have no element of their own."""
        return "".join(f'<a id="{self.anchor(name)}"></a>' for name in anchors)

    def _heading(self, level: int, title: str, anchor: str, former_title: str = "") -> str:
        # MyST warns of a skipped level, which a description's own headings may have. So 1, 2, 4 becomes 1, 2, 3.
        self._open_levels = [above for above in self._open_levels if above < level]
        self._open_levels.append(level)
        hashes = "#" * len(self._open_levels)
        links, file = self._context.links, self._location.file
        slug = links.add_heading(file, anchor, title, former_title or title)
        former_slug = links.find_former_slug(file, anchor)
        if former_slug and not anchor and level == 1:
            # Some hosts need the title at the top of the file.
            return f'{hashes} {title}\n\n<a id="{former_slug}"></a>'
        targets = "".join(f'<a id="{name}"></a>' for name in dict.fromkeys((anchor, slug, former_slug)) if name)
        # Sphinx and Docusaurus copy a heading into their navigation, with any element inside it.
        return f"{targets}\n\n{hashes} {title}".lstrip()

    def row_link(self, row: KindRow | GroupRow) -> str:
        """Format the link of an index row. The inline types of a REST tag are sections of one page."""
        return self.link(Link(text=row.title, src_uri=row.src_uri, anchor=getattr(row, "section", "")))

    def page_entry(self, src_uri: str) -> str:
        """Format the entry of another page in an index: a link with its title, and the sentence that introduces it."""
        page = self._document.page(src_uri)
        link = self.link(Link(text=page.title, src_uri=src_uri))
        return f"{link}{self.punctuation.colon}{self.phrase(page.intro)}" if page.intro else link

    def target(self, link: Link) -> tuple[str, str] | None:
        """Return the relative file and the anchor of a link, or None if its target is not in the export."""
        location = None if link.url else self._locations.get(link.src_uri)
        if location is None:
            return None
        folder = posixpath.dirname(self._location.file) or "."
        file = "" if location.file == self._location.file else posixpath.relpath(location.file, folder)
        return file, location.find_anchor(link.anchor)

    def link(self, link: Link) -> str:
        """Format a name, linked if it has a target."""
        target = self.target(link)
        if target is None:
            url = self._locale.translate_url(link.url)
            # A kind's own file can give a link any URL, and `javascript:` would run in the reader's browser.
            is_linked = url and has_safe_scheme(url)
            return _external_link(escape_text(link.text), url) if is_linked else escape_text(link.text)
        file, anchor = target
        is_in_this_file = not file
        if is_in_this_file:
            return _link_within(escape_text(link.text), anchor)
        if anchor and not self._keeps_exact_anchors:
            anchor = self._link_to_heading(link, anchor)
        fragment = f"#{anchor}" if anchor else ""
        return f"[{escape_text(link.text)}]({safe_uri(file)}{fragment})"

    def change(self, row: ChangeRow) -> str:
        """Format one change of a release."""
        link = self._lift_to_operation(row.link) if row.link else None
        return super().change(replace(row, link=link))

    def _level(self, badge: Badge) -> str:
        # The lines of an export's legend have no anchors to link to.
        return self._badge(badge)

    def changed_place(self, change: TextChange) -> str:
        """Format the name of the place whose text changed."""
        return super().changed_place(replace(change, link=self._lift_to_operation(change.link)))

    def _lift_to_operation(self, link: Link) -> Link:
        """Lead a link to a parameter or response to its operation, because their rows have no anchors in an export."""
        anchor = self._context.row_operations.get((link.src_uri, link.anchor), link.anchor)
        return replace(link, anchor=anchor)

    def _link_to_heading(self, link: Link, exact: str) -> str:
        """Return the fragment that takes the place of `exact` in a link into another file.

        MyST can link only to a heading there. So a link to a field leads to the heading of its type or page.
        """
        location = self._locations[link.src_uri]
        heading = self._context.owners.get((link.src_uri, link.anchor), link.anchor)
        anchors = [f"{location.prefix}{heading}"] if heading else []
        if location.is_shared_file:
            anchors.append(_page_anchor(location))
        links = self._context.links
        slug = links.link(self._location.file, location.file, tuple(anchors))
        # An overridden template may write its own headings, whose slugs are unknown.
        title_anchors = ("", _page_anchor(location))  # The title of a file's only page has no anchor.
        has_page_heading = any(links.has_heading(location.file, anchor) for anchor in title_anchors)
        return slug if has_page_heading else exact


def _link_within(markup: str, anchor: str) -> str:
    """Format a link to the same file as HTML, because MyST rejects a Markdown link to an `<a id>`."""
    return f'<a href="#{anchor}">{markup}</a>'


def _wrap_facts(text: str) -> str:
    """Wrap markup in the element that `apiglot harvest` skips."""
    return f'<div class="facts">{text}</div>' if text else ""


def _unlink(markup: str) -> str:
    """Keep only the labels of Markdown links, which are not parsed inside an HTML block."""
    return _MARKDOWN_LINK.sub(r"\1", markup)


def _external_link(label: str, address: str, lang: str = "") -> str:
    language = f' lang="{lang}"' if lang else ""
    return f'<a href="{html.escape(safe_uri(address))}"{language}>{label}</a>'


def _page_anchor(location: ExportLocation) -> str:
    return location.prefix.removesuffix("--")
