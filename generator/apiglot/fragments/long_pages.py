"""Divide the sections of a long page into batches, which the browser lays out one at a time.

The theme measures every heading and code block when it starts. On the page of a Pod, that alone would block a phone
for seconds. assets/batches.js hides the batches until then.
"""

import re
from itertools import pairwise

import jinja2

LONG_PAGE = 100_000
"""In characters of HTML."""
_BATCH_SIZE = 20_000
"""A batch ends at the first section heading after this many characters."""
BATCH_SCRIPT = "assets/batches.js"
_COMMENT_OR_INDENTATION = re.compile(r"^\s*//.*\n|^ +", re.MULTILINE)
_HIGHLIGHTED_PUNCTUATION = re.compile(r'<span class="(?:p|se|s2)">([:\\"])</span>')
"""Such as `<span class="p">:</span>` in code. Without these elements, the page of a Pod is 15 kB smaller."""
# Markdown escapes `<` in text, so these are always tags.
_TAG = re.compile(r"<(?P<heading>h[23]) |<(?P<end>/?)(?:div|details|section|aside|blockquote|dl|ul|ol|table|article)\b")
"""The start of a section heading, `<h2 id="a">`, or a tag of a container, such as `<dl>` or `</div>`."""


def batch_sections(html: str, env: jinja2.Environment) -> str:
    """Put the sections of a long page into batches. `html` is the page from some point inside its article onwards."""
    bounds = _find_bounds(html) if len(html) > LONG_PAGE else []
    if not bounds or bounds[-1] - bounds[0] < LONG_PAGE:
        return html
    assert env.loader is not None
    source, _, _ = env.loader.get_source(env, BATCH_SCRIPT)
    script = shorten_script(source)
    batches = "".join(f'<div class="batch">{html[start:end]}</div>' for start, end in pairwise(bounds))
    batches = _HIGHLIGHTED_PUNCTUATION.sub(r"\1", batches)
    before, after = html[: bounds[0]], html[bounds[-1] :]
    return f"{before}<script>{script}</script>{batches}{after}"


def shorten_script(source: str) -> str:
    """Return the batch script as a page includes it, without comments and indentation."""
    return _COMMENT_OR_INDENTATION.sub("", source)


def _find_bounds(html: str) -> list[int]:
    """Return where each batch starts, and where the last one ends. A heading inside another element starts none."""
    bounds: list[int] = []
    depth = 0
    for tag in _TAG.finditer(html):
        if tag["heading"]:
            needs_new_batch = not bounds or tag.start() - bounds[-1] > _BATCH_SIZE
            if depth == 0 and needs_new_batch:
                bounds.append(tag.start())
        elif tag["end"]:
            depth -= 1
        else:
            depth += 1
        # This end tag closes the element in which the HTML began.
        if depth < 0:
            return [*bounds, tag.start()] if bounds else []
    return []
