"""Find the names of kinds in descriptions, so that writers can link them.

In "All StorageClasses, or one StorageClass", the first name becomes a link. Local names, such as 데몬셋 for DaemonSet,
count too.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from itertools import chain

from apiglot.document.nodes import KindWord, Link
from apiglot.i18n.glossary.kind_names import KindNames
from apiglot.text.plurals import list_singulars

_NAME = re.compile(
    r"\{[^}]{0,1000}\}"  # `{StorageClass}`: a placeholder matches whole, so the words in it are skipped.
    r"|(?<![\w./@:-])"  # Not the end of a longer name: `v1/StorageClass`.
    r"[A-Z][A-Za-z0-9]+"  # `StorageClass`
    r"(?![A-Za-z0-9_/@-]|\.[A-Za-z])"  # Not the start of one: `StorageClass-1`, `StorageClass.parameters`.
)
_CAPITALIZED = re.compile(r"[A-Z][A-Za-z0-9]+")


@lru_cache(maxsize=32_768)
def _capitalized_words(text: str) -> frozenset[str]:
    return frozenset(_CAPITALIZED.findall(text))


def _rank_match(named_match: tuple[str, re.Match[str]]) -> tuple[int, int]:
    """Of overlapping matches, the leftmost wins, and then the longest."""
    _, match = named_match
    return match.start(), -match.end()


class Mentions:
    """Tracks one description: only the first mention of each kind is linked, and never on the kind's own pages."""

    def __init__(self, kinds: Mapping[str, KindWord], src_uri: str, local_names: KindNames | None = None) -> None:
        self._local_names = local_names
        self._kinds = kinds
        self._src_uri = src_uri
        self._seen: set[str] = set()

    def may_occur(self, text: str) -> bool:
        """Return whether a text is worth searching. Most are not."""
        local_names = (kind for kind, _ in self._find_local_names(text))
        return any(map(self._lookup, chain(_capitalized_words(text), local_names)))

    def find(self, prose: str) -> Iterator[tuple[int, int, Link]]:
        """Yield the start, end and target of each word to link in a run of text without code or links."""
        names = [(match[0], match) for match in _NAME.finditer(prose)]
        names += self._find_local_names(prose)
        last_link_end = 0
        for name, match in sorted(names, key=_rank_match):
            if match.start() >= last_link_end and (kind := self._lookup(name)):
                self._seen.add(kind.word)
                last_link_end = match.end()
                yield match.start(), match.end(), kind.link

    def _find_local_names(self, text: str) -> Iterable[tuple[str, re.Match[str]]]:
        return self._local_names.find(text) if self._local_names else ()

    def _lookup(self, word: str) -> KindWord | None:
        """Return the kind that a word such as `ConfigMap` or `NetworkPolicies` names, unless it gets no link here."""
        kind = next((self._kinds[name] for name in (word, *list_singulars(word)) if name in self._kinds), None)
        if kind is None or self._src_uri in kind.own or kind.word in self._seen:
            return None
        return kind
