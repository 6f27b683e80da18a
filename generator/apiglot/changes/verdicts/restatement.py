"""Decide whether a new CRD constraint could be an old one in another place or form.

Such a change looks breaking, but may refuse nothing that was valid before. Unless a counterexample is found, its
verdict is therefore "may break". For example, a revision adds `maximum: 5` to the integer field `replicas`:

    Old rule on the enclosing object    Could `maximum: 5` restate it?
    none                                No.
    self.replicas <= 5                  Yes, because the rule names the field.
    self.replicas <= 9                  Yes. Rules are only searched for words here, and never evaluated.
    self.surge <= 5                     No, because the rule cannot reach the field.
"""

from collections.abc import Iterator
from functools import lru_cache

from apiglot.changes.change import Change
from apiglot.changes.schemas.nodes import Route, SchemaNode
from apiglot.kubernetes.cel.syntax import tokenize, unescape_field
from apiglot.model.types import Array, Map

_FREE_FORM_RULES = ("validation-", "pattern-", "schema-rule-")
"""Prefixes of the rule ids for constraints that may accept every value. Only a refused value shows that they do not."""
_KEYWORD_RULES = ("bound-", "enum-", "one-of-", "list-type-stated", "field-became-required")
"""Prefixes of the rule ids for schema keywords with a fixed meaning."""
_SMALL_LIMIT = 2
"""The largest limit on a size that a rule with the number 0 or 1 is taken to express."""


def may_be_restated(change: Change, root: SchemaNode, route: Route, *, refuses_a_value: bool) -> bool:
    """Return whether the old schema may already refuse everything that a change refuses.

    Args:
        change: A change whose rule is breaking.
        root: The old schema of the kind.
        route: The way from the root to the changed value.
        refuses_a_value: The change refuses a value that is valid by the old schema of that value alone.
    """
    if not _is_about_a_constraint(change):
        return False
    if _tightens_the_only_limit(change, root, route):
        return False

    # A rule of an enclosing object can say anything about the value, even that it must be present.
    if any(_iter_words_from_above(root, route)):
        return True

    # Only the value's own schema is left. It cannot refuse a value that it is known to accept, or a missing one.
    if refuses_a_value or change.rule == "field-became-required":
        return False
    node = root.follow(route)
    if node is None:
        return False
    return _may_restate_own_schema(change, node)


def _is_about_a_constraint(change: Change) -> bool:
    return _narrows_type(change) or change.rule.startswith(_FREE_FORM_RULES + _KEYWORD_RULES)


def _narrows_type(change: Change) -> bool:
    return change.rule == "type-changed" and change.variant == "narrowed"


def _may_restate_own_schema(change: Change, node: SchemaNode) -> bool:
    """Return whether the old schema of the changed value, without those around it, may imply the new constraint."""
    if change.rule == "enum-value-removed":
        return False
    if change.rule.startswith(_FREE_FORM_RULES) or _narrows_type(change):
        return True
    if node.keywords.validations or node.keywords.other_rules:
        return True
    return _has_indirect_limits(change, node)


def _has_indirect_limits(change: Change, node: SchemaNode) -> bool:
    """Return whether a keyword of another kind limits the value, as `format: date` limits the length of a string."""
    keywords = node.keywords
    if node.scalar == "string":
        return bool(keywords.pattern or node.format)
    if isinstance(node.type, Array | Map):
        # Items that must be distinct may run out.
        return keywords.list_type in ("set", "map")
    if change.rule.startswith(("bound-", "enum-")):
        return bool(keywords.multiple_of or keywords.required_sets)
    return False


def _tightens_the_only_limit(change: Change, root: SchemaNode, route: Route) -> bool:
    """Return whether an existing `maxItems` or `maxProperties` shrinks, and no old rule could state the new limit.

    Such a change is breaking even without a counterexample, since a long enough list is often too hard to build.
    """
    if change.rule != "bound-tightened" or not change.base:
        return False
    keyword, _, limit = change.revision.partition(" ")
    if keyword not in ("maxItems", "maxProperties"):
        return False
    node = root.follow(route)
    if node is None or _may_run_out_of_items(node):
        return False

    words = set(_collect_words(node))
    for words_from_above in _iter_words_from_above(root, route):
        words |= words_from_above
    numbers = {int(word) for word in words if word.isdecimal()}
    return not any(_could_state_limit(number, int(limit)) for number in numbers)


def _may_run_out_of_items(node: SchemaNode) -> bool:
    """Return whether the possible items, keys or declared fields may be too few to reach a limit on their number."""
    return bool(node.item.list_all_values() or node.keywords.list_type == "map" or node.fields)


def _could_state_limit(number: int, limit: int) -> bool:
    """Return whether a rule that contains a number could keep a size within a limit.

    >>> _could_state_limit(401, limit=400)  # self.size() < 401
    True
    >>> _could_state_limit(402, limit=400)
    False

    Rules compare counts with 0 and 1 to say "none" and "at most once", so those two only count for a small limit:

    >>> _could_state_limit(1, limit=400), _could_state_limit(1, limit=2)
    (False, True)
    """
    if number > limit + 1:
        return False
    return number > 1 or limit <= _SMALL_LIMIT


def _iter_words_from_above(root: SchemaNode, route: Route) -> Iterator[frozenset[str]]:
    """Yield the words of each enclosing schema whose rules can reach the value, by naming every field on the way.

    For the route `spec.replicas`, the rules of the root must name both fields, and those of `spec` only `replicas`.
    """
    for depth in range(len(route)):
        enclosing = root.follow(route[:depth])
        if enclosing is None:
            continue
        words = _collect_words(enclosing)
        fields_on_the_way = {step for step in route[depth:] if step is not None}
        if words and fields_on_the_way <= words:
            yield words


@lru_cache(maxsize=256)
def _collect_words(node: SchemaNode) -> frozenset[str]:
    """Return the tokens of a schema's CEL rules and raw JSON Schema rules, and the fields that its choices require."""
    keywords = node.keywords
    rule_texts = [validation.rule for validation in keywords.validations]
    rule_texts += [rule.text for rule in keywords.other_rules]

    words: set[str] = set()
    for text in rule_texts:
        for token in tokenize(text):
            # A field's name is an escaped identifier in CEL, and a quoted string in JSON.
            words.add(unescape_field(token).strip('"'))
    for choice in keywords.required_sets:
        for field_names in choice.members:
            words.update(field_names)
    return frozenset(words)
