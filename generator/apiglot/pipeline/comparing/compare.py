"""Build the report for two loaded sides."""

from __future__ import annotations

from pathlib import Path

from msgspec.structs import replace

from apiglot.changes.acknowledgements import Ack, apply_acknowledgements, parse_acks
from apiglot.changes.change import Change, change_order
from apiglot.changes.diff import find_changes
from apiglot.changes.report import (
    Report,
)
from apiglot.changes.rules import TEXT_RULES
from apiglot.errors import ConfigError
from apiglot.pipeline.comparing.loading import Side
from apiglot.pipeline.comparing.translations import find_side_impacts
from apiglot.pipeline.project import Project


def compare_sides(base: Side, revision: Side, project: Project | None, acks: tuple[Ack, ...] = ()) -> Report:
    """Compare two sides."""
    found = list(find_changes(base.api, revision.api))
    found += _find_changes_under_overlays(base, revision, found)
    result = apply_acknowledgements(sorted(found, key=change_order), acks)
    return Report(
        base=base.name,
        revision=revision.name,
        changes=result.remaining,
        acknowledged=result.acknowledged,
        unused=result.unused,
        translations=tuple(find_side_impacts(base, revision, project.languages)) if project else None,
    )


def _find_changes_under_overlays(base: Side, revision: Side, visible: list[Change]) -> list[Change]:
    """Return the changes to source texts that an overlay replaces."""
    if base.imported is None and revision.imported is None:
        return []
    known = {change.fingerprint for change in visible}
    return [
        replace(change, adjustment="under-overlay")
        for change in find_changes(base.imported or base.api, revision.imported or revision.api)
        if change.rule in TEXT_RULES and change.level != "hidden" and change.fingerprint not in known
    ]


def read_acknowledgements(path: Path | None) -> tuple[Ack, ...]:
    """Read an acknowledgement file, if one is given.

    Raises:
        ConfigError: The file is unreadable or invalid.
    """
    if path is None:
        return ()
    try:
        data = path.read_bytes()
        text = data.decode("utf-16" if data.startswith((b"\xff\xfe", b"\xfe\xff")) else "utf-8-sig")
    except OSError as error:
        raise ConfigError(f"Cannot read the file: {error.strerror}. Check the path.", where=str(path)) from None
    except UnicodeError:
        raise ConfigError("Cannot decode the file. Save it as UTF-8.", where=str(path)) from None
    return parse_acks(text, where=str(path))
