"""Decide what a `source` output does with the files that are in its folder. An edit is never lost.

The folder's file list names the files that Apiglot wrote, and evidence.py tells who wrote each passage of one.

    The existing file                     Result
    has only generated text               replaced
    differs only in formatting            left as it is
    was edited                            left as it is, and reported
    may have been edited ("unproven")     replaced; its text is kept in the PO archive, in git or in a copy
    was harvested as it is now            replaced, which needs `--replace-harvested` if it is not recorded
    is neither recorded nor harvested     an error
"""

import posixpath
import shlex
from collections.abc import Iterator, Sequence

from markdown_it import MarkdownIt
from msgspec.structs import replace

from apiglot.commands.publishing.documents import checksums
from apiglot.commands.publishing.documents.evidence import Evidence, find_deleted_passages, weigh_passages
from apiglot.files.ownership import plan_output, read_file_list
from apiglot.files.ownership.file_lists import Listing
from apiglot.files.ownership.last_written import name_version
from apiglot.files.plan import File, Plan, list_paths, read_files, refuse_to_overwrite, relative_path
from apiglot.files.state_folder import REPLACED_DIR
from apiglot.git_process import is_shallow_clone, read_committed_file
from apiglot.harvest.document_leftovers import ReplacedDocument, collect_document_leftovers
from apiglot.harvest.record import digest_page, read_harvested
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.sources.prose.files import SourceFile
from apiglot.workspace.state import ProjectState


