"""The names that prose uses for kinds in a language that writes them in its own script: 디플로이먼트 for Deployment.

They are the terms of the glossary's `kind` rows. Titles, types and code keep the Latin name.
"""

import re
from collections.abc import Iterator
from collections.abc import Set as AbstractSet
from functools import cached_property

from apiglot.config import language_of
from apiglot.i18n.glossary.terms import Glossary

_LANGUAGES = frozenset({"ko"})
"""Other languages inflect a translated name, and get it from the `forms` column."""
_WORD_END = "(?:(?![가-힣])|(?=[은는이가을를의에로으와과도만마당별부까보처인일임입여예였나란라든들끼용씩뿐다며고]))"
"""Only a particle or an ending may follow a name: 롤링 (rolling) does not mention 롤 (Role)."""


class KindNames:
    """The local names of kinds in one locale."""

    def __init__(self, locale: str, glossary: Glossary, custom_kinds: AbstractSet[str] = frozenset()) -> None:
        """Read the names from a glossary.

        Args:
            locale: The locale's code.
            glossary: Its first term for a kind is the one that Apiglot writes.
            custom_kinds: The kinds that are not Kubernetes' own. A built-in row does not apply to such a namesake.
        """
        self._spellings: dict[str, tuple[str, ...]] = {}
        if language_of(locale) not in _LANGUAGES:
            return
        for row in glossary.terms:
            if row.built_in and row.en in custom_kinds:
                continue
            if row.pos == "kind" and row.terms:
                self._spellings.setdefault(row.en, row.terms)

    def __bool__(self) -> bool:
        return bool(self._spellings)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, KindNames) and self._spellings == other._spellings

    def __hash__(self) -> int:
        return hash(tuple(self._spellings))

    def in_prose(self, kind: str) -> str:
        """Return the local name of a kind, or the Latin one if it has none."""
        spellings = self._spellings.get(kind)
        return spellings[0] if spellings else kind

    def find(self, text: str) -> Iterator[tuple[str, re.Match[str]]]:
        """Yield the kind and the match for each local name in a text. The start of a longer name is not a match."""
        if not self._spellings:
            return
        for match in self._pattern.finditer(text):
            yield self._kinds[match[0]], match

    @cached_property
    def _kinds(self) -> dict[str, str]:
        return {name: kind for kind, names in self._spellings.items() for name in names}

    @cached_property
    def _pattern(self) -> re.Pattern[str]:
        longest_first = sorted(self._kinds, key=len, reverse=True)
        return re.compile(rf"(?<!\w)(?:{'|'.join(map(re.escape, longest_first))}){_WORD_END}")
