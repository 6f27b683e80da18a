"""Pair the texts of a translated file with those of its original, by position.

A pair is verified if the file records the checksum of that original, and no check doubts any pair of the page. One
doubt counts against all: a translator who joins two paragraphs and splits a later one shifts every block between them.
If the original has changed since, the translations of its changed blocks are outdated.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.harvest.guides.differences import find_drift, has_displaced_blocks
from apiglot.harvest.guides.order import find_unproven_blocks
from apiglot.harvest.guides.texts import FileText, TranslatedFile
from apiglot.harvest.results import Candidate, Outcome, PageReport
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.languages.prose import is_prose
from apiglot.i18n.merging.block_pairs import pair_blocks
from apiglot.i18n.po.entries import ALL_GUIDES, MessageKey, PoEntry

_PAIRING_CHECKS = frozenset({
    "code-different", "link-different", "number-different", "sentence-missing", "sentence-added", "length-unusual",
})  # fmt: skip
"""Plain prose has no code, links or numbers, so often only the last three notice that two blocks are no pair."""
_SEVERAL_WORDINGS = "the page has this text in several places, which the file translates differently"
_OTHER_ORDER = "the file may have this block and its neighbours in another order; check that it translates this one"
_SHARED_TITLE = "all pages share this title, and most of its places do not have this translation"


class _Pair(NamedTuple):
    source: FileText
    text: FileText
    doubt: str


def pair_file(file: TranslatedFile, context: CheckContext, entries: Mapping[MessageKey, PoEntry]) -> PageReport:
    """Return an outcome for each text of a file that has the kinds of blocks of its original.

    `entries` are those of the locale before the harvest.
    """
    pairs = [_Pair(source, text, _find_doubt(source, text, context, entries)) for source, text in _zip_texts(file)]
    problem = _explain_unverified(file, pairs)
    if not problem:
        pairs = _doubt_unproven_order(file, pairs, entries)

    outcomes, missing, used = [], [], set()
    origins = _trace_origins([pair.source.key for pair in pairs], [text.key for text in file.today.texts])
    for current, indexes in zip(file.today.texts, origins, strict=True):
        used.update(indexes)
        parts = [pairs[index] for index in indexes]
        if not parts:
            missing.append(file.locate_original(current))
        # A file that leaves `!!! note` as it is has no title to give.
        elif current.key != (ALL_GUIDES, parts[0].text.wording):
            outcomes.append(_create_outcome(file, current, parts, context.locale, is_verified=not problem))
    for index, pair in enumerate(pairs):
        if index not in used:
            outcomes.append(Outcome(label=pair.text.label, state="orphan", why="the original no longer has it"))

    drift = tuple(find_drift(file.original, file.translation))
    return PageReport(page=file.path, texts=tuple(outcomes), missing=tuple(missing), problem=problem, drift=drift)


def _zip_texts(file: TranslatedFile) -> Iterator[tuple[FileText, FileText]]:
    for name, source in file.original.meta_texts.items():
        if name in file.translation.meta_texts:
            yield source, file.translation.meta_texts[name]
    yield from zip(file.original.blocks, file.translation.blocks, strict=True)


def _find_doubt(source: FileText, text: FileText, context: CheckContext, entries: Mapping[MessageKey, PoEntry]) -> str:
    """Return why two texts may not be a pair, or why the site would not show the translation."""
    if text.wording == source.wording:
        return ""
    stored = entries.get(source.key)
    # The comment of the entry can dismiss a check.
    entry = replace(stored or PoEntry(msgctxt=source.key[0], msgid=source.wording), msgstr=text.wording)
    for finding in check_translation(entry.as_reviewed(), context):
        if finding.withholds or (finding.check in _PAIRING_CHECKS and not _is_approved(stored, text)):
            return finding.advice
    return ""


def _is_approved(stored: PoEntry | None, text: FileText) -> bool:
    return stored is not None and stored.translated and stored.msgstr == text.wording


def _doubt_unproven_order(
    file: TranslatedFile, pairs: Sequence[_Pair], entries: Mapping[MessageKey, PoEntry]
) -> list[_Pair]:
    """Doubt the pairs that may be crosswise. Unlike a shift, that says nothing against the rest of the page."""
    unproven = {file.translation.blocks[index] for index in find_unproven_blocks(file.original, file.translation)}
    doubted = []
    for pair in pairs:
        is_open = pair.text in unproven and not _is_approved(entries.get(pair.source.key), pair.text)
        doubted.append(pair._replace(doubt=_OTHER_ORDER) if is_open else pair)
    return doubted


def _explain_unverified(file: TranslatedFile, pairs: Sequence[_Pair]) -> str:
    """Return why nothing vouches for the pairs of a file, or "" if they are verified."""
    if file.recorded is None:
        if file.is_behind:
            return "git has no original with its `translated_from`, so its texts are unverified; is the clone shallow?"
        return "it has no `translated_from`, so its texts are unverified"
    if doubted := next((pair for pair in pairs if pair.doubt), None):
        return f"a check doubts {doubted.text.label}, so the other blocks are unverified"
    if has_displaced_blocks(file.original, file.translation):
        return "its blocks are not at the places of the original's, so they are unverified"
    return ""


def _trace_origins(old_keys: Sequence[MessageKey], keys: Sequence[MessageKey]) -> Iterator[list[int]]:
    """Yield the indexes of the old blocks that each of today's came from, as a merge of the catalogs finds them."""
    predecessors = {key: replaced for replaced, key in pair_blocks(old_keys, keys)}
    indexes: dict[MessageKey, list[int]] = {}
    for index, key in enumerate(old_keys):
        indexes.setdefault(key, []).append(index)

    for key in keys:
        if key not in indexes:
            yield [indexes[old_key][0] for old_key in predecessors.get(key, ())]
        elif len(indexes[key]) > 1:
            yield [indexes[key].pop(0)]  # A repeated text has an index for each use.
        else:
            yield indexes[key]  # The last one stays, for the copies that were made since.