class DocumentFolder:
    """One folder of translated documents. Call `write`, `keep` or `remove` for each file, and then `plan`.

    Attributes:
        recorded: The files in its file list.
        replacements: The replaced files whose own text must be archived, each with its locale.
    """

    def __init__(self, project: ProjectState, folder: str) -> None:
        self._project = project
        self._folder = folder
        self._root = project.root / folder
        self.recorded = read_file_list(self._root, "source") or frozenset()
        self.replacements: list[tuple[str, ReplacedDocument]] = []
        self._desired: dict[str, bytes] = {}
        self._kept: dict[str, bytes] = {}
        """The recorded files that stay as they are."""
        self._edited: dict[str, str] = {}
        """The advice for each file that stays because it was edited."""
        self._inspected: dict[str, bytes] = {}
        """The content of the files that may be replaced or removed."""
        self._unedited: set[str] = set()
        """The files that are proven to have only generated text, and so need no backup."""
        self._harvested: list[str] = []
        """The files whose present content `harvest` has read."""
        self._foreign: list[str] = []
        """The files in the way that are neither recorded nor harvested."""
        self._backups: list[File] = []
        """The backups that are written beside their files, for a command without a project."""
        self._warnings: list[str] = []

    def keep(self, name: str) -> None:
        """Leave a recorded file as it is."""
        self._kept |= read_files(self._root, [name])

    def write(self, name: str, content: bytes, locale: str, source: SourceFile) -> None:
        """Give a file new content, unless that would lose an edit."""
        self._desired[name] = content
        old = read_files(self._root, [name]).get(name)
        if old is None or digest_page(old) == digest_page(content):
            return
        self._inspected[name] = old
        _, _, without_first_line = content.partition(b"\n")
        if digest_page(old) == digest_page(without_first_line):
            return  # It lacks only the comment that says that it is generated.

        evidence = Evidence(generated=[], edited=[], unproven=[], contested=[])
        if name in self.recorded:
            if self._drop_layout(name, old, source) == self._drop_layout(name, content, source):
                self._desired[name] = old
                return
            evidence = weigh_passages(self._project, Listing("source", self._root, name), locale, old, content)
            if not (evidence.edited or evidence.unproven):
                self._unedited.add(name)
                self._warn_of_restored_parts(name, old, content)
                return

        path = posixpath.normpath(f"{self._folder}/{name}")
        replacement = ReplacedDocument(path, old, content, source, list(_iter_generated_texts(evidence)))
        self._protect_text(name, locale, replacement, is_edited=bool(evidence.edited))

    def _warn_of_restored_parts(self, name: str, old: bytes, new: bytes) -> None:
        deleted = find_deleted_passages(self._project, Listing("source", self._root, name), old, new)
        if deleted:
            self._warnings.append(
                f"{name} lacked {_name_part(deleted)}, which is now restored; "
                "a translated document has every part of its source, so remove it there"
            )

    def _protect_text(self, name: str, locale: str, replacement: ReplacedDocument, *, is_edited: bool) -> None:
        """Refuse to replace a file that has text of its own, or keep that text elsewhere."""
        languages, old = self._project.languages, replacement.old
        if digest_page(old) in read_harvested(self._project.root, self._project.config.paths.locales, locale):
            self._harvested.append(name)
            self.replacements.append((locale, replacement))
        elif name not in self.recorded:
            self._foreign.append(name)
        elif is_edited:
            self._keep_edited(name, self._advise(name, locale))
        elif not self._has_catalogs(locale):
            self._back_up(name, old)
        elif any(collect_document_leftovers([replacement], list(languages.catalogs.of(locale)))):
            self.replacements.append((locale, replacement))
            self._warn_of_kept_text(name, languages.layout.po_path(locale, ARCHIVE))

    def remove(self, name: str, locale: str) -> None:
        """Remove a recorded file that the output no longer has, unless that would lose an edit."""
        old = read_files(self._root, [name]).get(name)
        if old is None:
            return
        self._inspected[name] = old
        evidence = weigh_passages(self._project, Listing("source", self._root, name), locale, old, new=b"")
        if evidence.edited:
            self._keep_edited(name, f"was edited, and is no longer among the documents in {locale}; move or delete it")
        elif evidence.unproven:
            self._back_up(name, old)
        else:
            self._unedited.add(name)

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
            recognize=lambda: (),
            taken_in=self._inspected,
            given_up=given_up,
        )
        plan = replace(
            plan,
            first=(*self._backups, *plan.first),
            # A file that changes after its inspection must not be overwritten.
            read=tuple((name, self._inspected.get(name, content)) for name, content in plan.read),
            documents=tuple(File(path=name, content=content) for name, content in self._desired.items()),
            unchanged=plan.unchanged - len(self._kept),
            edited=tuple(self._edited.items()),
            outputs=tuple(name for name in plan.outputs if name not in self._unedited),
            warnings=tuple(self._warnings),
        )
        return self._add_checksums(plan)

    def _add_checksums(self, plan: Plan) -> Plan:
        """Add the checksum file of each document to a plan. Empty content removes the file."""
        gone = self.recorded - self._desired.keys() - self._kept.keys()
        checksums_by_document = dict.fromkeys(gone, b"")
        for name, content in self._desired.items():
            checksums_by_document[name] = checksums.format_checksums(
                checksums.list_passages(name, content, self._project.config.limits)
            )
        existing = read_files(self._root, map(checksums.name_checksums, checksums_by_document))
        changing_documents = {*gone, *list_paths((*plan.added, *plan.changed))}

        unreported: list[File] = []
        stale: list[File] = []
        for name, content in checksums_by_document.items():
            file = File(path=checksums.name_checksums(name), content=content)
            stored = existing.get(file.path, b"")
            if stored.replace(b"\r\n", b"\n") == content:
                continue
            has_current_format = checksums.read_format(stored, file.path) == checksums.FORMAT
            if has_current_format and name not in changing_documents:
                # `check` must report checksums that were not committed with their document.
                stale.append(file)
            else:
                unreported.append(file)
        return replace(plan, changed=(*plan.changed, *stale), last=(*unreported, *plan.last))

    def _keep_edited(self, name: str, remedy: str) -> None:
        self._desired.pop(name, None)
        self._edited[name] = remedy
        self.keep(name)

    def _advise(self, name: str, locale: str) -> str:
        project = self._project
        if not self._has_catalogs(locale):
            return "was edited after it was generated; move the edit to its source, then delete this file"
        command = ["apiglot"]
        if (place := relative_path(project.root)) != ".":
            command += ["--project", place]
        command += ["harvest", "--locale", locale, relative_path(self._root / name), "--accept"]
        remedy = f"keep the edit with `{shlex.join(command)}`, or delete the file"
        if is_shallow_clone(self._root):
            # Only the history keeps `harvest` from accepting the translations of an earlier version.
            return f"was edited or reverted; in a shallow clone, run `git fetch --unshallow` first; {remedy}"
        return f"was edited after it was generated; {remedy}"

    def _has_catalogs(self, locale: str) -> bool:
        return not self._project.reads_sources_directly and locale in self._project.languages.targets

    def _drop_layout(self, name: str, content: bytes, source: SourceFile) -> object:
        """Return a value that is equal for two versions of a file if they differ only in formatting."""
        if source.is_text:
            return MarkdownIt().enable("table").render(content.decode(errors="replace")).replace("\n", " ")
        if not source.is_data:
            return content
        # As text, since True equals 1.
        return repr(checksums.list_values(name, content, self._project.config.limits, yaml_1_2=source.yaml_1_2))

    def _back_up(self, name: str, old: bytes) -> None:
        """Save a copy of a file that may have edits and cannot be archived, unless git has its content."""
        if digest_page(old) == digest_page(read_committed_file(self._root / name, "HEAD")):
            return
        if self._project.reads_sources_directly:
            folder, file_name = posixpath.split(name)
            where = name_version(posixpath.join(folder, f".edited-{file_name}"), old)
            self._backups.append(File(path=where, content=old))
        else:
            where = f"{REPLACED_DIR}/"  # Applying the plan saves its replaced `outputs` there.
        self._warn_of_kept_text(name, where)

    def _warn_of_kept_text(self, name: str, where: str) -> None:
        self._warnings.append(f"{name} had text that was either outdated or typed by hand; it is kept in {where}")


def _name_part(passages: Sequence[checksums.EditableText]) -> str:
    """Return the path that some passages share, such as `paths > /pets`, or else the path of the first one."""
    keys = passages[0].keys
    shared = keys
    while any(passage.keys[: len(shared)] != shared for passage in passages):
        shared = shared[:-1]
    shown_keys = shared or keys
    path = " > ".join(key for key in shown_keys if key) or "a passage"
    covers_all = bool(shared) or len(passages) == 1
    return path if covers_all else f"{path} and more"


def _iter_generated_texts(evidence: Evidence) -> Iterator[str]:
    """Yield the keys and texts that need no archiving: whole values, or the generated passages of an edited one."""
    touched = {passage.value for passage in (*evidence.edited, *evidence.unproven)}
    for passage in evidence.generated:
        yield from passage.keys
        yield passage.text if passage.value in touched else passage.value
