"""Describe a text that belongs to no single type, so that a new kind changes neither its comment nor its place.

Other texts keep the label and the position of their first use, which tell a translator more.

A description that fields called `name` have in several groups gets a comment such as "Shared: the field name".
"""

import posixpath
import re
from collections.abc import Sequence

from apiglot.i18n.extraction.texts import Described, TextPlace

_STANDARD_FIELDS = frozenset({"apiVersion", "kind", "metadata"})
_GROUP_AND_VERSION = re.compile(r"^(?:\S+/)?v\d\w* ")
"""The first word of `storage/v1 CSIDriver` or `v1 Pod`."""
_MODEL_FOLDER = "model/"


def is_shared_text(uses: Sequence[Described]) -> bool:
    """Return whether several catalogs have a text, or whether any new kind is likely to have it too."""
    if len({use.place.domain for use in uses}) > 1:
        return True
    has_several_files = len({use.place.file for use in uses}) > 1
    return has_several_files and all(use.place.group and _is_standard_part(use) for use in uses)


def _is_standard_part(use: Described) -> bool:
    return use.path.owner.startswith("operations/") or use.path.field in _STANDARD_FIELDS


def label_shared_text(uses: Sequence[Described]) -> str:
    """Return the comment of a shared text: its use outside the groups, or else what all its uses have in common."""
    if ungrouped := _find_ungrouped_use(uses):
        return ungrouped.label
    first_lines = {_GROUP_AND_VERSION.sub("", use.label.partition("\n")[0]) for use in uses}
    fields = {use.path.field for use in uses}
    if len(first_lines) == 1:
        subject = first_lines.pop()
    elif len(fields) == 1 and "" not in fields:
        subject = f"the field {fields.pop()}"
    elif all(use.path.owner.startswith("operations/") for use in uses):
        subject = "a text of operations"
    else:
        subject = "a text of several types"
    # A label's later lines are hints for translators.
    # `min` does not depend on the order of the uses, and gives no hint if one of them has none.
    hints = min(use.label.partition("\n")[2] for use in uses)
    return f"Shared: {subject}\n{hints}".rstrip()


def locate_shared_text(uses: Sequence[Described]) -> str:
    """Return the model file that has a shared text outside the groups, or else the folder that holds all its uses."""
    if ungrouped := _find_ungrouped_use(uses):
        return ungrouped.place.file
    folders = {posixpath.dirname(use.place.file) for use in uses}
    return f"{folders.pop()}/" if len(folders) == 1 else _MODEL_FOLDER


def _find_ungrouped_use(uses: Sequence[Described]) -> Described | None:
    """Return the first use that belongs to no API group, such as a shared parameter, if it is in the text's catalog."""
    domain = TextPlace.shared_domain({use.place for use in uses})
    return next((use for use in uses if not use.place.group and use.place.domain == domain), None)
