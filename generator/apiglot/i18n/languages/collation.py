"""Sort titles in the alphabet of a language.

Unicode's order is not the reader's: it puts the Ukrainian є and ї after я, and every accented letter after z.
"""

import re
import unicodedata
from functools import cache

from apiglot.config import language_of

_CYRILLIC = "абвгґдђѓеєёжзѕиіїйјклљмнњопрстћќуўфхцчџшщъыьэюя"
_OWN_LETTERS = {
    "cs": "cč rř sš zž", "da": "zæøå", "es": "nñ", "fi": "zåäö", "hr": "cčć dđ sš zž", "hu": "oö uü", "nb": "zæøå",
    "nn": "zæøå", "no": "zæøå", "pl": "aą cć eę lł nń oó sś zźż", "ro": "aăâ iî sș tț", "sk": "aä cč oô sš zž",
    "sl": "cč sš zž", "sv": "zåäö", "tr": "cç gğ h\u0131 oö sş uü", "vi": "aăâ dđ eê oôơ uư",
}  # fmt: skip
"""The Latin letters that a language sorts apart. Each group is a plain letter and those that follow it."""
_WITHOUT_ALPHABET = frozenset({"ja", "zh"})
"""The order of Chinese characters depends on their pronunciation, which their code does not tell."""
_SEPARATOR, _DIGIT, _OWN_SCRIPT, _LATIN = range(4)
"""The classes of characters, in their order."""

_Rank = tuple[int, int, int]
"""A character's class, the position of its plain letter, and its position among the variants of that letter."""


def has_alphabet(locale: str) -> bool:
    """Return whether `collation_key` knows the order of a language."""
    return language_of(locale) not in _WITHOUT_ALPHABET


def collation_key(title: str, locale: str) -> list[_Rank]:
    """Return a sort key that ignores case and accents. In another script, Latin names come last."""
    ranks = _rank_letters(language_of(locale))
    key = []
    folded = unicodedata.normalize("NFC", title).casefold()
    without_punctuation = re.sub(r"[\W_]+", " ", folded).strip()
    for letter in without_punctuation:
        if letter in ranks:
            key.append(ranks[letter])
            continue
        # This also splits a Hangul syllable into its letters, whose codes are in alphabetical order.
        for part in unicodedata.normalize("NFD", letter):
            if not unicodedata.combining(part):
                key.append(ranks.get(part) or (_classify(part), ord(part), 0))
    return key


def _classify(letter: str) -> int:
    if not letter.isalpha():
        return _DIGIT if letter.isdigit() else _SEPARATOR
    return _LATIN if unicodedata.name(letter, "").startswith("LATIN") else _OWN_SCRIPT


@cache
def _rank_letters(language: str) -> dict[str, _Rank]:
    ranks = {letter: (_OWN_SCRIPT, position, 0) for position, letter in enumerate(_CYRILLIC)}
    for group in _OWN_LETTERS.get(language, "").split():
        for position, letter in enumerate(group):
            ranks[letter] = (_LATIN, ord(group[0]), position)
    return ranks
