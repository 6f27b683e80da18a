"""How "What changed" and the badges of other pages label a recorded change."""

import re
from collections.abc import Sequence

from apiglot.changes.change import LEVELS as SEVERITIES
from apiglot.changes.labels import parse_label
from apiglot.changes.rules import TEXT_RULES
from apiglot.document import phrases
from apiglot.document.fields.legend import BREAKING, MAY_BREAK
from apiglot.kubernetes.schema import is_stable_built_in
from apiglot.model.api import ReleaseChange

LEVELS = {"error": BREAKING, "warning": MAY_BREAK}
INLINE_TYPE = "operations."
"""Starts the name of a type that an operation defines. The last part of that name says little: `response.200`."""
MARKS = {"field-became-required": phrases.MARKED_REQUIRED, "field-became-optional": phrases.UNMARKED_REQUIRED}
WORD_DIFF_RULES = TEXT_RULES - {"example-changed"}
"""The rules whose entries compare words. An example is a value, which needs its sentence."""
_BODY_RULES = {"media-type-added": "body-added", "media-type-removed": "body-removed"}
_PATH_VARIABLE = re.compile(r"\{[^{}]*\}")
"""Matches `{id}` in `/pets/{id}`."""


def mask_variables(request: str) -> str:
    """Return `GET /pets/{}` for `GET /pets/{id}`. The operation stays the same if a release renames the variable."""
    return _PATH_VARIABLE.sub("{}", request)


def announces_inline_type(change: ReleaseChange) -> bool:
    """Return whether a record only says that a made-up name came or went. What uses the type has its own entry."""
    is_inline = change.type.startswith(INLINE_TYPE) or "." in change.label
    return change.rule.startswith("definition-") and is_inline and change.level not in LEVELS


def repeats_body(change: ReleaseChange, changes: Sequence[ReleaseChange]) -> bool:
    """Return whether a media type came or went with the whole body, whose entry is at least as severe."""
    if change.rule not in _BODY_RULES:
        return False
    label = parse_label(change.label)
    if not label.request or label.location not in ("consumes", "body"):
        return False
    body = (_BODY_RULES[change.rule], label.request)
    levels = (other.level for other in changes if (other.rule, other.label) == body)
    return any(SEVERITIES.index(level) <= SEVERITIES.index(change.level) for level in levels)


def only_documents_requirement(change: ReleaseChange) -> bool:
    """Return whether Kubernetes added or removed the mark `required` in a stable type.

    Its server validates in Go code and not by the document, and its policy forbids a new requirement in a stable
    version. So the mark corrects the document: 1.37 marks `FlowSchema.spec`, without which 1.34 refuses an object too.
    A record cannot tell whether a server relaxed its validation too, so the page speaks only of the mark.
    """
    return change.rule in MARKS and is_stable_built_in(change.type)
