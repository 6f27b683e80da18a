"""Decide which language a text was written in. Every feature that depends on it asks here.

The API's text is in the language of the project's first locale. Apiglot's labels, the text that it adds to a CRD and
the descriptions of embedded Kubernetes types are English in every project.
"""

import re
from functools import cache, lru_cache

from apiglot.config import ENGLISH, language_of
from apiglot.i18n.built_in.descriptions import match_built_in
from apiglot.i18n.built_in.labels import load_built_in_labels
from apiglot.i18n.extraction.messages import Message, match_pattern
from apiglot.i18n.languages.locale_matching import uses_latin_script
from apiglot.i18n.languages.prose import has_other_script, is_plainly_english, is_prose, list_plain_words
from apiglot.record import Record

_COMPLETE_LANGUAGE = "uk"
"""Its built-in translations cover all the English that Apiglot and Kubernetes wrote, and so can identify it."""
_MENTION = re.compile(r"(?<![\w`“\"])English(?![\w`”\"])")
"""The word in `the English has no 5`, but not in the quotation `"English"`."""


class SourceLanguage(Record, frozen=True, kw_only=True):
    """The languages of a project's texts before translation."""

    locale: str = ENGLISH
    """The project's first locale."""
    is_kubernetes: bool = False
    """Whether the API has kinds. Only then does it contain text that its authors did not write."""
    english_titles: frozenset[str] = frozenset()
    """The titles that Apiglot gave to the API's groups and links."""

    @property
    def is_english(self) -> bool:
        """Whether every text is in one language, English."""
        return language_of(self.locale) == ENGLISH

    def of(self, text: str) -> str:
        """Return the source locale of one of the API's texts: the project's, or `en`."""
        if self.is_english:
            return self.locale
        if text in self.english_titles or (self.is_kubernetes and _is_foreign_english(text, self.locale)):
            return ENGLISH
        return self.locale

    def of_label(self, text: str) -> str:
        """Return the source locale of a UI string. It is English, unless a project's template has another script."""
        return self.locale if self.is_english or has_other_script(text) else ENGLISH

    def has_english(self, text: str) -> bool:
        """Return whether one of the API's texts is English, so that rules about English wording apply to it."""
        return language_of(self.of(text)) == ENGLISH

    def is_native(self, locale: str, written_in: str) -> bool:
        """Return whether a locale shows the texts of a source locale as they are, without messages or marks."""
        if locale == written_in:
            return True
        # `en-GB` adapts the texts of an English project. In any other, it is the project's English.
        return not self.is_english and language_of(locale) == written_in == ENGLISH

    def needs_catalogs(self, locale: str) -> bool:
        """Return whether a locale can have anything to translate. A Korean source still has English labels."""
        return locale != self.locale or not self.is_english


def name_language(locale: str) -> str:
    """Return the English name of a locale's language, such as `Japanese`, or its code if it is unknown."""
    language = language_of(locale)
    return "English" if language == ENGLISH else _load_language_names().get(language, language)


def reword_for_source(advice: str, locale: str) -> str:
    """Return advice that names a text's real source language: "the Japanese has no 5" for "the English has no 5"."""
    return advice if language_of(locale) == ENGLISH else _MENTION.sub(name_language(locale), advice)


@cache
def _load_language_names() -> dict[str, str]:
    from babel import Locale  # noqa: PLC0415 - slow to load, and English projects do not need it

    return dict(Locale(ENGLISH).languages)


@lru_cache(maxsize=65536)
def _is_foreign_english(text: str, locale: str) -> bool:
    """Return whether a text in a Kubernetes API of another language comes from Apiglot or from an embedded type."""
    if has_other_script(text):
        return False
    if match_pattern(text):
        return True
    if not uses_latin_script(locale):
        return is_prose(text, locale) or is_built_in_english(text)

    # Built-in translations do not cover every release of Kubernetes, nor the types of other projects.
    if is_plainly_english(text):
        return True
    if len(text.split()) > 1:
        # A paragraph such as "Valid values:" is translated as the label that it equals.
        key_without_context = ("", text)
        return is_built_in_english(text) or key_without_context in load_built_in_labels(locale).by_key
    # One word, such as "Optional.", can belong to several languages.
    return not list_plain_words(text) and is_built_in_english(text)


def is_built_in_english(text: str) -> bool:
    """Return whether a paragraph is known to be one of Apiglot's or of Kubernetes'."""
    return bool(match_built_in(_COMPLETE_LANGUAGE, [Message(msgid=text, domain="")]))
