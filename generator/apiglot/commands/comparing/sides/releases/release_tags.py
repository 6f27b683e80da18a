"""Choose the last release among the tags, and explain why it may not be the version that users have.

A series is the prefix of a tag. For sources in `api/`, `v0.3.0` and `api/v0.3.0` are releases of the API, but
`cli/v0.3.0` may belong to another component of the repository.
"""

import re
from collections.abc import Collection
from pathlib import PurePosixPath
from typing import NamedTuple

from apiglot.changes.reports.advice import quote_tag
from apiglot.commands.comparing.sides.git import GitRevision
from apiglot.commands.comparing.sides.releases.tags import VERSION_TAG

MAX_AGE_DAYS = 180
"""Users are unlikely to have waited longer than this for a release. They may well run the main branch."""
DAY_SECONDS = 24 * 60 * 60

_DOTTED_VERSION = re.compile(r"(?P<prefix>.*?)[vV]?(?P<version>\d+(?:\.\d+)+)(?P<suffix>.*)")
"""`shop@1.2` or `v1.2.0-rc.1`. A suffix marks a pre-release."""
_PLAIN_PREFIXES = ("", "release", "releases", "version")


class LastRelease(NamedTuple):
    """The tag that changes are compared with first."""

    name: str
    age_days: int
    doubt: str
    """Why it is no evidence of what users have, as a clause that follows "because". Empty if it is."""


class _VersionTag(NamedTuple):
    version: tuple[int, ...]
    is_final: bool
    series: str
    """What precedes the version, such as `chart`. Empty for `v1.2`."""


def find_last_release(base: GitRevision, sources: Collection[str], now: int) -> LastRelease | None:
    """Return the highest recent version of the API, on any branch, or else the version tag that comes closest to it.

    Args:
        base: The base of the comparison.
        sources: The paths of the API from the top of the repository. A tag's prefix may name one of their folders.
        now: The Unix time of the revision.
    """
    own_series = _list_own_series(sources)
    later_tags = _list_later_tags(base)
    ranked = []
    for name, date in base.list_tag_dates().items():
        tag = _parse_tag(name)
        if not tag:
            continue
        age_days = max(now - date, 0) // DAY_SECONDS
        is_own = tag.series in own_series
        is_earlier = name not in later_tags
        # Among recent tags the highest version wins, and among stale ones the youngest.
        staleness = age_days if age_days > MAX_AGE_DAYS else 0
        rank = (is_own, is_earlier, -staleness, tag.version, tag.is_final, date)
        doubt = _describe_doubt(name, age_days, is_own=is_own, is_earlier=is_earlier)
        ranked.append((rank, LastRelease(name, age_days, doubt)))

    for _, release in sorted(ranked, reverse=True):
        shares_history = base.find_fork_date(release.name) is not None
        if shares_history:
            return release
    return None


def list_final_releases(base: GitRevision, sources: Collection[str]) -> list[str]:
    """Return the API's version tags from the lowest to the highest, without pre-releases. See `find_last_release`."""
    own_series = _list_own_series(sources)
    releases = []
    for name in set(base.list_tags("*")) - _list_later_tags(base):
        tag = _parse_tag(name)
        if tag and tag.is_final and tag.series in own_series:
            releases.append((tag.version, name))
    return [name for _, name in sorted(releases)]


def _list_own_series(sources: Collection[str]) -> set[str]:
    series = {*_PLAIN_PREFIXES}
    for source in map(PurePosixPath, sources):
        series.update(str(folder).lower() for folder in (source, *source.parents))
    return series


def _list_later_tags(base: GitRevision) -> set[str]:
    """Return the tags that descend from the base. A pull request must not be able to tag its own release."""
    return set(base.list_tags("*", f"--contains={base.commit}", f"--no-merged={base.commit}"))


def _describe_doubt(name: str, age_days: int, *, is_own: bool, is_earlier: bool) -> str:
    if not is_own:
        return f"tags like {quote_tag(name)} may be those of another component"
    if not is_earlier:
        return "no release tag is older than the base"
    if age_days > MAX_AGE_DAYS:
        return f"the last release, {quote_tag(name)}, is {age_days} days old, and the limit is {MAX_AGE_DAYS}"
    return ""


def _parse_tag(name: str) -> _VersionTag | None:
    """Return the parts of a version tag, such as `v1.2`, `shop@1.2` or `v1.2.0-rc.1`."""
    parts = _DOTTED_VERSION.fullmatch(name) or VERSION_TAG.fullmatch(name)
    if parts is None:
        return None
    version = tuple(map(int, parts["version"].split(".")))
    suffix = parts.groupdict().get("suffix")
    return _VersionTag(version, is_final=not suffix, series=parts["prefix"].rstrip("-/_@").lower())
