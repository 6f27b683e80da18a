"""Find the punctuation of a locale. CLDR has the separator of lists, but neither colons nor brackets."""

from functools import cache

from msgspec.structs import replace

from apiglot.config import language_of
from apiglot.i18n.languages.locale_matching import find_script, uses_latin_script
from apiglot.text.translated.punctuation import ENGLISH_PUNCTUATION, Punctuation

_FULL_WIDTH = Punctuation(colon="：", semicolon="；", stop="。", opening="（", closing="）")  # noqa: RUF001
_BY_SCRIPT = {
    "Arab": Punctuation(comma="\u060c ", semicolon="\u061b "),
    "Hans": _FULL_WIDTH,
    "Hant": _FULL_WIDTH,
    "Jpan": _FULL_WIDTH,
}
_BY_LANGUAGE = {"fr": Punctuation(colon="\u00a0: ", semicolon="\u202f; ")}


@cache
def find_punctuation(locale: str) -> Punctuation:
    """Return the punctuation of a locale. An unknown locale gets that of English."""
    # Lists in Latin or Cyrillic letters have commas, so most builds need not load CLDR's data.
    if uses_latin_script(locale) or find_script(locale) == "Cyrl":
        return _BY_LANGUAGE.get(language_of(locale), ENGLISH_PUNCTUATION)
    punctuation = _BY_SCRIPT.get(find_script(locale), ENGLISH_PUNCTUATION)
    return replace(punctuation, comma=_find_list_separator(locale) or punctuation.comma)


def _find_list_separator(locale: str) -> str:
    """Return CLDR's sign between the middle items of a list, or "" if it has a word or only a space there."""
    from babel import Locale, UnknownLocaleError  # noqa: PLC0415 - slow to load

    try:
        patterns = Locale.parse(f"{language_of(locale)}_{find_script(locale)}").list_patterns
    except UnknownLocaleError, ValueError:
        return ""
    separator = patterns["standard"].get("middle", "").format("", "")
    return "" if separator.isspace() or any(map(str.isalpha, separator)) else separator
