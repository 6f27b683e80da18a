"""What a report says, whatever its format: entries, their sections, and the sentence of each.

In: changes, acknowledgements, and what the changes cost each translation (i18n's merge knows; the pipeline asks it).
Out: a Report, and entries that the formats lay out. Each cause is one entry: what changed alike in several places is
told once and counted.
"""

from __future__ import annotations

import re
import string
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from typing import Literal, NamedTuple

from apiglot.changes.acknowledgements import Ack, Acknowledged
from apiglot.changes.change import LEVELS, Change, Level
from apiglot.changes.rules import get_rule
from apiglot.model.record import Record
from apiglot.model.types import version_priority
from apiglot.output import counted

FailOn = Literal["error", "warning", "info", "none"]
Locator = Callable[[Change], tuple[str, int] | None]
"""File and line (from 1) of a change, relative to the project; None when it has none."""


MessageState = Literal["fuzzy", "new", "gone", "kept"]
MESSAGE_STATES: tuple[MessageState, ...] = ("fuzzy", "new", "gone", "kept")


class Cost(Record, frozen=True, kw_only=True):
    """An amount of text."""

    messages: int
    words: int
    """Words of the English text."""

    def __str__(self) -> str:
        """`3 (42)`: messages, and their words."""
        return f"{self.messages} ({self.words})"


class MessageImpact(Record, frozen=True, kw_only=True):
    """One message that a change touches."""

    state: MessageState
    msgid: str
    """The English text in the revision; for a message that is gone, in the base."""
    previous: str
    """The English text that the translation was made for; of a fuzzy or kept message."""
    reference: str
    """Where a translator finds it: `storage/v1 CSIDriverSpec.attachRequired (boolean), paragraph 2`."""


class TranslationImpact(Record, frozen=True, kw_only=True):
    """What a change touches in one domain of one locale."""

    locale: str
    domain: str
    fuzzy: Cost
    """Translations that have to be looked at again."""
    new: Cost
    """Messages without a translation."""
    gone: Cost
    """Translations that are no longer used."""
    kept: Cost
    """Translations that a trivial change (letter case, white space, final punctuation) leaves as they are."""
    messages: tuple[MessageImpact, ...]
    """The messages themselves, as many as a report should be able to name."""


class Report(Record, frozen=True, kw_only=True):
    """Everything that `apiglot diff` has to say."""

    base: str
    """What the user calls the base: `v1.35.json`, `main`."""
    revision: str
    changes: tuple[Change, ...] = ()
    """Without the acknowledged ones, in `change_order`."""
    acknowledged: tuple[Acknowledged, ...] = ()
    unused: tuple[Ack, ...] = ()
    translations: tuple[TranslationImpact, ...] | None = None
    """Sorted by locale and domain; None when there is no project."""


class ReportEntry(Record, frozen=True, kw_only=True):
    """One cause, told once."""

    change: Change
    """The first of the changes."""
    also: tuple[Change, ...] = ()
    """The same difference elsewhere."""


class ReportSection(Record, frozen=True, kw_only=True):
    """The entries of one page."""

    heading: str
    entries: tuple[ReportEntry, ...]


class SentencePart(NamedTuple):
    """A piece of a sentence."""

    text: str
    code: bool = False
    """A value of the API; each format makes it harmless in its own way."""


def locate_nothing(_change: Change) -> None:
    """No file and line: for documents that are no model."""
    return


def count_levels(changes: Iterable[Change]) -> dict[Level, int]:
    """How many entries each level has, the gravest first; hidden changes are counted one by one."""
    changes = tuple(changes)
    counts = Counter(entry.change.level for entry in group_entries(changes))
    counts["hidden"] = sum(change.level == "hidden" for change in changes)
    return {level: counts[level] for level in LEVELS}


def reaches_threshold(report: Report, fail_on: FailOn) -> bool:
    """Whether a change that is not acknowledged reaches the threshold; a note never does."""
    return fail_on != "none" and any(LEVELS.index(change.level) <= LEVELS.index(fail_on) for change in report.changes)


def group_entries(changes: Iterable[Change]) -> tuple[ReportEntry, ...]:
    """The changes that a person is shown, those alike as one entry, in the order of the first of each."""
    groups: defaultdict[tuple[str, ...], list[Change]] = defaultdict(list)
    for number, change in enumerate(changes):
        if change.level != "hidden":
            groups[_alike(change, number)].append(change)
    return tuple(ReportEntry(change=first, also=tuple(others)) for first, *others in groups.values())


