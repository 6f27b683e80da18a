"""Find what a person has changed in the documents of a `source` output, for `harvest`."""

from __future__ import annotations

import html
import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Any

from msgspec.structs import replace

from apiglot.commands.publishing.documents.former_built_in import list_former_built_in
from apiglot.commands.publishing.documents.history import DocumentHistory
from apiglot.commands.publishing.documents.source_translation import list_possible_notices
from apiglot.errors import ConfigError, SourceError
from apiglot.files.ownership import read_record
from apiglot.files.ownership.checksums import find_new_lines, is_unedited, read_checksums
from apiglot.files.ownership.records import Listing, Records
from apiglot.files.plan import read_files, relative_path
from apiglot.harvest.documents import English
from apiglot.harvest.results import Candidate
from apiglot.i18n.po.entries import MessageKey
from apiglot.sources.prose.files import FileSet, SourceFile
from apiglot.sources.prose.places import Place, ProseDocument
from apiglot.sources.prose.rewriting import Rewriter
from apiglot.sources.reading.documents import Document
from apiglot.sources.reading.gate import Gate
from apiglot.workspace.document_outputs import iter_written_documents
from apiglot.workspace.state import ProjectState


class EditedDocuments:
    """The generated files among the pages of a harvest, and their edits.

    Attributes:
        generated: Each of them by its resolved path, edited or not.
        edited: The content of the edited ones. A file of 0.5.0 has no checksums, and counts as edited.
    """

    def __init__(self, project: ProjectState, locale: str, pages: Sequence[Path]) -> None:
        """Compare the files with their checksums.

        Raises:
            ConfigError: An edited file is that of another language.
        """
        self._project = project
        self._locale = locale
        self.generated = dict(_find_generated_files(pages))
        self.edited: dict[Path, bytes] = {}
        self._new_lines: dict[Path, set[int]] = {}
        self._rewriters: dict[SourceFile, Rewriter] = {}
        self._originals: dict[Path, bytes | None] = {}
        self._original_values: dict[SourceFile, list[Any]] = {}
        self._former: set[tuple[MessageKey, str]] = set()
        """The translations that Apiglot may have written into a document whose original is unknown."""

        history = DocumentHistory(project)
        for file, listing in self.generated.items():
            content = read_files(listing.folder, [listing.path])[listing.path]
            checksums = read_checksums(listing.folder, listing.path)
            if checksums is not None and is_unedited(content, checksums):
                continue
            self._require_locale(file)
            if checksums is not None:
                if history.find_commit(listing, locale):
                    continue
                checksums, self._originals[file] = history.find_original(listing, locale, content, checksums)
            else:
                self._former.update((each.key, each.msgstr) for each in list_former_built_in(project.languages, locale))
            if not self._originals.get(file):
                self._former |= history.collect_translations(file, locale)
            self.edited[file] = content
            self._new_lines[file] = find_new_lines(content, checksums or ())

    def _require_locale(self, file: Path) -> None:
        for document in iter_written_documents(self._project):
            if (
                document.locale != self._locale
                and (self._project.root / document.folder / document.name).resolve() == file
            ):
                message = f"is the document in {document.locale}; harvest it with --locale {document.locale}"
                raise ConfigError(message, where=relative_path(file))

    def load(self) -> list[ProseDocument]:
        """Return the OpenAPI documents and CRDs that have an edited file.

        Raises:
            SourceError: A file is malformed.
        """
        documents: dict[tuple[Path, object], ProseDocument] = {}
        for file in self.edited:
            _, folder, name = self.generated[file]
            # A referenced file is read through the document that refers to it.
            found = self._load_files(folder, [name]) or self._load_files(folder, read_record(folder, "source") or ())
            for document in found:
                if any(each.path == file for each in document.list_files()):
                    documents.setdefault((document.root.file.path, document.root.pointer), document)
        return list(documents.values())

    def _load_files(self, folder: Path, names: Iterable[str]) -> list[ProseDocument]:
        config, files = self._project.config, []
        for name in sorted(names):
            path = folder / name
            if path.suffix.lower() in (".json", ".yaml", ".yml") and path.is_file():
                data = Gate(folder).read(path, config.limits.size, name)
                files.append(Document(name=name, source="", data=data, path=path, root=folder))
        file_set = FileSet(files, config.limits)
        return [ProseDocument(root, file_set, config.texts.prose_keys) for root in file_set.roots]

    def read(self, place: Place) -> str:
        """Return the text of a place without Apiglot's notices if it is on an edited line, and otherwise ""."""
        new_lines = self._new_lines.get(place.file.path)
        if not new_lines:
            return ""
        rewriter = self._rewriters.setdefault(place.file, Rewriter(place.file))
        if new_lines.isdisjoint(rewriter.find_lines(place.pointer)):
            return ""
        text = self._drop_notices(place.text)
        return "" if text == self.read_original(place) else text

    def read_original(self, place: Place) -> str:
        """Return the text that Apiglot wrote at a place, without its notices, or "" if that is unknown."""
        value: Any = self._parse_original(place.file)
        try:
            for key in place.pointer:
                value = value[key]
        except (LookupError, TypeError):
            return ""
        return self._drop_notices(value) if isinstance(value, str) else ""

    def _parse_original(self, file: SourceFile) -> list[Any]:
        if file not in self._original_values:
            self._original_values[file] = []
            if content := self._originals.get(file.path):
                document = replace(file.document, data=content)
                with suppress(SourceError):
                    original = SourceFile(document, self._project.config.limits, yaml_1_2=file.yaml_1_2)
                    self._original_values[file] = original.values
        return self._original_values[file]

    def _drop_notices(self, text: str) -> str:
        return "\n\n".join(each for each in text.split("\n\n") if _keep_words(each) not in self._notices)

    def list_published(self, english: English) -> list[str]:
        """Return the current translation of each block of a text, or else its English."""
        translations = self._project.languages.translations(self._locale)
        return [translations.lookup(text, context).text for context, text in english.blocks]

    def knows_english(self, english: English) -> bool:
        """Return whether the catalogs have a text. If not, the edit may translate the text that it has replaced."""
        return all(text in self._english for _, text in english.blocks)

    def is_new(self, candidate: Candidate) -> bool:
        """Return whether a translation is not the published one, a former one or an untranslated text."""
        if (candidate.key, candidate.msgstr) in self._former:
            return False
        context, msgid = candidate.key
        published = self._project.languages.translations(self._locale).lookup(msgid, context).text
        return candidate.msgstr != published and candidate.msgstr not in self._english

    @cached_property
    def _english(self) -> set[str]:
        languages = self._project.languages
        listed = {entry.msgid for pot in languages.catalogs.pots for entry in pot.entries}
        return listed | {message.msgid for message in languages.optional_messages}

    @cached_property
    def _notices(self) -> set[str]:
        return set(map(_keep_words, list_possible_notices(self._project, self._locale)))


def _find_generated_files(pages: Sequence[Path]) -> Iterator[tuple[Path, Listing]]:
    records = Records()
    for page in pages:
        for file in sorted(page.resolve().rglob("*")) if page.is_dir() else [page.resolve()]:
            for listing in records.find_listings(file):
                if listing.writer == "source" and file.is_file():
                    yield file, listing


def _keep_words(text: str) -> str:
    return re.sub(r"\W", "", html.unescape(text))
