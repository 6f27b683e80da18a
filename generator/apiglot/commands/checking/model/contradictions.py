"""Report a hand-written fact that another key, a description or an overlay contradicts.

For example, a field has `enum: [File]`, but its description lists `File` and `Block` below "Valid values:".
"""

import re
from collections.abc import Iterator
from itertools import pairwise

from apiglot.commands.checking.model.written_files import SchemaPart, WrittenFile
from apiglot.diagnostics.finding import Finding
from apiglot.document.fields.constraints import format_value
from apiglot.model.api import Keywords, Resource
from apiglot.model.overlays.overlay import Content, EntryPath, Overlay
from apiglot.model.overlays.overrides import find_overrides, list_overridden_keys
from apiglot.model.storage.yaml_lines import YamlLines
from apiglot.model.views.boilerplate import trim_operation_description
from apiglot.text.blocks import EnumTable, ListBlock, Paragraph
from apiglot.text.description import parse_description
from apiglot.text.inline import MASK
from apiglot.text.literals import find_literals, mask_literals

_CHECK = "model-invalid"
_VALID_VALUES = r"(?:valid|allowed|possible|supported|accepted) (?:enum )?values(?: are)?"
_LIST_HEADING = re.compile(rf"\b{_VALID_VALUES}:$", re.IGNORECASE)
_QUOTED = re.compile(r'"[^"]*"')
_MASKED_VALUE = rf",?(?: and| or)? {MASK}+"
"""One value with the separator before it, such as ", and `C`"."""
_LIST_SENTENCE = re.compile(
    rf"(?:^|\. )(?:the )?{_VALID_VALUES}:?(?P<values>(?:{_MASKED_VALUE})+)(?=\.|$)", re.IGNORECASE
)
"""Matches "Valid values are `A`, `B` and `C`." with its values masked. Any other word could qualify the list."""
_QUOTES = "`\"'"


def check_overlay_conflicts(file: WrittenFile, overlay: Overlay) -> Iterator[Finding]:
    """Report each fact of a hand-written file that its overlay overrides. An overlay may add facts."""
    if not isinstance(file.content, Content):
        return
    for path, pointer in find_overrides(overlay, file.content):
        if file.states(path) or _is_description_in_set(file, path):
            winner = f"{overlay.where}:{YamlLines(overlay.text).find(pointer) or 1}"
            message = f"{winner} overrides this `{path[-1]}`; state it only here, and remove it from the overlay"
            yield file.report("overlay-conflict", path, message)


def _is_description_in_set(file: WrittenFile, path: EntryPath) -> bool:
    """Return whether a path is the description of a kind's operation. `states` misses those in a set of operations."""
    if not isinstance(file.content, Resource):
        return False
    described = (operation for operation in file.content.operations if trim_operation_description(operation))
    return any(path == ("operations", operation.request, "description") for operation in described)


def check_contradictions(file: WrittenFile) -> Iterator[Finding]:
    """Report the types, fields and parameters whose own keys disagree."""
    for path, part in file.iter_parts():
        for below, message in _compare_values(part):
            yield file.report(_CHECK, (*path, *below), message)
        if not part.badges:
            continue
        for key in list_overridden_keys(part, part.badges):
            if key in part.__struct_fields__ and file.states((*path, key)):
                yield file.report(_CHECK, (*path, key), f"`badges` overrides this `{key}`; remove it from `badges`")


def _compare_values(part: SchemaPart) -> Iterator[tuple[EntryPath, str]]:
    """Compare `enum` with `values` and with the description. For a list, the enum may be that of its items."""
    schemas: list[Keywords] = [part]
    while not schemas[-1].enum and schemas[-1].items:
        schemas.append(schemas[-1].items)
    innermost = schemas[-1]
    enum = [format_value(value) for value in innermost.enum]
    if not enum:
        return
    # "" and null often stand for an omitted field, so a description need not list them.
    must_be_listed = [format_value(entry) for entry in innermost.enum if entry.value not in ("", None)]
    place = ("items",) * (len(schemas) - 1) + ("enum",)

    for schema in schemas:
        in_values_key = [format_value(entry.value) for entry in schema.values]
        described = _list_described_values(schema.description)
        for name, values in (("`values`", in_values_key), ("the description", described)):
            if refused := [value for value in values if value not in enum]:
                yield place, f"{name} lists {', '.join(refused)}, but `enum` does not; correct one of them"

        # One item can cover several values, as in "`A` or `B`: ...", so any mention counts.
        unlisted = [value for value in must_be_listed if not _has_word(schema.description, value)]
        if described and unlisted:
            yield place, f"`enum` has {', '.join(unlisted)}, but the description's list does not; correct one of them"


def _has_word(text: str, word: str) -> bool:
    return re.search(rf"(?<!\w){re.escape(word)}(?!\w)", text) is not None


def _list_described_values(description: str) -> list[str]:
    """Return the values that follow words such as "Valid values:", as a list or in the same sentence."""
    values: list[str] = []
    for above, block in pairwise((None, *parse_description(description).blocks)):
        if isinstance(block, EnumTable):
            values += [row.value or '""' for row in block.values]
        elif isinstance(block, ListBlock) and isinstance(above, Paragraph) and _LIST_HEADING.search(above.text):
            values += filter(None, (_read_opening_value(item.text) for item in block.items))
        elif isinstance(block, Paragraph):
            # "" is left out, because it often stands for an omitted field.
            values += filter(None, map(_read_opening_value, _find_values_in_sentence(block.text)))
    return values


def _find_values_in_sentence(paragraph: str) -> list[str]:
    """Return the values of "Valid values are `A` and `B`.", with their quotes."""
    literals = find_literals(paragraph, ("code",), also=_QUOTED)
    sentence = _LIST_SENTENCE.search(mask_literals(paragraph, literals))
    if not sentence:
        return []
    start, end = sentence.span("values")
    return [literal.text for literal in literals if start <= literal.start < end]


def _read_opening_value(item: str) -> str:
    """Return the value in "`File` changes it", "File: changes it" or "File". "Any other name" has none."""
    if item.startswith(tuple(_QUOTES)):
        opening_quote = item[0]
        quoted, _, _ = item[1:].partition(opening_quote)
        return quoted.strip(_QUOTES)
    opening = item.partition(": ")[0]
    return "" if " " in opening else opening.strip("*.,;")
