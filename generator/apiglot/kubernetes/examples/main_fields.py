"""Rank the optional fields of an object by how much an example of them teaches.

A CRD lists its fields alphabetically and does not say which ones matter. The ranking therefore uses the kind's columns
and name, defaults and enums, and the naming conventions of Kubernetes APIs.

For example, `image` comes before `exporterImage`, `tolerations` is minor, and `paused` is left out as risky.
"""
# ruff: noqa: SIM905 - lists of words

import re
from collections.abc import Mapping

from msgspec import UNSET

from apiglot.model.api import Definition, Field, Resource
from apiglot.model.types import Scalar, iter_references
from apiglot.text.inference import infer_status
from apiglot.text.plurals import fold_plural

_WORD = re.compile(r"[A-Z]+s?(?![a-z])|[A-Z]?[a-z]+")
"""Splits camel case, keeping acronyms and their plurals: `externalIPs` gives `external` and `IPs`."""
_MAIN_NOUNS = frozenset(
    """address backend destination endpoint host hostname image instance mode name port ref replica route rule
    schedule selector server size source target type url version""".split()
)
"""The last word of a field that says what to run, how much of it, or what it applies to."""
_MINOR_WORDS = frozenset(
    """additional advanced affinity annotation arg class context deadline env extra grace history init label limit log
    logging metadata mount node option override pod priority probe pull resource retry sidecar spread timeout toleration
    ttl volume""".split()
)
"""Words of the tuning and pod settings that many kinds have beside their own fields."""
_RISKY_STEMS = tuple(
    """abort absent anonym bypass cancel clean debug delet destroy disabl drain drop dry evict force halt hibernat
    hold ignor insecure maintenance passw paus permissive plaintext privileg prun purg remov reset shutdown skip stop
    suspen unauth unconfined unencrypted unmanaged unsafe unsupported wipe""".split()
)
_BLANK_WORDS = frozenset({"invalid", "none", "off", "undefined", "unknown", "unset", "unspecified"})


def is_risky(text: str) -> bool:
    """Return whether a name or a value speaks of pausing, deleting or weakening security. Readers apply examples."""
    return any(word.startswith(_RISKY_STEMS) for word in _split_words(text))


def is_poor_value(value: object) -> bool:
    """Return whether a value is risky, or only stands for no choice, like `UNSPECIFIED`."""
    if not isinstance(value, str):
        return False
    return not value or is_risky(value) or any(word in _BLANK_WORDS for word in _split_words(value))


def is_discouraged(field: Field) -> bool:
    """Return whether an example should do without a field if it can. A mention in the description is enough."""
    description = field.description.lower()
    if field.deprecated or "deprecated" in description or " alpha " in description or is_risky(field.name):
        return True
    return _is_switch(field) and is_risky(field.description)


def is_reference(field: Field) -> bool:
    """Return whether a field points to other objects, for which a name or a label is enough."""
    words = _split_words(field.name)
    return bool(words) and words[-1] in ("ref", "reference", "selector")


class FieldRanking:
    """The ranking for the types of one kind."""

    def __init__(self, resource: Resource, definitions: Mapping[str, Definition]) -> None:
        self._definitions = definitions
        self._kind_words = set(_split_words(resource.kind))
        self._in_columns: set[str] = set()
        """The names in the paths of the settings that `kubectl get` shows by default."""
        for column in resource.printer_columns:
            is_setting = not column.json_path.startswith((".status", ".metadata"))
            is_shown_by_default = not column.priority
            if is_setting and is_shown_by_default:
                self._in_columns.update(step.partition("[")[0] for step in column.json_path.split("."))

    def rank_fields(self, owner: Definition) -> list[Field]:
        """Return the fields that an example may set: the required ones, then the main ones, then the minor ones."""
        fields = filter(_is_settable, owner.fields)
        return sorted(fields, key=lambda field: (not field.required, self.is_minor(field), -self._score(field)))

    def is_minor(self, field: Field) -> bool:
        """Return whether a field is worth showing only if its object has no better one."""
        if _is_switch(field):
            return True
        words = set(_split_words(field.name)) - self._kind_words
        return field.name not in self._in_columns and not words.isdisjoint(_MINOR_WORDS)

    def _score(self, field: Field) -> int:
        words = _split_words(field.name)
        inner = self._definitions.get(next(iter_references(field.type), ""))
        # Each further word narrows a name: `image` matters more than `exporterImage`.
        score = -2 * len(words)
        if field.name in self._in_columns:
            score += 8
        if words and words[-1] in _MAIN_NOUNS:
            score += 4
        if self._kind_words.intersection(words):
            score += 2
        if _states_value(field):
            score += 2
        elif len(words) > 1 and isinstance(field.type, Scalar) and field.type.type == "integer":
            score -= 6  # A made-up number suits `replicas`, but not `metricsPort` or `keySize`.
        if inner is None or any(map(_states_value, inner.fields)):
            score += 1
        return score


def _is_settable(field: Field) -> bool:
    if field.read_only or is_discouraged(field) or infer_status(field.description).read_only:
        return False
    if not _is_switch(field):
        return True
    # Only these switches are safe to set. Any other could turn off a protection, whatever its name.
    return field.default is not UNSET or field.name.startswith("enable")


def _is_switch(field: Field) -> bool:
    return isinstance(field.type, Scalar) and field.type.type == "boolean"


def _states_value(field: Field) -> bool:
    return bool(field.enum) or (field.default is not UNSET and bool(field.default.value))


def _split_words(name: str) -> list[str]:
    """Return the words of a name in lower case, and in the singular: `ports` is `port`, `classes` is `class`."""
    return [fold_plural(word.lower()) for word in _WORD.findall(name)]
