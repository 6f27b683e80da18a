"""Merge the imported files of the model, and the two records of the import.

Values that only one side changed are all kept. If both changed a value, a manual edit wins over an imported one, and
of two imported values either will do, because the import that follows replaces it. Two edits are left to a person.

The records are the baseline, which has a digest of each imported value, and the origins of the sources. A value is a
manual edit if neither side's baseline has its digest. A "stem" is the path of a model file without its extension.
"""

import json
import posixpath
from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any, NamedTuple

from apiglot.commands.importing import origins, tracking
from apiglot.commands.importing.own_files import open_with_files
from apiglot.commands.merging.values import merge_entry, merge_mappings
from apiglot.errors import ModelError
from apiglot.files.conflicts import Conflict
from apiglot.files.plan import relative_path
from apiglot.model.overlays import baseline
from apiglot.model.overlays.baseline import Entries, ImportBaseline, digest_attributes, flatten_model
from apiglot.model.overlays.overlay import HARVESTED_CONTEXTS, EntryPath
from apiglot.model.storage.comments import copy_comments, find_comments
from apiglot.model.storage.encoding import decode_unicode
from apiglot.model.storage.files import format_file, split_into_files
from apiglot.model.storage.yaml_reader import parse_yaml
from apiglot.model.storage.yaml_writer import dump_data
from apiglot.workspace.state import ProjectState

_SHARED_FILES = ("api", "discovery", "parameters")
"""The stems of the files that all sources share, and that have no `source` key."""


class _Baselines(NamedTuple):
    """The three versions of the baseline."""

    base: ImportBaseline
    ours: ImportBaseline
    theirs: ImportBaseline

    def list_digests(self, location: EntryPath) -> list[Mapping[str, str]]:
        """Return the digests of an entry's attributes on each side that has recorded the entry, ours first."""
        return [side.digests[location] for side in (self.ours, self.theirs) if location in side.digests]

    def is_on_both_sides(self, location: EntryPath) -> bool:
        """Return whether both sides have recorded an entry. An import that removes one also removes its digests."""
        return location in self.ours.digests and location in self.theirs.digests


def has_own_advice(path: str) -> bool:
    """Return whether reading a file explains its conflict better than a general message."""
    return path.endswith(f"/{HARVESTED_CONTEXTS}")


def merge_model_files(project: ProjectState, conflicts: Sequence[Conflict]) -> dict[str, bytes]:
    """Return the new content of files, by path in the project. A file that needs a person is left out.

    Raises:
        ModelError: A version of a file is invalid.
    """
    folder = relative_path(project.root / project.config.paths.model, project.root)
    by_name = {}
    for conflict in conflicts:
        if conflict.path.startswith(f"{folder}/"):
            by_name[conflict.path.removeprefix(f"{folder}/")] = conflict
    return {f"{folder}/{name}": content for name, content in _merge_folder(project, by_name).items()}


def _merge_folder(project: ProjectState, conflicts: Mapping[str, Conflict]) -> dict[str, bytes]:
    """Merge the conflicts of the model folder. All paths are relative to that folder."""
    marked = {name: conflict for name, conflict in conflicts.items() if conflict.marker_line}
    if baseline.FILE not in project.model_files or not marked:
        return {}

    files = {}
    if origins.FILE in marked:
        files[origins.FILE] = _merge_origins(marked[origins.FILE])
    yaml_names = [name for name in marked if name.endswith((".yaml", ".yml")) and not name.startswith(".")]
    imported = {name: marked[name] for name in yaml_names if _is_imported(name, marked[name])}
    needs_person = any(name not in imported for name in yaml_names)
    if needs_person:
        # The model cannot be read yet. Return the imported files unchanged, so that the caller reports only the others.
        return files | {name: conflict.content for name, conflict in imported.items()}

    baselines = _read_baselines(project, marked.get(baseline.FILE))
    files |= _choose_files(project, files, imported, baselines)
    is_resolved = imported.keys() <= files.keys()
    if baseline.FILE in marked and is_resolved:
        stems = {_name_stem(name) for name in conflicts}
        entries = flatten_model(open_with_files(project, files).imported)
        files[baseline.FILE] = baseline.format_baseline(_merge_baselines(baselines, entries, stems)).encode()
    return files


