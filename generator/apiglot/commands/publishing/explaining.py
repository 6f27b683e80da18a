"""Load the reference that `apiglot explain` queries.

Loading all of Kubernetes takes seconds, so the result is kept in the build cache.
"""
# ruff: noqa: PLC0415 - a cached answer must not pay for importing the model

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING

import msgspec

from apiglot.cache import InputFiles, digest_values, read_entry, read_file, write_entry
from apiglot.commands.publishing.site_url import describe_site_url
from apiglot.config import FILE_NAME, ConfigFile
from apiglot.document.query import Reference, build_reference
from apiglot.record import Record
from apiglot.site.records import CONFIG_FILE, config_path

if TYPE_CHECKING:
    from apiglot.workspace.state import ProjectState

_INDIRECT_SETTING = re.compile(rb"INHERIT|!ENV|!!python")
"""Syntax with which `site_url` can change although mkdocs.yml does not."""


class _CachedReference(Record, frozen=True, kw_only=True):
    key: str
    reference: Reference


def load_reference(root: Path, config: ConfigFile, locale: str) -> Reference:
    """Return the reference of the project in `root`, in one of its locales.

    Raises:
        ApiglotError: the project cannot be read.
    """
    files = InputFiles()
    name = f"explain-{locale}"
    files.add((root / FILE_NAME, root / CONFIG_FILE, config_path(root, locale)))
    for folder in (config.paths.model, config.paths.locales, config.paths.templates):
        files.add(files.list_folder(root / folder))
    files.add_shared_catalogs(root, config.translations.shared)
    key = digest_values(files.digests, *_describe_other_inputs(root, config, locale))
    entry = read_entry(root, name, _CachedReference)
    if entry and entry.key == key:
        return entry.reference
    from apiglot.workspace.state import ProjectState

    reference = collect_reference(ProjectState(root), locale)
    if not files.were_modified():
        write_entry(root, name, _CachedReference(key=key, reference=reference))
    return reference


def collect_reference(project: ProjectState, locale: str) -> Reference:
    """Return the reference of a loaded project, without the cache."""
    from apiglot.commands.publishing.briefs import collect_briefs

    _, briefs = collect_briefs(project, locale)
    return build_reference(project.visible.api, briefs, project.languages.translations(locale))


def _describe_other_inputs(root: Path, config: ConfigFile, locale: str) -> Iterator[object]:
    """Yield the inputs that few projects have, and that take long to read."""
    if config.examples:
        from apiglot.workspace.samples import read_samples

        yield msgspec.to_builtins(read_samples(root, config.examples, config.source_root).samples)
    settings = (read_file(path) or b"" for path in (root / CONFIG_FILE, config_path(root, locale)))
    if any(map(_INDIRECT_SETTING.search, settings)):
        yield describe_site_url(root, locale)


def choose_terminal_locale(locales: tuple[str, ...], environment: Mapping[str, str]) -> str:
    """Choose a locale by gettext's environment variables, or the first one if none matches."""
    names = ("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
    setting = next((environment[name] for name in names if environment.get(name)), "")
    for wanted in setting.split(":"):
        # `de_AT.UTF-8@euro` becomes `de-at`.
        code = wanted.partition(".")[0].partition("@")[0].replace("_", "-").lower()
        language = code.partition("-")[0]
        for locale in locales:
            if locale.replace("_", "-").lower() in {code, language}:
                return locale
    return locales[0]
