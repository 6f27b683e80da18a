"""Adapt the checks that work for any pair of languages to a source text that is not English."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.i18n.checks.finding import Context, Hit
from apiglot.i18n.checks.numbers import check_numbers
from apiglot.i18n.checks.pair import Pair

_NUMBER_CHECK = "number-different"


def confirm_numbers(hits: Iterable[Hit], pair: Pair, written_in: str) -> Iterator[Hit]:
    """Yield the hits of a pair, but a different number only if the check also finds it with the two texts swapped.

    The check knows how each language spells the numbers of a translation, such as 1万 for 10,000, but it reads the
    source text as English.
    """
    for problem in hits:
        if problem.check != _NUMBER_CHECK:
            yield problem
            continue
        swapped = Pair(replace(pair.entry, msgid=pair.entry.msgstr, msgstr=pair.entry.msgid))
        confirming = check_numbers(swapped, Context(locale=written_in))
        severities = {each.severity for each in confirming if each.check == _NUMBER_CHECK}
        if severities:
            yield problem if "error" in severities else problem.as_warning()
