"""The sentences that the second 0.1.0 release (9a36c76) cut out of its msgids.

This is a frozen copy of that release's rules, mistakes included: it must reproduce the msgids that users have in their
catalogs. Improvements belong in `apiglot.text.inference`.

A sentence was cut if a badge or the table of enum values said all of it. So "The name. This field is
immutable." had the msgid "The name." `find_cut_sentences` first infers the badges, and then tests each sentence.
"""

import re
from collections.abc import Collection, Sequence
from itertools import pairwise
from typing import Literal, NamedTuple

from apiglot.record import Record

Stage = Literal["", "alpha", "beta"]

# Without enum values, only a paragraph that has one of these was examined.
_HINTS = (
    "deprecated", "alpha", "beta", "feature gate", "feature-gate", "that enable", "immutable", "not be ", "n't be ",
    "read-only", "default", "value", " be ", "one of",
)  # fmt: skip
# Between `Use B.` and `This field is immutable.`; also where the stop is missing.
_SENTENCE = re.compile(
    r"(?<=[.!?)]) +(?=\S)|(?<![:,]) +(?=Defaults? (?:to|is|value is) )"
    r"| +(?=Th(?:is|e) (?:\w+ )?(?:is|has been) |[Dd]eprecated:|DEPRECATED[: ]"
    r"|Deprecated (?:in favou?r|for removal|use) )"
)
_THING = (
    r"(?:field|api|type|feature|option|property|parameter|resource|object|kind|spec|value"
    r"|setting|flag|attribute|section|configuration|method|mode)"
)
_THIS = rf"(?:this|the|an?) (?:[\w`]+[ -]level |optional,? |alpha |beta |deprecated )*{_THING}"

# `Deprecated: use B`, `Deprecated in favor of B`, `DEPRECATED This field ...`, `This field is deprecated`, `The `x`
# property has been deprecated`, `x is a deprecated alias`; not `Deprecated versions are ...`.
_DEPRECATED = re.compile(
    r"(?i:\W{0,4}(?:note:? )?(?:that )?@?(?:deprecated(?:\W{0,2}[:.;,)*!\]]| [-(]|$)|obsolete[:.]))"
    r"|\W{0,4}(?i:@?deprecated) (?i:in favou?r|for removal|for the|in v?\d|in (?:the|this)|since|as of|as it|from v?\d"
    r"|by|and|but|because|due to|use|please|now|will|with|starting)\b"
    r"|\W{0,4}DEPRECATED (?!(?:means|indicates|is|are)\b)\w"
    rf"|(?i:[\W_]{{0,3}}(?:note:? )?(?:that )?(?:{_THIS}|this) (?:is|was|has been) "
    r"(?:[\w ]+, and )?(?:now |also )?(?:is )?(?:deprecated|obsolete)\b)"
    r"|(?i:\S+ is (?:a|the) deprecated (?:field|alias|name|property|option)\b)"
    r"|(?i:.*\bshould be considered (?:as )?deprecated\b)",
)
# `GitRepo is deprecated`, as the first sentence of a comment, which begins with the field's name.
_ITSELF_DEPRECATED = re.compile(
    rf"(?:the )?[`'\"]?[\w.]+[`'\"]?(?: {_THING})? (?:is|was|has been) (?:now )?deprecated\b", re.IGNORECASE
)
# `This is an alpha field`, `This field is beta-level`, `alpha, gated by X`.
_STAGE = re.compile(
    rf"(?:this is an? (?:optional, )?|{_THIS} is (?:an? |in )?)(alpha|beta)(?:[ -]level)?"
    rf"(?: {_THING}| stage|(?=[.,;]|$| and ))(?! in [0-9v])"
    r"|(alpha|beta), gated by",
    re.IGNORECASE,
)
# `(Alpha)` before `Using this field requires ...`.
_STAGE_TAG = re.compile(rf"\((alpha|beta)\)(?= (?:needs|requires|(?:using )?{_THIS})\b)", re.IGNORECASE)
# `(Alpha) ...` or `Beta: ...` at the very start.
_STAGE_FIRST = re.compile(r"\((alpha|beta)\)|(alpha|beta)[:.]", re.IGNORECASE)
# `This field requires the Foo feature gate`, `only honored by ...`.
_NEEDS = re.compile(
    rf"(?:\((?:alpha|beta)\) |(?:alpha|beta), )?(?:(?:using )?(?:this|the {_THING}|an?|\w+ API enablement)\b.*?)?"
    r"\b(?:requires?|needs?|gated by|depends on|available only when|only available when|only honored by"
    r"|only populated if|toggled by|only enabled with)\b"
    r"|the \w+ feature[ -]gate must be enabled to use",
    re.IGNORECASE,
)
# `the Foo feature gate`, `Foo and Bar feature gates`, `--feature-gates=Foo=true`.
_GATE = re.compile(
    r"`?\b(?!This\b|The\b|An?\b)([A-Z]\w+)`?(?: and `?([A-Z]\w+)`?)? (?:[Ff]eature[ -][Gg]ates?|feature)\b"
    r"|--feature-gates=(\w+)=true"
)
_CREATED = r"(?:(?:its |the )?creation|(?:it|the \w+) (?:is|was|has been) created|being created|created)"
_AFTER = rf"(?: (?:after|on|upon|once|since) {_CREATED})?"
_CHANGED = r"(?:cannot|can ?not|can't|may not|must not) be (?:updated|changed|modified|altered|edited)(?: or removed)?"
_ITSELF = r"(?:(?:this|the) (?:field|value|property|option|parameter|setting|name)|this|it|field|value)"
_SET = r"(?:(?:it(?: is| has been)?|the (?:object|resource) (?:is|has been)|being) )?(?:set|created|specified|defined)"
# `This field is immutable.`, `Cannot be updated.`, `Once set, it cannot be changed.`; not `is immutable when ...`.
_IMMUTABLE = re.compile(
    rf"{_THIS} is immutable\b|\W?immutable{_AFTER}(?:[.:)\]]|$)|.*\band (?:is |are )?(?:immutable|{_CHANGED}){_AFTER}\."
    rf"|(?:(?:once|when|after) {_SET}, )?(?:{_ITSELF} )?(?:is immutable|{_CHANGED})(?=[.,;]|$| (?:once|after|later)\b)",
    re.IGNORECASE,
)
# A condition that rules out the badge: `... if the type is changed`, `Once populated, ...`; not `Once set, ...`.
_CONDITION = re.compile(
    r"(?:once|after|when|if) (?!set,|created,|specified,|defined,)|.*\b(?:if|when|unless|while|until)\b", re.IGNORECASE
)
_READ_ONLY = re.compile(r"(?:This (?:field|value) is )?read-only\.", re.IGNORECASE)

