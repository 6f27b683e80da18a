"""Compare what a translation claims with the English, one passage at a time.

A passage is a group of English sentences with the sentences that translate them; see sentences.py. So if a translation
of "It is not loud. It is fast." moves the "not" to the second sentence, that is reported.
"""

import re
from collections.abc import Iterator, Sequence

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.meaning.negation import check_negations
from apiglot.i18n.checks.meaning.placement import check_placement
from apiglot.i18n.checks.meaning.quantities import check_quantities
from apiglot.i18n.checks.meaning.sentences import AlignedSentences, Alignment, check_sentences, whole_passage
from apiglot.i18n.checks.meaning.values import check_values
from apiglot.i18n.checks.meaning.vocabulary import WORDS
from apiglot.i18n.checks.pair import Pair

_REQUIRED = re.compile(r"(?<= )Required\.(?: |\Z)")


def check_claims(pair: Pair, context: CheckContext, alignment: Alignment) -> Iterator[Hit]:
    """Report lost and added sentences, and changed negations, values, defaults, signs, units and comparisons."""
    passages = alignment.passages
    # A dropped or added sentence explains an unusual length.
    sentence_hits = list(check_sentences(passages)) or list(_check_required(pair, context))
    yield from sentence_hits or alignment.length_hits

    yield from check_placement(pair, passages, context)

    matched = [passage for passage in passages if passage.source.raw and passage.translation.raw]
    hits = list(_check_passages(pair, matched, context))
    if hits and any(passage.is_regrouped for passage in passages):
        # A translator who regroups sentences may move a claim to another passage, so the whole text has to agree.
        confirmed = {problem.check for problem in _check_passages(pair, [whole_passage(pair)], context)}
        hits = [problem for problem in hits if problem.check in confirmed]
    yield from hits


def _check_required(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report a lost "Required.", which is too short to show in the length of a text."""
    words = WORDS.get(context.language)
    if words and _REQUIRED.search(pair.source.prose) and not re.search(words.required, pair.translation.lower):
        yield hit("sentence-missing", sentence="Required.")


def _check_passages(pair: Pair, passages: Sequence[AlignedSentences], context: CheckContext) -> Iterator[Hit]:
    yield from check_negations(passages, context)
    yield from check_values(pair, passages, context)
    yield from check_quantities(passages, context)
