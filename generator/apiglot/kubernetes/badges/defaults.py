"""Turn the default that a description states into a value that can be pasted into a manifest.

"Defaults to 30 seconds" on the integer `timeoutSeconds` gives 30. "Defaults to `<name>-tls`" gives nothing, because
those words only describe a value.
"""

import re
from collections.abc import Collection, Mapping

from apiglot.kubernetes.validation.validator import Validator
from apiglot.model.api import Definition, Field, Parameter
from apiglot.model.types import IntOrString, Json, OneOf, Ref, Scalar, Type
from apiglot.schema.cel_support import watch_demand
from apiglot.text.blocks import EnumTable
from apiglot.text.defaults import StatedDefault, find_stated_default
from apiglot.text.description import parse_description

Subject = Field | Definition | Parameter

_NUMBER = re.compile(r"(?P<number>-?(?:0|[1-9][0-9]{0,18})(?:\.[0-9]{1,18})?)(?P<suffix>s|ms)?")
"""Matches `30`, `-0.5` and `500ms`."""
_SUFFIX_UNITS = {"s": "second", "ms": "millisecond"}
_COUNTED = frozenset({"pod", "replica"})
"""Nouns that say what is counted, as in "1 replica". Unlike a unit, they need not match the field's own."""
_FILE_MODE = re.compile(r"0[0-7]{3}")
"""Matches `0644`."""
_QUANTITY = r"[0-9]+(?:\.[0-9]+)?(?:[KMGTPE]i|[numkMGTPE])?"
"""Matches `500m` and `1.5Gi`."""
# Unquoted words that cannot be English: a duration, a quantity, a percentage, a version, a path, a URL.
_LITERAL = re.compile(
    r"(?:[0-9]+(?:\.[0-9]+)?(?:[num]?s|m|h))+"  # 1h30m
    rf"|(?![0-9]+$){_QUANTITY}"  # 1.5Gi, but no plain integer
    r"|[0-9]+%"
    r"|v?[0-9]+(?:\.[0-9]+)+|v[0-9]\w*"  # 1.2.3, v1beta1
    r"|/\S*|https?://\S+"
    r"|[Tt]rue|[Ff]alse|TCP|UDP|HTTPS?"
)
_CONSTANT = re.compile(r"(?:[A-Z]+[a-z]+){4,}")
"""Such as ReadWriteOnceWithFSType. A shorter word in this style often names a type or a field."""
# Quoted words that stand for a value without being one.
_NOT_LITERAL = re.compile(
    r"[<{$\[]"  # A placeholder, as in `<name>-tls`.
    r"|(?:^|\.)(?:spec|metadata|status)\."  # Another field, such as `spec.host`.
    r"|^--"  # A command-line flag.
    r"|^(?:nil|null)$"
    r"|^[0-9.]+ [a-z]+$",  # An amount, such as "10 minutes".
    re.IGNORECASE,
)


def infer_default(
    subject: Subject, definitions: Mapping[str, Definition], siblings: Collection[str] = ()
) -> Json | None:
    """Return the default that a description states, if it is unconditional and the schema accepts it.

    "Defaults to 10 minutes" on an integer returns None unless the field counts minutes.

    Args:
        subject: The field, type or parameter.
        definitions: The API's definitions by full name.
        siblings: The names of the fields beside it. "Defaults to Capacity" may name one of them.
    """
    stated = find_stated_default(subject.description)
    if stated is None or getattr(subject, "required", False):
        return None
    target = definitions.get(subject.type.name) if isinstance(subject.type, Ref) else None
    types = _scalar_types(target.type if target else subject.type)
    value: object = None
    if "boolean" in types and not stated.unit:
        value = {"true": True, "false": False}.get(stated.text.lower())
    if value is None and types & {"integer", "number"}:
        value = _parse_number(stated, subject)
    if value is None and "string" in types and _is_string_value(stated, subject, target, siblings):
        value = stated.text
    if value is None:
        return None
    with watch_demand() as demand:
        result = Validator(definitions).validate_value(subject.type, subject, value)
    # A rule hardly ever refuses the default that its author states, and a missing library must not change the page.
    if result.errors or (result.unchecked and not demand.is_unmet):
        return None
    return Json(value)


def _scalar_types(type_: Type) -> set[str]:
    match type_:
        case IntOrString():
            return {"integer", "string"}
        case Scalar(name, _):
            return {name}
        case OneOf(options):
            return {name for option in options for name in _scalar_types(option)}
    return set()


def _parse_number(stated: StatedDefault, subject: Subject) -> float | None:
    if _FILE_MODE.fullmatch(stated.text):
        # The decimal form means the same in JSON and in every version of YAML.
        return int(stated.text, 8) if "octal" in subject.description else None
    match = _NUMBER.fullmatch(stated.text)
    if match is None:
        return None
    unit = stated.unit or _SUFFIX_UNITS.get(match["suffix"], "")
    if unit and unit not in _COUNTED and unit != _find_unit(subject):
        return None
    return float(match["number"]) if "." in match["number"] else int(match["number"])


def _find_unit(subject: Subject) -> str:
    """Return the unit of a numeric field, from its name or from words such as "in seconds"."""
    units = r"((?:milli|micro|nano)?second|minute|hour|day|(?:kilo|mega|giga)?byte)s"
    in_name = re.findall(rf"{units}$", subject.name.lower())
    stated_units = set(in_name or re.findall(rf"\b(?:in|number\s+of)\s+{units}\b", subject.description.lower()))
    return stated_units.pop() if len(stated_units) == 1 else ""


def _is_string_value(
    stated: StatedDefault, subject: Subject, target: Definition | None, siblings: Collection[str]
) -> bool:
    """Return whether the stated words are the string itself, and not prose or the name of another field."""
    text = stated.text
    if stated.unit:
        return False
    if subject.enum or (target and target.enum):
        return True  # The validator checks that it is a member.
    if target and target.name.endswith(".resource.Quantity"):
        return re.fullmatch(_QUANTITY, text) is not None
    tables = [block for block in parse_description(subject.description).blocks if isinstance(block, EnumTable)]
    if tables:
        return any(row.value == text for table in tables for row in table.values)
    return _is_listed(text, subject.description) or _looks_literal(stated, siblings)


def _looks_literal(stated: StatedDefault, siblings: Collection[str]) -> bool:
    first_name = stated.text.partition(".")[0].lower()
    if any(sibling.lower() == first_name for sibling in siblings):
        return False
    if stated.quoted:
        return not _NOT_LITERAL.search(stated.text)
    return bool(_LITERAL.fullmatch(stated.text) or _CONSTANT.fullmatch(stated.text))


def _is_listed(word: str, description: str) -> bool:
    """Return whether the description offers a word as one of several values: "Must be ClientIP or None"."""
    lead = r"(?i:one of|either|s are|(?:can|must|should) be|supports):?"  # "s are" ends "Valid values are".
    value = r"[`\"']?[\w-]+[`\"']?"
    separator = r"(?:,? (?:or|and)|,)"
    lists = re.findall(rf"{lead} ({value}(?:{separator} {value})+)", " ".join(description.split()))
    return any(word in re.findall(r"[\w-]+", values) for values in lists)
