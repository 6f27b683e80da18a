"""Identify the installed code, so that nothing that it cached is used after an upgrade."""

import os
import sys
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from hashlib import sha256

from apiglot.bundled import PACKAGE_DIR, bundled_path
from apiglot.files.stamps import stamp_files


@cache
def identify_installation() -> str:
    """Return a digest of Python's version, the installed packages, and Apiglot's own files.

    Packages are identified by their versioned directory names. Apiglot may be a checkout, so its files are stamped.
    """
    # Outside a project, `explain` keeps its cache beside the built-in model.
    stamps = stamp_files((PACKAGE_DIR, bundled_path("templates")), skipped_folders=("__pycache__", ".apiglot"))
    packages = sorted(set(_list_packages()))
    return sha256(repr((sys.version, packages, stamps)).encode()).hexdigest()


def _list_packages() -> Iterator[str]:
    for folder in sys.path:
        with suppress(OSError):
            yield from (name for name in os.listdir(folder or ".") if name.endswith(".dist-info"))  # noqa: PTH208
