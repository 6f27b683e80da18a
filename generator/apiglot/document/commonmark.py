"""Interpret descriptions that are known to be CommonMark.

The description parser reads only unambiguous markup, because most descriptions are Go comments. For Markdown sources,
`text.commonmark` rewrites the remaining markup into that subset. It runs after translation, so it never changes a
msgid, and writers still escape its result.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING

from msgspec.structs import replace

from apiglot.document.alerts import has_alert, is_marker, mark_alerts
from apiglot.document.nodes import Text
from apiglot.i18n.texts import iter_descriptions
from apiglot.model.api import Api
from apiglot.text.blocks import Block, Paragraph, iter_texts, map_texts
from apiglot.text.commonmark import QUOTE, LinkResolver
from apiglot.text.description import parse_description
from apiglot.text.html_tags import is_only_block_tags

if TYPE_CHECKING:
    from apiglot.document.localize import Locale

_MARKUP = re.compile(r"[*_\\]|&#?\w+;|\]\(|^[>#=-]|^</?(?:div|center|details)\b|<a href=.#")
_EVIDENCE = re.compile(r"</(?:p|li)>|\]\((?:\.\.?/|#|mailto:)|\n\n> \*\*")
"""Shows that a description in a Kubernetes API was written as Markdown or HTML."""
_RULE = re.compile(r">|([-=*_])\1{2,}")


def find_commonmark_texts(api: Api) -> frozenset[str]:
    """Return the English texts that are CommonMark and may contain markup."""
    texts = [
        each.description
        for owner in api.definitions()
        for each in (owner, *owner.fields)
        if _EVIDENCE.search(each.description)
    ]
    if operations := tuple(each for each in api.discovery if each.is_rest):
        sources = {each.source for each in operations} - {page.source for page in api.resources}
        keys = {key for each in operations for key in each.parameters}
        rest = Api(
            sources=api.sources,
            common=tuple(
                page
                for page in api.common
                if page.source in sources and not page.definitions[0].name.startswith("io.k8s.")
            ),
            discovery=operations,
            parameters=tuple(each for each in api.parameters if each.key in keys),
        )
        texts += (each.text for each in iter_descriptions(rest))
    return frozenset(
        text for each in texts for text in iter_texts(parse_description(each).blocks) if _MARKUP.search(text)
    )


def translate_commonmark(
    blocks: tuple[Block, ...], locale: Locale, texts: frozenset[str], resolve: LinkResolver
) -> tuple[Block, ...]:
    """Translate blocks, and rewrite the markup of those whose English is among `texts`."""

    def convert(source: Text) -> Text:
        if source.text not in texts:
            return locale.translate(source, None)
        result = locale.translate(source, resolve)
        if isinstance(result, Paragraph) and QUOTE.match(source.text) and not result.level:
            return replace(result, quoted=True)
        return result

    converted: Sequence[Block | None] = map_texts(blocks, convert)
    if texts and any(text in texts and has_alert(text) for text in iter_texts(blocks)):
        converted = mark_alerts(blocks, tuple(filter(None, converted)), locale.phrase_in)
    kept = []
    for source, block in zip(blocks, converted, strict=True):
        if block and not (isinstance(source, Paragraph) and source.text in texts and _is_only_markup(source.text)):
            kept.append(block)
    return tuple(kept)


def find_unseen_texts(api: Api, texts: Iterable[str]) -> frozenset[str]:
    """Return those of some untranslated texts that are only markup, such as `> [!NOTE]` or `---`."""
    unseen = frozenset(text for text in texts if is_marker(text) or _is_only_markup(text))
    return unseen and unseen & find_commonmark_texts(api)


def _is_only_markup(text: str) -> bool:
    return bool(_RULE.fullmatch(text)) or is_only_block_tags(text)
