"""What becomes of each text of a page: taken, kept, doubtful, orphan or English, and why.

In: the texts of pages, in one locale; the API and its messages; the locale's catalogs as a merge made them. Out: an
Outcome for each text, and the catalogs with proposals. A translation is taken where its place is known, its blocks are
those of the English, and no check finds an error in it. A message without a translation gets the one that pages have
most often; the others, and the doubtful ones, stand in its comment, with the reason, so that the rest can be accepted
in bulk. No translation is touched, confirmed or not, so harvesting twice changes nothing.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from functools import partial
from itertools import chain
from typing import Literal

from msgspec.structs import replace

from apiglot.harvest.alignment import (
    Block,
    Misfit,
    aligned,
    as_pattern,
    blocks,
    fitted,
    sentences,
    surplus,
    unsaid,
)
from apiglot.harvest.places import PageText
from apiglot.i18n.checks.finding import Context
from apiglot.i18n.checks.formatting import apply_safe_fixes
from apiglot.i18n.checks.locale import message_findings
from apiglot.i18n.checks.pair import MaskedText
from apiglot.i18n.merge import is_trivial
from apiglot.i18n.messages import Message, matched
from apiglot.i18n.po import Catalog, Entry, MessageKey
from apiglot.i18n.proposals import proposed, proposed_from
from apiglot.i18n.texts import ARCHIVE, Path, descriptions
from apiglot.model.api import Api
from apiglot.model.record import Record
from apiglot.model.text import parse
from apiglot.model.text_lines import normalised
from apiglot.model.text_marks import sentences as marked_sentences

State = Literal["taken", "kept", "doubtful", "orphan", "english"]
_WORD = re.compile(r"[^\W\d_]+")
_SAME_WORDS = 0.85
"""The share of a text's words from which on it is the English itself, perhaps that of another release."""
_NAME = re.compile(r"`?([A-Za-z][A-Za-z0-9]*)`?(?![\w.-])")
_SLACK = 15
"""Characters by which a short text may be longer."""
_FEW = 3
"""Words that a translation may share with the English: names, and what stands in quotes."""


class Found(Record, frozen=True, kw_only=True):
    """A translation of one message, as a page has it."""

    key: MessageKey
    msgstr: str
    page: str = ""
    previous: str = ""
    """The English that it was made for, where the page says so and the API has another one now."""
    doubt: str = ""
    """Why it is not certain; empty for a proposal."""


class Outcome(Record, frozen=True, kw_only=True):
    """What became of one text of a page."""

    label: str
    path: str = ""
    """Its place in the API, as a pot lists it, without a block; empty for an orphan."""
    state: State
    why: str = ""
    found: tuple[Found, ...] = ()
    """The translations that it gave."""


