"""Judge generated pages by the commits that wrote them.

A page that its own commit generates was not edited, even if a later commit or a merge has changed its inputs.

For example, a branch rewords a field and regenerates its page, while main changes a translation. After the merge, the
page differs from what Apiglot would generate, but it is only stale.
"""

import posixpath
from collections.abc import Sequence
from contextlib import suppress
from functools import cache, partial

from apiglot.changes.pages import EditedPage
from apiglot.commands.comparing.pages.editions import open_edition
from apiglot.commands.comparing.pages.hand_edits import decode_page, find_edited_pages, list_changed_files
from apiglot.commands.comparing.pages.reading import PageReader
from apiglot.commands.comparing.pages.snapshots import Snapshot
from apiglot.commands.comparing.sides.git import GitRevision
from apiglot.commands.comparing.sides.loading import load_git_revision
from apiglot.errors import ApiglotError
from apiglot.workspace.state import ProjectState


def review_edits(
    edited: Sequence[EditedPage], base: Snapshot, revision: Snapshot, project: ProjectState
) -> tuple[EditedPage, ...]:
    """Return the edited pages of a revision that git's history confirms, and those that only its HEAD still has.

    Args:
        edited: The revision's pages that differ from what it generates.
        base: A commit.
        revision: A commit, or the working tree.
        project: The project in the working tree.
    """
    has_history = revision.commit or revision.root == project.root.resolve()
    if not has_history or not base.generated:
        return tuple(edited)
    head = GitRevision(project.root, revision.commit or "HEAD")
    if head.commit == base.commit:
        return tuple(edited)
    history = _History(base, project)
    docs = revision.config.paths.docs
    committed = {f"{docs}/{posixpath.relpath(path, docs)}": data for path, data in head.read_files(docs).items()}
    current = {f"{docs}/{path}": content for path, content in revision.generated.items()}
    uncommitted = list_changed_files(committed, current)
    # History says nothing about a file with uncommitted changes, so its edit stands.
    confirmed = [page for page in edited if page.file in uncommitted or history.was_edited(head.commit, page.file)]

    # A workflow that regenerates the pages first has erased the edits from its checkout.
    in_base = {f"{docs}/{path}": content for path, content in base.generated.items()}
    changed_since_base = list_changed_files(in_base, committed)
    overwritten = uncommitted.keys() & changed_since_base.keys()
    overwritten -= {page.file for page in confirmed}
    if overwritten:
        for page in history.list_edits(head.commit).values():
            if page.file in overwritten and history.was_edited(head.commit, page.file):
                confirmed.append(page)
    return tuple(confirmed)


class _History:
    """The commits between the base and the revision. Each is rendered at most once, and only if it is in doubt."""

    def __init__(self, base: Snapshot, project: ProjectState) -> None:
        self._base = base
        self._project = project
        self._open = cache(partial(GitRevision, project.root))
        self._edits: dict[str, dict[str, EditedPage] | None] = {}

    def list_edits(self, commit: str) -> dict[str, EditedPage]:
        """Return a commit's pages that differ from the base's and from what it generates, by file."""
        return self._find_edits(commit) or {}

    def was_edited(self, commit: str, file: str) -> bool:
        """Return whether someone, and not Apiglot or git, gave a file the content that it has in a commit."""
        last_change, *parents = self._open(commit).find_last_change(file) or [commit]
        edits = self._find_edits(last_change)
        is_known_unedited = edits is not None and file not in edits
        if is_known_unedited:
            return False
        if len(parents) > 1 and self._is_merged(file, last_change, parents):
            return any(self.was_edited(parent, file) for parent in parents)
        return True

    def _is_merged(self, file: str, merge: str, parents: Sequence[str]) -> bool:
        """Return whether git could have merged a file: it keeps the lines that all parents share, and adds none."""
        merged = self._read_lines(merge, file)
        versions = [self._read_lines(parent, file) for parent in parents]
        return set.intersection(*versions) <= merged <= set.union(*versions)

    def _read_lines(self, commit: str, file: str) -> set[str]:
        content = b"".join(self._open(commit).read_files(file).values())  # Empty if the commit lacks the file.
        return set(decode_page(content).splitlines())

    def _find_edits(self, commit: str) -> dict[str, EditedPage] | None:
        """Return the same as `list_edits`, but None if the commit cannot be rendered."""
        if commit not in self._edits:
            self._edits[commit] = None
            with suppress(ApiglotError):
                side = load_git_revision(commit, self._project)
                if side.inputs:
                    snapshot = Snapshot(side)
                    find_reader = partial(PageReader, open_edition(snapshot), use_overrides=True)
                    pages = find_edited_pages(self._base, snapshot, find_reader)
                    self._edits[commit] = {page.file: page for page in pages}
        return self._edits[commit]
