"""JSON Schema with x-kubernetes-* to definitions, fields, types and facts.

In: one named schema as plain data, and how a `$ref` is resolved. Out: its Definition, followed by one for each object
nested in it, named by its dotted path. Keywords that no record has an attribute for are kept as rules or noted.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from typing import Any, NamedTuple
from urllib.parse import unquote

from apiglot.errors import SourceError, UnresolvedRefError
from apiglot.model.api import OBJECT_FACTS, Definition, Facts, Field, Parameter, RequiredSet
from apiglot.model.limits import Limits, suggest_limit
from apiglot.model.record import Record
from apiglot.model.text_lines import without_internal
from apiglot.model.types import SCALARS, AnyType, Array, IntOrString, Json, Map, Object, OneOf, Ref, Scalar, Type
from apiglot.model.yaml_reader import escape_pointer
from apiglot.sources import combinations, keywords
from apiglot.sources.report import Notes
from apiglot.sources.zero_values import ZeroPolicy, is_custom_resource

OBJECT_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"

_ANY, _OBJECT, _INT_OR_STRING = AnyType(), Object(), IntOrString()
_scalar = lru_cache(maxsize=512)(Scalar)
_ref = lru_cache(maxsize=8192)(Ref)

_OWN_STRUCTURE = {
    "format": SCALARS,
    "items": ("array",),
    "properties": ("object",),
    "additionalProperties": ("object",),
    "required": ("object",),
}
"""Keywords that say something of some types only."""


class Place(NamedTuple):
    """Where a schema stands: what an object at this place would be called."""

    name: str
    """`io.cert-manager.v1.Issuer.spec`."""
    heading: str
    """`Issuer.spec`."""
    pointer: str
    depth: int = 0

    def property(self, name: str) -> Place:
        r"""The place of a property; a dot in its name is written `\.`, so that no two paths are the same."""
        segment = name.replace("\\", "\\\\").replace(".", "\\.") if "." in name or "\\" in name else name
        pointer = f"{self.pointer}/properties/{escape_pointer(name)}"
        return Place(f"{self.name}.{segment}", f"{self.heading}.{segment}", pointer, self.depth + 1)

    def inner(self, keyword: str) -> Place:
        """The place of a list's items or a map's values: the path gains nothing by it."""
        return self._replace(pointer=f"{self.pointer}/{keyword}", depth=self.depth + 1)


def shortened(pointer: str) -> str:
    """A pointer of which the end would not help a reader."""
    segments = pointer.split("/")
    return "/".join((*segments[:12], "...")) if len(segments) > 12 else pointer  # noqa: PLR2004 - fits a line


class ImportOptions(Record, frozen=True, kw_only=True):
    """What a project can say about an import."""

    limits: Limits = Limits()
    strict: bool = False
    """Refuse what is otherwise left out and named: references that lead nowhere, CRDs that no server would take, files
    of a folder that cannot be read."""
    drop_internal: bool = False
    """Leave out what a description says to developers of the API only: `texts: drop_internal`."""
    parameters: tuple[Parameter, ...] = ()
    """Parameters that the model holds already: CRDs share them by key."""


class ReadOptions(ImportOptions, frozen=True, kw_only=True):
    """What a reader must know beside its document."""

    notes: Notes
    known: frozenset[str] = frozenset()
    """The names of all schemas of the import to which a `$ref` may lead."""

    def unresolved(self, ref: str, where: str, pointer: str) -> str:
        """The name of a type that the import does not define; a page shows it without a link.

        Raises:
            UnresolvedRefError: the import is strict.
        """
        if self.strict:
            raise UnresolvedRefError(ref, where=where, pointer=pointer)
        name = unescaped(ref.rpartition("/")[2]) or ref
        self.notes.add("dangling-ref", name, "named by a $ref and defined nowhere", where=where, pointer=pointer)
        return name


def unescaped(segment: str) -> str:
    """A segment of a `$ref` as it is meant: `a/b.C` for `a~1b.C`."""
    return unquote(segment).replace("~1", "/").replace("~0", "~")


class SchemaReader:
    """Reads the schemas of one document."""

    def __init__(
        self, where: str, resolve: Callable[[str, str], str], options: ReadOptions, zeros: ZeroPolicy = ZeroPolicy.KEEP
    ) -> None:
        """Take the document's name, and what gives a definition's full name for a `$ref` and its pointer."""
        self._where = where
        self._resolve = resolve
        self._notes = options.notes
        self._limits = options.limits
        self._drop_internal = options.drop_internal
        self._document_zeros = self._zeros = zeros
        self._nested: list[Definition] = []

    def definitions(self, schema: Any, place: Place) -> tuple[Definition, ...]:
        """The definition of a named schema, then those of the objects nested in it, in the order of their paths."""
        self._nested = []
        short_name = place.name.rpartition(".")[2]
        heading = "" if place.heading == short_name else place.heading
        schema = self._mapping(schema, place.pointer)
        kinds = self._converted(keywords.kinds, schema, "x-kubernetes-group-version-kind", place) or ()
        if is_custom_resource(place.name, kinds):
            self._zeros = ZeroPolicy.KEEP
        type_, facts, fields = self._root(self._combined(schema, place), place)
        self._zeros = self._document_zeros
        root = Definition(name=place.name, heading=heading, kinds=kinds, type=type_, fields=fields, **facts)
        nested = sorted(self._nested, key=lambda definition: definition.heading)
        self._nested = []
        return (root, *nested)

    def anonymous(self, schema: Any, place: Place) -> tuple[Type, dict[str, Any], tuple[Definition, ...]]:
        """The type and facts of a schema that stands in an operation, and the objects nested in it."""
        self._nested = []
        type_, facts = self.value(schema, place)
        nested, self._nested = self._nested, []
        return type_, facts, tuple(sorted(nested, key=lambda definition: definition.heading))

    def value(self, schema: Any, place: Place) -> tuple[Type, dict[str, Any]]:
        """The type of a value and the facts that its schema states, as attributes of Facts."""
        schema = self._mapping(schema, place.pointer)
        if place.depth > self._limits.schema_depth:
            limit = self._limits.schema_depth
            message = (
                f"schemas nested more than {limit} deep; give the inner ones a name{suggest_limit('schema_depth')}"
            )
            raise self._error(message, shortened(place.pointer))
        return self._value(self._combined(schema, place), place)

    def _value(self, combined: combinations.Combined, place: Place) -> tuple[Type, dict[str, Any]]:
        facts = self._facts(combined.schema, place)
        _extend(facts, combined.required_sets, combined.other_rules)
        if combined.options:
            options = tuple(self.value(option, place.inner("oneOf"))[0] for option in combined.options)
            return OneOf(options), facts
        return self._type(combined.schema, place, facts), facts

    def _root(self, combined: combinations.Combined, place: Place) -> tuple[Type, dict[str, Any], tuple[Field, ...]]:
        """The type, facts and fields of a named schema: mostly an object with properties."""
        schema = combined.schema
        if not isinstance(schema.get("properties"), dict):
            # An object inside a named list or map has no field to be named by.
            inner = "items" if "items" in schema else "values"
            named = place._replace(name=f"{place.name}.{inner}", heading=f"{place.heading}.{inner}")
            return *self._value(combined, named), ()
        facts, fields = self._facts(schema, place), self._fields(schema, place)
        self._closed(schema, facts)
        self._unlisted(schema, facts, place)
        _extend(facts, combined.required_sets, combined.other_rules)
        return _ref(self._resolved(schema["$ref"], place)) if "$ref" in schema else _OBJECT, facts, fields

    def _combined(self, schema: dict[str, Any], place: Place) -> combinations.Combined:
        try:
            found = combinations.combined(schema)
        except ValueError as error:
            raise self._error(str(error), place.pointer) from None
        except RecursionError:
            raise self._error("combinations nested too deep; give the inner ones a name", place.pointer) from None
        for keyword in found.idle:
            self._idle(keyword, "", place)
        return found

    def _idle(self, keyword: str, type_: str, place: Place) -> None:
        """Notes a keyword that says nothing where it stands."""
        what = f"{keyword} of {type_}" if type_ else keyword
        self._notes.add("idle-keyword", what, "says nothing there", where=self._where, pointer=place.pointer)

    def _facts(self, schema: dict[str, Any], place: Place) -> dict[str, Any]:
        facts: dict[str, Any] = {}
        for key, value in schema.items():
            if key in keywords.STRUCTURE:
                continue
            known = keywords.FACTS.get(key)
            if known is None:
                self._unknown(key, value, facts, place)
                continue
            facts[known[0]] = self._converted(known[1], schema, key, place)
        if "externalDocs" in schema:
            link = self._converted(keywords.further_reading, schema, "externalDocs", place)
            facts["description"] = "\n\n".join(filter(None, (facts.get("description"), link)))
        if facts.get("unique_items") and schema.get("type") != "array":
            del facts["unique_items"]  # it says nothing of a scalar; Kubernetes has it on most parameters
        if self._drop_internal and facts.get("description"):
            kept, dropped = without_internal(facts["description"].split("\n"))
            facts["description"] = "\n".join(kept).strip("\n").rstrip()
            for _ in dropped:
                self._notes.add("internal-text", "developers' lines in descriptions", "texts: drop_internal is set")
        if "default" in facts and facts["default"].text == "{}" and ("$ref" in schema):
            del facts["default"]  # every reference of an OpenAPI v3 document of Kubernetes has it
        return facts

    def _unknown(self, key: str, value: Any, facts: dict[str, Any], place: Place) -> None:
        if keywords.RULES.match(key):
            _extend(facts, (), (Json({key: value}),))
        else:
            self._notes.add(
                "vendor-extension", key, "an extension of another tool", where=self._where, pointer=place.pointer
            )

    def _type(self, schema: dict[str, Any], place: Place, facts: dict[str, Any]) -> Type:
        if "$ref" in schema:
            return self._reference(schema, place, facts)
        declared, format_ = schema.get("type"), schema.get("format", "")
        if schema.get("x-kubernetes-int-or-string") is True or format_ == "int-or-string":
            return _INT_OR_STRING
        self._idle_beside(declared, schema, place)
        if declared == "array" or (declared is None and "items" in schema):
            return self._array(schema, place, facts)
        if declared == "object" or (declared is None and ("properties" in schema or "additionalProperties" in schema)):
            return self._object(schema, place, facts)
        if declared in SCALARS:
            return _scalar(declared, str(format_)) if format_ else _scalar(declared)
        unread = {key: schema[key] for key in ("type", "format", "items", "required") if schema.get(key)}
        if unread:
            _extend(facts, (), (Json(unread),))
        return _ANY

    def _idle_beside(self, declared: Any, schema: dict[str, Any], place: Place) -> None:
        """Notes structure that another type would have: `items` of an object."""
        for key in sorted(_OWN_STRUCTURE.keys() & schema.keys()):
            if isinstance(declared, str) and schema[key] and declared not in _OWN_STRUCTURE[key]:
                self._idle(key, declared, place)

    def _reference(self, schema: dict[str, Any], place: Place, facts: dict[str, Any]) -> Type:
        base = _ref(self._resolved(schema["$ref"], place))
        if isinstance(schema.get("properties"), dict) and not str(schema["$ref"]).startswith("meta:"):
            return self._nested_object(schema, place, facts, base)
        beside = {
            key: schema[key] for key in ("properties", "required", "items", "additionalProperties") if key in schema
        }
        if beside:
            _extend(facts, (), (Json(beside),))
        return base

    def _array(self, schema: dict[str, Any], place: Place, facts: dict[str, Any]) -> Type:
        if not isinstance(schema.get("items", {}), dict):
            _extend(facts, (), (Json({"items": schema["items"]}),))
            return Array(_ANY)
        return Array(self._inner(schema.get("items", {}), place.inner("items"), facts))

    def _inner(self, schema: dict[str, Any], place: Place, facts: dict[str, Any]) -> Type:
        before = len(self._nested)
        type_, inner = self.value(schema, place)
        if self._zeros.drops(inner, required=True):
            del inner["default"]
        if len(self._nested) > before and type_ == _ref(place.name):
            # The text about each item is the text of the item's own section.
            about = inner.pop("description", "")
            if about:
                self._nested[-1] = _with_description(self._nested[-1], about)
        if inner:
            facts["items"] = Facts(**inner)
        return type_

    def _object(self, schema: dict[str, Any], place: Place, facts: dict[str, Any]) -> Type:
        properties, values = schema.get("properties"), schema.get("additionalProperties")
        if isinstance(properties, dict) and properties:
            return self._nested_object(schema, place, facts)
        self._unlisted(schema, facts, place)
        if isinstance(values, dict):
            return Map(self._inner(values, place.inner("additionalProperties"), facts))
        if values is True:
            return Map(_ANY)
        self._closed(schema, facts)
        return _OBJECT

    def _nested_object(self, schema: dict[str, Any], place: Place, facts: dict[str, Any], base: Type = _OBJECT) -> Type:
        fields = self._fields(schema, place)
        self._closed(schema, facts)
        self._unlisted(schema, facts, place)
        own = {name: facts.pop(name) for name in OBJECT_FACTS if name in facts}
        self._nested.append(Definition(name=place.name, heading=place.heading, type=base, fields=fields, **own))
        return _ref(place.name)

    def _closed(self, schema: dict[str, Any], facts: dict[str, Any]) -> None:
        """Keeps what `additionalProperties` says of an object whose fields are listed."""
        values = schema.get("additionalProperties")
        if values is not None and (values is not True or schema.get("properties")):
            _extend(facts, (), (Json({"additionalProperties": values}),))

    def _unlisted(self, schema: dict[str, Any], facts: dict[str, Any], place: Place) -> None:
        """Keeps which fields an object requires that it does not list."""
        listed = schema.get("properties") or {}
        names = [name for name in self._required_names(schema, place) if name not in listed]
        if names:
            _extend(facts, (), (Json({"required": names}),))

    def _fields(self, schema: dict[str, Any], place: Place) -> tuple[Field, ...]:
        required = frozenset(self._required_names(schema, place))
        embedded = schema.get("x-kubernetes-embedded-resource") is True
        fields = []
        for name in sorted(schema["properties"]):
            inner = place.property(name)
            value = schema["properties"][name]
            if embedded and name == "metadata" and isinstance(value, dict):
                value = object_meta(value)
            type_, facts = self.value(value, inner)
            if self._zeros.drops(facts, required=name in required):
                del facts["default"]
            fields.append(Field(name=name, type=type_, required=name in required, **facts))
        return tuple(fields)

    def _required_names(self, schema: dict[str, Any], place: Place) -> tuple[str, ...]:
        required = schema.get("required") or ()
        if not isinstance(required, (list, tuple)) or not all(isinstance(name, str) for name in required):
            raise self._error("required must be a list of names", f"{place.pointer}/required")
        return tuple(required)

    def _resolved(self, ref: Any, place: Place) -> str:
        if not isinstance(ref, str):
            raise self._error("$ref must be text", f"{place.pointer}/$ref")
        return ref.removeprefix("meta:") if ref.startswith("meta:") else self._resolve(ref, place.pointer)

    def _converted(self, convert: Callable[[Any], Any], schema: dict[str, Any], key: str, place: Place) -> Any:
        return converted(convert, schema, key, self._where, place.pointer)

    def _mapping(self, schema: Any, pointer: str) -> dict[str, Any]:
        if isinstance(schema, dict):
            return schema
        if schema is True or schema is None:
            return {}
        raise self._error("a schema must be a mapping", pointer)

    def _error(self, message: str, pointer: str) -> SourceError:
        return SourceError(message, where=self._where, pointer=pointer)


def converted(convert: Callable[[Any], Any], value: dict[str, Any], key: str, where: str, pointer: str) -> Any:
    """What a mapping states under a key; None where it has none.

    Raises:
        SourceError: it cannot be that.
    """
    if key not in value:
        return None
    try:
        return convert(value[key])
    except ValueError as error:
        raise SourceError(f"{key} {error}", where=where, pointer=f"{pointer}/{escape_pointer(key)}") from None


def object_meta(schema: dict[str, Any]) -> dict[str, Any]:
    """The schema of an object's metadata: a CRD writes `type: object` and means ObjectMeta."""
    kept = {key: value for key, value in schema.items() if key not in ("type", "properties", "required")}
    restricted = {key: schema[key] for key in ("properties", "required") if schema.get(key)}
    rules = {"allOf": [*kept.pop("allOf", []), restricted]} if restricted else {}
    return {"$ref": f"meta:{OBJECT_META}"} | kept | rules


def _extend(facts: dict[str, Any], sets: tuple[RequiredSet, ...], rules: tuple[Json, ...]) -> None:
    if sets:
        facts["required_sets"] = (*facts.get("required_sets", ()), *sets)
    if rules:
        facts["other_rules"] = tuple(sorted({*facts.get("other_rules", ()), *rules}, key=str))


def _with_description(definition: Definition, description: str) -> Definition:
    attributes = {name: getattr(definition, name) for name in definition.__struct_fields__}
    return Definition(**attributes | {"description": description})
