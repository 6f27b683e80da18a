"""How "What changed" and the badges of other pages label a recorded change."""

from apiglot.document import phrases
from apiglot.kubernetes.schema import is_stable_built_in
from apiglot.model.api import ReleaseChange

LEVELS = {"error": phrases.CHANGE_BREAKS, "warning": phrases.CHANGE_MAY_BREAK}
INLINE_TYPE = "operations."
"""Starts the name of a type that an operation defines. The last part of that name says little: `response.200`."""
MARKS = {"field-became-required": phrases.MARKED_REQUIRED, "field-became-optional": phrases.UNMARKED_REQUIRED}


def only_documents_requirement(change: ReleaseChange) -> bool:
    """Return whether Kubernetes added or removed the mark `required` in a stable type.

    Its server validates in Go code and not by the document, and its policy forbids a new requirement in a stable
    version. So the mark corrects the document: 1.37 marks `FlowSchema.spec`, without which 1.34 refuses an object too.
    A record cannot tell whether a server relaxed its validation too, so the page speaks only of the mark.
    """
    return change.rule in MARKS and is_stable_built_in(change.type)
