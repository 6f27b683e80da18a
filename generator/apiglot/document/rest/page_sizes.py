"""Estimate the bytes of HTML that the parts of a REST operation take.

The estimate comes from the untranslated outline and allows for a language with two-byte letters, so every locale
divides its pages in the same way.

Each node costs a fixed number of bytes for its markup, plus the length of its texts times a rough weight. The result
decides which tags large_tags.py splits, so a changed number can change published URLs.
"""

import json
import re
import string
from collections.abc import Iterable, Mapping

from msgspec import to_builtins

from apiglot.document.nodes import (
    Connection,
    Details,
    Entry,
    OperationSection,
    ParameterGroup,
    Phrase,
    Sample,
    TagPage,
)
from apiglot.document.requests import RequestBody
from apiglot.document.rest.curl import list_body_options
from apiglot.text.blocks import Block, CodeBlock, Divider, EnumTable, Fold, ListBlock, Paragraph, Quote, unwrap

# The bytes of markup around one node of each kind.
_OPERATION = 1_500
_GROUP = 300
_ENTRY = 150
_SAMPLE = 500
_RESPONSE = 250
_TEXT = 60
_PHRASE = 60
_VALUE = 20
_LINK = 60
_CODE_BLOCK = 150
_TOKEN = 27

_HIGHLIGHTED = re.compile(r'"(?:[^"\\\n]|\\.)*"|[\w.-]+|[^\s\w"]+')
"""Roughly the tokens that get an element each when code is highlighted: `"a string"`, `1.5`, `},`."""
_ESCAPED = {'"': 5, "'": 4, "&": 4, "<": 3, ">": 3}
"""The bytes that a character gains in HTML."""
_NO_PUNCTUATION = str.maketrans("", "", string.punctuation)


class SizeEstimator:
    """Estimates the operations of one API."""

    def __init__(self, partials: Mapping[str, Details]) -> None:
        """Take the descriptions that parameters share, by the name of their partial."""
        self._partials = partials

    @staticmethod
    def measure_introduction(page: TagPage) -> int:
        """Return the size of a tag's description, and of its links to operations under other tags."""
        return _measure_blocks(page.blocks) + _SAMPLE * len(page.linked)

    def measure_operation(self, operation: OperationSection) -> int:
        """Return the size of an operation with all its choices."""
        size = _OPERATION + 4 * len(str(operation.title)) + 8 * len(operation.anchor)
        size += _measure_blocks(operation.blocks) + _measure_phrases(operation.facts)
        size += sum(map(_measure_code, operation.commands))
        if operation.connection:
            size += _measure_connection(operation.connection)
        for sample in operation.code_samples:
            size += _SAMPLE + _measure_blocks((*sample.label, sample.code))
        for row in operation.responses:
            size += _RESPONSE + len(row.anchor) + _measure_blocks(row.blocks)
        return size + sum(map(self._measure_group, operation.groups))

    def _measure_group(self, group: ParameterGroup) -> int:
        size = _GROUP + self.measure_entries(group.entries)
        for fields in group.fields:
            size += _GROUP + self.measure_entries(fields.rows)
        return size

    def measure_entries(self, entries: Iterable[Entry]) -> int:
        """Return the size of some fields, parameters or samples."""
        size = 0
        for entry in entries:
            size += _ENTRY + 2 * (len(entry.anchor) + len(entry.name))
            size += _measure_details(self._partials.get(entry.partial, entry.details))
            # The shape after a name does not count, so that it moves no operation to another URL.
            for link in (*(entry.type.name_parts or entry.type.parts), *entry.responses):
                size += len(link.text)
                if link.anchor:
                    size += _LINK + len(link.src_uri) + len(link.anchor)
            if isinstance(entry, Sample):
                size += _SAMPLE + measure_body(entry.sent)
                if entry.command:
                    size += _measure_code(entry.command)
        return size


def measure_records(operation: OperationSection) -> int:
    """Return the part of an operation's size that only its Python and JavaScript samples need."""
    if operation.connection is None:
        return 0
    bodies = sum(measure_body(sample.sent) for sample in operation.samples)
    return bodies + _measure_connection(operation.connection) - _measure_menus(operation.connection)


