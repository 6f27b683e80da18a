"""Infer the status of a field from its description: deprecated, alpha or beta, gated, immutable, read-only.

Only unconditional sentences about the field itself count. A list item, an enum value or a sentence about something
else that is deprecated implies nothing. Inference never changes the text.
"""

import re
from functools import lru_cache
from itertools import pairwise
from typing import Literal

from apiglot.record import Record
from apiglot.text.blocks import Paragraph
from apiglot.text.description import parse_description

Stage = Literal["", "alpha", "beta"]

_HINTS = ("deprecated", "obsolete", "alpha", "beta", "feature", "immutable", "not", "n't", "read-only")
"""A description without any of these words is not examined."""
_SENTENCE_BREAK = re.compile(
    r"(?<=[.!?])(?<!e\.g\.)(?<!i\.e\.) +(?=\S)"  # After a full stop.
    r"|(?<=\)) +(?=[A-Z(])"  # `(Alpha) Using`
    # Go comments often lack the full stop before a stock sentence.
    r"| +(?=Th(?:is|e) (?:\w+ )?(?:is|has been) |Deprecated:|DEPRECATED[: ]|Deprecated (?:in favou?r|for removal|use) )"
)
# The nouns by which a description refers to its own subject, and then the whole phrase: `this optional field`.
_THING = (
    r"(?:field|api|type|feature|option|property|parameter|resource|object|kind|spec|value"
    r"|setting|flag|attribute|section|configuration|method|mode)"
)
_THIS = rf"(?:this|the|an?) (?:[\w`]+[ -]level |optional,? |alpha |beta |deprecated )*{_THING}"