_UNSET = (
    r"(?:unset|empty|unspecified|omitted|undefined|nil|null|blank|not (?:set|specified|provided|given|defined|present))"
)
_IF_UNSET = rf"(?:if|when) (?:(?:it|this|this field|the field)(?: is|'s) |left )?{_UNSET}"
_VALUE = (
    r"(`[^`]+`|\"[^\"`]*\"|'[^'`]+'|-?\d[\w.%]*(?<!\.)|(?i:true|false)|(?<!\w)/[\w./-]*(?<!\.)|https?://[^\s()]+(?<!\.)"
    r"|(?!(?:The|An?|If|When|No|Nil|Null|Empty|Unset)\b)[A-Z][A-Za-z0-9]*)"
)
"""A literal default: `"xfs"`, `25%`, `true`, `/tmp`, a URL, or a capitalized word such as `TCP`."""
# `Defaults to 25%.`, `Default is "xfs".`, `If unset, this field defaults to TCP.`, `[Default: 90s]`.
_DEFAULT = re.compile(
    rf"\W?(?:(?i:optional)[:.,] )?(?:(?i:{_IF_UNSET}),? )?"
    rf"(?:(?i:(?:{_ITSELF} )?(?:will )?(?:defaults? to|(?:be|is) defaulted to|has a default value of))"
    rf"|(?i:(?:the )?defaults?(?: value)?(?: of this field)?(?: is|:| =)))"
    rf" {_VALUE}(?P<more> ?\([^()]*\)| for backward compatibility| (?:seconds?|minutes?|hours?|days?|pods?))?"
    rf"(?:,? (?i:{_IF_UNSET}))?[.\]]*"
)
# `... (default: 50).`, `...; defaults to "a"`: at the end of a sentence that says more.
_DEFAULT_ASIDE = re.compile(
    rf"(?!.*\b(?i:if|when|unless|otherwise)\b).*"
    rf"(?:\((?i:by default|defaults?(?: value)?(?:| is| to|:)) {_VALUE}\)"
    rf"|[,;] (?i:(?:it |and |which )?(?:defaults? to|default is)) {_VALUE})\.?"
)
_DEFAULT_NAMED = re.compile(r"\[Default: ([^\s\]]+)\]\.?(?P<more>)")
"""Matches `[Default: 90s]`. The empty group `more` lets `_read_default` treat it like `_DEFAULT`."""
_DEFAULT_USED = re.compile(
    rf"(?i:{_IF_UNSET}), the default(?: value)? (?:of )?{_VALUE} (?:will be|is) used\.?(?P<more>)"
)
"""Matches `When empty, the default Room is used.`"""

