"""Tell the script of a text from the Unicode names of its letters."""

from __future__ import annotations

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
_MAIN_SHARE = 2 / 3
"""More than half, so that a table of terms in two languages is in neither."""


@cache
def script_of(letter: str) -> str:
    """Return `CYRILLIC` for `ї`."""
    return unicodedata.name(letter, "").partition(" ")[0]


def name_script(script: str) -> str:
    """Return the words for a script in a message."""
    return "Chinese or Japanese" if script in SCRIPTS["Jpan"] else f"a language in {script.title()} script"


def find_foreign_scripts(page: str, locale: str, source_locale: str) -> frozenset[str]:
    """Return a page's scripts besides its locale's. A page can be untranslated, so Latin and the source's pass too."""
    scripts = KNOWN_SCRIPTS.intersection(map(script_of, set(page))) - {"LATIN"}
    if not scripts or find_script(locale) not in SCRIPTS:
        return frozenset()
    return scripts.difference(SCRIPTS[find_script(locale)], SCRIPTS.get(find_script(source_locale), ()))


def name_main_script(prose: str, scripts: frozenset[str]) -> str:
    """Name the commonest of some scripts, if they make up most of a page's prose."""
    letters: Counter[str] = Counter()
    for letter in filter(str.isalpha, prose):
        # A Chinese, Japanese or Korean character is a syllable, which takes about three letters.
        letters[script_of(letter)] += 3 if unicodedata.east_asian_width(letter) == "W" else 1
    count = sum(letters[script] for script in scripts)
    is_most = count >= max(_MIN_PAGE_LETTERS, _MAIN_SHARE * letters.total())
    return name_script(max(sorted(scripts), key=letters.__getitem__)) if is_most else ""
