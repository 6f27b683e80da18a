"""Choose the release that the home page names and the kinds that it leads with."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from apiglot.document.nodes import GroupPage
from apiglot.model.api import Api, Source

_MAIN_KUBERNETES_KINDS = (
    "core/Pod",
    "apps/Deployment",
    "core/Service",
    "core/ConfigMap",
    "core/Secret",
    "networking.k8s.io/Ingress",
    "apps/StatefulSet",
    "apps/DaemonSet",
    "batch/Job",
    "batch/CronJob",
    "core/PersistentVolumeClaim",
    "core/Namespace",
)
_SMALL_API = 12
"""An API with at most this many kinds features all of them."""


def name_release(api: Api, configured: str) -> str:
    """Return the API's title with its release, such as `Kubernetes 1.36`, or "" if nothing states the release."""
    release = configured or (api.releases[0].name if api.releases else "")
    if release:
        return release if " " in release else f"{api.title} {release}".strip()
    # The version of one source says nothing about the others.
    versions = set(map(_find_version, api.sources))
    return f"{api.title} {versions.pop()}".strip() if len(versions) == 1 and all(versions) else ""


def _find_version(source: Source) -> str:
    if source.version not in {"", "unversioned"}:
        return source.version
    # The documents in Kubernetes' repository have no version, so people put it in the name: kubernetes-1.36.json.
    named = re.match(rf"{re.escape(source.title)}[-_](v?\d+(?:\.\d+)+)", source.name, re.IGNORECASE)
    return named[1] if named else ""


def kind_names(group: str, kind: str) -> tuple[str, str]:
    """Return the names by which the `featured_kinds` setting can refer to a kind."""
    return kind, f"{group or 'core'}/{kind}"


def choose_featured(groups: Iterable[GroupPage], configured: Sequence[str]) -> tuple[str, ...]:
    """Return the `src_uri` of each featured kind. `apiglot check` reports configured names that match nothing."""
    kinds = {row.src_uri: kind_names(page.group, row.title) for page in groups for row in page.kinds}
    featured = [uri for name in configured or _MAIN_KUBERNETES_KINDS for uri, names in kinds.items() if name in names]
    if not configured and len(kinds) <= _SMALL_API:
        featured += kinds
    return tuple(dict.fromkeys(featured))
