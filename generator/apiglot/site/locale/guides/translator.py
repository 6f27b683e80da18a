"""Translate the borrowed pages that `translations.pages` names, as MkDocs reads them. No translated file is written.

A block is looked up by its present text, so a reworded one is in the source language at once, even before `sync`.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping, MutableMapping, Sequence
from functools import cached_property
from html import escape
from pathlib import Path
from types import MappingProxyType
from typing import Any

from markdown import Markdown

from apiglot.config import PSEUDO_LOCALE, ConfigFile
from apiglot.document import phrases
from apiglot.files.stamps import stamp_file
from apiglot.fragments.notices import Notices
from apiglot.fragments.theme_strings import load_guide_translations
from apiglot.i18n.extraction.guides.conditions import drop_conditional_texts
from apiglot.i18n.extraction.guides.places import is_optional
from apiglot.i18n.extraction.guides.texts import NAV_SECTIONS, list_guide_texts
from apiglot.i18n.extraction.texts import GUIDES_DOMAIN
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.po.entries import ALL_GUIDES, MessageKey
from apiglot.i18n.review.coverage import Coverage
from apiglot.i18n.review.links import find_page_url
from apiglot.i18n.translations import Localized, Translations
from apiglot.indexes.records import PageCoverage
from apiglot.listing.translated_pages import select_guides
from apiglot.site.locale.guides.state import TRANSLATION, GuideState
from apiglot.text.guides.blocks import GuideBlock, Heading, find_guide_parts
from apiglot.text.guides.marks import mark_draft, mark_language
from apiglot.text.guides.markup import join_lines
from apiglot.text.guides.rewriting import format_translation, rewrite_guide
from apiglot.text.guides.signs import escape_title
from apiglot.text.translated.direction import is_right_to_left

_HEADING_ID = re.compile(r'^<h1\b[^>]* id="([^"]*)"|^<p>#', re.MULTILINE)
"""With pymdownx.saneheaders, `#123 is fixed` is a paragraph."""
_WITH_BADGE = frozenset({"paragraph", "list item", "cell", "link"})
"""The blocks that show their language, or that they are drafts, in a badge. A heading also goes into the contents."""
_WITHOUT_TAGS = frozenset({"image", "tooltip", "tab"})
"""A tag would show in the `alt` of an image or in a tooltip, and change the anchor of a tab."""


class GuideTranslator:
    """Translates the pages of one locale's build."""

    def __init__(  # noqa: PLR0913 - the last two are keywords
        self,
        root: Path,
        project: ConfigFile,
        markdown_settings: Mapping[str, Any],
        labels: Translations,
        *,
        implied_titles: Mapping[str, str] = MappingProxyType({}),
        link_pattern: str = "",
    ) -> None:
        """Load the catalog.

        Args:
            root: The project.
            project: Its settings.
            markdown_settings: The site's settings, of which `markdown_extensions` and `mdx_configs` are read.
            labels: The labels of the locale.
            implied_titles: The site's own translations for the title of `!!! note`, by that type.
            link_pattern: The pattern for the URL of an entry, to which notices link.
        """
        self._root = root
        self._locale = labels.locale
        self._markdown_settings = markdown_settings
        self._notices = Notices(labels.locale, labels.ui)
        self._labels = labels
        self._implied_titles = implied_titles
        self._project = project
        self._catalog = Path(root, project.paths.locales, self._locale, f"LC_MESSAGES/{GUIDES_DOMAIN}.po")
        self._stamp = stamp_file(self._catalog)
        self._translations = load_guide_translations(self._locale, root)
        self._shown: dict[str, dict[MessageKey, Localized]] = {}
        """The texts of each page that was read, by `src_uri`."""
        self._link_pattern = link_pattern
        self._linkable_keys: dict[str, list[MessageKey]] = {}
        """The entries of each page to which its notice may link. A URL can quote the text of its entry."""
        self._urls: dict[str, str] = {}

    def reload(self) -> set[str]:
        """Read the catalog again if it was saved during a preview. Return the `src_uri` of each page that changes.

        Raises:
            CatalogError: The catalog cannot be read.
        """
        stamp = stamp_file(self._catalog)
        if stamp == self._stamp:
            return set()
        self._translations = load_guide_translations(self._locale, self._root)
        self._stamp = stamp
        changed = set()
        for src_uri, texts in self._shown.items():
            if self._look_up(texts) != texts or self._find_url(src_uri) != self._urls[src_uri]:
                changed.add(src_uri)
        return changed

    def get_url(self, src_uri: str) -> str:
        """Return the URL of the entries of a page that `translate` has seen, or ""."""
        return self._urls.get(src_uri, "")

    def _find_url(self, src_uri: str) -> str:
        return find_page_url(self._link_pattern, self._linkable_keys[src_uri], self._translations)

    def translate(self, src_uri: str, meta: MutableMapping[str, Any], markdown: str) -> str:
        """Return a borrowed page's Markdown, and translate its front matter. With no translation, change nothing."""
        if not select_guides(self._project, [src_uri]):
            return markdown
        blocks, headings, _ = find_guide_parts(markdown)
        texts = list_guide_texts(src_uri, meta, blocks)
        shown = self._shown[src_uri] = self._look_up(text.key for text in texts)
        self._linkable_keys[src_uri] = [text.key for text in drop_conditional_texts(texts, markdown)]
        self._urls[src_uri] = self._find_url(src_uri)
        # A built-in "Note" is a label, which does not make its page a translated one.
        own_texts = [text for key, text in shown.items() if not self._translations.inherits_own_text(key)]
        if not any(map(self._is_translated, own_texts)):
            return markdown

        meta_texts = {text.meta_key: shown[text.key] for text in texts if text.meta_key}
        block_texts = [(text.block, shown[text.key]) for text in texts if text.block]
        translated_starts = {block.start for block, text in block_texts if self._is_translated(text)}
        anchors = self._find_anchors(markdown, headings)
        coverage = self._measure([text for text in own_texts if not is_optional(text.key)], self._urls[src_uri])
        meta[TRANSLATION] = GuideState(
            # The pseudo-locale has no translator to tell.
            notice="" if self._locale == PSEUDO_LOCALE else self._notices.describe_written_page(coverage),
            is_mostly_untranslated=coverage.is_mostly_english,
            has_title=self._has_translated_title(meta, meta_texts, headings[:1], translated_starts),
            anchors=tuple(anchors.values()),
            translated_anchors=tuple(anchor for start, anchor in anchors.items() if start in translated_starts),
        )
        self._translate_meta(meta, meta_texts)

        changes = []
        for block, text in block_texts:
            if site_title := self._find_site_title(block, text):
                changes.append((block, site_title))
            elif self._is_translated(text):
                changes.append((block, self._format_translation(block, text, markdown)))
            elif is_optional(text.key):
                continue
            # A tag would hide a formula from an extension that looks for it at the start of a block.
            elif block.kind not in _WITHOUT_TAGS and not block.msgid.startswith(("$$", "\\[")):
                changes.append((block, self._mark_untranslated(block.read(markdown), block, coverage)))
        # A mark does not change an anchor, and the site knows an untranslated heading's better than `_find_anchors`.
        return rewrite_guide(markdown, changes, {start: anchors.get(start, "") for start in translated_starts})

    def _find_site_title(self, block: GuideBlock, text: Localized) -> str:
        """Return the site's own title for `!!! note`. It yields to the project's translation, but not to a built-in."""
        has_own_translation = self._is_translated(text) and not self._translations.inherits_own_text(text.key)
        if has_own_translation or not block.is_implicit:
            return ""
        return self._implied_titles.get(block.msgid.lower(), "")

    def _translate_meta(self, meta: MutableMapping[str, Any], texts: Mapping[str, Localized]) -> None:
        translated = {}
        for name, text in texts.items():
            if self._is_translated(text):
                translated[name] = self._label_in_words(join_lines(text.text), text)
        if "title" in translated:
            translated["title"] = escape_title(translated["title"], texts["title"].source)
        if isinstance(sections := meta.get(NAV_SECTIONS), dict):
            renamed = {}
            for number, (title, pages) in enumerate(sections.items(), 1):
                translation = translated.pop(f"{NAV_SECTIONS}.{number}", title)
                # With one translation for two titles, the second section would replace the first.
                renamed[title if translation in renamed else translation] = pages
            meta[NAV_SECTIONS] = renamed
        meta.update(translated)

    def advise_sync(self, src_uri: str) -> str:
        """Return why a renamed page has lost its translations, or "". In CI, `check` reports that, and builds pass."""
        keys = self._shown.get(src_uri, {})
        entries = [self._translations.entry(msgid, context) for context, msgid in keys if context != ALL_GUIDES]
        if not entries or any(entries):
            return ""
        advice = "run `apiglot sync`, which also brings along the translations of a renamed page"
        return f"is not in {GUIDES_DOMAIN}.po yet; {advice}"

    def _look_up(self, keys: Iterable[MessageKey]) -> dict[MessageKey, Localized]:
        return {(context, msgid): self._translations.lookup(msgid, context) for context, msgid in keys}

    def _is_translated(self, text: Localized) -> bool:
        return text.state != "fallback"

    def _has_translated_title(
        self,
        meta: Mapping[str, Any],
        meta_texts: Mapping[str, Localized],
        first_heading: Sequence[Heading],
        translated: set[int],
    ) -> bool:
        """Follow MkDocs, which takes a title from the front matter, or else from `# Fees`, or from the file's name."""
        if "title" in meta:
            return "title" in meta_texts and self._is_translated(meta_texts["title"])
        return any(heading.level == 1 and heading.start in translated for heading in first_heading)

    def _format_translation(self, block: GuideBlock, text: Localized, page: str) -> str:
        markdown = format_translation(text.text, block, page)
        if text.state == "draft" and block.kind in _WITH_BADGE:
            return mark_draft(markdown, escape(self._draft_label))
        return self._label_in_words(markdown, text)

    def _label_in_words(self, translation: str, text: Localized) -> str:
        """Label a draft in plain text, so that the sidebar, the table of contents and search have the label too."""
        return f"{translation} ({self._draft_label})" if text.state == "draft" else translation

    @cached_property
    def _draft_label(self) -> str:
        return self._labels.gettext(phrases.DRAFT.msgid, phrases.DRAFT.context)

    def _mark_untranslated(self, written: str, block: GuideBlock, coverage: PageCoverage) -> str:
        source = self._project.source_locale
        # On a page that is mostly untranslated, one notice replaces the badges.
        has_badge = block.kind in _WITH_BADGE and not coverage.is_mostly_english
        direction = "rtl" if is_right_to_left(source) else "ltr"
        # The number in `## 1. Install` must be inside the mark, or a right-to-left page shows it at the other end.
        may_be_list = block.kind in {"paragraph", "list item"}
        return mark_language(written, language_tag(source), direction, has_badge=has_badge, may_be_list=may_be_list)

    def _measure(self, texts: Collection[Localized], url: str) -> PageCoverage:
        """Count the words of each distinct text once, as on a page of the reference."""
        words: Counter[str] = Counter()
        for text in texts:
            words[text.state] += count_words(text.source)
        return PageCoverage(
            percent=Coverage(words=words.total(), translated_words=words["translated"]).percent,
            # Without any words, `Coverage` would report 100%.
            draft_percent=Coverage(words=words.total() or 1, translated_words=words["draft"]).percent,
            has_fallback="fallback" in words,
            has_other_fallback=not self._translations.source.is_english,
            built_in="own" if any(text.origin == "built-in" for text in texts) else "",
            url=url,
        )

    def _find_anchors(self, markdown: str, headings: Sequence[Heading]) -> dict[int, str]:
        """Return the anchor that each heading has in the source language, by its `start`."""
        lines = (f"#{'' if markdown.endswith('#', 0, each.start) else ' '}{each.text}" for each in headings)
        anchors = _HEADING_ID.findall(self._converter.reset().convert("\n\n".join(lines)))
        return {heading.start: anchor for heading, anchor in zip(headings, anchors, strict=False) if anchor}

    @cached_property
    def _converter(self) -> Markdown:
        """Has the site's own `slugify`, and the extensions that change a heading's text, such as that for icons."""
        # A plugin's extension is an object, which records what it converts. `auto_append` would add other headings.
        names = [name for name in self._markdown_settings["markdown_extensions"] if isinstance(name, str)]
        extensions = [name for name in names if name != "pymdownx.snippets"]
        # `baselevel` would turn `<h1>` into another tag.
        configs = self._markdown_settings["mdx_configs"]
        toc = {**configs.get("toc", {}), "baselevel": 1}
        return Markdown(extensions=extensions, extension_configs={**configs, "toc": toc})