_GATES = r"(?:the )?`?\w+`?(?: and `?\w+`?)? feature[ -]?gates?"
# Sentences that say no more than one badge: `Cannot be updated`, `This field is deprecated`, `This field is beta`.
_ONLY_IMMUTABLE = re.compile(
    rf"(?:{_THIS} is immutable|(?:{_ITSELF} )?(?:is immutable|{_CHANGED})|immutable)(?: after creation)?", re.IGNORECASE
)
_ONLY_DEPRECATED = re.compile(rf"(?:(?:{_THIS}|this) is )?(?:now )?deprecated", re.IGNORECASE)
_ONLY_STAGE = re.compile(
    rf"\((?:alpha|beta)\)|{_THIS} is (?:an? |in )?(?:alpha|beta)(?:[ -]level| stage)?"
    rf"|this is an? (?:alpha|beta)(?:[ -]level)? {_THING}",
    re.IGNORECASE,
)
_ONLY_GATE = re.compile(
    rf"(?:this is an? (?:optional, )?(?:alpha|beta)(?:[ -]level)? {_THING} (?:and |that )"
    rf"|(?:using )?(?:this|the) {_THING} )?(?:requires?|depends on) (?:that )?(?:enabling )?{_GATES}"
    r"(?: (?:to be|being|is|are) enabled)?(?: to be set)?"
    rf"|{_THIS} is (?:only available|available only) when {_GATES} is enabled"
    rf"|(?:alpha|beta), gated by {_GATES}|{_GATES} must be enabled to use this {_THING}",
    re.IGNORECASE,
)
"""Matches `This is an alpha field and requires enabling the Foo feature gate`."""
# `Valid values are "A", "B" and "C".`, `Must be A or B`
_LISTED = re.compile(
    r"(?:\w+ )?(?:(?:the )?(?:currently )?(?:possible|valid|allowed|supported|permitted|accepted) \w+ (?:are|include)"
    r"|(?:can|must|may|should) be|one of|supports)(?: one of| either)?(?: the following)?:? (?P<values>.+?)\.?",
    re.IGNORECASE,
)
_BETWEEN = re.compile(r",? (?:and|or) |, ")


class _Default(NamedTuple):
    value: str
    says_nothing_else: bool


class _Badges(Record, frozen=True, kw_only=True):
    deprecated: bool
    stage: Stage
    feature_gate: str
    immutable: bool
    read_only: bool
    default: str | None


def find_cut_sentences(paragraphs: Sequence[str], values: Collection[str]) -> frozenset[str]:
    """Return the sentences that were cut from a description, given its paragraphs and its enum values."""
    sentences: list[str] = []
    for paragraph in paragraphs:
        if values or _has_hint(paragraph.lower()):
            sentences += split_as_released(paragraph)
    if not sentences:
        return frozenset()
    pairs = list(pairwise([*sentences, ""]))
    defaults = {stated.value for stated in map(_read_default, sentences) if stated}
    badges = _Badges(
        deprecated=any(map(_DEPRECATED.match, sentences)) or _ITSELF_DEPRECATED.match(paragraphs[0]) is not None,
        stage=_read_stage(pairs),
        feature_gate=next(filter(None, map(_read_gates, sentences)), ""),
        immutable=any(_IMMUTABLE.match(sentence) and not _CONDITION.match(sentence) for sentence in sentences),
        read_only=any(map(_READ_ONLY.fullmatch, sentences)),
        # Different defaults apply to different cases, so none became a badge.
        default=defaults.pop() if len(defaults) == 1 else None,
    )
    return frozenset(sentence for sentence, after in pairs if _was_cut(sentence, after, badges, values))


def split_as_released(text: str) -> list[str]:
    """Split a paragraph where the release saw sentence boundaries, which includes the middle of some sentences."""
    return _SENTENCE.split(text)


