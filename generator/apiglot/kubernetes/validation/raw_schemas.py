"""Check values against the JSON Schema fragments that the model keeps verbatim, such as a `oneOf` over values.

Few schemas have such fragments and jsonschema is slow to import, so it is loaded on first use.
"""

from collections.abc import Callable, Iterator
from functools import cache, lru_cache
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.kubernetes.schema import Schema
from apiglot.kubernetes.validation import rules
from apiglot.kubernetes.validation.problem import Problem
from apiglot.model.api import Keywords, Validation
from apiglot.model.types import Json, Scalar
from apiglot.schema.formats import matches_format
from apiglot.schema.patterns import Matcher

# jsonschema would fetch a reference, and would run patterns with Python's backtracking engine for the other two.
_UNSAFE_KEYWORDS = ('"$ref":', '"$schema":', '"patternProperties":')


class _UndecidedError(Exception):
    """A pattern or format could not be evaluated."""


def check_raw_schema(fragment: Json, value: Any, matcher: Matcher) -> Iterator[Problem]:
    """Yield the problems of a value, or one unchecked problem if the fragment cannot be evaluated."""
    schema = fragment.value
    # Problems are reported under the first keyword. A fragment with only extensions constrains nothing.
    keyword = "allOf"
    if isinstance(schema, dict):
        keyword = next((key for key in schema if not key.startswith("x-")), "")
    if not keyword:
        return
    try:
        errors = list(_validator_class(matcher)(schema).iter_errors(value)) if is_draft_7(fragment) else None
    except _UndecidedError:
        errors = None
    if errors is None:
        yield Problem(keyword=keyword, rule=fragment.text, message=f"{fragment} was not checked", unchecked=True)
        return
    for error in errors:
        required = error.validator_value if error.validator == "required" else ()
        missing = tuple(name for name in required if name not in error.instance)
        path = tuple(error.absolute_path)
        yield Problem(path=path, keyword=keyword, rule=fragment.text, message=error.message, missing=missing)


def check_name_rules(fragment: Json, value: Any) -> Iterator[Problem]:
    """Evaluate the CEL rules on `name` in a fragment. The model keeps a CRD's schema of `metadata` as one."""
    match fragment.value, value:
        case {"properties": {"name": dict(name_schema)}}, {"name": str(name)}:
            schema = Schema(Scalar("string"), Keywords(validations=tuple(iter_nested_rules(name_schema))), {})
            for problem in rules.check_rules(schema, name, UNSET):
                yield replace(problem, path=("name",), rule=fragment.text)


def iter_nested_rules(schema: dict[str, Any]) -> Iterator[Validation]:
    """Yield the CEL rules of a schema inside a fragment."""
    stated = schema.get(rules.KEYWORD)
    if not isinstance(stated, list):
        return
    for entry in stated:
        match entry:
            case {"rule": str(rule)}:
                is_optional = entry.get("optionalOldSelf") is True
                yield Validation(rule=rule, message=str(entry.get("message", "")), optional_old_self=is_optional)


@lru_cache(maxsize=1024)
def is_draft_7(fragment: Json) -> bool:
    """Return whether a fragment is a valid, self-contained schema of JSON Schema draft 7."""
    from jsonschema import Draft7Validator  # noqa: PLC0415 - see the module docstring

    is_safe = not any(keyword in fragment.text for keyword in _UNSAFE_KEYWORDS)
    return is_safe and Draft7Validator(Draft7Validator.META_SCHEMA).is_valid(fragment.value)


@cache
def _validator_class(matcher: Matcher) -> Any:
    from jsonschema import Draft7Validator, ValidationError, validators  # noqa: PLC0415 - see the module docstring

    def string_keyword(test: Callable[[str, str], bool | None]) -> Callable[..., Iterator[ValidationError]]:
        def check(_validator: Any, expected: str, value: Any, _schema: Any) -> Iterator[ValidationError]:
            result = test(expected, value) if isinstance(value, str) else True
            if result is None:
                raise _UndecidedError
            if not result:
                yield ValidationError(f"{value!r} does not match {expected}")

        return check

    keywords = {"pattern": string_keyword(matcher), "format": string_keyword(matches_format)}
    return validators.extend(Draft7Validator, keywords)  # type: ignore[no-untyped-call]
