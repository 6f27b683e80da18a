"""Find the translated OpenAPI documents among the pages of a harvest, and the source that each belongs to.

`harvest --locale zh zh.json --source-pages en.json` involves three documents. The translation is zh.json. Its
"original" is en.json. The "current" one is the project's source, which may have changed since.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from apiglot.commands.translating.harvesting.edited_documents import EditedDocuments
from apiglot.errors import ConfigError, SourceError
from apiglot.harvest.dividing import Occurrence
from apiglot.harvest.document_files import choose_counterpart, load_documents, require_original
from apiglot.harvest.documents import CurrentText, DocumentHarvester
from apiglot.harvest.pages.files import HarvestedPage
from apiglot.harvest.record import digest_page
from apiglot.i18n.extraction.contexts import list_spots
from apiglot.i18n.extraction.messages import list_msgids
from apiglot.i18n.po.entries import MessageKey
from apiglot.sources.prose.places import ProseDocument
from apiglot.workspace.source_prose import PlacedProse, SourceProse, name_document
from apiglot.workspace.state import ProjectState


class TranslatedDocuments:
    """The OpenAPI documents of one harvest.

    Attributes:
        paths: All their files, translated or original.
        generated: The documents that Apiglot wrote. They are not read, since they may have unmarked, unreviewed text.
        edited_names: The names of the generated ones that were edited. Only their edits are read.
    """

    def __init__(self, project: ProjectState, locale: str, pages: Sequence[Path], source_pages: Sequence[Path]) -> None:
        """Read the documents.

        Raises:
            SourceError: One is malformed.
            ConfigError: An edited one is that of another language.
        """
        self._project = project
        config = project.config
        source_root = (project.root / config.source_root).resolve() if config.source_root else None
        loaded = load_documents(pages, config.limits, config.texts.prose_keys, source_root)
        self._edits = EditedDocuments(project, locale, pages)
        self._edited = self._edits.load()
        # A document can be the original only of another document, not of Markdown pages.
        original_files = source_pages if loaded else ()
        self._originals = load_documents(original_files, config.limits, config.texts.prose_keys, source_root)
        self.paths = {file.path for document in (*loaded, *self._originals) for file in document.list_files()}

        self.paths |= self._edits.edited.keys()

        self._hand_written = [
            translated for translated in loaded if translated.root.file.path not in self._edits.generated
        ]
        self.edited_names = {translated.root.file.document.name for translated in self._edited}
        harvested_paths = {translated.root.file.path for translated in (*self._hand_written, *self._edited)}
        self.generated = [
            _create_unread_page(translated.root.file.document.name)
            for translated in loaded
            if translated.root.file.path not in harvested_paths
        ]

        self._sources_by_document: dict[ProseDocument, SourceProse] = {}
        """The sources whose places can need a message context."""
        if config.exports_sources:
            with suppress(ConfigError, SourceError):  # The export reports these.
                sources = project.languages.source_prose
                self._sources_by_document = dict.fromkeys(sources.documents, sources)

    def index_kinds(self) -> dict[tuple[str, ...], CurrentText]:
        """Return the descriptions in the exported CRDs, by the kind's type and the keys inside its schema."""
        descriptions = {}
        for document, sources in self._sources_by_document.items():
            if document.root.kind != "crd":
                continue
            for prose in sources.list_prose(document):
                if trail := sources.locate_in_kind(prose):
                    descriptions[trail] = _describe(prose, document, sources)
        return descriptions

    def iter_occurrences(self) -> Iterator[tuple[MessageKey, Occurrence]]:
        """Yield each block of the exported sources, and of those whose translations were read, with its message."""
        for document, sources in self._sources_by_document.items():
            for prose in sources.list_prose(document):
                source_text = _describe(prose, document, sources)
                msgids = list_msgids(prose.source_text)
                linked_texts = [list_spots(path, msgids) for path in sources.list_links(prose)]
                for index, spot in enumerate(source_text.list_spots()):
                    context, _ = source_text.blocks[index]
                    label = _name_place(prose, document)
                    block_links = tuple(spots[index] for spots in linked_texts)
                    yield (context, msgids[index]), Occurrence(spot, label, block_links)

    def add_to(self, harvester: DocumentHarvester) -> list[HarvestedPage]:
        """Give each translated document to a harvester, and return a page for each, in the same order.

        Call this before `iter_occurrences`, which then includes the sources of these documents.

        Raises:
            ConfigError: The originals describe another API, or there is neither an original nor a source.
        """
        pages = []
        for translated in (*self._hand_written, *self._edited):
            file = translated.root.file.document
            edits = self._edits if translated in self._edited else None
            original = None if translated.root.kind == "crd" else require_original(translated, self._originals)
            if current := self._find_current(translated, original):
                document, sources = current
                self._sources_by_document[document] = sources
                source_texts = {
                    (prose.place.file, prose.place.pointer): _describe(prose, document, sources)
                    for prose in sources.list_prose(document)
                }
                harvester.add_document(translated, original, document, source_texts, edits)
                pages.append(HarvestedPage(file.name, [], "", digest=digest_page(file.data), is_reference=True))
            else:
                harvester.add_page(file.name, [], "it has no operation or schema of this API")
                pages.append(_create_unread_page(file.name))
        return pages

    def _find_current(
        self, translated: ProseDocument, original: ProseDocument | None
    ) -> tuple[ProseDocument, SourceProse] | None:
        """Return the source that a translation belongs to, with the reader of its texts."""
        languages = self._project.languages
        try:
            # A hand-written API's document has Apiglot's layout, so only its own copies can be paired with it.
            candidates = languages.list_exported_prose() if translated in self._edited else [languages.source_prose]
        except ConfigError:  # The files of the project's sources are unknown or missing.
            if original is None:
                message = "needs its original; pass it with --source-pages"
                raise ConfigError(message, where=translated.root.file.document.name) from None
            # Whatever the model still has of the original is found by its text.
            return original, SourceProse(self._project, [original.root.file.document])
        readers = {document: sources for sources in candidates for document in sources.documents}
        if translated.root.kind == "crd":
            namesakes = (document for document in readers if name_document(document) == name_document(translated))
            current = next(namesakes, None)
        else:
            current = choose_counterpart(translated, list(readers))
        return (current, readers[current]) if current else None

    def list_referenced_files(self, replaceable: Mapping[str, str]) -> dict[str, str]:
        """Return the further files of the documents that an export may replace, as names by digest.

        An edited file is always among them: what the catalogs could not take is archived when it is replaced.
        """
        names = {digest_page(content): self._edits.generated[file].path for file, content in self._edits.edited.items()}
        for translated in self._hand_written:
            if digest_page(translated.root.file.document.data) in replaceable:
                names |= {digest_page(file.document.data): file.document.name for file in translated.list_files()}
        return names


def _create_unread_page(name: str) -> HarvestedPage:
    """Return a page that only names a document. It has no digest, so it is not recorded as harvested."""
    return HarvestedPage(name, [], "")


def _describe(prose: PlacedProse, document: ProseDocument, sources: SourceProse) -> CurrentText:
    return CurrentText(prose.source_text, prose.list_blocks(), sources.locate(prose, document))


def _name_place(prose: PlacedProse, document: ProseDocument) -> str:
    """Return a short name for a place: `GET /pets summary`, `Pet.name` or `widgets v1 spec.size`."""
    label = prose.place.label.removesuffix(".description").removesuffix(" description")
    label = label.removeprefix("components.schemas.").replace(".properties.", ".")
    if document.root.kind != "crd":
        return label
    label = label.removeprefix("spec.versions.").replace(".schema.openAPIV3Schema.", " ")
    return f"{name_document(document).partition('.')[0]} {label.removesuffix('.schema.openAPIV3Schema')}"
