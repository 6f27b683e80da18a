"""Validate REST values against converted schemas, with jsonschema and the semantics of OpenAPI.

A value is valid, proved wrong, or undecided: some constraints cannot be evaluated, and the work is bounded.
jsonschema evaluates most keywords. This module replaces those that would fetch a URL, run a pattern with Python's
backtracking engine, or take exponential time on nested alternatives.

>>> RestValidator().check_json({"type": "integer"}, "40").violation.rule
'type: integer'
>>> RestValidator(steps=0).check_json({"type": "integer"}, "40").is_certain
False
"""

import math
from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from fractions import Fraction
from functools import cache
from typing import Any

from apiglot.schema.conversion import Selection, Subschema
from apiglot.schema.ecmascript import matches_rest
from apiglot.schema.formats import matches_rest_format
from apiglot.schema.raw_keywords import UNCHECKED, JsonSchema
from apiglot.schema.verdicts import Verdict, Violation

_MAX_STEPS = 20_000
_RESERVE = 20_000
"""The steps that all examples of an API share, beyond those that their size earns them."""
_STEPS_PER_PART = 10
"""The steps that an example earns for each object, list and scalar in it."""
_LOOPS_PER_STEP = 20
"""The items, fields or enum values that a keyword can go through for the price of a step."""
_Errors = Iterator[Any]
_Keyword = Callable[[Any, Any, Any, JsonSchema], _Errors]
"""A keyword as jsonschema calls it: with its validator, the keyword's content, the value and the enclosing schema."""


class UndecidedError(Exception):
    """A schema cannot be evaluated."""


class RestValidator:
    """Validates related values within one budget, and remembers the verdicts on their parts.

    A value must not be changed after it was validated.

    Attributes:
        steps: The remaining budget, in subschemas to evaluate. Once it is spent, every verdict is undecided.
    """

    def __init__(self, steps: int = _MAX_STEPS) -> None:
        self.steps = steps
        self.doubts = 0
        """The number of constraints that were skipped so far. A skipped constraint counts as satisfied."""
        self._verdicts: dict[tuple[Subschema, int], tuple[Verdict, Any]] = {}

    def check(self, schema: Subschema, value: Any) -> Verdict:
        """Return the verdict on a value."""
        key = (schema, id(value))
        if key not in self._verdicts:
            # The value is kept so that its id stays unique. The preliminary verdict ends a circular reference.
            self._verdicts[key] = (Verdict(is_certain=False), value)
            self._verdicts[key] = (self.check_json(schema.json, value), value)
        verdict, _ = self._verdicts[key]
        if not verdict.is_certain:
            self.doubts += 1
        return verdict

    def check_json(self, schema: Any, value: Any) -> Verdict:
        """Return the verdict of a part of a converted schema."""
        if isinstance(schema, dict) and len(schema) == 1 and "$ref" in schema:
            return self.check(schema["$ref"], value)
        doubts_before = self.doubts
        violation = next(self.iter_violations(schema, value), None)
        skipped_nothing = self.doubts == doubts_before
        return Verdict(violation, is_certain=violation is not None or skipped_nothing)

    def iter_violations(self, schema: Any, value: Any) -> Iterator[Violation]:
        """Yield the constraints that a value certainly breaks."""
        self.steps -= 1
        is_nan_or_infinite = isinstance(value, float) and not math.isfinite(value)
        if self.steps < 0 or is_nan_or_infinite:
            self.doubts += 1
            return
        if _allows_null(schema, value):
            return
        errors = _create_evaluator().descend(value, schema)
        while error := self._find_next(errors):
            yield _read_error(error)

    def _find_next(self, errors: _Errors) -> Any:
        """Return the next error, or None. jsonschema is lazy, so the keywords run only during this call."""
        token = _RUNNING.set(self)
        try:
            return next(errors, None)
        except RecursionError, UndecidedError:
            self.doubts += 1
            return None
        finally:
            _RUNNING.reset(token)


