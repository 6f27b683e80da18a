"""Bring an archived translation along when its paragraph returns to an earlier page and an earlier wording at once.

"It takes a day." moved from a.md to b.md, and became "It takes a week." there. So the archive has its translation under
b.md. An older release, or the revert of both commits, has the first sentence in a.md again. The paragraph that leaves
b.md at that moment shows whose translation it is.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from apiglot.i18n.extraction.guides.places import is_sentence
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.accepted_copies import AcceptedCopies
from apiglot.i18n.merging.block_pairs import is_related
from apiglot.i18n.merging.cosmetic import carry_translation, fold_wording
from apiglot.i18n.merging.guides.moves import Moves
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry, is_guide_text


def follow_returning_blocks(catalogs: tuple[Catalog, ...], messages: Iterable[Message]) -> tuple[Catalog, ...]:
    """Return the PO files of one locale, in whose archive such translations have the keys of their messages."""
    current = {message.key for message in messages if is_guide_text(message.key)}
    archived: list[PoEntry] = []
    live: list[PoEntry] = []
    for catalog in catalogs:
        entries = archived if catalog.domain == ARCHIVE else live
        entries += [entry for entry in catalog.by_key.values() if is_guide_text(entry.key)]
    new_keys = current - {entry.key for entry in (*archived, *live)}
    if not archived or not new_keys:
        return catalogs

    earlier = _index_earlier_wordings(archived, [entry.key for entry in live if entry.key not in current])
    claimants = defaultdict(list)
    for key in new_keys:
        if is_sentence(key[1]):
            claimants[fold_wording(key[1])].append(key)

    copies = AcceptedCopies((*archived, *live))
    stored_wordings = {fold_wording(entry.msgid) for entry in live}
    texts = {}
    # If a live entry has the wording, the archive has only an earlier spelling of it, which nobody has corrected.
    for wording in (earlier.keys() & claimants.keys()) - stored_wordings:
        (key, *rivals), spellings = claimants[wording], earlier[wording]
        if not rivals and _are_undisputed(spellings, key, copies):
            texts[spellings[0].key] = key
    moves = Moves(pages={}, texts=texts)
    return tuple(moves.apply(catalog) if catalog.domain == ARCHIVE else catalog for catalog in catalogs)


def _index_earlier_wordings(archived: Iterable[PoEntry], leaving: Iterable[MessageKey]) -> dict[str, list[PoEntry]]:
    """Return the archived entries that resemble a sentence that leaves their page, by their wording."""
    leaving_by_context = defaultdict(list)
    for key in leaving:
        leaving_by_context[key[0]].append(key)
    earlier = defaultdict(list)
    for entry in archived:
        if any(is_related(entry.key, key) for key in leaving_by_context.get(entry.msgctxt, ())):
            earlier[fold_wording(entry.msgid)].append(entry)
    return earlier


def _are_undisputed(spellings: Sequence[PoEntry], key: MessageKey, copies: AcceptedCopies) -> bool:
    """Return whether the archived spellings of a text are of one other page, and have one translation that stands."""
    contexts = {entry.msgctxt for entry in spellings}
    translations = {carry_translation(entry.msgstr, entry.msgid, key[1]) for entry in spellings}
    if len(contexts) > 1 or key[0] in contexts or len(translations) > 1:
        return False
    return all(entry.is_published and not copies.find_corrections(entry) for entry in spellings)
