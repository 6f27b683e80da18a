"""Report the keys of overlays that change no page."""

from __future__ import annotations

from collections.abc import Iterator

from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.model.overlays.effects import find_unused_keys
from apiglot.model.overlays.overlay import split_model
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.workspace.state import ProjectState


def check_overlay_effects(project: ProjectState) -> Iterator[Finding]:
    """Report each key without effect. The overlays must have been applied, which rejects invalid ones."""
    contents = split_model(project.imported) if project.overlays else {}
    for overlay in project.overlays:
        for pointer, reason in find_unused_keys(overlay, contents[overlay.page]):
            # The last step of a JSON Pointer, without its escapes.
            key = pointer.rpartition("/")[2].replace("~1", "/").replace("~0", "~")
            line = YamlLines(overlay.text).find(pointer)
            yield create_finding("overlay-unused", overlay.where, f"{key} has no effect: {reason}", line=line)
