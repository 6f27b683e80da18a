"""Divide a message whose places were translated in different ways, or not all translated.

Each translation then gets a message context for its own places. The message without a context stays untranslated, so
a place that appears or moves later never gets a text that was written for another.

For three fields with the description "The key.":

    place       translation on the page    msgctxt
    Lock.key    "Der Schlüssel."           "as in Lock.key"
    Piano.key   "Die Taste."               "as in Piano.key"
    Map.key     none                       none

A `Spot` identifies one occurrence of the message, and its reading is the translation that was found there.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from apiglot.i18n.extraction.contexts import HARVESTED, Spot
from apiglot.i18n.merging.predecessors import drop_version
from apiglot.i18n.po.entries import MessageKey

UNTRANSLATED = ""


class Occurrence(NamedTuple):
    """One block of the model or of a source that has a message."""

    spot: Spot
    label: str
    links: tuple[Spot, ...] | None = None
    """For a block of a source, the blocks of the model that it became. None for a block of the model."""


class Division(NamedTuple):
    """The new contexts of one message."""

    contexts: dict[Spot, str]
    """The msgctxt of each of its occurrences."""
    inheriting: set[str]
    """The contexts whose entries start with the translation that the message has."""


def reduce_text(text: str) -> str:
    """Remove all white space from a translation, so that differently wrapped copies compare equal."""
    return "".join(text.split())


def read_occurrences(occurrences: Iterable[Occurrence], found: Mapping[Spot, str]) -> dict[Spot, str]:
    """Return the translation that `found` has for each occurrence, at its own spot or at one of its `links`."""
    readings: dict[Spot, str] = {}
    for spot, _, links in occurrences:
        for candidate in (spot, *(links or ())):
            if candidate in found:
                readings.setdefault(spot, found[candidate])
    return readings


def divide_message(
    key: MessageKey,
    occurrences: Sequence[Occurrence],
    readings: Mapping[Spot, str],
    stored: str,
    taken: set[MessageKey],
) -> Division | None:
    """Return the message contexts that give each place its own translation, or None if the message needs none.

    Args:
        key: The message.
        occurrences: All of its blocks.
        readings: The translation of each block that is known to have one, or to have none.
        stored: The translation in the catalog. If no place has it, a translator chose it, and it stands.
        taken: The keys that are in use. The new ones are added.
    """
    texts = dict.fromkeys(readings[spot] for spot, _, _ in occurrences if spot in readings)
    is_translators_choice = bool(stored) and stored not in texts
    if len(texts) <= 1 or is_translators_choice:
        return None

    text_by_spot = _add_other_versions(occurrences, readings)
    current_context, msgid = key
    # A context is named after the first place that has its translation.
    labels: dict[str, str] = {}
    for spot, label, _ in occurrences:
        if spot in text_by_spot:
            labels.setdefault(text_by_spot[spot], " ".join(label.split()))

    kept_text = _choose_kept_text(current_context, stored, list(texts), labels)
    context_by_text = {}
    for text in texts:
        context_by_text[text] = current_context if text == kept_text else _reserve_context(labels[text], msgid, taken)

    # A place that was not read goes on showing what it shows now.
    unread_context = context_by_text[stored] if stored else current_context
    contexts = {}
    for spot, _, _ in occurrences:
        contexts[spot] = context_by_text[text_by_spot[spot]] if spot in text_by_spot else unread_context
    inheriting = {unread_context} if stored else set()
    return Division(contexts | _follow_sources(occurrences, contexts), inheriting)


def _choose_kept_text(context: str, stored: str, texts: Sequence[str], labels: Mapping[str, str]) -> str:
    """Return the translation that stays under a message's current msgctxt."""
    if not context:
        return UNTRANSLATED
    if stored:
        return stored
    # Prefer the translation of the place after which the context is named.
    preferred = UNTRANSLATED
    for text, label in labels.items():
        if HARVESTED + label == context:
            preferred = text
            break
    return preferred if preferred in texts else texts[0]


def _add_other_versions(occurrences: Sequence[Occurrence], readings: Mapping[Spot, str]) -> dict[Spot, str]:
    """Give a field that was not read its translation in another API version. Pages often document only the newest."""
    versions: dict[str, set[str]] = {}
    for spot, text in readings.items():
        versions.setdefault(drop_version(spot.place), set()).add(text)
    inferred = {}
    for spot, _, _ in occurrences:
        texts = versions.get(drop_version(spot.place), set())
        if len(texts) == 1:
            inferred[spot] = next(iter(texts))
    return inferred | dict(readings)


def _reserve_context(label: str, msgid: str, taken: set[MessageKey]) -> str:
    """Reserve an unused msgctxt: `as in Lock.key`, or else `as in Lock.key (2)`."""
    context, number = HARVESTED + label, 1
    while (context, msgid) in taken:
        number += 1
        context = f"{HARVESTED}{label} ({number})"
    taken.add((context, msgid))
    return context


def _follow_sources(occurrences: Sequence[Occurrence], contexts: Mapping[Spot, str]) -> dict[Spot, str]:
    """Return the context of each block of the model that stands for blocks of a source; none if those disagree."""
    linked: dict[Spot, set[str]] = {}
    for spot, _, links in occurrences:
        for link in links or ():
            linked.setdefault(link, set()).add(contexts[spot])
    return {link: choices.pop() if len(choices) == 1 else "" for link, choices in linked.items()}
