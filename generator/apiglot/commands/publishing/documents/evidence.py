"""Find out which passages of a translated document a person has edited, so that `generate` does not overwrite them.

The evidence is the document's checksum file, the copy that this machine last generated, and git's history of the
checksums and the PO files. For example, a description was generated as "Der Preis." and committed with its checksums.
Then one of these things happens:

    Text in the document        Text in the PO file    The passage is
    "Der Preis."                "Der Tarif."           generated: it has a recorded checksum
    "Die Kosten."               "Der Preis."           edited
    "Die Kosten."               "Der Tarif."           edited and contested: there are two corrections
    "Die Kosten.", committed    "Der Tarif."           unproven: it may have been generated in between
"""

from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from apiglot.commands.publishing.documents import checksums
from apiglot.commands.publishing.documents.checksums import EditableText
from apiglot.errors import CatalogError
from apiglot.files.conflicts import find_marker_line
from apiglot.files.ownership.file_lists import Listing
from apiglot.files.ownership.last_written import recall_document
from apiglot.files.plan import read_files
from apiglot.git_process import is_shallow_clone, read_committed_file, read_git_output
from apiglot.i18n.po.files import read_po
from apiglot.model.storage.limits import Limits
from apiglot.workspace.state import ProjectState


class Evidence(NamedTuple):
    """The passages of a document, sorted by who wrote them."""

    generated: list[EditableText]
    """Written by Apiglot, or else committed in a shallow clone and since retranslated. They can be overwritten."""
    edited: list[EditableText]
    """Written by a person."""
    unproven: list[EditableText]
    """Either edited, or from a version whose checksums are missing."""
    contested: list[EditableText]
    """The edited passages whose translation has changed in the PO file too."""


def weigh_passages(project: ProjectState, listing: Listing, locale: str, old: bytes, new: bytes) -> Evidence:
    """Compare the `old` content of a document with its checksums, and with the `new` content that it would get.

    Raises:
        OutputError: The checksums cannot be read, or have a newer format.
    """
    file = listing.folder / listing.path
    versions = _Versions(
        old=old, new=new, last_written=recall_document(project.root, file), committed=read_committed_file(file, "HEAD")
    )
    parser = _CachingParser(listing.path, project.config.limits)
    recorded = _read_recorded_checksums(listing, versions, parser)

    # Most documents are untouched, and need no search of git's history.
    if old == versions.last_written or parser.collect_checksums(old) <= recorded:
        return Evidence(generated=parser.list_passages(old), edited=[], unproven=[], contested=[])

    catalog_texts = _collect_catalog_texts(project, file, locale)
    history = _DocumentHistory(listing, versions, parser, recorded, catalog_texts)
    evidence = Evidence(generated=[], edited=[], unproven=[], contested=[])
    for passage in parser.list_passages(old):
        if history.was_generated(passage):
            evidence.generated.append(passage)
        elif history.proves_edit(passage):
            evidence.edited.append(passage)
            if history.is_retranslated(passage):
                evidence.contested.append(passage)
        else:
            evidence.unproven.append(passage)
    return evidence


def find_deleted_passages(project: ProjectState, listing: Listing, old: bytes, new: bytes) -> list[EditableText]:
    """Return the passages that a document was generated with and would get again, but that its `old` content lacks.

    The result is empty unless deletions are the only edits.
    """
    stored = _read_checksum_file(listing)
    # Git changes committed checksums without touching an ignored document, so the last written copy counts first.
    if old == recall_document(project.root, listing.folder / listing.path):
        return []
    # A checksum file with a merge conflict lists the passages of two documents.
    if find_marker_line(stored):
        return []

    parser = _CachingParser(listing.path, project.config.limits)
    recorded = checksums.parse_checksums(stored)
    present = parser.collect_checksums(old)
    has_only_deletions = present < recorded
    if not has_only_deletions:
        return []
    missing = recorded - present
    return [passage for passage in parser.list_passages(new) if passage.checksum in missing]


class _Versions(NamedTuple):
    """The contents of one document. A version that does not exist is empty."""

    old: bytes
    """The file as it is now."""
    new: bytes
    """The content that would replace it."""
    last_written: bytes
    """The content that Apiglot last generated on this machine."""
    committed: bytes
    """The file in the current commit."""


class _CatalogTexts(NamedTuple):
    """The translations in a locale's PO files, with their white space normalized."""

    former: set[str]
    """Those that the files had at the document's last commit, and no longer have."""
    current: set[str]


class _CachingParser:
    """Parses the versions of one document. They are often equal, and each distinct one is parsed once."""

    def __init__(self, path: str, limits: Limits) -> None:
        self._path = path
        self._limits = limits
        self._passages: dict[bytes, list[EditableText]] = {}
        self._checksums: dict[bytes, set[int]] = {}

    def list_passages(self, content: bytes) -> list[EditableText]:
        if content not in self._passages:
            self._passages[content] = checksums.list_passages(self._path, content, self._limits)
        return self._passages[content]

    def collect_checksums(self, content: bytes) -> set[int]:
        if content not in self._checksums:
            self._checksums[content] = {passage.checksum for passage in self.list_passages(content)}
        return self._checksums[content]


