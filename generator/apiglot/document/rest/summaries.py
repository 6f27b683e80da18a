"""Give the section of an operation its title. i18n/extraction/operation_titles.py chooses it."""

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import OperationSection, Phrase
from apiglot.document.structure.operation_titles import path_title
from apiglot.i18n.extraction.operation_titles import OperationTitle, choose_titles, read_summary
from apiglot.model.api import Api, Operation
from apiglot.text.description import parse_description
from apiglot.text.titles import is_only_title


class OperationTitles:
    """The titles of the operations of one API."""

    def __init__(self, api: Api) -> None:
        self._titles = choose_titles(api)

    def add_title(self, section: OperationSection, operation: Operation) -> OperationSection:
        """Return a section with its title. A summary that a heading cannot show whole precedes the description."""
        if written := read_summary(operation):
            return replace(section, title=_make_phrase(written), summary=written.blocks)
        blocks = parse_description(operation.summary).blocks + section.blocks
        title = self._titles.get(operation.request)
        if title is None:  # A Kubernetes operation keeps its title.
            return replace(section, blocks=blocks)
        repeats_title = blocks == parse_description(title.source).blocks and is_only_title(blocks)
        if repeats_title:
            blocks = ()
        phrase = _make_phrase(title) if title.blocks else path_title(operation)
        return replace(section, title=phrase, title_source=title.source, summary=title.blocks, blocks=blocks)


def _make_phrase(title: OperationTitle) -> Phrase:
    phrase = Phrase(msgid=f"{title.number} {{text}}") if title.number else phrases.VERBATIM
    return phrase.filled(text=title.text)
