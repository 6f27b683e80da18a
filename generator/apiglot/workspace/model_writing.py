"""Plan the files of the model folder without losing what users wrote there.

If an import changes one field of `light/lamp-v1.yaml`, that file is written again with its comments. A "stem" is such a
path without its extension. A "short form" is an author's abbreviation, such as `operations: standard`.
"""

import json
from collections.abc import Mapping

import yaml

from apiglot.bundled import bundled_path
from apiglot.files.plan import Plan, plan_files
from apiglot.model.api import Api, Page, Resource
from apiglot.model.overlays import baseline
from apiglot.model.short_forms.editing import edit_shared_file, edit_short_file
from apiglot.model.short_forms.expansion import names_operation_set
from apiglot.model.storage.comments import copy_comments, find_comments
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.storage.files import (
    FORMAT,
    OPERATION_SETS,
    SCHEMA_FOLDER,
    ApiFile,
    DiscoveryFile,
    ParametersFile,
    format_file,
    index_files,
    read_format,
    split_into_files,
)
from apiglot.model.storage.yaml_reader import Loader
from apiglot.record import Record
from apiglot.workspace.state import ProjectState


def has_editor_schemas(project: ProjectState) -> bool:
    """Return whether the model folder has any JSON Schemas. A fresh clone has none if git ignores them."""
    return any(path.startswith(f"{SCHEMA_FOLDER}/") for path in project.model_files)


def read_editor_schemas(*, has_operation_sets: bool) -> dict[str, str]:
    """Return the JSON Schemas for editors, by path in the model folder. Few projects need that of operations.yaml."""
    files = sorted(bundled_path("schemas").glob("*.json"))
    needed = (file for file in files if has_operation_sets or file.stem != OPERATION_SETS)
    return {f"{SCHEMA_FOLDER}/{file.name}": file.read_text("utf-8") for file in needed}


def plan_model(
    project: ProjectState, api: Api, extra: Mapping[str, str | bytes] | None = None, *, with_schemas: bool = True
) -> Plan:
    """Plan the changes that make the model folder contain `api`, in the current format.

    A hand-written or commented file is left alone while its data is unchanged. A rewritten file keeps its comments,
    its short forms and its extension. No file is rewritten only to undo the work of a formatter.

    Args:
        project: The project, with the model as it is on disk.
        api: The model to store, without overlays.
        extra: Other files to write, by path in the model folder.
        with_schemas: Also plan the JSON Schemas for editors.
    """
    paths = index_files(project.model_texts)
    before = split_into_files(project.imported)
    desired: dict[str, str | bytes] = dict(extra or {})
    # Only authors write the file of operation sets, so it is never removed.
    operation_sets_path = paths.pop(OPERATION_SETS, None)
    if with_schemas:
        desired.update(read_editor_schemas(has_operation_sets=bool(operation_sets_path)))
    # A JSON file that differs only in layout keeps its bytes.
    for path, stored in project.model_files.items():
        if path.endswith(".json") and path in desired and is_same_json(stored, desired[path]):
            desired[path] = stored
    desired.update(_render_files(project, before, api))
    # A file that adds nothing to the model is kept if it has comments.
    managed = {path for stem, path in paths.items() if stem in before or not find_comments(project.model_texts[path])}
    # The YAML files were parsed into the model, and their comments are carried over.
    return plan_files(desired, project.model_files, remove=managed, taken_in=project.model_texts)


def _render_files(project: ProjectState, before: Mapping[str, Record], api: Api) -> dict[str, str | bytes]:
    """Return the content of each YAML file of `api`, by path. `before` has the stored files, by stem."""
    paths = index_files(project.model_texts)
    after = split_into_files(api)
    old_stems = match_files(before, after)
    files: dict[str, str | bytes] = {}
    listed_keys: set[str] = set()
    # parameters.yaml comes last, because it needs only the parameters that the other files list.
    for stem in sorted(after, key=lambda stem: stem == "parameters"):
        path = paths.get(stem, f"{stem}.yaml")
        old_stem = old_stems.get(stem, stem)
        old_text = project.model_texts[paths[old_stem]] if old_stem in paths else ""
        old = before.get(old_stem)
        new = after[stem]
        if isinstance(old, ParametersFile) and isinstance(new, ParametersFile):
            old, new = _omit_implied_parameters(old_text, old, new, listed_keys)
            if not new.parameters and not old_text:
                continue

        has_source = bool(new.source if isinstance(new, Page) else api.sources)
        if old and isinstance(new, DiscoveryFile | ParametersFile) and _has_own_layout(project, path, old):
            text = edit_shared_file(old_text, path, old, new)
        else:
            text = _choose_text(old_text, path, old, new, handwritten=not has_source)
        # A file that is left alone keeps its bytes, and so its encoding.
        is_left_alone = text is old_text
        files[path] = project.model_files[paths[old_stem]] if is_left_alone else text
        listed_keys |= _find_listed_keys(text, new)
    return files