_DEPRECATED = re.compile(
    # `Deprecated: use B`, `Note: obsolete.`; not `Deprecated versions are ...`.
    r"(?i:\W{0,4}(?:note:? )?(?:that )?@?(?:deprecated(?:\W{0,2}[:.;,)*!\]]| [-(]|$)|obsolete[:.]))"
    # `Deprecated in favor of B`, `Deprecated since 1.2`.
    r"|\W{0,4}(?i:@?deprecated) (?i:in favou?r|for removal|for the|in v?\d|in (?:the|this)|since|as of|as it|from v?\d"
    r"|by|and|but|because|due to|use|please|now|will|with|starting)\b"
    # `DEPRECATED This field ...`; not `DEPRECATED means ...`, which explains an enum value.
    r"|\W{0,4}DEPRECATED (?!(?:means|indicates|is|are)\b)\w"
    # `This field is deprecated`, `This option is ignored, and is obsolete`.
    rf"|(?i:[\W_]{{0,3}}(?:note:? )?(?:that )?(?:{_THIS}|this) (?:is|was|has been) "
    r"(?:[\w ]+, and )?(?:now |also )?(?:is )?(?:deprecated|obsolete)\b)"
    # `x is a deprecated alias`.
    r"|(?i:\S+ is (?:a|the) deprecated (?:field|alias|name|property|option)\b)"
    # `It should be considered deprecated`.
    r"|(?i:.*\bshould be considered (?:as )?deprecated\b)",
)
# `GitRepo is deprecated`, as the first sentence of a comment, which begins with the field's name.
_ITSELF_DEPRECATED = re.compile(
    rf"(?:the )?[`'\"]?[\w.]+[`'\"]?(?: {_THING})? (?:is|was|has been) (?:now )?deprecated\b", re.IGNORECASE
)
# `This is an alpha field`, `This field is beta-level`, `alpha, gated by X`.
_STAGE = re.compile(
    rf"\W{{0,2}}(?:(?:note|warning)\W{{1,4}})?"  # `Note: `
    rf"(?:this|{_THIS}) is (?:currently |still )?(?:an? |in )?(?:optional, )?"  # `this field is still in `
    r"(alpha|beta)(?:[ -]level)?"
    rf"(?: {_THING}| stage|(?=[.,;]|$| and ))"  # A noun, or the end of the clause,
    r"(?! in [0-9v])"  # but no release: `an alpha field in 1.20`.
    r"|(alpha|beta), gated by",
    re.IGNORECASE,
)
# `This is an alpha value and requires ...` is about one of the field's values.
_ABOUT_VALUE = re.compile(
    r"\W{0,2}(?:note\W{1,4})?this is (?:currently |still )?an? (?:alpha|beta)(?:[ -]level)? value\b", re.IGNORECASE
)
# `(Alpha)` before `Using this field requires ...`.
_STAGE_TAG = re.compile(rf"\((alpha|beta)\)(?= (?:needs|requires|(?:using )?{_THIS})\b)", re.IGNORECASE)
# These count only at the very start of a description.
_STAGE_FIRST = re.compile(
    r"[(\[](alpha|beta)[)\]]"  # `(Alpha)`
    r"|(alpha|beta)[:.]"  # `Beta:`
    r"|\w+ is an? (alpha|beta) (?:api|field|resource|type)\b",  # `Lamp is an alpha resource`
    re.IGNORECASE,
)
# `This field requires the Foo feature gate`, `only honored by ...`.
_NEEDS = re.compile(
    r"(?:\((?:alpha|beta)\) |(?:alpha|beta), )?"  # `(Alpha) `
    rf"(?:(?:using )?(?:this|the {_THING}|an?|\w+ API enablement)\b.*?)?"  # The subject: `Using this field `.
    r"\b(?:requires?|needs?|gated by|depends on|available only when|only available when|only honored by"
    r"|only populated if|toggled by|only enabled with)\b"
    r"|the \w+ feature[ -]gate must be enabled to use",
    re.IGNORECASE,
)
# `the Foo feature gate (alpha)`, `the alpha Foo feature gate`.
_GATE_STAGE = re.compile(r"feature[ -]gates? \((alpha|beta)\)|\b(alpha|beta) (?:\S+ )?feature[ -]gate", re.IGNORECASE)
# `the Foo feature gate`, `Foo and Bar feature gates`, `--feature-gates=Foo=true`.
_GATE = re.compile(
    r"`?\b(?!This\b|The\b|An?\b)([A-Z]\w+)`?"  # `Foo`, but not the first word of `This feature`.
    r"(?: and `?([A-Z]\w+)`?)?"  # ` and Bar`
    r" (?:[Ff]eature[ -][Gg]ates?|feature)\b"
    r"|--feature-gates=(\w+)=true"
)
# The parts of `_IMMUTABLE`.
_CREATED = r"(?:(?:its |the )?creation|(?:it|the \w+) (?:is|was|has been) created|being created|created)"
_AFTER = rf"(?: (?:after|on|upon|once|since) {_CREATED})?"
_CHANGED = r"(?:cannot|can ?not|can't|may not|must not) be (?:updated|changed|modified|altered|edited)(?: or removed)?"
_ITSELF = r"(?:(?:this|the) (?:field|value|property|option|parameter|setting|name)|this|it|field|value)"
_SET = r"(?:(?:it(?: is| has been)?|the (?:object|resource) (?:is|has been)|being) )?(?:set|created|specified|defined)"
_IMMUTABLE = re.compile(
    # `This field is immutable.`
    rf"{_THIS} is immutable\b"
    # `Immutable.`, `Immutable after creation.`
    rf"|\W?immutable{_AFTER}(?:[.:)\]]|$)"
    # `It is required and cannot be changed.`
    rf"|.*\band (?:is |are )?(?:immutable|{_CHANGED}){_AFTER}\."
    # `Cannot be updated.`, `Once set, it cannot be changed.`; not `It is immutable when ...`.
    rf"|(?:(?:once|when|after) {_SET}, )?(?:{_ITSELF} )?(?:is immutable|{_CHANGED})(?=[.,;]|$| (?:once|after|later)\b)",
    re.IGNORECASE,
)
# A condition, under which a field is only sometimes immutable: `... if the type is changed`, `Once populated, ...`.
# `Once set, ...` is not one, because it only describes what immutable means.
_CONDITION = re.compile(
    r"(?:once|after|when|if) (?!set,|created,|specified,|defined,)|.*\b(?:if|when|unless|while|until|except)\b",
    re.IGNORECASE,
)
_READ_ONLY = re.compile(r"(?:This (?:field|value) is )?read-only\.", re.IGNORECASE)
# `enabled by default`, `disabled by default`, `not enabled by default`.
_GATE_DEFAULT = re.compile(r"\b(?:(disabled|not enabled)|enabled) by default\b", re.IGNORECASE)


