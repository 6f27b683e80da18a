"""Choose the tags whose users a change may break. One tag too many only makes the gate stricter."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

from apiglot.commands.comparing.sides.git import GitRevision
from apiglot.commands.comparing.sides.tags import VERSION_TAG

_DOTTED_VERSION = re.compile(r"(?P<prefix>.*?)v?(?P<version>\d+(?:\.\d+)+)(?P<suffix>.*)")
_PRE_RELEASE = re.compile(r"alpha|beta|rc|pre|dev|snapshot|nightly|^[-.]?[abm]\d", re.IGNORECASE)


class _Tag(NamedTuple):
    version: tuple[int, ...]
    series: str
    """What precedes the version, such as `chart-`. Empty for `v1.2`."""
    name: str


def find_release_tags(base: GitRevision, revision: GitRevision) -> list[str]:
    """Return the last release, followed by the other tags that may have something that it lacks.

    The last release shares the most history with the base, also if it was tagged on a release branch. The others
    are the last release without a prefix, and the tags that were made on other branches since: they have backports.
    """
    has_own_commits = revision.count_commits_missing_from(base.commit)
    later = set(base.list_tags("*", f"--contains={revision.commit}")) if has_own_commits else set()
    dates = base.list_tag_dates()
    tags = {tag for name in dates.keys() - later if (tag := _parse_tag(name))}
    merged = _select_merged(tags, base)
    own = _select_merged(tags, revision) - merged
    elsewhere = _keep_highest(tags - merged - own)

    forks = {tag: fork for tag in (*_keep_highest(merged), *elsewhere) if (fork := base.find_fork(tag.name))}
    ranked = sorted(forks, key=lambda tag: (forks[tag].depth, not tag.series, tag), reverse=True)
    if not ranked:
        return []
    nearest = [ranked[0], *[tag for tag in ranked if not tag.series][:1]]
    since = min(forks[tag].date for tag in nearest)
    recent = [tag for tag in elsewhere if tag in forks and dates[tag.name] >= since]
    return list(dict.fromkeys(tag.name for tag in (*nearest, *recent, *_keep_highest(own))))


def _parse_tag(name: str) -> _Tag | None:
    """Return the parts of a release's tag, such as `v1.2`, `shop@1.2` or `v1.2.0+build.5`."""
    parts = VERSION_TAG.fullmatch(name) or _DOTTED_VERSION.fullmatch(name)
    if parts is None or _PRE_RELEASE.search(parts.groupdict().get("suffix", "")):
        return None
    return _Tag(tuple(map(int, parts["version"].split("."))), parts["prefix"], name)


def _select_merged(tags: set[_Tag], commit: GitRevision) -> set[_Tag]:
    names = set(commit.list_tags("*", f"--merged={commit.commit}"))
    return {tag for tag in tags if tag.name in names}


def _keep_highest(tags: Iterable[_Tag]) -> list[_Tag]:
    """Return the last patch release of each minor version in each series."""
    return list({(tag.series, tag.version[:2]): tag for tag in sorted(tags)}.values())
