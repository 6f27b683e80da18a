"""What `apiglot explain` reads: the project's model in one locale, or the model that ships where there is no project.

In: a project's folder and a locale. Out: a Reference. Reading all of Kubernetes takes seconds, so what came of it is
kept in `.apiglot/explain/`, with a digest of the files that it was made of: the next answer takes 0.3 s, not 3.4.
"""
# ruff: noqa: PLC0415 - a kept reference is answered from without what made it

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterator, Mapping
from hashlib import blake2b
from pathlib import Path

import msgspec

from apiglot.config import FILE_NAME, ConfigFile
from apiglot.document.query import Reference, build_reference
from apiglot.errors import ApiglotError
from apiglot.tree import File, Plan, apply

_FOLDER = Path(".apiglot", "explain")


def reference(root: Path, config: ConfigFile, locale: str) -> Reference:
    """The model of the project in a folder, in one of its locales.

    Raises:
        ApiglotError: the project cannot be read.
    """
    digest = _digest(root, config, locale)
    kept = root / _FOLDER / locale
    with contextlib.suppress(OSError, msgspec.MsgspecError):
        data = kept.read_bytes()
        if data.startswith(digest):
            return msgspec.msgpack.decode(data[len(digest) :], type=Reference)
    made = _made(root, locale)
    with contextlib.suppress(ApiglotError):
        apply(Plan(added=(File(path=locale, content=digest + msgspec.msgpack.encode(made)),)), root / _FOLDER)
    return made


def _made(root: Path, locale: str) -> Reference:
    from apiglot.pipeline.generating import told
    from apiglot.pipeline.project import Project

    project = Project(root)
    return build_reference(*told(project, locale), project.languages.translations(locale))


def _digest(root: Path, config: ConfigFile, locale: str) -> bytes:
    """A digest of the names, sizes and times of every file that an answer may come from, our own code included."""
    digest = blake2b(locale.encode(), digest_size=16)
    paths = (config.paths.model, config.paths.locales, config.paths.templates)
    for folder in (*(root / path for path in paths), Path(__file__).parents[1]):
        for line in _stated(str(folder)):
            digest.update(line.encode(errors="surrogateescape"))
    for name in (FILE_NAME, "mkdocs.yml", f"mkdocs.{locale}.yml"):
        with contextlib.suppress(OSError):
            digest.update((root / name).read_bytes())
    return digest.digest()


def _stated(folder: str) -> Iterator[str]:
    """Name, size and time of each file below a folder."""
    with contextlib.suppress(OSError):
        for entry in sorted(os.scandir(folder), key=lambda entry: entry.name):
            if entry.is_dir(follow_symlinks=False):
                yield from _stated(entry.path)
            elif entry.name.endswith((".yaml", ".po", ".pot", ".csv", ".py", ".j2")):
                found = entry.stat()
                yield f"{entry.path} {found.st_size} {found.st_mtime_ns}\n"


def terminal_locale(locales: tuple[str, ...], environment: Mapping[str, str]) -> str:
    """The locale in which a terminal speaks, by the variables that gettext reads; the first one where none fits."""
    names = ("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
    stated = next((value for name in names if (value := environment.get(name))), "")
    for wanted in stated.split(":"):
        code = wanted.partition(".")[0].partition("@")[0].replace("_", "-").lower()
        for locale in locales:
            if locale.replace("_", "-").lower() in {code, code.partition("-")[0]}:
                return locale
    return locales[0]
