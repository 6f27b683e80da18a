"""Judge the JSON Schema keywords that the model keeps verbatim, such as `prefixItems` and `dependentRequired`.

These "raw rules" are judged by differential testing: draw values that one schema accepts, and validate them with the
other. A value that fails is a witness. For a new `dependentRequired: {card: [address]}`, an object with only `card` is
one. A value that only the old schema accepts breaks requests; one that only the new schema accepts affects responses.
Adding a keyword that cannot be evaluated, such as `unevaluatedProperties`, can be breaking without a witness.
"""

import json
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import lru_cache
from itertools import combinations, islice
from typing import Any, NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.counterexamples.json_values import ValueSampler, exceeds_sampled_sizes
from apiglot.changes.counterexamples.sampling import BudgetError
from apiglot.changes.location import WRITE_ONLY, Location
from apiglot.changes.rules import classify
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.verdicts.strictness import is_implied
from apiglot.model.types import Array, Json
from apiglot.schema.conversion import Converter, Subschema
from apiglot.schema.validation import UndecidedError, is_valid, list_violations
from apiglot.schema.verdicts import Violation

_SIBLINGS = (
    frozenset({"if", "then", "else"}),
    frozenset({"prefixItems", "items"}),
    frozenset({"patternProperties", "additionalProperties"}),
    frozenset({"contains", "minContains", "maxContains"}),
)
"""Keywords whose meaning depends on each other."""
_STEPS = 2_000
_ENOUGH_WITNESSES = 8
_SAMPLES_PER_OPTION = 40
_SAMPLES_PER_PAIR = 12
_CONSTRAINTS = ("bound-", "enum-added", "pattern-added", "schema-rule-", "one-of-", "field-became-", "type-changed")
_GUARANTEES = frozenset({"type", "required", "dependentRequired", "dependencies"})
"""The keywords that a reader relies on. Other limits only surprise a client that validates responses."""


class Witness(NamedTuple):
    """A value that one schema accepts and the other refuses."""

    value: Json
    keywords: set[str]
    """The keywords of the outermost schema that may be the reason."""
    breaks_guarantee: bool


def judge_raw_rules(changes: list[Change], location: Location) -> Iterator[Change]:
    """Yield the added and removed raw rules of a REST value, with the verdict that a proof or a witness gives."""
    old, new = location.context.old, location.context.new
    effective = [change for change in changes if change.adjustment != "equivalent"]
    rules = [Json(json.loads(change.base or change.revision)) for change in effective]
    refused = _find_witnesses(old, new, rules) if location.direction != "response" else []
    unexpected = _find_witnesses(new, old, rules) if location.direction != "request" else []
    added_keywords: set[str] = set()
    removed_keywords: set[str] = set()
    for change in changes:
        if change.revision:
            added_keywords |= _list_keywords(change.revision)
        if change.base:
            removed_keywords |= _list_keywords(change.base)

    for change in changes:
        is_addition, is_removal = bool(change.revision), bool(change.base)
        keywords: set[str] = set()  # No witness is blamed on a change without effect.
        if change.adjustment != "equivalent":
            keywords = _list_keywords(change.base or change.revision)
        # A replaced keyword is two changes. The new half answers for requests, and the old half for responses.
        in_request = _select_witness(refused, keywords if is_addition else keywords - added_keywords)
        in_response = _select_witness(unexpected, keywords if is_removal else keywords - removed_keywords)
        if in_request:
            yield classify(replace(change, detail=f"{in_request.value} is now refused"), "proven")
        elif in_response:
            adjustment = "breaks-readers" if in_response.breaks_guarantee else "surprises-readers"
            yield classify(replace(change, detail=f"{in_response.value} is now possible"), adjustment)
        elif is_removal and change.effect != "compatible" and is_implied(json.loads(change.base), new):
            yield classify(change, "implied")
        else:
            yield change


def _list_keywords(rule: str) -> set[str]:
    """Return the keywords of a rule, and those whose meaning depends on them."""
    value = json.loads(rule)
    keywords = set(value) if isinstance(value, dict) else {"allOf"}
    for siblings in _SIBLINGS:
        if siblings & keywords:
            keywords |= siblings
    return keywords


def _select_witness(witnesses: list[Witness], keywords: set[str]) -> Witness | None:
    """Return the best witness for some keywords: preferably one that breaks a guarantee, then the shortest."""
    relevant = [witness for witness in witnesses if witness.keywords & keywords]
    preferred = [witness for witness in relevant if witness.breaks_guarantee]
    return min(preferred or relevant, key=lambda witness: len(witness.value.text), default=None)


def _find_witnesses(source: SchemaNode, target: SchemaNode, rules: list[Json]) -> list[Witness]:
    """Return a few values that `source` accepts and `target` refuses, unless the changed `rules` allow none."""
    keywords: set[str] = set()
    for rule in rules:
        is_new_restriction = rule in target.keywords.other_rules and not is_implied(rule.value, source)
        if is_new_restriction or _exempts_values(rule):
            keywords.update(_list_keywords(rule.text))
    if not keywords:
        return []
    witnesses = (witness for witness in _iter_witnesses(source, target, rules) if witness.keywords & keywords)
    return list(islice(witnesses, _ENOUGH_WITNESSES))


def _exempts_values(rule: Json) -> bool:
    """Return whether a rule decides what another keyword applies to, so that even a looser one can refuse more."""
    return rule.text.startswith(('{"prefixItems":', '{"patternProperties":', '{"contains":'))