def paraphrase(sentence: str) -> tuple[str, dict[str, str]] | None:
    """Return the release's UI string that says exactly what a cut sentence says, and its placeholder values.

    "Defaults to 3." gives `("Default: {value}", {"value": "3"})`. "Optional: Defaults to 3." gives None, because the UI
    string would lose a word of its meaning.
    """
    bare = sentence.rstrip(".")
    if default := _DEFAULT.fullmatch(sentence) or _DEFAULT_NAMED.fullmatch(sentence):
        return None if "optional" in bare.lower() else ("Default: {value}", {"value": default[1]})
    if _ONLY_GATE.fullmatch(bare) and (gate := _read_gates(sentence)):
        stage = _read_stage([(sentence, "")])
        names = ", ".join(f"`{name}`" if f"`{name}`" in bare else name for name in gate.split(", "))
        suffix = f" ({stage})" if stage else ""
        return None if "optional" in bare else ("Feature gate: {gate}" + suffix, {"gate": names})
    if listed := _LISTED.fullmatch(sentence):
        hedged = re.search(r"\b(?:currently|include|should)\b", bare, re.IGNORECASE)
        return None if hedged else ("Valid values: {values}", {"values": _BETWEEN.sub(", ", listed["values"])})
    stage_word = "alpha" if "alpha" in bare.lower() else "beta"
    words = {
        "immutable": _ONLY_IMMUTABLE.fullmatch(bare),
        "deprecated": _ONLY_DEPRECATED.fullmatch(bare),
        "read-only": _READ_ONLY.fullmatch(sentence),
        stage_word: _ONLY_STAGE.fullmatch(bare),
    }
    for word, match in words.items():
        # "Cannot be changed or removed" says more than "immutable".
        if match and "removed" not in bare:
            return word, {}
    return None


def _has_hint(text: str) -> bool:
    return any(hint in text for hint in _HINTS)


def _read_default(sentence: str) -> _Default | None:
    """Return the default that a sentence states, and whether it says nothing else."""
    match = _DEFAULT.fullmatch(sentence) or _DEFAULT_USED.fullmatch(sentence) or _DEFAULT_NAMED.fullmatch(sentence)
    if match:
        return _Default(_unquote(match[1]), says_nothing_else=not match["more"])
    # "efault" finds both "Default" and "default".
    aside = _DEFAULT_ASIDE.fullmatch(sentence) if "efault" in sentence else None
    return _Default(_unquote(aside[1] or aside[2]), says_nothing_else=False) if aside else None


def _unquote(value: str) -> str:
    """Return a value without the quotes that it has in prose."""
    bare = value[1:-1] if value[0] in "`\"'" else value
    return bare.lower() if bare in {"True", "False"} else bare


def _was_cut(sentence: str, following: str, badges: _Badges, values: Collection[str]) -> bool:
    """Return whether the badges, or the table of values, say all that a sentence says."""
    bare = sentence.rstrip(".")
    if default := _read_default(sentence):
        return default.says_nothing_else and badges.default is not None
    if _ONLY_STAGE.fullmatch(bare):
        # `(Alpha)` was cut only together with the sentence after it.
        if bare[0] == "(" and not _was_cut(following, following="", badges=badges, values=values):
            return False
        return bool(badges.stage) and badges.stage in bare.lower()
    if _ONLY_GATE.fullmatch(bare):
        return _read_gates(sentence) == badges.feature_gate and _read_stage([(sentence, "")]) in {"", badges.stage}
    if values and (listed := _LISTED.fullmatch(sentence)):
        return {value.strip("`\"'") for value in _BETWEEN.split(listed["values"])} == set(values)
    says_only_immutable = badges.immutable and _ONLY_IMMUTABLE.fullmatch(bare) is not None
    says_only_deprecated = badges.deprecated and _ONLY_DEPRECATED.fullmatch(bare) is not None
    says_only_read_only = badges.read_only and _READ_ONLY.fullmatch(sentence) is not None
    return says_only_immutable or says_only_deprecated or says_only_read_only


def _read_stage(pairs: list[tuple[str, str]]) -> Stage:
    """Return the stage from sentences, each with the next one: `(Alpha)` stands before the sentence that it marks."""
    for index, (sentence, following) in enumerate(pairs):
        match = _STAGE.match(sentence) or _STAGE_TAG.match(f"{sentence} {following}")
        if not match and index == 0:
            match = _STAGE_FIRST.match(sentence)
        if match:
            word = next(group for group in match.groups() if group)
            return "alpha" if word.lower() == "alpha" else "beta"
    return ""


def _read_gates(sentence: str) -> str:
    """Return the feature gates that a sentence requires, as in `Foo, Bar`, or an empty string."""
    if not _NEEDS.match(sentence):
        return ""
    match = _GATE.search(sentence)
    return ", ".join(filter(None, match.groups())) if match else ""
