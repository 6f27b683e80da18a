"""Find the default that a description states unconditionally.

This module reads English only. `apiglot.kubernetes.badges.defaults` decides whether the words are a value of the field.

>>> find_stated_default("The timeout. Defaults to 10 seconds.")
StatedDefault(text='10', quoted=False, unit='second')
>>> find_stated_default("Defaults to 6, unless other is set.") is None
True
"""

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple

from apiglot.text.blocks import iter_translatable
from apiglot.text.description import parse_description
from apiglot.text.sentences import split_sentences

_UNSET = (
    r"(?:unset|empty|unspecified|omitted|undefined|nil|null|blank|not (?:set|specified|provided|given|defined|present))"
)
_SUBJECT = r"(?:(?:this|the) (?:field|value|property|option|parameter|setting|name)|this|it|field|value)"
# The one condition that every default has: `if unset`, `when this field is omitted`.
_IF_UNSET = rf"(?:if|when) (?:(?:it|this|this field|the field)(?: is|'s) |left )?{_UNSET}"
_VALUE = (
    r"(?P<value>`[^`]+`|\"[^\"`]*\"|'[^'`]*'"  # Quoted,
    r"|[\w/-][\w./:%-]*(?<![.:]))"  # or one word without its final punctuation.
)
_UNIT = r"(?:(?:milli)?second|minute|hour|day|byte|pod|replica)"
# What can follow the value: ` seconds`, ` (read/write)`.
_TAIL = rf"(?: \(?(?P<unit>{_UNIT})s?\)?)?(?: ?\((?P<remark>[^()]*)\)| for backwards? compatibility)?"
_STATEMENTS = tuple(
    re.compile(pattern, re.IGNORECASE)
    for pattern in (
        # `Defaults to 25%.`, `If unset, this field defaults to TCP.`, `[Default: 90s]`
        (
            rf"\W?(?:optional[:.,] )?(?:{_IF_UNSET},? )?"  # `Optional: if unset, `
            rf"(?:(?:{_SUBJECT} )?(?:will )?(?:defaults? to|(?:be|is) defaulted to|has a default value of)"
            r"|(?:the )?defaults?(?: value)?(?: of this field)?(?: is|:| =))"
            rf" {_VALUE}{_TAIL}(?:,? {_IF_UNSET})?"  # `10 seconds if unset`
            r"(?:, which (?P<explanation>.*)|[.\]]*)"  # `, which means no limit.`
        ),
        # Without "value" or "of", the word is a noun: "the default Room is used".
        rf"{_IF_UNSET}, the default (?:value of|value|of|(?=[`\"'])) ?{_VALUE}{_TAIL} (?:will be|is) used\.?",
        # `The size (default: 50).`, `The mode; defaults to "a".`
        rf"(?P<lead>.*)[(\[](?:by default|defaults?(?: value)?(?:| is| to|:)) {_VALUE}{_TAIL}[)\]]\.?",
        rf"(?P<lead>.*)[,;] (?:it |and )?(?:defaults? to|default is) {_VALUE}{_TAIL}\.?",
    )
)
_DEFAULT_IN_BRACKETS = re.compile(r"[(\[](?:by )?default", re.IGNORECASE)
_SETTING = r"(?:flag|option|argument|parameter|setting|field|annotation|label|variable|env var)"
# `` `burnerName` ``, `BURNER_NAME`, `clay.org/burner-name`, but not an adjective such as `read-only`.
_SETTING_NAME = r"(?:`[^`]+`|\"[^\"\s]+\"|'[^'\s]+'|\$?(?=[\w-]+[_./]\w)[\w./-]+\b)"
_FLAG = r"[`\"']?--\w[\w.=-]*[`\"']?"
# ``the `--burner-name` flag (default: x)`` states the default of another setting, which says nothing about this field.
_OTHER_SETTING = (
    rf"(?P<setting>(?<!\S)(?:{_FLAG}(?: (?:[\w-]+ ){{0,2}}{_SETTING})?"  # `--burner-name controller flag`
    rf"|{_SETTING_NAME} (?:(?:environment|command[ -]line|CLI|controller|operator) )?{_SETTING}"
    rf"|{_SETTING} {_SETTING_NAME}"  # `variable BURNER_NAME`
    r"|(?:command[ -]line|CLI|controller|operator)(?:'s)? (?:flag|option|argument))"  # One without its name.
    r"(?: (?:of|on|in) the(?: [\w-]+){1,2})?)"  # `of the controller`
    r" ?[(\[](?:by default|default)[^()\[\]]*[)\]]"
)
# These openings make the setting the subject of the description: ``Name of the `app` label (default: web).``
_OWN_SETTING_LEAD = re.compile(
    r"(?:(?:the )?(?:name|value) (?:of|for) "
    r"|whether to \w+ |(?:add|disable|enable|include|omit|set|show)s? )?(?:the )?",
    re.IGNORECASE,
)
# Go comments often lack the full stop before these words.
_MISSING_STOP = re.compile(r"(?<![:,])(?<!\b[Tt]he)(?<!\band) +(?=Defaults? (?:to|is|value is) |More info:)")
_CONDITION_WORDS = r"\b(?:if|when\w*|unless|except|only|otherwise|else\w*|depend\w*|other|case|mode is|since|until)\b"
# Words before a statement that restrict it: `If other is set`, `On Windows`.
_CONDITIONAL_LEAD = re.compile(
    rf"{_CONDITION_WORDS}|\bdefault|(?:^|[,;:] )(?:for|on|in|with|without|under|before|after|from|as of|while|where)\b",
    re.IGNORECASE,
)
# A condition or a unit: `(2 on Windows)`, `(MiB)`.
_CONDITIONAL_REMARK = re.compile(
    rf"{_CONDITION_WORDS}|\b(?:for(?! \d)|on|in|or|with|linux|windows)\b"
    r"|^(?:[kmgt]i?b?|[mn]?s|h|(?:min|sec|week)s?|%)$",
    re.IGNORECASE,
)
# `..., which applies unless a limit is set`.
_CONDITIONAL_EXPLANATION = re.compile(r"\b(?:unless|except|otherwise|default)", re.IGNORECASE)
# Any other claim about the default, which casts doubt on a stated one: `the default depends on`, `5 by default`.
_OTHER_DEFAULT = re.compile(
    r"(?<!are )\bdefault(?:s|ed)?(?: value)?"
    r"(?: (?:to|is|becomes|will be|changes|depends|varies|differs|for|on)\b|:)"
    r"|[0-9\"`] by default",
    re.IGNORECASE,
)