def is_same_json(old: bytes, new: str | bytes) -> bool:
    """Return whether two files are equal, or are JSON that differs only in layout."""
    try:
        new_bytes = new.encode() if isinstance(new, str) else new
        return old == new_bytes or json.dumps(json.loads(old)) == json.dumps(json.loads(new))
    except ValueError, RecursionError:
        return False


def _list_scalars(text: str) -> list[str]:
    """Return the first line of a model file, which names its schema, then its keys and values."""
    events = yaml.parse(text, Loader=Loader)
    return [*text.splitlines()[:1], *(event.value for event in events if isinstance(event, yaml.ScalarEvent))]


def _has_own_layout(project: ProjectState, path: str, content: Record) -> bool:
    """Return whether a file of operations or parameters has a hand-written entry, and a non-canonical layout."""
    if isinstance(content, DiscoveryFile):
        locations = [("operations", operation.request) for operation in content.operations if not operation.source]
    else:
        assert isinstance(content, ParametersFile)
        locations = [("parameters", parameter.key) for parameter in content.parameters]
    if not locations or project.model_texts[path] == format_file(content, path):
        return False
    where = f"{project.config.paths.model}/{baseline.FILE}"
    record = baseline.parse_baseline(project.model_files.get(baseline.FILE), where=where)
    # Format 1 recorded no imports, so any of its entries may be imported.
    are_imports_recorded = all(source.name in record.sources for source in project.imported.sources if source.name)
    return are_imports_recorded and any(location not in record.digests for location in locations)


def _choose_text(text: str, path: str, old: Record | None, new: Record, *, handwritten: bool) -> str:
    """Return the text for a file whose content changes from `old` to `new`, or `text` itself to leave it alone."""
    is_unchanged = bool(text) and new == old
    if is_unchanged and isinstance(new, ApiFile):
        # This file records the format, so an upgrade changes it even if its data is the same.
        is_unchanged = read_format(text, path) == FORMAT
    if is_unchanged and (handwritten or find_comments(text)):
        return text

    canonical = format_file(new, path)
    if text and old and text != canonical:
        if with_short_forms := edit_short_file(text, path, old, new):
            return with_short_forms
        if is_unchanged and _list_scalars(text) == _list_scalars(canonical):
            return text  # Only a formatter has changed it.
    return copy_comments(text, canonical)


def _find_listed_keys(text: str, content: Record) -> set[str]:
    """Return the parameter keys that a file needs in parameters.yaml. A set of operations needs none."""
    keys: set[str] = set()
    for operation in getattr(content, "operations", ()):
        keys.update(operation.parameters)
    # Only a file that may name a set is parsed again.
    is_canonical_list = "\noperations:\n- " in text
    if keys and not is_canonical_list and names_operation_set(WrittenEntry.parse(text, "")):
        return set()
    return keys


def list_written_parameters(text: str) -> set[str]:
    """Return the keys in the text of parameters.yaml. The model also has those that sets of operations imply."""
    return {entry["key"] for entry in WrittenEntry.parse(text, "").get("parameters").value or ()}


def _omit_implied_parameters(
    text: str, old: ParametersFile, new: ParametersFile, listed_keys: set[str]
) -> tuple[ParametersFile, ParametersFile]:
    """Remove the parameters that are in the model only because a set of operations implies them."""
    written = list_written_parameters(text)
    implied = {parameter for parameter in old.parameters if parameter.key not in written}
    still_implied = {parameter for parameter in implied if parameter.key not in listed_keys}
    old_parameters = tuple(parameter for parameter in old.parameters if parameter not in implied)
    new_parameters = tuple(parameter for parameter in new.parameters if parameter not in still_implied)
    return ParametersFile(parameters=old_parameters), ParametersFile(parameters=new_parameters)


def match_files(before: Mapping[str, Record], after: Mapping[str, Record]) -> dict[str, str]:
    """Map the stem of each new file to the stem of the old file that it replaces, following renamed pages."""

    def identify(stem: str, content: Record) -> object:
        if isinstance(content, Resource):
            return content.gvk
        if isinstance(content, Page):
            return ("type", content.definitions[0].name)
        return stem

    old = {identify(stem, content): stem for stem, content in before.items()}
    matches = {stem: old.get(identify(stem, content), stem) for stem, content in after.items()}
    return {stem: previous for stem, previous in matches.items() if previous in before}
