"""Check the operations that an author has listed by hand. A mistake in a set of operations is a `ModelError`."""

from __future__ import annotations

from collections.abc import Iterator

from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.model.api import Resource
from apiglot.model.operation_faults import find_operation_faults
from apiglot.model.overlays import baseline
from apiglot.model.storage.comments import index_entries
from apiglot.model.storage.files import index_files, split_into_files
from apiglot.workspace.state import ProjectState


def check_operations(project: ProjectState) -> Iterator[Finding]:
    """Report a wrong method, action or path parameter. Imported operations are as their source states them."""
    if project.reads_sources_directly:
        return
    parameters = {parameter.key: parameter for parameter in project.imported.parameters}
    paths = index_files(project.model_texts)
    has_imports = baseline.FILE in project.model_files
    for stem, content in split_into_files(project.imported).items():
        for operation in getattr(content, "operations", ()):
            if has_imports and (content.source if isinstance(content, Resource) else operation.source):
                continue
            for key, message in find_operation_faults(operation, parameters):
                line = index_entries(project.model_texts[paths[stem]])["operations", operation.request, key] + 1
                yield create_finding(
                    "operation-invalid", f"{project.config.paths.model}/{paths[stem]}", message, line=line
                )
