"""A parent type and its subtypes, written as each framework writes them, and the plain JSON Schema that they mean."""

from dataclasses import dataclass, field

from tests.changes.verdict_cases import schema
from tests.sources.build import api, document

STYLES = {
    "single": "one object, without subtypes",
    "parent": "a reference to the parent, which has the discriminator, as in Swagger 2.0 and NSwag",
    "springdoc": "a `oneOf` at each use, and the discriminator on the parent",
    "listing": "the parent lists the subtypes that extend it in a `oneOf`",
    "fastapi": "a `oneOf` with a discriminator at each use, and a constant in each alternative",
}
PLACES = {
    "body": lambda pet: pet,
    "list": lambda pet: {"type": "array", "items": pet},
    "map": lambda pet: {"type": "object", "additionalProperties": pet},
    "field": lambda pet: {"type": "object", "properties": {"pets": {"type": "array", "items": pet}}},
}
SUBTYPES = {"Cat": "properties: {lives: INT}", "Dog": "properties: {bark: STR}"}


def refer(name):
    return {"$ref": f"#/components/schemas/{name}"}


@dataclass(frozen=True)
class Hierarchy:
    """`Pet`, whose field `kind` selects a subtype."""

    style: str
    subtypes: dict = field(default_factory=lambda: SUBTYPES)
    """The keywords that each subtype adds."""
    kinds: tuple = ("Cat", "Dog")
    """The subtypes that the enum of `kind` names. Without any, `kind` is a plain string."""
    is_mapped: bool = False
    """Whether a mapping selects Cat by `cat`."""
    place: str = "body"
    has_friend: bool = False
    """Whether a pet refers to another one."""
    parent: str = "Pet"

    def select(self, name):
        return name.lower() if self.is_mapped else name

    def describe_parent(self, kinds, pet):
        kind = {"type": "string"} | ({"enum": list(map(self.select, kinds))} if kinds else {})
        friend = {"friend": pet} if self.has_friend else {}
        return {"type": "object", "required": ["kind"], "properties": {"kind": kind, **friend}}

    def describe_flat(self, name, pet):
        parent, own = self.describe_parent([name], pet), schema(self.subtypes[name])
        required = parent["required"] + own.get("required", [])
        return parent | {"required": required, "properties": parent["properties"] | own.get("properties", {})}

    def write(self):
        """Return the schema of a pet, and the named types."""
        mapping = {"mapping": {self.select(name): refer(name)["$ref"] for name in self.subtypes}}
        discriminator = {"discriminator": {"propertyName": "kind"} | (mapping if self.is_mapped else {})}
        union = {"oneOf": list(map(refer, self.subtypes))}
        pet = {"springdoc": union, "fastapi": union | discriminator}.get(self.style, refer(self.parent))
        parent = self.describe_parent(self.kinds, pet)
        if self.style == "single":
            return pet, {self.parent: parent}
        if self.style == "fastapi":
            return pet, {name: self.describe_flat(name, pet) for name in self.subtypes}
        parent |= discriminator | (union if self.style == "listing" else {})
        own = {name: schema("type: object", keywords) for name, keywords in self.subtypes.items()}
        return pet, {self.parent: parent} | {name: {"allOf": [refer(self.parent), own[name]]} for name in own}

    def write_meaning(self):
        """Return the JSON Schema of a pet, which needs no discriminator."""
        if self.style == "single":
            return self.describe_parent(self.kinds, {"$ref": "#"})
        has_enum = self.kinds and self.style != "fastapi"
        names = [name for name in self.subtypes if name in self.kinds or not has_enum]
        return {"anyOf": [False, *(self.describe_flat(name, {"$ref": "#"}) for name in names)]}

    def write_document(self, direction):
        pet, types = self.write()
        message = {"description": "OK", "content": {"application/json": {"schema": PLACES[self.place](pet)}}}
        operation = {} if direction == "response" else {"requestBody": message}
        operation |= {} if direction == "request" else {"responses": {"200": message}}
        return {"openapi": "3.1.0", "paths": {"/pets": {"post": operation}}, "components": {"schemas": types}}

    def build(self, direction):
        return api(document(self.write_document(direction)))
