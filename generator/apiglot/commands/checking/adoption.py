"""Check the file that `apiglot adopt` wrote against the model."""

from collections.abc import Iterator

from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.model.overlays.adoption import find_stale_paths
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.workspace.state import ProjectState


def check_adoption(project: ProjectState) -> Iterator[Finding]:
    """Report each path that is misspelled, or whose field was removed."""
    if stale := find_stale_paths(project.adoption, project.api):
        lines = YamlLines(project.read_adoption_text())
        for pointer, path in stale:
            message = f"the model has no {path}; correct or remove the path"
            yield create_finding("adopted-path-unknown", project.adoption_name, message, line=lines.find(pointer))
