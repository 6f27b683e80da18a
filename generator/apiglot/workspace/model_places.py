"""Find the entry of the model for a place in a source, because overlays and `message_contexts` name those entries."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from apiglot.i18n.texts import Path, find_untrimmed_descriptions, iter_descriptions
from apiglot.model.api import Api, Operation
from apiglot.model.types import Array, Map, OneOf, Ref, Type
from apiglot.sources.prose.places import DISPLAY_NAME, METHODS, REF, Place, ProseDocument


def index_texts(api: Api) -> dict[Path, str]:
    """Return every text of a model, with the boilerplate that pages omit."""
    return {each.path: each.text for each in iter_descriptions(api)} | find_untrimmed_descriptions(api)


class ModelPlaces:
    """Follows the trail of a place through the types and operations of a model without overlays."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._types = {definition.name: definition for definition in api.definitions()}
        self._operations = {operation.request: operation for operation in api.operations()}
        self._parameters = {parameter.key: parameter for parameter in api.parameters}

    def find_paths(self, place: Place, document: ProseDocument) -> list[Path]:
        """Return the texts of the model that a place may have become, the most likely one first."""
        trail = [step for step in place.owner.trail if step != REF]
        if place.owner.kind == "schema":
            paths = list(self._find_schema(place.owner.trail, document))
            return paths if place.key == "description" else [_add_part(path, place.key) for path in paths]
        if place.owner.kind == "parameter" and place.key == "description":
            return list(self._find_parameters(place, trail))

        source = f"sources/{document.root.file.document.source}"
        match [*trail, place.key]:
            case ["info", "description"]:
                return [Path(owner=source)]
            case ["tags", name, key] if key in ("description", DISPLAY_NAME):
                return [Path(owner=source, part=f"tag.{name}" if key == "description" else f"tag.{name}.title")]
            case ["components", "securitySchemes", name, "description"] | ["securityDefinitions", name, "description"]:
                return [Path(owner=source, part=f"security.{name}")]
        operation, rest = self._find_operation(trail)
        match [*rest, place.key]:
            case ["description"] if operation:
                return [_operation_path(operation)]
            case ["summary"] if operation:
                return [_operation_path(operation, "summary")]
            case ["requestBody", "description"] if operation:
                return [_operation_path(operation, "body")]
            case ["responses", code, "description"] if operation:
                return [_operation_path(operation, f"response.{code}")]
        return []

    def _find_operation(self, trail: Sequence[str]) -> tuple[Operation | None, list[str]]:
        """Return the operation that a trail starts with, and the rest of the trail."""
        match [step for step in trail if step != REF]:
            case ["paths" | "webhooks" | "x-webhooks", path, method, *rest] if method in METHODS:
                return self._operations.get(f"{method.upper()} {path}"), rest
        return None, []

    def _find_parameters(self, place: Place, trail: Sequence[str]) -> Iterator[Path]:
        stated = place.owner.value
        operation, _ = self._find_operation(trail)
        if operation and stated.get("in") == "body":
            yield _operation_path(operation, "body")
        for key in operation.parameters if operation else self._parameters:
            parameter = self._parameters[key]
            if (parameter.name, parameter.location) == (stated.get("name"), stated.get("in")):
                yield Path(owner=f"parameters/{key}")

    def _find_schema(self, trail: Sequence[str], document: ProseDocument) -> Iterator[Path]:
        """Yield the field or type of a schema. An inline object is both."""
        type_, rest = self._find_start(trail, document)
        path = None
        steps = iter(rest)
        for step in steps:
            if step == "properties":
                name = next(steps, "")
                owner = self._types.get(type_.name) if isinstance(type_, Ref) else None
                field = next((each for each in owner.fields if each.name == name), None) if owner else None
                if owner is None or field is None:
                    return
                path, type_ = Path(owner=owner.name, field=name), field.type
            elif step in ("items", "additionalProperties"):
                if isinstance(type_, Ref) and type_.name in self._types:
                    path, type_ = Path(owner=type_.name), self._types[type_.name].type
                if not isinstance(type_, Array | Map):
                    return
                path = path and _add_part(path, "items")
                type_ = type_.items if isinstance(type_, Array) else type_.values
            elif step in ("oneOf", "anyOf"):
                path, type_ = None, self._find_option(type_, next(steps, ""))
            elif step == REF:
                path = None
            elif step != "allOf" or not next(steps, ""):
                return
        if path:
            yield path
        if isinstance(type_, Ref):
            yield Path(owner=type_.name)

    def _find_option(self, type_: Type | None, index: str) -> Type | None:
        if isinstance(type_, Ref) and type_.name in self._types:
            type_ = self._types[type_.name].type
        if isinstance(type_, OneOf) and index.isdecimal() and int(index) < len(type_.options):
            return type_.options[int(index)]
        return None

    def _find_start(self, trail: Sequence[str], document: ProseDocument) -> tuple[Type | None, Sequence[str]]:
        """Return the type of the outermost schema on a trail, and the steps inside it."""
        match trail:
            case ["components", "schemas", name, *rest] | ["definitions", name, *rest]:
                return Ref(name), rest
            case ["spec", "versions", version, "schema", "openAPIV3Schema", *rest]:
                spec = document.root.value["spec"]
                wanted = (spec.get("group"), version, (spec.get("names") or {}).get("kind"))
                kinds = (each for each in self._api.resources if (each.group, each.version, each.kind) == wanted)
                return next((Ref(each.definitions[0].name) for each in kinds), None), rest

        operation, steps = self._find_operation(trail)
        if operation is None or "schema" not in steps:
            return None, ()
        inside = trail[trail.index("schema") + 1 :]
        if steps[0] == "responses" and "headers" not in steps[: steps.index("schema")]:
            return next((each.type for each in operation.responses if each.code == steps[1]), None), inside
        is_body = steps[0] == "requestBody" or steps[1].startswith("body ")
        return operation.body.type if operation.body and is_body else None, inside


def _operation_path(operation: Operation, part: str = "") -> Path:
    return Path(owner=f"operations/{operation.id}", part=part)


def _add_part(path: Path, part: str) -> Path:
    return Path(owner=path.owner, field=path.field, part=f"{path.part}.{part}" if path.part else part)
