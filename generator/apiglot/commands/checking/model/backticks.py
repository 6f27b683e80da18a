"""Find the descriptions with an unpaired backtick. In "Use `fast or `slow`", the page shows "fast or" as code."""

import re
from collections.abc import Iterator

from apiglot.commands.checking.model.unused_keys import pair_children
from apiglot.commands.checking.model.written_files import WrittenFile
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.files import OPERATION_SETS, index_files
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.text.blocks import iter_texts
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description
from apiglot.text.inline import mask_code_and_urls
from apiglot.workspace.state import ProjectState

_SHARED_LISTS = {"parameters": "parameters", "discovery": "operations"}
"""The list to which an import adds its own entries, by the stem of the file."""
_DATA_KEYS = ("default", "example", "value")
"""Below these keys, a `description` is a field of the API's own data."""
_UNESCAPED = re.compile(r"(?<!\\)`")


def check_backticks(project: ProjectState, files: list[WrittenFile]) -> Iterator[Finding]:
    """Report the hand-written descriptions, including those of overlays. Imported ones follow their source."""
    for entry in _iter_written_descriptions(project, files):
        # Counting is much faster than parsing, and clears nearly every description.
        has_odd_line = any(line.count("`") % 2 for line in entry.value.splitlines())
        # Kinds have Go comments and REST APIs have CommonMark, whose code blocks differ. Both readings must agree.
        if has_odd_line and all(map(_is_garbled, (entry.value, CommonMark(entry.value)))):
            message = "a backtick of this description has no pair; add it, or write a literal one as `` ` ``"
            line = YamlLines(entry.text).find_nearest(entry.pointer)
            yield create_finding("model-invalid", entry.where, message, line=line)


def _is_garbled(description: str) -> bool:
    return any(map(_has_unpaired_backtick, iter_texts(parse_description(description).blocks)))


def _has_unpaired_backtick(text: str) -> bool:
    """Return whether a backtick is left over beside code. Without code, as in "the ` key", it garbles nothing."""
    prose = mask_code_and_urls(text)
    return prose.count("`") < text.count("`") and bool(_UNESCAPED.search(prose))


def _iter_written_descriptions(project: ProjectState, files: list[WrittenFile]) -> Iterator[WrittenEntry]:
    for file in files:
        key = _SHARED_LISTS.get(file.stem)
        if key is None:
            yield from _iter_descriptions(file.entry)
        elif records := getattr(file.content, key):
            yield from _iter_descriptions(file.entry.without(key))
            for entry, _ in pair_children(file.entry.get(key), records):
                yield from _iter_descriptions(entry)
    if path := index_files(project.model_texts).get(OPERATION_SETS):
        where = f"{project.config.paths.model}/{path}"
        yield from _iter_descriptions(WrittenEntry.parse(project.model_texts[path], where))
    for overlay in project.overlays:
        yield from WrittenEntry(overlay.file.texts, overlay.text, overlay.where, "/texts").as_mapping().values()
        yield from _iter_descriptions(WrittenEntry(overlay.file.patch, overlay.text, overlay.where, "/patch"))


def _iter_descriptions(entry: WrittenEntry) -> Iterator[WrittenEntry]:
    """Yield each `description` and `summary` at any depth."""
    if isinstance(entry.value, list):
        for item in entry.as_items():
            yield from _iter_descriptions(item)
    elif isinstance(entry.value, dict):
        for key, child in entry.as_mapping().items():
            if key in {"description", "summary"} and isinstance(child.value, str):
                yield child
            elif key not in _DATA_KEYS:
                yield from _iter_descriptions(child)
