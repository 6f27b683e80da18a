"""Decide which texts of a document are secret, and which must be published. This uses no code of Apiglot.

A document is a graph. A part uses those inside it, the targets of its references, and its tags and credentials.
A text is secret if every way to it leads through a private part, and public if some way avoids all that is near one.
Apiglot is free to decide about the rest, such as a list of a private type.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import unquote

WORD = re.compile(r"zq\d+z")
_PAYLOAD = {"schema": "schema", "content": ["media"], "examples": ["example"]}
_SHARED = {"parameters": ["parameter"], "responses": ["response"]}
_GRAMMAR: dict[str, dict[str, Any]] = {
    "document": _SHARED | {
        "servers": ["server"], "tags": ["tag"], "paths": ["path"], "webhooks": ["path"], "components": "components",
        "definitions": ["schema"], "securityDefinitions": ["scheme"], "spec": "spec",
    },
    "components": _SHARED | {
        "schemas": ["schema"], "headers": ["header"], "requestBodies": ["body"], "examples": ["example"],
        "securitySchemes": ["scheme"],
    },
    "scheme": {"flows": ["flow"]},
    "path": dict.fromkeys(("get", "put", "post", "delete", "patch"), "operation") | {"parameters": ["parameter"]},
    "operation": _SHARED | {"requestBody": "body"},
    "response": {"schema": "schema", "content": ["media"], "headers": ["header"]},
    **dict.fromkeys(("parameter", "header", "body", "media"), _PAYLOAD),
    "schema": {"items": "schema", "additionalProperties": "schema"}
    | {key: ["schema"] for key in ("properties", "allOf", "oneOf", "anyOf", "$defs", "definitions")},
    "spec": {"versions": ["version"]},
    "version": {"schema": "validation"},
    "validation": {"openAPIV3Schema": "schema"},
}  # fmt: skip
"""The kind of the value of each key. Brackets stand for a list or mapping of that kind."""
FRAME = ("document", "components", "spec", "version", "validation")
_WITHOUT_TEXT = (*FRAME, "path", "flow", "media")
_DEFINITIONS = ("$defs", "definitions")


@dataclass(eq=False)
class Part:
    """An object of a document. `key` is where its parent has it, such as `properties`."""

    kind: str
    value: dict[str, Any]
    pointer: tuple[str, ...]
    parent: Part | None = None
    key: str = ""
    word: str = ""
    """The unique word in its text."""
    is_named: bool = False
    """Whether other parts use it by name, so that its parent does not count as a user."""
    uses: list[Part] = field(default_factory=list)

    def __repr__(self) -> str:
        return "/".join(self.pointer)

    def is_inside(self, parts: Collection[Part]) -> bool:
        return self in parts or (self.parent is not None and self.parent.is_inside(parts))


def split_reference(reference: str) -> tuple[str, ...]:
    """Return the steps of a `$ref`, or of the bare name of a schema in a discriminator's mapping."""
    steps = reference.split("/")[1:] or ["components", "schemas", reference]
    return tuple(unquote(step).replace("~1", "/").replace("~0", "~") for step in steps)


def list_references(value: dict[str, Any]) -> list[str]:
    match value:
        case {"discriminator": {"mapping": dict(mapping)}}:
            return list(mapping.values())
        case {"$ref": str(reference)}:
            return [reference]
    return []


def index_members(value: Any) -> dict[str, Any]:
    pairs = value.items() if isinstance(value, dict) else enumerate(value if isinstance(value, list) else ())
    return {str(key): member for key, member in pairs}


def label_parts(document: dict[str, Any]) -> list[Part]:
    """Give each part of a document a text with a unique word, in place, and return the parts."""
    parts = list(_walk(Part("document", document, ())))
    for number, part in enumerate(parts):
        if part.kind == "scope":
            part.word = f"zq{number}z"
            part.value[part.pointer[-1]] = f"About {part.word}."
        elif part.kind not in _WITHOUT_TEXT and "$ref" not in part.value and part.value.get("type") != "null":
            part.word = f"zq{number}z"
            part.value["description"] = f"About {part.word}."
            if part.kind == "schema" and part.value == {"type": "string", "description": f"About {part.word}."}:
                part.value["example"] = part.word  # Generated samples and manifests have it too.
    _link(parts)
    return parts


def _walk(part: Part) -> Iterator[Part]:
    yield part
    for key, kind in _GRAMMAR.get(part.kind, {}).items():
        children = {(key,): part.value.get(key)}
        if isinstance(kind, list):
            children = {(key, name): member for name, member in index_members(part.value.get(key)).items()}
        for steps, value in children.items():
            if isinstance(value, dict):
                yield from _walk(Part("".join(kind), value, part.pointer + steps, part, key))
    for name in part.value.get("scopes", ()) if part.kind in ("scheme", "flow") else ():
        yield Part("scope", part.value["scopes"], (*part.pointer, "scopes", name), part, "scopes")


