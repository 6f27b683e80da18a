"""Translate the blocks of descriptions whose texts are CommonMark, and read their inline markup.

Those are the descriptions of REST APIs, and the few of a Kubernetes API that were clearly written as Markdown or HTML.

`__meta_room__` is bold in a REST description, but a literal name in a Go comment. So the outline lists the texts that
are CommonMark, and `translate_commonmark` reads markup only in those. It does so after the lookup, which leaves the
msgids unchanged.

Most descriptions are translated block by block. For those that are a single message, see unsegmented.py.
"""

import re
from collections.abc import Callable, Iterable, Sequence

from msgspec.structs import replace

from apiglot.document.alerts import has_alert, is_marker, mark_alerts
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.nodes import Outline, Text
from apiglot.i18n.extraction.texts import iter_descriptions
from apiglot.i18n.translations import Localized
from apiglot.model.api import Api
from apiglot.model.views.syntax import find_commonmark_pages, list_rest_sources
from apiglot.text.blocks import Block, EnumTable, EnumValue, Fold, ListBlock, Paragraph, Quote, iter_texts, map_texts
from apiglot.text.commonmark import CommonMark
from apiglot.text.commonmark.inline import QUOTE, LinkResolver, list_images, read_inline
from apiglot.text.description import parse_description
from apiglot.text.html_tags import is_only_block_tags
from apiglot.text.inline import rewrite_urls
from apiglot.text.translated.emphasis import settle_unspaced_bold
from apiglot.text.translated.images import SourceImages

_MARKUP = re.compile(
    r"[*_\\]"  # Emphasis or an escape
    r"|&#?\w+;"  # &amp;
    r"|\]\("  # [text](url)
    r"|^[>#=-]"  # A quote, a heading or a rule
    r"|^</?(?:div|center|details)\b"  # <div>
    r"|<a href=.#"  # <a href="#errors">
)
"""Possible markup."""
_REST_MARKUP = re.compile(rf"{_MARKUP.pattern}|<[/A-Za-z]|`[`\s]+`|``")
"""The same, and any HTML tag such as `<nobr>`, or repeated backticks."""
_SIGN_OF_MARKDOWN = re.compile(r"</(?:p|li)>|\]\((?:\.\.?/|#|mailto:)|\n\n> \*\*")
"""Shows that a Kubernetes description is Markdown or HTML: `</p>`, `[setup](../setup.md)`, or a quote in bold."""
_PAGE_LINK = re.compile(r"\]\([\w./%-]*(?:\.md|\.html|/[\w%-]*)(?:#[^\s()]*)?\)")
"""The end of a link to a page, `](paging.md)` or `](/guides/paging)`. Not `](/pkg/types.go)`, or `[a-z](/[a-z]+)`."""
_EMPTY_QUOTE_OR_RULE = re.compile(r">|([-=*_])\1{2,}")
"""An empty quoted line, `>`, or a horizontal rule such as `---`."""


def find_commonmark_texts(api: Api) -> frozenset[str]:
    """Return the source texts that are CommonMark and may contain markup."""
    descriptions = (schema.description for owner in api.definitions() for schema in (owner, *owner.fields))
    markdown = _select_texts(filter(_SIGN_OF_MARKDOWN.search, descriptions), _MARKUP)
    # In any other description, only the paragraph that links to a page is known to be Markdown.
    with_links = (prose.text for prose in iter_descriptions(api) if "](" in prose.text)
    return markdown | _select_texts(with_links, _PAGE_LINK) | _select_rest_texts(api)


def find_illustrated_texts(api: Api, texts: Iterable[str]) -> frozenset[str]:
    """Return the `texts` whose images are shown. In the descriptions of Kubernetes and CRDs, an image is a link."""
    with_images = frozenset(filter(list_images, texts))
    if not with_images:
        return with_images
    descriptions = (prose.text for prose in iter_descriptions(api) if isinstance(prose.text, CommonMark))
    return with_images & _select_texts(descriptions, _REST_MARKUP)


def _select_rest_texts(api: Api) -> frozenset[str]:
    operations = tuple(operation for operation in api.standalone_operations if operation.is_rest)
    if not operations:
        return frozenset()

    keys = {key for operation in operations for key in operation.parameters}
    # `iter_descriptions` takes a model, so make one of only the REST parts.
    rest = Api(
        sources=api.sources,
        common=find_commonmark_pages(api, list_rest_sources(api)),
        standalone_operations=operations,
        parameters=tuple(parameter for parameter in api.parameters if parameter.key in keys),
    )
    return _select_texts((prose.text for prose in iter_descriptions(rest)), _REST_MARKUP)


def _select_texts(descriptions: Iterable[str], markup: re.Pattern[str]) -> frozenset[str]:
    selected: set[str] = set()
    for description in descriptions:
        blocks = parse_description(description).blocks
        selected.update(text for text in iter_texts(blocks) if markup.search(text))
    return frozenset(selected)


