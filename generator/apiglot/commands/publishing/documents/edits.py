"""Decide what a `source` output does with the files that are in its folder. An edit is never lost."""

from __future__ import annotations

import posixpath
import shlex
from contextlib import suppress
from pathlib import Path
from typing import Literal

from msgspec.structs import replace

from apiglot.commands.publishing.documents.former_built_in import list_former_built_in
from apiglot.commands.publishing.documents.history import DocumentHistory
from apiglot.commands.publishing.documents.source_translation import list_possible_notices
from apiglot.errors import CatalogError
from apiglot.files.ownership import plan_output, read_record
from apiglot.files.ownership.checksums import format_checksums, is_unedited, name_checksums, read_checksums
from apiglot.files.ownership.edited_outputs import name_copy
from apiglot.files.ownership.records import Listing
from apiglot.files.plan import File, Plan, list_paths, read_files, refuse_to_overwrite, relative_path
from apiglot.git_process import read_committed_file, read_git_output
from apiglot.harvest.document_leftovers import Replacement, collect_document_leftovers
from apiglot.harvest.record import digest_page, read_harvested
from apiglot.i18n.po.entries import Catalog, Entry
from apiglot.i18n.po.files import read_po
from apiglot.sources.prose.files import SourceFile
from apiglot.sources.prose.places import DISPLAY_NAME
from apiglot.workspace.state import ProjectState

_State = Literal["generated", "edited", "unknown"]
_ADDED_KEYS = ("description", "name", DISPLAY_NAME)
"""The keys that a document can have only because of a notice or a translated tag."""


