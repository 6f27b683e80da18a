"""Tell whether the values of `update --accept` quote all that has changed in a source text.

No file records who made an edit, and a merge can put two people's edits into one paragraph. So an author vouches only
for the sentences that she quotes.

>>> print(describe_unquoted("It opens. It is evry day.", "It closes. It is every day.", ["It is every day."]))
“It opens.” became “It closes.”; if the meaning is the same, add --accept 'It closes. It is every day.'
"""

import shlex
from collections.abc import Container, Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from apiglot.i18n.merging.cosmetic import is_cosmetic_change
from apiglot.i18n.review.text_search import Fit, TextSearch
from apiglot.text.sentences import split_sentences


class _Change(NamedTuple):
    """Consecutive sentences that gave way to others."""

    removed: list[str]
    added: list[str]

    @property
    def loses_sentence(self) -> bool:
        """Whether a sentence is gone. Nobody can quote that one, so the author quotes all that remain."""
        return len(self.added) < len(self.removed)

    def describe(self) -> str:
        removed, added = " ".join(self.removed), " ".join(self.added)
        if not removed:
            return f"“{added}” was added"
        if not added:
            return f"“{removed}” was removed or moved"
        return f"“{removed}” became “{added}”"


def describe_unquoted(old: str, new: str, quotes: Sequence[str]) -> str:
    """Return the changes from `old` to `new` that the quotes leave out, and what to type; "" if there are none."""
    if any(TextSearch(quote).measure(new) == Fit.WHOLE for quote in quotes):
        return ""
    sentences = split_sentences(new)
    changes = list(_iter_changes(split_sentences(old), sentences))
    changed_sentences = {sentence for change in changes for sentence in change.added}
    quoted = set(_iter_quoted_sentences(quotes, sentences, changed_sentences))

    unquoted = []
    for change in changes:
        required = sentences if change.loses_sentence else change.added
        if not quoted.issuperset(required):
            unquoted.append(change)
    if not unquoted:
        return ""

    if any(change.loses_sentence for change in unquoted):
        passage = new
    else:
        # A sentence such as "Defaults to false." would select other messages, so it goes with the one that was quoted.
        passage = _find_passage(sentences, changed_sentences | quoted)
    option = f"--accept {shlex.quote(' '.join(passage.split()))}"
    return f"{', and '.join(map(_Change.describe, unquoted))}; if the meaning is the same, add {option}"


def _find_passage(sentences: Sequence[str], wanted: Container[str]) -> str:
    """Return the text from the first to the last of the `wanted` sentences."""
    positions = [position for position, sentence in enumerate(sentences) if sentence in wanted]
    return " ".join(sentences[positions[0] : positions[-1] + 1])


def _iter_changes(old: list[str], new: list[str]) -> Iterator[_Change]:
    """Yield the differences between two lists of sentences, without the cosmetic ones."""
    for _, old_start, old_end, start, end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        removed, added = old[old_start:old_end], new[start:end]
        if len(removed) != len(added):
            yield _Change(removed, added)
            continue
        for was, now in zip(removed, added, strict=True):
            if not is_cosmetic_change(was, now):
                yield _Change([was], [now])


def _iter_quoted_sentences(quotes: Iterable[str], sentences: Sequence[str], changed: Container[str]) -> Iterator[str]:
    """Yield the sentence that each part of a quote stands for. Words that two changed sentences have stand for none."""
    for quote in quotes:
        for part in split_sentences(quote):
            closest = _find_closest_sentences(part, sentences)
            candidates = [sentence for sentence in closest if sentence in changed] or closest
            if len(candidates) == 1:
                yield candidates[0]


def _find_closest_sentences(quote: str, sentences: Iterable[str]) -> list[str]:
    fits = {}
    for sentence in sentences:
        # A copy from a page can have more than the sentence, such as the name of an enum value.
        fits[sentence] = max(TextSearch(quote).measure(sentence), TextSearch(sentence).measure(quote))
    best = max(fits.values(), default=Fit.NONE)
    return [sentence for sentence, fit in fits.items() if fit == best != Fit.NONE]
