"""Format the output of `apiglot stats`."""

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, islice
from typing import Literal

from msgspec.structs import asdict

from apiglot.i18n.extraction.texts import GUIDES_DOMAIN
from apiglot.i18n.review.coverage import Coverage, CoveragePart, GuidesCoverage, LocaleStats
from apiglot.i18n.review.priorities import STEP_TITLES, UNCOUNTED_STEPS, Pending, PriorityGroup
from apiglot.output import format_count, format_list

SCHEMA_VERSION = 1
_ROWS = 8
"""The number of domains, of kinds and of pages in a table that is not verbose."""
_GROUP_SUFFIX = re.compile(r"(?<=\w)\.[\w.-]+(?=/)")
"""Removed to fit a terminal: `.apiserver.k8s.io` in `flowcontrol.apiserver.k8s.io/v1 FlowSchema`."""
_EXCERPT = 60
_COLUMNS = ("", "translated", "reviewed", "drafted", "words", "fuzzy")
_DRAFTED_COLUMN = 3

Steps = Mapping[str, Sequence[PriorityGroup]]
"""The remaining work, by locale."""
Job = Literal["Translate", "Review"]


def format_stats(  # noqa: PLR0913 - all but the first are optional
    stats: Iterable[LocaleStats],
    steps: Steps | None = None,
    review_steps: Steps | None = None,
    *,
    untranslated_pages: Mapping[str, Sequence[str]] | None = None,
    verbose: bool = False,
    has_pages: bool = True,
    has_api: bool = True,
) -> Iterator[str]:
    """Yield a table for each locale, with the most remaining work first, followed by the order of that work."""
    steps = steps or {}
    review_steps = review_steps or {}
    untranslated_pages = untranslated_pages or {}
    for locale in stats:
        code = locale.locale
        if has_api:
            yield from _format_reference(locale, verbose=verbose)
        if locale.own_pages and has_api:
            yield f"Your own pages in {GUIDES_DOMAIN}.po (not counted above):"
            yield from _format_pages_table(locale.own_pages, "all pages", verbose=verbose)
        elif locale.own_pages:
            yield from _format_pages_table(locale.own_pages, code, verbose=verbose)
        if pages := untranslated_pages.get(code):
            yield f"Your own pages to translate (not counted above): {format_list(pages, len(pages) if verbose else 1)}"
        untranslated = steps.get(code, ())
        verb, remaining = choose_work(untranslated, review_steps.get(code, ()))
        if remaining:
            yield f"{verb} in this order (`apiglot stats --locale {code} --next 20` lists the messages):"
            rows = []
            for number, step in enumerate(remaining, 1):
                title = STEP_TITLES[step.name] if has_pages else STEP_TITLES[step.name].removesuffix(" (collapsed)")
                if verb == "Review" and step in untranslated:
                    title = "Then translate titles and overrides (not counted)"
                if not has_api:
                    title = title.removesuffix(" (counted apart)")
                rows.append((f"  {number}. {title}", _format_size(len(step.messages), step.words)))
            yield from _align(rows)
        yield ""


def choose_work(
    steps: Sequence[PriorityGroup], review_steps: Sequence[PriorityGroup]
) -> tuple[Job, Sequence[PriorityGroup]]:
    """Return what a locale should do next. Review begins once every message that coverage counts is translated.

    The untranslated titles then follow the review, which in a language with built-in translations may never end.
    """
    if review_steps and all(step.name in UNCOUNTED_STEPS for step in steps):
        titles = [step for step in steps if step.name == "site"]
        return "Review", (*review_steps, *titles)
    return "Translate", steps


def _format_reference(locale: LocaleStats, *, verbose: bool) -> Iterator[str]:
    yield from _format_table(locale, verbose=verbose)
    yield from _format_origins(locale.total)
    if locale.built_in_labels:
        yield f"Built-in labels (model-written, not counted above): {locale.built_in_labels}"
    if locale.built_in_descriptions:
        yield f"Built-in standard descriptions (model-written, not counted above): {locale.built_in_descriptions}"


def _format_table(locale: LocaleStats, *, verbose: bool) -> Iterator[str]:
    sections = {"domain": _rank(locale.domains), "kind": _rank(locale.kinds)}
    repeats_total = not verbose and _repeats_total(locale)
    if repeats_total:
        sections = {"domain": [], "kind": []}
    shown = {noun: parts if verbose else _keep_most_urgent(parts) for noun, parts in sections.items()}
    rows = [_format_row(locale.locale, locale.total)]
    kind_names = _shorten_kind_names(locale.kinds)
    rows += [_format_row(f"  {part.name}", part.coverage) for part in shown["domain"]]
    rows += [_format_row(f"  {kind_names[part.name]}", part.coverage) for part in shown["kind"]]

    # All rows are aligned together, and then handed out section by section.
    lines = _align_table(rows, has_drafts=bool(locale.total.drafts))
    yield from islice(lines, 2)  # The headings and the total.
    if repeats_total:
        yield "  The same for every domain and kind; --verbose lists them"
    for noun, parts in sections.items():
        yield from islice(lines, len(shown[noun]))
        yield from _describe_hidden_rows(parts, len(shown[noun]), noun)


def _format_pages_table(own_pages: GuidesCoverage, name_of_total: str, *, verbose: bool) -> Iterator[str]:
    pages = _rank(own_pages.pages)
    shown = pages if verbose else _keep_most_urgent(pages)
    rows = [_format_row(name_of_total, own_pages.total)]
    rows += [_format_row(f"  {page.name}", page.coverage) for page in shown]
    yield from _align_table(rows, has_drafts=bool(own_pages.total.drafts))
    yield from _describe_hidden_rows(pages, len(shown), "page")


