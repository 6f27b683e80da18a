"""Find the sentence boundaries of a text in any language.

>>> split_sentences("Set a unit, e.g. `Mi`. It is optional.")
['Set a unit, e.g. `Mi`.', 'It is optional.']
"""

import re
from functools import lru_cache
from itertools import pairwise

# The end of `done.`, `done."`, `done…`; not within `X.509` or `a.b`.
_STOP = re.compile(r"[.!?…]+[\"'”’»)\]]*(?=[ \t\n]|$)|[。！？]")  # noqa: RUF001
# `` `a. b` ``, `**a. b**`: a period in code or bold text does not end a sentence.
_CODE = re.compile(r"(?<!`)(`+)(?!`).{1,1000}?(?<!`)\1(?!`)|\*\*[^\s*][^*]{1,1000}\*\*", re.DOTALL)
# A character that can precede a word, as in `(e.g. roots`.
_WORD_BEGINS = re.compile(r"[\s(\[\"'“«/]")
_OPENING_BRACKETS, _CLOSING_BRACKETS = "([", ")]"
_FULL_WIDTH_STOP = re.compile("[。！？]")  # noqa: RUF001
_FULL_WIDTH_BRACKET = re.compile("[（［「『【《“]|(?P<closing>[）］」』】》”])")  # noqa: RUF001
_ENCLOSED_STOP = re.compile("[。！？]+[）］」』】》”)]+(?P<continuation>(?=[。！？、，；：的等之\u3041-\u3096]))?")  # noqa: RUF001
"""A stop before closing brackets. The sentence continues if a particle or another sign follows them."""

NEVER_FINAL = frozenset(
    {"e.g", "i.e", "eg", "ie", "vs", "cf", "approx", "incl", "resp", "a.k.a", "напр", "див", "англ", "т"}
)
"""Abbreviations that never end a sentence, in lower case and without the final period."""
SELDOM_FINAL = frozenset({"etc", "al", "ін", "no", "fig", "рис"})
"""Abbreviations that end a sentence only before a capital."""


def split_sentence(text: str) -> tuple[str, str]:
    """Return the first full sentence of a text and what follows it; the whole text if it has no full stop."""
    sentence, rest = split_sentence_for_msgid(text if text.isascii() else _mask_enclosed_stops(text))
    return text[: len(sentence)], text[len(text) - len(rest) :]


def split_sentence_for_msgid(text: str) -> tuple[str, str]:
    """Do the same as `split_sentence`, but overlook full-width brackets, as the stored msgids do."""
    if "." not in text and not _STOP.search(text):
        return text, ""
    # The second search is for a bracket that is never closed.
    end = _find_sentence_end(text, in_brackets=False) or _find_sentence_end(text, in_brackets=True) or len(text)
    return text[:end], text[end:].lstrip()


def _mask_enclosed_stops(text: str) -> str:
    """Hide the stops inside full-width brackets and quotation marks. The length of the text stays the same."""
    if not _FULL_WIDTH_STOP.search(text):
        return text
    characters = list(_move_stops_after_brackets(text))
    openings = []
    for bracket in _FULL_WIDTH_BRACKET.finditer(text):
        if not bracket["closing"]:
            openings.append(bracket.end())
        elif openings:
            inside = slice(openings.pop(), bracket.start())
            characters[inside] = ["x" if sign in ".!?…。！？" else sign for sign in characters[inside]]  # noqa: RUF001
    return "".join(characters)


def _move_stops_after_brackets(text: str) -> str:
    """Let a sentence end after its closing brackets, not before them. The length of the text stays the same."""

    def move_stop(match: re.Match[str]) -> str:
        sentence_continues = match["continuation"] is not None
        masked = "x" * len(match[0])
        return masked if sentence_continues else masked[:-1] + "。"

    return _ENCLOSED_STOP.sub(move_stop, text)


def split_sentences(text: str) -> list[str]:
    """Split a text at each full stop that is outside code spans and is not part of an abbreviation."""
    # Most texts are one sentence, with no stop before their last character.
    if text.strip() and not any(stop in text[:-1] for stop in ".!?…。！？"):  # noqa: RUF001
        return [text.strip()]
    masked = _mask_code(text)
    # `_ends_sentence` overlooks the stop in `Defaults to "TCP". Next`. It cannot change, because msgids depend on it.
    masked = re.sub(r"[\"'/](?=\. )", "x", masked)
    if _FULL_WIDTH_STOP.search(masked):
        masked = _move_stops_after_brackets(masked)
    ends = [match.end() for match in _STOP.finditer(masked) if _ends_sentence(masked, match)]
    sentences = [text[start:end].strip() for start, end in pairwise([0, *ends, len(text)])]
    return list(filter(None, sentences))


def _mask_code(text: str) -> str:
    if "`" not in text and "**" not in text:
        return text
    return _CODE.sub(lambda match: "x" * len(match[0]), text)


@lru_cache(maxsize=16_384)
def _find_sentence_end(text: str, *, in_brackets: bool) -> int:
    """Return where the first sentence ends, or 0. Full stops in brackets count only if `in_brackets`."""
    masked = _mask_code(text)
    depth = start = 0
    for match in _STOP.finditer(masked):
        if not in_brackets:
            before = masked[start : match.end()]
            depth += sum(map(before.count, _OPENING_BRACKETS)) - sum(map(before.count, _CLOSING_BRACKETS))
            start = match.end()
        if depth <= 0 and _ends_sentence(masked, match):
            return match.end()
    return 0


def _ends_sentence(text: str, match: re.Match[str]) -> bool:
    """Return whether a match of `_STOP` is the end of a sentence."""
    following = text[match.end() : match.end() + 40].lstrip()
    is_ambiguous = match[0].startswith((".", "…"))
    if not following or not is_ambiguous:
        return True
    # The sentence continues in `Is set (it matters.) here`.
    if match[0].endswith(")") and following[0].islower():
        return False
    before = text[max(0, match.start() - 40) : match.start()]
    word = _WORD_BEGINS.split(before)[-1].lower()
    is_ellipsis = match[0].startswith(("..", "…"))
    if is_ellipsis or word in SELDOM_FINAL:
        return following[:1].isupper()
    # A number at the very start is a list marker: `1. First`.
    is_list_marker = word.isdigit() and match.start() == len(word)
    return bool(word) and word not in NEVER_FINAL and not is_list_marker
