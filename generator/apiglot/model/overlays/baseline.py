"""The baseline: a digest of every value that an import wrote, stored in `model/.imported.json`.

A value that no longer matches its digest was edited by hand. Digests cover data, not text, so reformatting a file is
not an edit. They are kept per attribute, so an edit can be named even if the source changed the same field.

The file has one line for each entry, of the form `"watts": "description=CHECKSUM type=CHECKSUM"`.
"""

import zlib
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

import msgspec

from apiglot.errors import ModelError
from apiglot.model.api import Api, Page
from apiglot.model.overlays.overlay import EntryPath, split_model
from apiglot.model.overlays.patches import CHILDREN, IDENTITY, entry_name, to_data
from apiglot.record import Record

FILE = ".imported.json"
_ABOUT = "Written by `apiglot import` to detect manual edits of the model. Commit this file, but do not edit it."


class ModelEntry(NamedTuple):
    """The attributes of one page, type, field, operation, parameter or source, without its nested entries."""

    stem: str
    """The file that contains it, without the extension."""
    page: EntryPath
    """The location of its page; empty in the shared files."""
    source: str
    attributes: dict[str, Any]


Entries = Mapping[EntryPath, ModelEntry]


class ImportBaseline(Record, frozen=True, kw_only=True):
    """What earlier imports wrote. A format 1 model has an empty baseline."""

    sources: frozenset[str] = frozenset()
    """The sources whose entries are all recorded."""
    digests: Mapping[EntryPath, Mapping[str, str]] = {}
    """The digest of each attribute of each entry."""


class _BaselineFile(Record, frozen=True, kw_only=True):
    about: str
    sources: list[str]
    entries: dict[str, dict[str, str]]
    fields: dict[str, dict[str, str]]


def flatten_model(api: Api) -> dict[EntryPath, ModelEntry]:
    """Return every entry of a model, parents first. A page is located at `("pages", name of its first type)`."""
    entries: dict[EntryPath, ModelEntry] = {}
    for stem, content in split_model(api).items():
        data = to_data(content)
        source = data.pop("source", "")
        page = ("pages", content.definitions[0].name) if isinstance(content, Page) else ()
        if page:
            entries[page] = ModelEntry(stem, page, source, data)
        # This also takes the nested entries out of the attributes that are already stored in `entries`.
        for location, attributes in _pop_children(data, section="", parent=()):
            entry_source = attributes.pop("source", source)
            entries[location] = ModelEntry(stem, page, entry_source, attributes)
    return entries


def _pop_children(data: dict[str, Any], section: str, parent: EntryPath) -> Iterator[tuple[EntryPath, dict[str, Any]]]:
    """Remove the nested entries from `data`, at any depth, and yield the location and attributes of each."""
    for key in CHILDREN.get(section, ()):
        for child in data.pop(key, ()):
            location = (*parent, key, entry_name(key, child))
            for attribute in ("since", *IDENTITY[key]):  # An import keeps `since`.
                child.pop(attribute, None)
            yield location, child
            yield from _pop_children(child, key, location)


def digest_attributes(entry: ModelEntry) -> dict[str, str]:
    """Return a short checksum for each attribute. It detects changes and is no security measure."""
    # `keeps_zero_defaults` depends on the release that imports, so its checksum would make a source look changed.
    attributes = {key: value for key, value in entry.attributes.items() if key != "keeps_zero_defaults"}
    return {key: f"{zlib.crc32(msgspec.json.encode(value, order='sorted')):08x}" for key, value in attributes.items()}


def parse_baseline(data: bytes | None, *, where: str) -> ImportBaseline:
    """Parse the baseline file; None stands for a missing file.

    Raises:
        ModelError: The file is damaged.
    """
    if data is None:
        return ImportBaseline()
    try:
        file = msgspec.json.decode(data, type=_BaselineFile)
    except msgspec.DecodeError, UnicodeError:
        message = "is damaged; in a merge, run `apiglot sync`; else restore it from git, or delete it and import again"
        raise ModelError(message, where=where) from None
    digests: dict[EntryPath, dict[str, str]] = {}
    for section, lines in file.entries.items():
        for name, line in lines.items():
            digests[section, name] = _parse_line(line)
    for type_name, lines in file.fields.items():
        for name, line in lines.items():
            digests["definitions", type_name, "fields", name] = _parse_line(line)
    return ImportBaseline(sources=frozenset(file.sources), digests=digests)


def _parse_line(line: str) -> dict[str, str]:
    checksums = {}
    for pair in line.split():
        attribute, _, checksum = pair.partition("=")
        checksums[attribute] = checksum
    return checksums


def format_baseline(baseline: ImportBaseline) -> str:
    """Return the text of the baseline file: one line per entry, and a blank line between two entries.

    Git merges changes of two lines only if another line separates them.
    """
    file = _BaselineFile(about=_ABOUT, sources=sorted(baseline.sources), entries={}, fields={})
    # A location is `("definitions", "Lamp")`, or `("definitions", "Lamp", "fields", "watts")` for a field.
    for (section, name, *field), digests in sorted(baseline.digests.items()):
        line = " ".join(map("=".join, sorted(digests.items())))
        if field:
            file.fields.setdefault(name, {})[field[-1]] = line
        else:
            file.entries.setdefault(section, {})[name] = line
    text = msgspec.json.format(msgspec.json.encode(file), indent=1).decode()
    # Only the lines of entries are indented by three spaces.
    return text.replace('",\n   "', '",\n\n   "') + "\n"
