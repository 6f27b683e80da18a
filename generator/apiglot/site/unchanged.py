"""A locale for which nothing has changed is taken over from the site as it stands.

In: the record that the last build of a locale left in `.apiglot/built/`: each file and folder that it read, each file
that it wrote, with digests. Out: the files of the locale, if all of them are what they were. Nobody has to foresee what
a build reads: Python tells an audit hook of each file that is opened, whoever opens it. Only of hooks and plugins of
others it is not known that they look at files alone; a project with such is always built.

Where nothing has changed, a build of all of Kubernetes 1.36 in three locales takes 10 s instead of 24.
"""

from __future__ import annotations

import os
import shutil
import sys
import sysconfig
import time
from functools import cache
from hashlib import blake2b
from pathlib import Path
from typing import Any

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.utils import get_build_date

from apiglot.site.records import BuiltLocale

_PLUGINS = frozenset({"apiglot", "apiglot.watcher", "material/search"})
_ELSEWHERE = frozenset({"plugins", "site_dir", "theme"})
"""Settings that are looked at by themselves, or that no page shows."""
_BEYOND_FILES = frozenset({"socket.connect", "subprocess.Popen"})
_LISTINGS = frozenset({"os.listdir", "os.scandir"})
_OF_THE_ROOT = frozenset({"sitemap.xml", "sitemap.xml.gz"})
"""Files that are written again, or removed, once all locales are built."""
_INSTALLED = tuple(sysconfig.get_path(name) + os.sep for name in ("stdlib", "purelib", "platlib"))
_read: set[str] = set()
"""The files that this process opened to read and the folders that it listed since `note_reads`, and what it did that a
digest cannot tell."""


def note_reads() -> float:
    """Notes from now on what this process reads, and gives the time."""
    _listen()
    _read.clear()
    return time.time()


@cache
def _listen() -> None:
    sys.addaudithook(_note)


def _note(event: str, arguments: tuple[Any, ...]) -> None:
    if event in _BEYOND_FILES:
        _read.add(event)
    opened = event == "open" and not arguments[2] & (os.O_WRONLY | os.O_RDWR)
    # What is no path is the number of a file that is open already.
    if (opened or event in _LISTINGS) and isinstance(arguments[0], str | os.PathLike):
        _read.add(str(Path.cwd() / arguments[0]))


def read_files(folder: Path, started: float) -> dict[str, str]:
    """What a build into a folder has read, each with its digest; nothing where it may have looked at something else."""
    if _read & _BEYOND_FILES:
        return {}
    paths = {path for path in _read if not path.endswith(".pyc") and not Path(path).is_relative_to(folder)}
    paths |= {file for module in tuple(sys.modules.values()) if (file := getattr(module, "__file__", None))}
    found = {path: _input_digest(path) for path in sorted(paths)}
    # What was saved during the build may have been read before that.
    saved = any(digest and Path(path).stat().st_mtime > started for path, digest in found.items())
    return {} if saved else found


def besides_files(config: MkDocsConfig) -> str:
    """A digest of what a build knows without reading: its settings, the day, which locales have which pages.

    It is empty where hooks or plugins of others may look at anything.
    """
    if config.hooks or not _PLUGINS.issuperset(config.plugins):
        return ""
    settings = {name: value for name, value in config.items() if name not in _ELSEWHERE}
    options = {name: config.theme[name] for name in config.theme}
    theme = (config.theme.dirs, sorted(config.theme.static_templates), options)
    plugins = {name: dict(plugin.config) for name, plugin in config.plugins.items()}
    pages = sorted(map(str, Path(config.docs_dir).parent.rglob("*.md")))
    return _hash(repr((sys.version, get_build_date(), settings, theme, plugins, pages)).encode())


def written_files(folder: Path) -> dict[str, str]:
    """The files of a locale, relative to its folder, each with its digest."""
    paths = {path.relative_to(folder).as_posix(): path for path in folder.rglob("*") if not path.is_symlink()}
    return {name: _digest(path) for name, path in paths.items() if path.is_file() and name not in _OF_THE_ROOT}


def taken_over(last: BuiltLocale, standing: Path, folder: Path) -> bool:
    """Puts the files of a locale as it stands into a folder, unless the last build read or wrote something else.

    They are links where the file system has them: nothing writes into a file of a site, and the site that stands goes.
    """
    if not last.besides_files or not last.inputs:
        return False
    if any(_input_digest(path) != digest for path, digest in last.inputs.items()):
        return False
    if not last.files.items() <= written_files(standing).items():
        return False
    for name in last.files:
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        try:
            os.link(standing / name, folder / name)
        except OSError:
            shutil.copyfile(standing / name, folder / name)
    return True


def _input_digest(path: str) -> str:
    """Of what a build read. What is installed, a thousand files that nobody edits, goes by its size and times."""
    if not path.startswith(_INSTALLED):
        return _digest(Path(path))
    try:
        found = Path(path).stat()
    except OSError:
        return ""
    return f"{found.st_size} {found.st_mtime_ns} {found.st_ctime_ns}"


def _digest(path: Path) -> str:
    """Of the content of a file, or of the names in a folder; empty where there is neither."""
    try:
        names = sorted(each.name for each in path.iterdir()) if path.is_dir() else None
        return _hash(path.read_bytes() if names is None else os.fsencode("\0".join(names)))
    except OSError:
        return ""


def _hash(data: bytes) -> str:
    return blake2b(data, digest_size=16).hexdigest()
