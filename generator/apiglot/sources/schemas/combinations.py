"""Resolve allOf, oneOf, anyOf and not into a flat schema, parent types, alternatives and rules.

Each combination gets the most readable form that keeps its meaning:

    allOf: [{type: string}, {maxLength: 5}]      one merged schema
    anyOf: [{type: string}, {type: "null"}]      a nullable string
    anyOf: [{type: integer}, {type: string}]     int-or-string
    oneOf: [{required: [a]}, {required: [b]}]    the required set "exactly one of a and b"
    oneOf: [{$ref: Cat}, {$ref: Dog}]            `options`, which become a choice of types
    not: {enum: [root]}                          a raw rule in `other_rules`, as the last resort
"""

from collections.abc import Callable
from typing import Any, NamedTuple

from apiglot.model.api import RequiredSet
from apiglot.model.conditions import CONDITION_KEYWORDS, extract_condition, is_complete
from apiglot.model.types import Json
from apiglot.sources.schemas.keywords import ANNOTATIONS, INTERNAL, RULES, VALUE_NAMES, join_paragraphs, read_mark
from apiglot.sources.schemas.required_sets import read_required_sets
from apiglot.text.origins import merge_origins

KEYWORDS = ("allOf", "oneOf", "anyOf", "not")

_Prepare = Callable[[dict[str, Any]], dict[str, Any]]
_DECLARATIONS = frozenset({"$ref", "type", "title", "description", "const", "allOf", "oneOf"})
_TYPE_KEYWORDS = frozenset({"$ref", "type", "format", "items", "x-kubernetes-int-or-string"})
_TEXTS_AND_EXAMPLES = ("title", "description", "externalDocs", "example", "examples")


class Combined(NamedTuple):
    """A schema with its combinations resolved."""

    schema: dict[str, Any]
    """Without allOf, oneOf, anyOf and not."""
    options: tuple[dict[str, Any], ...] = ()
    """The alternative schemas, if the value has one of several types."""
    required_sets: tuple[RequiredSet, ...] = ()
    other_rules: tuple[Json, ...] = ()
    """The raw JSON Schema that has no other form, sorted."""
    idle: tuple[str, ...] = ()
    """Combinations that accept every value."""
    keyword: str = ""
    """The keyword that lists the options."""
    bases: tuple[Any, ...] = ()
    """The references in `allOf` after the first, which is the `$ref` of the schema."""
    further_choices: tuple[Combined, ...] = ()
    """The groups of alternatives after the first, in a REST schema. Each is among the `other_rules` too."""


def flatten_schema(
    schema: dict[str, Any], prepare: _Prepare, *, structural: bool, is_rest: bool, show_internal: bool
) -> Combined:
    """Merge the `allOf` branches of a schema, and classify its other combinations.

    Args:
        schema: The schema.
        prepare: Normalizes the schema and each merged branch.
        structural: The schema is a CRD's. Its combinations only validate, and do not declare types or fields.
        is_rest: The schema is a REST API's. An `anyOf` with `{}` keeps its alternatives, because they document.
        show_internal: Keep the texts and examples of a branch that has `x-internal`.

    Raises:
        ValueError: A combination is not a list of schemas.
    """
    schema = prepare(schema)
    if schema.keys().isdisjoint(KEYWORDS + CONDITION_KEYWORDS):
        return Combined(schema)
    flattener = _Flattener(prepare, structural=structural, is_rest=is_rest, show_internal=show_internal)
    flattener.merge(schema)
    # A choice that accepts anything comes last, so that a restrictive one has the first claim to the options.
    for keyword, value in sorted(flattener.choices, key=lambda choice: _accepts_anything(*choice)):
        if keyword == "not":
            flattener.add_negation(value)
        else:
            flattener.add_choice(keyword, value)
    return flattener.finish()


def _accepts_anything(keyword: str, branches: Any) -> bool:
    """Return whether a combination accepts every value, whatever its other alternatives say."""
    return keyword == "anyOf" and {} in branches


def _complete_options(flat: dict[str, Any], branches: list[dict[str, Any]]) -> tuple[dict[str, Any], ...]:
    """Give each alternative the `type` and `format` that stand beside the choice, unless it has its own."""
    shared: dict[str, Any] = {key: flat[key] for key in ("type", "format") if key in flat}
    return tuple(_add_missing_keys(branch, shared) for branch in branches)


def _add_missing_keys(first: dict[str, Any], second: dict[str, Any]) -> dict[str, Any]:
    """Return `first`, followed by the keys that only `second` has. `get_origins` locates a mapping by its first key."""
    return first | {key: value for key, value in second.items() if key not in first}


