"""Check hand-written files for mistakes that still give a valid model, but a wrong page."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.commands.checking.operations import check_operations
from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.kubernetes.validation.validator import Validator
from apiglot.model.api import Api, Definition, Field, Page, Parameter, Resource
from apiglot.model.paths import Stems
from apiglot.model.short_forms.implied import OBJECT_FIELDS
from apiglot.model.short_forms.placeholders import compute_built_in_values
from apiglot.model.storage.comments import index_entries
from apiglot.model.storage.files import OPERATION_SETS, index_files
from apiglot.model.types import Ref, Scalar, Type
from apiglot.workspace.state import ProjectState

_CHECK = "model-invalid"
_LABEL = r"[a-z0-9](?:[-a-z0-9]*[a-z0-9])?"
_NAMES = {
    "group": (re.compile(rf"{_LABEL}(?:\.{_LABEL})*|"), "a domain name in lowercase, without the version"),
    "version": (re.compile(_LABEL), "a name in lowercase, such as v1, without the group"),
    "plural": (re.compile(_LABEL), "the name in lowercase, as it is in URLs"),
}
_JINJA_VARIABLE = re.compile(r"\{\{ *(\w+) *\}\}")

_Path = tuple[str, ...]
"""The place of an entry in its file, as `index_entries` names it."""


def check_handwritten_files(project: ProjectState) -> Iterator[Finding]:
    """Report wrong names, defaults, subresources, placeholders and operations. Imported files follow their source."""
    if project.reads_sources_directly:
        return
    yield from check_operations(project)
    api, paths = project.imported, index_files(project.model_texts)
    own_pages = {stem: page for stem, page in Stems(api).pages(api) if not page.source}
    definitions = {definition.name: definition for definition in api.definitions()}
    validator = Validator(definitions)

    faults: dict[str, list[tuple[_Path, str]]] = {}
    for stem, page in own_pages.items():
        faults[stem] = list(_check_defaults(page, validator))
        if isinstance(page, Resource):
            faults[stem] += _check_resource(page, definitions)
    if "parameters" in paths:
        faults["parameters"] = list(_check_parameters(api, validator))

    for stem, found in faults.items():
        lines = index_entries(project.model_texts[paths[stem]]) if found else {}
        for path, message in found:
            yield _create_finding(project, paths[stem], message, _find_line(lines, path))
    yield from _check_placeholders(project, own_pages, paths)


def _create_finding(project: ProjectState, path: str, message: str, line: int) -> Finding:
    return create_finding(_CHECK, f"{project.config.paths.model}/{path}", message, line=line)


def _find_line(lines: Mapping[_Path, int], path: _Path) -> int:
    """Return the line of an entry, or of the nearest one around it. A file may give a type by its short name."""
    if path[0] == "definitions" and path[:2] not in lines:
        path = (path[0], path[1].rpartition(".")[2], *path[2:])
    while path not in lines:
        path = path[:-1]
    return lines[path] + 1


def _check_resource(page: Resource, definitions: Mapping[str, Definition]) -> Iterator[tuple[_Path, str]]:
    for key, (pattern, advice) in _NAMES.items():
        if not pattern.fullmatch(value := getattr(page, key)):
            yield (key,), f"an API server refuses the {key} {value!r}; write {advice}"
    for name in page.short_names:
        if not re.fullmatch(_LABEL, name):
            yield ("short_names",), f"an API server refuses the short name {name!r}; write it in lowercase"

    kind = page.definitions[0]
    has_implied_fields = not {field.name for field in OBJECT_FIELDS}.isdisjoint(field.name for field in kind.fields)
    if not (page.operations or has_implied_fields):
        message = "without `operations`, apiVersion, kind and metadata are not implied"
        yield ("kind",), f"{message}; add `operations: standard`, or `operations: none`"

    if page.status_subresource and not _may_have_path(kind, ".status", definitions):
        yield ("status_subresource",), f"{page.kind} has no field `status`; add it, or remove the subresource"
    for key in ("spec_replicas_path", "status_replicas_path", "label_selector_path"):
        path = getattr(page.scale_subresource, key, "")
        if path and not _may_have_path(kind, path, definitions):
            yield ("scale_subresource", key), f"{page.kind} has no field at {path}; add it, or correct the path"


def _may_have_path(kind: Definition, path: str, definitions: Mapping[str, Definition]) -> bool:
    """Return False if a path such as `.spec.replicas` cannot exist. Below a free-form or unknown type, it can."""
    type_: Type = Ref(kind.name)
    for name in path.removeprefix(".").split("."):
        owner = definitions.get(type_.name) if isinstance(type_, Ref) else None
        if owner is None or not owner.fields or owner.preserve_unknown_fields:
            return not isinstance(type_, Scalar)
        field = next((each for each in owner.fields if each.name == name), None)
        if field is None:
            return False
        type_ = field.type
    return True


def _check_defaults(page: Page, validator: Validator) -> Iterator[tuple[_Path, str]]:
    for definition in page.definitions:
        place = ("definitions", definition.name)
        if message := _find_default_fault(definition, Ref(definition.name), validator):
            yield (*place, "default"), message
        for field in definition.fields:
            if message := _find_default_fault(field, field.type, validator):
                yield (*place, "fields", field.name, "default"), message


def _check_parameters(api: Api, validator: Validator) -> Iterator[tuple[_Path, str]]:
    """Check the parameters that no imported operation uses. Format 1 did not record the source of an operation."""
    imported = [operation for operation in api.discovery if operation.source or api.sources]
    for page in api.resources:
        imported += page.operations if page.source else ()
    imported_keys = {key for operation in imported for key in operation.parameters}
    for parameter in api.parameters:
        if parameter.key not in imported_keys and (
            message := _find_default_fault(parameter, parameter.type, validator)
        ):
            yield ("parameters", f"{parameter.key} {parameter.name}", "default"), message


def _find_default_fault(part: Definition | Field | Parameter, type_: Type, validator: Validator) -> str:
    if part.default is UNSET or part.default.value is None:
        return ""
    errors = validator.validate_value(type_, replace(part, validations=()), part.default.value).errors
    return f"the default {part.default} is invalid: {errors[0].message}; correct it" if errors else ""


def _check_placeholders(
    project: ProjectState, pages: Mapping[str, Page], paths: Mapping[str, str]
) -> Iterator[Finding]:
    """Report `{{ kind }}` in a set of operations, which the page would show as it is."""
    resources = {stem: page for stem, page in pages.items() if isinstance(page, Resource)}
    if not resources:
        return
    built_in = compute_built_in_values(next(iter(resources.values())), "")
    for path in (paths[stem] for stem in (*resources, OPERATION_SETS) if stem in paths):
        text = project.model_texts[path]
        if "{{" not in text:
            continue
        entries = index_entries(text)
        names = {*built_in, *(entry[-1] for entry in entries if entry[-2:-1] == ("values",))}
        sections = {line: entry[0] for entry, line in entries.items() if len(entry) == 1}
        section = ""
        for number, line in enumerate(text.split("\n")):
            section = sections.get(number, section)
            for name in _JINJA_VARIABLE.findall(line) if section in ("operations", "sets") else ():
                if name in names:
                    message = f"{{{{ {name} }}}} is not a placeholder; write <<{name}>>"
                    yield _create_finding(project, path, message, number + 1)
