"""Check the PO files as git has them. A workflow regenerates the working tree first, which can change its entries.

A "mixed" entry has lines from two branches, such as one's msgid above the other's msgstr. See
translating/mixed_entries.py.
"""

import os
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from msgspec.structs import replace

from apiglot.commands.translating.catalog_history import parse_version, read_versions
from apiglot.commands.translating.mixed_entries import MixedEntry, find_mixed_entries
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.diagnostics.registry import CHECKS
from apiglot.files.plan import read_files
from apiglot.git_process import read_git_output
from apiglot.i18n.catalogs.folder import Catalogs
from apiglot.workspace.state import find_repository_top

if TYPE_CHECKING:
    from apiglot.changes.pages import TranslationChange

_CHECK = "catalog-mixed"
_MISPLACED = "put the translation of another source text here"
_UNAPPROVED = "approved a text that nobody has approved"
_MISDOUBTED = "put the doubt about a text on its correction"
_MISSED = "put an edit from before the upgrade into only one of this text's entries"
_UNCHECKED = "this merge was not checked for mixed entries, because the clone lacks its parents; set `fetch-depth: 0`"
_UNREADABLE = "merges were not checked for mixed entries, because git cannot read the repository; see `git status`"


def check_merges(root: Path, stored: Catalogs) -> Iterator[Finding]:
    """Report the entries that git combined wrongly, until their repair is staged."""
    catalogs = {catalog.where: catalog for catalog in stored.catalogs}
    contents = dict(stored.contents)
    # `git commit -a` gives its hooks another index than the one that we would read.
    if "GIT_INDEX_FILE" not in os.environ:
        contents |= read_versions(root, "", catalogs)  # The staged versions.
    # Several merges can have mixed the same entry, which is reported once.
    mixed = {(item.file, item.repaired.key): item for item in find_mixed_entries(root, contents)}
    for (file, _), item in mixed.items():
        repaired = item.repaired
        advice = CHECKS[_CHECK].message.format(mistake=_describe_mistake(item))
        entry = catalogs[file].by_key.get(repaired.key, repaired)
        yield create_finding(_CHECK, file, advice, locale=catalogs[file].locale, line=entry.lineno, msgid=entry.msgid)
    if catalogs and (reason := _explain_unchecked_merges(root)):
        yield create_finding(_CHECK, min(catalogs), reason, severity="warning")


def _describe_mistake(mixed: MixedEntry) -> str:
    if mixed.originals:
        return _MISPLACED
    if mixed.lacks_edit:
        return _MISSED
    return _MISDOUBTED if mixed.repaired.translated else _UNAPPROVED


def _explain_unchecked_merges(root: Path) -> str:
    """Return why a repository may have a merge that git did not show, or "" if it has none."""
    header = read_git_output(root, "cat-file", "commit", "HEAD").partition(b"\n\n")[0]
    if not header and (find_repository_top(root) / ".git").exists():
        # A container may lack git, or run as another user than the checkout's owner. A new repository only lacks HEAD.
        return "" if read_git_output(root, "rev-parse", "--git-dir") else _UNREADABLE
    is_merge = header.count(b"\nparent ") > 1
    return _UNCHECKED if is_merge and not read_git_output(root, "rev-parse", "HEAD^@") else ""


def point_at_committed_lines[LocatedT: (Finding, "TranslationChange")](
    root: Path, items: Iterable[LocatedT]
) -> tuple[LocatedT, ...]:
    """Return findings or changes with the lines that their entries have in the checked-out commit, if it has them."""
    items = tuple(items)
    current = read_files(root, {item.file for item in items if item.line and item.file.endswith(".po")})
    committed_lines = {}  # By file and current line.
    for path, content in read_versions(root, "HEAD", current).items():
        if content == current[path]:
            continue
        committed = parse_version(content, path).by_key
        for key, entry in parse_version(current[path], path).by_key.items():
            committed_lines[path, entry.lineno] = committed[key].lineno if key in committed else 0
    return tuple(replace(item, line=committed_lines.get((item.file, item.line), item.line)) for item in items)
