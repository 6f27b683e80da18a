"""The example beside the field tree, with each key linked to its field.

The key `replicas` below `spec` becomes `<a href="#path=spec.replicas">replicas</a>`. The YAML parser supplies only the
positions, and the tags are inserted into the original text.
"""

from collections.abc import Iterator
from html import escape
from urllib.parse import quote

import yaml

_LOADER = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_STRING = "tag:yaml.org,2002:str"

_Path = tuple[str | int, ...]
_Markup = tuple[yaml.Node, str, str]
"""A scalar, and the start and end tags around it."""


def link_example(text: str) -> str:
    """Return YAML as HTML for a `pre` element, keeping its layout and comments. Invalid YAML is only escaped."""
    try:
        root = next(iter(yaml.compose_all(text, _LOADER)), None)
    except yaml.YAMLError:
        root = None
    parts: list[str] = []
    done = 0
    scalars = _mark_up(root, path=(), seen=set()) if root else ()
    for node, start_tag, end_tag in scalars:
        start, end = node.start_mark.index, node.end_mark.index
        # An omitted value has no text, and a key that is an alias has the earlier position of its anchor.
        if done <= start < end:
            parts += (escape(text[done:start]), start_tag, escape(text[start:end]), end_tag)
            done = end
    return "".join((*parts, escape(text[done:]))).rstrip()


def _mark_up(node: yaml.Node, path: _Path, seen: set[yaml.Node]) -> Iterator[_Markup]:
    """Yield each key and scalar value in the order of the text, with the tags to put around it."""
    if node in seen:  # An alias.
        return
    seen.add(node)
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            if isinstance(key, yaml.ScalarNode):
                key_path = (*path, key.value)
                yield key, f'<a href="#path={quote(_join(key_path))}">', "</a>"
                yield from _mark_up(value, key_path, seen)
    elif isinstance(node, yaml.SequenceNode):
        for index, item in enumerate(node.value):
            yield from _mark_up(item, (*path, index), seen)
    else:
        # YAML fragments reuse these values. Taking them from first items only keeps them consistent with each other.
        in_first_item = all(step == 0 for step in path if isinstance(step, int))
        reusable = in_first_item and node.start_mark.line == node.end_mark.line
        attribute = f' data-value="{escape(_join(path))}"' if reusable else ""
        css_class = "string" if node.tag == _STRING else "literal"
        yield node, f'<span class="{css_class}"{attribute}>', "</span>"


def _join(path: _Path) -> str:
    return ".".join(step for step in path if isinstance(step, str))