class _Flattener:
    """Collects the parts of a `Combined`, in two passes.

    `merge` joins the `allOf` branches into one flat schema, and lists every `oneOf`, `anyOf` and `not` in `choices`.
    Those are classified afterwards, because their form depends on the whole flat schema.
    """

    def __init__(self, prepare: _Prepare, *, structural: bool, is_rest: bool, show_internal: bool) -> None:
        self._prepare = prepare
        self._is_crd = structural
        self._is_rest = is_rest
        self._private_keys = () if show_internal else _TEXTS_AND_EXAMPLES
        self.choices: list[tuple[str, Any]] = []
        """Each keyword with its value."""
        self._flat: dict[str, Any] = {}
        self._options: tuple[dict[str, Any], ...] = ()
        self._options_keyword = ""
        self._required_sets: list[RequiredSet] = []
        self._rules: set[Json] = set()
        self._idle: list[str] = []
        self._bases: list[Any] = []
        self._further_choices: list[Combined] = []

    def merge(self, schema: dict[str, Any]) -> None:
        """Merge a schema and its `allOf` branches. A keyword that conflicts with an earlier one is kept as a rule."""
        lists = {key: _read_branches(key, schema[key]) for key in ("allOf", "oneOf", "anyOf") if key in schema}
        schema = _extract_null_branch(schema | lists)
        condition = extract_condition(schema)
        if is_complete(condition):
            self._rules.add(Json(condition))
        else:
            self._idle += condition.keys()
        # Names go by position, so they would label the wrong values of an earlier branch's enum.
        has_other_enum = "enum" in schema and self._flat.get("enum", schema["enum"]) != schema["enum"]
        unexpressed = {}
        for key, value in schema.items():
            if key in KEYWORDS or key in condition or (key in VALUE_NAMES and has_other_enum):
                continue
            is_expressed = self._merge_keyword(key, value)
            if not is_expressed:
                unexpressed[key] = value
        if unexpressed:
            self._rules.add(Json({"allOf": [unexpressed]}))
        for keyword in ("oneOf", "anyOf", "not"):
            if keyword in schema and (keyword, schema[keyword]) not in self.choices:
                self.choices.append((keyword, schema[keyword]))
        for branch in schema.get("allOf", ()):
            self.merge(_mark_fields(self._prepare(branch), self._private_keys))

    def _merge_keyword(self, key: str, value: Any) -> bool:
        """Merge one keyword, and return whether the flat schema now fully expresses it."""
        if key not in self._flat:
            self._flat[key] = value
        old = self._flat[key]
        if old is value:
            return True
        if Json(old) == Json(value):
            merge_origins(old, value)
            return True
        match key, old, value:
            case "$ref", _, _ if not self._is_crd:
                self._bases.append(value)
            case "description", str(), str():
                self._flat[key] = join_paragraphs(old, value)
            case "required", list(), list():
                self._flat[key] = old + [name for name in value if name not in old]
            case "properties", dict(), dict():
                return self._merge_properties(old, value)
            case "enum", list(), list():
                return set(map(Json, old)) == set(map(Json, value))
            case _:
                # Annotations do not conflict: the outermost one applies.
                return _is_annotation(key)
        return True

    def _merge_properties(self, old: dict[str, Any], new: dict[str, Any]) -> bool:
        """Merge the fields of a branch, like `_merge_keyword`. A field in two branches must satisfy both."""
        merge_origins(dict.fromkeys(old), dict.fromkeys(new))  # Of the names only, and not of their schemas.
        merged = _add_missing_keys(old, new)
        self._flat["properties"] = merged
        shared_names = old.keys() & new.keys()
        if self._is_crd:
            # A CRD keeps the first declaration, and a different second one becomes a rule.
            return all(old[name] == new[name] for name in shared_names)
        for name in shared_names:
            merged[name] = {"allOf": [old[name], new[name]]}
        return True

    def add_negation(self, schema: Any) -> None:
        """Classify the value of a `not`."""
        if required_sets := read_required_sets("not", schema):
            self._required_sets += required_sets
        else:
            self._rules.add(Json({"not": schema}))

    def add_choice(self, keyword: str, branches: list[dict[str, Any]]) -> None:
        """Classify a `oneOf` or `anyOf`. The first form that fits wins."""
        simplified = [_without_empty_fields(branch) for branch in branches]
        # A value has one type, so only one choice can supply it.
        can_set_type = not self._options
        if can_set_type and self._is_documentation(keyword, branches) and _has_declarations(simplified):
            self._set_options(keyword, branches)
        elif simplified == [{}] or _accepts_anything(keyword, simplified):
            self._idle.append(keyword)
        elif can_set_type and _is_choice_of_bare_types(self._flat, simplified) and _is_int_or_string(simplified):
            self._flat["x-kubernetes-int-or-string"] = True
        elif required_sets := read_required_sets(keyword, simplified):
            self._required_sets += required_sets
        elif can_set_type and self._can_be_options(simplified):
            self._set_options(keyword, branches)
        else:
            rule = Json({keyword: branches})
            self._rules.add(rule)
            if self._is_rest and _declares_objects(simplified):
                options = _complete_options(self._flat, branches)
                self._further_choices.append(Combined(schema={}, options=options, other_rules=(rule,), keyword=keyword))

    def _is_documentation(self, keyword: str, branches: list[dict[str, Any]]) -> bool:
        """Return whether a choice restricts nothing but is shown anyway, like `anyOf: [{$ref: Cat}, {}]`."""
        return self._is_rest and "$ref" not in self._flat and _accepts_anything(keyword, branches)

    def _can_be_options(self, branches: list[dict[str, Any]]) -> bool:
        if _is_choice_of_bare_types(self._flat, branches):
            return True
        return not self._is_crd and _has_declarations(branches)

    def _set_options(self, keyword: str, branches: list[dict[str, Any]]) -> None:
        self._options = _complete_options(self._flat, branches)
        self._options_keyword = keyword

    def finish(self) -> Combined:
        return Combined(
            schema=self._flat,
            options=self._options,
            required_sets=tuple(self._required_sets),
            other_rules=tuple(sorted(self._rules, key=str)),
            idle=tuple(self._idle),
            keyword=self._options_keyword,
            bases=tuple(self._bases),
            further_choices=tuple(self._further_choices),
        )