_RUNNING: ContextVar[RestValidator] = ContextVar("validator")
"""The validator that the keywords below work for. jsonschema has no way to pass them a state."""


class ExampleBudget:
    """Bounds the total work on the examples of one API.

    Each example earns steps by its size, which suffice for an ordinary schema. Costly examples share one reserve, and
    are undecided once it is spent.
    """

    def __init__(self) -> None:
        self._reserve = _RESERVE
        self._violations: dict[tuple[Subschema, str], Violation | None] = {}

    def find_violation(self, schema: Subschema, example: Any) -> Violation | None:
        """Return a constraint that an example certainly breaks. Media types and operations often repeat an example."""
        key = (schema, repr(example))
        if key not in self._violations:
            with self.lend_validator(example) as validator:
                self._violations[key] = validator.check(schema, example).violation
        return self._violations[key]

    @contextmanager
    def lend_validator(self, example: Any) -> Iterator[RestValidator]:
        """Yield a validator for one example, and take from the reserve what it used beyond its own steps."""
        earned = _STEPS_PER_PART * _count_parts(example)
        steps = min(earned + self._reserve, _MAX_STEPS)
        validator = RestValidator(steps)
        yield validator
        used = steps - max(validator.steps, 0)
        self._reserve -= max(used - earned, 0)


def _count_parts(value: Any) -> int:
    parts = [value]
    for part in parts:  # The list grows during the loop.
        if len(parts) > _MAX_STEPS:
            break
        if isinstance(part, dict | list):
            parts.extend(part.values() if isinstance(part, dict) else part)
    return len(parts)


def is_valid(schema: Any, value: Any) -> bool:
    """Return whether a converted schema accepts a value. Raises UndecidedError if that is unknown."""
    verdict = RestValidator().check_json(schema, value)
    if not verdict.is_certain:
        raise UndecidedError
    return verdict.violation is None


def list_violations(schema: JsonSchema, value: Any) -> list[Violation]:
    """Return all constraints that a value certainly breaks, in a converted schema and the types that it extends."""
    violations: list[Violation] = []
    seen: set[Subschema] = set()
    while not _allows_null(schema, value):
        violations += RestValidator().iter_violations(schema, value)
        # A reference reports only its first violation.
        parent = schema.get("$ref")
        if parent is None or parent in seen:
            break
        seen.add(parent)
        schema = parent.json
    return violations


def list_property_schemas(schema: JsonSchema, name: str) -> list[Any]:
    """Return the schemas that apply to one property of an object. Raises UndecidedError if they are unknown."""
    schemas = [schema["properties"][name]] if name in schema.get("properties", {}) else []
    schemas += _list_pattern_schemas(schema, name)
    return schemas or [schema.get("additionalProperties", True)]


def _list_pattern_schemas(schema: JsonSchema, name: str) -> list[Any]:
    schemas = []
    for pattern, inner in schema.get("patternProperties", {}).items():
        is_match = matches_rest(pattern, name)
        if is_match is None:
            raise UndecidedError
        if is_match:
            schemas.append(inner)
    return schemas


def _allows_null(schema: Any, value: Any) -> bool:
    return value is None and isinstance(schema, dict) and schema.get("nullable") is True


# Errors


@cache
def _create_error_class() -> Any:
    from jsonschema import ValidationError  # noqa: PLC0415 - see `_create_evaluator`

    class ViolationError(ValidationError):
        """Carries a violation through jsonschema, which adds the path that leads to it."""

        def __init__(self, violation: Violation) -> None:
            super().__init__("")
            self.violation = violation

    return ViolationError


def _wrap_violation(violation: Violation) -> Any:
    return _create_error_class()(violation)


def _read_error(error: Any) -> Violation:
    path, schema_path = tuple(error.path), tuple(error.schema_path)
    if inner := getattr(error, "violation", None):
        return Violation(inner.keyword, inner.expected, path + inner.path, schema_path + inner.schema_path, inner.cause)
    if error.validator == "required":
        missing = next(name for name in error.validator_value if name not in error.instance)
        return Violation("required", missing, path, schema_path)
    # The schema `false` fails without a keyword.
    return Violation(error.validator or "not", error.validator_value, path, schema_path)


