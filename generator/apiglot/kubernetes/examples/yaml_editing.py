"""Delete comments and fields from a YAML text, at the parser's positions. The other lines stay as they are."""

import math
from collections import defaultdict
from collections.abc import Callable, Iterator
from itertools import groupby
from typing import Any, NamedTuple

import yaml

from apiglot.model.storage.yaml_reader import Loader


class _Line(NamedTuple):
    content: str
    comment: str
    """All that follows the content, including white space."""

    @property
    def is_only_comment(self) -> bool:
        return not self.content and "#" in self.comment


def remove_comments(text: str, is_unwanted: Callable[[str], bool]) -> str:
    """Remove some comments. A run of comment lines goes as a whole if one of its lines is unwanted."""
    kept = []
    for is_comment_block, group in groupby(_split_comments(text), lambda line: line.is_only_comment):
        lines = list(group)
        if is_comment_block and any(is_unwanted(line.comment) for line in lines):
            continue
        for content, comment in lines:
            kept.append(content if is_unwanted(comment) else content + comment)
    return "\n".join(kept)


def _split_comments(text: str) -> Iterator[_Line]:
    # The scanner skips comments, so a comment is whatever follows the last token of a line. A `#` in a string is inside
    # a token, and a multi-line token fills each of its lines but the last.
    content_ends: defaultdict[int, int] = defaultdict(int)
    for token in yaml.scan(text, Loader=Loader):
        start, end = token.start_mark, token.end_mark
        if start and end and start.index < end.index:
            for number in range(start.line, end.line):
                content_ends[number] = len(text)
            content_ends[end.line] = max(content_ends[end.line], end.column)

    for number, line in enumerate(text.split("\n")):
        column = content_ends[number]
        yield _Line(line[:column], line[column:])


def remove_fields(text: str, manifest: Any, kept: Any) -> str:
    """Return the text of a manifest without what `kept` lacks. The caller must check the result."""
    lines = text.split("\n")
    try:
        _edit_node(lines, yaml.compose(text, Loader=Loader), manifest, kept)
    except LookupError, yaml.YAMLError:
        return ""
    return "\n".join(lines)


def _edit_node(lines: list[str], node: Any, value: Any, kept: Any) -> None:
    """Edit the lines of a list or mapping from the bottom up, so that the positions of the nodes above stay true."""
    if value == kept or isinstance(node, yaml.ScalarNode):
        return
    # `{a: 1, b: 2}` has no line for each field, so it is written again as a whole.
    if node.flow_style:
        flow = yaml.safe_dump(kept, default_flow_style=True, sort_keys=False, allow_unicode=True, width=math.inf)
        start, end = node.start_mark, node.end_mark
        before, after = lines[start.line][: start.column], lines[end.line][end.column :]
        lines[start.line : end.line + 1] = [before + flow.strip() + after]
    elif isinstance(node, yaml.SequenceNode):
        for index in reversed(range(len(node.value))):
            item = node.value[index]
            if _is_emptied_block(item, kept[index]):
                _replace_with_empty(lines, item, item.start_mark, "{}")
            else:
                _edit_node(lines, item, value[index], kept[index])
    else:
        for key, inner in reversed(node.value):
            if key.value not in kept:
                _remove_entry(lines, key, inner)
            elif _is_emptied_block(inner, kept[key.value]):
                _replace_with_empty(lines, inner, key.end_mark, ": {}")
            else:
                _edit_node(lines, inner, value[key.value], kept[key.value])


def _is_emptied_block(node: Any, kept: Any) -> bool:
    """Return whether a block mapping loses all its fields. It then needs `{}`, or YAML would read it as null."""
    return kept == {} and isinstance(node, yaml.MappingNode) and not node.flow_style


def _replace_with_empty(lines: list[str], node: Any, start: Any, text: str) -> None:
    """Replace everything from the mark `start` to the end of a mapping, including the comments inside it."""
    end = _skip_inner_comments(lines, _find_last_line(node) + 1, node.start_mark.column - 1)
    lines[start.line : end] = [lines[start.line][: start.column] + text]


def _remove_entry(lines: list[str], key: Any, value: Any) -> None:
    """Remove a field with the comments above and inside it. If it starts a list item, the next field gets its dash."""
    first, column = key.start_mark.line, key.start_mark.column
    end = _skip_inner_comments(lines, max(first, _find_last_line(value)) + 1, column)
    before_key = lines[first][:column]
    starts_list_item = bool(before_key.strip())
    if starts_list_item:
        next_field = next((number for number in range(end, len(lines)) if _has_content(lines[number])), end)
        lines[next_field] = before_key + lines[next_field][column:]
    else:
        while first > 0 and lines[first - 1].startswith(f"{before_key}#"):
            first -= 1
    del lines[first:end]


def _skip_inner_comments(lines: list[str], end: int, column: int) -> int:
    """Return the line after the comments that follow a value and are inside its field, whose key is at `column`."""
    for number in range(end, len(lines)):
        if _is_comment(lines[number]) and _is_inside_field(lines[number], column):
            end = number + 1
        elif lines[number].strip():
            break
    return end


def _is_inside_field(comment: str, column: int) -> bool:
    """Return whether a comment is indented below a key, or is a disabled part of its value wherever the `#` is."""
    if comment.index("#") > column:
        return True
    uncommented = comment.replace("#", "", 1)
    content = uncommented.lstrip()
    indent = len(uncommented) - len(content)
    # YAML lets a list's dashes stand in the column of its key.
    if content.startswith("- "):
        return indent >= column
    # One more column allows for the space after `#`.
    return indent > column + 1


def _find_last_line(node: Any) -> int:
    """Return the last line of a value. The parser's end of a block is the start of whatever follows it."""
    while not isinstance(node, yaml.ScalarNode) and not node.flow_style:
        if isinstance(node, yaml.SequenceNode):
            node = node.value[-1]
        else:
            _key, node = node.value[-1]
    # A block scalar (`|`) ends at column 0 of the next line.
    line: int = node.end_mark.line
    return line - 1 if node.end_mark.column == 0 else line


def _is_comment(line: str) -> bool:
    return line.lstrip().startswith("#")


def _has_content(line: str) -> bool:
    return bool(line.strip()) and not _is_comment(line)
