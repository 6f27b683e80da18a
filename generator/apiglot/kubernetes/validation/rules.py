"""Evaluate the `x-kubernetes-validations` rules of one value.

The value is first converted as the server does it: the field `max-age` becomes `max__dash__age`, and a string with
`format: duration` becomes a CEL duration. A rule whose result could differ from the server's is reported as unchecked.
"""

import base64
import re
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from typing import Any

from msgspec import UNSET

from apiglot.kubernetes.cel.evaluation import Call, EvaluationError, UnsupportedError, evaluate
from apiglot.kubernetes.schema import RESOURCE_FIELDS, Schema
from apiglot.kubernetes.validation.problem import Problem
from apiglot.model.api import Validation
from apiglot.model.types import Json, Map, Scalar
from apiglot.schema.formats import GO_DURATION, matches_format

KEYWORD = "x-kubernetes-validations"
_RESERVED = frozenset({
    "as", "break", "const", "continue", "else", "false", "for", "function", "if", "import", "in", "let", "loop",
    "namespace", "null", "package", "return", "true", "var", "void", "while",
})  # fmt: skip
_ESCAPES = {"__": "__underscores__", ".": "__dot__", "-": "__dash__", "/": "__slash__"}
_STRINGS_AND_COMMENTS = r"""'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|//.*"""
_PLAIN_COMPARISON = r"\s*[\w.]+\s*[=!]=\s*[\w.]+\s*"
"""Matches `self == oldSelf`. For such a rule, sorting the unordered lists makes them compare as sets."""
_LIST_ARITHMETIC = r"[=!]=\s*\[|\+\s*(?:\[|(?:self|oldSelf)[\w.]*+(?!\())"
"""Finds a comparison with a list, as in `== [`, or a possible concatenation, as in `+ [` and `+ self.b`."""


@lru_cache(maxsize=2048)
def is_transition_rule(rule: str) -> bool:
    """Return whether a rule reads the previous value."""
    if "oldSelf" not in rule:
        return False
    code = re.sub(_STRINGS_AND_COMMENTS, "", rule)
    # Only the variable counts, and not a field such as `self.oldSelf`.
    return re.search(r"(?<![\w.])oldSelf\b", code) is not None


def check_rules(schema: Schema, value: Any, old: Any) -> Iterator[Problem]:
    """Yield a problem for each rule that fails or cannot be evaluated. `old` is UNSET for a new value."""
    validations: list[Validation] = []
    for layer in schema.layers:
        validations += layer.validations
    for validation in validations:
        rule = validation.rule
        if old is UNSET and is_transition_rule(rule) and not validation.optional_old_self:
            continue
        try:
            if not _passes(validation, schema, value, old):
                yield Problem(keyword=KEYWORD, rule=rule, message=_failure_message(validation, schema, value, old))
        except EvaluationError as error:
            yield Problem(keyword=KEYWORD, rule=rule, message=f"breaks the rule {_one_line(rule)} ({error})")
        except UnsupportedError as error:
            message = f"the rule {_one_line(rule)} was not checked: {error}"
            yield Problem(keyword=KEYWORD, rule=rule, message=message, unchecked=True, obstacle=str(error))


def _passes(validation: Validation, schema: Schema, value: Any, old: Any) -> bool:
    rule = validation.rule
    binds_only_self = old is UNSET and not validation.optional_old_self
    if binds_only_self and isinstance(value, str) and isinstance(schema.type, Scalar):
        return _string_passes(rule, schema.type, value)
    is_plain_comparison = re.fullmatch(_PLAIN_COMPARISON, rule) is not None
    converter = _Converter(sort=is_plain_comparison)
    result = _decide(rule, converter.variables(validation, schema, value, old))
    # The server compares and concatenates lists of type `set` and `map` as sets, which the library cannot do.
    if converter.saw_unordered_list:
        when_sorted = evaluate(rule, _Converter(sort=True).variables(validation, schema, value, old))
        depends_on_order = result != when_sorted
        may_pass_as_sets = not result and re.search(_LIST_ARITHMETIC, rule) is not None
        if depends_on_order or may_pass_as_sets:
            raise UnsupportedError("its result depends on how a list of type set or map is compared")
    return result


