"""Check that the values of a field stay literal in a translation.

If a field has the values Quiet and Boost, "In Boost mode" translated as "Im Modus Quiet" is reported. "Boost the fan"
may be translated freely. value_search.py decides which words are values, and defaults.py checks the stated default.
"""

import re
from collections.abc import Iterator, Sequence

from apiglot.i18n.checks.code import must_keep_name
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.meaning.defaults import check_default
from apiglot.i18n.checks.meaning.sentences import AlignedSentences, SentenceRange
from apiglot.i18n.checks.meaning.value_search import (
    BOOLEANS,
    QUOTES,
    find_mentioned_values,
    find_value,
    list_alternatives,
)
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.checks.schemas import FieldSchema

_NO_SCHEMA = FieldSchema()


def check_values(pair: Pair, passages: Sequence[AlignedSentences], context: CheckContext) -> Iterator[Hit]:
    """Report values that were translated, respelled or exchanged, and defaults that were changed or lost."""
    schema = context.schemas.get(pair.key, _NO_SCHEMA)
    values_by_passage = []
    for passage in passages:
        mentioned = find_mentioned_values(passage.source, schema)
        values_by_passage.append([value for value in mentioned if not _is_field(value, pair, schema, context)])
    all_values = schema.values.union(*values_by_passage)

    for passage, values in zip(passages, values_by_passage, strict=True):
        # A wrong default is a changed value too, and one finding is enough.
        wrong_default = next(check_default(passage, all_values, schema, context), None)
        if wrong_default:
            yield wrong_default
            continue
        for value in sorted(values):
            is_kept = find_value(value, passage.translation.raw) and not _has_lost_label(value, passage)
            if not is_kept:
                yield from _report_lost_value(value, all_values, passage, pair, context)


def _is_field(word: str, pair: Pair, schema: FieldSchema, context: CheckContext) -> bool:
    """Return whether a quoted word is a field, which Go comments capitalize and the translation spells as in JSON."""
    field = word[:1].lower() + word[1:]
    return word not in schema.values and field in context.names.fields and field in pair.translation.codes


def _report_lost_value(
    value: str, all_values: frozenset[str], passage: AlignedSentences, pair: Pair, context: CheckContext
) -> Iterator[Hit]:
    """Report a value that a translation lacks, and name the value that took its place, if any."""
    english, translation, _ = passage
    substitute = _find_substitute(value, all_values, passage)
    if substitute and value in BOOLEANS:
        yield hit("meaning-reversed", *translation.locate(substitute), word=value, opposite=substitute[0])
        return
    if _is_reported_elsewhere(value, pair, context):
        return
    if substitute:
        what = f"the value {value} became {substitute[0]}"
        yield hit("value-different", *translation.locate(substitute), what=what)
    elif value not in BOOLEANS or _is_boolean_value(value, english):
        what = f"the value {value} is missing or translated"
        yield hit("value-different", translation.start, translation.end, what=what)


def _find_substitute(value: str, all_values: frozenset[str], passage: AlignedSentences) -> re.Match[str] | None:
    """Find another value of the same field that only the translation has."""
    for alternative in list_alternatives(value, all_values):
        if find_value(alternative, passage.source.raw):
            continue
        if match := find_value(alternative, passage.translation.raw):
            return match
    return None


def _has_lost_label(value: str, passage: AlignedSentences) -> bool:
    """Return whether "Failed: it has Failed" lost the value that it explains, and kept only a later mention."""
    english, translation = passage.source.raw, passage.translation.raw
    if not english.startswith((f"{value}:", f"{value} means")):
        return False
    if translation.lstrip(QUOTES + "«").startswith(value):
        return False
    return translation.count(value) < english.count(value)


def _is_boolean_value(value: str, english: SentenceRange) -> bool:
    """Tell `set to true` from `the condition is true` and `evaluates to true`, which may be translated."""
    introduction = r"\b(?:if|when|or|(?<!evaluates )to) "
    return bool(re.search(rf"(?:^|{introduction}|[{QUOTES}]){value}\b", english.raw, re.IGNORECASE))


def _is_reported_elsewhere(value: str, pair: Pair, context: CheckContext) -> bool:
    """Return whether `code-different` or `identifier-missing` covers a value."""
    msgid = pair.entry.msgid
    # If the translation has the value in another case or another passage, those checks may accept it.
    if value.lower() in pair.entry.msgstr.lower():
        return False
    is_identifier = value in context.names.find_in_source(msgid) and must_keep_name(value, msgid, context)
    return is_identifier or any(value == code.strip(QUOTES) for code in pair.source.codes)
