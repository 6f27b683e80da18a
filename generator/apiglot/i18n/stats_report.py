"""Format the output of `apiglot stats`."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, islice

from msgspec.structs import asdict

from apiglot.i18n.coverage import Coverage, LocaleStats, Part
from apiglot.i18n.priorities import STEP_TITLES, Step
from apiglot.output import format_count

SCHEMA_VERSION = 1
_ROWS = 8
"""The number of domains, and of kinds, in a table that is not verbose."""
_GROUP_SUFFIX = re.compile(r"(?<=\w)\.[\w.-]+(?=/)")
"""Removed to fit a terminal: `.apiserver.k8s.io` in `flowcontrol.apiserver.k8s.io/v1 FlowSchema`."""
_EXCERPT = 60

Steps = Mapping[str, Sequence[Step]]
"""The remaining work, by locale."""


def format_stats(stats: Iterable[LocaleStats], steps: Steps | None = None, *, verbose: bool = False) -> Iterator[str]:
    """Yield a table for each locale, with the most untranslated words first, followed by the order of work."""
    for locale in stats:
        sections = [_rank(locale.domains), _rank(locale.kinds)]
        shown = sections if verbose else [section[:_ROWS] for section in sections]
        rows = [("", "done", "messages", "words", "fuzzy"), _format_row(locale.locale, locale.total)]
        rows += [_format_row(f"  {_GROUP_SUFFIX.sub('', part.name)}", part.coverage) for part in chain(*shown)]
        lines = _align(rows)
        yield from islice(lines, 2)
        for noun, some, every in zip(("domains", "kinds"), shown, sections, strict=True):
            yield from islice(lines, len(some))
            if len(every) > len(some):
                yield f"  ... and {len(every) - len(some)} more {noun}; --verbose shows all"
        yield from _format_origins(locale.total)
        if remaining := (steps or {}).get(locale.locale):
            yield f"Translate in this order (`apiglot stats --locale {locale.locale} --next 20` lists the messages):"
            yield from _align(
                [
                    (f"  {number}. {STEP_TITLES[step.name]}", _format_size(len(step.messages), step.words))
                    for number, step in enumerate(remaining, 1)
                ]
            )
        yield ""


def _format_origins(total: Coverage) -> Iterator[str]:
    if total.built_in or total.shared:
        own = total.translated - total.built_in - total.shared
        own_words = total.translated_words - total.built_in_words - total.shared_words
        yield f"Translated in this project: {_format_size(own, own_words)}"
    if total.shared:
        yield f"From shared catalogs: {_format_size(total.shared, total.shared_words)}"
    if total.built_in:
        yield f"Built-in translations (model-written): {_format_size(total.built_in, total.built_in_words)}"
    if total.drafts:
        yield f"Drafts that need review: {_format_size(total.drafts, total.draft_words)}"


def _format_size(messages: int, words: int) -> str:
    return f"{format_count(messages, 'message')}, {format_count(words, 'word')}"


def _rank(parts: Iterable[Part]) -> list[Part]:
    return sorted(parts, key=lambda part: part.coverage.translated_words - part.coverage.words)


def _format_row(name: str, coverage: Coverage) -> tuple[str, str, str, str, str]:
    messages = f"{coverage.translated}/{coverage.messages}"
    return (
        name,
        f"{coverage.percent:3} %",
        messages,
        f"{coverage.translated_words}/{coverage.words}",
        f"{coverage.fuzzy}",
    )


def _align(rows: Sequence[Sequence[str]]) -> Iterator[str]:
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return ("  ".join(map(str.ljust, row, widths)).rstrip() for row in rows)


def format_next(steps: Steps, limit: int) -> Iterator[str]:
    """Yield `file:line: text` for the first messages to translate in each locale."""
    for locale, remaining in steps.items():
        if not remaining:
            yield f"{locale}: nothing left to translate"
        for message in islice(chain.from_iterable(step.messages for step in remaining), limit):
            excerpt = message.msgid if len(message.msgid) <= _EXCERPT else f"{message.msgid[:_EXCERPT]}..."
            yield f"{message.file}:{message.line}: {excerpt}" if message.line else f"{message.file}: {excerpt}"


def format_stats_json(stats: Iterable[LocaleStats], steps: Steps, limit: int = 0) -> str:
    """Return the JSON report, in which `next` lists up to `limit` messages of each locale."""
    locales = [
        {
            "locale": locale.locale,
            "total": locale.total,
            "domains": {part.name: part.coverage for part in locale.domains},
            "kinds": {part.name: part.coverage for part in locale.kinds},
            "steps": [
                {"name": step.name, "messages": len(step.messages), "words": step.words}
                for step in steps[locale.locale]
            ],
            "next": [message for step in steps[locale.locale] for message in step.messages][:limit],
        }
        for locale in stats
    ]
    return json.dumps(
        {"schema_version": SCHEMA_VERSION, "locales": locales}, default=asdict, ensure_ascii=False, indent=2
    )
