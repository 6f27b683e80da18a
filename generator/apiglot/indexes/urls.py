"""URLs within one locale of a site."""

import posixpath
from functools import lru_cache

from apiglot.document.relative_paths import relate_path

REFERENCE = "reference/"
OPERATIONS = f"{REFERENCE}operations/"


@lru_cache(maxsize=4096)
def relative_url(target: str, base: str) -> str:
    """Return the link from one directory URL to a target. A directory keeps its final slash."""
    path = relate_path(target, base)
    is_directory = target.endswith("/") or not target
    return f"{path}/" if is_directory else path


def is_rename(source: str, target: str) -> bool:
    """Return whether a redirect leads from a page's former name, not from a kind's URL without a version.

    `core/old-v1/` to `core/pod-v1/` is a rename, and `core/pod/` to `core/pod-v1/` is not.
    """
    source, target = source.rstrip("/"), target.rstrip("/")
    unversioned_target, _, _ = target.rpartition("-")
    return posixpath.dirname(source) == posixpath.dirname(target) and source != unversioned_target
