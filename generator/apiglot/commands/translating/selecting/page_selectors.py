"""Find the page that a value of `update --review` or `--accept` names, and the messages that it shows."""

import re
from functools import cached_property
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote

from apiglot.document.nodes import DefinitionPage, ParametersPage
from apiglot.document.usage import map_usage
from apiglot.files.plan import relative_path
from apiglot.i18n.extraction.messages import match_pattern
from apiglot.i18n.extraction.unsegmented import create_unsegmented_key
from apiglot.i18n.po.entries import MessageKey
from apiglot.workspace.state import ProjectState

_ENDING = re.compile(r"(?:/index)?(?:\.md|\.html)?/*\Z")
"""The part in which a page's file and URL differ: `.md`, `/index.html` or a final slash."""
_README = r"(?<![^/])README\.md\Z"
"""The other name of a folder's index page."""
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
        file = relative_path(Path(value).resolve(), self._project.root.resolve())
        if original := self._project.languages.guide_uris.get(file):
            return NamedPages(frozenset({original}))
        address = unquote(re.split(r"[?#]", value)[0]).replace("\\", "/")
        if "/" not in address:
            return None
        path = "/" + _ENDING.sub("", re.sub(_README, "index.md", address), count=1)
        # `guides/fees/` also ends like the URL of `fees.md`, so the longest path goes first.
        written = sorted(self._blocks, key=lambda src_uri: -src_uri.count("/"))
        for src_uri in (*(page.src_uri for page in self._project.outline.pages), *written):
            ending = _ENDING.sub("", "/" + re.sub(_README, "index.md", src_uri), count=1)
            folder = path.removesuffix(ending).rpartition("/")[2]
            # The URL of the home page is that of its language.
            if path.endswith(ending) and (ending or folder in self._project.config.locale_codes):
                locale = folder if folder in self._project.languages.targets else ""
                return NamedPages(frozenset({src_uri}), locale)
        return None

    def list_keys(self, pages: NamedPages) -> set[MessageKey]:
        """Return the messages of the descriptions on some pages, including those that other pages share."""
        keys: set[MessageKey] = set()
        for src_uri in pages.src_uris:
            keys.update(self._blocks.get(src_uri, ()))
        for (context, text), src_uris in self._usage.items():
            if not src_uris.isdisjoint(pages.src_uris):
                # Its message can be the text itself, a pattern with placeholders, or an unsegmented description.
                pattern, _ = match_pattern(text) or (text, {})
                keys |= {(context, text), (context, pattern), create_unsegmented_key(text, context)}
        return keys

    @cached_property
    def _blocks(self) -> dict[str, list[MessageKey]]:
        """The messages of each page in `translations.pages`."""
        blocks: dict[str, list[MessageKey]] = {}
        for message in self._project.languages.guide_messages:
            for src_uri in self._project.languages.list_src_uris(message):
                blocks.setdefault(src_uri, []).append(message.key)
        return blocks

    @cached_property
    def _usage(self) -> dict[MessageKey, frozenset[str]]:
        return dict(map_usage(self._project.outline).texts)