class StatedDefault(NamedTuple):
    """A default in the words of the description."""

    text: str
    """Without its quotes."""
    quoted: bool = False
    unit: str = ""
    """The noun after a number, in the singular: `minute`."""


@lru_cache(maxsize=32_768)
def find_stated_default(description: str) -> StatedDefault | None:
    """Return the one default that a description states; None if it states none, several or a conditional one."""
    if "default" not in description.lower():
        return None
    defaults: dict[tuple[str, str], StatedDefault] = {}
    previous = ""
    for block_kind, sentence in _iter_sentences(description):
        # A default in a list item or a cell, or after a lead such as "On Windows:", may hold only in that case.
        follows_condition = not previous.endswith(".") and _CONDITIONAL_LEAD.match(previous)
        is_unconditional = block_kind == "paragraph" and not follows_condition
        stated = _parse_statement(sentence) if is_unconditional else None
        describes_enum_value = block_kind.startswith("value ")
        if stated:
            defaults.setdefault((stated.text, stated.unit), stated)
        elif _OTHER_DEFAULT.search(sentence) and not describes_enum_value:
            return None
        previous = sentence
    return next(iter(defaults.values())) if len(defaults) == 1 else None


def _iter_sentences(description: str) -> Iterator[tuple[str, str]]:
    """Yield the kind of a block, such as `paragraph` or `value Retain`, with each of its sentences."""
    for block_kind, block in iter_translatable(parse_description(description).blocks):
        for sentence in split_sentences(block.text):
            for part in _MISSING_STOP.split(_drop_defaults_of_others(sentence)):
                yield block_kind, part


def _drop_defaults_of_others(sentence: str) -> str:
    """Remove the `(default: x)` that follows the name of a flag or of another setting."""
    if not _DEFAULT_IN_BRACKETS.search(sentence):
        return sentence

    def drop(match: re.Match[str]) -> str:
        is_subject = _OWN_SETTING_LEAD.fullmatch(sentence, 0, match.start())
        return match[0] if is_subject and "--" not in match["setting"] else match["setting"]

    return re.sub(_OTHER_SETTING, drop, sentence, flags=re.IGNORECASE)


def _parse_statement(sentence: str) -> StatedDefault | None:
    if "default" not in sentence.lower():
        return None
    for pattern in _STATEMENTS:
        if match := pattern.fullmatch(sentence):
            return _read_statement(match)
    return None


def _read_statement(match: re.Match[str]) -> StatedDefault | None:
    parts = match.groupdict("")
    if _CONDITIONAL_LEAD.search(parts.get("lead", "")) or _CONDITIONAL_REMARK.search(parts["remark"]):
        return None
    if _CONDITIONAL_EXPLANATION.search(parts.get("explanation", "")):
        return None
    text = parts["value"]
    for quote in "`\"'":
        if len(text) > 1 and text[0] == text[-1] == quote:
            text = text[1:-1]
    return StatedDefault(text, quoted=text != parts["value"], unit=parts["unit"].lower())
