"""Find the generated version that a translated document comes from, if it does not match its checksums.

That is usually the version of the checksums. But a document can be committed or reverted without them, and its old
translations must not pass for edits.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.commands.publishing.documents.source_rendering import SourceRenderer
from apiglot.errors import ApiglotError, CatalogError
from apiglot.files.ownership.checksums import (
    count_differences,
    is_unedited,
    list_checksums,
    name_checksums,
    parse_checksums,
)
from apiglot.files.ownership.edited_outputs import recall_document
from apiglot.files.ownership.records import Listing
from apiglot.git_process import identify_file, list_versions, read_committed_file
from apiglot.i18n.po.entries import Catalog, MessageKey
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.stored_entries import interpret_entries
from apiglot.workspace.languages import Languages
from apiglot.workspace.source_prose import SourceProse
from apiglot.workspace.state import ProjectState

_RECENT_VERSIONS = 4
"""How far to look for a generated version behind committed edits."""


class Original(NamedTuple):
    """A document as Apiglot wrote it."""

    checksums: list[str]
    content: bytes | None = None
    """None if neither git nor the cache has it."""


class DocumentHistory:
    """The earlier versions of a project's translated documents."""

    def __init__(self, project: ProjectState) -> None:
        self._project = project
        self._regenerate = cache(self._render_commit)

    def find_commit(self, listing: Listing, locale: str) -> str:
        """Return a commit in which the present content of a document was Apiglot's output, or ""."""
        file = listing.folder / listing.path
        commits = list_versions(file).get(identify_file(file), [])
        return next((commit for commit in commits if self._was_generated(listing, locale, commit)), "")

    def find_original(self, listing: Listing, locale: str, content: bytes, checksums: list[str]) -> Original:
        """Return the version in which an edit was made: that of the checksums, or a closer one that git has."""
        file = listing.folder / listing.path
        written = recall_document(self._project.root, file)
        original = Original(checksums, written if written and is_unedited(written, checksums) else None)

        for commits in list(list_versions(file).values())[:_RECENT_VERSIONS]:
            committed = read_committed_file(file, commits[0])
            if is_unedited(committed, checksums):
                return Original(checksums, committed)
            if any(self._was_generated(listing, locale, commit) for commit in commits):
                earlier = Original(list_checksums(committed), committed)
                return min(original, earlier, key=lambda each: count_differences(content, each.checksums))
        return original

    def collect_translations(self, file: Path, locale: str) -> set[tuple[MessageKey, str]]:
        """Return the translations that the catalogs had when the recent versions of a document were committed."""
        found: set[tuple[MessageKey, str]] = set()
        for commits in list(list_versions(file).values())[:_RECENT_VERSIONS]:
            with suppress(CatalogError):
                for catalog in self._iter_catalogs(locale, commits[0]):
                    found.update((key, entry.msgstr) for key, entry in catalog.by_key.items() if entry.translated)
        return found

    def _was_generated(self, listing: Listing, locale: str, commit: str) -> bool:
        content = read_committed_file(listing.folder / listing.path, commit)
        name = name_checksums(listing.path)
        checksums = parse_checksums(read_committed_file(listing.folder / name, commit), name)
        if checksums is not None and is_unedited(content, checksums):
            return True
        return list_checksums(content) in self._regenerate(locale, commit)

    def _render_commit(self, locale: str, commit: str) -> list[list[str]]:
        """Return the checksums of each file that the sources and the PO files of a commit give."""
        try:
            renderer = SourceRenderer(self._project, self._load_languages(locale, commit))
            translation = renderer.translate(locale)
            return [list_checksums(renderer.render(file, locale, translation)) for file in renderer.rewriters]
        except ApiglotError:
            return []

    def _load_languages(self, locale: str, commit: str) -> Languages:
        project = self._project
        languages = Languages(project, with_source_texts=True)
        catalogs = map(project.languages.settle_english_copies, self._iter_catalogs(locale, commit))
        languages.catalogs = replace(project.languages.catalogs, catalogs=tuple(catalogs))

        documents = project.read_source_files()
        committed = [replace(each, data=read_committed_file(each.path, commit)) for each in documents if each.path]
        # Git need not have the sources.
        languages.source_prose = SourceProse(project, [each for each in committed if each.data] or documents)
        return languages

    def _iter_catalogs(self, locale: str, commit: str) -> Iterator[Catalog]:
        for catalog in self._project.languages.catalogs.of(locale):
            if content := read_committed_file(self._project.root / catalog.where, commit):
                yield interpret_entries(read_po(content, catalog.where, catalog.domain, locale))
