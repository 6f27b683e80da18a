"""Turn the descriptions on translated pages into checked candidates for the catalogs."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from apiglot.harvest.alignment import iter_sentences
from apiglot.harvest.api_index import PageText
from apiglot.harvest.markup import insert_placeholders, match_markup
from apiglot.harvest.matching import Match, match_description
from apiglot.harvest.results import Candidate, Outcome, PageReport
from apiglot.i18n.checks.finding import Context
from apiglot.i18n.checks.formatting import apply_safe_fixes
from apiglot.i18n.checks.length import LengthLimits
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.pair import MaskedText, Pair
from apiglot.i18n.entries import Entry
from apiglot.i18n.messages import Message, match_pattern
from apiglot.i18n.texts import Path, find_untrimmed_descriptions, iter_descriptions
from apiglot.model.api import Api

_WORD = re.compile(r"[^\W\d_]+")
_FUNCTION_WORD = re.compile(r"\b(?:the|is|are|of|that|be|for|this|will|to)\b(?![-/])", re.IGNORECASE)
_LEADING_NAME = re.compile(r"`?([A-Za-z][A-Za-z0-9]*)`?(?![\w.-])")
_ENGLISH_SHARE = 0.85
"""A text with this share of its words in the English is untranslated, perhaps from another release."""
_MIN_ENGLISH_WORDS = 4
_BLOCKING_WARNINGS = frozenset({
    "language-wrong", "sentence-missing", "sentence-added", "length-unusual", "negation-missing", "meaning-reversed",
    "value-different", "default-different", "unit-different", "comparison-different", "stage-different",
    "identifier-missing",
})  # fmt: skip
"""The warnings that make a text doubtful. `update --accept` holds back those with other warnings about content."""


class Harvester:
    """Collect the pages of one locale with `add_page`, then check them together with `finish`."""

    def __init__(self, api: Api, messages: Iterable[Message], context: Context) -> None:
        self._shown = {described.path: described.text for described in iter_descriptions(api)}
        self._full = self._shown | find_untrimmed_descriptions(api)
        self._messages = {path: message for message in messages for path in message.paths}
        self._flags = {message.key: message.flags for message in self._messages.values()}
        self._fields = {each.name: [field.name for field in each.fields] for each in api.definitions()}
        self._context = context
        self._pages: list[PageReport] = []

    def add_page(self, page: str, texts: Sequence[PageText], problem: str = "") -> None:
        """Match the descriptions of a page to messages. A repeated description is reported once."""
        unique: dict[tuple[Path | str, str], PageText] = {}
        paths_by_text: dict[str, set[Path]] = {}
        for text in texts:
            if text.text:
                unique.setdefault((text.path or text.label, text.text), text)
                paths_by_text.setdefault(text.text, set()).update([text.path] if text.path else [])
        counts = Counter((text.path or text.label, text.text) for text in texts)
        outcomes = []
        for key, text in unique.items():
            outcome = self._match(text, paths_by_text[text.text])
            outcomes.append(
                replace(outcome, found=tuple(replace(c, page=page, count=counts[key]) for c in outcome.found))
            )
        missing = tuple(map(_format_path, self._find_missing(texts)))
        self._pages.append(PageReport(page=page, texts=tuple(outcomes), missing=missing, problem=problem))

    def finish(self) -> tuple[PageReport, ...]:
        """Run the translation checks, with length limits learned from all pages, and return the reports."""
        entries = {
            (each.key, each.msgstr): Entry(msgid=each.key[1], msgstr=each.msgstr, flags=self._flags[each.key])
            for page in self._pages
            for outcome in page.texts
            for each in outcome.found
            if each.is_usable
        }
        limits = LengthLimits(map(Pair, entries.values()))
        doubts = {key: self._run_checks(entry, limits) for key, entry in entries.items()}

        def review(outcome: Outcome) -> Outcome:
            found = tuple(replace(c, doubt=doubts[c.key, c.msgstr]) if c.is_usable else c for c in outcome.found)
            why = "; ".join(dict.fromkeys(filter(None, (*(each.problem for each in found), outcome.why))))
            return replace(outcome, found=found, why=why, state="doubtful" if why else "taken") if found else outcome

        return tuple(replace(page, texts=tuple(map(review, page.texts))) for page in self._pages)

    def _run_checks(self, entry: Entry, limits: LengthLimits) -> str:
        findings = check_translation(entry, self._context, limits)
        return next(
            (each.advice for each in findings if each.severity == "error" or each.check in _BLOCKING_WARNINGS), ""
        )

    def _find_missing(self, texts: Sequence[PageText]) -> Iterator[Path]:
        """Yield the descriptions that the API has for the types on a page, but that the page did not give."""
        present = {text.path for text in texts if text.text}
        for owner in dict.fromkeys(text.path.owner for text in texts if text.path):
            paths = (Path(owner=owner, field=field) for field in ("", *self._fields.get(owner, ())))
            yield from (path for path in paths if path not in present and path.at(1) in self._messages)

    def _match(self, text: PageText, same_text: set[Path]) -> Outcome:
        path = text.path
        if path is None or not self._full.get(path):
            why = "not in the API" if path is None else "the API has no description for it"
            return Outcome(label=text.label, state="orphan", why=why)
        outcome = Outcome(label=text.label, path=_format_path(path), state="english")
        if path.at(1) not in self._messages:
            return replace(outcome, state="kept", why="Apiglot's pages omit this boilerplate", needed=False)
        if _is_english(text.text, f"{self._full[path]} {text.english}"):
            return outcome
        misplaced = self._check_placement(text.text, path, same_text)
        matches = match_description(text.text, text.english, self._full[path], self._shown[path])
        messages = [
            (self._messages[at], each) for n, each in enumerate(matches, 1) if (at := path.at(n)) in self._messages
        ]
        found = tuple(
            self._create_candidate(message, match._replace(doubt=misplaced or match.doubt))
            for message, match in messages
            if match.translation and not _is_english_prose(match.translation, match.english)
        )
        absent = len(messages) - len(found)
        why = f"the page has no translation for {absent} of {len(messages)} messages" if absent else ""
        return replace(outcome, state="doubtful" if why else "taken", why=why, found=found)

    def _create_candidate(self, message: Message, match: Match) -> Candidate:
        translation = match_markup(match.english, match.translation, self._context.names)
        doubt = match.doubt or _find_damage(translation, match.english)
        pattern = match_pattern(match.english)
        msgstr = self._insert_names(translation, pattern[1]) if pattern else translation
        if msgstr is None:
            msgstr, doubt = translation, "the name that the placeholder replaces is missing"
        entry = apply_safe_fixes(Entry(msgid=message.msgid, msgstr=msgstr), self._context.locale)
        is_verified = match.source == match.english
        previous = "" if is_verified else match.source
        return Candidate(key=message.key, msgstr=entry.msgstr, previous=previous, verified=is_verified, doubt=doubt)

    def _insert_names(self, translation: str, names: Mapping[str, str]) -> str | None:
        """Replace names with their placeholders. A language can spell the name of a kind in its own script."""
        in_prose = {placeholder: self._context.kind_names.in_prose(name) for placeholder, name in names.items()}
        return insert_placeholders(translation, names) or insert_placeholders(translation, in_prose)

    def _check_placement(self, text: str, path: Path, same_text: set[Path]) -> str:
        """Return why a text seems to belong to another field, or an empty string."""
        if not path.field:
            return ""
        english, name = self._full[path], _LEADING_NAME.match(text)
        if (
            name
            and name[1] != path.field
            and name[1] in self._fields.get(path.owner, ())
            and name[1].lower() not in english.lower()
        ):
            return f"it starts with {name[1]}, the name of another field"
        others = sorted(
            other.field
            for other in same_text - {path}
            if other.owner == path.owner and other.field and not _is_english(self._full.get(other) or english, english)
        )
        return f"{', '.join(others)} has the same translation, but different English" if others else ""


def _format_path(path: Path) -> str:
    return str(path.at(1)).rpartition(":")[0]


def _is_english(text: str, english: str) -> bool:
    words, known = _WORD.findall(MaskedText(text).lower), set(_WORD.findall(english.lower()))
    # One word in another script is enough to make a list of names a translation.
    is_ascii = bool(words) and all(word.isascii() or word in known for word in words)
    return is_ascii and sum(word in known for word in words) >= _ENGLISH_SHARE * len(words)


def _is_english_prose(text: str, english: str) -> bool:
    """Tell untranslated sentences from formulas and names, which are the same in every language."""
    prose = re.sub(r'"[^"]*"', "", MaskedText(text).prose)
    is_sentence = _FUNCTION_WORD.search(prose) or re.fullmatch(r"[A-Z]?[a-z]+(?:[ ,-]+[a-z]+)*[.:]", prose)
    return bool(is_sentence) and _is_english(text, english)


def _find_damage(translation: str, english: str) -> str:
    """Return why a translation seems to be incomplete or damaged by its page, or an empty string."""
    for sentence in iter_sentences(translation):
        if len(sentence.split()) >= _MIN_ENGLISH_WORDS and _is_english_prose(sentence, english):
            return f"“{sentence}” is still English"
    if len(re.findall(r"""["'“‘«`/.]\*""", english)) > translation.count("*") and re.search(
        "\"\"|''|/[\"']", translation
    ):
        return "an asterisk of the English is missing, probably because the page read it as emphasis"
    return ""
