"""Carry the comments of a YAML file over to a rewritten version of that file.

A comment belongs to the entry on its own line, or else to the next entry. List items are identified by name, so a
comment follows its field when fields are sorted, added or removed. A round-trip YAML library would not help here: the
new file is written from records, not by editing the old one.
"""

import re
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Container
from typing import NamedTuple

import yaml

from apiglot.model.storage.yaml_lines import NamedPath, YamlLines
from apiglot.model.storage.yaml_reader import Loader

_LINE_BREAK = re.compile("\r\n|[\n\r\x85\u2028\u2029]")
_HASH = re.compile(
    r"#(?<!\S#)"  # A `#` that starts a line or follows white space,
    r"(?! yaml-language-server: \$schema=[./]*\.schema/"  # but not that of a schema line,
    r"(?!overlay))"  # unless the schema is that of an overlay.
)
"""Where a comment can start. The schema line that Apiglot writes is not a user's comment."""


class Comment(NamedTuple):
    """One comment in a YAML file."""

    line: int
    """Counted from 0."""
    text: str
    inline: bool
    """Whether data precedes it on its line."""


def find_comments(text: str) -> list[Comment]:
    """Return the comments of a valid YAML text. A `#` inside a scalar is not a comment."""
    if not _HASH.search(text):
        return []
    # The start and end of each scalar, as (line, column). The sentinel gives every position a scalar before it.
    scalars = [((-1, 0), (-1, 0))]
    for token in yaml.scan(text, Loader=Loader):
        if isinstance(token, yaml.ScalarToken):
            start = token.start_mark
            end = token.end_mark
            assert start is not None
            assert end is not None
            # The header of a block scalar can have a comment.
            first = (start.line + 1, 0) if token.style in ("|", ">") else (start.line, start.column)
            scalars.append((first, (end.line, end.column)))
    comments = []
    for number, line in enumerate(_LINE_BREAK.split(text)):
        for match in _HASH.finditer(line):
            column = match.start()
            last_started = bisect_right(scalars, (number, column), key=lambda span: span[0]) - 1
            _, scalar_end = scalars[last_started]
            if (number, column) >= scalar_end:
                comments.append(Comment(number, line[column:].rstrip(), inline=bool(line[:column].strip())))
                break
    return comments


def copy_comments(old: str, new: str, *, skip: Container[str] = ()) -> str:
    """Return `new` with every comment of `old`. The comment of a removed entry moves to the enclosing entry.

    `skip` has the texts of comments to leave out.
    """
    comments = [comment for comment in find_comments(old) if comment.text not in skip]
    if not comments:
        return new
    # On the line `- name: b`, both an item and its key start. A comment belongs to the item.
    old_paths: dict[int, NamedPath] = {}
    for entry_path, line in YamlLines(old).entries.items():
        old_paths.setdefault(line - 1, entry_path)
    old_starts = sorted(old_paths)
    new_lines = YamlLines(new)
    lines = new.split("\n")
    comments_above: defaultdict[int, list[str]] = defaultdict(list)
    for comment in comments:
        following = bisect_left(old_starts, comment.line)
        if following == len(old_starts):
            # No entry follows, so the comment stays at the end of the file.
            comments_above[len(lines) - 1].append(comment.text)
            continue
        path = old_paths[old_starts[following]]
        number = new_lines.find_nearest(path) - 1
        if comment.inline and path in new_lines:
            lines[number] += f"  {comment.text}"
        else:
            comments_above[number].append(comment.text)
    for number, texts in comments_above.items():
        indent = " " * (len(lines[number]) - len(lines[number].lstrip(" ")))
        lines[number] = "".join(f"{indent}{text}\n" for text in texts) + lines[number]
    return "\n".join(lines)