def translate_commonmark(
    blocks: tuple[Block, ...], locale: LocaleTranslations, outline: Outline, resolve: LinkResolver
) -> tuple[Block, ...]:
    """Translate blocks, and rewrite the markup of those that the outline lists as CommonMark."""

    def translate(source: Text) -> Text:
        if source.text not in outline.commonmark:
            return locale.translate(source, None)  # Without a link resolver, it is not read as CommonMark.
        return locale.translate(source, resolve, has_images=source.text in outline.illustrated)

    has_unsegmented = bool(locale.unsegmented.by_opening)
    if not has_unsegmented:
        return _translate_and_mark_quotes(blocks, outline.commonmark, translate, locale)
    # Each row of a table of values has its own description, which may be translated as one message.
    if len(blocks) == 1 and isinstance(blocks[0], EnumTable):
        table = blocks[0]
        rows = tuple(_translate_row(row, locale, outline, resolve) for row in table.values)
        return (replace(table, values=rows),)
    translated: list[Block] = []
    for run, found in locale.unsegmented.split(blocks):
        if found:
            translated += _read_unsegmented(run, found, locale, resolve)
        else:
            translated += _translate_and_mark_quotes(run, outline.commonmark, translate, locale)
    return tuple(translated)


def _translate_row(row: EnumValue, locale: LocaleTranslations, outline: Outline, resolve: LinkResolver) -> EnumValue:
    """Translate the description of a value, whose first paragraph is the row's own text."""
    opening = (Paragraph(text=row.text, context=row.context),) if row.text else ()
    blocks = translate_commonmark((*opening, *row.blocks), locale, outline, resolve)
    if not blocks or not isinstance(blocks[0], Paragraph):
        return EnumValue(value=row.value, name=row.name, blocks=blocks)
    first = {name: getattr(blocks[0], name) for name in ("text", "lang", "context", "msgid", "state", "origin")}
    return EnumValue(value=row.value, name=row.name, blocks=blocks[1:], **first)


def _read_unsegmented(
    blocks: tuple[Block, ...], found: Localized, locale: LocaleTranslations, resolve: LinkResolver
) -> tuple[Block, ...]:
    """Read the markup of an unsegmented translation. Only images from its source's hosts are shown."""
    originals = iter_texts(parse_description(CommonMark(found.source)).blocks) if locale.shows_images else ()
    images = SourceImages(url for original in originals for url in list_images(original))
    context, _ = found.key

    def read(node: Text) -> Text:
        is_heading = isinstance(node, Paragraph) and node.level
        text = node.text.strip("# ") if is_heading else node.text
        text = read_inline(settle_unspaced_bold(text), resolve, images)
        text = rewrite_urls(text, locale.url_map)
        return replace(node, text=text, context=context, msgid=found.source, state=found.state, origin=found.origin)

    return _translate_and_mark_quotes(blocks, frozenset(iter_texts(blocks)), read, locale)


def _translate_and_mark_quotes(
    blocks: tuple[Block, ...],
    commonmark_texts: frozenset[str],
    translate: Callable[[Text], Text],
    locale: LocaleTranslations,
) -> tuple[Block, ...]:
    """Apply `translate` to each text, and find the quotes and callouts among the `commonmark_texts`."""

    def convert(source: Text) -> Text:
        result = translate(source)
        is_quote = source.text in commonmark_texts and QUOTE.match(source.text)
        if is_quote and isinstance(result, Paragraph) and not result.level:  # Only a heading has a level.
            return replace(result, quoted=True)
        return result

    translated = map_texts(blocks, convert)
    marked: Sequence[Block | None] = translated
    if commonmark_texts and any(text in commonmark_texts and has_alert(text) for text in iter_texts(blocks)):
        marked = mark_alerts(blocks, translated, locale.phrase_in)

    kept = []
    for source, block in zip(blocks, marked, strict=True):
        is_invisible = (
            isinstance(source, Paragraph) and source.text in commonmark_texts and _is_only_markup(source.text)
        )
        if block and not is_invisible:
            kept.append(block)
    return tuple(map(_unmark_quotes, kept))


def _unmark_quotes(block: Block) -> Block:
    """Clear `quoted` on the paragraphs inside a `Quote`, which would otherwise be shown as a quote within it."""
    match block:
        case Quote():
            inner = (replace(child, quoted=False) if isinstance(child, Paragraph) else child for child in block.blocks)
            return Quote(blocks=tuple(map(_unmark_quotes, inner)))
        case Fold():
            return replace(block, blocks=tuple(map(_unmark_quotes, block.blocks)))
        case ListBlock():
            items = (replace(item, blocks=tuple(map(_unmark_quotes, item.blocks))) for item in block.items)
            return replace(block, items=tuple(items))
    return block


def find_unseen_texts(api: Api, texts: Iterable[str]) -> frozenset[str]:
    """Return the `texts` that are CommonMark and consist only of markup, such as `> [!NOTE]` or `---`."""
    unseen = frozenset(text for text in texts if is_marker(text) or _is_only_markup(text))
    if not unseen:
        return unseen
    return unseen & find_commonmark_texts(api)


def _is_only_markup(text: str) -> bool:
    return bool(_EMPTY_QUOTE_OR_RULE.fullmatch(text)) or is_only_block_tags(text)