def _alike(change: Change, number: int) -> tuple[str, ...]:
    if not (change.type and (change.base or change.revision)) or change.rule.startswith(("gvk-", "version-")):
        return (str(number),)
    # A text is one cause wherever it stands; a fact is one only where the field has the same name.
    name = "" if change.rule == "description-changed" else change.field
    return (change.rule, change.level, name, change.base, change.revision)


def group_sections(changes: Iterable[Change]) -> tuple[ReportSection, ...]:
    """The entries by page: groups, then kinds by group, kind and version, then common types, then operations."""
    found: defaultdict[tuple[object, ...], list[ReportEntry]] = defaultdict(list)
    for entry in group_entries(changes):
        found[_section_key(entry.change)].append(entry)
    return tuple(
        ReportSection(heading=format_heading(found[key][0].change), entries=tuple(sorted(found[key], key=_gravity)))
        for key in sorted(found)
    )


def _section_key(change: Change) -> tuple[object, ...]:
    if change.gvk:
        older_last = tuple(-number for number in version_priority(change.gvk.version)[:3])
        return (1, change.gvk.group, change.gvk.kind, older_last, change.gvk.version)
    if change.page:
        return (2, change.page, "", (), "")
    return (3, "", "", (), "") if change.operations else (0, change.path, "", (), "")


def format_heading(change: Change) -> str:
    """What a change is reported under: `storage.k8s.io/v1 CSIDriver`, a common type's full name, `Operations`."""
    if change.gvk:
        return str(change.gvk)
    if change.page:
        return change.page
    return "Operations" if change.operations else change.path


def _gravity(entry: ReportEntry) -> tuple[int, str, str]:
    return (LEVELS.index(entry.change.level), entry.change.label, entry.change.rule)


def describe_entry(entry: ReportEntry) -> Iterator[SentencePart]:
    """The sentence of an entry, then what weighs beside it: graduation, users, other places."""
    change = entry.change
    for text, name, _, _ in string.Formatter().parse(get_rule(change.rule).text(change.variant)):
        if text:
            yield SentencePart(text)
        if name is not None:
            value = str(getattr(change, name))
            yield SentencePart(value, code=True) if value else SentencePart("nothing")
    for word, version in (("to", change.graduated_to), ("from", change.graduated_from)):
        if version:
            yield SentencePart(f"; graduated {word} ")
            yield SentencePart(version, code=True)
    if change.used_by > 1:
        yield SentencePart(f"; used by {change.used_by} {'operations' if change.operations else 'kinds'}")
    yield from _places(entry)


_NAMED_PLACES = 3


def _places(entry: ReportEntry) -> Iterator[SentencePart]:
    """Where else it is the same: the first few by name."""
    if not entry.also:
        return
    yield SentencePart("; the same in ")
    for number, change in enumerate(entry.also[:_NAMED_PLACES]):
        yield SentencePart(", " if number else "")
        yield SentencePart(change.label if change.page == entry.change.page else change.path, code=True)
    if len(entry.also) > _NAMED_PLACES:
        yield SentencePart(f" and {len(entry.also) - _NAMED_PLACES} more")


_SENTENCE = re.compile(r"(?<=[.!?])\s+|\n+")


def extract_changed_sentences(change: Change) -> tuple[str, str]:
    """From the first to the last sentence that differs, of base and revision; both empty for other changes."""
    if change.rule not in {"description-changed", "deprecation-warning-changed"}:
        return "", ""
    old, new = _SENTENCE.split(change.base), _SENTENCE.split(change.revision)
    start = _common_length(old, new)
    end = _common_length(old[start:][::-1], new[start:][::-1])
    return " ".join(old[start : len(old) - end]), " ".join(new[start : len(new) - end])


def _common_length(base: list[str], revision: list[str]) -> int:
    pairs = enumerate(zip(base, revision, strict=False))
    return next((length for length, (old, new) in pairs if old != new), min(len(base), len(revision)))


def format_counts(counts: dict[Level, int]) -> str:
    """`1 error, 2 notes`; `no changes` when nothing is to be shown."""
    shown = [counted(number, level) for level, number in counts.items() if number and level != "hidden"]
    return ", ".join(shown) or "no changes"


fails = reaches_threshold  # TEMP-ALIAS