def _align_table(rows: Sequence[tuple[str, ...]], *, has_drafts: bool) -> Iterator[str]:
    """Yield the headings, and then a line for each row."""
    table = [_COLUMNS, *rows]
    if not has_drafts:
        table = [row[:_DRAFTED_COLUMN] + row[_DRAFTED_COLUMN + 1 :] for row in table]
    return _align(table)


def _describe_hidden_rows(parts: Sequence[CoveragePart], shown: int, noun: str) -> Iterator[str]:
    if parts and not shown:
        yield f"  {format_count(len(parts), noun)} with nothing to do"
    elif hidden := len(parts) - shown:
        finished = sum(part.coverage.is_finished for part in parts)
        remark = f" ({finished} with nothing to do)" if finished else ""
        yield f"  ... and {format_count(hidden, f'more {noun}')}{remark}; --verbose shows all"


def _shorten_kind_names(kinds: Sequence[CoveragePart]) -> dict[str, str]:
    """Map `storage.k8s.io/v1 CSINode` to `CSINode`, or to `storage/v1 CSINode` if another kind has that name."""
    bare_names = {part.name: part.name.rpartition(" ")[2] for part in kinds}
    counts = Counter(bare_names.values())
    return {name: bare if counts[bare] == 1 else _GROUP_SUFFIX.sub("", name) for name, bare in bare_names.items()}


def _repeats_total(locale: LocaleStats) -> bool:
    """Return whether every row has the shares of an unfinished total, as before translation or review has begun."""
    shares = {_get_shares(part.coverage) for part in (*locale.domains, *locale.kinds)}
    return shares == {_get_shares(locale.total)} and not locale.total.is_finished


def _get_shares(coverage: Coverage) -> tuple[int, int, int]:
    return coverage.percent, coverage.reviewed_percent, coverage.draft_percent


def _keep_most_urgent(parts: Sequence[CoveragePart]) -> list[CoveragePart]:
    return [part for part in parts if not part.coverage.is_finished][:_ROWS]


def _format_origins(total: Coverage) -> Iterator[str]:
    """Yield the parts of the translated share that the project's own translators did not write."""
    if total.shared:
        yield f"From shared catalogs: {_format_size(total.shared, total.shared_words)}"
    if total.built_in:
        # A model-written entry in the project's own PO file counts as both built-in and fuzzy.
        is_in_catalogs = total.built_in + total.fuzzy > total.unreviewed
        origin = (
            "Model-written translations, not reviewed" if is_in_catalogs else "Built-in translations (model-written)"
        )
        yield f"{origin}: {_format_size(total.built_in, total.built_in_words)}"


def _format_size(messages: int, words: int) -> str:
    return f"{format_count(messages, 'message')}, {format_count(words, 'word')}"


def _rank(parts: Iterable[CoveragePart]) -> list[CoveragePart]:
    """Sort by untranslated words, and then by unreviewed ones."""

    def count_work(part: CoveragePart) -> tuple[int, int]:
        return part.coverage.words - part.coverage.translated_words, part.coverage.unreviewed_words

    return sorted(parts, key=count_work, reverse=True)


def _format_row(name: str, coverage: Coverage) -> tuple[str, ...]:
    percentages = [f"{share:3} %" for share in _get_shares(coverage)]
    return name, *percentages, f"{coverage.words}", f"{coverage.fuzzy}"


def _align(rows: Sequence[Sequence[str]]) -> Iterator[str]:
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return ("  ".join(map(str.ljust, row, widths, strict=True)).rstrip() for row in rows)


def format_next(locale: str, steps: Sequence[PriorityGroup], limit: int) -> Iterator[str]:
    """Yield `file:line: text` for the first messages of a locale's steps."""
    if not steps:
        yield f"{locale}: nothing left to translate or review"
    for message in _list_first(steps, limit):
        excerpt = message.msgid if len(message.msgid) <= _EXCERPT else f"{message.msgid[:_EXCERPT]}..."
        yield f"{message.file}:{message.line}: {excerpt}" if message.line else f"{message.file}: {excerpt}"


def _list_first(steps: Sequence[PriorityGroup], limit: int) -> list[Pending]:
    return list(islice(chain.from_iterable(step.messages for step in steps), limit))


def format_stats_json(stats: Iterable[LocaleStats], steps: Steps, review_steps: Steps, limit: int = 0) -> str:
    """Return the JSON report, in which `next` and `next_review` list up to `limit` messages of each locale."""
    locales = [
        {
            "locale": locale.locale,
            "total": locale.total,
            "domains": {part.name: part.coverage for part in locale.domains},
            "kinds": {part.name: part.coverage for part in locale.kinds},
            "built_in_labels": locale.built_in_labels,
            "built_in_descriptions": locale.built_in_descriptions,
            "own_pages": _convert_own_pages(locale.own_pages),
            "steps": _summarize_steps(steps[locale.locale]),
            "next": _list_first(steps[locale.locale], limit),
            "review_steps": _summarize_steps(review_steps[locale.locale]),
            "next_review": _list_first(review_steps[locale.locale], limit),
        }
        for locale in stats
    ]
    return json.dumps(
        {"schema_version": SCHEMA_VERSION, "locales": locales}, default=asdict, ensure_ascii=False, indent=2
    )


def _convert_own_pages(own_pages: GuidesCoverage | None) -> dict[str, object] | None:
    if own_pages is None:
        return None
    return {"total": own_pages.total, "pages": {page.name: page.coverage for page in own_pages.pages}}


def _summarize_steps(steps: Sequence[PriorityGroup]) -> list[dict[str, object]]:
    return [{"name": step.name, "messages": len(step.messages), "words": step.words} for step in steps]
