"""Finish the OpenAPI document of a hand-written API in one language, for a `source` output and for the download."""

from typing import Any

from apiglot.commands.publishing.documents.source_translation import SourceTranslation
from apiglot.sources.prose.comments import remove_comments
from apiglot.sources.prose.rewriting import apply_edits
from apiglot.text.commonmark.relative_links import unlink_paths
from apiglot.text.inline import rewrite_urls
from apiglot.workspace.state import ProjectState
from apiglot.workspace.written_prose import WrittenProse


def finish_document(project: ProjectState, written: WrittenProse, translation: SourceTranslation) -> dict[str, Any]:
    """Return the translated document, with its descriptions as pages show them."""
    (document,) = written.documents
    edits = dict(translation.edits.get(written.file, {}))
    for prose in written.list_prose(document):
        place = prose.place
        if document.find_syntax(place) == "commonmark":
            text = edits.get(place.pointer, place.text)
            edits[place.pointer] = rewrite_urls(unlink_paths(remove_comments(text)), project.config.address_links)
    finished: dict[str, Any] = apply_edits(written.file.values, edits)[0]
    return finished
