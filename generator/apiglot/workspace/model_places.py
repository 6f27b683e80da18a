"""Find the entry of the model for a place in a source, because overlays and `message_contexts` name those entries."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from apiglot.i18n.extraction.texts import Path, find_untrimmed_descriptions, iter_descriptions
from apiglot.model.api import Api, Operation
from apiglot.model.types import Array, Map, OneOf, Ref, Type
from apiglot.sources.prose.places import DISPLAY_NAME, REF, Node, Place, ProseDocument, split_request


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

        operation, rest = self._find_operation(trail)
        if operation:
            # The summary of a response stands in for a missing description.
            is_only_text = place.owner.kind == "response" and "description" not in place.owner.value
            if is_only_text and "summary" in place.owner.value and place.key == "description":
                return []
            key = "description" if is_only_text and place.key == "summary" else place.key
            owner, part = f"operations/{operation.id}", _find_operation_part([*rest, key])
        else:
            owner, part = f"sources/{document.root.file.document.source}", _find_source_part([*trail, place.key])
        return [] if part is None else [Path(owner=owner, part=part)]

    def find_column(self, column: Node, document: ProseDocument) -> Iterator[Path]:
        """Yield the path of the description of a CRD's printer column."""
        *version, _, name = column.trail
        if kind := self.locate_in_kind((*version, "schema", "openAPIV3Schema"), document):
            yield Path(owner=kind[0], part=f"column.{name}")

    def locate_in_kind(self, trail: Sequence[str], document: ProseDocument) -> tuple[str, ...]:
        """Return the root type of a CRD's version and the steps to a schema inside it, or nothing for another trail."""
        type_, steps = self._find_start(trail, document) if document.root.kind == "crd" else (None, ())
        return (type_.name, *steps) if isinstance(type_, Ref) else ()

    def _find_operation(self, trail: Sequence[str]) -> tuple[Operation | None, list[str]]:
        """Return the operation that a trail starts with, and the rest of the trail."""
        request, rest = split_request(trail)
        return self._operations.get(request), rest

    def _find_parameters(self, place: Place, trail: Sequence[str]) -> Iterator[Path]:
        stated = place.owner.value
        operation, _ = self._find_operation(trail)
        if operation and stated.get("in") == "body":
            yield Path(owner=f"operations/{operation.id}", part="body")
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
                path, type_ = self._find_field(type_, next(steps, ""))
            elif step in ("items", "additionalProperties"):
                path, type_ = self._find_items(type_, path)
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

    def _find_field(self, type_: Type | None, name: str) -> tuple[Path | None, Type | None]:
        owner = self._types.get(type_.name) if isinstance(type_, Ref) else None
        for field in owner.fields if owner else ():
            if owner and field.name == name:
                return Path(owner=owner.name, field=name), field.type
        return None, None

    def _find_items(self, type_: Type | None, path: Path | None) -> tuple[Path | None, Type | None]:
        if isinstance(type_, Ref) and type_.name in self._types:
            path, type_ = Path(owner=type_.name), self._types[type_.name].type
        if not isinstance(type_, Array | Map):
            return None, None
        return _add_part(path, "items") if path else None, type_.items if isinstance(type_, Array) else type_.values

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
        key = next((step for step in steps if step in ("schema", "itemSchema")), "")
        if operation is None or not key:
            return None, ()
        inside = trail[trail.index(key) + 1 :]
        if key == "itemSchema":
            inside = ("items", *inside)
        if steps[0] == "responses" and "headers" not in steps[: steps.index(key)]:
            return next((each.type for each in operation.responses if each.code == steps[1]), None), inside
        is_body = steps[0] == "requestBody" or steps[1].startswith("body ")
        return operation.body.type if operation.body and is_body else None, inside


def _find_operation_part(steps: Sequence[str]) -> str | None:
    match steps:
        case ["description"]:
            return ""
        case ["summary"]:
            return "summary"
        case ["requestBody", "description"]:
            return "body"
        case ["responses", code, "description"]:
            return f"response.{code}"
        case ["x-codeSamples" | "x-code-samples", index, "label"] if index.isdecimal():
            return f"code-sample.{int(index) + 1}"
    return None


def _find_source_part(steps: Sequence[str]) -> str | None:
    match steps:
        case ["info", "description"]:
            return ""
        case ["tags", name, "description"]:
            return f"tag.{name}"
        case ["tags", name, key] if key in (DISPLAY_NAME, "summary"):
            return f"tag.{name}.title"
        case ["components", "securitySchemes", name, "description"] | ["securityDefinitions", name, "description"]:
            return f"security.{name}"
    return None


def _add_part(path: Path, part: str) -> Path:
    return Path(owner=path.owner, field=path.field, part=f"{path.part}.{part}" if path.part else part)