# Keywords


def _check_reference(_evaluator: Any, schema: Subschema, value: Any, _parent: JsonSchema) -> _Errors:
    if violation := _RUNNING.get().check(schema, value).violation:
        yield _wrap_violation(violation)


def _skip(*_arguments: Any) -> _Errors:
    """Count a constraint that cannot be evaluated, which makes the verdict uncertain."""
    _RUNNING.get().doubts += 1
    return iter(())


def _check_string(keyword: str, test: Callable[[str, str], bool | None]) -> _Keyword:
    def check(_evaluator: Any, expected: str, value: Any, _schema: JsonSchema) -> _Errors:
        result = test(expected, value) if isinstance(value, str) else True
        if result is None:
            _skip()
        elif not result:
            yield _wrap_violation(Violation(keyword, expected))

    return check


def _check_multiple(evaluator: Any, divisor: float, value: Any, _schema: JsonSchema) -> _Errors:
    """Compare decimals as they are written: in binary, 0.07 is no multiple of 0.01."""
    is_number = evaluator.is_type(value, "number") and abs(value) < math.inf and abs(divisor) < math.inf
    if is_number and Fraction(str(value)) % Fraction(str(divisor)):
        yield _wrap_violation(Violation("multipleOf", divisor))


def _check_unique(_evaluator: Any, is_required: Any, value: Any, _schema: JsonSchema) -> _Errors:
    """Hash the items, where jsonschema would compare every pair of objects."""
    if is_required and isinstance(value, list) and len(set(map(_freeze, value))) < len(value):
        yield _wrap_violation(Violation("uniqueItems", is_required))


def _freeze(value: Any) -> Hashable:
    """Return a key that is equal for equal JSON values: 1 equals 1.0, but not true."""
    if isinstance(value, dict):
        return frozenset((name, _freeze(inner)) for name, inner in value.items())
    if isinstance(value, list):
        return ("list", *map(_freeze, value))
    return (isinstance(value, bool), value)


def _charge(check: _Keyword, count_loops: Callable[[Any, Any], int]) -> _Keyword:
    """Wrap a keyword whose work grows with its content or with the value, so that it counts towards the budget."""

    def wrapper(evaluator: Any, content: Any, value: Any, schema: JsonSchema) -> _Errors:
        validator = _RUNNING.get()
        if steps := count_loops(content, value) // _LOOPS_PER_STEP:
            validator.steps -= steps
            if validator.steps < 0:
                raise UndecidedError
        return check(evaluator, content, value, schema)

    return wrapper


def _count_children(value: Any) -> int:
    return len(value) if isinstance(value, dict | list) else 0


def _check_part(keyword: str, schema: Any, part_key: str | int, value: Any) -> _Errors:
    """Check one field or item. `part_key` is its name or index."""
    if schema is False:
        yield _wrap_violation(Violation(keyword, expected=False, path=(part_key,)))
    elif schema is not True and (violation := _RUNNING.get().check_json(schema, value).violation):
        yield _wrap_violation(violation._replace(path=(part_key, *violation.path)))


def _check_properties(_evaluator: Any, fields: JsonSchema, value: Any, _schema: JsonSchema) -> _Errors:
    if not isinstance(value, dict):
        return
    for name in value:
        yield from _check_part("properties", fields.get(name, True), name, value[name])


def _check_pattern_properties(_evaluator: Any, _patterns: Any, value: Any, schema: JsonSchema) -> _Errors:
    if not isinstance(value, dict):
        return
    for name in value:
        for inner in _list_pattern_schemas(schema, name):
            yield from _check_part("patternProperties", inner, name, value[name])


