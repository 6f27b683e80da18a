"""Group messages into batches, and match the items of a reply with them.

A batch of 18 messages that gets no usable reply is sent again as three batches of 6.
"""

import json
import re
from collections import Counter, deque
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any, NamedTuple

from apiglot.i18n.languages.prose import count_words
from apiglot.i18n.po.entries import Catalog, PoEntry

_MAX_MESSAGES = 20
_MAX_WORDS = 400
_PARTS = 3
"""The number of smaller batches that replace one that got no usable reply."""
_ITEM_START = re.compile(r'\{\s*"(?:id|english|translation)"')
"""The start of an item, with its keys in any order: `{"id"`."""


class Task(NamedTuple):
    """An entry that needs a draft."""

    catalog: Catalog
    entry: PoEntry


Batch = Sequence[Task]


class BatchQueue:
    """The batches that are still to be sent. They shrink, down to single messages, if the model cannot handle them."""

    def __init__(self, tasks: Iterable[Task], find_owner: Callable[[Task], str]) -> None:
        """Keep the tasks of one owner, a type or an operation, together. Small owners share a batch."""
        groups: dict[str, list[Task]] = {}
        for task in tasks:
            groups.setdefault(find_owner(task), []).append(task)
        self._batches: deque[Batch] = deque(_pack(groups.values()))
        self._size_limit = _MAX_MESSAGES
        self._largest_answered = 0

    def __bool__(self) -> bool:
        return bool(self._batches)

    def take(self, *, from_end: bool = False) -> Batch:
        """Remove and return the next batch."""
        batch = self._batches.pop() if from_end else self._batches.popleft()
        if len(batch) > self._size_limit:
            self._batches.appendleft(batch[self._size_limit :])
        return batch[: self._size_limit]

    def retry_alone(self, batch: Batch, failed: Iterable[Task]) -> None:
        """Record that a batch was answered, and queue each of its failed messages."""
        self._largest_answered = max(self._largest_answered, len(batch))
        self._batches.extend([task] for task in failed)

    def split(self, batch: Batch) -> None:
        """Queue the parts of a batch that got no usable reply."""
        size = max(len(batch) // _PARTS, 1)
        # Shrink later batches too, unless this size has worked before: the fault is then in one of these messages.
        if len(batch) > self._largest_answered:
            self._size_limit = min(self._size_limit, size)
        parts = [batch[start : start + size] for start in range(0, len(batch), size)]
        self._batches.extendleft(reversed(parts))


def _pack(groups: Iterable[list[Task]]) -> Iterator[Batch]:
    """Fill batches greedily. A group is divided only if it is too large for a batch of its own."""
    batch: list[Task] = []
    for group in groups:
        if batch and not _fits([*batch, *group]):
            yield batch
            batch = []
        for task in group:
            if batch and not _fits([*batch, task]):
                yield batch
                batch = []
            batch.append(task)
    if batch:
        yield batch


def _fits(batch: Batch) -> bool:
    return len(batch) <= _MAX_MESSAGES and sum(count_words(task.entry.msgid) for task in batch) <= _MAX_WORDS


def match_reply(reply: str, batch: Batch) -> dict[int, Any]:
    """Return the translations in a reply, by position in the batch.

    An item counts only if it has both the id and the source of a message, and no other item has that id. A model that
    skips a message and renumbers the rest therefore cannot shift their texts.
    """
    items = list(_iter_items(reply))
    uses = Counter(str(item.get("id")) for item in items)
    positions = {str(position + 1): position for position in range(len(batch))}
    translations = {}
    for item in items:
        id_ = str(item.get("id"))
        if id_ not in positions or uses[id_] > 1:
            continue
        position = positions[id_]
        repeated_source = str(item.get("english", ""))
        if repeated_source.split() == batch[position].entry.msgid.split():
            translations[position] = item.get("translation")
    return translations


def _iter_items(reply: str) -> Iterator[dict[str, Any]]:
    """Yield each well-formed item, whatever surrounds it: an array, a code fence, a remark or a broken item."""
    decoder = json.JSONDecoder()
    position = 0
    while start := _ITEM_START.search(reply, position):
        try:
            item, position = decoder.raw_decode(reply, start.start())
        except ValueError, RecursionError:
            position = start.end()
        else:
            yield item
