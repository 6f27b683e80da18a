"""Merge the conflicted PO and POT files of a project, entry by entry.

This is a three-way merge with messages in place of lines. If two branches translate different messages, both texts are
kept. If two people translate one message differently, their entries are "rivals": both are written between conflict
markers, for a person to choose.
"""

import re
import shlex
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from pathlib import PurePosixPath
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.commands.merging.archives import merge_archives
from apiglot.commands.merging.catalog_sides import Sides, align_pages, read_sides
from apiglot.commands.merging.displaced_entries import Rivals, update_displaced_entries
from apiglot.commands.merging.unlinked_copies import take_back_unlinked_copies
from apiglot.errors import CatalogError, DuplicateMessageError
from apiglot.files.conflicts import Conflict, judge_edits
from apiglot.files.ownership.signatures import is_signed_catalog
from apiglot.files.plan import read_files, read_tree, relative_path
from apiglot.i18n.catalogs.folder import Catalogs, Layout, restore_authors
from apiglot.i18n.catalogs.round_trips import restore_review_states
from apiglot.i18n.extraction.texts import ARCHIVE, GUIDES_DOMAIN
from apiglot.i18n.merging.last_edits import FROM_ONE_BRANCH, is_reached_by_two_edits
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.files import format_entry, format_po, read_po, read_po_with_duplicates
from apiglot.i18n.po.stored_entries import interpret_entry, prepare_entries
from apiglot.i18n.po.three_way import is_disagreement, join_duplicate_entries, merge_versions
from apiglot.i18n.po.updating import format_entries, update_po
from apiglot.output import format_list
from apiglot.workspace.state import ProjectState

_OURS, _THEIRS = "<<<<<<< our translation", ">>>>>>> their translation"
"""The markers around two whole entries. A file that has them is merged apart from those entries."""
_OPEN_DISAGREEMENT = re.compile(rf"^{_OURS}\r?$".encode(), re.MULTILINE)
_NAMED = 8


class MergedCatalogs(NamedTuple):
    """The outcome for all catalogs of a project."""

    files: dict[str, bytes]
    """The new content, by path in the project."""
    read: dict[str, bytes]
    """The content that it replaces."""
    disagreements: list[tuple[str, int]]
    """The file and the line of each entry that has two texts."""
    unproven: list[str]
    """The merged files that someone may have edited between git's markers."""


def merge_catalog_files(project: ProjectState, conflicts: Sequence[Conflict]) -> MergedCatalogs:
    """Merge the catalogs among some conflicts. Other catalogs change too if an entry has moved to them.

    Raises:
        CatalogError: A version of a catalog cannot be read, or someone has edited one that still has git's markers.
    """
    folder = relative_path(project.root / project.config.paths.locales, project.root)
    layout = replace(project.languages.layout, folder=folder)
    result = MergedCatalogs({}, {}, [], [])
    edited = []
    for conflict in conflicts:
        is_pot = conflict.path == layout.pot_path(_name_domain(conflict.path))
        if is_pot and conflict.marker_line and any(map(is_signed_catalog, conflict.sides)):
            result.files[conflict.path] = _merge_pot(conflict)

    for locale in layout.locales:
        po_files = [file for file in conflicts if file.path == layout.po_path(locale, _name_domain(file.path))]
        if po_files:
            merge = _LocaleMerge(project, layout, locale, result.files)
            result.files.update(merge.merge(po_files))
            result.read.update(merge.contents)
            verdicts = {path: judge_edits(project.root, conflict) for path, conflict in merge.marked.items()}
            edited += [path for path in verdicts if verdicts[path] == "edited"]
            result.unproven.extend(path for path in verdicts if verdicts[path] == "unknown")
    if edited:
        raise _report_edited_files(edited)

    for path, content in sorted(result.files.items()):
        for marker in _OPEN_DISAGREEMENT.finditer(content):
            line = content.count(b"\n", 0, marker.start()) + 1
            result.disagreements.append((path, line))
    return result


def _report_edited_files(paths: Sequence[str]) -> CatalogError:
    """Git's conflicts cut through entries, so a person's edits cannot be told from lines that git has misplaced."""
    first, *others = paths
    more = f" (also {', '.join(others)})" if others else ""
    advice = (
        f"note your edits, because `git checkout --merge {shlex.join(paths)}` discards them; "
        "run that and `apiglot sync`, and then make them again"
    )
    return CatalogError(f"was edited while it has git's conflict markers{more}; {advice}", where=first)


def report_disagreements(places: Sequence[tuple[str, int]]) -> CatalogError | None:
    """Return the error for the entries that have two texts, if there are any."""
    if not places:
        return None
    (path, line), *others = places
    other_places = [f"{file}:{number}" for file, number in others]
    more = f" (also {format_list(other_places, _NAMED)})" if others else ""
    advice = "keep one of the two entries, delete the marker lines, and run `apiglot sync` again"
    return CatalogError(f"both sides translated this message differently{more}; {advice}", where=path, lineno=line)


