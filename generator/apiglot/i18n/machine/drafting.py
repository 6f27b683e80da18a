"""Turn a model's answer into a draft: check it, and retry once with the findings.

An answer that certainly is wrong is rejected. One that only may be wrong is kept, and marked as doubtful.
"""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from apiglot.i18n.checks.finding import Context, Finding
from apiglot.i18n.checks.length import LengthLimits
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.registry import CONTENT_CHECKS
from apiglot.i18n.entries import DOUBTFUL, DRAFT, Entry
from apiglot.i18n.machine.client import Chat, ChatClient, Reply, RequestError
from apiglot.i18n.supplied import has_own_text

_FENCE = re.compile(r"```\w*\n(.*)\n```", re.DOTALL)
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f]")
_SENTENCE = re.compile(r"\b[A-Za-z]+(?: [a-z]+){2}\b")
_CODE = re.compile(r"`[^`]*`|\[[^\]]*\]")
_NOT_A_TRANSLATION = frozenset({"language-wrong", "commentary-added"})
"""Warnings that leave a reviewer nothing to correct."""
_MAX_QUOTED = 80


class RejectedError(Exception):
    """An answer cannot be used. The text says why."""


class _Answer(NamedTuple):
    entry: Entry
    doubts: list[Finding]


def needs_draft(entry: Entry) -> bool:
    """Return whether an entry has no text of its own, or only a translation of a known earlier English text."""
    return not has_own_text(entry) or (entry.state == "outdated" and bool(entry.previous))


async def request_draft(client: ChatClient, chat: Chat, entry: Entry, context: Context, limits: LengthLimits) -> Entry:
    """Return the entry with the better of up to two answers, and a note for each doubt about it.

    Raises:
        RejectedError: Neither answer can be used.
        RequestError: A request failed before there was a usable answer.
    """
    answers = []
    reply = await client.complete(chat)
    try:
        answers.append(_check_reply(reply, entry, context, limits))
        if not answers[0].doubts:
            return answers[0].entry
        feedback = f"A check reported: {_describe(answers[0].doubts)}\nIf the answer is right, repeat it."
    except RejectedError as error:
        feedback = f"That answer was rejected: {error}"

    if reply.text:
        request = f"{feedback}\nReply with the final translation alone."
        chat = [*chat, {"role": "assistant", "content": reply.text}, {"role": "user", "content": request}]
    try:
        answers.append(_check_reply(await client.complete(chat), entry, context, limits))
    except (RejectedError, RequestError):
        if not answers:
            raise

    best = min(answers, key=lambda answer: len(answer.doubts))
    return best.entry.with_notes(*(DOUBTFUL + " ".join(doubt.advice.split()) for doubt in best.doubts))


def _describe(findings: list[Finding]) -> str:
    return "; ".join(f"{finding.check}: {finding.advice}" for finding in findings)


def mark_draft(answer: Entry, original: Entry, model: str) -> Entry:
    """Flag an answer for review, naming the model and quoting the outdated translation that it replaces."""
    notes = [f"{DRAFT} by {model}."]
    if has_own_text(original):
        notes.append(f"{DRAFT}; earlier English: {original.previous}")
        notes.append(f"{DRAFT}; earlier translation: {' | '.join(original.forms)}")
    return answer.as_fuzzy().with_notes(*(" ".join(note.split()) for note in notes))


def _check_reply(reply: Reply, entry: Entry, context: Context, limits: LengthLimits) -> _Answer:
    if reply.defect:
        raise RejectedError(reply.defect)
    forms = _parse_forms(reply.text, entry)
    if any(_CONTROL.search(form) or form.count("\n") > entry.msgid.count("\n") for form in forms):
        raise RejectedError("the translation must be one line of text")
    if context.language != "en" and entry.msgid in forms and _SENTENCE.search(_CODE.sub("", entry.msgid)):
        raise RejectedError("the text is still English")
    answer = replace(entry.as_reviewed(), msgstr=forms[0], plurals=tuple(forms[1:]))
    # A translator's dismissals were for another text, so they must not excuse this one.
    flags = tuple(flag for flag in answer.flags if not flag.startswith("ignore-"))
    findings = check_translation(replace(answer, notes="", flags=flags), context, limits)
    if unusable := [each for each in findings if each.check in _NOT_A_TRANSLATION]:
        raise RejectedError(f"{_describe(unusable)} (the reply starts with {reply.text[:_MAX_QUOTED]!r})")
    if errors := [each for each in findings if each.severity == "error"]:
        raise RejectedError(_describe(errors))
    return _Answer(answer, [each for each in findings if each.check in CONTENT_CHECKS])


def _parse_forms(text: str, entry: Entry) -> list[str]:
    """Return the msgstrs in an answer, without the code fence or the JSON that models like to wrap them in."""
    fenced = _FENCE.fullmatch(text)
    text = fenced[1].strip() if fenced else text
    value: Any = text
    if entry.msgid_plural or (text.startswith(('"', "{", "[")) and text[0] != entry.msgid[0]) or '"text":' in text:
        with suppress(msgspec.DecodeError):
            value = msgspec.json.decode(text)
    if isinstance(value, dict):
        value = value.get("translation") or value.get("text")
    if isinstance(value, str) and re.match(r'\{\s*"', value) and not re.match(r'\{\s*"', entry.msgid):
        raise RejectedError("the reply is malformed JSON")
    forms = value if isinstance(value, list) else [value]
    if len(forms) != len(entry.forms) or not all(isinstance(form, str) and form.strip() for form in forms):
        wanted = f"a JSON array of {len(entry.forms)} strings" if entry.msgid_plural else "plain text"
        raise RejectedError(f"the reply must be {wanted}")
    return [form.strip() for form in forms]
