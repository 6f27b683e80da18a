"""Name what a merge would lose or leave broken, although `sync` can go on."""

from __future__ import annotations

from collections.abc import Container, Iterator
from contextlib import suppress
from pathlib import Path, PurePosixPath

from apiglot.commands.merging.catalog_sides import SideReader, Sides
from apiglot.errors import CatalogError
from apiglot.files.conflicts import Conflict, find_conflicts
from apiglot.files.plan import is_inner_path, read_tree, relative_path
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.prefilled import has_own_text
from apiglot.i18n.po.entries import Catalog
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.stored_entries import interpret_entry
from apiglot.i18n.po.three_way import describe_work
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
    for conflict in find_conflicts(project.root, with_resolved=True):
        file = PurePosixPath(conflict.path)
        is_catalog = file.is_relative_to(locales) and file.suffix == ".po" and file.stem != ARCHIVE
        if (
            is_catalog
            and conflict.path not in resolved
            and (count := _count_dropped_translations(project.root, conflict))
        ):
            yield (
                f"{file} is the version of one side, without {format_count(count, 'translation')} of the other; "
                f"to keep both, run `git checkout --merge {file}` and `apiglot sync`"
            )


def _count_dropped_translations(root: Path, conflict: Conflict) -> int:
    """Return the number of the other side's new translations that are lost, or 0 unless the file equals one side."""
    if conflict.ours is None or conflict.theirs is None:
        return 0
    lines = conflict.content.splitlines()
    keeps_ours = lines == conflict.ours.splitlines()
    if not keeps_ours and lines != conflict.theirs.splitlines():
        return 0
    try:
        base, ours, theirs = _read_sides(conflict)
    except CatalogError:
        return 0

    kept, dropped = (ours, theirs) if keeps_ours else (theirs, ours)
    remaining_texts = _collect_texts(root, str(PurePosixPath(conflict.path).parent))
    count = 0
    for key, entry in dropped.by_key.items():
        old = base.by_key.get(key)
        is_unchanged = old is not None and (old.forms, old.fuzzy) == (entry.forms, entry.fuzzy)
        if is_unchanged or not has_own_text(entry) or entry.state == "outdated":
            continue
        if key in kept.by_key:
            # If both sides worked on the entry, taking one is a person's choice.
            is_lost = describe_work(kept.by_key[key]) == describe_work(old)
        else:
            is_lost = entry.forms not in remaining_texts
        if is_lost:
            count += 1
    return count


def _read_sides(conflict: Conflict) -> Sides:
    empty = Catalog(domain=PurePosixPath(conflict.path).stem, where=conflict.path)
    return SideReader(conflict, empty, lambda stored: stored.mapped(interpret_entry)).read_sides()


def _collect_texts(root: Path, folder: str) -> set[tuple[str, ...]]:
    """Return the translations in a locale's PO files. A merge can have moved an entry to another one."""
    texts: set[tuple[str, ...]] = set()
    for path, content in read_tree(root, folder, suffixes=(".po",)).items():
        with suppress(CatalogError):
            texts.update(entry.forms for entry in read_po(content, path, PurePosixPath(path).stem).entries)
    return texts
