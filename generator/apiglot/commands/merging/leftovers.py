"""Name what a merge would lose or leave broken, although `sync` can go on."""

import posixpath
from collections.abc import Container, Iterator
from contextlib import suppress
from functools import cache, partial
from pathlib import Path, PurePosixPath

from apiglot.commands.merging.catalog_sides import read_sides
from apiglot.commands.merging.displaced_entries import is_copy
from apiglot.errors import CatalogError
from apiglot.files.conflicts import Conflict, find_conflicts, read_line_merges, split_sides
from apiglot.files.plan import is_inner_path, read_tree, relative_path
from apiglot.git_process import merge_trees, read_committed_file
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.prefilled import has_own_text
from apiglot.i18n.po.entries import Catalog
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.stored_entries import interpret_entry
from apiglot.i18n.po.three_way import describe_work, survives_alone
from apiglot.output import format_count, format_list
from apiglot.workspace.state import ProjectState

_NAMED = 5


def describe_open_conflicts(root: Path) -> Iterator[str]:
    """Yield a line if files of a project still have markers, such as a hand-written page, which `sync` never reads."""
    conflicts = [conflict for conflict in find_conflicts(root) if conflict.marker_line and is_inner_path(conflict.path)]
    if conflicts:
        first, *others = (f"{conflict.path}:{conflict.marker_line}" for conflict in conflicts)
        more = f" (also {format_list(others, _NAMED)})" if others else ""
        yield f"{first} still has a merge conflict{more}; resolve it, or generate it again, before you run `git add`"


def describe_dropped_sides(project: ProjectState, resolved: Container[str]) -> Iterator[str]:
    """Yield a line for each PO file in which taking one side, as `git checkout --theirs` does, dropped translations.

    The files that Apiglot has just `resolved` are skipped: a merge by entry can equal one side and yet lose nothing.
    """
    locales = relative_path(project.root / project.config.paths.locales, project.root)
    find_tree = cache(partial(merge_trees, project.root, "HEAD^1", "HEAD^2"))
    for conflict in find_conflicts(project.root, with_resolved=True):
        file = PurePosixPath(conflict.path)
        is_catalog = file.is_relative_to(locales) and file.suffix == ".po" and file.stem != ARCHIVE
        if (
            is_catalog
            and conflict.path not in resolved
            and (count := _count_dropped_translations(project.root, conflict, find_tree()))
        ):
            yield (
                f"{file} is the version of one side, without {format_count(count, 'translation')} of the other; "
                f"to keep both, run `git checkout --merge {file}` and `apiglot sync`"
            )


def _count_dropped_translations(root: Path, conflict: Conflict, last_merge: str) -> int:
    """Return the number of the other side's new translations that are lost, or 0 unless one side was taken.

    `last_merge` is git's result for the parents of HEAD. It replaces the record of the merge, which a commit deletes.
    """
    if conflict.ours is None or conflict.theirs is None:
        return 0
    # An editor takes one side of each conflict, and keeps the lines that git has merged.
    line_merges = (*read_line_merges(root, conflict), read_committed_file(root / conflict.path, last_merge))
    our_halves, their_halves = zip(*map(split_sides, line_merges), strict=True)
    lines = conflict.content.splitlines()
    keeps_ours = lines in map(bytes.splitlines, (conflict.ours, *our_halves))
    if not keeps_ours and lines not in map(bytes.splitlines, (conflict.theirs, *their_halves)):
        return 0
    empty = Catalog(domain=PurePosixPath(conflict.path).stem, where=conflict.path)
    try:
        base, ours, theirs = read_sides(conflict, empty, lambda stored: stored.mapped(interpret_entry))
    except CatalogError:
        return 0

    kept, dropped = (ours, theirs) if keeps_ours else (theirs, ours)
    # The file itself comes last, and so wins over the copies that a merge tool leaves beside it.
    catalogs = sorted(_read_catalogs(root, posixpath.dirname(conflict.path)), key=lambda po: po.where == conflict.path)
    remaining_texts = {entry.forms for catalog in catalogs for entry in catalog.entries}
    in_use = (catalog for catalog in catalogs if catalog.domain != ARCHIVE)
    current = {entry.key: entry for catalog in in_use for entry in catalog.entries}
    replaced = [old for key, old in base.by_key.items() if key not in dropped.by_key]
    count = 0
    for key, entry in dropped.by_key.items():
        old = base.by_key.get(key)
        is_unchanged = old is not None and (old.forms, old.fuzzy) == (entry.forms, entry.fuzzy)
        if is_unchanged or not has_own_text(entry) or entry.state == "outdated":
            continue
        if rival := kept.by_key.get(key, current.get(key)):
            # If both sides worked on the entry, taking one is a person's choice.
            is_uncontested = describe_work(rival) == describe_work(old)
            is_lost = is_uncontested and describe_work(current.get(key)) != describe_work(entry)
        else:
            # A merge by entry drops a text that was only carried over, if the other side has corrected it.
            is_gone = survives_alone(old, entry) and entry.forms not in remaining_texts
            is_lost = is_gone and not any(is_copy(entry, original) for original in replaced)
        if is_lost:
            count += 1
    return count


def _read_catalogs(root: Path, folder: str) -> Iterator[Catalog]:
    """Yield the readable PO files of a locale. A merge can have moved an entry to another one."""
    for path, content in read_tree(root, folder, suffixes=(".po",)).items():
        with suppress(CatalogError):
            yield read_po(content, path, PurePosixPath(path).stem).mapped(interpret_entry)
