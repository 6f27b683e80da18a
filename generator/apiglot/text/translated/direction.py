"""Keep the direction of UI strings and of values in a right-to-left language.

The Unicode bidirectional algorithm gives punctuation at the edge of a Latin phrase the direction of the sentence, so a
Hebrew page shows `-1` as `1-`, and `C++` as `++C`. `find_values` finds such phrases, and isolation.py wraps them.

>>> list(find_values("אב C++ גד Pod"))
[(3, 6)]
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from functools import cache

_RIGHT_TO_LEFT_MARK = "\u200f"
_START_ISOLATE, _END_ISOLATE = "\N{FIRST STRONG ISOLATE}", "\N{POP DIRECTIONAL ISOLATE}"
# The bidirectional classes of Hebrew and Arabic letters. Latin ones have "L".
_RIGHT_TO_LEFT = frozenset({"R", "AL"})

_LETTER = r"A-Za-z\u00b5\u00c0-\u024f"
# Arabic and Persian digits.
_LOCAL_DIGIT = r"\u0660-\u0669\u06f0-\u06f9"
_ALNUM = rf"{_LETTER}0-9{_LOCAL_DIGIT}"
_SIGN = r"!#$%&*+,\-./:;<=>?@\\^_`|~\u00a3\u00b0\u00b1\u20ac\u2212\u2264\u2265"
_OPEN, _CLOSE = r"[(\[{]", r"[)\]}]"
_INSIDE = rf"[{_ALNUM}{_SIGN} \x22']"
# Up to three levels of brackets, of any kind: `{"a": [1, -2]}`, `[0, 1)`. `\x22` is the double quote.
_ONE_LEVEL = rf"{_OPEN}{_INSIDE}*{_CLOSE}"
_TWO_LEVELS = rf"{_OPEN}(?:{_INSIDE}|{_ONE_LEVEL})*{_CLOSE}"
_BRACKETED = rf"{_OPEN}(?:{_INSIDE}|{_TWO_LEVELS})*{_CLOSE}"
# Printable ASCII in double or single quotes, without a space at either end.
_QUOTED = r"\x22(?! )[ !#-~]*(?<! )\x22|'(?! )[ -&(-~]*(?<! )'"
# One unit of a phrase: a character, a bracketed or quoted value, or an apostrophe inside a word.
_PART = (
    rf"[{_ALNUM}{_SIGN}]|{_BRACKETED}"
    rf"|(?<=[{_ALNUM}])'(?=[{_LETTER}])"  # `it's`
    rf"|(?<![{_ALNUM}])(?:{_QUOTED})"  # A quotation, which cannot start inside a word.
)
_JOINERS = ("-", "/", "=", r"\+", "&", r"\|", ">", "<", "--", "->", "<-", "=>", "<=", ">=")
"""Between words, these belong to the sentence. Browsers mirror arrows and comparisons, as its direction requires."""
_NOT_AT_START = (
    # The sentence's punctuation, unlike the start of `!=`, `:8080` or `./logs`.
    r"[,;]|[:!?](?![=:\w])|(?<=[^ (-])[:!?](?![=:])|\.+(?![./\w])",
    # Hebrew attaches a prefix with a hyphen, as Arabic does after a tatweel. Two hyphens and a word are a flag.
    r"(?<=[\u05d0-\u05ea\u0640])-(?!-[A-Za-z])",
    # A full stop or slash that touches a Hebrew word.
    r"(?<=[\u05d0-\u05ea])[./]",
    # A joiner, unless it starts a comparison such as `> 0`.
    rf"(?![<>]=? -?\d)(?:{'|'.join(_JOINERS)}) ",
)
_NOT_AT_END = (
    # The sentence's punctuation, unlike the end of `../..`.
    r"(?<=[.,;:!? ])(?<!/\.\.)",
    # A hyphen or slash that attaches a Hebrew or Arabic word.
    r"(?<=[-/])(?=[\u05d0-\u05ea\u0621-\u064a\u0671-\u06d3])",
    *(f"(?<= {joiner})" for joiner in _JOINERS),
)
# Signs between letters keep their order, as in `kubectl get --all`. So does a quantity such as `1.5 GiB`.
_WORDS = rf"[{_LETTER}](?:.*[{_LETTER}0-9])?"
_QUANTITY = rf"\d+(?:[.,:]\d+)*[{_LETTER}0-9 ]*|[{_LOCAL_DIGIT}].*"

# These four are also the expressions of assets/direction.js, so they have only syntax that JavaScript reads alike.
RIGHT_TO_LEFT_LETTER = re.compile(r"[\u0590-\u065f\u066e-\u06ef\u06fa-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]")
LATIN_PHRASE = re.compile(
    rf"(?! |{'|'.join(_NOT_AT_START)})"
    rf"(?:{_PART}|(?<![.,;!? ]) ){{1,300}}"  # A space continues the phrase, except after punctuation or a space.
    rf"(?!{'|'.join(_NOT_AT_END)})",
    re.ASCII,
)
"""Words, numbers and signs up to the next right-to-left word or punctuation mark: `kubectl get --all`."""
SAFE_PHRASE = re.compile(rf"^(?:{_WORDS}|{_QUANTITY}|.|{'|'.join(_JOINERS)})$", re.ASCII)
"""A phrase that browsers put in the right order by themselves."""
LATIN_SENTENCE = re.compile(r"[A-Za-z]{2},? [A-Za-z]{2}")
"""In a text without right-to-left letters, this tells an untranslated sentence from a value that stands alone."""


@cache
def is_right_to_left(locale: str) -> bool:
    """Return whether a locale is written from right to left. The theme knows that only of its own languages."""
    import babel  # noqa: PLC0415 - slow to load, and most commands do not need it

    try:
        return babel.Locale.parse(locale.replace("_", "-"), sep="-").text_direction == "rtl"
    except ValueError, babel.UnknownLocaleError:
        return False


def find_values(text: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each value, such as `-1` or `C++`, whose signs right-to-left text would move."""
    if RIGHT_TO_LEFT_LETTER.search(text) or not LATIN_SENTENCE.search(text):
        for phrase in LATIN_PHRASE.finditer(text):
            if not SAFE_PHRASE.match(phrase[0]):
                yield phrase.span()


def mark_direction(text: str) -> str:
    """Put a right-to-left mark before a right-to-left text that starts with a Latin name.

    A page takes the direction of a UI string from its first letter, because an untranslated one has no language.
    """
    if text.isascii():
        return text
    directions = _list_directions(text)
    if _RIGHT_TO_LEFT.isdisjoint(directions) or directions[0] != "L":
        return text
    return _RIGHT_TO_LEFT_MARK + text


def join_by_direction(phrases: Sequence[str], separator: str) -> str:
    """Join UI strings for a right-to-left page. If only some are translated, each keeps its own direction.

    Otherwise a browser would put the last value of one string beside the words of the next.
    """
    first_directions = {directions[0] for directions in map(_list_directions, phrases) if directions}
    is_mixed = "L" in first_directions and len(first_directions) > 1
    if not is_mixed:
        return separator.join(phrases)
    return _RIGHT_TO_LEFT_MARK + separator.join(_START_ISOLATE + phrase + _END_ISOLATE for phrase in phrases)


def _list_directions(text: str) -> list[str]:
    """Return the bidirectional class of each character that has a direction of its own."""
    return [kind for kind in map(unicodedata.bidirectional, text) if kind == "L" or kind in _RIGHT_TO_LEFT]