def _is_annotation(key: str) -> bool:
    """Return whether a keyword does not restrict the value. That includes vendor extensions."""
    return key in ANNOTATIONS or key in ("title", "example", "default", "externalDocs") or not RULES.match(key)


def _without_key(schema: dict[str, Any], removed: str) -> dict[str, Any]:
    return {key: value for key, value in schema.items() if key != removed}


def _mark_fields(branch: dict[str, Any], private_keys: tuple[str, ...]) -> dict[str, Any]:
    """Move `x-internal` from a branch of `allOf` to its fields, so that it does not hide those of the others.

    The branch loses its `private_keys`, because their values would become those of the public type.
    """
    fields = branch.get("properties")
    if not (isinstance(fields, dict) and read_mark(branch.get(INTERNAL))):
        return branch
    marked = {}
    for name, field in fields.items():
        schema = field if isinstance(field, dict) else {}
        marked[name] = schema | {INTERNAL: True}
    kept = {key: value for key, value in branch.items() if key not in (INTERNAL, *private_keys)}
    return kept | {"properties": marked}


def _without_empty_fields(branch: dict[str, Any]) -> dict[str, Any]:
    """Remove `properties` that only repeats the names in `required`, as some generators write."""
    fields = branch.get("properties")
    if not isinstance(fields, dict) or any(value != {} for value in fields.values()):
        return branch
    return _without_key(branch, "properties")


def _extract_null_branch(schema: dict[str, Any]) -> dict[str, Any]:
    """Replace an alternative that only allows null with `nullable`."""
    for keyword in ("anyOf", "oneOf"):
        branches = schema.get(keyword)
        if not isinstance(branches, list) or not any(map(_is_null, branches)):
            continue
        rest = [branch for branch in branches if not _is_null(branch)]
        schema = _without_key(schema, keyword) | {"nullable": True}
        if len(rest) == 1:
            schema["allOf"] = [*schema.get("allOf", []), rest[0]]
        elif rest:
            schema[keyword] = rest
    return schema


def _is_null(branch: Any) -> bool:
    """Return whether an alternative only allows null, and has no description that `nullable` would lose."""
    return "description" not in branch and (branch.get("type") == "null" or branch.get("enum") == [None])


def _read_branches(keyword: str, value: Any) -> list[dict[str, Any]]:
    if not isinstance(value, list) or not all(isinstance(branch, dict | bool) for branch in value):
        raise ValueError(f"{keyword} must be a list of schemas")
    branches: list[dict[str, Any]] = []
    for branch in value:
        if branch is True:
            branches.append({})
        elif branch is False:
            branches.append({"not": {}})
        else:
            branches.append(branch)
    return branches


def _has_declarations(branches: list[dict[str, Any]]) -> bool:
    """Return whether alternatives have types, fields or descriptions of their own, and not only constraints."""
    schemas: list[Any] = list(branches)
    for branch in branches:
        if isinstance(branch.get("properties"), dict):
            schemas += branch["properties"].values()
    return any(isinstance(schema, dict) and not _DECLARATIONS.isdisjoint(schema) for schema in schemas)


def _declares_objects(branches: list[dict[str, Any]]) -> bool:
    return _has_declarations(branches) and any("properties" in branch or "$ref" in branch for branch in branches)


def _is_choice_of_bare_types(flat: dict[str, Any], branches: list[dict[str, Any]]) -> bool:
    """Return whether each alternative is a bare type, and the schema around them states no other type."""
    if flat.get("x-kubernetes-int-or-string") is True or flat.get("format") == "int-or-string":
        return _is_int_or_string(branches)
    if "type" in flat or "$ref" in flat or "properties" in flat:
        return False
    return bool(branches) and all(_states_only_a_type(branch) for branch in branches)


def _states_only_a_type(branch: dict[str, Any]) -> bool:
    states_type = "type" in branch or "$ref" in branch
    return states_type and branch.keys() <= _TYPE_KEYWORDS


def _is_int_or_string(branches: list[dict[str, Any]]) -> bool:
    return sorted(map(str, branches)) == ["{'type': 'integer'}", "{'type': 'string'}"]
