"""Load the reference that `apiglot explain` queries.

Loading all of Kubernetes takes seconds, so the result is cached in `.apiglot/explain/` with a digest of its inputs.
"""
# ruff: noqa: PLC0415 - a cached answer must not pay for importing the model

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from hashlib import blake2b
from pathlib import Path
from typing import TYPE_CHECKING

import msgspec

from apiglot.bundled import PACKAGE_DIR
from apiglot.config import FILE_NAME, ConfigFile
from apiglot.document.query import Reference, build_reference
from apiglot.errors import ApiglotError
from apiglot.file_plan import File, Plan, apply_plan
from apiglot.file_stamps import stamp_files
from apiglot.i18n.shared_catalogs import list_shared_folders

if TYPE_CHECKING:
    from apiglot.workspace.state import ProjectState

_CACHE_FOLDER = Path(".apiglot", "explain")
_INPUT_SUFFIXES = (".yaml", ".yml", ".po", ".pot", ".csv", ".py", ".j2")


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
    from apiglot.workspace.state import ProjectState

    built = collect_reference(ProjectState(root), locale)
    with contextlib.suppress(ApiglotError):
        apply_plan(
            Plan(added=(File(path=locale, content=digest + msgspec.msgpack.encode(built)),)), root / _CACHE_FOLDER
        )
    return built


def collect_reference(project: ProjectState, locale: str) -> Reference:
    """Return the reference of a loaded project, without the cache."""
    from apiglot.commands.publishing.briefs import collect_briefs

    return build_reference(*collect_briefs(project, locale), project.languages.translations(locale))


def _digest_inputs(root: Path, config: ConfigFile, locale: str) -> bytes:
    """Hash the name, size and time of every file that an answer depends on, including Apiglot's code."""
    digest = blake2b(locale.encode(), digest_size=16)
    paths = (config.paths.model, config.paths.locales, config.paths.templates)
    shared = list_shared_folders(root, config.translations.shared)
    stamps = stamp_files((*(root / path for path in paths), *shared, PACKAGE_DIR), _INPUT_SUFFIXES)
    digest.update(ascii(stamps).encode())
    for name in (FILE_NAME, "mkdocs.yml", f"mkdocs.{locale}.yml"):
        with contextlib.suppress(OSError):
            digest.update((root / name).read_bytes())
    return digest.digest()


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