def _is_imported(name: str, conflict: Conflict) -> bool:
    """Return whether an import wrote both sides of a file, and nobody has begun to resolve it."""
    if name.startswith("overlay/") or conflict.has_typed_lines:
        return False
    if _name_stem(name) in _SHARED_FILES:
        return True
    sides = [_parse(side, conflict.path) for side in conflict.sides]
    return all(isinstance(side, dict) and side.get("source") for side in sides)


def _choose_files(
    project: ProjectState,
    merged_files: Mapping[str, bytes],
    conflicts: Mapping[str, Conflict],
    baselines: _Baselines,
) -> dict[str, bytes]:
    """Merge each file once in favor of each side, and return the result that has all manual edits."""
    if not conflicts:
        return {}
    ours = {name: _merge_text(conflict, conflict.ours, conflict.theirs) for name, conflict in conflicts.items()}
    theirs = {name: _merge_text(conflict, conflict.theirs, conflict.ours) for name, conflict in conflicts.items()}
    our_state = open_with_files(project, {**merged_files, **ours})
    their_state = open_with_files(project, {**merged_files, **theirs})
    our_entries, their_entries = flatten_model(our_state.imported), flatten_model(their_state.imported)
    needs_ours = _find_irreplaceable_stems(our_state, our_entries, their_entries, baselines)
    needs_theirs = _find_irreplaceable_stems(their_state, their_entries, our_entries, baselines)

    our_files, their_files = split_into_files(our_state.imported), split_into_files(their_state.imported)
    chosen = {}
    for name, conflict in conflicts.items():
        stem = _name_stem(name)
        if stem in needs_ours and stem in needs_theirs:
            continue  # Either choice would lose an edit, so a person decides.
        content = their_files.get(stem) if stem in needs_theirs else our_files.get(stem)
        # If the model would write no file with this stem, the merged text stays as it is.
        text = format_file(content, name) if content else _decode(ours[name], name)
        chosen[name] = _add_comments(text, conflict).encode()
    return chosen


def _find_irreplaceable_stems(
    state: ProjectState, entries: Entries, others: Entries, baselines: _Baselines
) -> set[str]:
    """Return the stems of the files in which `entries` have something that `others` lack and no import brings back."""
    can_import = tracking.can_import(state)
    unreadable = dict(tracking.iter_unchecked_sources(state))

    def will_be_imported(source: str) -> bool:
        if not source:  # The entry may be from any source.
            return can_import and not unreadable
        return can_import and source not in unreadable

    stems = set()
    for location in entries.keys() | others.keys():
        if entries.get(location) == others.get(location):
            continue
        entry = entries.get(location) or others[location]
        # Without the source, nothing would correct a wrong choice.
        if not will_be_imported(entry.source) or _is_manual_edit(location, entries, others, baselines):
            stems.add(entry.stem)
    return stems


def _is_manual_edit(location: EntryPath, entries: Entries, others: Entries, baselines: _Baselines) -> bool:
    """Return whether a person, not an import, made an entry of `entries` differ from that of `others`."""
    if location not in entries:  # Removed. An import would have removed its digests too.
        return baselines.is_on_both_sides(location)
    recorded = baselines.list_digests(location)
    digests = digest_attributes(entries[location])
    if location not in others:  # Added.
        return digests not in recorded
    other_digests = digest_attributes(others[location])
    changed = {name for name in digests.keys() | other_digests.keys() if digests.get(name) != other_digests.get(name)}
    return not all(_was_imported(name, digests, recorded) for name in changed)


def _was_imported(attribute: str, digests: Mapping[str, str], recorded: Sequence[Mapping[str, str]]) -> bool:
    """Return whether the import of either side wrote the value that an attribute has in `digests`."""
    return any(side.get(attribute) == digests.get(attribute) for side in recorded)


