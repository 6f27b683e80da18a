"""Change values in the text of a JSON or YAML file. Comments, key order, quotes and numbers stay as they are.

Libraries that load and dump a file respell its numbers and rewrap its lines, so each value is replaced in place.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import cached_property
from typing import Any, NamedTuple

import yaml

from apiglot.errors import SourceError
from apiglot.model.yaml_reader import Loader, parse_scalar_1_1, parse_scalar_1_2
from apiglot.sources.prose.files import Pointer, SourceFile

Edits = Mapping[Pointer, Any]
"""New values. An existing value must be a string. A new key or the next index adds to a mapping or list."""

_ALIAS = "alias"
"""The tag of a node that stands for an alias."""
_JSON_TOKEN = re.compile(r'("[^"\\]*+(?:\\.[^"\\]*+)*+")(\s*:)?|[{}\[\],]')
_COMMENT = re.compile(r"#.*")
_PROPERTIES = re.compile(r"(?:[&!]\S*\s+(?:#.*\s+)*)*")
"""The anchor and the tag before a YAML value, and the comments after them."""
_NEEDS_ESCAPE = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]")
_PLAIN = re.compile(r"[^\W\d_](?:[^\n\t:#]|:(?=\S)|(?<=\S)#)*(?<! )")


class _Splice(NamedTuple):
    start: int
    end: int
    text: str


class Rewriter:
    """Writes versions of one file. The positions of its values are found once for all languages."""

    def __init__(self, file: SourceFile) -> None:
        self._file = file

    def rewrite(self, edits: Edits) -> bytes:
        """Return the content of the file with the edits."""
        file = self._file
        if not edits:
            return file.document.data.replace(b"\r\n", b"\n") if _is_utf8(file.document.data) else file.document.data
        if file.is_text:
            return str(edits[0,]).encode()
        if is_json(file):
            return _apply_splices(file.text, [self._splice_json(*edit) for edit in _deepest_first(edits)])

        expected = apply_edits(file.values, edits)
        with suppress(yaml.YAMLError, SourceError, LookupError, ValueError):
            return self._rewrite_yaml(edits, expected)
        # The last resort for unusual syntax loses the comments, but has the right values.
        return yaml.dump_all(expected, Dumper=_Dumper, allow_unicode=True, sort_keys=False).encode()

    def count_lost_comments(self, content: bytes) -> int:
        """Return how many of the file's comments a result of `rewrite` lacks."""
        if not self._comments or not _is_utf8(content):
            return 0
        return (self._comments - Counter(iter_comments(content.decode().removeprefix("\ufeff")))).total()

    @cached_property
    def _comments(self) -> Counter[str]:
        file = self._file
        is_yaml = file.is_data and not is_json(file)
        return Counter(iter_comments(file.text) if is_yaml and "#" in file.text else ())

    def _rewrite_yaml(self, edits: Edits, expected: list[Any]) -> bytes:
        """Edit the values that are written in their place, then correct those that an alias or a merge gets wrong.

        Raises:
            ValueError: No edit of the text gives the expected documents.
        """
        written = {pointer: value for pointer, value in edits.items() if not self._is_borrowed(pointer)}
        while True:
            content = _apply_splices(self._file.text, [self._splice_yaml(*edit) for edit in _deepest_first(written)])
            actual = self._file.parse(content)
            if actual == expected:
                return content
            corrections: dict[Pointer, Any] = {}
            for number, node in enumerate(self._yaml_documents):
                corrections.update(_iter_corrections(node, actual[number], expected[number], (number,)))
            if corrections.keys() <= written.keys():
                raise ValueError("the edits have another effect")
            written |= corrections

    def _is_borrowed(self, pointer: Pointer) -> bool:
        """Return whether a value comes from an alias or a merge."""
        node, value = self._yaml_documents[int(pointer[0])], self._file.values[int(pointer[0])]
        for step in pointer[1:]:
            try:
                node = _find_child(node, step)
            except LookupError:
                return isinstance(value, dict) and step in value
            if node.tag == _ALIAS:
                return True
            value = value[step]
        return False

    @cached_property
    def _json_spans(self) -> dict[Pointer, tuple[int, int]]:
        """The start and end of each string, object and array."""
        spans = {}
        steps: list[Any] = [0]
        starts: list[int] = []
        for token in _JSON_TOKEN.finditer(self._file.text):
            string, colon = token.groups()
            if colon:
                steps[-1] = json.loads(string) if "\\" in string else string[1:-1]
            elif string:
                spans[tuple(steps)] = token.span()
            elif token[0] in "{[":
                starts.append(token.start())
                steps.append(0 if token[0] == "[" else "")
            elif token[0] in "}]":
                steps.pop()
                spans[tuple(steps)] = starts.pop(), token.end()
                if not starts:
                    steps[0] += 1
            elif isinstance(steps[-1], int):
                steps[-1] += 1
        return spans

    def _splice_json(self, pointer: Pointer, value: Any) -> _Splice:
        text, written = self._file.text, json.dumps(value, ensure_ascii=False)
        if pointer in self._json_spans:
            return _Splice(*self._json_spans[pointer], written)

        start, end = self._json_spans[pointer[:-1]]
        content = text[start + 1 : end - 1]
        indentation = content[: len(content) - len(content.lstrip())]
        position = start + 1 + len(content.rstrip())
        key = pointer[-1]
        member = written if isinstance(key, int) else f"{json.dumps(key, ensure_ascii=False)}: {written}"
        has_members = bool(content.strip()) or (isinstance(key, int) and key > 0)
        return _Splice(position, position, f",{indentation or ' '}{member}" if has_members else member)

    @cached_property
    def _yaml_documents(self) -> list[Any]:
        """The nodes of each document. An alias is a scalar at its own position, and not the node of its anchor."""
        text = self._file.text
        tokens = yaml.scan(text, Loader=Loader) if "&" in text else ()
        aliases = {token.start_mark.index for token in tokens if isinstance(token, yaml.AliasToken)}
        masked = _apply_splices(text, [_Splice(start, start + 1, "_") for start in aliases]).decode()
        documents = [node for node in yaml.compose_all(masked, Loader=Loader) if not node.tag.endswith(":null")]
        waiting = list(documents) if aliases else []
        for node in waiting:
            waiting += (child for _, child in _iter_children(node))
            if isinstance(node, yaml.ScalarNode) and node.start_mark.index in aliases:
                node.tag = _ALIAS
        return documents

    def _splice_yaml(self, pointer: Pointer, value: Any) -> _Splice:
        number, *steps, key = pointer
        parent = self._yaml_documents[int(number)]
        for step in steps:
            parent = _find_child(parent, step)
        text = self._file.text
        try:
            node = _find_child(parent, key)
        except LookupError:
            return _add_yaml_member(text, parent, key, value)

        start = _skip_properties(text, node)
        old = text[start : node.end_mark.index].rstrip()
        if node.style in ("|", ">"):
            return _Splice(start, start + len(old), _format_block_scalar(value, old))
        is_plain = not node.style and not parent.flow_style and node.tag != _ALIAS and _is_plain(value)
        return _Splice(start, start + len(old), value if is_plain else _format_flow(value))