def _iter_witnesses(source: SchemaNode, target: SchemaNode, rules: list[Json]) -> Iterator[Witness]:
    with suppress(RecursionError, UndecidedError):
        for value in _iter_valid_values(source, target, rules):
            for violation in list_violations(_convert(target).json, value):
                yield _create_witness(violation, value)


def _iter_valid_values(source: SchemaNode, target: SchemaNode, rules: Iterable[Json]) -> Iterator[Any]:
    """Yield distinct values that `source` accepts, drawn near the limits of `target` and the changed `rules`."""
    # A client of one schema does not know the fields that only the other has.
    sampler = ValueSampler(_STEPS, excluded=target.fields.keys() - source.fields.keys())
    accepting = _convert(source).json
    hints = []
    for rule in rules:
        owner = source if rule in source.keywords.other_rules else target
        hints.append(_convert(owner).convert_rule(rule))
    seen: set[Json] = set()
    with suppress(BudgetError):  # The loop ends when the sampler has no steps left.
        while True:
            value = sampler.draw([accepting], [*hints, _convert(target).json])
            if Json(value) not in seen and is_valid(accepting, value):
                yield value
            seen.add(Json(value))


def find_ambiguous_value(source: SchemaNode, options: list[SchemaNode]) -> Json | None:
    """Return an object that `source` accepts and that fits several of the options, or None if no sample does."""
    with suppress(RecursionError, UndecidedError):
        for option in options:
            for value in islice(_iter_valid_values(source, option, ()), _SAMPLES_PER_OPTION):
                # Clients of the old schema send only the fields that it has.
                is_old_request = isinstance(value, dict) and value.keys() <= source.fields.keys()
                if is_old_request and sum(is_valid(_convert(other).json, value) for other in options) > 1:
                    return Json(value)
    return None


def find_shared_value(source: SchemaNode, options: list[SchemaNode]) -> Json | None:
    """Return a value that `source` accepts and that fits two of the options, or None if no sample does."""
    for pair in combinations(options, 2):
        sampler = ValueSampler(_STEPS)
        with suppress(BudgetError, RecursionError, UndecidedError):
            schemas = [_convert(node).json for node in (*pair, source)]
            for _ in range(_SAMPLES_PER_PAIR):
                value = sampler.draw(schemas, [])
                if all(is_valid(schema, value) for schema in schemas):
                    return Json(value)
    return None


def doubt_unproven_breaks(changes: Iterable[Change], location: Location) -> list[Change]:
    """Lower a breaking REST constraint to "may break" if raw rules could imply it and no sample shows a break."""
    return [classify(change, "unproven") if _is_unproven(change, location) else change for change in changes]


def _is_unproven(change: Change, location: Location) -> bool:
    """Return whether a breaking constraint stands beside raw rules, and every sample passes in spite of it."""
    is_rest_constraint = location.is_rest and change.rule.startswith(_CONSTRAINTS) and change.variant != "write-only"
    has_proof = bool(change.detail)
    if change.effect != "breaking" or has_proof or not is_rest_constraint:
        return False
    is_in_field = change.path.removeprefix(location.path).startswith(".")
    if is_in_field:
        return False  # A field's changes were judged with that field.
    context = location.context
    # `required` is a keyword of the enclosing object.
    if change.rule.startswith("field-became-") and context.parent:
        context = context.parent
    old, new = context.old, context.new
    has_raw_rules = any(rule != WRITE_ONLY for rule in (*old.keywords.other_rules, *new.keywords.other_rules))
    if not has_raw_rules:
        return False
    are_both_lists = isinstance(old.type, Array) and isinstance(new.type, Array)
    if change.rule == "type-changed" and not are_both_lists:
        return False
    return _passes_sampling(old, new, location)


def _passes_sampling(old: SchemaNode, new: SchemaNode, location: Location) -> bool:
    """Return whether the new schema accepts samples of old requests, and the old one samples of new responses."""
    requests_pass = location.direction == "response" or _accepts_all_samples(old, new)
    if not requests_pass:
        return False
    return location.direction == "request" or _accepts_all_samples(new, old)


@lru_cache(maxsize=16)
def _accepts_all_samples(source: SchemaNode, target: SchemaNode) -> bool:
    """Return whether `target` accepts every value drawn for `source`. False if sampling cannot tell."""
    changed = sorted(set(source.keywords.other_rules) ^ set(target.keywords.other_rules), key=str)
    has_samples = False
    try:
        if exceeds_sampled_sizes(_convert(target).json):
            return False
        for value in _iter_valid_values(source, target, changed):
            has_samples = True
            if not is_valid(_convert(target).json, value):
                return False
    except RecursionError, UndecidedError:
        return False
    return has_samples


@lru_cache(maxsize=1024)
def _convert(node: SchemaNode) -> Subschema:
    return Converter(node.definitions).refer(node.declared_type, node.declared_keywords)


def _create_witness(violation: Violation, value: Any) -> Witness:
    match [str(step) for step in violation.schema_path or ()]:
        # The conversion moves a rule into `allOf` if its keyword is taken.
        case ["allOf", _index, keyword, *_]:
            keywords = {keyword}
        case [keyword, *_]:
            keywords = {keyword}
        case _:
            keywords = {"allOf"}
    return Witness(Json(value), keywords, breaks_guarantee=violation.keyword in _GUARANTEES)
