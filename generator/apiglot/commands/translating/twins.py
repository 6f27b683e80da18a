"""Find the translated OpenAPI documents among the pages of a harvest, and the English that each belongs to."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path

from apiglot.errors import ConfigError
from apiglot.harvest.documents import DocumentHarvester, English, choose_counterpart, load_documents, require_original
from apiglot.harvest.files import Page, is_generated_source
from apiglot.harvest.record import digest_page
from apiglot.sources.prose.places import ProseDocument
from apiglot.workspace.source_prose import Prose
from apiglot.workspace.state import ProjectState


class Twins:
    """The OpenAPI documents of one harvest.

    Attributes:
        paths: Every file of them, translated or English.
        generated: Those that Apiglot wrote. They are not read, since they may have unreviewed text without a mark.
    """

    def __init__(self, project: ProjectState, pages: Sequence[Path], source_pages: Sequence[Path]) -> None:
        """Read the documents.

        Raises:
            SourceError: One is malformed.
        """
        self._project = project
        config = project.config
        source_root = (project.root / config.source_root).resolve() if config.source_root else None
        found = load_documents(pages, config.limits, config.texts.prose_keys, source_root)
        # An English document is no original of translated pages.
        source_pages = source_pages if found else ()
        self._originals = load_documents(source_pages, config.limits, config.texts.prose_keys, source_root)
        self.paths = {file.path for document in (*found, *self._originals) for file in document.list_files()}

        self._twins = [twin for twin in found if not is_generated_source(twin.root.file.path)]
        self.generated = [Page(twin.root.file.document.name, [], "") for twin in found if twin not in self._twins]

    def add_to(self, harvester: DocumentHarvester) -> list[Page]:
        """Give each translated document to a harvester, and return a page for each, in the same order.

        Raises:
            ConfigError: The English documents describe another API, or there is no English to go by.
        """
        pages = []
        for twin in self._twins:
            file = twin.root.file.document
            original = require_original(twin, self._originals)
            if current := self._find_current(twin, original):
                document, prose = current
                english = {
                    (each.place.file, each.place.pointer): English(each.english, each.list_blocks()) for each in prose
                }
                harvester.add_document(twin, original, document, english)
                pages.append(Page(file.name, [], "", digest=digest_page(file.data), is_reference=True))
            else:
                harvester.add_page(file.name, [], "it has no operation or schema of this API")
                pages.append(Page(file.name, [], ""))
        return pages

    def _find_current(
        self, twin: ProseDocument, original: ProseDocument | None
    ) -> tuple[ProseDocument, list[Prose]] | None:
        """Return the source that a translation belongs to, with its texts."""
        try:
            sources = self._project.languages.source_prose
        except ConfigError:
            if original is None:
                message = "needs its original; pass it with --source-pages"
                raise ConfigError(message, where=twin.root.file.document.name) from None
            # Whatever the model still has of the original is found by its text.
            return original, [Prose(place, place.text) for place in original.collect_places()]
        current = choose_counterpart(twin, sources.documents)
        return (current, sources.list_prose(current)) if current else None

    def list_referenced_files(self, replaceable: Mapping[str, str]) -> dict[str, str]:
        """Return the further files of the documents that an export may replace, as names by digest."""
        names: dict[str, str] = {}
        for twin in self._twins:
            if digest_page(twin.root.file.document.data) in replaceable:
                names |= {digest_page(file.document.data): file.document.name for file in twin.list_files()}
        return names
