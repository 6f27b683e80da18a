"""Move the largest parts of an operation that is too large for a page of its own. Nothing is left out.

A `Topic` is one list that can move, such as the query parameters or the fields of one alternative. `divide_operation`
greedily removes lists until the rest fits, and `_fill_pages` packs them onto further pages. Each moved entry leaves a
link with its anchor behind. Sizes are estimated bytes of HTML, and `limit` is the room on one page.

A page also has each sample's body as JSON, in a `Connection`, from which the browser prints Python and JavaScript.
Those bodies take room too, so they move with their samples.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.document.nodes import (
    BodyFields,
    Connection,
    Entry,
    Link,
    MovedTypes,
    OperationSection,
    Page,
    ParameterGroup,
    Sample,
    Topic,
)
from apiglot.document.requests import RequestBody
from apiglot.document.rest.connections import list_bodies
from apiglot.document.rest.page_sizes import SizeEstimator, measure_body
from apiglot.text.blocks import CodeBlock

_LINK = 70
"""The size of the link that a moved entry leaves behind, without its name and anchor."""


class _Run(NamedTuple):
    """The part of a list that is on one page."""

    topic: Topic
    entries: list[Entry]
    bodies: list[RequestBody]
    """The bodies that the samples among the entries send."""


def divide_operation(
    operation: OperationSection, sizes: SizeEstimator, limit: int
) -> tuple[OperationSection, list[tuple[Topic, ...]]]:
    """Return what stays on an operation's page, and the sections of each page that continues it."""
    excess = sizes.measure_operation(operation) - limit
    if excess <= 0:
        return operation, []
    moved = _choose_topics_to_move(list(_list_topics(operation)), excess, sizes, limit)

    moved_anchors = {entry.anchor for topic in moved for entry in topic.entries}
    groups = (_remove_entries(group, moved_anchors) for group in operation.groups)
    kept = replace(operation, groups=tuple(group for group in groups if group.entries or group.fields))
    if operation.connection:
        kept = replace(kept, connection=_trim_connection(operation.connection, kept.samples, limit))

    pages = []
    for runs in _fill_pages(moved, sizes, limit):
        pages.append(tuple(_build_topic(run, operation.connection) for run in runs))
    return kept, pages


def _choose_topics_to_move(topics: list[Topic], excess: int, sizes: SizeEstimator, limit: int) -> list[Topic]:
    """Return the largest lists, as many as it takes to save `excess` bytes, in page order."""
    saved = {topic.anchor: sizes.measure_entries(topic.entries) - _measure_links(topic.entries) for topic in topics}
    largest_first = sorted(topics, key=lambda topic: saved[topic.anchor], reverse=True)
    # A default sample moves last, because its command is the one that most readers want.
    candidates = sorted(largest_first, key=lambda topic: _is_small_default_sample(topic, sizes, limit))

    chosen = set()
    for topic in candidates:
        # A list that is smaller than its links stays, even if the page is still too large.
        if excess > 0 and saved[topic.anchor] > 0:
            chosen.add(topic.anchor)
            excess -= saved[topic.anchor]
    return [topic for topic in topics if topic.anchor in chosen]


def _trim_connection(connection: Connection, kept_samples: Iterable[Sample], limit: int) -> Connection | None:
    """Return a connection without the bodies of the samples that have moved."""
    if bodies := list_bodies(kept_samples):
        return replace(connection, bodies=bodies)
    if not connection.bodies:
        return connection

    # Every sample has moved, but the page still shows the default command. If its body would take half of the page,
    # that command is offered only for curl.
    default_body = connection.bodies[0]
    if measure_body(default_body) < limit // 2:
        return replace(connection, bodies=(default_body,))
    return None


def link_topics(pages: Iterable[Page]) -> tuple[MovedTypes, ...]:
    """Return the links from an operation's first page to the lists on the pages that continue it."""
    return tuple(_link_topic(topic, page.src_uri) for page in pages for topic in getattr(page, "topics", ()))


def _link_topic(topic: Topic, src_uri: str) -> MovedTypes:
    """Return the link to a list, named after its first and last entry: `age … zip`."""
    names = dict.fromkeys((topic.entries[0].name, topic.entries[-1].name))
    return MovedTypes(
        page=Link(text=" … ".join(names), src_uri=src_uri, anchor=topic.anchor),
        count=topic.title,
        types=tuple(Link(text=entry.name, src_uri=src_uri, anchor=entry.anchor) for entry in topic.entries),
    )


