"""Check a model's answer for one message.

An answer that certainly is wrong is rejected. One that only may be wrong is kept with its doubts.

For German, an English sentence or an apology is rejected. An unchanged "Create Order" is doubted, since it may be a
name. An unchanged "Status" passes.
"""

import re
from contextlib import suppress
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from apiglot.config import ENGLISH, language_of
from apiglot.diagnostics.finding import Finding
from apiglot.diagnostics.registry import CONTENT_CHECKS
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.length import LengthLimits
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.pair import MaskedText, mask_source
from apiglot.i18n.languages.prose import (
    FUNCTION_WORDS,
    collect_vocabulary,
    count_words,
    is_english_prose,
    is_prose_of,
    list_prose_words,
)
from apiglot.i18n.languages.source_language import name_language, reword_for_source
from apiglot.i18n.machine.client import Chat
from apiglot.i18n.machine.echoes import repeats_request
from apiglot.i18n.machine.memory import TranslationMemory
from apiglot.i18n.machine.refusals import is_refusal
from apiglot.i18n.po.entries import DOUBTFUL, PoEntry
from apiglot.text.literals import find_fenced_blocks
from apiglot.text.plurals import fold_plural

SAME_AS_ENGLISH = "the text is the same as the English, which is right only for a name or command"

_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f\ud800-\udfff]")
_REQUEST_FIELD = re.compile(
    r"""["“„«'](?:api|context|english|glossary|messages|similar|text|translation)["”“»'] ?[:\uff1a]"""
)
"""A key of the request's JSON, even with localized quotes: `"context":`, `«text»:`."""
_JSON_OBJECT = re.compile(r'\{\s*"')
"""The start of `{"text": ...}`."""
_SHELL = re.compile(r"^\$ | --?[a-z]| [|>] | && |\w=\S")
"""A sign of a command line: `$ ls`, `ls -l`, `cat a | sort`, `size=5`."""
_PLAIN_WORD = re.compile(r"(?<![\w./-])[A-Z]?[a-z]{2,}(?![\w/-]|\.\w)")
"""An ordinary word: `Order`, but not `SecretsManager` or `example.com`."""
_NOT_A_TRANSLATION = frozenset({"language-wrong", "commentary-added"})
"""Warnings that leave a reviewer nothing to correct."""
_DOUBTING_CHECKS = CONTENT_CHECKS | {"term-missing"}
_MAX_QUOTED = 80
_MIN_SENTENCE_WORDS = 3


class RejectedError(Exception):
    """An answer cannot be used. The text says why."""


class Doubt(NamedTuple):
    """A reason to read an answer with care."""

    check: str
    advice: str


class MachineDraft(NamedTuple):
    """An entry with a model's text."""

    entry: PoEntry
    doubts: list[Doubt]


def describe_problems(problems: list[Doubt] | list[Finding]) -> str:
    """Return the checks and their advice on one line."""
    return "; ".join(f"{problem.check}: {problem.advice}" for problem in problems)


def parse_answer(text: str, entry: PoEntry) -> Any:
    """Return the translation in a reply, without the code fence or the JSON that models like to wrap it in."""
    blocks = find_fenced_blocks(text)
    is_fenced = bool(blocks) and blocks[0].text == text
    if is_fenced:
        text = blocks[0].content.strip()
    value: Any = text
    if _may_be_json(text, entry):
        with suppress(msgspec.DecodeError):
            value = msgspec.json.decode(text)
    if isinstance(value, dict):
        value = value.get("translation") or value.get("text")
    if isinstance(value, str) and _JSON_OBJECT.match(value) and not _JSON_OBJECT.match(entry.msgid):
        raise RejectedError("the reply is malformed JSON")
    return value


def _may_be_json(reply: str, entry: PoEntry) -> bool:
    # Plural forms are requested as JSON.
    if entry.msgid_plural:
        return True
    # An opening quote or bracket suggests JSON unless the source has it too.
    starts_like_json = reply.startswith(('"', "{", "[")) and reply[0] != entry.msgid[0]
    return starts_like_json or '"text":' in reply


def say_the_same(msgid: str, other: str) -> bool:
    """Return whether two source texts have the same content words, so that one translation may serve both."""

    def collect_stems(text: str) -> set[str]:
        return {fold_plural(word) for word in re.findall(r"\w+", text.lower()) if word not in FUNCTION_WORDS}

    return collect_stems(msgid) == collect_stems(other)


