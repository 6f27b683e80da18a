"""Convert JSON Schema, with the Kubernetes extensions, to definitions, fields, types and constraints.

An inline object becomes a definition named by its dotted path. attributes.py reads the constraints and texts.

For example, `Lamp` with the property `spec: {properties: {watts: {type: integer, maximum: 60}}}` gives two definitions:
`Lamp`, whose field `spec` refers to `Lamp.spec`, and `Lamp.spec` with the field `watts`.

The reader is a recursive descent. At each schema, `_flatten` resolves combinations and collects `attributes`, the
constraints and texts. `_read_object` or `_read_type` then reads the structure, and updates `attributes` in place.
Inline definitions accumulate in `_nested`.
"""

import re
from collections.abc import Container
from functools import lru_cache
from typing import Any

from msgspec.structs import replace

from apiglot.model.api import OBJECT_KEYWORDS, Definition, Field, Keywords
from apiglot.model.storage.limits import suggest_limit
from apiglot.model.types import (
    SCALARS,
    AnyType,
    Array,
    IntOrString,
    Map,
    Object,
    OneOf,
    Ref,
    Scalar,
    Type,
    iter_references,
)
from apiglot.sources.options import ReadContext
from apiglot.sources.reading.references import Resolver
from apiglot.sources.schemas import keywords
from apiglot.sources.schemas.attributes import BUILT_IN_PREFIX, AttributeReader, Attributes, SchemaPath
from apiglot.sources.schemas.combinations import Combined, flatten_schema
from apiglot.sources.schemas.dialects import normalize_schema
from apiglot.sources.schemas.zero_values import ZeroPolicy, is_custom_resource
from apiglot.text.origins import copy_origins

OBJECT_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"


_ANY = AnyType()
_OBJECT = Object()
_INT_OR_STRING = IntOrString()
_scalar = lru_cache(maxsize=512)(Scalar)
_ref = lru_cache(maxsize=8192, typed=True)(Ref)

_APPLIES_TO = {
    "format": SCALARS,
    "items": ("array",),
    "properties": ("object",),
    "additionalProperties": ("object",),
    "required": ("object",),
}
"""The types on which each keyword has an effect."""
_MAX_LABEL_LENGTH = 40


