"""Find a term in English texts or in translations, in any inflected form.

A search for "policy" also finds "policies". A translated term is matched without its ending.
"""

import re
import unicodedata
from collections.abc import Iterable

from apiglot.i18n.glossary.terms import WORD_START, Glossary, Term, compile_stems, derive_stems
from apiglot.text.inline import list_urls
from apiglot.text.literals import find_literals, replace_literals
from apiglot.text.urls import end_known_urls

_REMARK = re.compile(r"\([^()]*\)")
_APOSTROPHES = str.maketrans("'\N{RIGHT SINGLE QUOTATION MARK}", "\N{MODIFIER LETTER APOSTROPHE}" * 2)


class TermSearch:
    """One term of one locale. It is looked for in the English if it is English, and otherwise in the translations."""

    def __init__(self, term: str, glossary: Glossary, msgids: Iterable[str]) -> None:
        """Decide the term's language: by the glossary, or else by whether one of the `msgids` has it."""
        self._english = _compile_english(term)
        normalized = _normalize(term)
        rows = [row for row in glossary.terms if normalized in _list_spellings(row)]
        self._spellings = _compile_spellings(normalized, rows)
        self._stems = [compile_stems(row.stems) for row in rows if row.stems and _is_spaced(normalized)]

        is_listed_in_english = any(_normalize(row.en) == normalized for row in glossary.terms)
        is_listed_as_translation = bool(rows)
        if is_listed_in_english:
            self.is_english = True
        elif is_listed_as_translation:
            self.is_english = False
        else:
            self.is_english = any(map(self._is_in_english, msgids))

    def matches(self, msgid: str, translations: Iterable[str]) -> bool:
        """Return whether a message has the term outside code and URLs."""
        if self.is_english:
            return self._is_in_english(msgid)
        return any(self._is_in_translation(translation, msgid) for translation in translations)

    def _is_in_english(self, msgid: str) -> bool:
        return bool(self._english.search(_drop_literals(msgid)))

    def _is_in_translation(self, translation: str, msgid: str) -> bool:
        if "://" in translation:
            translation = end_known_urls(translation, list_urls(msgid))
        prose = _drop_literals(translation).translate(_APOSTROPHES)
        # Neither pattern is enough: «под» also starts «подія», and a row's stems match all its synonyms.
        for match in self._spellings.finditer(prose):
            if not self._stems or any(stems.match(prose, match.start()) for stems in self._stems):
                return True
        return False


def _drop_literals(text: str) -> str:
    return replace_literals(text, find_literals(text), " ")


def _normalize(term: str) -> str:
    text = unicodedata.normalize("NFC", _REMARK.sub("", term))
    return " ".join(text.translate(_APOSTROPHES).lower().split())


def _list_spellings(row: Term) -> set[str]:
    forms = [form for _, form in row.forms]
    return set(map(_normalize, (*row.terms, *forms)))


def _is_spaced(term: str) -> bool:
    """Return whether a term is in a script that sets words apart. Korean joins them into compounds."""
    return not any(unicodedata.east_asian_width(character) == "W" for character in term)


def _compile_english(term: str) -> re.Pattern[str]:
    """Return a pattern for whole words, of which the last can have the ending of a plural or of a verb."""
    *opening, last = re.findall(r"\w+", term) or [term]
    stem, letter = re.escape(last[:-1]), re.escape(last[-1])
    # An ending includes the last letter, which can double or change: "stopped", "policies", "scaling".
    endings = [f"{letter}(?:s|es|{letter}?ed|{letter}?ing)?"]
    if last.endswith("y"):
        endings.append("ie[sd]")
    if last.endswith("e"):
        endings += ["ed", "ing"]
    words = [*map(re.escape, opening), f"{stem}(?:{'|'.join(endings)})"]
    return re.compile(r"\b" + r"\W+".join(words) + r"\b", re.IGNORECASE)


def _compile_spellings(term: str, rows: list[Term]) -> re.Pattern[str]:
    """Return a pattern for a translated term and the forms that its glossary rows list, without their endings."""
    if not _is_spaced(term):
        return re.compile(r"\s*".join(map(re.escape, term.split())), re.IGNORECASE)

    spellings = [term]
    for row in rows:
        forms = [_normalize(form) for _, form in row.forms]
        if term in forms:
            spellings += forms
    return re.compile(f"{WORD_START}(?:{derive_stems(tuple(spellings))})", re.IGNORECASE)
