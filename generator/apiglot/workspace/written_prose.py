"""The OpenAPI document of a project's hand-written REST API, as a source that can be translated like any other.

The document is written from the model that pages show. So it has the overlays' corrections, and lacks the hidden and
internal parts. Of its texts, only the title of the API has no message for the pages.
"""

import json
from collections.abc import Iterable
from functools import cached_property
from typing import Any

from apiglot.document.contexts import attach_contexts, list_tag_titles
from apiglot.i18n.extraction.messages import Message, extract_messages
from apiglot.model.rest import list_handwritten_operations
from apiglot.sources.prose.files import SourceFile
from apiglot.sources.prose.places import DISPLAY_NAME, ProseDocument, ProsePlace
from apiglot.sources.prose.withholding import InternalParts
from apiglot.sources.reading.documents import InputFile
from apiglot.text.contexts import drop_contexts, read_contexts
from apiglot.workspace.model_state import ModelState
from apiglot.workspace.source_prose import PlacedProse, SourceProse, drop_known_messages
from apiglot.writers.openapi.document import write_openapi

FILE_NAME = "openapi.yaml"
"""The name of the document in the folder of a `source` output."""


class WrittenProse(SourceProse):
    """One document that exists only in memory.

    Attributes:
        limitations: One line for each kind of fact that OpenAPI cannot express.
    """

    def __init__(self, project: ModelState) -> None:
        api = attach_contexts(project.visible.api, project.contexts)
        self._data, self.limitations = write_openapi(api, list_handwritten_operations(api), project.visible.hidden)
        # JSON is also YAML, and is faster to write and to read.
        content = json.dumps(self._data, ensure_ascii=False).encode()
        super().__init__(project, [InputFile(name=FILE_NAME, source="", data=content)])

    @property
    def file(self) -> SourceFile:
        """The document's only file."""
        return self.documents[0].root.file

    @property
    def title(self) -> str:
        """The title of the API in the source language."""
        return " ".join(self._data["info"]["title"].split())

    @cached_property
    def internal_parts(self) -> dict[ProseDocument, InternalParts]:
        """None: they were left out before the document was written."""
        return {}

    def extract_other_messages(self, known: Iterable[Message]) -> tuple[Message, ...]:
        """Return the title's message. Other texts without one, such as HTTP's "OK", stay untranslated as on pages."""
        titles = (text for text in self.list_descriptions() if text.path.part == "document.info.title")
        return drop_known_messages(extract_messages(titles), known)

    def _read(self, place: ProsePlace, document: ProseDocument) -> PlacedProse:  # noqa: ARG002
        """Return the model's own string, which knows its syntax and its contexts. Parsing has lost those."""
        if place.key == DISPLAY_NAME or place.owner.kind == "tag group":
            contexts = self._title_contexts.get((place.owner.kind == "tag group", place.text), ())
            return PlacedProse(place, place.text, contexts)
        text: Any = self._data if place.text else ""
        for step in place.pointer[1:] if place.text else ():
            text = text[step]
        return PlacedProse(place, drop_contexts(text), read_contexts(text))

    def _add_harvested_contexts(self, prose: PlacedProse, document: ProseDocument) -> PlacedProse:  # noqa: ARG002
        """`attach_contexts` has added them already."""
        return prose

    @cached_property
    def _title_contexts(self) -> dict[tuple[bool, str], tuple[str, ...]]:
        """The contexts of the titles of tags, by whether the title is that of a group, and by its text."""
        api, contexts = self._project.visible.api, self._project.contexts
        return {
            (of_groups, str(title)): read_contexts(title)
            for of_groups in (False, True)
            for title in list_tag_titles(api, contexts, of_groups=of_groups)
        }