def join_duplicates(stored: Catalogs) -> dict[str, bytes]:
    """Return the new content of the catalogs whose duplicate entries do not contradict each other."""
    contents = dict(stored.contents)
    files = {}
    for error in stored.errors:
        if not isinstance(error, DuplicateMessageError):
            continue
        path = error.where.rpartition(":")[0]
        catalog = read_po_with_duplicates(contents[path], path, _name_domain(path))
        joined = join_duplicate_entries(catalog, keep_rivals=True)
        live_entries = [entry for entry in joined.entries if not entry.obsolete]
        if len(live_entries) == len(joined.by_key):  # No message has two entries any more.
            files[path] = "\n".join(format_entries(contents[path], catalog, joined)).encode()
    return files


def _merge_pot(conflict: Conflict) -> bytes:
    """Return a POT file with the messages and paths of both sides, which tell the update what a new text replaced."""
    empty = Catalog(domain=_name_domain(conflict.path), where=conflict.path)
    base, ours, theirs = read_sides(conflict, empty, lambda stored: stored)

    def list_paths(version: Catalog, entry: PoEntry) -> tuple[str, ...]:
        return version.by_key[entry.key].references if entry.key in version.by_key else ()

    def merge_paths(entry: PoEntry) -> PoEntry:
        our_paths, their_paths = list_paths(ours, entry), list_paths(theirs, entry)
        on_both_sides = set(our_paths) & set(their_paths)
        removed = set(list_paths(base, entry)) - on_both_sides
        united = dict.fromkeys((*our_paths, *their_paths))
        merged = replace(entry, references=tuple(path for path in united if path not in removed))
        has_new_path = not set(merged.references).issubset(list_paths(base, entry))
        return merged.with_notes(FROM_ONE_BRANCH) if has_new_path else merged

    def merge_last_edit(entry: PoEntry) -> PoEntry:
        return replace(entry, previous="") if is_reached_by_two_edits(entry.key, base, ours, theirs) else entry

    return format_po(merge_versions(base, ours, theirs).mapped(merge_paths).mapped(merge_last_edit)).encode()


