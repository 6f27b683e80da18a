"""Fill a new glossary with the terms that the project's API uses."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence

from apiglot.bundled import bundled_path
from apiglot.config import ENGLISH
from apiglot.files.plan import Plan, plan_files
from apiglot.i18n.glossary.terms import Glossary, Term, parse_glossary
from apiglot.text.plurals import list_plurals
from apiglot.workspace.state import ProjectState

EMPTY_GLOSSARY = "en,pos,term,forbidden,note\n"
"""A new glossary. It has no `stems` column, so a term is checked as soon as someone translates it."""

_BUILT_IN_LANGUAGES = ("uk", "ko")
_NOUN = re.compile(
    r"\b(?i:an?|each|every|the|this) ([a-z]{3,})(?=[.,;:)]|$| (?:and|are|for|has|in|is|of|that|to|with)\b)"
)
"""A word between an article and the end of its phrase: `volume` in "the volume is full"."""
_NOT_TERMS = frozenset(
    "above beginning below case end example first following last latter next number one other same second".split()  # noqa: SIM905 - words in a row
)
_MIN_MESSAGES = 3
_MAX_OWN_TERMS = 40


def plan_glossary_seeds(project: ProjectState) -> Plan:
    """Plan the first terms of each glossary that is still as Apiglot wrote it, unless its language has a built-in one.

    Raises:
        ModelError: The model cannot be read.
    """
    existing = {}
    source = project.languages.source
    for locale in project.languages.targets:
        if source.is_native(locale, ENGLISH):
            continue
        path = project.languages.layout.glossary_path(locale)
        file = project.root / path
        if file.is_file() and not bundled_path("locales", locale, "glossary.csv").is_file():
            existing[path] = file.read_bytes()

    empty = {path: data for path, data in existing.items() if data.strip() == EMPTY_GLOSSARY.strip().encode()}
    messages = project.languages.api_messages if empty else ()
    english = [message.msgid for message in messages if source.has_english(message.msgid)]
    text = seed_glossary(english) if english else EMPTY_GLOSSARY
    if text == EMPTY_GLOSSARY:
        return Plan()
    return plan_files(dict.fromkeys(empty, text.encode()), empty)


def seed_glossary(msgids: Sequence[str]) -> str:
    """Return a glossary without translations: the known terms in an API's messages, and its own frequent nouns.

    The most frequent terms come first.
    """
    known = _read_known_terms()
    nouns = [Term(en=noun, pos="noun") for noun in _find_nouns(msgids)]
    counts = _count_messages([*known, *nouns], msgids)

    known_names = {term.en.lower() for term in known}
    api_terms = [noun for noun in nouns if noun.en not in known_names and counts[noun] >= _MIN_MESSAGES]
    api_terms.sort(key=lambda noun: (-counts[noun], noun.en))
    used = [term for term in known if counts[term]] + api_terms[:_MAX_OWN_TERMS]
    used.sort(key=lambda term: (-counts[term], term.en, term.pos))
    return EMPTY_GLOSSARY + "".join(f"{term.en},{term.pos},,,\n" for term in used)


def _read_known_terms() -> list[Term]:
    """Return the English side of the built-in glossaries."""
    terms = []
    for language in _BUILT_IN_LANGUAGES:
        glossary = parse_glossary(bundled_path("locales", language, "glossary.csv").read_text(encoding="utf-8"))
        terms += [Term(en=term.en, pos=term.pos) for term in glossary.terms if term.pos != "kind"]
    return list(dict.fromkeys(terms))


def _find_nouns(msgids: Iterable[str]) -> set[str]:
    """Return the words that are used as nouns, without the plurals of those among them."""
    nouns: set[str] = set()
    for msgid in msgids:
        nouns.update(_NOUN.findall(msgid))
    plurals = {plural for noun in nouns for plural in list_plurals(noun)}
    return nouns - plurals - _NOT_TERMS


def _count_messages(terms: Sequence[Term], msgids: Iterable[str]) -> Counter[Term]:
    """Return the number of messages in which the checks would find each term."""
    from apiglot.i18n.checks.terms import TermIndex, normalize_term  # noqa: PLC0415 - most runs seed nothing

    index = TermIndex(Glossary(terms=tuple(terms)))
    by_name: Counter[str] = Counter()
    for msgid in msgids:
        by_name.update(index.terms(msgid).keys())
    return Counter({term: by_name[normalize_term(term)] for term in terms})
