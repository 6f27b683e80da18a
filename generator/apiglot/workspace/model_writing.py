"""Plan the files of the model folder without losing what users wrote there."""

from __future__ import annotations

import json
from collections.abc import Mapping

import yaml

from apiglot.config import ConfigFile
from apiglot.files.plan import Plan, plan_files
from apiglot.model.api import Api, Page, Resource
from apiglot.model.jsonschema import FOLDER, build_model_schemas, build_schema
from apiglot.model.storage.comments import copy_comments, find_comments
from apiglot.model.storage.files import FORMAT, format_file, index_files, read_format, split_into_files
from apiglot.model.storage.yaml_reader import Loader
from apiglot.record import Record
from apiglot.workspace.state import ProjectState

SETTINGS_SCHEMA = f"{FOLDER}/apiglot.json"
"""The JSON Schema that editors use for apiglot.yml."""


def plan_model(project: ProjectState, api: Api, extra: Mapping[str, str | bytes] | None = None) -> Plan:
    """Plan the changes that make the model folder contain `api`, in the current format.

    A hand-written or commented file is left alone while its data is unchanged. A rewritten file keeps its comments and
    its extension. No file is rewritten only to undo the work of a formatter.

    Args:
        project: The project, with the model as it is on disk.
        api: The model to store, without overlays.
        extra: Other files to write, by path in the model folder.
    """
    paths = index_files(project.model_texts)
    before, after = split_into_files(project.imported), split_into_files(api)
    predecessors = match_files(before, after)
    desired: dict[str, str | bytes] = {
        **dict(build_model_schemas()),
        SETTINGS_SCHEMA: build_schema(ConfigFile),
        **(extra or {}),
    }
    for path, stored in project.model_files.items():
        if path.endswith(".json") and path in desired and is_same_json(stored, desired[path]):
            desired[path] = stored
    for stem, content in after.items():
        path = paths.get(stem, f"{stem}.yaml")
        old = project.model_texts.get(paths.get(predecessors.get(stem, stem), ""), "")
        unchanged = old and content == before.get(stem) and (stem != "api" or read_format(old, path) == FORMAT)
        handwritten = not (content.source if isinstance(content, Page) else api.sources)
        if unchanged and (handwritten or find_comments(old)):
            desired[path] = project.model_files[path]
        else:
            new = copy_comments(old, format_file(content, path))
            is_reformatted = unchanged and old != new and _list_scalars(old) == _list_scalars(new)
            desired[path] = project.model_files[path] if is_reformatted else new
    managed = {path for stem, path in paths.items() if stem in before or not find_comments(project.model_texts[path])}
    # The YAML files were parsed into the model, and their comments are carried over.
    return plan_files(desired, project.model_files, remove=managed, taken_in=project.model_texts)


def is_same_json(old: bytes, new: str | bytes) -> bool:
    """Return whether two files are equal, or are JSON that differs only in layout."""
    try:
        return old == new or json.dumps(json.loads(old)) == json.dumps(json.loads(new))
    except (ValueError, RecursionError):
        return False


def _list_scalars(text: str) -> list[str]:
    """Return the first line of a model file, which names its schema, then its keys and values."""
    events = yaml.parse(text, Loader=Loader)
    return [*text.splitlines()[:1], *(event.value for event in events if isinstance(event, yaml.ScalarEvent))]


def match_files(before: Mapping[str, Record], after: Mapping[str, Record]) -> dict[str, str]:
    """Map the stem of each new file to the stem of the old file that it replaces, following renamed pages."""

    def identify(stem: str, content: Record) -> object:
        if isinstance(content, Resource):
            return content.gvk
        return (content.definitions[0].name,) if isinstance(content, Page) else stem

    old = {identify(stem, content): stem for stem, content in before.items()}
    matches = {stem: old.get(identify(stem, content), stem) for stem, content in after.items()}
    return {stem: previous for stem, previous in matches.items() if previous in before}