class Judge:
    """What is needed to judge the texts of one locale. `found` gathers the translations."""

    def __init__(self, api: Api, messages: Iterable[Message], context: Context) -> None:
        self._shown = {described.path: described.text for described in descriptions(api)}
        """The English of our own pages."""
        self._english = self._shown | {
            Path(owner=each.name, field=field.name): field.description
            for each in api.definitions()
            for field in each.fields
        }
        """The English that a page translates: with what is said of the same field in every kind."""
        self._messages = {path: message for message in messages for path in message.paths}
        self._fields = {each.name: {field.name for field in each.fields} for each in api.definitions()}
        self._context = context
        self.found: list[Found] = []

    def outcomes(self, page: str, texts: Iterable[PageText]) -> tuple[Outcome, ...]:
        """The outcome of each text of a page; what stands there many times is told once."""
        texts = [text for text in texts if text.text]
        places: dict[str, set[Path | None]] = {}
        for text in texts:
            places.setdefault(text.text, set()).add(text.path)
        told: dict[tuple[Path | str, str], Outcome] = {}
        for text in texts:
            key = (text.path or text.label, text.text)
            if key in told and told[key].state == "taken":
                # How often a page says it decides between two translations.
                self.found += told[key].found
            elif key not in told:
                told[key] = self._outcome(page, text, places[text.text])
        return tuple(told.values())

    def _outcome(self, page: str, text: PageText, places: set[Path | None]) -> Outcome:
        english = self._english.get(text.path, "") if text.path else ""
        if text.path is None or not english:
            why = "the API has no such place" if text.path is None else "the API says nothing there"
            return Outcome(label=text.label, state="orphan", why=why)
        outcome = Outcome(label=text.label, path=str(text.path.at(1)).rpartition(":")[0], state="english")
        if _is_english(text.text, english):
            return outcome
        doubt = self._misplaced(text, english, places)
        try:
            parts = [] if doubt else self._parts(text, english)
        except Misfit as misfit:
            doubt = str(misfit)
        if doubt:
            message = self._messages.get(text.path.at(1))
            whole = Found(
                key=message.key if message else ("", ""), msgstr=normalised(text.text), page=page, doubt=doubt
            )
            self.found.append(whole)
            return replace(outcome, state="doubtful", why=doubt, found=(whole,))
        if not parts:
            return replace(outcome, state="kept", why="nothing is left to translate: our pages say it beside the text")
        found: list[Found] = []
        for message, source, part in parts:
            if not part or (part != source and _is_english(part, source)):
                continue
            judged = self._judged(message, source, part, text.english if len(parts) == 1 else "")
            # A text of names only is the same in every language.
            if part != source or not judged.doubt:
                found.append(replace(judged, page=page))
        self.found += found
        doubts = dict.fromkeys(each.doubt for each in found if each.doubt)
        state: State = "doubtful" if doubts else "taken" if found else "english"
        return replace(outcome, state=state, why="; ".join(doubts), found=tuple(found))

    def _parts(self, text: PageText, english: str) -> list[tuple[Message, str, str]]:
        """(message, its English, the page's translation) of each message of a place.

        Raises:
            Misfit: the page has other blocks, and nothing says which belongs where.
        """
        path = text.path or Path(owner="")
        whole = parse(english, whole=True)
        shown = parse(self._shown.get(path, ""), whole=path.stands_alone)
        if not shown.blocks:
            return []
        wanted = blocks(whole)
        said = _sentences(wanted) - _sentences(blocks(shown))
        # Some pages leave out what is said beside the text, as ours do.
        if said and surplus(blocks(shown), text.text) < surplus(wanted, text.text):
            wanted, said = blocks(shown), frozenset()
        pairs = (unsaid(block, part, said) for block, part in zip(wanted, aligned(wanted, text.text), strict=True))
        numbered = enumerate((pair for pair in pairs if pair[0]), 1)
        return [
            (self._messages[path.at(number)], *pair) for number, pair in numbered if path.at(number) in self._messages
        ]

    def _judged(self, message: Message, source: str, translation: str, made_for: str) -> Found:
        """The translation of one block, as a catalog would have it, with the first error that a check finds."""
        translation = fitted(source, translation, self._context.names)
        pattern = matched(source)
        msgstr = as_pattern(translation, pattern[1]) if pattern else translation
        left = next((each for each in sentences(translation) if _is_english(each, source, least=_FEW + 1)), "")
        doubt = "a name of the English is missing" if msgstr is None else ""
        if left:
            doubt = f"“{left}” is still English"
        elif _says_more(translation, source):
            doubt = "it says more than the English: perhaps that was longer once"
        if msgstr is None or doubt:
            return Found(key=message.key, msgstr=translation, doubt=doubt)
        entry = apply_safe_fixes(Entry(msgid=message.msgid, msgstr=msgstr, flags=message.flags), self._context.locale)
        errors = (each.advice for each in message_findings(entry, self._context) if each.severity == "error")
        previous = made_for if made_for and not is_trivial(_plain(made_for), _plain(source)) else ""
        return Found(key=message.key, msgstr=entry.msgstr, previous=previous, doubt=next(errors, ""))

    def _misplaced(self, text: PageText, english: str, places: set[Path | None]) -> str:
        """Why a text seems to belong to another field; empty if it does not."""
        path = text.path
        if path is None or not path.field:
            return ""
        opening = _NAME.match(text.text)
        siblings = self._fields.get(path.owner, set()) - {path.field}
        if opening and opening[1] in siblings and not english.startswith(opening[0]):
            return f"it begins with {opening[1]}, the name of another field"
        others = sorted(
            other.field
            for other in places
            if other and other.owner == path.owner and other != path
            if (text_there := self._english.get(other)) and not _is_english(text_there, english)
        )
        return f"{', '.join(others)} has the same translation, but another English text" if others else ""