class SchemaReader:
    """Reads the schemas of one document."""

    def __init__(
        self,
        context: ReadContext,
        resolver: Resolver | None = None,
        zeros: ZeroPolicy = ZeroPolicy.KEEP,
        *,
        drop_name_titles: bool = False,
        is_rest: bool = False,
    ) -> None:
        """Create a reader.

        Args:
            context: The running import.
            resolver: Resolves `$ref`. None for a CRD, which has no references.
            zeros: Which zero defaults to drop.
            drop_name_titles: Drop a `title` that repeats the name, as Pydantic writes for every field.
            is_rest: The document describes an ordinary HTTP API. Its fields keep the author's order.
        """
        self._context = context
        self._resolver = resolver
        self._document_zeros = zeros
        self._zeros = zeros
        """The policy for the current named schema. It also tells a CRD's schema (KEEP) from a Go type (DROP)."""
        self._attribute_reader = AttributeReader(context, resolver, drop_name_titles=drop_name_titles, is_rest=is_rest)
        self._is_rest = is_rest
        self._nested: list[Definition] = []
        """The inline types of the current schema. Each comes after the types inside it."""

    def read_named(self, schema: Any, path: SchemaPath) -> tuple[Definition, ...]:
        """Return the definition of a named schema, followed by its inline types."""
        schema = _require_schema(schema, path)
        kinds = path.at.read(schema, "x-kubernetes-group-version-kind", keywords.read_kinds) or ()
        if is_custom_resource(path.name, kinds):
            self._zeros = ZeroPolicy.KEEP
        default_heading = path.name.rpartition(".")[2]
        heading = "" if path.heading == default_heading else path.heading
        root = replace(self._define(schema, path), heading=heading, kinds=kinds)
        self._zeros = self._document_zeros
        return (root, *self._take_nested())

    def read_inline(self, schema: Any, path: SchemaPath) -> tuple[Type, Attributes, tuple[Definition, ...]]:
        """Return the type, constraints and inline types of a schema in an operation."""
        type_, attributes = self._read_value(schema, path)
        return type_, attributes, self._take_nested()

    def _take_nested(self) -> tuple[Definition, ...]:
        nested = self._nested
        self._nested = []
        return tuple(sorted(nested, key=lambda definition: definition.heading))

    def _trace(self, path: SchemaPath, schema: Any) -> SchemaPath:
        """Give the name of a type the position of its schema."""
        return path._replace(name=copy_origins(path.name, schema)) if self._context.trace else path

    def _define(self, schema: Any, path: SchemaPath) -> Definition:
        """Read a schema as a definition, whatever its type. This is for named schemas and alternatives."""
        path = self._trace(path, schema)
        combined, attributes = self._flatten(schema, path)
        flat = combined.schema
        if isinstance(flat.get("properties"), dict) or self._is_object(combined):
            definition = self._read_object(combined, path, attributes)
            # No field contains this object, so it also gets the remaining attributes.
            return replace(definition, **attributes)
        patterns = self._read_pattern_fields(flat, path)
        inner = path
        if not combined.options:
            # An object inside a named list or map has no field to be named after.
            inner = path.append("items" if "items" in flat else "values")
        type_ = self._read_type(combined, inner, attributes)
        return Definition(name=path.name, heading=path.heading, type=type_, pattern_fields=patterns, **attributes)

    def _read_value(self, schema: Any, path: SchemaPath) -> tuple[Type, Attributes]:
        """Read the schema of a field, item or payload. An inline object becomes a reference to a new definition."""
        path = self._trace(path, schema)
        combined, attributes = self._flatten(schema, path)
        if self._is_object(combined):
            self._nested.append(self._read_object(combined, path, attributes))
            return _ref(path.name), attributes
        type_ = self._read_type(combined, path, attributes)
        if not self._attribute_reader.has_pattern_fields(combined.schema):
            return type_, attributes
        # Pattern fields need a definition. The inline values of the map may have taken its name already.
        if path.name in iter_references(type_):
            path = path.append("patterns")
        patterns = self._read_pattern_fields(combined.schema, path)
        constraints = _pop_object_constraints(attributes)
        definition = Definition(
            name=path.name, heading=path.heading, type=type_, pattern_fields=patterns, **constraints
        )
        self._nested.append(definition)
        return _ref(path.name), attributes

    def _read_pattern_fields(self, schema: dict[str, Any], path: SchemaPath) -> tuple[Field, ...]:
        """Read `patternProperties` as fields. An inline object there is named `pattern1`, `pattern2` and so on."""
        if not self._attribute_reader.has_pattern_fields(schema):
            return ()
        fields = []
        for number, (pattern, subschema) in enumerate(schema["patternProperties"].items(), 1):
            label = _make_unique(f"pattern{number}", path.at.read_mapping(schema, "properties"))
            type_, attributes = self._read_value(subschema, path.append(label).descend("patternProperties", pattern))
            fields.append(Field(name=pattern, type=type_, **attributes))
        return tuple(fields)

    def _is_object(self, combined: Combined) -> bool:
        """Return whether a schema lists or inherits fields, and so needs a definition."""
        schema = combined.schema
        if combined.further_choices:
            return True
        if "$ref" in schema:
            extends = combined.bases or combined.options or isinstance(schema.get("properties"), dict)
            # Limits on `metadata.name` must not make a new type of ObjectMeta.
            return bool(extends) and not str(schema["$ref"]).startswith(BUILT_IN_PREFIX)
        properties = schema.get("properties")
        if not properties or not isinstance(properties, dict) or _is_int_or_string(schema):
            return False
        return schema.get("type") == "object" or (schema.get("type") is None and "items" not in schema)

    def _flatten(self, schema: Any, path: SchemaPath) -> tuple[Combined, Attributes]:
        """Resolve the combinations of a schema, and read all keywords but those of its type and fields."""
        limit = self._context.limits.schema_depth
        if path.depth > limit:
            message = f"schemas are nested more than {limit} levels deep; move inner ones to named schemas"
            raise path.at.shorten().error(message + suggest_limit("schema_depth"))
        is_crd = self._zeros is ZeroPolicy.KEEP
        try:
            combined = flatten_schema(
                _require_schema(schema, path),
                self._prepare,
                is_rest=self._is_rest,
                structural=is_crd,
                show_internal=self._context.show_internal,
            )
        except ValueError as error:
            raise path.at.error(str(error)) from None
        except RecursionError:
            raise path.at.error(
                "allOf, oneOf or anyOf is nested too deeply; move inner ones to named schemas"
            ) from None
        for keyword in (*combined.idle, *_find_inapplicable(combined.schema)):
            self._context.omit("idle-keyword", keyword, "has no effect there", path.at)
        is_go_type = self._zeros is ZeroPolicy.DROP
        attributes = self._attribute_reader.read(combined.schema, path, is_go_type=is_go_type)
        for problem in keywords.find_type_mismatches(combined.schema):
            self._context.notes.warn(f"{path.at.where}: {path.heading}: {problem}", kind="type-mismatch")
        if combined.required_sets:
            attributes["required_sets"] = combined.required_sets
        if self._is_rest and combined.keyword == "anyOf":
            attributes["any_of"] = True
        shown_as_types = {rule for choice in combined.further_choices for rule in choice.other_rules}
        for rule in combined.other_rules:
            self._attribute_reader.add_rule(attributes, rule.value, path, is_shown_raw=rule not in shown_as_types)
        return combined, attributes

    def _prepare(self, schema: dict[str, Any]) -> dict[str, Any]:
        if self._resolver and "$ref" in schema:
            schema = self._resolver.inline_scalar(schema)
        return normalize_schema(schema)

    def _read_type(self, combined: Combined, path: SchemaPath, attributes: Attributes) -> Type:
        schema = combined.schema
        if combined.options or "$ref" in schema:
            return self._read_reference_or_choice(combined, path, attributes)
        if _is_int_or_string(schema):
            return _INT_OR_STRING
        declared = schema.get("type")
        if declared == "array" or (declared is None and "items" in schema):
            return self._read_array(schema, path, attributes)
        is_implied_object = declared is None and ("properties" in schema or "additionalProperties" in schema)
        if declared == "object" or is_implied_object:
            return self._read_map(schema, path, attributes)
        if declared in SCALARS:
            return _scalar(str(declared), str(schema.get("format") or ""))
        self._attribute_reader.keep_as_rule(schema, ("type", "format", "items", "required"), attributes, path)
        return _ANY

    def _read_reference_or_choice(self, combined: Combined, path: SchemaPath, attributes: Attributes) -> Type:
        schema = combined.schema
        structure = ("properties", "required", "items", "additionalProperties")
        self._attribute_reader.keep_as_rule(schema, structure, attributes, path)
        if "$ref" in schema:
            return _ref(self._attribute_reader.resolve(schema["$ref"], path))
        return self._read_options(combined, path)

    def _read_options(self, combined: Combined, path: SchemaPath) -> Type:
        """Read the alternatives of oneOf or anyOf. One that is more than a type gets a definition of its own."""
        # Alternatives and fields share one namespace: either could be `Payment.card`.
        taken = set(path.at.read_mapping(combined.schema, "properties"))
        options = []
        for index, option in enumerate(combined.options):
            label = "".join(re.findall(r"\w+", str(option.get("title", ""))))
            if not label or label in taken or len(label) > _MAX_LABEL_LENGTH:
                label = f"option{index + 1}"
            label = _make_unique(label, taken)
            taken.add(label)
            inner = path.append(label).descend(combined.keyword, index)
            definition = self._define(option, inner._replace(is_alternative=True))
            if _is_only_a_type(definition):
                options.append(definition.type)
            else:
                self._nested.append(definition)
                options.append(_ref(definition.name))
        return OneOf(tuple(options))

    def _read_array(self, schema: dict[str, Any], path: SchemaPath, attributes: Attributes) -> Type:
        items = schema.get("items", {})
        if isinstance(items, dict) and "prefixItems" not in schema:
            return Array(self._read_element(items, path.descend("items"), attributes))
        # A tuple has no single item type. Beside `prefixItems`, `items` applies only to the remaining items.
        self._attribute_reader.keep_as_rule(schema, ("items",), attributes, path)
        return Array(_ANY)

    def _read_map(self, schema: dict[str, Any], path: SchemaPath, attributes: Attributes) -> Type:
        self._read_required(schema, attributes, path)  # Keeps the required keys as a rule.
        values = schema.get("additionalProperties")
        if isinstance(values, dict):
            return Map(self._read_element(values, path.descend("additionalProperties"), attributes))
        if values is True:
            return Map(_ANY)
        self._attribute_reader.keep_as_rule(schema, ("additionalProperties",), attributes, path)
        return _OBJECT

    def _read_element(self, schema: dict[str, Any], path: SchemaPath, attributes: Attributes) -> Type:
        """Read the items of a list or the values of a map."""
        earlier_count = len(self._nested)
        type_, item_attributes = self._read_value(schema, path)
        if self._zeros.drops(item_attributes, required=True):
            del item_attributes["default"]
        is_inline_object = len(self._nested) > earlier_count and type_ == _ref(path.name)
        if is_inline_object:
            # No field can carry the description, so it goes to the definition that `_read_value` has just added.
            self._nested[-1] = replace(self._nested[-1], description=item_attributes.pop("description", ""))
        if item_attributes:
            attributes["items"] = Keywords(**item_attributes)
        return type_

    def _read_object(self, combined: Combined, path: SchemaPath, attributes: Attributes) -> Definition:
        """Return the definition of an object, and move the constraints on its fields there from `attributes`."""
        schema = combined.schema
        required = self._read_required(schema, attributes, path)
        properties = path.at.read_mapping(schema, "properties")
        names = list(properties) if self._is_rest else sorted(properties)
        fields = []
        for name in names:
            subschema = properties[name]
            if name == "metadata" and attributes.get("embedded_resource") and isinstance(subschema, dict):
                subschema = as_object_meta(subschema)
            field_type, field_attributes = self._read_value(subschema, path.append(name).descend("properties", name))
            if self._zeros.drops(field_attributes, required=name in required):
                del field_attributes["default"]
            fields.append(Field(name=name, type=field_type, required=name in required, **field_attributes))

        additional = schema.get("additionalProperties")
        is_free_form = additional is True and not fields
        if additional is not None and not is_free_form:
            self._attribute_reader.add_rule(attributes, {"additionalProperties": additional}, path)

        bases = []
        if "$ref" in schema:
            bases = [self._attribute_reader.resolve(ref, path) for ref in (schema["$ref"], *combined.bases)]
        # `type` holds the alternatives, or else the first parent. All other parents go to `bases`.
        type_: Type = _OBJECT
        if combined.options:
            type_ = self._read_options(combined, path)
        elif bases:
            type_ = _ref(bases.pop(0))
        bases += self._read_further_choices(combined, path)
        return Definition(
            name=path.name,
            heading=path.heading,
            type=type_,
            bases=tuple(bases),
            fields=tuple(fields),
            pattern_fields=self._read_pattern_fields(schema, path),
            **_pop_object_constraints(attributes),
        )

    def _read_further_choices(self, combined: Combined, path: SchemaPath) -> list[str]:
        """Define a type for each group of alternatives after the first, such as `Booking.choice2`. Return the names."""
        names = []
        for number, choice in enumerate(combined.further_choices, 2):
            label = _make_unique(f"choice{number}", path.at.read_mapping(combined.schema, "properties"))
            inner = path.append(label)
            type_ = self._read_options(choice, inner)
            self._nested.append(
                Definition(name=inner.name, heading=inner.heading, type=type_, any_of=choice.keyword == "anyOf")
            )
            names.append(inner.name)
        return names

    def _read_required(self, schema: dict[str, Any], attributes: Attributes, path: SchemaPath) -> frozenset[str]:
        """Return the required names, and keep those that the object does not list as a rule."""
        required = schema.get("required") or []
        if not isinstance(required, list) or not all(isinstance(name, str) for name in required):
            raise path.at.child("required").error("required must be a list of names")
        unlisted = [name for name in required if name not in path.at.read_mapping(schema, "properties")]
        if unlisted:
            self._attribute_reader.add_rule(attributes, {"required": unlisted}, path)
        return frozenset(required)


