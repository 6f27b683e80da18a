"""Load the reference that `apiglot explain` queries.

Loading all of Kubernetes takes seconds, so the result is kept in the build cache.
"""
# ruff: noqa: PLC0415 - a cached answer must not pay for importing the model

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING

from apiglot.config import FILE_NAME, ConfigFile
from apiglot.document.query import Reference, build_reference
from apiglot.i18n.shared_catalogs import list_shared_files
from apiglot.record import Record
from apiglot.site.cache import InputFiles, digest_values, read_entry, walk, write_entry
from apiglot.site.records import CONFIG_FILE, config_path

if TYPE_CHECKING:
    from apiglot.workspace.state import ProjectState


class _Entry(Record, frozen=True, kw_only=True):
    key: str
    reference: Reference


def load_reference(root: Path, config: ConfigFile, locale: str) -> Reference:
    """Return the reference of the project in `root`, in one of its locales.

    Raises:
        ApiglotError: the project cannot be read.
    """
    files, name = InputFiles(_list_inputs(root, config, locale)), f"explain-{locale}"
    key = digest_values(files.digests)
    if (entry := read_entry(root, name, _Entry)) and entry.key == key:
        return entry.reference
    from apiglot.workspace.state import ProjectState

    reference = collect_reference(ProjectState(root), locale)
    if not files.were_modified():
        write_entry(root, name, _Entry(key=key, reference=reference))
    return reference


def collect_reference(project: ProjectState, locale: str) -> Reference:
    """Return the reference of a loaded project, without the cache."""
    from apiglot.commands.publishing.briefs import collect_briefs

    return build_reference(*collect_briefs(project, locale), project.languages.translations(locale))


def _list_inputs(root: Path, config: ConfigFile, locale: str) -> Iterator[str | Path]:
    yield from (root / FILE_NAME, root / CONFIG_FILE, config_path(root, locale))
    for folder in (config.paths.model, config.paths.locales, config.paths.templates):
        yield from walk(root / folder)
    yield from list_shared_files(root, config.translations.shared)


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
