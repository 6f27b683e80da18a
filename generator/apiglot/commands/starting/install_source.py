"""Find out where Apiglot was installed from, so that a generated workflow can install the same code.

Apiglot is not on PyPI. Installing it by name would fail, or run the code of whoever registers that name.
"""

from __future__ import annotations

import json
from importlib.metadata import distribution
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit
from urllib.request import url2pathname


def find_install_source(repository: Path) -> str:
    """Return an argument for `pip install` that works in a checkout of `repository`, or "" if none is known."""
    try:
        return format_install_source(json.loads(distribution("apiglot").read_text("direct_url.json") or ""), repository)
    except (ValueError, KeyError):
        return ""


def format_install_source(origin: dict[str, Any], repository: Path) -> str:
    """Convert the installer's record of a package's origin (direct_url.json, PEP 610) to a pip argument."""
    url = urlsplit(origin["url"])
    if url.scheme == "file":
        path, top = Path(url2pathname(url.path)).resolve(), repository.resolve()
        return f"./{path.relative_to(top).as_posix()}" if path.is_relative_to(top) and "vcs_info" not in origin else ""
    # A runner has no SSH key, and user information or a query may hold a secret that must not be committed.
    if url.scheme != "https" or "@" in url.netloc or url.query:
        return ""
    subdirectory = f"#subdirectory={origin['subdirectory']}" if "subdirectory" in origin else ""
    if vcs := origin.get("vcs_info"):
        return f"{vcs['vcs']}+{origin['url']}@{vcs['commit_id']}{subdirectory}"
    return f"{origin['url']}{subdirectory}"
