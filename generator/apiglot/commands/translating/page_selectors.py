"""Find the page that a value of `update --review` or `--accept` names, and the messages that it shows."""

import re
from functools import cached_property
from typing import NamedTuple
from urllib.parse import unquote

from apiglot.document.nodes import DefinitionPage, ParametersPage
from apiglot.document.usage import map_usage
from apiglot.i18n.extraction.messages import match_pattern
from apiglot.i18n.extraction.unsegmented import create_unsegmented_key
from apiglot.i18n.po.entries import MessageKey
from apiglot.workspace.state import ProjectState

_ENDING = re.compile(r"(?:/index)?(?:\.md|\.html)?/*\Z")
"""The part in which a page's file and URL differ: `.md`, `/index.html` or a final slash."""
_PARAMETERS = ("parameters", "query-parameters")


class NamedPages(NamedTuple):
    """The pages that one value names."""

    src_uris: frozenset[str]
    locale: str = ""
    """The language folder of a URL; empty if the value has none."""


class PageFinder:
    """Finds a page by the name of its shared type, by its URL or by its file."""

    def __init__(self, project: ProjectState) -> None:
        self._project = project

    @cached_property
    def names(self) -> dict[str, set[str]]:
        """The pages of each shared type, in all its versions, and that of the parameters."""
        names: dict[str, set[str]] = {}
        for page in self._project.outline.pages:
            if isinstance(page, DefinitionPage):
                # The package follows a name that several types have.
                for title in filter(None, (page.title, page.source_title)):
                    names.setdefault(title.partition(" ")[0], set()).add(page.src_uri)
            elif isinstance(page, ParametersPage):
                names.update({name: {page.src_uri} for name in _PARAMETERS})
        return names

    def find(self, value: str) -> NamedPages | None:
        """Return the pages that a value names, or None. A URL can be absolute, or any end of one with a slash."""
        if len(value.split()) != 1:
            return None
        if value in self.names:
            return NamedPages(frozenset(self.names[value]))
        address = unquote(re.split(r"[?#]", value)[0]).replace("\\", "/")
        if "/" not in address:
            return None
        path = "/" + _ENDING.sub("", address, count=1)
        for page in self._project.outline.pages:
            ending = "/" + _ENDING.sub("", page.src_uri, count=1)
            if path.endswith(ending):
                folder = path.removesuffix(ending).rpartition("/")[2]
                locale = folder if folder in self._project.languages.targets else ""
                return NamedPages(frozenset({page.src_uri}), locale)
        return None

    def list_keys(self, pages: NamedPages) -> set[MessageKey]:
        """Return the messages of the descriptions on some pages, including those that other pages share."""
        keys = set()
        for (context, text), src_uris in self._usage.items():
            if not src_uris.isdisjoint(pages.src_uris):
                # Its message can be the text itself, a pattern with placeholders, or an unsegmented description.
                pattern, _ = match_pattern(text) or (text, {})
                keys |= {(context, text), (context, pattern), create_unsegmented_key(text, context)}
        return keys

    @cached_property
    def _usage(self) -> dict[MessageKey, frozenset[str]]:
        return dict(map_usage(self._project.outline).texts)
