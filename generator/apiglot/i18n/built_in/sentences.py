"""Pair the sentences of a translation with those of its source, so that each can be reused by itself."""

import re

from apiglot.text.literals import find_literals
from apiglot.text.sentences import split_sentences

_NUMBER_OR_NAME = re.compile(r"\d+|[A-Za-z][a-z]+[A-Z][A-Za-z]*[^\Ws]", re.ASCII)
"""What a translation copies, besides URLs: a number or a CamelCase name."""
_LENGTH_TOLERANCE = 2.0
"""How much a sentence's share of the translation may differ from its share of the source."""
_SHORT_SENTENCE = 20
"""Characters that are added to both lengths, so that a short sentence may differ more."""
_WIDE_STOPS = ("。", "！", "？")  # noqa: RUF001


def pair_sentences(original: str, translation: str) -> list[tuple[str, str]]:
    """Return each source sentence with its translation; the whole texts if they do not clearly correspond."""
    sources, targets = split_sentences(original), split_sentences(translation)
    is_rejoinable = " ".join(sources) == original and translation in {" ".join(targets), join_sentences(targets)}
    if not is_rejoinable or len(sources) != len(targets) or not _sentences_correspond(sources, targets):
        return [(original, translation)]
    return list(zip(sources, targets, strict=True))


def join_sentences(sentences: list[str]) -> str:
    """Join sentences with spaces, except after the full-width stops of Chinese and Japanese."""
    spaced = (sentence if sentence.endswith(_WIDE_STOPS) else f"{sentence} " for sentence in sentences)
    return "".join(spaced).rstrip()


def _sentences_correspond(sources: list[str], targets: list[str]) -> bool:
    """Return whether each pair has a plausible ratio of lengths, and no number, name or URL has moved to another."""
    scale = sum(map(len, targets)) / sum(map(len, sources))
    for position, (source, target) in enumerate(zip(sources, targets, strict=True)):
        ratio = (len(target) / scale + _SHORT_SENTENCE) / (len(source) + _SHORT_SENTENCE)
        if not 1 / _LENGTH_TOLERANCE < ratio < _LENGTH_TOLERANCE:
            return False
        for literal in find_literals(source, ("url",), also=_NUMBER_OR_NAME):
            if literal.text not in target and _has_moved(literal.text, position, sources, targets):
                return False
    return True


def _has_moved(literal: str, position: int, sources: list[str], targets: list[str]) -> bool:
    """Return whether another sentence's translation has a literal that its own source lacks.

    A translation may leave out a name, such as the field's own, that a later sentence repeats.
    """
    others = list(zip(sources, targets, strict=True))
    del others[position]
    return any(literal in target and literal.lower() not in source.lower() for source, target in others)