class DocumentFolder:
    """One folder of translated documents. Review its files, then plan it.

    Attributes:
        recorded: The files that its record lists.
        replacements: The harvested files that the plan replaces, each with its locale.
    """

    def __init__(self, project: ProjectState, folder: str, history: DocumentHistory) -> None:
        self._project = project
        self._history = history
        self._folder = folder
        self._root = project.root / folder
        self.recorded = read_record(self._root, "source") or frozenset()
        self.replacements: list[tuple[str, Replacement]] = []
        self._desired: dict[str, bytes] = {}
        self._kept: dict[str, bytes] = {}
        """The recorded files that stay as they are."""
        self._edited: dict[str, str] = {}
        self._unlisted: list[str] = []
        self._harvested: list[str] = []
        self._foreign: list[str] = []
        self._copies: dict[str, File] = {}
        self._earlier: dict[str, str] = {}
        """The generated files that have the checksums of another version, each with a commit that has it."""

    def keep(self, name: str) -> None:
        """Leave a recorded file as it is."""
        self._kept |= read_files(self._root, [name])

    def write(self, name: str, content: bytes, locale: str, source: SourceFile) -> None:
        """Give a file new content, unless that would lose an edit."""
        self._desired[name] = content
        old = read_files(self._root, [name]).get(name)
        if old is None or digest_page(old) == digest_page(content):
            return
        if digest_page(old) == digest_page(content.partition(b"\n")[2]):
            # It lacks only the comment that says that it is generated.
            self._unlisted.append(name)
            return

        replacement = Replacement(posixpath.normpath(f"{self._folder}/{name}"), old, content, source)
        state = self._find_state(name, locale, replacement) if name in self.recorded else None
        if state == "generated":
            return
        if digest_page(old) in read_harvested(self._project.root, self._project.config.paths.locales, locale):
            self._harvested.append(name)
            self.replacements.append((locale, replacement))
        elif state == "edited":
            self._block(name, self._advise(name, locale))
        elif state == "unknown":
            self._copies[name] = File(path=name_copy(name, old), content=old)
        else:
            self._foreign.append(name)

    def remove(self, name: str, locale: str) -> None:
        """Remove a recorded file that the output no longer has, unless that would lose an edit."""
        old = read_files(self._root, [name]).get(name)
        if old is None:
            return
        checksums = read_checksums(self._root, name)
        if checksums is None:
            if digest_page(old) != digest_page(read_committed_file(self._root / name, "HEAD")):
                self._copies[name] = File(path=name_copy(name, old), content=old)
        elif not (is_unedited(old, checksums) or self._recognize_earlier_version(name, locale)):
            self._block(name, f"was edited, and is no longer among the documents in {locale}; move or delete it")

    def plan(self, *, given_up: set[str], replace_harvested: bool) -> Plan:
        """Return the changes. `given_up` are the recorded files that have become sources.

        Raises:
            OutputError: A file would overwrite one that Apiglot did not write.
        """
        refuse_to_overwrite(
            self._foreign,
            "was not generated, nor harvested as it is now; run `apiglot harvest` on it, or move or delete it",
        )
        if not replace_harvested:
            hand_kept = set(self._harvested) - self.recorded
            refuse_to_overwrite(hand_kept, "is hand-edited; to replace it, run `apiglot generate --replace-harvested`")

        plan = plan_output(
            self._root,
            "",
            "source",
            self._desired | self._kept,
            recognize=lambda: self._unlisted,
            taken_in=[*self._harvested, *self._earlier],
            given_up=given_up,
        )
        warnings = [
            f"{name} may have had edits, which an earlier release did not track; its old version is in {copy.path}"
            for name, copy in self._copies.items()
        ]
        warnings += [
            f"{name} is an earlier generated version (commit {commit[:8]}), which does not count as an edit; "
            "to bring back a translation, change its PO file"
            for name, commit in self._earlier.items()
        ]
        plan = replace(
            plan,
            first=(*self._copies.values(), *plan.first),
            unchanged=plan.unchanged - len(self._kept),
            edited=tuple(self._edited.items()),
            warnings=tuple(warnings),
        )
        return self._add_checksums(plan)

    def _add_checksums(self, plan: Plan) -> Plan:
        gone = self.recorded - self._desired.keys() - self._kept.keys()
        desired = {name: format_checksums(content) for name, content in self._desired.items()}
        desired |= dict.fromkeys(gone, b"")
        existing = read_files(self._root, map(name_checksums, desired))
        touched = {*gone, *list_paths((*plan.added, *plan.changed))}

        records: list[File] = []
        stale: list[File] = []
        for name, content in desired.items():
            file = File(path=name_checksums(name), content=content)
            if existing.get(file.path, b"").replace(b"\r\n", b"\n") != content:
                # `check` must report checksums that were not committed with their document.
                is_stale = name not in touched and file.path in existing
                (stale if is_stale else records).append(file)
        return replace(plan, changed=(*plan.changed, *stale), last=(*records, *plan.last))

    def _block(self, name: str, remedy: str) -> None:
        self._desired.pop(name, None)
        self._edited[name] = remedy
        self.keep(name)

    def _advise(self, name: str, locale: str) -> str:
        project = self._project
        if project.reads_sources_directly or locale not in project.languages.targets:
            return "was edited after it was generated; move the edit to its source, then delete this file"
        command = ["apiglot", "harvest", "--locale", locale, relative_path(self._root / name), "--accept"]
        if (place := relative_path(project.root)) != ".":
            command[1:1] = ["--project", place]
        return f"was edited after it was generated; keep the edit with `{shlex.join(command)}`, or delete the file"

    def _find_state(self, name: str, locale: str, replacement: Replacement) -> _State:
        checksums = read_checksums(self._root, name)
        if checksums is None:
            return _judge_without_checksums(self._project, self._root / name, locale, replacement)
        is_generated = is_unedited(replacement.old, checksums) or self._recognize_earlier_version(name, locale)
        return "generated" if is_generated else "edited"

    def _recognize_earlier_version(self, name: str, locale: str) -> bool:
        if commit := self._history.find_commit(Listing("source", self._root, name), locale):
            self._earlier[name] = commit
        return bool(commit)


def _judge_without_checksums(project: ProjectState, file: Path, locale: str, replacement: Replacement) -> _State:
    """Judge a document of 0.5.0 by its text: that of an edit is in no catalog and no source, now or at its commit."""
    languages, source = project.languages, replacement.source
    notices = [Entry(msgid=line) for line in list_possible_notices(project, locale)]
    supplied = (*notices, *list_former_built_in(languages, locale), *(Entry(msgid=key) for key in _ADDED_KEYS))
    catalogs = [*languages.catalogs.of(locale), Catalog(domain="", where="", entries=supplied)]
    po_files = [project.root / catalog.where for catalog in languages.catalogs.of(locale)]
    known = [replacement, replacement._replace(old=b"", new=source.document.data)]

    commit = read_git_output(file.parent, "log", "-1", "--format=%H", "--", file.name).decode().strip()
    if commit:
        known.append(replacement._replace(old=b"", new=read_committed_file(source.path, commit)))
        for path in po_files:
            with suppress(CatalogError):
                catalogs.append(read_po(read_committed_file(path, commit), path.name, path.stem, locale))
    if not any(collect_document_leftovers(known, catalogs)):
        return "generated"

    # Without git, an input that changed later may explain the text.
    inputs = [path for path in (source.path, *po_files) if path.is_file()]
    is_newest = all(path.stat().st_mtime <= file.stat().st_mtime for path in inputs)
    return "edited" if commit or is_newest else "unknown"
