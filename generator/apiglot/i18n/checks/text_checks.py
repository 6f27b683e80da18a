"""The lists of the checks that read one text at a time.

Their hits are cached, and their patterns are slow to compile, so this module is imported only for a new text.
"""

import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

from apiglot.i18n.checks.code import check_code, check_identifiers, check_markup
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.formatting import check_formatting
from apiglot.i18n.checks.hits import Hit
from apiglot.i18n.checks.ko import check_particles
from apiglot.i18n.checks.language import check_language
from apiglot.i18n.checks.meaning.claims import check_claims
from apiglot.i18n.checks.meaning.numbers import check_numbers
from apiglot.i18n.checks.meaning.sentences import Alignment
from apiglot.i18n.checks.meaning.words import check_meaning
from apiglot.i18n.checks.pair import GuidePair, Pair
from apiglot.i18n.checks.placeholders import check_placeholders
from apiglot.i18n.checks.raw_markup import check_raw_markup
from apiglot.i18n.checks.terms import TermIndex, check_forbidden_terms, check_terms
from apiglot.i18n.checks.uk import check_spelling
from apiglot.i18n.po.entries import PoEntry
from apiglot.text.literals import CODE_SPAN

_PairCheck = Callable[[Pair, CheckContext], Iterator[Hit]]
_COMMON_CHECKS: tuple[_PairCheck, ...] = (
    check_placeholders,
    check_meaning,
    check_numbers,
    check_code,
    check_markup,
    check_identifiers,
    check_terms,
)
"""These see the pair as `drop_unrepeated_opening` shortens it."""
_WHOLE_TEXT_CHECKS: tuple[_PairCheck, ...] = (check_language, check_formatting, check_raw_markup)
SEPARATE_CHECKS: dict[str, _PairCheck] = {
    "language-wrong": check_language,
    "commentary-added": check_language,
    "markup-raw": check_raw_markup,
}
"""The warnings that one function gives alone. Raising one to an error needs no other check."""
_LANGUAGE_CHECKS: dict[str, tuple[_PairCheck, ...]] = {"uk": (check_spelling,), "ko": (check_particles,)}
_PARAGRAPH = re.compile(r"\S.*?(?=\n\s*\n|\Z)", re.DOTALL)


def check_text(pair: Pair, shortened: Pair, context: CheckContext, alignment: Alignment) -> Iterator[Hit]:
    """Run every check of one translation. `shortened` is the result of `drop_unrepeated_opening`."""
    for check in _COMMON_CHECKS:
        yield from check(shortened, context)
    if shortened is not pair:
        # The opening may have been translated with a forbidden word, rather than dropped.
        checked_terms = context.index(TermIndex).terms(shortened.entry.msgid)
        for problem in check_terms(pair, context):
            if problem.check == "term-forbidden" and problem.term not in checked_terms:
                yield problem
    for check in (*_WHOLE_TEXT_CHECKS, *_LANGUAGE_CHECKS.get(context.language, ())):
        yield from check(pair, context)
    yield from check_claims(shortened, context, alignment)


class _ErrorCheck(NamedTuple):
    """A check that can give an error by default."""

    run: _PairCheck
    may_fail: Callable[[PoEntry], bool]
    """Whether a block of a guide can have that error. Parsing every block would take twice as long."""
    reads_whole_text: bool = False


def _lacks_code(block: PoEntry) -> bool:
    source = {span["code"] for span in re.finditer(CODE_SPAN, block.msgid)}
    translated = {span["code"] for span in re.finditer(CODE_SPAN, block.msgstr)}
    return "<" in block.msgid or not source <= translated  # `<code>` is code too.


_ERROR_CHECKS = (
    _ErrorCheck(check_placeholders, lambda _: False),
    _ErrorCheck(check_numbers, lambda block: any(map(str.isdecimal, block.msgid))),
    _ErrorCheck(check_code, _lacks_code),
    _ErrorCheck(check_formatting, lambda block: "\n" in block.msgstr, reads_whole_text=True),
)


def check_for_errors(pair: Pair, shortened: Pair, context: CheckContext) -> Iterator[Hit]:
    """Run the part of `check_text` that can give an error by default, and the checks in `context.raised`."""
    for check in _ERROR_CHECKS:
        if not isinstance(pair, GuidePair) or check.may_fail(pair.entry):
            yield from check.run(pair if check.reads_whole_text else shortened, context)
    for raised in dict.fromkeys(SEPARATE_CHECKS[name] for name in context.raised):
        yield from raised(pair, context)


def check_paragraphs(prose: str, original: str, context: CheckContext) -> Iterator[Hit]:
    """Check the spelling and terms of a hand-written page. Positions count from the start of the page."""
    checks = (*_LANGUAGE_CHECKS.get(context.language, ()), check_forbidden_terms)
    for paragraph in _PARAGRAPH.finditer(prose):
        pair = Pair(PoEntry(msgid=original, msgstr=paragraph[0]))
        offset = paragraph.start()
        for check in checks:
            for problem in check(pair, context):
                yield problem._replace(start=offset + problem.start, end=offset + problem.end)
