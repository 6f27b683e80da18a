"""Read manifests as kubectl does, and write them as block-style YAML with comments, which PyYAML cannot emit."""

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from apiglot.model.storage.limits import Limits
from apiglot.model.storage.yaml_reader import parse_source_yaml
from apiglot.model.storage.yaml_writer import format_scalar
from apiglot.record import Record
from apiglot.text.lines import normalize_text

PLACEHOLDER = "<string>"
"""Marks a string that the reader has to supply."""
_COMMENT = re.compile(r"(?P<start>^ *# |  # )(?P<text>.+)", re.MULTILINE)
"""A comment as Apiglot writes it: on a line of its own, or after two spaces."""


class Commented(Record, frozen=True):
    """A scalar that is written with a trailing comment."""

    value: Any
    comment: str


def parse_manifest(text: str, where: str = "example") -> Any:
    """Return the first document of a YAML 1.1 text, in which an unquoted `on` or `no` is a boolean.

    Raises:
        SourceError: The text is not valid YAML.
    """
    documents = [value for value, _ in parse_source_yaml(text, where, Limits())]
    return documents[0] if documents else None


def format_manifest(manifest: Any) -> str:
    """Return JSON data, which may contain `Commented` scalars, as YAML without a final line break."""
    return "\n".join(_lines(manifest, 0))


def list_comments(text: str) -> list[str]:
    """Return the distinct comments of a manifest that Apiglot wrote, without their `#`."""
    return list(dict.fromkeys(match["text"] for match in _COMMENT.finditer(text)))


def replace_comments(text: str, replacements: Mapping[str, str]) -> str:
    """Replace some of the comments that `list_comments` finds. Each stays on its line."""

    def rewrite(match: re.Match[str]) -> str:
        if match["text"] not in replacements:
            return match[0]
        return match["start"] + " ".join(normalize_text(replacements[match["text"]]).split())

    return _COMMENT.sub(rewrite, text) if replacements else text


def strip_comments(value: Any) -> Any:
    """Return plain JSON data, with each `Commented` scalar replaced by its value."""
    match value:
        case Commented():
            return value.value
        case dict():
            return {name: strip_comments(child) for name, child in value.items()}
        case list():
            return list(map(strip_comments, value))
    return value


def _lines(value: Any, indent: int) -> Iterator[str]:
    pad = " " * indent
    if value and isinstance(value, dict):
        for name, child in value.items():
            if child and isinstance(child, dict | list):
                yield f"{pad}{format_scalar(name)}:"
                yield from _lines(child, indent + 2)
            else:
                yield f"{pad}{format_scalar(name)}: {_inline(child)}"
    elif value and isinstance(value, list):
        for item in value:
            first, *rest = _lines(item, indent + 2)
            yield f"{pad}- {first.lstrip()}"
            yield from rest
    else:
        yield pad + _inline(value)


def _inline(value: Any) -> str:
    if isinstance(value, Commented):
        return f"{_inline(value.value)}  # {' '.join(value.comment.split())}"
    if isinstance(value, str):
        return value if value == PLACEHOLDER else format_scalar(value)
    return json.dumps(value)
