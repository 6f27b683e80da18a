"""Find the entries of a PO file below which Git would put a branch's translation of another message.

An editor that wraps a long translation keeps the line `msgstr ""`, and adds lines below it. Git merges those without a
conflict with a change of the msgid above. Any other translation changes a line next to the msgid, and conflicts.
"""

from __future__ import annotations

from collections.abc import Set as AbstractSet
from difflib import SequenceMatcher

from apiglot.i18n.po.entries import Catalog, MessageKey


def find_successors(old: Catalog, new: Catalog, removed: AbstractSet[MessageKey]) -> set[MessageKey]:
    """Return the messages that have the position or the comment of a `removed` one. Git aligns entries by both."""
    before, after = list(old.by_key), list(new.by_key)
    comments = {old.by_key[key].comment.partition("\n")[0] for key in removed} - {""}
    successors = {key for key, entry in new.by_key.items() if entry.comment.partition("\n")[0] in comments}
    for _, old_start, old_end, start, end in SequenceMatcher(None, before, after, autojunk=False).get_opcodes():
        if not removed.isdisjoint(before[old_start:old_end]):
            successors.update(after[start:end])
    return successors
