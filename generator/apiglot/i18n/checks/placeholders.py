"""Check `{name}` and `%(name)s` placeholders. In API descriptions, braces and percent signs are plain text.

A modifier asks for a grammatical case or a particle, as in `{kind:gen}`; see languages/grammar.py.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.languages.grammar import MODIFIERS, PAIR_BY_PARTICLE, PLACEHOLDER, find_missing_forms
from apiglot.output import format_list

_DOUBLED = re.compile(r"\{\{[^{}]*\}\}?|\{[^{}]*\}\}")
"""Matches `{{kind}}` and `{kind}}`."""
_PERCENT = re.compile(r"%\((\w+)\)[sd]")
_PARTICLE = re.compile(r"(으로|로|을|를|은|는|이|가|과|와)(?![가-힣(])")
"""A Korean particle whose form depends on the word before it, so that it cannot be typed after a placeholder."""
_COUNT_NAMES = frozenset({"count", "num", "n"})
_MAX_NAMES = 8


class _Placeholder(NamedTuple):
    name: str
    span: tuple[int, int]


def check_placeholders(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report missing and unknown placeholders, and wrong modifiers."""
    if not pair.has_placeholders:
        return
    msgid, msgstr = pair.entry.msgid, pair.entry.msgstr
    required, used = _find_placeholders(msgid), _find_placeholders(msgstr)
    allowed = required | _find_placeholders(pair.entry.msgid_plural)
    for placeholder in sorted(used.keys() - allowed.keys()):
        yield hit("placeholder-unknown", *used[placeholder].span, name=placeholder)
    for placeholder in sorted(required.keys() - used.keys()):
        # A plural form for a single number may spell it out: "Eine Änderung".
        if not (pair.implies_count and required[placeholder].name in _COUNT_NAMES):
            yield hit("placeholder-missing", name=placeholder)
    if (doubled := _DOUBLED.search(msgstr)) and not _DOUBLED.search(msgid):
        # Only the inner pair of braces would be replaced.
        yield hit("placeholder-unknown", *doubled.span(), name=doubled[0])
    for match in PLACEHOLDER.finditer(msgstr):
        yield from _check_modifier(match, context)


def _find_placeholders(text: str) -> dict[str, _Placeholder]:
    """Map each placeholder, without its modifier, to its name and position."""
    placeholders = {}
    for match in PLACEHOLDER.finditer(text):
        name = match["name"]
        placeholders["{" + name + "}"] = _Placeholder(name, match.span())
    for match in _PERCENT.finditer(text):
        placeholders[match[0]] = _Placeholder(match[1], match.span())
    return placeholders


def _check_modifier(match: re.Match[str], context: CheckContext) -> Iterator[Hit]:
    name, sign, modifier = match.group("name", "sign", "modifier")
    modifiers = MODIFIERS.get(context.language, {})
    if sign and modifier not in modifiers.get(sign, ()):
        choices = []
        for separator, names in modifiers.items():
            choices += [separator + choice for choice in sorted(names)]
        known = ", ".join(choices) or "none"
        yield hit("modifier-unknown", *match.span(), name=match[0].strip("`"), locale=context.locale, known=known)
    elif context.language == "ko" and not sign and (particle := _PARTICLE.match(match.string, match.end())):
        better = f"{{{name}|{PAIR_BY_PARTICLE[particle[1]]}}}"
        yield hit("modifier-missing", match.start(), particle.end(), name=f"{{{name}}}", better=better)


def check_glossary_grammar(context: CheckContext) -> Iterator[Hit]:
    """Report, in one hit, the kinds whose reading or declension is not in the glossary."""
    if names := find_missing_forms(context.locale, context.glossary, context.fillers):
        yield hit("reading-missing", names=format_list(names, _MAX_NAMES))