def _merge_text(conflict: Conflict, first: bytes | None, second: bytes | None) -> bytes:
    """Merge the two sides of a YAML file. Where both changed a value, `first` wins."""
    base = None
    # The base of a criss-cross merge can have markers of its own.
    with suppress(ModelError):
        base = _parse(conflict.base, conflict.path)
    return dump_data(merge_entry(base, _parse(first, conflict.path), _parse(second, conflict.path))).encode()


def _add_comments(text: str, conflict: Conflict) -> str:
    """Copy our comments into a merged file, then those that only they have."""
    for side in conflict.sides:
        source = _decode(side, conflict.path).replace("\r\n", "\n")
        present = {comment.text for comment in find_comments(text)}
        text = copy_comments(source, text, skip=present)
    return text


def _parse(content: bytes | None, where: str) -> Any:
    return None if content is None else parse_yaml(_decode(content, where), where=where)


def _decode(content: bytes, where: str) -> str:
    return decode_unicode(content, where=where, error=ModelError)


def _read_baselines(project: ProjectState, conflict: Conflict | None) -> _Baselines:
    """Return the base's record, ours and theirs. If git merged the file, its result stands for all three."""
    where = f"{project.config.paths.model}/{baseline.FILE}"
    if conflict is None:
        merged = baseline.parse_baseline(project.model_files[baseline.FILE], where=where)
        return _Baselines(merged, merged, merged)
    base = ImportBaseline()
    with suppress(ModelError):
        base = baseline.parse_baseline(conflict.base, where=where)
    ours = baseline.parse_baseline(conflict.ours, where=where)
    theirs = baseline.parse_baseline(conflict.theirs, where=where)
    return _Baselines(base, ours, theirs)


def _merge_baselines(baselines: _Baselines, entries: Entries, conflicted_stems: set[str]) -> ImportBaseline:
    """Return a record in which a value counts as imported if one of the two sides imported it."""
    base, ours, theirs = baselines
    digests = {}
    for location in ours.digests.keys() | theirs.digests.keys():
        sides = baselines.list_digests(location)
        entry = entries.get(location)
        is_removed_by_import = location in base.digests and not baselines.is_on_both_sides(location)
        if entry is None and is_removed_by_import:
            continue
        # If only one side has the entry, it is merged with itself.
        merged = merge_mappings(base.digests.get(location, {}), sides[0], sides[-1])
        if entry is not None and entry.stem in conflicted_stems:
            merged = _prefer_matching_digests(merged, sides, digest_attributes(entry))
        digests[location] = merged
    return ImportBaseline(sources=ours.sources | theirs.sources, digests=digests)


def _prefer_matching_digests(
    merged: Mapping[str, str], sides: Sequence[Mapping[str, str]], current: Mapping[str, str]
) -> dict[str, str]:
    """Return the merged digests, but with that of each `current` value that one of the sides imported."""
    digests = {}
    for name in merged.keys() | current.keys():
        digest = current.get(name) if _was_imported(name, current, sides) else merged.get(name)
        if digest:
            digests[name] = digest
    return digests


def _merge_origins(conflict: Conflict) -> bytes:
    """Merge the record by source. The import corrects the list of a source's files."""
    base, ours, theirs = map(_parse_json, (conflict.base, conflict.ours, conflict.theirs))
    sources = merge_mappings(base.get("sources", {}), ours.get("sources", {}), theirs.get("sources", {}))
    newest = max(ours, theirs, key=lambda version: version.get("format", 0))
    return json.dumps(newest | {"sources": sources}, indent=1, sort_keys=True, ensure_ascii=False).encode() + b"\n"


def _parse_json(content: bytes | None) -> dict[str, Any]:
    try:
        data = json.loads(content or b"{}")
    except ValueError:
        return {}
    return data if isinstance(data, dict) else {}


def _name_stem(name: str) -> str:
    return posixpath.splitext(name)[0]
