"""Tell the files of a built site from the other files in its folder."""

from __future__ import annotations

import os
import re
import stat
from collections.abc import Iterable, Iterator
from fnmatch import fnmatch
from functools import cached_property
from itertools import chain
from pathlib import Path, PurePosixPath
from urllib.parse import unquote

from apiglot.errors import OutputError
from apiglot.files.ownership import read_record
from apiglot.files.plan import is_leftover, read_files
from apiglot.site.csp import POLICY_FILE

HOST_FILES = ("CNAME", "robots.txt")
"""Files that only work at the root of a site. They are copied there from the docs folder."""
_NEIGHBOURS = (*HOST_FILES, ".*", "_*", "*.html", "README*", "LICENSE*", "versions.json")
"""Files that are usual in a web root."""

# A site without a record is recognized by the following, which every release has written.
_CHOOSER = re.compile(rb"var codes = \[([^\]]*)\];.*location\.replace\(codes\[", re.DOTALL)
_PAGE = re.compile(rb"assets/reference\.css|var a=document\.links\[0\];if\(location\.protocol")
_ROOT_FILES = {
    "index.html": b"var codes = ",
    "404.html": b"var codes = ",
    "sitemap.xml": b"xmlns:xhtml",
    POLICY_FILE: b"default-src 'none'",
}
_FILE_NAME = re.compile(rb"[^\s\"'`/\\<>()=?#]+")
_PAGE_DATA = ("fields.json", "tree.json")
_LOCALE_FILES = (
    "assets/javascripts/*.min.js*",
    "assets/stylesheets/*.min.css*",
    "llms.txt",
    "schemas/*.json",
    "search/*.json",
    "sitemap.xml",
)


class SiteFiles:
    """The content of a site's folder. Paths are relative to it.

    Attributes:
        present: Every file, symbolic link and empty folder.
        own: The files that a build wrote, and that the next one may remove.
    """

    def __init__(self, folder: Path, locales: Iterable[str]) -> None:
        self._folder = folder
        entries = dict(list_entries(folder))
        self.present = frozenset(entries)
        chooser = _CHOOSER.search(self._read("index.html"))
        listed = re.findall(r"[\w-]+", chooser[1].decode(errors="replace")) if chooser else []
        # The chooser omits a locale with too few translations, and MkDocs can build one locale without a chooser.
        self._locales = {*listed, *(code for code in locales if _PAGE.search(self._read(f"{code}/404.html")))}
        record = read_record(folder, "site")
        self._root_files = _ROOT_FILES if chooser and record is None else {}
        self._recorded_locales = {path.partition("/")[0] for path in record or () if path.endswith("/404.html")}
        # After a merge, a record can lack a whole locale.
        recorded = (record or frozenset()).union(self._recognize(self._locales - self._recorded_locales))
        # A locale that a build kept from a site without a record is listed without its assets.
        unlisted = self.present - recorded
        self._recorded_locales -= {code for code in self._locales if f"{code}/assets/reference.css" in unlisted}
        self.own = frozenset(path for path in recorded & self.present if not entries[path])

    def may_replace(self, path: str) -> bool:
        """Return whether a build may overwrite a file.

        Without a record, the theme's assets and copies of the user's images have no signature. They are proved by the
        pages, style sheets and scripts that refer to them.
        """
        return path in self.own or path in self._referenced

    @cached_property
    def _referenced(self) -> set[str]:
        locales = self._locales - self._recorded_locales
        by_name: dict[str, list[str]] = {}
        for path in self.present - self.own:
            if path.partition("/")[0] in locales and not path.endswith(".html"):
                by_name.setdefault(path.rpartition("/")[2], []).append(path)

        found: list[str] = []
        for path in chain(self.own if by_name else (), found):
            if path.endswith((".html", ".css", ".js")):
                for name in set(_FILE_NAME.findall(self._read(path))):
                    found += by_name.pop(unquote(name), ())
        return set(found)

    def _recognize(self, locales: set[str]) -> Iterator[str]:
        yield from (path for path, signature in self._root_files.items() if signature in self._read(path))
        for path in self.present:
            locale, _, inner = path.partition("/")
            if locale not in locales:
                continue
            if any(fnmatch(inner, pattern) for pattern in _LOCALE_FILES):
                yield path
            elif path.endswith(".html") and _PAGE.search(self._read(path)):
                page = PurePosixPath(path)
                yield from map(str, (page, page.with_suffix(".md"), *map(page.with_name, _PAGE_DATA)))

    def _read(self, path: str) -> bytes:
        return read_files(self._folder, [path]).get(path, b"") if path in self.present else b""


def list_entries(folder: Path, prefix: str = "") -> Iterator[tuple[str, bool]]:
    """Yield the files, symbolic links and empty folders below a folder, each with whether it is or leads to a folder.

    `.git` counts as one entry.
    """
    try:
        entries = list(os.scandir(f"{folder}/{prefix}"))
    except FileNotFoundError:
        return
    if prefix and not entries:
        yield prefix.removesuffix("/"), True
    for entry in entries:
        if entry.is_dir(follow_symlinks=False) and entry.name != ".git" and os.access(entry, os.R_OK | os.X_OK):
            yield from list_entries(folder, f"{prefix}{entry.name}/")
        else:
            yield prefix + entry.name, entry.is_dir()


def check_site_folder(project: Path, site_dir: Path) -> None:
    """Reject a folder that was probably chosen by mistake: it has files, but neither a site nor a web root.

    Raises:
        OutputError: The folder cannot take a site.
        OSError: The folder cannot be examined.
    """
    if site_dir == project or site_dir in project.parents:
        raise OutputError("the site would replace the project; choose another folder", where=str(site_dir))
    try:
        # Since Python 3.14, `is_dir` and `exists` hide every error, such as a name that is too long.
        mode = site_dir.stat().st_mode
    except (FileNotFoundError, NotADirectoryError):
        return
    if not stat.S_ISDIR(mode):
        raise OutputError("is a file; choose a folder", where=str(site_dir))
    has_site = read_record(site_dir, "site") is not None or (site_dir / POLICY_FILE).is_file()
    for entry in () if has_site else sorted(site_dir.iterdir()):
        if not _belongs_in_web_root(entry):
            message = f"contains {entry.name}, which is not from a previous build; choose another folder or empty it"
            raise OutputError(message, where=str(site_dir))


def _belongs_in_web_root(entry: Path) -> bool:
    if entry.is_symlink() or is_leftover(entry.name) or any(fnmatch(entry.name, each) for each in _NEIGHBOURS):
        return True
    if not entry.is_dir():
        return False
    is_site = any(entry.glob("*.html"))
    return is_site or all(path.is_dir() or is_leftover(path.name) for path in entry.rglob("*"))