@lru_cache(maxsize=4096)
def _string_passes(rule: str, type_: Scalar, value: str) -> bool:
    """Evaluate a rule on a string, with a cache: the search for a counterexample validates one string many times."""
    return _decide(rule, {"self": _convert_scalar(type_, value)})


def _decide(rule: str, variables: dict[str, Any]) -> bool:
    result = evaluate(rule, variables)
    if not isinstance(result, bool):
        raise UnsupportedError("its result is not a boolean")
    return result


def _failure_message(validation: Validation, schema: Schema, value: Any, old: Any) -> str:
    message = ""
    if validation.message_expression:
        with suppress(EvaluationError, UnsupportedError):
            variables = _Converter(sort=False).variables(validation, schema, value, old)
            computed = evaluate(validation.message_expression, variables)
            message = computed if isinstance(computed, str) else ""
    return _one_line(message or validation.message or f"breaks the rule {validation.rule}")


def _one_line(text: str) -> str:
    return " ".join(text.split())


class _Converter:
    """Converts JSON values to the CEL values that the server binds to `self` and `oldSelf`."""

    def __init__(self, *, sort: bool) -> None:
        self._sort = sort
        self.saw_unordered_list = False
        """Whether `variables` has met a list of type `set` or `map`."""

    def variables(self, validation: Validation, schema: Schema, value: Any, old: Any) -> dict[str, Any]:
        variables = {"self": self._convert(schema, value)}
        if old is not UNSET:
            previous = self._convert(schema, old)
            variables["oldSelf"] = Call("optional.of", (previous,)) if validation.optional_old_self else previous
        elif validation.optional_old_self:
            variables["oldSelf"] = Call("optional.none")
        return variables

    def _convert(self, schema: Schema | None, value: Any) -> Any:
        if schema is None:
            return value
        if isinstance(value, dict):
            if isinstance(schema.type, Map) or not schema.fields:
                return {key: self._convert(schema.items, item) for key, item in value.items()}
            return self._convert_fields(schema, value)
        if isinstance(value, list):
            if schema.list_type in {"set", "map"}:
                self.saw_unordered_list = True
                if self._sort:
                    value = sorted(value, key=lambda item: Json(item).text)
            return [self._convert(schema.items, item) for item in value]
        return _convert_scalar(schema.type, value) if isinstance(schema.type, Scalar) else value

    def _convert_fields(self, schema: Schema, fields: dict[str, Any]) -> dict[str, Any]:
        """Convert an object's fields, under the names that rules use for them. A null field counts as absent."""
        converted = {}
        for key, item in fields.items():
            if item is None:
                continue
            is_resource_field = schema.embedded and key in RESOURCE_FIELDS
            field_schema = None if is_resource_field else schema.child(key)
            for name in _cel_names(key):
                converted[name] = self._convert(field_schema, item)
        return converted


def _cel_names(field: str) -> tuple[str, ...]:
    """Return the names by which a rule can select a field. Since Kubernetes 1.31, escaping a keyword is optional."""
    if field in _RESERVED:
        return field, f"__{field}__"
    return (re.sub(r"__|[-./]", lambda match: _ESCAPES[match[0]], field),)


def _convert_scalar(type_: Scalar, value: Any) -> Any:
    match type_.type, type_.format, value:
        case "number", _, int():
            # By way of a string, a huge integer becomes infinity instead of raising OverflowError.
            return float(str(int(value)))
        case "integer", _, float() if value.is_integer():
            return int(value)
        case "string", "duration", str():
            if not re.fullmatch(GO_DURATION, value):
                raise UnsupportedError(f"the duration {value!r} is not in Go's syntax")
            return Call("duration", (value.replace("\u00b5", "u"),))
        case "string", "date" | "date-time", str():
            return Call("timestamp", (f"{value}T00:00:00Z" if type_.format == "date" else value,))
        case "string", "byte", str() if matches_format("byte", value):
            return base64.b64decode(value)
    return value
