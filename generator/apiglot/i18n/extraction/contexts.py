"""The msgctxt of the places that are translated apart from others with the same text.

People list such places in the `message_contexts` setting. `harvest` lists those that it finds in a file of its own,
since there can be thousands. An entry of that file names its text, so it follows a paragraph that moves, and is
skipped once it matches nothing.

Suppose that `Ferry.fare` and `Bus.fare` both say "The fare.", and the harvested pages translate them differently. Each
then gets a msgctxt such as `as in Ferry.fare`, and so a PO entry of its own. A block is a paragraph or a list item.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from types import MappingProxyType
from typing import NamedTuple

import msgspec

from apiglot.errors import ModelError
from apiglot.i18n.extraction.texts import TextPath, parse_reference
from apiglot.i18n.merging.addresses import mask_addresses
from apiglot.i18n.merging.cosmetic import normalize_wording
from apiglot.model.storage.comments import copy_comments
from apiglot.model.storage.files import read_format
from apiglot.model.storage.yaml_reader import parse_yaml
from apiglot.model.storage.yaml_records import parse_record
from apiglot.model.storage.yaml_writer import dump_data
from apiglot.record import Record
from apiglot.text.openings import list_without_opening

FORMAT = 1
HARVESTED = "as in "
"""The start of a msgctxt that `harvest` chose. The name of one of its places follows."""
_HEADER = (
    "# The places that `apiglot harvest` found translated differently from others with the same text.\n"
    "# To let a place share the translation of the others again, remove its path and run `apiglot update`.\n"
)
_REPETITION = re.compile(r"#\d+\Z")
"""The `#2` of a `Spot.place`."""
_CONFLICT = re.compile(r"^<{7} ", re.MULTILINE)

Splits = Mapping[str, str]
"""The `message_contexts` setting: the msgctxt of a block, or of a whole description, by its path."""


def find_context(splits: Splits, path: TextPath) -> str:
    """Return the configured msgctxt of a block. A rule for the block overrides one for the whole description."""
    if not splits:
        return ""
    block_path = str(path)
    description_path = block_path.rpartition(":")[0]
    return splits.get(block_path) or splits.get(description_path, "")


class Spot(NamedTuple):
    """One block of a description. Its identity survives other blocks coming and going, and cosmetic changes."""

    place: str
    """The path of the description. `#2` follows for the second block with the same text."""
    wording: str
    """The msgid, without what a cosmetic change alters."""

    @property
    def path(self) -> TextPath:
        """The path of the description, as that of its first block."""
        return parse_reference(f"{self.place.partition('#')[0]}:1")


def format_place(path: TextPath) -> str:
    """Return the path of a description as in a POT reference, but without the block number."""
    # Without a block number, a path prints only its owner.
    return str(path.at(1)).rpartition(":")[0]


def list_spots(path: TextPath, msgids: Sequence[str]) -> list[Spot]:
    """Return the spot of each block of the description at a path."""
    place = format_place(path)
    counts: Counter[str] = Counter()
    spots = []
    for wording in map(normalize_wording, msgids):
        counts[wording] += 1
        spots.append(Spot(f"{place}#{counts[wording]}" if counts[wording] > 1 else place, wording))
    return spots


def _mask_spot(spot: Spot) -> Spot:
    """Return a spot with its URLs masked, so that it still matches after one of them changes."""
    return Spot(spot.place, mask_addresses(spot.wording))


class HarvestedContext(Record, frozen=True, kw_only=True):
    """The places that share one translation of a text."""

    text: str
    context: str
    paths: tuple[str, ...] = ()


class _File(Record, frozen=True, kw_only=True):
    format: int
    contexts: tuple[HarvestedContext, ...] = ()


class Contexts:
    """All message contexts of a project. The setting overrides the harvested ones."""

    def __init__(self, splits: Splits = MappingProxyType({}), harvested: Iterable[HarvestedContext] = ()) -> None:
        self.splits = splits
        self.harvested = tuple(harvested)
        self._by_spot: dict[Spot, HarvestedContext] = {}
        for entry in self.harvested:
            wording = normalize_wording(entry.text)
            self._by_spot.update((Spot(path, wording), entry) for path in entry.paths)
        # A text keeps its context when an address in it changes.
        self._by_masked_spot = {_mask_spot(spot): entry for spot, entry in self._by_spot.items()}
        self._masked_wordings = {spot.wording for spot in self._by_masked_spot}

    def __bool__(self) -> bool:
        return bool(self.splits or self._by_spot)

    def has_harvested(self, msgids: Sequence[str]) -> bool:
        """Return whether any of some texts has a harvested context at some place."""
        if not (self._masked_wordings and msgids):
            return False
        texts = (*msgids, *list_without_opening(msgids[0]))
        return any(mask_addresses(normalize_wording(text)) in self._masked_wordings for text in texts)

    def list_harvested(self, paths: Iterable[TextPath], msgids: Sequence[str]) -> tuple[str, ...]:
        """Return the harvested msgctxt of each block of a description, from the first of its paths that has one."""
        contexts = [""] * len(msgids)
        if not self.has_harvested(msgids):
            return tuple(contexts)
        for path in paths:
            # A text also keeps its context when the name of its field is put in front.
            earlier_texts = list_without_opening(msgids[0], path.field_name)
            spots = list_spots(path, msgids)
            masked = list(map(_mask_spot, spots))
            for index, spot in enumerate(spots):
                entry = self._by_spot.get(spot)
                # Blocks that differ only in their URLs are equal once masked, so those need an exact match.
                if entry is None and masked.count(masked[index]) == 1:
                    entry = self._by_masked_spot.get(masked[index])
                for text in earlier_texts if index == 0 else ():
                    entry = entry or self._by_spot.get(Spot(spot.place, normalize_wording(text)))
                if entry and not contexts[index]:
                    contexts[index] = entry.context
        return tuple(contexts)

    def list_for(self, path: TextPath, msgids: Sequence[str], use: TextPath | None = None) -> tuple[str, ...]:
        """Return the msgctxt of each block of a description. `use` is a parameter's path in one operation."""
        harvested = self.list_harvested([use, path] if use else [path], msgids)
        contexts = []
        for number, harvested_context in enumerate(harvested, 1):
            contexts.append(find_context(self.splits, path.at(number)) or harvested_context)
        return tuple(contexts)

    def reassign(self, changes: Mapping[Spot, tuple[str, str]]) -> Contexts:
        """Return a copy with new contexts. `changes` has each spot's msgctxt and msgid; an empty msgctxt clears it."""
        key_by_spot = {spot: (entry.context, entry.text) for spot, entry in self._by_spot.items()}
        key_by_spot.update(changes)
        # The text comes first here, so that the entries are sorted by it.
        places_by_entry: dict[tuple[str, str], list[str]] = {}
        for spot, (context, text) in sorted(key_by_spot.items()):
            if context:
                places_by_entry.setdefault((text, context), []).append(spot.place)
        entries = (
            HarvestedContext(text=text, context=context, paths=tuple(places))
            for (text, context), places in sorted(places_by_entry.items())
        )
        return Contexts(self.splits, entries)

    def change_paths(self, follow: Callable[[TextPath], TextPath | None]) -> Contexts:
        """Return the contexts at new paths, or `self` if none changes. `follow` gives None for a text that is gone."""
        cleared: dict[Spot, tuple[str, str]] = {}
        assigned: dict[Spot, tuple[str, str]] = {}
        for spot, entry in self._by_spot.items():
            place = _REPETITION.sub("", spot.place)
            # A reference needs a block number, and the path of a description has none.
            path = parse_reference(f"{place}:1").at(0)
            successor = follow(path)
            if successor == path:
                continue
            cleared[spot] = ("", entry.text)
            if successor:
                repetition = spot.place.removeprefix(place)
                moved = Spot(format_place(successor) + repetition, spot.wording)
                assigned[moved] = (entry.context, entry.text)
        # `assigned` wins where a text moves to a spot that another has left.
        return self.reassign(cleared | assigned) if cleared else self


def parse_harvested_contexts(text: str, where: str) -> tuple[HarvestedContext, ...]:
    """Parse the file of harvested contexts, which can be empty.

    Raises:
        ModelError: It is invalid, or has a newer format.
    """
    if _CONFLICT.search(text):
        # Both sides can have one msgctxt for different places, so a mix of them would misplace translations.
        advice = "take this file and the catalogs from one branch, and repeat the harvest or import of the other"
        raise ModelError(f"has a merge conflict; {advice}", where=where)
    if parse_yaml(text, where=where) is None:
        return ()
    if (read_format(text, where) or 0) > FORMAT:
        raise ModelError("was written by a newer release; upgrade Apiglot", where=where)
    return parse_record(text, _File, where=where).contexts


def format_harvested_contexts(contexts: Contexts, old: str) -> str:
    """Return the text of the file of harvested contexts, with the comments of its old text."""
    text = dump_data(msgspec.to_builtins(_File(format=FORMAT, contexts=contexts.harvested)))
    return copy_comments(old, text) if old.strip() else _HEADER + text