class AnswerChecker:
    """Judges the answers for one locale."""

    def __init__(self, context: CheckContext, limits: LengthLimits, memory: TranslationMemory) -> None:
        self._context = context
        self._limits = limits
        self._memory = memory
        self._vocabulary = collect_vocabulary(mask_source(msgid).prose for _, msgid in context.paths)
        self._doubting_checks = _DOUBTING_CHECKS - {"english-left"} if context.language == "en" else _DOUBTING_CHECKS

    def check(self, value: Any, entry: PoEntry, chat: Chat) -> MachineDraft:
        """Return the entry with the translation that answers `chat`, which is a string or a list of plural forms.

        Raises:
            RejectedError: The value is not a translation of the entry.
        """
        forms = _list_forms(value, entry)
        for form in forms:
            self._reject_non_translation(form, entry, chat)

        answer = replace(entry.as_reviewed(), msgstr=forms[0], plurals=tuple(forms[1:]))
        copy_doubts = self._judge_if_copy(forms[0], entry)

        # A translator's dismissals were for another text, so they must not excuse this one.
        flags = tuple(flag for flag in answer.flags if not flag.startswith("ignore-"))
        findings = check_translation(replace(answer, notes="", flags=flags), self._context, self._limits)
        unusable = [finding for finding in findings if finding.check in _NOT_A_TRANSLATION]
        if unusable:
            raise RejectedError(f"{describe_problems(unusable)} (the reply starts with {forms[0][:_MAX_QUOTED]!r})")
        errors = [finding for finding in findings if finding.withholds]
        if errors:
            raise RejectedError(describe_problems(errors))

        doubtful = [finding for finding in findings if finding.check in self._doubting_checks]
        doubts = copy_doubts or [Doubt(finding.check, finding.advice) for finding in doubtful]
        return MachineDraft(answer, doubts + self._find_repetition(forms[0], entry))

    def drop_own_doubts(self, draft: PoEntry) -> PoEntry:
        """Return a draft without the doubts that the checks repeat. 0.19.0 wrote them where a reviewer's can be."""
        findings = check_translation(draft.as_reviewed(), self._context, self._limits) if draft.doubts else ()
        return draft.without_notes(*(DOUBTFUL + " ".join(finding.advice.split()) for finding in findings))

    def _judge_if_copy(self, form: str, entry: PoEntry) -> list[Doubt]:
        """Return the doubts about an answer that repeats its source text.

        Raises:
            RejectedError: The text is prose.
        """
        written_in = self._context.find_source_locale(entry)
        if self._context.language == language_of(written_in) or not _is_copy(form, entry.msgid):
            return []
        if language_of(written_in) == ENGLISH:
            return _judge_english_copy(entry.msgid)
        if is_prose_of(entry.msgid, written_in, self._context.locale):
            raise RejectedError(f"the text is still {name_language(written_in)}")
        has_words = len(_PLAIN_WORD.findall(entry.msgid)) > 1
        return [Doubt("english-left", reword_for_source(SAME_AS_ENGLISH, written_in))] if has_words else []

    def _reject_non_translation(self, form: str, entry: PoEntry, chat: Chat) -> None:
        """Raise a RejectedError for an echo of the request, a refusal and English prose."""
        quoted = f"(the reply starts with {form[:_MAX_QUOTED]!r})"
        repeats_keys = len(_REQUEST_FIELD.findall(form)) > len(_REQUEST_FIELD.findall(entry.msgid))
        if repeats_keys or repeats_request(form, f"{entry.msgid} {entry.msgid_plural}", chat):
            raise RejectedError(f"the reply repeats the request {quoted}")
        if is_refusal(form, entry.msgid, self._context.language):
            raise RejectedError(f"the model refused {quoted}")
        if self._context.language == "en" or _is_copy(form, entry.msgid):
            return
        if is_english_prose(MaskedText(form).prose, MaskedText(entry.msgid).prose, self._vocabulary):
            has_english_source = language_of(self._context.find_source_locale(entry)) == ENGLISH
            raise RejectedError(f"the text is {'still' if has_english_source else 'in'} English {quoted}")

    def _find_repetition(self, translation: str, entry: PoEntry) -> list[Doubt]:
        """Doubt an answer that repeats one of the examples. Short labels often share a translation."""
        other = self._memory.find_source(translation)
        if not other or other == entry.previous or say_the_same(other, entry.msgid):
            return []
        if count_words(entry.msgid) < _MIN_SENTENCE_WORDS:
            return []
        return [Doubt("translation-repeated", f"this is also the translation of “{other[:_MAX_QUOTED]}”")]


def _list_forms(value: Any, entry: PoEntry) -> list[str]:
    forms = value if isinstance(value, list) else [value]
    are_texts = all(isinstance(form, str) and form.strip() for form in forms)
    if len(forms) != len(entry.forms) or not are_texts:
        wanted = f"a JSON array of {len(entry.forms)} strings" if entry.msgid_plural else "plain text"
        raise RejectedError(f"the reply must be {wanted}")
    forms = [form.strip() for form in forms]
    if any(_CONTROL.search(form) or form.count("\n") > entry.msgid.count("\n") for form in forms):
        raise RejectedError("the translation must be one line of text")
    return forms


def _is_copy(form: str, msgid: str) -> bool:
    """Return whether a text is its source text, apart from case and punctuation."""
    return re.findall(r"\w+", form.lower()) == re.findall(r"\w+", msgid.lower())


def _judge_english_copy(msgid: str) -> list[Doubt]:
    """Judge an unchanged text: one name is right, a sentence is wrong, and any other phrase is doubtful.

    Raises:
        RejectedError: The text is a sentence.
    """
    text = MaskedText(msgid)
    words = list_prose_words(text.prose)
    is_written_as_prose = (msgid[0].isupper() or msgid.endswith(".")) and not _SHELL.search(text.prose)
    if is_written_as_prose and len(words) >= _MIN_SENTENCE_WORDS and not FUNCTION_WORDS.isdisjoint(words):
        raise RejectedError("the text is still English")
    # A title such as "Create Order" cannot be told from a name.
    if len(_PLAIN_WORD.findall(text.prose)) > 1:
        return [Doubt("english-left", SAME_AS_ENGLISH)]
    return []