class _LocaleMerge:
    """The merge of one locale's PO files.

    Attributes:
        contents: The files in the work tree, by path.
        marked: The files with git's markers that `merge` has replaced, by path.
    """

    def __init__(self, project: ProjectState, layout: Layout, locale: str, merged_pots: Mapping[str, bytes]) -> None:
        self._root = project.root
        self._layout = layout
        self._locale = locale
        self._merged_pots = merged_pots
        self._archive_path = layout.po_path(locale, ARCHIVE)
        self.contents = read_tree(self._root, str(PurePosixPath(self._archive_path).parent), suffixes=(".po",))
        self.marked: dict[str, Conflict] = {}
        self._catalogs: dict[str, Catalog] = {}
        """The locale's catalogs as merged so far, by path."""
        self._rivals: dict[str, Rivals] = {}
        """The entries that a person has yet to decide, by the path of their catalog."""

    def merge(self, conflicts: Sequence[Conflict]) -> dict[str, bytes]:
        """Return the new content of files, by path."""
        files = {}
        pending = []
        for conflict in conflicts:
            if _OPEN_DISAGREEMENT.search(conflict.content):  # An earlier run merged it, and a person has yet to choose.
                files[conflict.path] = conflict.content
            elif _is_pending(conflict) and self._is_apiglot_catalog(conflict.path, conflict.sides):
                pending.append(conflict)
        if not pending:
            return files

        # The archive comes first, because it restores the review states that a tool has dropped from the others.
        pending.sort(key=lambda conflict: conflict.path != self._archive_path)
        self._add_unconflicted_files({conflict.path for conflict in pending})
        sides_by_path = {}
        for conflict in pending:
            sides_by_path[conflict.path] = self._add_merged_file(conflict)
        self._merge_archive_again(pending[0], sides_by_path)
        changed_paths = self._apply_displaced_entries(sides_by_path)

        self.marked = {conflict.path: conflict for conflict in pending if conflict.marker_line}
        for path, catalog in self._catalogs.items():
            rivals = self._rivals.get(path, {})
            if path in self.marked:
                # A file with markers cannot be parsed, so one of its sides supplies the layout.
                theirs_or_ours = self.marked[path].sides[-1]
                files[path] = _format_catalog(catalog, theirs_or_ours, rivals)
            elif path in changed_paths or rivals:
                files[path] = _format_catalog(catalog, self.contents[path], rivals)
        return files

    def _merge_archive_again(self, first: Conflict, sides_by_path: dict[str, Sides]) -> None:
        """Merge a conflicted archive with the help of the other files, which could not be read without it."""
        if first.path == self._archive_path and first.marker_line:
            pages = self._catalogs.get(self._layout.po_path(self._locale, GUIDES_DOMAIN))
            sides_by_path[first.path] = align_pages(sides_by_path[first.path], pages.entries if pages else ())
            bases = [sides.base for path, sides in sides_by_path.items() if path != first.path]
            self._catalogs[first.path] = merge_archives(sides_by_path[first.path], bases)

    def _apply_displaced_entries(self, sides_by_path: Mapping[str, Sides]) -> set[str]:
        """Update `_catalogs` and `_rivals` for the entries that left their file. Return the changed catalogs' paths."""
        before = dict(self._catalogs)
        for path in sorted(sides_by_path, key=lambda path: (path != self._archive_path, path)):
            new_rivals = update_displaced_entries(path, sides_by_path[path], self._catalogs)
            for new_path, rivals in new_rivals.items():
                self._rivals.setdefault(new_path, {}).update(rivals)
            if path != self._archive_path:
                take_back_unlinked_copies(path, sides_by_path[path], self._catalogs)
        return {path for path, catalog in self._catalogs.items() if catalog != before[path]}

    def _is_apiglot_catalog(self, path: str, versions: Sequence[bytes]) -> bool:
        """Return whether Apiglot wrote a version of a PO file, or its POT file. Other programs can share the folder."""
        pot = self._read_pot_content(_name_domain(path))
        return any(map(is_signed_catalog, (*versions, pot)))

    def _add_unconflicted_files(self, pending: set[str]) -> None:
        """Add the files without a conflict to `_catalogs`, the archive first. An entry may have moved to them."""
        for path in sorted(self.contents.keys() - pending, key=lambda path: path != self._archive_path):
            # A copy of a catalog has no POT file. The update reports an unreadable file.
            is_in_use = path == self._archive_path or self._read_pot_content(_name_domain(path))
            if is_in_use and self._is_apiglot_catalog(path, [self.contents[path]]):
                with suppress(CatalogError):
                    stored = read_po(self.contents[path], path, _name_domain(path), self._locale)
                    self._catalogs[path] = self._interpret(stored)

    def _add_merged_file(self, conflict: Conflict) -> Sides:
        """Merge one file into `_catalogs` and `_rivals`, and return its three versions."""
        empty = Catalog(domain=_name_domain(conflict.path), locale=self._locale, where=conflict.path)
        archive = self._catalogs.get(self._archive_path, empty)
        sides = read_sides(conflict, empty, self._interpret, archive.entries)
        if not conflict.marker_line:
            # One side deleted the file. The update moves or archives the texts that the other side has.
            self._catalogs[conflict.path] = sides.theirs if conflict.ours is None else sides.ours
            return sides

        self._catalogs[conflict.path] = merge_versions(*sides)
        # In the archive, the second text becomes a comment: no page shows either.
        self._rivals[conflict.path] = {} if conflict.path == self._archive_path else dict(_find_rivals(sides))
        return sides

    def _interpret(self, stored: Catalog) -> Catalog:
        """Restore the authors and review states that a platform's export dropped. The merge would hide that loss."""
        if stored.domain != ARCHIVE:
            stored = restore_authors(stored, self._root, self._layout)
            archive = self._catalogs.get(self._archive_path)
            stored = restore_review_states(stored, self._read_pot(stored.domain), archive)
        return stored.mapped(interpret_entry)

    def _read_pot(self, domain: str) -> Catalog | None:
        try:
            return read_po(self._read_pot_content(domain), self._layout.pot_path(domain), domain)
        except CatalogError:
            return None

    def _read_pot_content(self, domain: str) -> bytes:
        path = self._layout.pot_path(domain)
        return self._merged_pots.get(path) or read_files(self._root, [path]).get(path, b"")


def _is_pending(conflict: Conflict) -> bool:
    """Return whether a file has markers, or is still as the side that did not delete it left it."""
    if conflict.marker_line:
        return True
    return len(conflict.sides) == 1 and conflict.sides[0].splitlines() == conflict.content.splitlines()


def _find_rivals(sides: Sides) -> Iterator[tuple[tuple[str, str], tuple[PoEntry, PoEntry]]]:
    for key, ours in sides.ours.by_key.items():
        theirs = sides.theirs.by_key.get(key)
        if theirs is not None and is_disagreement(sides.base.by_key.get(key), ours, theirs):
            yield key, (ours, theirs)


def _format_catalog(catalog: Catalog, earlier_content: bytes, rivals: Rivals) -> bytes:
    """Return a catalog in the layout of an earlier version, with both of each pair of rivals between markers."""
    try:
        content = update_po(earlier_content, catalog)
    except DuplicateMessageError:
        content = update_po(None, catalog)
    if not rivals:
        return content

    format_stored = partial(_format_stored_entry, catalog)
    stored = read_po(content, catalog.where, catalog.domain, catalog.locale)
    # With no change from old to new, this only splits the file into the texts of its header and its entries.
    texts = format_entries(content, old=stored, new=stored)
    for position, entry in enumerate(stored.entries, 1):
        if entry.key in rivals and not entry.obsolete:
            ours, theirs = map(format_stored, rivals[entry.key])
            texts[position] = f"{_OURS}\n{ours}=======\n{theirs}{_THEIRS}\n"
    return "\n".join(texts).encode()


def _format_stored_entry(catalog: Catalog, entry: PoEntry) -> str:
    (stored,) = prepare_entries(replace(catalog, entries=(entry,)), None).entries
    return format_entry(stored)


def _name_domain(path: str) -> str:
    return PurePosixPath(path).stem
