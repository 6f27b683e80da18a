"""Find what a person has changed in the documents of a `source` output, for `harvest`.

If someone corrects one description in the generated `de.json`, only that description is harvested. The others came from
the catalogs, and may be unreviewed or outdated. publishing/documents/evidence.py sorts the passages into generated,
edited, unproven and contested ones.
"""

import html
import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from pathlib import Path

from apiglot.commands.publishing.documents.checksums import DATA_SUFFIXES, split_passages
from apiglot.commands.publishing.documents.evidence import weigh_passages
from apiglot.commands.publishing.documents.former_built_in import list_former_built_in
from apiglot.commands.publishing.documents.source_rendering import SourceRenderer
from apiglot.commands.publishing.documents.source_translation import list_possible_notices
from apiglot.errors import ConfigError, SourceError
from apiglot.files.ownership import read_file_list
from apiglot.files.ownership.file_lists import FileLists, Listing
from apiglot.files.plan import read_files, relative_path
from apiglot.harvest.documents import CurrentText
from apiglot.harvest.results import Candidate
from apiglot.i18n.po.entries import MessageKey
from apiglot.sources.prose.files import FileSet
from apiglot.sources.prose.places import ProseDocument, ProsePlace
from apiglot.sources.reading.documents import InputFile
from apiglot.sources.reading.path_guard import PathGuard
from apiglot.workspace.document_outputs import iter_written_documents
from apiglot.workspace.state import ProjectState
from apiglot.workspace.written_prose import FILE_NAME as WRITTEN_NAME


