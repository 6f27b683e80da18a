"""Fill placeholders, with Ukrainian cases (`{kind:gen}`) and Korean particles (`{kind|을를}`).

Braces that name no value are left as text. A Korean particle depends on how the preceding name is pronounced. The
glossary gives the reading of Latin names; a compound such as `VolumeAttachment` is read by its last word, and a gloss
in parentheses is skipped.
"""

import re
from collections.abc import Mapping
from functools import partial

from apiglot.config import language_of
from apiglot.i18n.glossary.kind_names import KindNames
from apiglot.i18n.glossary.terms import Glossary
from apiglot.text.literals import find_literals

CASES = ("nom", "gen", "dat", "acc", "ins", "loc", "voc")
_REQUIRED_CASES = frozenset(CASES) - {"voc"}
FORMS = (*CASES, *(f"{case}_pl" for case in CASES))
"""The modifiers that may follow a colon: `{kind:gen}`, `{kind:gen_pl}`."""


def decline(name: str, case: str, glossary: Glossary) -> str:
    """Return a name in a grammatical case, or unchanged if the glossary lacks that form."""
    term = glossary.by_name.get(name)
    if term is None:
        return name
    return dict(term.forms).get(case, name)


PARTICLE_PAIRS = {
    "을를": ("을", "를"),
    "은는": ("은", "는"),
    "이가": ("이", "가"),
    "과와": ("과", "와"),
    "으로": ("으로", "로"),
    "이라": ("이라", "라"),
}
"""The modifiers that may follow a bar, each with its form after a consonant and after a vowel."""
PAIR_BY_PARTICLE = {form: pair for pair, forms in PARTICLE_PAIRS.items() if pair != "이라" for form in forms}
"""The modifier of each particle, except 이라, which is also a verb ending."""

_GLOSS = re.compile(r"\s*[(\[\uff08][^()\[\]\uff08\uff09]*[)\]\uff09]\s*\Z")
"""The brackets at the end of `파드(Pod)`."""
_CAMEL = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|[0-9]+")
"""One word of `CSIDriver`, or a number."""
_QUOTES = "`'\"\u201c\u201d\u2018\u2019 "
# Unicode orders Hangul syllables in runs of 28: one without a final consonant, then one for each. Number 8 is ㄹ
# (rieul).
_FINALS = 28
_RIEUL = 8
_FIRST_SYLLABLE = 0xAC00
_LAST_SYLLABLE = 0xD7A3
_DIGITS = {"0": "영", "1": "일", "2": "이", "3": "삼", "4": "사", "5": "오", "6": "육", "7": "칠", "8": "팔", "9": "구"}
_LETTERS = {"L": "엘", "M": "엠", "N": "엔", "R": "알"}
"""Letters whose names end in a consonant; the others' names end in a vowel."""


def choose_particle(reading: str, pair: str) -> str:
    """Return the particle that follows a reading. An unknown reading is treated as ending in a vowel."""
    after_consonant, after_vowel = PARTICLE_PAIRS[pair]
    final = _final_consonant(reading)
    # ㄹ is the one consonant that takes 로, as a vowel does.
    if final == 0 or (final == _RIEUL and pair == "으로"):
        return after_vowel
    return after_consonant


def find_reading(name: str, glossary: Glossary) -> str:
    """Return the Hangul reading of a name, or an empty string if it is unknown."""
    bare = _GLOSS.sub("", name.strip(_QUOTES)).strip(_QUOTES)
    if not bare:
        return ""
    if _FIRST_SYLLABLE <= ord(bare[-1]) <= _LAST_SYLLABLE:
        return bare
    whole = glossary.by_name.get(bare)
    if whole is not None and whole.reading:
        return whole.reading
    words = _CAMEL.findall(bare)
    return _find_word_reading(words[-1], glossary) if words else ""


def _find_word_reading(word: str, glossary: Glossary) -> str:
    if word[0].isdigit():
        return _DIGITS[word[-1]]
    for spelling in (word, word.capitalize(), word.lower()):
        term = glossary.by_name.get(spelling)
        # The translation of a word is not its reading: a limit is 한도, but `limit` is read 리밋.
        if term is not None and term.reading:
            return term.reading
    # An unlisted acronym is spelled out: API, CSI, URL.
    return _LETTERS.get(word[-1], "이") if word.isupper() else ""


def _final_consonant(reading: str) -> int:
    """Return the index of the final consonant of the last syllable, or 0 if there is none."""
    if not reading or not _FIRST_SYLLABLE <= ord(reading[-1]) <= _LAST_SYLLABLE:
        return 0
    return (ord(reading[-1]) - _FIRST_SYLLABLE) % _FINALS


PLACEHOLDER = re.compile(r"(`?)\{(?P<name>[a-z_][a-z0-9_]*)(?:(?P<sign>[:|])(?P<modifier>[^{}\s]*))?\}(`?)")
"""An optional backtick, the name, `:` or `|`, the modifier, an optional backtick."""

MODIFIERS: Mapping[str, Mapping[str, frozenset[str]]] = {
    "uk": {":": frozenset(FORMS)},
    "ko": {"|": frozenset(PARTICLE_PAIRS)},
}
"""The modifiers of each language, by their separator."""


def fill_placeholders(
    text: str, values: Mapping[str, object], locale: str, glossary: Glossary, kind_names: KindNames | None = None
) -> str:
    """Fill the placeholders of a text, ignoring modifiers that the locale does not support.

    With `kind_names`, the text is prose: a kind gets its local name, unless the placeholder is in backticks.
    """
    if "{" not in text:
        return text
    fill = partial(_fill_placeholder, values=values, locale=locale, glossary=glossary, kind_names=kind_names)
    return PLACEHOLDER.sub(fill, text)


def _fill_placeholder(
    match: re.Match[str], values: Mapping[str, object], locale: str, glossary: Glossary, kind_names: KindNames | None
) -> str:
    before, name, sign, modifier, after = match.groups()
    if name not in values:
        return match[0]
    value = str(values[name])
    if kind_names and not _is_in_code(match.string, match.start("name")):
        value = kind_names.in_prose(value)
    if sign and modifier in MODIFIERS.get(language_of(locale), {}).get(sign, ()):
        if sign == ":":
            return before + decline(value, modifier, glossary) + after
        # A particle belongs to the sentence, so it goes outside the code span.
        return before + value + after + choose_particle(find_reading(value, glossary), modifier)
    return before + value + after


def _is_in_code(text: str, position: int) -> bool:
    return any(code.start < position < code.end for code in find_literals(text, ("code",)))


def find_missing_forms(locale: str, glossary: Glossary, names: tuple[str, ...]) -> tuple[str, ...]:
    """Return the names that have no Korean reading, or only some of their Ukrainian cases."""
    match language_of(locale):
        case "ko":
            return tuple(name for name in names if not find_reading(name, glossary))
        case "uk":
            declined = {term.en: dict(term.forms) for term in glossary.terms if term.forms}
            return tuple(name for name in names if name in declined and not _REQUIRED_CASES.issubset(declined[name]))
    return ()
