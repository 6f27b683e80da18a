"""Warn about the relative links in hand-written descriptions that lead nowhere.

Pages show such a link as text, so it fails no build. Imported text is left alone: its links were written for another
site, and its author may be someone else.
"""

import re
from collections.abc import Callable, Container, Iterator
from contextlib import suppress
from typing import Any, NamedTuple
from urllib.parse import unquote

import yaml

from apiglot.commands.checking.model.written_files import WrittenFile, list_written_files
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.document.linked_pages import MAY_HAVE_RELATIVE_LINK, list_relative_links
from apiglot.document.rest.links import resolve_link
from apiglot.i18n.extraction.texts import iter_descriptions
from apiglot.model.api import Api
from apiglot.model.overlays.overlay import FOLDER as OVERLAYS
from apiglot.model.storage.files import OPERATION_SETS, DiscoveryFile, ParametersFile, index_files
from apiglot.text.blocks import iter_texts
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description
from apiglot.workspace.state import ProjectState

_CHECK = "link-unresolved"

ListAnchors = Callable[[str], Container[str] | None]
"""Returns the anchors of a page in the docs folder, or None if only the build knows them."""


class _WrittenLink(NamedTuple):
    file: str
    line: int
    target: str


def check_description_links(project: ProjectState, list_anchors: ListAnchors = lambda _: None) -> Iterator[Finding]:
    """Report each link whose page or place is missing, and each language in which a linked page lacks the anchor."""
    if project.reads_sources_directly or not any(map(MAY_HAVE_RELATIVE_LINK.search, project.model_texts.values())):
        return
    links = list(dict.fromkeys(_iter_written_links(project)))
    if not links:
        return
    # This leaves out the links of hidden parts, and those in a value that is no description.
    shown = {target for text in project.outline.commonmark for target in list_relative_links(text)}
    places = dict(project.outline.link_targets)
    config = project.config
    linked_pages = {code: project.find_linked_pages(code) for code in (config.source_locale, *config.locale_codes)}

    for file, line, target in links:
        if target not in shown or resolve_link(target, places):
            continue
        if not linked_pages[config.source_locale].find_file(target):
            yield create_finding(_CHECK, file, _describe_missing(project, target), line=line)
            continue
        anchor = unquote(target.partition("#")[2])
        for page in dict.fromkeys(pages.find_file(target) for pages in linked_pages.values()):
            anchors = list_anchors(page) if anchor else None
            if anchors is not None and anchor not in anchors:
                problem = f"{target} points to an anchor that {config.paths.docs}/{page} lacks"
                advice = f"{problem}; add `{{ #{anchor} }}` to the heading there, or correct the link"
                yield create_finding(_CHECK, file, advice, line=line)


def _describe_missing(project: ProjectState, target: str) -> str:
    if target.startswith("#"):
        fix = "name an operation, tag or type of a REST API, as in #operation/ID, #tag/NAME or #schema/NAME"
    elif project.config.site:
        folder = f"{project.config.paths.docs}/{project.config.source_locale}"
        fix = f"give the path of a page that you wrote, starting from {folder}/, or a full URL"
    else:
        fix = "with `site: false`, a link needs a full URL"
    return f"{target} leads nowhere, so it is shown as text; {fix}"


def _iter_written_links(project: ProjectState) -> Iterator[_WrittenLink]:
    for file in list_written_files(project):
        yield from _iter_links(file.where, file.text, _list_written_texts(project, file))
    operation_sets = index_files(project.model_texts).get(OPERATION_SETS)
    for path, text in project.model_texts.items():
        if path.startswith(OVERLAYS) or path == operation_sets:
            yield from _iter_links(f"{project.config.paths.model}/{path}", text, None)


def _list_written_texts(project: ProjectState, file: WrittenFile) -> set[str] | None:
    """Return the hand-written descriptions of a file that can have imported ones too, and otherwise None."""
    sources = project.imported.sources
    if not any(source.name for source in sources):
        return None
    match file.content:
        case ParametersFile(parameters=parameters):
            written = Api(parameters=parameters)
        case DiscoveryFile(operations=operations):
            # The source without a name has what discovery.yaml says about the whole API.
            unnamed = tuple(source for source in sources if not source.name)
            written = Api(sources=unnamed, standalone_operations=operations)
        case _:
            return None
    return {described.text.strip() for described in iter_descriptions(written)}


def _iter_links(file: str, text: str, selected: Container[str] | None) -> Iterator[_WrittenLink]:
    """Yield the relative links in the values of a YAML file, or only in the `selected` values."""
    if not MAY_HAVE_RELATIVE_LINK.search(text):
        return
    lines = text.split("\n")
    for value in _list_scalars(text):
        if selected is not None and value.value.strip() not in selected:
            continue
        first, last = value.start_mark.line, value.end_mark.line
        for target in _list_targets(value.value):
            own_lines = enumerate(lines[first : last + 1], first + 1)
            numbers = [number for number, line in own_lines if _has_target(line, target)]
            # An escape sequence can hide the target.
            for number in numbers or [first + 1]:
                yield _WrittenLink(file, number, target)


def _list_scalars(text: str) -> list[Any]:
    """Return the `ScalarEvent` of each key and value, which has its text and its lines."""
    scalars: list[Any] = []
    # Reading the model reports a file that is invalid.
    with suppress(yaml.YAMLError):
        scalars += (event for event in yaml.parse(text, yaml.BaseLoader) if isinstance(event, yaml.ScalarEvent))
    return scalars


def _list_targets(description: str) -> list[str]:
    if not MAY_HAVE_RELATIVE_LINK.search(description):
        return []
    texts = iter_texts(parse_description(CommonMark(description)).blocks)
    return [target for text in texts for target in list_relative_links(text)]


def _has_target(line: str, target: str) -> bool:
    """Return whether a line has a whole target: `(a.md)`, `<a.md>`, `"a.md"`, or `[name]: a.md`."""
    return re.search(rf"""(?:[(<"']|\]: +){re.escape(target)}(?![^\s)>"'\\])""", line) is not None