def _create_outcome(
    file: TranslatedFile, current: FileText, parts: Sequence[_Pair], locale: str, *, is_verified: bool
) -> Outcome:
    """Return the outcome for a text of today's original. It has several `parts` if a writer has joined blocks."""
    source = " ".join(part.source.wording for part in parts)
    msgstr = " ".join(part.text.wording for part in parts)
    is_current = source == current.wording
    outcome = Outcome(label=parts[0].text.label, path=file.locate_original(current), state="english")
    # A name, such as "Linux" on a tab, is its own translation.
    is_name = is_current and not is_prose(source, locale)
    if msgstr == source and not is_name:
        return outcome
    candidate = Candidate(
        key=current.key,
        msgstr=msgstr,
        page=file.path,
        verified=is_verified and is_current,
        previous="" if is_current else source,
        doubt=parts[0].doubt,
        is_published=True,
    )
    return _with_candidate(outcome, candidate)


def _with_candidate(outcome: Outcome, candidate: Candidate) -> Outcome:
    state = "taken" if candidate.is_usable else "doubtful"
    return replace(outcome, state=state, why=candidate.problem, found=(candidate,))


def doubt_partial_wordings(reports: Sequence[PageReport], places: Mapping[MessageKey, int]) -> list[PageReport]:
    """Doubt each translation that the files have at only some of the `places` of its message.

    Approving it would publish it at the others too. `!!! note "Check the fees"` must not title the notes of all pages.
    """
    wordings: Counter[tuple[MessageKey, str]] = Counter()
    for report in reports:
        for outcome in report.texts:
            wordings.update((candidate.key, candidate.msgstr) for candidate in outcome.found)

    def doubt(outcome: Outcome) -> Outcome:
        if outcome.state != "taken":
            return outcome
        (candidate,) = outcome.found
        agreeing, total = wordings[candidate.key, candidate.msgstr], places[candidate.key]
        if candidate.key[0] == ALL_GUIDES:
            # A site has hundreds of notes, some of them on pages that nobody has translated.
            reason = "" if agreeing > total / 2 else _SHARED_TITLE
        else:
            reason = "" if agreeing >= total else _SEVERAL_WORDINGS
        return _with_candidate(outcome, replace(candidate, doubt=reason))

    return [replace(report, texts=tuple(map(doubt, report.texts))) for report in reports]
