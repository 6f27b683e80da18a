"""Load the reference that `apiglot explain` queries.

Loading all of Kubernetes takes seconds, so the result is cached in `.apiglot/explain/` with a digest of its inputs.
"""
# ruff: noqa: PLC0415 - a cached answer must not pay for importing the pipeline

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterator, Mapping
from hashlib import blake2b
from pathlib import Path

import msgspec

from apiglot.bundled import PACKAGE_DIR
from apiglot.config import FILE_NAME, ConfigFile
from apiglot.document.query import Reference, build_reference
from apiglot.errors import ApiglotError
from apiglot.file_plan import File, Plan, apply_plan
from apiglot.i18n.shared_catalogs import list_shared_folders

_CACHE_FOLDER = Path(".apiglot", "explain")


def load_reference(root: Path, config: ConfigFile, locale: str) -> Reference:
    """Return the reference of the project in `root`, in one of its locales.

    Raises:
        ApiglotError: the project cannot be read.
    """
    digest = _digest_inputs(root, config, locale)
    cache = root / _CACHE_FOLDER / locale
    with contextlib.suppress(OSError, msgspec.MsgspecError):
        data = cache.read_bytes()
        if data.startswith(digest):
            return msgspec.msgpack.decode(data[len(digest) :], type=Reference)
    built = _build_reference(root, locale)
    with contextlib.suppress(ApiglotError):
        apply_plan(
            Plan(added=(File(path=locale, content=digest + msgspec.msgpack.encode(built)),)), root / _CACHE_FOLDER
        )
    return built


def _build_reference(root: Path, locale: str) -> Reference:
    from apiglot.commands.publishing.briefs import collect_briefs
    from apiglot.workspace.state import ProjectState

    project = ProjectState(root)
    return build_reference(*collect_briefs(project, locale), project.languages.translations(locale))


def _digest_inputs(root: Path, config: ConfigFile, locale: str) -> bytes:
    """Hash the name, size and time of every file that an answer depends on, including Apiglot's code."""
    digest = blake2b(locale.encode(), digest_size=16)
    paths = (config.paths.model, config.paths.locales, config.paths.templates)
    shared = list_shared_folders(root, config.translations.shared)
    for folder in (*(root / path for path in paths), *shared, PACKAGE_DIR):
        for line in _list_file_stats(str(folder)):
            digest.update(line.encode(errors="surrogateescape"))
    for name in (FILE_NAME, "mkdocs.yml", f"mkdocs.{locale}.yml"):
        with contextlib.suppress(OSError):
            digest.update((root / name).read_bytes())
    return digest.digest()


def _list_file_stats(folder: str) -> Iterator[str]:
    with contextlib.suppress(OSError):
        for entry in sorted(os.scandir(folder), key=lambda entry: entry.name):
            if entry.is_dir(follow_symlinks=False):
                yield from _list_file_stats(entry.path)
            elif entry.name.endswith((".yaml", ".yml", ".po", ".pot", ".csv", ".py", ".j2")):
                found = entry.stat()
                yield f"{entry.path} {found.st_size} {found.st_mtime_ns}\n"


def choose_terminal_locale(locales: tuple[str, ...], environment: Mapping[str, str]) -> str:
    """Choose a locale by gettext's environment variables, or the first one if none matches."""
    names = ("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
    setting = next((value for name in names if (value := environment.get(name))), "")
    for wanted in setting.split(":"):
        code = wanted.partition(".")[0].partition("@")[0].replace("_", "-").lower()
        for locale in locales:
            if locale.replace("_", "-").lower() in {code, code.partition("-")[0]}:
                return locale
    return locales[0]
