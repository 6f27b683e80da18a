"""Give a block that one branch has moved its new key in all versions of a catalog, before they are merged.

One branch moves "It takes a day." from a.md to b.md, and the other corrects its translation in a.md. With the key of
b.md in all three versions, the merge is that of an unmoved page.

The branch may have reworded the block since, and a merge sees only the result. If the entry is nowhere under its own
key, its translation shows where it went: to its "heir", a live or archived entry with the same wording and translation.
If two pages have one, nothing shows which is the heir, so a correction or withdrawal makes drafts of both.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from apiglot.i18n.merging.accepted_copies import is_corrected
from apiglot.i18n.merging.cosmetic import carry_translation, fold_wording
from apiglot.i18n.merging.guides.moved_texts import find_moves
from apiglot.i18n.merging.guides.moves import Moves
from apiglot.i18n.merging.prefilled import has_own_text
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry, is_guide_text, split_guide_context
from apiglot.i18n.po.three_way import describe_work


def follow_branch_moves(versions: Sequence[Catalog], position: int, elsewhere: Iterable[PoEntry]) -> list[Catalog]:
    """Return the base, ours and theirs with the keys of the side at `position`, which is 1 or 2.

    `elsewhere` are the merged entries of the other file: the archive for own_pages.po, and the reverse.
    """
    base, other_side = versions[0], versions[3 - position]
    branch = _Branch(base, versions[position], elsewhere)
    moves = branch.find_moves()
    held = dict(branch.iter_held_heirs(moves, other_side))

    aligned = [_apply(moves, version, base) for version in versions]
    aligned[position] = aligned[position].mapped(lambda entry: held.get(entry.key, entry))
    return aligned


class _Branch:
    """What became of the base's entries on one side."""

    def __init__(self, base: Catalog, branch: Catalog, elsewhere: Iterable[PoEntry]) -> None:
        self._base = base
        self._visible = find_moves(base.entries, branch.entries)
        """The moves that the English alone shows."""
        self._stored = {entry.key: entry for entry in (*elsewhere, *branch.by_key.values()) if is_guide_text(entry.key)}
        self._stored_by_wording = _index_by_wording(self._stored.values())
        translated = [entry for entry in base.by_key.values() if is_guide_text(entry.key) and has_own_text(entry)]
        self._departed = [entry for entry in translated if entry.key not in branch.by_key]
        self._origins: defaultdict[tuple[str, str], list[PoEntry]] = defaultdict(list)
        """The entries of the base, by a page that may have them now and by their wording."""
        for entry in translated:
            self._origins[self._find_page(entry), fold_wording(entry.msgid)].append(entry)

    def find_moves(self) -> Moves:
        """Return the key under which the branch has each entry of the base, in its file or elsewhere."""
        texts = dict(self._visible.texts)
        claims = defaultdict(list)
        for entry in self._departed:
            moved = self._stored.get(self._visible.follow(entry.key))
            if moved and _has_taken_over(moved, entry):
                continue
            if self._is_archived(entry):
                texts[entry.key] = entry.key
                continue
            is_lost = entry.key not in self._stored and not (moved and has_own_text(moved))
            if is_lost and (heir := self._choose_heir(entry)):
                claims[heir.key].append(entry.key)

        heirs_by_key = {keys[0]: heir for heir, keys in claims.items() if len(keys) == 1}
        inherited = set(heirs_by_key.values())
        # The English alone can suggest another origin, such as a deleted page with the same sentence.
        mistaken = {key: key for key in self._base.by_key if self._visible.follow(key) in inherited}
        return Moves(self._visible.pages, texts | mistaken | heirs_by_key)

    def _choose_heir(self, entry: PoEntry) -> PoEntry | None:
        """Return the heir of an entry, unless two pages have an equal claim."""
        heirs = self._list_heirs(entry)
        heirs = [heir for heir in heirs if heir.msgctxt == self._visible.follow(entry.key)[0]] or heirs
        # A page that had the sentence before may have got this translation by an approved draft.
        heirs = [heir for heir in heirs if heir.key not in self._base.by_key] or heirs
        if len({heir.msgctxt for heir in heirs}) != 1:
            return None
        # One page can have several spellings of the text. From the original one, the merge finds the others.
        return max(heirs, key=lambda heir: heir.msgid == entry.msgid)

    def iter_held_heirs(self, moves: Moves, other_side: Catalog) -> Iterator[tuple[MessageKey, PoEntry]]:
        """Yield as drafts the possible heirs of a text that the other side has rejected, which `moves` miss."""
        for entry in self._departed:
            correction = other_side.by_key.get(entry.key)
            if correction is None or not (entry.is_published and is_corrected(correction, entry)):
                continue
            if self._is_archived(entry) or split_guide_context(entry.msgctxt)[0] in moves.pages:
                continue  # It has not left its page.
            for heir in self._list_heirs(entry):
                if heir.key != moves.follow(entry.key):
                    draft = heir.as_fuzzy().with_notes(*correction.objection_lines)
                    yield heir.key, draft if correction.is_withdrawn else draft.with_alternatives(correction.msgstr)

    def _is_archived(self, entry: PoEntry) -> bool:
        return entry.key in self._stored and _has_taken_over(self._stored[entry.key], entry)

    def _find_page(self, entry: PoEntry) -> str:
        """Return the page of an entry after the visible moves. One that is stored under its own key has not moved."""
        context, _ = entry.key if self._is_archived(entry) else self._visible.follow(entry.key)
        return split_guide_context(context)[0]

    def _list_heirs(self, entry: PoEntry) -> list[PoEntry]:
        """Return the stored entries with an entry's translation, unless they can have it from another of the base."""
        wording = fold_wording(entry.msgid)
        heirs = []
        for heir in self._stored_by_wording.get(wording, ()):
            origins = self._origins.get((split_guide_context(heir.msgctxt)[0], wording), ())
            has_other_origin = any(origin is not entry and _has_taken_over(heir, origin) for origin in origins)
            if _has_taken_over(heir, entry) and not has_other_origin:
                heirs.append(heir)
        return heirs


def _index_by_wording(entries: Iterable[PoEntry]) -> dict[str, list[PoEntry]]:
    index: dict[str, list[PoEntry]] = {}
    for entry in entries:
        index.setdefault(fold_wording(entry.msgid), []).append(entry)
    return index


def _has_taken_over(heir: PoEntry, entry: PoEntry) -> bool:
    """Return whether `heir` has the translation of `entry`, and not only a draft that was copied from it."""
    return heir.fuzzy == entry.fuzzy and heir.msgstr == carry_translation(entry.msgstr, entry.msgid, heir.msgid)


def _apply(moves: Moves, version: Catalog, base: Catalog) -> Catalog:
    """Apply the moves to one version, also where a text has taken the place of another page's entry for it.

    The moved entry replaces that one, unless someone has worked on it. Her text is then the only new one there.
    """
    texts, replaced = dict(moves.texts), set()
    for key, heir in moves.texts.items():
        is_occupied = heir != key and heir in base.by_key and moves.follow(heir) == heir
        if is_occupied and key in version.by_key:
            if describe_work(version.by_key.get(heir)) == describe_work(base.by_key[heir]):
                replaced.add(heir)
            else:
                texts[key] = key
    kept = tuple(entry for entry in version.entries if entry.key not in replaced)
    return Moves(moves.pages, texts).apply(replace(version, entries=kept))
