"""Read a project's files, and refuse those that would exhaust the memory or a parser."""

import os
from pathlib import Path

import yaml

from apiglot.errors import ApiglotError
from apiglot.model.storage.yaml_reader import MAX_DEPTH, Loader

MAX_MEBIBYTES = 256
_PARSED_FILES = (".yaml", ".yml", ".json", ".po", ".pot", ".md", ".j2", ".html", "glossary.csv")
"""Other files, such as videos, are only copied, and can have any size."""


def read_project_file(path: str | Path) -> bytes:
    """Return the content of a file.

    Raises:
        ApiglotError: It is too large to be parsed, or is a page whose front matter is nested too deeply.
        OSError: It cannot be read.
    """
    name = os.fspath(path)
    with open(name, "rb", buffering=0) as file:  # noqa: PTH123 - a Path costs more than reading a small file
        if os.fstat(file.fileno()).st_size > MAX_MEBIBYTES * 2**20 and name.endswith(_PARSED_FILES):
            raise ApiglotError(f"larger than {MAX_MEBIBYTES} MiB; split or remove it", where=_shorten(name))
        content = file.read()
    if name.endswith(".md") and _has_deep_front_matter(content):
        raise ApiglotError(f"its front matter is nested more than {MAX_DEPTH} deep; flatten it", where=_shorten(name))
    return content


def _has_deep_front_matter(page: bytes) -> bool:
    """MkDocs' loader needs minutes for 100,000 brackets. This stops at the limit, and skips short front matter."""
    if not page.startswith((b"---", b"\xef\xbb\xbf---")) or page.find(b"\n---\n", 0, 1000) > 0:
        return False
    depth = 0
    try:
        for event in yaml.parse(page, Loader):
            depth += isinstance(event, yaml.CollectionStartEvent) - isinstance(event, yaml.CollectionEndEvent)
            if depth > MAX_DEPTH or isinstance(event, yaml.DocumentEndEvent):
                break
    except yaml.YAMLError as error:
        # Some builds of libyaml stop first. After any other error, MkDocs takes the lines for text.
        return "maximum nesting depth" in str(error)
    return depth > MAX_DEPTH


def _shorten(path: str) -> str:
    return path.removeprefix(f"{Path.cwd()}{os.sep}")
