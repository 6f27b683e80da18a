"""The one table that counts translations, from the page diff if there is one and else from the catalogs."""

from collections import Counter, defaultdict
from typing import NamedTuple

from apiglot.changes.pages import TRANSLATION_OUTCOMES, PageDiff
from apiglot.changes.reports.content import Report
from apiglot.output import format_count

_BUILT_IN = "built-in changed"
_STATE_COLUMNS = (*TRANSLATION_OUTCOMES, _BUILT_IN)
COLUMNS = (*_STATE_COLUMNS, "to translate")


class TranslationRow(NamedTuple):
    """The counts of one locale."""

    locale: str
    cells: tuple[str, ...]
    """One for each of `COLUMNS`; empty for none."""


def count_translations(report: Report) -> list[TranslationRow]:
    """Return a row for each locale that is affected. `to translate` is the new and outdated text, with new labels."""
    states: defaultdict[str, Counter[str]] = defaultdict(Counter)
    pages = report.pages or PageDiff()
    for change in pages.translations:
        column = _BUILT_IN if change.is_built_in else change.outcome
        states[change.locale][column] += 1

    messages: Counter[str] = Counter()
    words: Counter[str] = Counter()
    for impact in report.translations or ():
        counts = states.setdefault(impact.locale, Counter())
        if not pages.locales:  # Otherwise, the page diff has counted them.
            counts["outdated"] += impact.fuzzy.messages
        messages[impact.locale] += impact.fuzzy.messages + impact.new.messages
        words[impact.locale] += impact.fuzzy.words + impact.new.words
    rows = []
    for locale, counts in states.items():
        work = f"{messages[locale]} ({format_count(words[locale], 'word')})" if messages[locale] else ""
        numbers = [str(counts[column]) if counts[column] else "" for column in _STATE_COLUMNS]
        cells = (*numbers, work)
        if any(cells):
            rows.append(TranslationRow(locale, cells))
    return rows
