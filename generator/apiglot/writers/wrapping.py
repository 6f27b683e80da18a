"""Find where a long name may wrap. In a host's table, one unbreakable word can push every description out of view."""

from __future__ import annotations

import re
from string import punctuation

_MAX_WORD = 16
"""Two columns of this many monospaced letters fit the screen of a phone."""
_MAX_UNBROKEN = 24
"""A run of letters may be a word of some language, so it is cut only above this length."""
_LONG_WORD = re.compile(rf"[!-~]{{{_MAX_WORD + 1},}}")
_SEPARATORS = re.compile(r"(?<=[./_,;=|&?-])(?=[^./])|(?<=[\])])(?=\w)")
_HUMPS = re.compile(r"(?<=[a-z0-9])(?=[A-Z])")


def split_at_break_points(text: str) -> list[str]:
    """Cut a text wherever a line may need to break inside a word: `spec.template.`, `containers`."""
    pieces, start = [], 0
    for word in _LONG_WORD.finditer(text):
        position = word.start()
        for length in _measure_chunks(word[0])[:-1]:
            position += length
            pieces.append(text[start:position])
            start = position
    return [*pieces, text[start:]]


def _measure_chunks(word: str) -> list[int]:
    """Return the lengths of the fewest chunks. They end at punctuation if possible, or else before a capital."""
    lengths = [0]
    for segment in _SEPARATORS.split(word):
        for part in _HUMPS.split(segment) if len(segment) > _MAX_WORD else (segment,):
            is_word = len(part) <= _MAX_UNBROKEN and part.strip(punctuation).isalpha()
            step = len(part) if is_word else _MAX_WORD
            for start in range(0, len(part), step):
                length = min(step, len(part) - start)
                if lengths[-1] and lengths[-1] + length > _MAX_WORD:
                    lengths.append(0)
                lengths[-1] += length
    return lengths
