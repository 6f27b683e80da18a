"""Change the items of one list in a YAML file, and leave all other lines as their author wrote them.

The list is cut into one chunk of lines for each item. When an import adds a parameter to parameters.yaml, only that
chunk is generated. The result is parsed again, and is used only if it has the expected data.
"""

import textwrap
from collections.abc import Callable, Hashable, Sequence
from itertools import pairwise
from typing import Any

import yaml

from apiglot.errors import ModelError
from apiglot.model.storage.comments import copy_comments, find_comments
from apiglot.model.storage.yaml_reader import Loader, parse_yaml
from apiglot.model.storage.yaml_writer import dump_data

_Item = dict[str, Any]


def splice_list(text: str, key: str, items: Sequence[_Item], identify: Callable[[_Item], Hashable]) -> str | None:
    """Return `text` with `items` under the top-level `key`, or None if its layout needs a rewrite of the file.

    An item that the file already has keeps its lines, with the comments above it.
    """
    data = parse_yaml(text, where="")
    lines = (text.removesuffix("\n") + "\n").splitlines(keepends=True)
    bounds, indent = _locate_items(text, lines, key)
    if not bounds:
        return None
    chunks = ("".join(lines[start:end]) for start, end in pairwise(bounds))
    written = {identify(item): (item, chunk) for item, chunk in zip(data[key], chunks, strict=True)}
    newline = "\r\n" if "\r\n" in text else "\n"
    parts = lines[: bounds[0]]
    for item in items:
        old_item, chunk = written.pop(identify(item), (None, ""))
        if item != old_item:
            _, _, dumped = dump_data({key: [item]}).partition("\n")  # Without the line of the key.
            commented = copy_comments(chunk.replace(newline, "\n"), dumped)
            chunk = textwrap.indent(commented, indent).replace("\n", newline)
        parts.append(chunk)
    # The comments of removed items move to the end of the list.
    for _, removed in written.values():
        parts += (f"{indent}{comment.text}{newline}" for comment in find_comments(removed))
    spliced = "".join((*parts, *lines[bounds[-1] :]))
    try:
        return spliced if parse_yaml(spliced, where="") == data | {key: list(items)} else None
    except ModelError:
        return None


def _locate_items(text: str, lines: Sequence[str], key: str) -> tuple[list[int], str]:
    """Return the first line of each item and the line after the list, and the indentation of the dashes.

    There are no lines unless each item starts on the line of its dash.
    """
    root: Any = yaml.compose(text, Loader=Loader)
    key_nodes = [key_node for key_node, _ in root.value]
    position = [key_node.value for key_node in key_nodes].index(key)
    _, sequence = root.value[position]
    starts = [item.start_mark.line for item in sequence.value]
    if not starts or not all(lines[start].lstrip().startswith("- ") for start in starts):
        return [], ""
    later_keys = key_nodes[position + 1 :]
    end = later_keys[0].start_mark.line if later_keys else len(lines)
    comment_lines = {comment.line for comment in find_comments(text) if not comment.inline}
    bounds = []
    # Move each boundary up, past the comments and blank lines that precede the item.
    for start in (*starts, end):
        above = reversed(range(start))
        last_data_line = next(line for line in above if lines[line].strip() and line not in comment_lines)
        bounds.append(last_data_line + 1)
    return bounds, " " * sequence.start_mark.column
