"""Recommend the compact layout to a project that has not chosen one, if it would at least halve the pages' size."""

from collections.abc import Iterator

from msgspec.structs import replace

from apiglot.config import FILE_NAME, read_config_text
from apiglot.model.api import Api
from apiglot.model.storage.yaml_reader import parse_yaml
from apiglot.workspace.abridging import abridge_model
from apiglot.workspace.state import ProjectState

# The bytes that each part of a page takes besides its descriptions.
_PAGE = 1_500
_TYPE = 250
_FIELD = 150
_OPERATION = 250
_PARAMETER = 250


def has_chosen_layout(project: ProjectState) -> bool:
    """Return whether the settings state a layout, even the default one."""
    settings = parse_yaml(read_config_text(project.root), where=FILE_NAME)
    return "layout" in (settings or {})


def recommend_layout(project: ProjectState) -> Iterator[str]:
    """Yield a recommendation of the compact layout, if it would at least halve the estimated size of the pages."""
    if project.config.layout == "compact" or not project.visible.api.resources:
        return
    compact = abridge_model(project.whole, replace(project.config, layout="compact"), project.edited_types)
    share = estimate_size(compact.api) / estimate_size(project.visible.api)
    if share > 1 / 2:
        return
    if project.reads_sources_directly:
        advice = "use --layout compact, or --layout full to keep them as they are"
    else:
        advice = f"set `layout: compact` in {FILE_NAME}, or `layout: full` to keep them as they are"
    saved = int(10 * (1 - share)) * 10  # Rounded down to tens.
    yield f"the compact layout would make the pages about {saved}% smaller; {advice}"


def estimate_size(api: Api) -> int:
    """Estimate the bytes of the pages of a model, in English and without a theme."""
    size = _PAGE * len(api.pages())
    for definition in api.definitions():
        size += _TYPE + len(definition.description)
        size += sum(_FIELD + len(field.description) for field in definition.fields)
    for operation in api.operations():
        size += _OPERATION + _PARAMETER * (len(operation.parameters) + len(operation.responses))
    return size