def is_json(file: SourceFile) -> bool:
    """Return whether a file is JSON. YAML in flow style can start like it."""
    return file.text.lstrip()[:1] in ("{", "[") and file.path.suffix.lower() not in (".yaml", ".yml")


def iter_comments(text: str) -> Iterator[str]:
    """Yield the comments of a YAML file, which are between its tokens, or in the first line of a block scalar."""
    done = 0
    for token in yaml.scan(text, Loader=Loader):
        start, end = token.start_mark.index, token.end_mark.index
        yield from _COMMENT.findall(text, done, start)
        if getattr(token, "style", None) in ("|", ">"):
            yield from _COMMENT.findall(text[start:end].partition("\n")[0])
        done = max(done, end)


def apply_edits(values: list[Any], edits: Edits) -> list[Any]:
    """Return a copy of the documents of a file with the edits."""
    # Unlike `deepcopy`, this separates the uses of a YAML alias.
    copy: list[Any] = json.loads(json.dumps(values))
    for (*steps, key), value in edits.items():
        parent: Any = copy
        for step in steps:
            parent = parent[step]
        if isinstance(parent, list) and key == len(parent):
            parent.append(value)
        else:
            parent[key] = value
    return copy


class _Dumper(yaml.SafeDumper):
    """Quotes every string that either version of YAML would read as something else."""

    def represent_str(self, data: str) -> yaml.ScalarNode:
        is_ambiguous = parse_scalar_1_1(data) != data or parse_scalar_1_2(data) != data
        style = "|" if "\n" in data else '"' if is_ambiguous else None
        return self.represent_scalar("tag:yaml.org,2002:str", data, style)