def _check_additional_properties(_evaluator: Any, inner: Any, value: Any, schema: JsonSchema) -> _Errors:
    if not isinstance(value, dict):
        return
    for name in value:
        if name not in schema.get("properties", ()) and not _list_pattern_schemas(schema, name):
            yield from _check_part("additionalProperties", inner, name, value[name])


def _check_choice(keyword: str) -> _Keyword:
    """Create the check of `oneOf` or `anyOf`. A discriminator narrows the alternatives to those that it selects."""

    def check(_evaluator: Any, options: list[Any], value: Any, schema: JsonSchema) -> _Errors:
        selection = _get_discriminator(schema, keyword)
        selector = value.get(selection.field) if selection and isinstance(value, dict) else None
        is_exclusive = keyword == "oneOf"
        selected = []
        if selection and isinstance(selector, str):
            if selector in selection.options:
                selected = selection.options[selector]
                options = options if selection.is_inherited else selected
            elif selection.is_complete:
                yield _wrap_violation(Violation("enum", list(selection.options), path=(selection.field,)))
                return

        verdicts = []
        for option in options:
            if _RUNNING.get().steps < 0:
                raise UndecidedError
            verdicts.append(_RUNNING.get().check_json(option, value))
            if verdicts[-1].is_valid and (not is_exclusive or option in selected):
                return
        violations = [verdict.violation for verdict in verdicts if verdict.violation]
        certain_matches = sum(verdict.is_valid for verdict in verdicts)
        # An undecided alternative counts neither as a match nor as a mismatch.
        if len(violations) == len(options):
            yield _wrap_violation(Violation(keyword, expected=0, cause=_find_cause(violations)))
        elif certain_matches > 1:
            yield _wrap_violation(Violation(keyword, certain_matches))

    return check


def _get_discriminator(schema: JsonSchema, keyword: str) -> Selection | None:
    selection: Selection | None = schema.get("discriminator")
    if not selection:
        return None
    # A second choice in the same schema is a raw rule, to which the discriminator does not apply.
    first_choice = next(key for key in schema if key in ("oneOf", "anyOf"))
    return selection if keyword == first_choice else None


def _find_cause(violations: list[Violation]) -> Violation | None:
    """Return the violation of the only alternative that the value's type and constant fields do not rule out."""

    def rules_out(violation: Violation) -> bool:
        inner = violation.innermost
        has_other_type = inner.keyword == "type" and not inner.path
        # A direct field, such as `kind`.
        has_other_constant = inner.keyword in ("enum", "const") and len(inner.path) == 1
        return has_other_type or has_other_constant

    if len(violations) == 1:
        return violations[0]
    remaining = [violation for violation in violations if not rules_out(violation)]
    return remaining[0] if len(remaining) == 1 else None


def _trust_only_if_certain(check: _Keyword) -> _Keyword:
    """Wrap a keyword for which a skipped constraint can turn a valid value into an invalid one, as for `not`."""

    def wrapper(evaluator: Any, content: Any, value: Any, schema: JsonSchema) -> _Errors:
        validator = _RUNNING.get()
        doubts_before = validator.doubts
        errors = list(check(evaluator, content, value, schema))
        skipped_nothing = validator.doubts == doubts_before
        return iter(errors if skipped_nothing else ())

    return wrapper


def _check_unevaluated(keyword: str, container: type) -> _Keyword:
    """Create the check of the fields or items that no other keyword describes, not even in a subschema."""

    def check(_evaluator: Any, inner: Any, value: Any, schema: JsonSchema) -> _Errors:
        if not isinstance(value, container):
            return
        other_keywords = {key: content for key, content in schema.items() if key != keyword}
        applied = list(_iter_applied_schemas(other_keywords, value, set()))
        parts: Any = value.items() if isinstance(value, dict) else enumerate(value)  # type: ignore[arg-type]
        for part_key, part in parts:
            if not any(_evaluates(subschema, part_key, part) for subschema in applied):
                yield from _check_part(keyword, inner, part_key, part)

    return check


