"""Name the right file when MkDocs reports a link to `pod-v1/index.md`, which a split kind had up to 0.20.0."""

from __future__ import annotations

import re
from collections.abc import Container

_INDEX_FILE = re.compile(r"'([^']+)/index\.md'")
"""`'reference/core/pod-v1/index.md'`, as MkDocs quotes the target of a link or an entry of `nav`."""


def add_file_advice(message: str, parents: Container[str]) -> str:
    """Return a message of MkDocs with any advice. `parents` has the paths of the pages that have subpages."""
    files = [f"{stem}.md" for stem in _INDEX_FILE.findall(message) if f"{stem}.md" in parents]
    return f"{message} The file of that page is '{files[0]}'." if files and "not found" in message else message