def _sentences(found: Iterable[Block]) -> frozenset[str]:
    """The sentences of paragraphs, which alone may be said beside a text."""
    return frozenset(chain(*(marked_sentences(text) for kind, text in found if kind == "paragraph")))


def _is_english(text: str, english: str, *, least: int = 1) -> bool:
    """Whether a text is no translation, but the English, perhaps that of another release."""
    words = _WORD.findall(MaskedText(text).lower)
    known = set(_WORD.findall(english.lower()))
    return len(words) >= least and sum(word in known for word in words) >= _SAME_WORDS * len(words)


def _says_more(translation: str, english: str) -> bool:
    """Whether a translation has more sentences than its English, and is longer than any language makes it."""
    more = len(list(sentences(translation))) > len(list(sentences(english)))
    return more and MaskedText(translation).length > 2 * MaskedText(english).length + _SLACK


def _plain(text: str) -> str:
    return re.sub(r"[`*\\\s]+", " ", text)


def settled(outcome: Outcome, entries: Mapping[MessageKey, Entry]) -> Outcome:
    """An outcome by what the catalogs hold afterwards: `kept` where that is confirmed, or another translation."""
    standing = [(entries.get(each.key), each.msgstr) for each in outcome.found]
    if standing and all(entry is not None and entry.translated for entry, _ in standing):
        return replace(outcome, state="kept", why="")
    if outcome.state == "taken" and not any(entry and entry.msgstr == msgstr for entry, msgstr in standing):
        return replace(outcome, state="kept", why="another proposal is there, or more pages have another translation")
    return outcome


def by_message(found: Iterable[Found]) -> Mapping[MessageKey, tuple[Found, ...]]:
    """The different translations of each message: certain ones first, then those that more pages have."""
    counts = Counter((each.key, each.msgstr) for each in found)
    distinct: dict[MessageKey, dict[str, Found]] = {}
    for each in found:
        known = distinct.setdefault(each.key, {})
        if each.msgstr not in known or (known[each.msgstr].doubt and not each.doubt):
            known[each.msgstr] = each
    return {
        key: tuple(sorted(known.values(), key=lambda each: (bool(each.doubt), -counts[each.key, each.msgstr])))
        for key, known in distinct.items()
    }


def with_harvest(catalogs: Iterable[Catalog], found: Mapping[MessageKey, tuple[Found, ...]]) -> tuple[Catalog, ...]:
    """The catalogs of one locale with what was found."""
    enter = partial(_entered, by_key=found)
    return tuple(catalog if catalog.domain == ARCHIVE else catalog.mapped(enter) for catalog in catalogs)


def _entered(entry: Entry, by_key: Mapping[MessageKey, tuple[Found, ...]]) -> Entry:
    found = by_key.get(entry.key, ())
    if entry.msgstr or entry.obsolete or not found:
        return entry
    best = next((each for each in found if not each.doubt), None)
    notes = [_remark(each) for each in found if each is not best]
    if best is None:
        return proposed(entry, "", "", notes)
    return proposed(entry, best.msgstr, best.previous, [proposed_from(best.page), *notes])


def _remark(found: Found) -> str:
    """A translation that is not proposed, for the translator to choose."""
    text = " ".join(found.msgstr.split())
    return proposed_from(found.page, f"doubtful, {found.doubt}" if found.doubt else "too", text)
