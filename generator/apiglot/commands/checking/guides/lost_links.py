"""Report a guide's translation that loses a link whose address is not in its msgid.

An included file may define `[price list]: https://…`. The msgid then has only `[price list]`, and `[Preise]` in its
translation leads nowhere. Only the definition tells such a link from plain brackets, such as `[optional]`.
"""

import os
import re
from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property
from pathlib import Path

from markdown import Markdown

from apiglot.commands.checking.guides.entries import iter_published_blocks
from apiglot.commands.checking.site.includes import SNIPPETS, expand_snippet_folder, iter_included_paths
from apiglot.diagnostics.finding import Finding
from apiglot.errors import ConfigError
from apiglot.files.plan import relative_path
from apiglot.i18n.checks.hits import hit
from apiglot.i18n.checks.locale import locate_hits
from apiglot.i18n.po.entries import PoEntry, read_guide_uri
from apiglot.listing.files import Folder
from apiglot.text.literals import CODE_SPAN
from apiglot.workspace.guides.files import GuideFiles, find_guide_files
from apiglot.workspace.state import ProjectState

_NAMED_LINK = re.compile(rf"\\.|{CODE_SPAN}|\[(?!\^)(?P<text>[^\[\]]+)\](?:\[(?!\^)(?P<name>[^\[\]]*)\]|(?!\())")
"""`[the prices][price list]`, `[price list][]` or `[price list]`, but no footnote or inline link."""


class LostLinks:
    """Checks the translations of a project. It reads included files only for a translation that lacks a name."""

    def __init__(self, project: ProjectState) -> None:
        self._project = project
        self._defined: dict[str, frozenset[str]] = {}

    def check(self, locale: str) -> Iterator[Finding]:
        """Yield a `link-different` for each lost link."""
        for file, entry in iter_published_blocks(self._project, locale):
            for name in self._list_lost_names(entry):
                problem = hit("link-different", what=f"the link [{name}] is missing; write it as [your words][{name}]")
                yield from locate_hits([problem], file, entry, self._project.languages.check_context(locale))

    def _list_lost_names(self, entry: PoEntry) -> list[str]:
        if "[" not in entry.msgid:
            return []
        kept = {name.lower() for name in _find_names(entry.msgstr)}
        lost = []
        for name, is_certain in _find_names(entry.msgid).items():
            if name.lower() in kept:
                continue
            if is_certain or name.lower() in self._list_included_names(read_guide_uri(entry.msgctxt)):
                lost.append(name)
        return lost

    def _list_included_names(self, src_uri: str) -> frozenset[str]:
        if src_uri not in self._defined:
            self._defined[src_uri] = frozenset()
            # Other checks report settings, pages and included files that cannot be read.
            with suppress(ConfigError, OSError, ValueError):
                self._defined[src_uri] = self._read_included_names(src_uri)
        return self._defined[src_uri]

    @cached_property
    def _files(self) -> GuideFiles:
        return find_guide_files(self._project.root, self._project.config)

    @cached_property
    def _originals(self) -> Folder:
        return self._files.open(self._project.config.source_locale)

    def _read_included_names(self, src_uri: str) -> frozenset[str]:
        """Return the names that a page's snippets and those of `auto_append` define, in lower case."""
        root, config = self._project.root, self._project.config
        files, source = self._files, self._originals
        settings = files.settings
        if src_uri not in source.names:
            return frozenset()
        # `docs` has the folder of the pages, as it does in the project's own site.
        docs = Path(os.path.normpath(root.resolve() / files.get_folder(config.source_locale))).parent
        page = relative_path(root.resolve() / files.locate(config.source_locale, src_uri), docs)
        bases = [base for base in settings.list_snippet_folders() if isinstance(base, str)]
        folders = [files.snippet_folder, *(expand_snippet_folder(base, files.site_root, docs, page) for base in bases)]

        paths = list(iter_included_paths(source.read(src_uri).decode("utf-8-sig")))
        options = settings.index_entries("markdown_extensions").get(SNIPPETS)
        if isinstance(options, dict) and isinstance(options.get("auto_append"), list):
            paths += map(str, options["auto_append"])

        parser = Markdown(extensions=[SNIPPETS], extension_configs={SNIPPETS: {"base_path": list(map(str, folders))}})
        parser.convert("\n\n".join(f'--8<-- "{path}"' for path in paths))
        return frozenset(parser.references)


def _find_names(text: str) -> dict[str, bool]:
    """Return what may be the names of links, each with whether a second pair of brackets makes that certain."""
    names = {}
    for match in _NAMED_LINK.finditer(text):
        if match["text"]:
            names[match["name"] or match["text"]] = match["name"] is not None
    return names
