"""The files that a web host, a browser or a crawler looks for at the root of a site, such as `_redirects`.

They are the only files that are published from the docs folder itself, and not from the folder of a language.
"""

import os
import re
from collections.abc import Iterator
from pathlib import Path

WELL_KNOWN = ".well-known"
ALWAYS_COPIED = ("CNAME", "robots.txt", "llms.txt")
"""Published sites rely on these being copied even if they are links, or if `exclude_docs` has `*.txt`."""
_NAMES = frozenset({"_headers", "_redirects", "favicon.ico", WELL_KNOWN, "BingSiteAuth.xml"})
_VERIFICATION = re.compile(r"(google|naver|yandex_)[0-9a-f]{4,}\.html|baidu_verify_[\w-]+\.html")
"""A search engine's proof of ownership, such as `google0123abcd.html`, but not a page such as `google-cloud.html`."""


def is_host_file(path: str) -> bool:
    """Return whether a path, relative to the root of a site, is one of these files or is in `.well-known/`."""
    name = path.partition("/")[0]
    is_known = name in ALWAYS_COPIED or name in _NAMES or bool(_VERIFICATION.fullmatch(name))
    return is_known and name in {path, WELL_KNOWN}


def list_host_files(folder: Path, project: Path) -> list[str]:
    """Return the sorted paths of the host files at the top of a folder, whatever `exclude_docs` says.

    A link to a folder outside the project is listed itself, in place of its content.
    """
    names = [path.name for path in folder.glob("*") if is_host_file(path.name) and path.is_file()]
    if (folder / WELL_KNOWN).is_dir():
        names += _walk(folder, WELL_KNOWN, project)
    return sorted(names)


def leaves_project(folder: Path, name: str, project: Path) -> bool:
    """Return whether a link takes an entry of a folder out of both that folder and the project."""
    target = Path(os.path.realpath(folder / name))
    return not (target.is_relative_to(project.resolve()) or target.is_relative_to(folder.resolve()))


def _walk(folder: Path, name: str, project: Path) -> Iterator[str]:
    path = folder / name
    if leaves_project(folder, name, project) or path.is_file():
        yield name
    elif path.is_dir() and not _is_circular(path):
        # As elsewhere in MkDocs, a hidden file such as .gitkeep is not published.
        for entry in path.glob("[!.]*"):
            yield from _walk(folder, f"{name}/{entry.name}", project)


def _is_circular(folder: Path) -> bool:
    return any(map(folder.samefile, folder.parents))