def _pop_object_constraints(attributes: Attributes) -> Attributes:
    """Remove and return the attributes that belong to an object's definition, and not to the field that contains it."""
    return {name: attributes.pop(name) for name in OBJECT_KEYWORDS if name in attributes}


def _make_unique(label: str, taken: Container[str]) -> str:
    while label in taken:
        label += "_"
    return label


def _is_only_a_type(option: Definition) -> bool:
    """Return whether an alternative has no fields, texts or constraints. `any_of` and `xml` do not count."""
    bare = Definition(name=option.name, heading=option.heading, type=option.type)
    return replace(option, any_of=False, xml=None) == bare


def as_object_meta(schema: dict[str, Any]) -> dict[str, Any]:
    """Rewrite the schema of `metadata` as a reference: a CRD writes `type: object` and means ObjectMeta."""
    kept = {key: value for key, value in schema.items() if key not in ("type", "properties", "required")}
    restricted = {key: schema[key] for key in ("properties", "required") if schema.get(key)}
    if restricted:
        kept["allOf"] = [*kept.pop("allOf", []), restricted]
    return {"$ref": BUILT_IN_PREFIX + OBJECT_META} | kept


def _require_schema(schema: Any, path: SchemaPath) -> dict[str, Any]:
    if isinstance(schema, dict):
        return schema
    if schema is None or isinstance(schema, bool):
        return {"not": {}} if schema is False else {}
    raise path.at.error("a schema must be a mapping")


def _is_int_or_string(schema: dict[str, Any]) -> bool:
    return schema.get("x-kubernetes-int-or-string") is True or schema.get("format") == "int-or-string"


def _find_inapplicable(schema: dict[str, Any]) -> list[str]:
    """List keywords that belong to another type, such as `items of object`."""
    declared = schema.get("type")
    if not isinstance(declared, str) or "$ref" in schema or _is_int_or_string(schema):
        return []
    return [f"{key} of {declared}" for key, types in _APPLIES_TO.items() if schema.get(key) and declared not in types]
