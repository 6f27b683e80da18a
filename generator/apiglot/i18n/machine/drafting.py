"""Turn a model's answer into a draft: check it, and retry once with the findings."""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any

import msgspec
from msgspec.structs import replace

from apiglot.i18n.checks.finding import Context
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.registry import CONTENT_CHECKS
from apiglot.i18n.entries import DRAFT, Entry
from apiglot.i18n.machine.client import Chat, ChatClient, Reply

_FENCE = re.compile(r"```\w*\n(.*)\n```", re.DOTALL)
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f]")
_SENTENCE = re.compile(r"\b[A-Za-z]+(?: [a-z]+){2}\b")
_CODE = re.compile(r"`[^`]*`|\[[^\]]*\]")


class RejectedError(Exception):
    """An answer failed the checks. The text lists the findings."""


def needs_draft(entry: Entry) -> bool:
    """Return whether an entry is empty, or has only a translation of a known earlier English text."""
    return not entry.has_text or (entry.state == "outdated" and bool(entry.previous))


async def request_draft(client: ChatClient, chat: Chat, entry: Entry, context: Context) -> Entry:
    """Return the entry with a translation that passed the checks.

    Raises:
        RejectedError: The second answer failed too.
    """
    reply = await client.complete(chat)
    try:
        return _check_reply(reply, entry, context)
    except RejectedError as error:
        feedback = f"That answer was rejected: {error}\nReply with the corrected translation alone."
    if reply.text:
        chat = [*chat, {"role": "assistant", "content": reply.text}, {"role": "user", "content": feedback}]
    return _check_reply(await client.complete(chat), entry, context)


def mark_draft(answer: Entry, original: Entry, model: str) -> Entry:
    """Flag an answer for review, naming the model and quoting the outdated translation that it replaces."""
    notes = [f"{DRAFT} by {model}."]
    if original.has_text:
        notes.append(f"{DRAFT}; earlier English: {original.previous}")
        notes.append(f"{DRAFT}; earlier translation: {' | '.join(original.forms)}")
    return answer.as_fuzzy().with_notes(*(" ".join(note.split()) for note in notes))


def _check_reply(reply: Reply, entry: Entry, context: Context) -> Entry:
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
    findings = check_translation(replace(answer, notes="", flags=flags), context)
    if failed := [each for each in findings if each.severity == "error" or each.check in CONTENT_CHECKS]:
        raise RejectedError("; ".join(f"{finding.check}: {finding.advice}" for finding in failed))
    return answer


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