class EditedDocuments:
    """The generated files among the pages of a harvest, and their edits.

    Attributes:
        generated: The listing of each such file by its resolved path, edited or not.
        edited: The content of the files that are edited, or may be.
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
        self._edited_values: dict[Path, set[str]] = {}
        """The strings of each file that have an edited or unproven passage."""
        self._generated_fingerprints: set[str] = set()
        """The passages that Apiglot wrote, in the form of `_fingerprint`."""
        self._unproven_fingerprints: set[str] = set()
        """In the same form, the passages that either Apiglot or a person may have written."""

        edited_fingerprints: set[str] = set()
        for file, listing in self.generated.items():
            content = read_files(listing.folder, [listing.path])[listing.path]
            evidence = weigh_passages(project, listing, locale, content, self._find_new_content(listing))
            generated, edited, unproven, contested = evidence
            if edited or unproven:
                self._require_locale(file)
                self.edited[file] = content
                self._edited_values[file] = {passage.value.replace("\r", "") for passage in (*edited, *unproven)}
                self._generated_fingerprints.update(_fingerprint(passage.text) for passage in generated)
                self._unproven_fingerprints.update(_fingerprint(passage.text) for passage in (*unproven, *contested))
                edited_fingerprints.update(_fingerprint(passage.text) for passage in edited)
        # A text that is generated in one place and typed in another counts as typed.
        self._generated_fingerprints -= edited_fingerprints | self._unproven_fingerprints

    def _find_new_content(self, listing: Listing) -> bytes:
        """Return the content that `generate` would give a file, or nothing if it has no source."""
        renderer = self._renderer
        if renderer is None:
            return b""
        files = {file.path.as_posix(): file for file in renderer.rewriters}
        named = [path for path in files if path.endswith(f"/{listing.path}")]
        if named:
            # `pet.yaml` matches both `api/pet.yaml` and `api/types/pet.yaml`, and stands for the shorter path.
            file = files[min(named, key=len)]
        elif renderer.written and (not files or listing.path.endswith(WRITTEN_NAME)):
            file = renderer.written.file
        elif len(files) == 1:  # The output can give a single file any name.
            (file,) = files.values()
        else:
            return b""
        return renderer.render(file, self._locale, listing.path)

    @cached_property
    def _renderer(self) -> SourceRenderer | None:
        try:
            return SourceRenderer(self._project, self._project.languages)
        except ConfigError, SourceError:
            return None

    def _require_locale(self, file: Path) -> None:
        for document in iter_written_documents(self._project):
            path = self._project.root / document.folder / document.name
            if document.locale != self._locale and path.resolve() == file:
                message = f"is the document in {document.locale}; harvest it with --locale {document.locale}"
                raise ConfigError(message, where=relative_path(file))

    def load(self) -> list[ProseDocument]:
        """Return the OpenAPI documents and CRDs that have an edited file.

        Raises:
            SourceError: A file is malformed.
        """
        documents: dict[tuple[Path, object], ProseDocument] = {}
        for file in self.edited:
            listing = self.generated[file]
            candidates = self._load_files(listing.folder, [listing.path])
            if not candidates:
                # A referenced file is read through the document that refers to it.
                candidates = self._load_files(listing.folder, read_file_list(listing.folder, "source") or ())
            for document in candidates:
                if any(member.path == file for member in document.list_files()):
                    documents.setdefault((document.root.file.path, document.root.pointer), document)
        return list(documents.values())

    def _load_files(self, folder: Path, names: Iterable[str]) -> list[ProseDocument]:
        config = self._project.config
        files = []
        for name in sorted(names):
            path = folder / name
            if path.suffix.lower() in DATA_SUFFIXES and path.is_file():
                data = PathGuard(folder).read(path, config.limits.size, name)
                files.append(InputFile(name=name, source="", data=data, path=path, root=folder))
        file_set = FileSet(files, config.limits)
        return [ProseDocument(root, file_set, config.texts.prose_keys) for root in file_set.roots]

    def read(self, place: ProsePlace) -> str:
        """Return the text of a place without Apiglot's notices if it was edited, and otherwise ""."""
        if place.text.replace("\r", "") not in self._edited_values.get(place.file.path, ()):
            return ""
        return "\n\n".join(
            paragraph for paragraph in place.text.split("\n\n") if _fingerprint(paragraph) not in self._notices
        )

    def is_generated(self, block: str) -> bool:
        """Return whether Apiglot wrote a block, perhaps from an earlier translation."""
        return bool(block) and self._generated_fingerprints.issuperset(map(_fingerprint, split_passages(block)))

    def list_published(self, current: CurrentText) -> list[str]:
        """Return the current translation of each block of a text, or else its source text."""
        translations = self._project.languages.translations(self._locale)
        return [translations.lookup(text, context).text for context, text in current.blocks]

    def knows_source(self, current: CurrentText) -> bool:
        """Return whether the catalogs have a source text. If not, an edit may translate its earlier wording."""
        return all(text in self._msgids for _, text in current.blocks)

    def is_new(self, candidate: Candidate) -> bool:
        """Return whether a translation is not the published one, a former one or an untranslated text."""
        context, msgid = candidate.key
        published = self._project.languages.translations(self._locale).lookup(msgid, context).text
        is_unproven = any(
            _fingerprint(passage) in self._unproven_fingerprints for passage in split_passages(candidate.msgstr)
        )
        # An unproven text may be older than the published translation, or be a former built-in one.
        is_translated = published != msgid
        if is_unproven and (is_translated or (candidate.key, candidate.msgstr) in self._former_built_in):
            return False
        return candidate.msgstr != published and candidate.msgstr not in self._msgids

    @cached_property
    def _former_built_in(self) -> set[tuple[MessageKey, str]]:
        return {(entry.key, entry.msgstr) for entry in list_former_built_in(self._project.languages, self._locale)}

    @cached_property
    def _msgids(self) -> set[str]:
        languages = self._project.languages
        listed = {entry.msgid for pot in languages.catalogs.pots for entry in pot.entries}
        return listed | {message.msgid for message in languages.optional_messages}

    @cached_property
    def _notices(self) -> set[str]:
        return set(map(_fingerprint, list_possible_notices(self._project, self._locale)))


def _find_generated_files(pages: Sequence[Path]) -> Iterator[tuple[Path, Listing]]:
    file_lists = FileLists()
    for page in pages:
        files = sorted(page.resolve().rglob("*")) if page.is_dir() else [page.resolve()]
        for file in files:
            for listing in file_lists.find_listings(file):
                if listing.writer == "source" and file.is_file():
                    yield file, listing


def _fingerprint(text: str) -> str:
    """Remove punctuation and spaces, so that texts compare equal however they are escaped or wrapped."""
    return re.sub(r"\W", "", html.unescape(text))