def _iter_applied_schemas(schema: Any, value: Any, seen: set[int]) -> Iterator[JsonSchema]:
    """Yield a schema, and its subschemas that describe the same value and accept it."""
    if not isinstance(schema, dict) or id(schema) in seen:
        return
    seen.add(id(schema))
    yield schema

    def accepts(inner: Any) -> bool:
        return _RUNNING.get().check_json(inner, value).violation is None

    alternatives = (*schema.get("anyOf", ()), *schema.get("oneOf", ()))
    inner_schemas = [*schema.get("allOf", ()), *filter(accepts, alternatives)]
    if "$ref" in schema:
        inner_schemas.append(schema["$ref"].json)
    if "if" in schema:
        if accepts(schema["if"]):
            inner_schemas += (schema["if"], schema.get("then"))
        else:
            inner_schemas.append(schema.get("else"))
    if isinstance(value, dict):
        for keyword in ("dependentSchemas", "dependencies"):
            inner_schemas += (inner for name, inner in schema.get(keyword, {}).items() if name in value)
    for inner in inner_schemas:
        yield from _iter_applied_schemas(inner, value, seen)


def _evaluates(schema: JsonSchema, part_key: str | int, part: Any) -> bool:
    """Return whether a schema describes a field or item, or may do so."""
    has_unchecked_part = UNCHECKED.keys() <= schema.keys()
    if has_unchecked_part:
        return True
    if isinstance(part_key, str):
        is_listed = part_key in schema.get("properties", ()) or bool(_list_pattern_schemas(schema, part_key))
        return is_listed or "additionalProperties" in schema or "unevaluatedProperties" in schema
    if part_key < len(schema.get("prefixItems", ())) or "items" in schema or "unevaluatedItems" in schema:
        return True
    return "contains" in schema and _RUNNING.get().check_json(schema["contains"], part).violation is None


def _unless_nullable(check: _Keyword) -> _Keyword:
    """Wrap a keyword so that it accepts null beside OpenAPI's `nullable: true`."""

    def wrapper(evaluator: Any, content: Any, value: Any, schema: JsonSchema) -> _Errors:
        return iter(()) if _allows_null(schema, value) else check(evaluator, content, value, schema)

    return wrapper


@cache
def _create_evaluator() -> Any:
    from jsonschema import Draft202012Validator, validators  # noqa: PLC0415 - slow to import, and CRDs do not need it

    standard = Draft202012Validator.VALIDATORS
    keywords = {
        **standard,
        **dict.fromkeys(UNCHECKED, _skip),
        **{keyword: _trust_only_if_certain(standard[keyword]) for keyword in ("not", "if", "contains")},
        "$ref": _check_reference,
        "pattern": _check_string("pattern", matches_rest),
        "format": _check_string("format", matches_rest_format),
        "multipleOf": _check_multiple,
        "uniqueItems": _check_unique,
        "properties": _check_properties,
        "patternProperties": _check_pattern_properties,
        "additionalProperties": _check_additional_properties,
        "unevaluatedProperties": _check_unevaluated("unevaluatedProperties", dict),
        "unevaluatedItems": _check_unevaluated("unevaluatedItems", list),
        "dependencies": standard["dependentSchemas"],
        "oneOf": _check_choice("oneOf"),
        "anyOf": _check_choice("anyOf"),
    }
    for keyword in ("items", "contains", "propertyNames", "properties", "patternProperties", "additionalProperties"):
        keywords[keyword] = _charge(keywords[keyword], lambda _content, value: _count_children(value))
    for keyword in ("enum", "allOf", "prefixItems"):
        keywords[keyword] = _charge(keywords[keyword], lambda content, _value: _count_children(content))
    keywords["uniqueItems"] = _charge(keywords["uniqueItems"], lambda _content, value: _count_parts(value))
    for keyword in ("type", "enum", "const", "$ref", "allOf", "anyOf", "oneOf"):
        keywords[keyword] = _unless_nullable(keywords[keyword])
    return validators.extend(Draft202012Validator, keywords)({})  # type: ignore[no-untyped-call]
