"""The records that a comparison produces."""

import hashlib
from collections.abc import Iterable
from typing import Literal

from apiglot.model.types import GroupVersionKind, Json
from apiglot.record import Record

Level = Literal["error", "warning", "info", "note", "hidden"]
LEVELS: tuple[Level, ...] = ("error", "warning", "info", "note", "hidden")
"""Most severe first. A note never fails a run, and hidden changes appear only in the JSON report."""

Effect = Literal["breaking", "may-break", "compatible"]
EFFECTS: tuple[Effect, ...] = ("breaking", "may-break", "compatible")

Direction = Literal["", "request", "response", "both"]
"""Where a REST API uses a value. Empty for Kubernetes objects, which clients both write and read."""

Outcome = Literal["refused", "pruned", "changed", "unserved"]

Owner = tuple[GroupVersionKind | None, str]
"""The `gvk` and the `page` of an operation."""


class Counterexample(Record, frozen=True, kw_only=True):
    """A manifest that worked with the base and does not work the same way with the revision."""

    manifest: Json
    outcome: Outcome
    """`changed` means that the server stores another value, for example a new default."""
    path: tuple[str | int, ...] = ()
    """The keys and indexes that lead to the affected value."""
    message: str = ""
    previous: Json | None = None
    """The existing object, if the manifest only fails as an update."""
    subresource: str = ""
    """`status` if the manifest has to be sent to that subresource."""


class Wording(Record, frozen=True, kw_only=True):
    """How reports show a change. It affects no verdict, no fingerprint and no JSON. An empty text means the usual."""

    sentence: str = ""
    """In place of the rule's sentence, with the same placeholders."""
    label: str = ""
    type: str = ""
    """The name of the definition or, for a change to security, the credential."""
    base: str = ""
    revision: str = ""
    page: str = ""
    """The title of the page of a common type."""
    reason: str = ""
    """For a changed union, the difference inside it that breaks clients. For a new group, its kinds."""
    follows_alternative: bool = False
    """For a discriminator's value, whether it was added or removed together with the alternative that it selects."""


class Change(Record, frozen=True, kw_only=True):
    """One difference between two models."""

    rule: str
    """A rule id, such as `field-removed`."""
    level: Level
    type: str = ""
    """The full name of the definition. Empty for operations and parameters."""
    field: str = ""
    """The field of `type`. Empty if the definition itself changed."""
    path: str = ""
    """The location: `io.k8s.api.core.v1.PodSpec.workloadRef`, `GET /api/v1/pods` or `query shardSelector`."""
    label: str = ""
    """The short form of `path`: `PodSpec.workloadRef`."""
    base: str = ""
    """The old type, JSON value or text, if there was one."""
    revision: str = ""
    """The new type, JSON value or text, if there is one."""
    used_by: int = 0
    """The number of affected kinds or operations."""
    gvk: GroupVersionKind | None = None
    """None for common types and for changes to several kinds."""
    page: str = ""
    """The full name of the first definition on the affected page, which identifies its model file."""
    variant: str = ""
    """The variant of the rule, such as `required`."""
    graduated_to: str = ""
    """For a removed version, the newer version with the same schema."""
    graduated_from: str = ""
    """For an added version, the older version with the same schema."""
    cause: str = ""
    """The fingerprint of the change that implies this one. Implied changes are hidden."""
    operations: tuple[str, ...] = ()
    """The affected operations, sorted."""
    effect: Effect = "compatible"
    """The effect on clients. Unlike `level`, it depends on neither stability nor project policy."""
    direction: Direction = ""
    adjustment: str = ""
    """The id of the adjustment that replaced the rule's own levels, such as `equivalent`."""
    detail: str = ""
    """For a replaced type, the most severe difference inside it, unless each is a change of its own."""
    stage: int = 0
    """0 for stable, 1 for beta, 2 for alpha, plus 1 behind a feature gate."""
    counterexample: Counterexample | None = None
    unreleased: str = ""
    """The name of the last release, if no release has the field, version or operation."""
    embedded: str = ""
    """If Kubernetes made the change: the full name of its type that the CRD embeds."""
    by_overlay: bool = False
    """An overlay made the change, and not the source. It is a warning at most, and no release records it."""
    group: str = ""
    """The fingerprint of all changes with the same `embedded`, or else of all that a newer generator may have made."""
    lowered_from: Level | None = None
    """Its level if `unreleased`, `embedded`, `by_overlay` and `deprecated` set no limit, if higher."""
    deprecated: bool = False
    """For a removal, whether the base marks its subject as deprecated."""
    deprecated_since: str = ""
    """The first release that had the deprecation, if that is known."""
    sunset: str = ""
    """For a removal, the `x-sunset` date of its subject in the base."""
    is_due: bool = False
    """The subject was deprecated, and no sunset date lies ahead."""
    unstable: bool = False
    """It affects only operations whose tags the policy calls unstable."""
    base_expression: str = ""
    """For a CEL rule, the old expression alone. `base` can also have its message."""
    revision_expression: str = ""
    """For a CEL rule, the new expression alone."""
    owners: tuple[Owner, ...] = ()
    """The kind and the page of each of `operations`, if there are several."""
    contents: str = ""
    """For a replaced type, the fingerprint of the differences inside it that may break clients."""
    differences: tuple[Change, ...] = ()
    """For a replaced type, the changes inside it. `split_replacement` makes them changes of their own."""
    replacement: Change | None = None
    """For the parts of a replaced type, all of them as one change. Its acknowledgement accepts each part."""
    inner_field: tuple[str, str] | None = None
    """Inside a replaced type, the revision's definition and the field. `type` and `field` name its user."""
    wording: Wording = Wording()

    @property
    def fingerprint(self) -> str:
        """A short hash that identifies the change. Acknowledgement files store it, so its inputs must not change."""
        operations = self.operations if len(self.operations) > 1 else ()  # `path` names a single one.
        contents = (self.contents,) if self.contents else ()
        return self._hash(*operations, *contents)

    @property
    def former_fingerprint(self) -> str:
        """The fingerprint up to Apiglot 0.5, which named neither several operations nor the `contents`."""
        return self._hash()

    def _hash(self, *more: str) -> str:
        parts = (self.rule, str(self.gvk or ""), self.path, self.base, self.revision, *more)
        return hashlib.sha256("\0".join(parts).encode("utf-8", "surrogatepass")).hexdigest()[:12]


def fingerprint_changes(changes: Iterable[Change]) -> str:
    """Return a short hash that identifies a set of changes. Acknowledgement files store it."""
    return join_fingerprints(change.fingerprint for change in changes)


def join_fingerprints(fingerprints: Iterable[str]) -> str:
    """Combine the fingerprints of several changes into one. Their order does not matter."""
    return hashlib.sha256(" ".join(["group", *sorted(set(fingerprints))]).encode()).hexdigest()[:12]


def is_at_or_below(path: str, ancestor: str) -> bool:
    """Return whether a change's path or label equals `ancestor`, or is nested in it."""
    if path == ancestor:
        return True
    return bool(ancestor) and path.startswith((f"{ancestor}.", f"{ancestor}[", f"{ancestor} "))


def change_order(change: Change) -> tuple[str, ...]:
    """Return the key that sorts changes by page, location and rule."""
    location = (change.page, change.type, change.field, change.path)
    return (*location, change.rule, change.base, change.revision, str(change.gvk or ""))


def severity_order(change: Change) -> tuple[int, int, int]:
    """Return the key that sorts the most severe change first."""
    return EFFECTS.index(change.effect), LEVELS.index(change.level), change.stage
