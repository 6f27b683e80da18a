"""Find the drafts that git approved: one branch removed the fuzzy flag, while the other changed the text.

The msgid stands between the two lines, so git sees no conflict. Only the two sides show that nobody approved that text.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from pathlib import Path

from msgspec.structs import replace

from apiglot.errors import CatalogError
from apiglot.files.conflicts import merge_lines
from apiglot.git_process import find_incoming_commit, list_changed_files, read_blobs, read_git_output
from apiglot.i18n.migrations.model_written import migrate_model_written
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.stored_entries import interpret_entry

_TWO_PARENTS = 2
_FINISHED_REBASE = re.compile(r".* \(finish\): \S+ onto ([0-9a-f]+)\n([0-9a-f]+) ")


def undo_mixed_approvals(root: Path, catalogs: Sequence[Catalog], contents: Mapping[str, bytes]) -> tuple[Catalog, ...]:
    """Return PO files in which such entries are drafts again, and quote the text that was approved.

    This looks at a merge that has stopped, or else at the checked-out merge commit, or at a rebase that just ended.
    """
    commits = _find_merged_commits(root) if catalogs else None
    if commits is None:
        return tuple(catalogs)
    base, ours, theirs = commits
    changed_by_both = list_changed_files(root, base, ours) & list_changed_files(root, base, theirs)

    result = []
    for catalog in catalogs:
        drafts: dict[MessageKey, PoEntry] = {}
        if root / catalog.where in changed_by_both:
            names = [f"{commit}:./{catalog.where}" for commit in commits]
            blobs = read_blobs(root, names)
            drafts = _find_drafts(catalog, contents[catalog.where], [blobs.get(name, b"") for name in names])
        entries = (entry if entry.obsolete else drafts.get(entry.key, entry) for entry in catalog.entries)
        result.append(replace(catalog, entries=tuple(entries)) if drafts else catalog)
    return tuple(result)


def _find_merged_commits(root: Path) -> tuple[str, str, str] | None:
    """Return the base and the two sides."""
    if incoming := find_incoming_commit(root):
        theirs, base = incoming
        return (base, "HEAD", theirs) if base else None
    parents = read_git_output(root, "rev-parse", "HEAD^@").decode().split()
    if len(parents) != _TWO_PARENTS:
        parents = _find_rebased_commits(root)
    if not parents:
        return None
    base = read_git_output(root, "merge-base", *parents).decode().strip()
    return (base, parents[0], parents[1]) if base else None


def _find_rebased_commits(root: Path) -> list[str]:
    """Return the upstream commit and the former tip, if a rebase was the last change of the current branch."""
    reflog = read_git_output(root, "log", "--walk-reflogs", "-2", "--no-show-signature", "--format=%H %gs", "@{0}")
    rebase = _FINISHED_REBASE.match(reflog.decode(errors="replace"))
    return list(rebase.groups()) if rebase else []


def _find_drafts(merged: Catalog, content: bytes, versions: Sequence[bytes]) -> dict[MessageKey, PoEntry]:
    try:
        files = [read_po(version, merged.where, merged.domain) for version in versions[1:]]
    except CatalogError:
        return {}
    sides = [file.mapped(migrate_model_written).by_key for file in files]
    drafts = {}
    for key, entry in merged.by_key.items():
        if not entry.translated or not all(key in side for side in sides):
            continue
        draft, approved = sorted((side[key] for side in sides), key=lambda version: version.translated)
        if draft.fuzzy and approved.translated and draft.forms == entry.forms != approved.forms:
            drafts[key] = interpret_entry(draft).with_alternatives(*approved.forms)
    # In any other file, a person may have made that choice.
    is_merged_by_git = bool(drafts) and merge_lines(*versions).splitlines() == content.splitlines()
    return drafts if is_merged_by_git else {}