_Dumper.add_representer(str, _Dumper.represent_str)


def _is_utf8(data: bytes) -> bool:
    try:
        data.decode()
    except UnicodeError:
        return False
    return True


def _deepest_first(edits: Edits) -> list[tuple[Pointer, Any]]:
    """Order the edits so that a new key of an inner mapping comes before one of the mapping that ends with it."""
    return sorted(edits.items(), key=lambda edit: -len(edit[0]))


def _apply_splices(text: str, splices: list[_Splice]) -> bytes:
    parts = []
    done = 0
    for start, end, new in sorted(splices, key=lambda splice: splice.start):
        parts += [text[done:start], new]
        done = end
    return "".join([*parts, text[done:]]).encode()


def _find_child(parent: Any, step: str | int) -> Any:
    if isinstance(step, int):
        return parent.value[step]
    for key, value in parent.value:
        if key.value == step:
            return value
    raise KeyError(step)


def _iter_children(node: Any) -> Iterator[tuple[str | int, Any]]:
    if isinstance(node, yaml.SequenceNode):
        yield from enumerate(node.value)
    elif isinstance(node, yaml.MappingNode):
        yield from ((key.value, value) for key, value in node.value)


def _iter_corrections(node: Any, actual: Any, expected: Any, pointer: Pointer) -> Iterator[tuple[Pointer, Any]]:
    """Yield the expected value of each alias, and of each merged key, that has another one."""
    if actual == expected:
        return
    if isinstance(node, yaml.ScalarNode):
        yield pointer, expected
        return
    children = dict(_iter_children(node))
    for key in expected if isinstance(expected, dict) else range(len(children)):
        if key in children:
            yield from _iter_corrections(children[key], actual[key], expected[key], (*pointer, key))
        elif actual.get(key) != expected[key]:
            yield (*pointer, key), expected[key]


def _skip_properties(text: str, node: Any) -> int:
    properties = _PROPERTIES.match(text, node.start_mark.index)
    return properties.end() if properties else int(node.start_mark.index)


def _add_yaml_member(text: str, parent: Any, key: str | int, value: Any) -> _Splice:
    written = _format_flow(value)
    if parent.flow_style:
        # Comments can stand between the last member and the closing bracket.
        members = [child for _, child in _iter_children(parent)]
        position = members[-1].end_mark.index if members else _skip_properties(text, parent) + 1
        member = written if isinstance(key, int) else f"{_format_flow(key)}: {written}"
        return _Splice(position, position, f", {member}" if parent.value or key not in (0, str(key)) else member)

    last = parent
    while not isinstance(last, yaml.ScalarNode) and not last.flow_style:
        last = last.value[-1][1] if isinstance(last, yaml.MappingNode) else last.value[-1]
    end = len(text[: last.end_mark.index].rstrip())
    line_end = text.find("\n", end)
    position = len(text) if line_end < 0 else line_end

    start = _skip_properties(text, parent)
    indentation = " " * (start - text.rfind("\n", 0, start) - 1)
    member = f"- {written}" if isinstance(key, int) else f"{key}: {written}"
    return _Splice(position, position, f"\n{indentation}{member}")


def _format_block_scalar(value: str, old: str) -> str:
    """Return a literal block with the indentation of the old one, or a quoted string if the value needs one."""
    top, *lines = old.split("\n")
    header = top.split()[0]
    comment = top.removeprefix(header)
    first_line = next((line for line in lines if line.strip()), "")
    content = value.removesuffix("\n")
    if not first_line or re.match(r"\S*[\d+]", header) or content != content.strip() or _NEEDS_ESCAPE.search(value):
        return _format_flow(value) + comment
    indentation = first_line[: len(first_line) - len(first_line.lstrip(" "))]
    indented = [indentation + line if line else "" for line in content.split("\n")]
    return "\n".join([("|" if value.endswith("\n") else "|-") + comment, *indented])


def _is_plain(value: str) -> bool:
    is_string = parse_scalar_1_1(value) == value and value.lower() not in ("y", "n")
    return is_string and bool(_PLAIN.fullmatch(value)) and not _NEEDS_ESCAPE.search(value)


def _format_flow(value: Any) -> str:
    """Return a value as JSON that is also valid YAML."""
    return _NEEDS_ESCAPE.sub(lambda match: f"\\u{ord(match[0]):04x}", json.dumps(value, ensure_ascii=False))
