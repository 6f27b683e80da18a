"""Translate the borrowed pages that `translations.pages` names, as MkDocs reads them. No translated file is written.

A block is looked up by its present text, so a reworded one is in the source language at once, even before `sync`.
"""

import re
from collections import Counter
from collections.abc import Sequence
from functools import cached_property

from markdown import Markdown
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import get_plugin_logger
from mkdocs.structure.pages import Page

from apiglot.fragments.theme_strings import load_page_translations
from apiglot.i18n.extraction.page_texts import list_meta_texts, list_page_keys
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.po.entries import MessageKey
from apiglot.i18n.review.coverage import Coverage
from apiglot.i18n.translations import Translations
from apiglot.indexes.records import PageCoverage
from apiglot.listing.translated_pages import select_catalog_pages
from apiglot.site.locale.borrowed_pages import COVERAGE
from apiglot.site.locale.folders import SiteFolders
from apiglot.text.page_blocks import BlockKind, PageBlock, find_page_blocks
from apiglot.text.translated.page_rewriting import prepare_translation, rewrite_page

_HEADING_ID = re.compile(r'^<h1\b[^>]* id="([^"]*)"', re.MULTILINE)
_log = get_plugin_logger("apiglot")


class CatalogPages:
    """Translates the pages of one build."""

    def __init__(self, folders: SiteFolders, config: MkDocsConfig) -> None:
        self._folders = folders
        self._config = config

    @cached_property
    def _translations(self) -> Translations:
        return load_page_translations(self._folders.locale, self._folders.root)

    def translate(self, page: Page, markdown: str) -> str:
        """Return a borrowed page's Markdown, and translate its front matter. With no translation, change nothing."""
        project = self._folders.project
        if project is None or not select_catalog_pages(project, [page.file.src_uri]):
            return markdown
        blocks = find_page_blocks(markdown)
        meta_texts = list_meta_texts(page.meta)
        keys = list_page_keys(page.file.src_uri, page.meta, blocks)
        kinds: list[BlockKind] = ["title" for _ in meta_texts] + [block.kind for block in blocks]
        translated = list(map(self._find_translation, keys, kinds, strict=True))
        if not any(translated):
            return markdown

        for name, text in zip(meta_texts, translated, strict=False):
            page.meta[name] = text or page.meta[name]
        page.meta[COVERAGE] = self._measure(dict(zip(keys, translated, strict=True)))
        changes = []
        for block, translation in zip(blocks, translated[len(meta_texts) :], strict=True):
            if text := translation or self._mark_untranslated(block):
                changes.append((block, text))
        return rewrite_page(markdown, changes, self._find_anchors(blocks))

    def _find_translation(self, key: MessageKey, kind: BlockKind) -> str:
        context, msgid = key
        localized = self._translations.lookup(msgid, context)
        if localized.language != self._folders.locale:
            return ""
        text = prepare_translation(localized.text, msgid, kind)
        if not text and (position := self._translations.location(msgid, context)):
            _log.info(
                "%s:%s: the translation is not shown, because its links, tags or macros differ from its source text",
                position.where,
                position.lineno,
            )
        return text

    def _mark_untranslated(self, block: PageBlock) -> str:
        """Return a block with its language, or "" to leave it alone: a tag would show in an image's `alt`."""
        if block.kind in {"label", "title"}:
            return ""
        mark = ' class="english"' if block.kind in {"paragraph", "list item"} else ""
        return f'<span lang="{language_tag(self._folders.lender)}"{mark}>{block.msgid}</span>'

    def _measure(self, texts: dict[MessageKey, str]) -> PageCoverage:
        words: Counter[str] = Counter()
        is_model_written = False
        for (context, msgid), text in texts.items():
            localized = self._translations.lookup(msgid, context)
            words[localized.state if text else "fallback"] += count_words(msgid)
            is_model_written |= bool(text) and localized.origin == "built-in"
        return PageCoverage(
            percent=Coverage(words=words.total(), translated_words=words["translated"]).percent,
            draft_percent=Coverage(words=words.total() or 1, translated_words=words["draft"]).percent,
            has_fallback=not all(texts.values()),
            has_other_fallback=not self._translations.source.is_english,
            built_in="own" if is_model_written else "",
        )

    def _find_anchors(self, blocks: Sequence[PageBlock]) -> dict[int, str]:
        """Return the anchor that each heading has in the source language, with the site's own `slugify` and icons."""
        headings = [block for block in blocks if block.kind == "heading"]
        # `auto_append` would add other headings.
        extensions = [name for name in self._config.markdown_extensions if name != "pymdownx.snippets"]
        converter = Markdown(extensions=extensions, extension_configs=self._config.mdx_configs)
        html = converter.convert("\n\n".join(f"# {block.msgid} {block.attributes}" for block in headings))
        return dict(zip((block.start for block in headings), _HEADING_ID.findall(html), strict=False))
