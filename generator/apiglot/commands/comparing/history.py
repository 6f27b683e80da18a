"""Collect the history of an API from git tags. Nothing is written here."""

from __future__ import annotations

import glob
import os
import re
import tempfile
from collections.abc import Sequence
from functools import lru_cache, partial
from itertools import takewhile
from pathlib import Path

from msgspec.structs import replace

from apiglot.commands.comparing.compare import compare_sides
from apiglot.commands.comparing.git import GitRevision
from apiglot.commands.comparing.loading import Side, load_git_revision
from apiglot.commands.comparing.releases import record_release
from apiglot.errors import ConfigError, SourceError
from apiglot.model.api import Api, Release
from apiglot.record import Record
from apiglot.sources import ImportOptions, import_documents
from apiglot.workspace.source_files import read_documents
from apiglot.workspace.state import ProjectState, path_in_repository

_VERSION_TAG = re.compile(r"(?P<prefix>(?:[A-Za-z][\w/-]*[-/_])?)v?(?P<version>\d+(?:\.\d+)*)")
"""`v1.2`, `1.2.3`, `release-1.2` or `api/v1.2`, but not a pre-release such as `v1.2-rc.1`."""


class History(Record, frozen=True, kw_only=True):
    """The releases found in git."""

    api: Api
    """The model with these releases recorded."""
    releases: tuple[Release, ...]
    """Oldest first. The first tag is only the base of the second."""
    skipped: tuple[str, ...]
    """The tags that contain neither the model nor the sources."""


def collect_history(project: ProjectState, tags: Sequence[str], match: str) -> History:
    """Compare each tag with the one before it. Recorded releases with other names are kept.

    Raises:
        ConfigError: A tag does not exist, or fewer than two contain the API.
        ModelError: The model at a tag is invalid.
        SourceError: A source at a tag cannot be imported.
    """
    loaders = [lru_cache(maxsize=2)(partial(load, project)) for load in (_load_model, _load_sources)]
    api, previous = project.imported, ""
    releases: list[Release] = []
    skipped = []
    for tag in dict.fromkeys(tags) or _find_version_tags(project, match):
        if not any(load(tag) for load in loaders):
            skipped.append(tag)
            continue
        if previous:
            # Prefer sides of the same form: a model also has overlays, and may hold only a part of its sources.
            shared = [load for load in loaders[:1] if load(previous) and load(tag)] or loaders[::-1]
            before, after = (next(side for load in shared if (side := load(name))) for name in (previous, tag))
            changes = compare_sides(before, after, project).changes
            name = next((each.name for each in project.imported.releases if each.name == tag), _name_release(tag))
            api = record_release(replace(api, releases=()), changes, name, previous)
            releases += api.releases
        previous = tag
    if not releases:
        raise ConfigError(
            "Fewer than two version tags contain the model or the `sources` of apiglot.yml. "
            "Run `git fetch --tags`, set `sources`, or name the tags.",
            where="history",
        )
    merged = _merge_releases(project.imported.releases, releases[::-1])
    return History(api=replace(api, releases=merged), releases=tuple(releases), skipped=tuple(skipped))


def _find_version_tags(project: ProjectState, match: str) -> list[str]:
    tags = GitRevision(project.root, "HEAD").list_tags(match)
    found = [parts for tag in tags if (parts := _VERSION_TAG.fullmatch(tag))]
    series = {parts["prefix"]: parts.string for parts in found}
    if len(series) > 1:
        message = f"The tags form several series ({', '.join(series.values())}). Choose one, such as --match 'v*'."
        raise ConfigError(message, where="history")
    by_version = {_parse_version(parts.string): parts.string for parts in found}
    # A tag such as v1 beside v1.2 is a moving alias, not a release.
    aliases = {version[:1] for version in by_version if len(version) > 1}
    return [tag for version, tag in sorted(by_version.items()) if version not in aliases]


def _name_release(tag: str) -> str:
    parts = _VERSION_TAG.fullmatch(tag)
    return parts["version"] if parts else tag


def _parse_version(name: str) -> tuple[int, ...]:
    parts = _VERSION_TAG.fullmatch(name)
    return tuple(map(int, parts["version"].split("."))) if parts else ()


def _merge_releases(recorded: Sequence[Release], found: Sequence[Release]) -> tuple[Release, ...]:
    """Merge two lists, each newest first. A new release goes above its base, or else above the first lower version."""
    by_name = {each.name: each for each in found}
    merged = [by_name.pop(each.name, each) for each in recorded]
    for release in reversed(by_name.values()):
        version = _parse_version(release.name)
        older = (
            index
            for index, each in enumerate(merged)
            if each.name == _name_release(release.base) or () < _parse_version(each.name) < version
        )
        merged.insert(next(older, len(merged)), release)
    return tuple(merged)


def _load_model(project: ProjectState, tag: str) -> Side | None:
    side = load_git_revision(tag, project)
    return replace(side, catalogs=None) if side.texts else None


def _load_sources(project: ProjectState, tag: str) -> Side | None:
    """Import the `sources` of today's apiglot.yml as they were at a tag."""
    config, below = project.config, path_in_repository(project.root)
    top = (project.root / ("../" * below.count("/"))).resolve()
    paths = (Path(os.path.normpath(project.root.resolve() / path)) for _, path in sorted(config.sources.items()))
    patterns = [path.relative_to(top) for path in paths if path.is_relative_to(top)]
    if not patterns:
        return None
    # Whole directories are read, because a document can refer to the files beside it.
    folders = [_find_source_folder(top, pattern) for pattern in patterns]
    folders += [os.path.normpath(below + config.source_root)] if config.source_root else []
    options = ImportOptions(limits=config.limits, drop_internal=config.texts.drop_internal)
    with tempfile.TemporaryDirectory(prefix="apiglot-") as folder:
        GitRevision(top, tag, folders).write_files(Path(folder), *folders)
        present = [each for each in patterns if glob.glob(str(each), root_dir=folder, recursive=True)]  # noqa: PTH207
        try:
            documents = [
                document
                for each in present
                for document in read_documents(str(folder / each), config, Path(folder, below))
            ]
            return Side(name=tag, api=import_documents(documents, options=options).api) if documents else None
        except SourceError as error:
            raise SourceError(error.message, where=f"{tag}:{error.where}") from None


def _find_source_folder(top: Path, pattern: Path) -> str:
    literal = Path(*takewhile(lambda part: glob.escape(part) == part, pattern.parts))
    return (literal.parent if (top / literal).is_file() else literal).as_posix()
