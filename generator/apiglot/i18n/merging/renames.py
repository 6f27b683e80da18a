"""Pair the descriptions that changed only in the name of a renamed kind, type, field, parameter or operation.

A rename changes the path of a description, so the path cannot lead to its predecessor. If `Lamp/watts` is gone and
`Light/power` is new, "The watts of a Lamp." precedes "The power of a Light.": they differ only in words of those paths.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple
from urllib.parse import unquote

from apiglot.i18n.po.entries import MessageKey
from apiglot.text.plurals import fold_plural

PlacedText = tuple[str, MessageKey]
"""The path of a description, and one of its messages."""

_WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+|[^\W\d_A-Za-z]+")
"""A word or a part of a name: `CSI` and `Driver` in `CSIDriver`, or `page` and `size` in `page_size`."""
_MAX_CANDIDATES = 50
"""More texts than this can be alike only if they have hardly any words but names. Comparing them all is quadratic."""


class _Text(NamedTuple):
    key: MessageKey
    words: frozenset[str]
    names: frozenset[str]
    """The words of its path."""


def pair_renamed(removed: Sequence[PlacedText], added: Sequence[PlacedText]) -> Iterator[tuple[MessageKey, MessageKey]]:
    """Yield each added message with the removed one that it was before a rename, if there is one."""
    if not removed or not added:
        return
    old_texts, new_texts = _read_texts(removed), _read_texts(added)
    old_names, new_names = _collect_names(old_texts), _collect_names(new_texts)
    names = old_names | new_names
    # A text can also mention another renamed part, as that of `Lamp/spec` mentions `Bulb`.
    lost_names, gained_names = old_names - new_names, new_names - old_names

    by_other_words = defaultdict(list)
    for old in old_texts:
        by_other_words[old.words - names].append(old)

    def is_renamed(old: _Text, new: _Text) -> bool:
        has_same_context = old.key[0] == new.key[0]
        if not has_same_context or not old.words & new.words:
            return False
        if old.words == new.words:
            return old.names == new.names  # `page_size` became `pageSize`.
        loses_only_names = old.words - new.words - old.names <= lost_names
        gains_only_names = new.words - old.words - new.names <= gained_names
        return loses_only_names and gains_only_names

    for new in new_texts:
        similar = by_other_words.get(new.words - names, [])
        candidates = [old for old in similar[:_MAX_CANDIDATES] if is_renamed(old, new)]
        if candidates:
            yield new.key, _choose_closest(candidates, new).key


def _choose_closest(candidates: Iterable[_Text], new: _Text) -> _Text:
    return min(candidates, key=lambda old: (len(old.words ^ new.words), len(old.names ^ new.names)))


def _read_texts(placed: Iterable[PlacedText]) -> list[_Text]:
    return [_Text(key, _split_words(key[1]), _split_words(unquote(path))) for path, key in placed]


def _collect_names(texts: Iterable[_Text]) -> frozenset[str]:
    return frozenset(name for text in texts for name in text.names)


def _split_words(text: str) -> frozenset[str]:
    words = {fold_plural(word.lower()) for word in _WORD.findall(text)}
    # The article follows the name: "a Lamp", but "an Orb".
    return frozenset("a" if word == "an" else word for word in words)