class _DocumentHistory:
    """Answers questions about the passages of a document that differs from its `recorded` checksums."""

    def __init__(
        self,
        listing: Listing,
        versions: _Versions,
        parser: _CachingParser,
        recorded: set[int],
        catalog_texts: _CatalogTexts,
    ) -> None:
        ever_committed = _read_checksum_history(listing)
        last_written = parser.collect_checksums(versions.last_written)
        self._generated = recorded | ever_committed | last_written | parser.collect_checksums(versions.new)
        self._committed = parser.collect_checksums(versions.committed)
        self._catalog_texts = catalog_texts
        self._is_shallow_clone = is_shallow_clone(listing.folder)

        # Git changes committed checksums without touching an ignored document, so they may describe another version.
        are_checksums_committed_alone = bool(ever_committed) and not versions.committed
        has_own_checksums = bool(recorded) and not are_checksums_committed_alone
        self._has_own_evidence = bool(versions.last_written) or has_own_checksums

        # The baseline is the generated version that the document started from.
        is_only_on_this_machine = versions.last_written and not versions.committed
        baseline = last_written if is_only_on_this_machine else recorded
        self._has_baseline = bool(baseline)

        # A successor is a text that changed inputs bring to a passage's position.
        familiar = baseline | parser.collect_checksums(versions.old)
        self._successors: dict[tuple[tuple[str, ...], int], EditableText] = {}
        for passage in parser.list_passages(versions.new):
            if passage.checksum not in familiar:
                self._successors[passage.keys, passage.number] = passage

    def was_generated(self, passage: EditableText) -> bool:
        """Return whether Apiglot has written a passage at some time, or would write it now."""
        if passage.checksum in self._generated:
            return True
        if _normalize_spaces(passage.text) in self._catalog_texts.former:
            return True
        # A shallow clone lacks the former translations. There, a committed text whose translation has changed counts.
        return self._is_shallow_clone and self._is_committed(passage) and self.is_retranslated(passage)

    def proves_edit(self, passage: EditableText) -> bool:
        """Return whether a person must have written a passage that is not known to be generated.

        A text that differs from both the checksums and the commit is an edit. A committed text whose inputs have
        changed too is not proven to be one: it may have been generated, and committed without its checksums.
        """
        if not self._has_own_evidence:
            return False
        if not self._is_committed(passage):
            return True
        return self._has_baseline and self._find_successor(passage) is None

    def is_retranslated(self, passage: EditableText) -> bool:
        """Return whether the PO files have a new translation for a passage's position."""
        successor = self._find_successor(passage)
        if successor is None or not self._has_baseline:
            return False
        return _normalize_spaces(successor.text) in self._catalog_texts.current

    def _is_committed(self, passage: EditableText) -> bool:
        return passage.checksum in self._committed

    def _find_successor(self, passage: EditableText) -> EditableText | None:
        return self._successors.get((passage.keys, passage.number))


def _read_checksum_file(listing: Listing) -> bytes:
    """Return the content of a document's checksum file, or nothing if it is missing."""
    name = checksums.name_checksums(listing.path)
    return read_files(listing.folder, [name]).get(name, b"")


def _read_recorded_checksums(listing: Listing, versions: _Versions, parser: _CachingParser) -> set[int]:
    """Return the checksums of the passages that the checksum file stands for, whatever its format."""
    stored = _read_checksum_file(listing)
    recorded = checksums.parse_checksums(stored)
    stored_format = checksums.read_format(stored, checksums.name_checksums(listing.path))
    if stored_format == checksums.FORMAT:
        return recorded

    # Format 1 has checksums of lines. A version that has only such lines supplies the passages.
    for content in (versions.old, versions.last_written, versions.committed, versions.new):
        if content and checksums.has_recorded_lines(content, recorded):
            return parser.collect_checksums(content)
    return set()


def _read_checksum_history(listing: Listing) -> set[int]:
    """Return every checksum that a document's checksum file has had in a commit of any branch."""
    name = checksums.name_checksums(listing.path)
    options = ("--all", "--full-history", "-m", "--format=", "--unified=0", "--no-color", "--text")
    diffs = read_git_output(listing.folder, "log", *options, "--", name)
    return checksums.parse_checksums(diffs)


def _collect_catalog_texts(project: ProjectState, file: Path, locale: str) -> _CatalogTexts:
    """Return the translations that the PO files have lost since a document's last commit, and their current ones."""
    last_commit = read_git_output(file.parent, "rev-list", "-1", "HEAD", "--", file.name).decode().strip()
    earlier: set[str] = set()
    current: set[str] = set()
    for catalog in project.languages.catalogs.of(locale):
        current.update(_normalize_spaces(entry.msgstr) for entry in catalog.entries)
        # A file that was committed with a syntax error supplies no earlier translations.
        with suppress(CatalogError):
            content = read_committed_file(project.root / catalog.where, last_commit)
            committed = read_po(content, catalog.where, catalog.domain)
            earlier.update(_normalize_spaces(entry.msgstr) for entry in committed.entries)
    return _CatalogTexts(former=earlier - current, current=current)


def _normalize_spaces(text: str) -> str:
    return " ".join(text.split())
