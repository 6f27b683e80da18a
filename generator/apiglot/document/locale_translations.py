"""Look up one text or UI string in a locale's catalogs, and prepare it for a page."""

from collections.abc import Mapping
from functools import cached_property

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import Phrase, Text
from apiglot.document.unsegmented import UnsegmentedTranslations
from apiglot.i18n.built_in.labels import find_built_in_label
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.i18n.languages.punctuation import find_punctuation
from apiglot.i18n.translations import Localized, Translations
from apiglot.text.blocks import Paragraph, iter_translatable
from apiglot.text.commonmark.inline import LinkResolver, keep_target, read_inline
from apiglot.text.description import parse_description
from apiglot.text.inline import rewrite_urls
from apiglot.text.translated.emphasis import settle_unspaced_bold
from apiglot.text.translated.link_titles import LinkTitle, present_links
from apiglot.text.translated.reading import read_translation


class LocaleTranslations:
    """The translations and link settings of one language.

    Attributes:
        translations: The locale's catalogs.
        folder: The locale's folder below docs/.
        url_map: Replacements for URLs in descriptions.
        shows_images: Whether descriptions show their images, or link to them.
        punctuation: The characters that join labels and values.
    """

    def __init__(
        self,
        translations: Translations,
        folder: str,
        url_map: Mapping[str, str] | None = None,
        *,
        shows_images: bool = True,
    ) -> None:
        self.translations = translations
        self.folder = folder
        self.url_map = url_map or {}
        self.shows_images = shows_images
        self.punctuation = find_punctuation(translations.locale)
        self._phrases: dict[Phrase, str] = {}

    @cached_property
    def unsegmented(self) -> UnsegmentedTranslations:
        """The descriptions that are translated as one message."""
        return UnsegmentedTranslations(self.translations)

    def phrase(self, phrase: Phrase | str) -> str:
        """Return a UI string as plain text. A `str` is the same in every language."""
        if isinstance(phrase, str):
            return phrase
        text = self._phrases.get(phrase)
        if text is None:
            values = self._translate_values(phrase)
            text = self.fill(phrase, values)
            self._phrases[phrase] = text
        return text

    def phrase_in(self, phrase: Phrase, lang: str) -> str:
        """Return a UI string in the language `lang`, where "" is the page's. It must have no placeholders.

        If Apiglot has no label in that language, the result is in the page's.
        """
        built_in = find_built_in_label(lang, (phrase.context, phrase.msgid)) if lang else ""
        return built_in or self.phrase(phrase)

    def _translate_values(self, phrase: Phrase) -> dict[str, str]:
        """Return the text for each placeholder of a UI string. Most values are names, which stay as they are."""
        values = {name: self.punctuation.join(given) for name, given in phrase.values}
        if values.get("subresource") in phrases.SUBRESOURCE_NAMES:
            subresource = phrases.SUBRESOURCE_NAMES[values["subresource"]]
            values["subresource"] = self.phrase(subresource)
        if "authors_title" in values:
            source_title = dict(phrase.values)["authors_title"][0]
            values["authors_title"] = self.translate_title(source_title)
        # A sentence may use the local name of a kind. A title or label keeps the Latin name.
        is_sentence = phrase.msgid.endswith(".")
        if is_sentence and "kind" in values:
            values["kind"] = self.translations.kind_names.in_prose(values["kind"])
        return values

    def fill(self, phrase: Phrase, values: Mapping[str, str]) -> str:
        """Return a translated UI string, with its placeholders filled from `values` instead of from the phrase."""
        if phrase.plural:
            return self.translations.ui_plural(phrase.msgid, phrase.plural, phrase.count, phrase.context, **values)
        return self.translations.ui(phrase.msgid, phrase.context, **values)

    def translate(self, source: Text, resolve: LinkResolver | None = None, *, has_images: bool = False) -> Text:
        """Return a text in this language, or in its source language if it has no published translation.

        Args:
            source: One block of a description, such as a paragraph.
            resolve: Finds the pages that relative links lead to. It is given only if the text is CommonMark.
            has_images: Whether the text may show images. Otherwise an image becomes a link.
        """
        if not source.text:
            return source
        shows_images = has_images and self.shows_images
        if self.translations.stays_as_written(source.text, source.context):
            text = self._prepare_source(source, resolve, shows_images=shows_images)
            return replace(source, text=text)

        result = self.translations.lookup(source.text, source.context)
        if result.state == "fallback":
            # The page marks the language of an untranslated text, for screen readers and for its notice.
            lang = language_tag(result.language)
            text = self._prepare_source(source, resolve, shows_images=shows_images)
        else:
            lang = ""
            text = self._prepare_translation(source, result.text, resolve, shows_images=shows_images)
        return replace(source, text=text, lang=lang, msgid=source.text, state=result.state, origin=result.origin)

    def _prepare_source(self, source: Text, resolve: LinkResolver | None, *, shows_images: bool) -> str:
        """Return an untranslated text with its markup ready for writers and its URLs replaced."""
        is_commonmark = resolve is not None
        text = _strip_heading_signs(source.text, source) if is_commonmark else source.text
        text = rewrite_urls(text, self.url_map)
        text = settle_unspaced_bold(text)
        if resolve is None:
            return text
        allowed_images = None if shows_images else ()  # None allows all.
        return read_inline(text, resolve, allowed_images)

    def _prepare_translation(
        self, source: Text, translation: str, resolve: LinkResolver | None, *, shows_images: bool
    ) -> str:
        """Return a translation with its markup ready for writers and its URLs replaced."""
        is_commonmark = resolve is not None
        text = _strip_heading_signs(translation, source) if is_commonmark else translation
        text = read_translation(
            text, source.text, is_markdown=is_commonmark, resolve=resolve or keep_target, shows_images=shows_images
        )
        return rewrite_urls(text, self.url_map)

    def label_title(self, title: str, *, is_draft: bool) -> str:
        """Return a title, with the draft label if it needs one. It is plain text, so that it reaches the navigation."""
        if not is_draft:
            return title
        return self.punctuation.annotate(title, self.phrase(phrases.DRAFT))

    def translate_title(self, title: str) -> str:
        """Return the title of a tag or of an alternative in this language."""
        # The message of `1. Basics` is `Basics`, as in any description.
        translated = str(title)
        for part in self._look_up_title(title):
            translated = translated.replace(part.source, part.text, 1)
        return self.label_title(translated, is_draft=self.is_draft_title(title))

    def is_draft_title(self, title: str) -> bool:
        """Return whether the translation of a title is a published draft."""
        return any(part.state == "draft" for part in self._look_up_title(title))

    def _look_up_title(self, title: str) -> list[Localized]:
        nodes = iter_translatable(parse_description(title).blocks)
        return [self.translations.lookup(node.text, node.context) for _, node in nodes]

    def find_title_lang(self, title: str) -> str:
        """Return the `lang` of a title that stays in a source language other than English, or else an empty string."""
        for result in self._look_up_title(title):
            if result.state == "fallback" and not self.translations.source.has_english(result.source):
                return language_tag(result.language)
        return ""

    def translate_url(self, url: str) -> str:
        """Return the URL that a link to another site opens in this language."""
        return self.translations.urls.get(url, url)

    def translate_urls(self, text: Text) -> Text:
        """Return a text whose links open their pages in this language, where a translator has named one."""
        return replace(text, text=rewrite_urls(text.text, self.translations.urls))

    def title_links(self, text: Text) -> Text:
        """Return a translation in which URLs get the same link titles as in its source text, translated."""
        is_translated = text.msgid and text.state != "fallback"
        if not is_translated or "://" not in text.text:
            return text
        source_text = rewrite_urls(text.msgid, self.url_map)
        return replace(text, text=present_links(text.text, source_text, self._translate_link_title))

    def _translate_link_title(self, title: LinkTitle) -> tuple[str, str]:
        """Return the text of a link's title, and its `lang` if it is untranslated. The URL's host is its msgctxt."""
        result = self.translations.lookup(title.text, title.host)
        shown = self.label_title(result.text, is_draft=result.state == "draft")
        lang = language_tag(result.language) if result.state == "fallback" else ""
        return shown, lang


def _strip_heading_signs(text: str, source: Text) -> str:
    """Drop the `#` signs of a text whose CommonMark source is a heading. The writer adds its own."""
    is_heading = isinstance(source, Paragraph) and source.level
    return text.strip("# ") if is_heading else text
