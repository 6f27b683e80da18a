"""Adapt the check of numbers to a source text that is not English."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.i18n.checks.finding import Context, Hit
from apiglot.i18n.checks.numbers import check_numbers
from apiglot.i18n.checks.pair import Pair

_NUMBER_CHECK = "number-different"
_DIGIT = re.compile(r"\d")


def recheck_numbers(hits: Iterable[Hit], pair: Pair, context: Context, written_in: str) -> Iterator[Hit]:
    """Yield the hits of a pair, but a different number only if the check also finds it with the two texts swapped.

    The check knows how each language spells the numbers of a translation, such as "three" for 3, but it reads the
    source text as English.
    """
    yield from (problem for problem in hits if problem.check != _NUMBER_CHECK)

    # Japanese often has full-width digits.
    source = _DIGIT.sub(lambda digit: str(int(digit[0])), pair.entry.msgid)
    problems = _find_different_numbers(Pair(replace(pair.entry, msgid=source)), context)
    if not problems:
        return
    swapped = Pair(replace(pair.entry, msgid=pair.entry.msgstr, msgstr=source))
    severities = {each.severity for each in _find_different_numbers(swapped, Context(locale=written_in))}
    if severities:
        yield from (problem if "error" in severities else problem.as_warning() for problem in problems)


def _find_different_numbers(pair: Pair, context: Context) -> list[Hit]:
    return [problem for problem in check_numbers(pair, context) if problem.check == _NUMBER_CHECK]