class Status(Record, frozen=True, kw_only=True):
    """The status that a description gives its field or type."""

    deprecated: bool = False
    stage: Stage = ""
    feature_gate: str = ""
    """The names of the required feature gates, joined by `, `."""
    immutable: bool = False
    read_only: bool = False


@lru_cache(maxsize=32_768)
def infer_status(description: str) -> Status:
    """Return the status that the paragraphs of a description state.

    "The socket. Cannot be updated." is immutable. "Cannot be updated, unless the lamp is off." is not.
    """
    lowered = description.lower()
    if not any(hint in lowered for hint in _HINTS):
        return Status()

    sentences: list[str] = []
    for block in parse_description(description).blocks:
        if isinstance(block, Paragraph):
            sentences += _SENTENCE_BREAK.split(block.text)
    if not sentences:
        return Status()

    about_field = [sentence for sentence in sentences if not _ABOUT_VALUE.match(sentence)]
    return Status(
        deprecated=any(map(_DEPRECATED.match, sentences)) or _deprecates_own_name(sentences),
        stage=_find_stage(about_field),
        feature_gate=_find_gates(about_field),
        immutable=any(map(_states_immutability, sentences)),
        read_only=any(map(_READ_ONLY.fullmatch, sentences)),
    )


def infer_gate_default(description: str) -> bool | None:
    """Return whether the description of a gated field calls its feature enabled by default, or None if it is silent."""
    match = _GATE_DEFAULT.search(" ".join(description.split()))
    if match is None:
        return None
    is_disabled = bool(match[1])
    return not is_disabled


def _states_immutability(sentence: str) -> bool:
    return bool(_IMMUTABLE.match(sentence)) and not _CONDITION.match(sentence)


def _deprecates_own_name(sentences: list[str]) -> bool:
    """Return whether a sentence calls the described name deprecated: "Lamp gives light. Lamp is deprecated.".

    A Go comment starts with the name that it describes. A later sentence with another subject is about something else.
    """
    first = sentences[0]
    name = first.partition(" ")[0]
    about_name = [first]
    if name != "The":
        about_name += [sentence for sentence in sentences[1:] if sentence.startswith(f"{name} ")]
    return any(map(_ITSELF_DEPRECATED.match, about_name))


def _find_stage(sentences: list[str]) -> Stage:
    """Return the first stage that a sentence states, or an empty string."""
    for index, (sentence, following) in enumerate(pairwise([*sentences, ""])):
        # `(Alpha)` is split off as a sentence of its own, so it is read together with the next one.
        match = _STAGE.match(sentence) or _STAGE_TAG.match(f"{sentence} {following}")
        if not match and index == 0:
            match = _STAGE_FIRST.match(sentence)
        if not match and _NEEDS.match(sentence):
            match = _GATE_STAGE.search(sentence)
        if match:
            # Each alternative of a pattern has its own group for the word.
            word = next(filter(None, match.groups()))
            return "alpha" if word.lower() == "alpha" else "beta"
    return ""


def _find_gates(sentences: list[str]) -> str:
    """Return the feature gates of the first sentence that requires some, joined by `, `."""
    for sentence in sentences:
        if not _NEEDS.match(sentence):
            continue
        if match := _GATE.search(sentence):
            names = filter(None, match.groups())
            return ", ".join(names)
    return ""
