"""Tell the script of a text from the Unicode names of its letters."""

import unicodedata
from collections import Counter
from functools import cache

from apiglot.i18n.languages.locale_matching import find_script

SCRIPTS = {
    "Arab": {"ARABIC"}, "Beng": {"BENGALI"}, "Cyrl": {"CYRILLIC"}, "Deva": {"DEVANAGARI"}, "Grek": {"GREEK"},
    "Hans": {"CJK"}, "Hant": {"CJK"}, "Hebr": {"HEBREW"}, "Jpan": {"CJK", "HIRAGANA", "KATAKANA"},
    "Kore": {"HANGUL"}, "Latn": {"LATIN"}, "Thai": {"THAI"},
}  # fmt: skip
"""ISO 15924 codes, with the first word of the Unicode names of their letters."""
KNOWN_SCRIPTS = frozenset().union(*SCRIPTS.values())
_MIN_PAGE_LETTERS = 20


@cache
def script_of(letter: str) -> str:
    """Return `CYRILLIC` for `ї`."""
    return unicodedata.name(letter, "").partition(" ")[0]


def name_script(script: str) -> str:
    """Return the words for a script in a message."""
    return "Chinese or Japanese" if script in SCRIPTS["Jpan"] else f"a language in {script.title()} script"


def name_foreign_script(page: str, locale: str, source_locale: str, share: float) -> str:
    """Name a script that is not the locale's, if it has at least a share of a page's letters.

    A page can be untranslated, so Latin and the script of the source language always pass.
    """
    foreign = KNOWN_SCRIPTS.intersection(map(script_of, set(page))) - {"LATIN"}
    foreign = foreign.difference(*(SCRIPTS.get(find_script(code), ()) for code in (locale, source_locale)))
    if not foreign or find_script(locale) not in SCRIPTS:
        return ""
    letters: Counter[str] = Counter()
    for letter, count in Counter(filter(str.isalpha, page)).items():
        name = name_script(script_of(letter)) if script_of(letter) in foreign else ""  # Japanese has three scripts.
        # A Chinese, Japanese or Korean character is a syllable, which takes about three letters.
        letters[name] += 3 * count if unicodedata.east_asian_width(letter) == "W" else count
    largest = max(sorted(map(name_script, foreign)), key=letters.__getitem__)
    return largest if letters[largest] >= max(_MIN_PAGE_LETTERS, share * letters.total()) else ""
