"""Let a translation drop the opening that only repeats the name of its own field or type.

A Go comment starts with that name: "Replicas is the number of pods". The page shows the name just above the text.

If the translation lacks "Replicas", the checks compare it with "the number of pods", and so miss no name.
"""

import re

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.extraction.texts import parse_reference
from apiglot.i18n.languages.grammar import PLACEHOLDER
from apiglot.text.plurals import build_word_pattern

_LABEL = r"(?P<before_label>(?P<name_before_label>\w+) is )??(?:Optional|Required|Deprecated|DEPRECATED)[.:] "
"""Matches `Optional: ` and `teaPot is Optional: `."""
_SUBJECT = r"(?:(?:An?|The) )?(?P<quote>[`'\"]?)(?P<name>[\w$-]+|\{kind\})(?P=quote)(?: field)?"
"""Matches `TeaPot`, `A {kind}` and `The "teaPot" field`."""
_LINKING_VERB = r" (?:is|are|(?:specifi|defin|indicat|describ)es|(?:represent|contain|hold)s) (?!not\b)"
"""The verb of "is not" does not match. It stays in the text, so that the negation is still checked."""
_SEPARATOR = r"(?: -|[:,])? (?!(?:of|for|to|in|that|which|and|or)\b)"
"""What follows the name in `TeaPot: the pot` and `TeaPot brews`, but not in `Name of the pod`."""
_OPENING = re.compile(f"(?:{_LABEL})?(?P<opening>{_SUBJECT}(?:(?P<verb>{_LINKING_VERB})|{_SEPARATOR}))")
"""The start of a Go comment. In `Optional: TeaPot is the pot`, the group `opening` is "TeaPot is "."""
_CAMEL_CASE = re.compile(r".*[a-z].*[A-Z]|.+[A-Z][a-z]")
"""Matches `TeaPot` and `DNSPolicy`, but not `Selector` or `DNS`."""
_EMBEDDED_FIELDS = {"ObjectMeta": "metadata", "ListMeta": "metadata"}
"""Go names an embedded field after its type."""


def drop_unrepeated_opening(pair: Pair, context: CheckContext) -> Pair:
    """Return the pair without the name that opens its English, if the translation leaves that name out."""
    msgid = pair.entry.msgid
    match = None if pair.ui else _OPENING.match(msgid)
    if match is None or not _is_own_name(match, pair, context):
        return pair

    if _keeps_opening(match["name"], pair, context):
        return pair

    label = msgid[: match.start("opening")]
    # Some comments have the name twice: "secretRef is Optional: SecretRef is the secret".
    if match["before_label"] and _fold(match["name_before_label"]) == _fold(match["name"]):
        label = label.removeprefix(match["before_label"])
    return pair.with_msgid(label + msgid[match.end("opening") :])


def _is_own_name(opening: re.Match[str], pair: Pair, context: CheckContext) -> bool:
    """Return whether the opening names a field, type or parameter that the message describes."""
    name = opening["name"]
    if name == "{kind}":
        # A brace that opens no placeholder, as in `{ kind }`, shows that the name was misspelled rather than dropped.
        return pair.has_placeholders and "{" not in PLACEHOLDER.sub("", pair.entry.msgstr)

    paths = [parse_reference(reference) for reference in context.paths.get(pair.key, ())]
    own_names = {path.field or _shorten_owner(path.owner) for path in paths}
    spellings = {_fold(name), _EMBEDDED_FIELDS.get(name)}
    if any(_fold(own_name) in spellings for own_name in own_names):
        return True

    # In "SlowBoil is the default.", the first word is a value of the field, and has to stay.
    schema = context.schemas.get(pair.key)
    if schema and name in schema.values:
        return False

    # The name in Go may differ from the one in JSON. It then names nothing that a reader could look up.
    opens_description = any(path.block == 1 and not path.part for path in paths)
    is_go_name = bool(opening["verb"] and _CAMEL_CASE.match(name)) and name not in context.names.identifiers
    return opens_description and is_go_name


def _shorten_owner(owner: str) -> str:
    """Return `Pod` for `io.k8s.api.core.v1.Pod`, and `limit` for `parameters/limit` or `parameters/limit-2`."""
    name = owner.rpartition(".")[2].removeprefix("parameters/")
    return name.partition("-")[0]


def _fold(name: str) -> str:
    return re.sub(r"[\W_]", "", name).casefold()


def _keeps_opening(name: str, pair: Pair, context: CheckContext) -> bool:
    """Return whether the translation has the name as often as the English, which may repeat it later."""
    # A placeholder may have a modifier before its closing brace.
    word = name.rstrip("}")
    # Compiling a pattern for each name is slow, and most translations lack the name altogether.
    if word.casefold() in pair.entry.msgstr.casefold():
        for flags in (re.NOFLAG, re.IGNORECASE):
            pattern = re.compile(rf"(?<![A-Za-z]){build_word_pattern(word)}(?![A-Za-z])", flags)
            if len(pattern.findall(pair.entry.msgstr)) >= len(pattern.findall(pair.entry.msgid)):
                return True
    # A Korean translation may start with the name of the kind in Hangul.
    return any(kind == name and match.start() == 0 for kind, match in context.kind_names.find(pair.entry.msgstr))
