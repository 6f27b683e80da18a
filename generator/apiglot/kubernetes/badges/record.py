"""The record of a badge, before it has a label."""

from typing import Literal

from apiglot.kubernetes.stages.maturity import StageHistory
from apiglot.model.types import Json
from apiglot.record import Record

Origin = Literal["schema", "overlay", "built-in", "inferred"]
BadgeName = Literal[
    "default",
    "immutable",
    "read-only",
    "deprecated",
    "sunset",
    "alpha",
    "beta",
    "off-by-default",
    "since",
    "history",
    "stable",
    "ungated",
    "feature-gate",
    "outdated-status",
]
"""Every badge, in display order. A flag of `Keywords` sets the badge of the same name: `read_only` sets `read-only`.

`document/fields/badges.py` gives each badge its label, and shows those after `since` among the constraints.
`ungated` takes the place of `stable` in an API version that is not stable itself.
"""
STAGES: tuple[BadgeName, ...] = ("alpha", "beta")


class BadgeFact(Record, frozen=True, kw_only=True):
    """A short fact that is shown beside a name."""

    name: BadgeName
    origin: Origin
    value: Json | None = None
    """The default, the sunset date, or the names of the feature gates."""
    only_in: str = ""
    """A kind in which the badge is true, if it is not true everywhere: "immutable in Pod"."""
    outside_templates: bool = False
    """Whether the badge is true in several kinds, but not below their templates."""
    release: str = ""
    """The Kubernetes release in which the badge is true, or since which."""
    history: StageHistory | None = None
    """Set where the reader's release is unknown or newer than the tables, so that only dated statements are true."""
    is_unconfirmed: bool = False
    """Whether only a description states it, although it changes with Kubernetes' releases."""

    @property
    def gates(self) -> tuple[str, ...]:
        """The names of the feature gates of a `feature-gate` or `off-by-default` badge."""
        return tuple(self.value.value.split(", ")) if self.value else ()


Badges = dict[BadgeName, BadgeFact]