def _measure_menus(connection: Connection) -> int:
    """Return the part of a connection's size that the menus of a curl command need."""
    if len(connection.servers) == len(connection.credentials) == 1:
        return 0  # Without a choice, there is no menu.
    return _measure_choices(connection, copies=1)


def _measure_connection(connection: Connection) -> int:
    """Return the size of the choices as percent-encoded JSON. Each body counts as part of its sample."""
    accepted = sum(_TEXT + 2 * len(media_type) for media_type in connection.accepted)
    # Each server and credential is there as part of a curl command, and again as data for other languages.
    return _measure_choices(connection, copies=2) + accepted


def _measure_choices(connection: Connection, copies: int) -> int:
    """Return the size of the servers and credentials, if the page has each `copies` times."""
    lengths = [copies * len(server.url) + 3 * len(server.title) for server in connection.servers]
    for credential in connection.credentials:
        text = "".join((*credential.schemes, credential.target, *credential.options))
        lengths.append(copies * len(text))
    return _GROUP + sum(_TEXT + 2 * length for length in lengths)


def measure_body(body: RequestBody | None) -> int:
    """Return the size of a body as percent-encoded JSON, with the options of curl."""
    if body is None:
        return 0
    data = json.dumps(to_builtins(body))
    punctuation_count = len(data) - len(data.translate(_NO_PUNCTUATION))
    # A percent-encoded character takes two more bytes.
    size = len(data) + 2 * (punctuation_count + data.count("  "))
    # The options refer to a text that they contain verbatim, and repeat any other body; see connection_data.py.
    is_repeated = not body.text or body.text not in "".join(list_body_options(body))
    return _TEXT + size * (2 if is_repeated else 1)


def _measure_details(details: Details) -> int:
    blocks = [*details.title, *details.blocks, *details.item_blocks]
    if details.values:
        blocks.append(details.values)
    for rule in details.rules:
        blocks += (*rule.message, CodeBlock(text=rule.code, language=rule.language))
    labels = (badge.label for badge in details.badges)
    return _measure_blocks(blocks) + _measure_phrases((*labels, *details.constraints, *details.item_constraints))


def _measure_phrases(phrases: Iterable[Phrase]) -> int:
    size = 0
    for phrase in phrases:
        size += _PHRASE + 2 * len(phrase.msgid)
        for _, values in phrase.values:
            # The names of an enum's values do not count, so that they move no operation to another URL.
            counted = [value for value, _ in phrase.named_values] or values
            size += sum(_VALUE + _measure_escaped(value) for value in counted)
    return size


def _measure_blocks(blocks: Iterable[Block]) -> int:
    size = 0
    for block in blocks:
        if isinstance(block, Paragraph):
            size += _measure_prose(block.text)
        elif isinstance(block, CodeBlock):
            size += _measure_code(block.text, is_highlighted=block.language not in {"", "text"})
        elif isinstance(block, ListBlock):
            size += sum(_measure_prose(item.text) + _measure_blocks(item.blocks) for item in block.items)
        elif isinstance(block, Quote | Fold | Divider):
            size += _VALUE + _measure_blocks(unwrap(block))
        elif isinstance(block, EnumTable):
            for row in block.values:
                size += _VALUE + len(row.value) + _measure_prose(row.text) + _measure_blocks(row.blocks)
        else:
            size += sum(_measure_prose(cell.text) for row in block.rows for cell in row)
    return size


def _measure_prose(text: str) -> int:
    return _TEXT + len(text) + len(text.encode(errors="replace"))


def _measure_code(text: str, *, is_highlighted: bool = True) -> int:
    tokens = len(_HIGHLIGHTED.findall(text)) if is_highlighted else 0
    return _CODE_BLOCK + _measure_escaped(text) + _TOKEN * tokens


def _measure_escaped(text: str) -> int:
    return len(text.encode(errors="replace")) + sum(gain * text.count(char) for char, gain in _ESCAPED.items())