def _link(parts: list[Part]) -> None:
    by_pointer = {part.pointer: part for part in parts}
    for part in parts:
        for target in filter(None, map(by_pointer.get, map(split_reference, list_references(part.value)))):
            part.uses.append(target)
            target.is_named |= target.key in _DEFINITIONS and not part.is_inside([target])
        if part.kind == "operation":
            part.uses += _list_tags_and_credentials(part, parts)
    for part in parts[1:]:
        is_component = part.parent.kind == "components" or (part.parent is parts[0] and part.key in _SHARED)
        part.is_named |= (
            is_component or part.kind in ("tag", "scheme", "scope") or part.pointer[:-1] == ("definitions",)
        )
        if not part.is_named:
            part.parent.uses.append(part)


def _list_tags_and_credentials(operation: Part, parts: list[Part]) -> Iterator[Part]:
    requirements = operation.value.get("security", parts[0].value.get("security", ()))
    for part in parts:
        if part.kind == "tag" and part.value["name"] in operation.value.get("tags", ()):
            yield part
        for scheme, scopes in (pair for requirement in requirements for pair in requirement.items()):
            is_required = part.pointer[-1:] == (scheme,) if part.kind == "scheme" else scheme in part.pointer
            if is_required and (part.kind == "scheme" or (part.kind == "scope" and part.pointer[-1] in scopes)):
                yield part


def _reach(starts: Iterable[Part], barriers: Collection[Part] = ()) -> set[Part]:
    reached: set[Part] = set()
    waiting = list(starts)
    while waiting:
        part = waiting.pop()
        is_barred = part.is_inside(barriers) if part.kind == "scope" else part in barriers
        if part not in reached and not is_barred:
            reached.add(part)
            waiting += part.uses
    return reached


def _find_published(parts: list[Part], private: set[Part]) -> set[Part]:
    """A named part that no private one uses is published too, if pages show its kind without a user."""
    others = set(parts) - _reach(private)
    shown = {part for part in others if part.is_named and part.kind in ("schema", "tag", "scheme")}
    published = _reach([parts[0], *shown], private)
    return published | {part for part in others if part.kind == "scope" and part.parent in published}


def _depends_on(part: Part, used: Part) -> bool:
    """Return whether a part may go with one that it uses. An object outlives a field, but a list not its items."""
    if "$ref" in part.value or (part.kind, used.kind) in {("operation", "tag"), ("path", "operation")}:
        return True
    is_value = part.kind in ("schema", "parameter", "header", "media")
    return is_value and used.key not in ("properties", "examples", *_DEFINITIONS)


def _is_in_rule_about(part: Part, fields: set[Part]) -> bool:
    """Return whether a part is in a rule such as `oneOf: [{required: [a]}, ...]`, which goes with the field `a`."""
    if part.key not in ("oneOf", "anyOf"):
        return False
    required = {name for choice in part.parent.value[part.key] for name in choice.get("required", ())}
    return any(each.parent is part.parent and each.pointer[-1] in required for each in fields)


def judge(parts: list[Part], private: set[Part], way: str) -> tuple[dict[str, Part], dict[str, Part]]:
    """Return the secret words and the public words, if some parts are private in one of the ways of the test."""
    near = set(private)
    while more := {
        part for part in set(parts) - near if any(_depends_on(part, u) for u in near.intersection(part.uses))
    }:
        near |= more
    public = _find_published(parts, near | {part for part in parts if _is_in_rule_about(part, near)})

    # The exceptions below are those of the manual; see customizing.md#internal and #private.
    kept = {part for part in private if part.kind == "scheme" and _is_indispensable(part, parts, private)}
    secret = _reach(private) - _find_published(parts, private - kept)
    unused = [part for part in parts if part.key in _DEFINITIONS and not part.is_named]
    secret -= _reach(part for part in unused if way != "mark" or not part.is_inside(private))
    if way == "hide":
        # A named type keeps its page if a hidden type or field was its only user.
        used = _reach(part for part in private if part.kind == "schema")
        secret -= _reach({part for part in used if part.is_named} - private, private)
    elif way == "overlay removal":
        secret -= _reach({part for part in parts if part.is_named and part.kind == "schema"}, private)
        secret = {part for part in secret if part.is_inside(private)}
    return {part.word: part for part in secret if part.word}, {part.word: part for part in public if part.word}


def _is_indispensable(scheme: Part, parts: list[Part], private: set[Part]) -> bool:
    """Return whether an operation has a private scheme in each of its ways to authenticate."""
    names = {part.pointer[-1] for part in private if part.kind == "scheme"}
    for operation in (part for part in parts if scheme in part.uses):
        if all(
            names.intersection(choice) for choice in operation.value.get("security", parts[0].value.get("security"))
        ):
            return True
    return False
