"""Store a command's changes in a file that uses short forms, without expanding it.

When `history` finds the release that added a field, `{name: size, type: integer}` becomes
`{name: size, since: '1.2', type: integer}`. The rest of the file, such as `operations: standard`, stays as written.
"""

from collections.abc import Iterator
from typing import Any

import yaml
from msgspec.structs import replace

from apiglot.model.api import Definition, Field, Page
from apiglot.model.short_forms.enums import find_short_enums
from apiglot.model.storage.comments import copy_comments
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.files import DiscoveryFile, ParametersFile, format_file
from apiglot.model.storage.splicing import splice_list
from apiglot.model.storage.yaml_reader import Loader, parse_yaml
from apiglot.model.storage.yaml_records import convert_if_valid
from apiglot.model.storage.yaml_writer import dump_data, format_scalar
from apiglot.record import Record


def edit_short_file(text: str, path: str, old: Record, new: Record) -> str | None:
    """Return the text of a file whose content changes from `old` to `new`.

    Returns None if the file has no short forms, or if an import replaces its page. An entry in braces, such as
    `{name: size}`, counts as a short form.
    """
    if not _has_short_forms(text, path, old):
        return None
    if old == new:
        return text
    if isinstance(old, Page) and isinstance(new, Page):
        only_since_changed = _strip_releases(old) == _strip_releases(new)
        return _write_releases(text, new) if only_since_changed else None
    assert isinstance(new, DiscoveryFile | ParametersFile)
    return edit_shared_file(text, path, old, new)


def edit_shared_file(text: str, path: str, old: Record, new: DiscoveryFile | ParametersFile) -> str:
    """Return the text of a file that has both hand-written and imported entries. Unchanged ones keep their lines."""
    if old == new:
        return text
    data = parse_yaml(text, where=path)
    (section,) = new.__struct_fields__  # `operations` or `parameters`
    written = {_identify(entry): entry for entry in data[section]}
    unchanged = set(getattr(old, section))
    canonical = format_file(new, path)
    canonical_entries = parse_yaml(canonical, where=path)[section]
    entries = []
    for record, entry in zip(getattr(new, section), canonical_entries, strict=True):
        if record in unchanged:
            entries.append(written.get(_identify(entry), entry))
        else:
            entries.append(entry)
    if isinstance(new, ParametersFile):
        entries = _restore_order(entries, list(written))
    if spliced := splice_list(text, section, entries, _identify):
        return spliced
    schema_line = canonical.partition("\n")[0]
    return copy_comments(text, f"{schema_line}\n{dump_data(data | {section: entries})}")


def _restore_order(entries: list[dict[str, Any]], written: list[tuple[Any, ...]]) -> list[dict[str, Any]]:
    """Return sorted entries in their file's order. A new one follows its predecessor, so branches rarely conflict."""
    positions = {identity: position for position, identity in enumerate(written)}
    previous_position = -1
    for entry in entries:
        identity = _identify(entry)
        if identity not in positions:
            # A new entry shares the position of its predecessor, and the stable sort keeps it behind.
            positions[identity] = previous_position
        previous_position = positions[identity]
    return sorted(entries, key=lambda entry: positions[_identify(entry)])


def _has_short_forms(text: str, path: str, content: Record) -> bool:
    data = parse_yaml(text, where=path)
    has_short_enum = any(find_short_enums(WrittenEntry(data, text, path)))
    # The file is valid, so only a short form such as `operations: standard` can keep it from converting directly.
    needs_expansion = convert_if_valid(data, type(content)) is None
    return needs_expansion or has_short_enum or _has_braced_entry(text, content)


def _has_braced_entry(text: str, content: Record) -> bool:
    """Return whether an author wrote a type, field, operation or parameter in braces, which Apiglot never does."""
    if "- {" not in text:
        return False
    root = yaml.compose(text, Loader=Loader)
    if isinstance(content, DiscoveryFile | ParametersFile):
        (section,) = content.__struct_fields__
        return any(node.flow_style for node in _index_values(root)[section].value)
    if isinstance(content, Page) and not content.source:  # A page without a source is hand-written.
        return any(node.flow_style for node, _ in _match_nodes(root, content))
    return False


def _identify(entry: dict[str, Any]) -> tuple[Any, ...]:
    """Return the identity of a parameter (its key) or of an operation (its method and path)."""
    return entry.get("key"), entry.get("method"), entry.get("path")


def _strip_releases(page: Page) -> Page:
    definitions = []
    for definition in page.definitions:
        fields = tuple(replace(field, since="") for field in definition.fields)
        definitions.append(replace(definition, since="", fields=fields))
    return replace(page, definitions=tuple(definitions))


def _write_releases(text: str, page: Page) -> str:
    """Write the `since` that `diff --record` and `history` give to types and fields.

    Those that the file only implies, such as `apiVersion`, have no YAML entry and are skipped.
    """
    edits: list[tuple[int, int, str]] = []
    for node, record in _match_nodes(yaml.compose(text, Loader=Loader), page):
        release = format_scalar(record.since)
        stated = _index_values(node).get("since")
        if stated:
            if stated.value != record.since:
                edits.append((stated.start_mark.index, stated.end_mark.index, release))
        elif record.since:
            separator = ", " if node.flow_style else "\n" + " " * node.start_mark.column
            # Insert after the first entry, usually `name`: just before the next key, so a trailing comment stays put.
            keys = [key for key, _ in node.value]
            next_key = keys[1] if len(keys) > 1 else keys[0]
            position = next_key.start_mark.index
            edits.append((position, position, f"since: {release}{separator}"))
    # Edit from the end, so that the earlier positions stay valid.
    for start, end, replacement in sorted(edits, reverse=True):
        text = text[:start] + replacement + text[end:]
    return text


def _match_nodes(root: Any, page: Page) -> Iterator[tuple[Any, Definition | Field]]:
    """Yield the YAML node of each written type and field, with its record."""
    definitions = {definition.name: definition for definition in page.definitions}
    package = page.definitions[0].name.rpartition(".")[0]
    for node in _index_values(root)["definitions"].value:
        values = _index_values(node)
        name = values["name"].value
        definition = definitions.get(name) or definitions[f"{package}.{name}"]
        yield node, definition
        fields = {field.name: field for field in definition.fields}
        if "fields" in values:
            for field_node in values["fields"].value:
                field_name = _index_values(field_node)["name"].value
                yield field_node, fields[field_name]


def _index_values(mapping: Any) -> dict[str, Any]:
    return {key.value: value for key, value in mapping.value}