def _list_topics(operation: OperationSection) -> Iterator[Topic]:
    """Yield the lists that can move, in page order."""
    for group in operation.groups:
        # The row that describes a body never moves.
        if group.role != "body":
            # The default sample is a list of its own, so that it can stay.
            defaults = tuple(entry for entry in group.entries if _is_default_sample(entry))
            others = tuple(entry for entry in group.entries if not _is_default_sample(entry))
            for entries in (defaults, others):
                if entries:
                    yield Topic(anchor=_name_topic(entries[0]), title=group.label, entries=entries)
        for fields in group.fields:
            if fields.entries:
                is_alternative = fields.option > 0
                yield Topic(
                    anchor=_name_topic(fields.entries[0]),
                    title=fields.title if is_alternative and fields.title else group.label,
                    entries=fields.entries,
                    alternative=fields.summary.title if fields.summary else "",
                )


def _name_topic(first: Entry) -> str:
    return f"{first.anchor}~list"


def _is_default_sample(entry: Entry) -> bool:
    return isinstance(entry, Sample) and entry.is_default


def _is_small_default_sample(topic: Topic, sizes: SizeEstimator, limit: int) -> bool:
    """Return whether a list is the sample that opens first, and leaves half of the page for the rest."""
    return _is_default_sample(topic.entries[0]) and sizes.measure_entries(topic.entries) < limit // 2


def _measure_links(entries: Iterable[Entry]) -> int:
    return sum(_LINK + len(entry.name) + 3 * len(entry.anchor) for entry in entries)


def _remove_entries(group: ParameterGroup, moved_anchors: set[str]) -> ParameterGroup:
    kept_lists: list[BodyFields] = []
    for field_list in group.fields:
        has_moved = bool(field_list.entries) and field_list.entries[0].anchor in moved_anchors
        if not has_moved:
            kept_lists.append(field_list)
        elif field_list.summary:
            # An alternative keeps its type and description when its fields move.
            kept_lists.append(replace(field_list, entries=()))
    entries = tuple(entry for entry in group.entries if entry.anchor not in moved_anchors)
    return replace(group, entries=entries, fields=tuple(kept_lists))


def _fill_pages(topics: Iterable[Topic], sizes: SizeEstimator, limit: int) -> list[list[_Run]]:
    """Fill pages in order (next-fit packing). A list that overflows continues under the same title."""
    pages: list[list[_Run]] = []
    room = 0  # The first entry starts the first page.
    for topic in topics:
        run: _Run | None = None
        for original in topic.entries:
            entry = _show_in_list(original, sizes, limit)
            size = sizes.measure_entries([entry])
            bodies = list_bodies([original])
            size_with_bodies = size + sum(map(measure_body, bodies))
            if size_with_bodies <= limit:
                size = size_with_bodies
            else:
                bodies = ()  # A sample that fills a page has only its curl command.

            if size > room:
                pages.append([])
                room = limit
                run = None
            if run is None:
                run = _Run(topic, entries=[], bodies=[])
                pages[-1].append(run)
            run.entries.append(entry)
            run.bodies.extend(bodies)
            room -= size
    return pages


def _build_topic(run: _Run, connection: Connection | None) -> Topic:
    topic = replace(run.topic, anchor=_name_topic(run.entries[0]), entries=tuple(run.entries))
    if connection and run.bodies:
        # `languages` are those of the author's code samples, which stay on the first page.
        return replace(topic, connection=replace(connection, bodies=tuple(run.bodies), languages=()))
    return topic


def _show_in_list(entry: Entry, sizes: SizeEstimator, limit: int) -> Entry:
    """Return a sample as an ordinary entry that includes its command. Code that would fill a page loses its colours."""
    if not isinstance(entry, Sample):
        return entry
    blocks = list(entry.description)
    if entry.command:
        blocks.append(CodeBlock(text=entry.command, language="sh"))
    if entry.code:
        blocks.append(entry.code)
    if sizes.measure_entries([entry]) > limit:
        blocks = [replace(block, language="text") if isinstance(block, CodeBlock) else block for block in blocks]
    details = replace(entry.details, blocks=tuple(blocks))
    return Entry(
        anchor=entry.anchor,
        name=entry.name,
        type=entry.type,
        details=details,
        body_text=entry.body_text,
        title=entry.title,
    )
