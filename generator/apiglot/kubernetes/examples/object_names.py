"""Propose a `metadata.name` for a kind that restricts it. A singleton often accepts only `cluster` or `default`.

Candidates are built from the literals in the constraints, and then tested against those constraints. The rule
`self.metadata.name.startsWith('db-')` leads to `db-example`.
"""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import partial
from itertools import chain, islice, permutations
from typing import Any

from apiglot.kubernetes.cel.evaluation import EvaluationError, UnsupportedError, evaluate
from apiglot.kubernetes.cel.syntax import parse_literal, parse_operation, parse_string, tokenize
from apiglot.kubernetes.validation.raw_schemas import iter_nested_rules
from apiglot.kubernetes.validation.validator import Validator
from apiglot.model.api import Definition
from apiglot.schema.formats import matches_format
from apiglot.schema.pattern_samples import sample_string
from apiglot.schema.scalars import iter_resized

DEFAULT_NAME = "example"
_NAME_TOKENS = tokenize("self.metadata.name")
_MAX_LENGTH = 253
_MAX_NAMES = 6
_MAX_CANDIDATES = 128
_MAX_AFFIXES = 4
_MAX_OPERATIONS = 64


def list_allowed_names(kind: Definition, known: Iterable[str] = ()) -> list[str]:
    """Return a few names that a kind probably accepts, and at least one. The default comes first if it is among them.

    `known` are the names in the author's examples. A rule that also reads other fields may still refuse a name.
    """
    if not (_list_rules_on_name(kind) or _list_name_schemas(kind)):
        return [DEFAULT_NAME]
    proposed = chain([DEFAULT_NAME], islice(known, _MAX_NAMES), islice(_iter_suggested_names(kind), _MAX_CANDIDATES))
    candidates = [name for name in dict.fromkeys(proposed) if matches_format("k8s-long-name", name)]
    allowed = (name for name in candidates if not count_objections(kind, name))
    if names := list(islice(allowed, _MAX_NAMES)):
        return names
    return sorted(candidates, key=partial(count_objections, kind))[:_MAX_NAMES]


def count_objections(kind: Definition, name: str) -> int:
    """Return how many constraints of a kind refuse a name in an object whose spec is empty."""
    metadata = {"name": name}
    outcomes = [_try_to_evaluate(rule, {"metadata": metadata, "spec": {}}) for rule in _list_rules_on_name(kind)]
    count = outcomes.count(False)
    for field in kind.fields:
        if field.name == "metadata":
            count += len(Validator({}).validate_value(field.type, field, metadata).errors)
    return count


def derive_names(kind: Definition, manifest: dict[str, Any]) -> list[str]:
    """Return the names that rules such as `self.metadata.name == self.spec.host` compute from a manifest."""
    names = []
    for rule in _list_rules_on_name(kind):
        for expression in _iter_compared_expressions(rule):
            value = _try_to_evaluate(expression, manifest)
            if isinstance(value, str):
                names.append(value)
    return names


def _list_rules_on_name(kind: Definition) -> list[str]:
    """Return the conditions at the root of a kind that read its metadata. A rule is split at each `&&`."""
    conditions: list[list[str]] = []
    for validation in kind.validations:
        if "metadata" not in validation.rule:
            continue
        tokens = tokenize(validation.rule)
        operator, operands = parse_operation(tokens)
        conditions += operands if operator == "&&" else [tokens]
    return [" ".join(tokens) for tokens in conditions if "metadata" in tokens]


def _list_name_schemas(kind: Definition) -> list[dict[str, Any]]:
    """Return the JSON Schemas of `metadata.name`, which the model keeps verbatim."""
    schemas = []
    for field in kind.fields:
        if field.name != "metadata":
            continue
        for rule in field.other_rules:
            match rule.value:
                case {"properties": {"name": dict(schema)}}:
                    schemas.append(schema)
    return schemas


def _list_literals(kind: Definition) -> list[Any]:
    """Return the values in the constraints on the name, which can have any type."""
    literals: list[Any] = []
    for schema in _list_name_schemas(kind):
        if isinstance(schema.get("enum"), list):
            literals += schema["enum"]
        literals += (schema.get(keyword) for keyword in ("pattern", "minLength", "maxLength"))
        for validation in iter_nested_rules(schema):
            literals += _parse_literals(validation.rule)
    for rule in _list_rules_on_name(kind):
        literals += _parse_literals(rule)
    return literals


def _parse_literals(rule: str) -> list[Any]:
    return [parse_string(token) or parse_literal(token) for token in tokenize(rule)]


def _iter_suggested_names(kind: Definition) -> Iterator[str]:
    """Yield the strings in the constraints on the name, then names that start or end with them or fit a length."""
    literals = _list_literals(kind)
    strings = list(dict.fromkeys(literal for literal in literals if isinstance(literal, str)))
    # Any of the strings may be a regular expression, as in `matches('^db-[a-z]+$')`.
    matches = [sample_string(pattern) for pattern in strings[:_MAX_CANDIDATES]]
    yield from dict.fromkeys(filter(None, (*strings, *matches)))
    # The shortest match of `^(rbd|nfs)?[.]example[.]org$` starts with a dot, which no name may.
    yield from (sample_string(pattern, fills_optional=True) for pattern in strings[:_MAX_AFFIXES])
    for prefix, suffix in permutations(["", *strings[:_MAX_AFFIXES]], 2):
        yield f"{prefix}{DEFAULT_NAME}{suffix}"
    length_limits = [literal for literal in literals if type(literal) is int and 0 < literal < _MAX_LENGTH]
    for limit in length_limits:
        for seed in filter(None, (DEFAULT_NAME, *matches[:_MAX_AFFIXES])):
            # The limit may be exclusive, as in `size() < 10`.
            for length in (limit, limit - 1, limit + 1):
                yield from iter_resized(seed, length)


def _iter_compared_expressions(rule: str) -> Iterator[str]:
    """Yield each expression that a rule compares with the name, unless it is a literal."""
    pending = [tokenize(rule)]
    # Breadth first: `pending` grows during the loop.
    for tokens in islice(pending, _MAX_OPERATIONS):
        operator, operands = parse_operation(tokens)
        if operator == "==" and _NAME_TOKENS in operands:
            for operand in operands:
                if operand != _NAME_TOKENS and len(operand) > 1:
                    yield " ".join(operand)
        else:
            pending += operands


def _try_to_evaluate(expression: str, manifest: dict[str, Any]) -> Any:
    with suppress(EvaluationError, UnsupportedError):
        return evaluate(expression, {"self": manifest})
    return None
