"""Turn one recorded change into an entry of "What changed": its sentence, its label and its link.

The record `parameter-added` with the label `GET /pets query limit` becomes "Added the parameter
`limit (query, GET /pets)`", linked to that parameter.
"""

import re
from collections.abc import Iterator
from difflib import SequenceMatcher

from msgspec.structs import replace

from apiglot.changes.passages import shorten_entry
from apiglot.changes.rules import get_rule
from apiglot.changes.shared_changes import WHOLE_OPERATION
from apiglot.changes.wording import format_name
from apiglot.document import phrases
from apiglot.document.nodes import ChangeRow, Link, Phrase, TextChange, TextPart, TypeText, TypeWord
from apiglot.document.structure.release_labels import INLINE_TYPE, LEVELS, MARKS, only_documents_requirement
from apiglot.document.structure.release_places import PARAMETER_LOCATIONS, Places, split_label
from apiglot.document.structure.sitemap import SiteMap
from apiglot.model.api import Api, ReleaseChange
from apiglot.model.types import Ref, parse_type
from apiglot.text.literals import find_literals, mask_literals

NOTHING = "—"
"""Shown in place of a missing value."""
_RULES_WITH_TYPES = frozenset({"field-added", "field-removed", "type-changed", "body-added", "body-removed"})
"""Rules whose values are types."""
_RULES_WITH_STAGES = frozenset({"field-added", "parameter-added", "operation-added"})
_STAGE_BADGES = frozenset({"alpha", "beta", "off-by-default"})
_PART_NAMES = {"consumes": "body", "produces": "response", "security": "", "servers": ""}
"""What readers see in place of the diff's name for a part of an operation. The sentence names the last two."""
_UNION = re.compile(r" union (\S+) \(.*\)$")
"""Matches the end of `Profile union type (file (File))`, a choice by the field `type`."""
_WORD = re.compile(r"\S+")


class ReleaseEntries:
    """Builds the entries of the page of changes, with links to their `places`."""

    def __init__(self, api: Api, sitemap: SiteMap, places: Places) -> None:
        self._sitemap = sitemap
        self._places = places
        self._definitions = {definition.name: definition for definition in api.definitions()}

    def build_row(self, change: ReleaseChange, *, shows_stage: bool) -> ChangeRow:
        """Return the entry of a change that is not to a text. `shows_stage` adds today's stage to a new part."""
        sentence = get_rule(change.rule).text(change.variant)
        level = LEVELS.get(change.level)
        if only_documents_requirement(change):
            sentence, level = MARKS[change.rule].msgid, None

        label = self._format_label(change)
        values = {"label": label, "type": label, "base": change.base, "revision": change.revision}
        spelled: dict[str, TypeText] = {}
        if change.rule in _RULES_WITH_TYPES:
            spelled["base"], spelled["revision"] = self._format_types(change)
        if operations := _count_operations(change):
            spelled["label"] = _spell(operations)
        values.update((name, str(text)) for name, text in spelled.items())
        filled = {}
        for name, value in values.items():
            if "{" + name + "}" in sentence:
                filled[name] = value or NOTHING

        place = self._places.find(change)
        is_named = "label" in filled or "type" in filled
        request, _ = split_label(change.label)
        # A change of the kind itself needs no link, because the heading has one.
        has_link = (is_named or change.field or request) and not operations
        link = replace(place.link, text=label) if has_link else None
        badges = place.badges if shows_stage and change.rule in _RULES_WITH_STAGES else ()
        return ChangeRow(
            sentence=Phrase(msgid=sentence).filled(**filled),
            level=level,
            link=link,
            users=_count_users(change),
            spelled=tuple((name, text) for name, text in spelled.items() if name in filled and text.words),
            badges=tuple(badge for badge in badges if badge.id in _STAGE_BADGES),
        )

    def build_text_change(self, change: ReleaseChange) -> TextChange:
        """Return the entry of a changed description, title, example or deprecation warning."""
        place = self._places.find(change)
        sentences = shorten_entry(change)
        return TextChange(
            link=replace(place.link, text=self._format_label(change)),
            operations=_count_operations(change),
            parts=tuple(word_diff(sentences.base, sentences.revision)),
            new_blocks=self._places.select_new_blocks(place, change),
        )

    def _format_label(self, change: ReleaseChange) -> str:
        """Name the place of a change for readers. A release records the name by which the diff knows it."""
        if not change.type:
            return _format_operation_label(change)
        label = _UNION.sub(r".\1", change.label)
        owner = self._definitions.get(change.type)
        is_titled_alternative = owner and owner.label and label.startswith(owner.short_name)
        if owner and is_titled_alternative:
            return owner.label + label.removeprefix(owner.short_name)
        return label

    def _format_types(self, change: ReleaseChange) -> tuple[TypeText, TypeText]:
        """Return the old and the new type. An inline type that is gone is an object, unless both would then be one."""
        inline = Ref(f"{change.type}.{change.field}")
        if inline.name not in self._definitions:
            name = re.compile(rf"(?:^|(?<=\])){re.escape(str(inline))}$")  # Alone, or after `[]` or `map[string]`.
            old = self._format_type(name.sub("object", change.base))
            new = self._format_type(name.sub("object", change.revision))
            if str(old) != str(new):
                return old, new
        old, new = self._format_type(change.base), self._format_type(change.revision)
        if str(old) == str(new):  # Only a package differs: `v1.Status` and `models.Status`.
            return _quote(change.base), _quote(change.revision)
        return old, new

    def _format_type(self, expression: str) -> TypeText:
        if expression.startswith(INLINE_TYPE) and expression not in self._definitions:
            return _quote(format_name(expression))
        has_kinds = bool(self._sitemap.families)
        try:
            return self._sitemap.speller.type_text(parse_type(expression), is_rest=not has_kinds)
        except ValueError:
            return _quote(expression)


def _quote(name: str) -> TypeText:
    return TypeText(parts=(Link(text=name),))


def _spell(phrase: Phrase) -> TypeText:
    return TypeText(parts=(Link(text=str(phrase)),), words=(TypeWord(phrase=phrase, link=Link(text="")),))


def _count_operations(change: ReleaseChange) -> Phrase | None:
    """Return "12 operations" for a change to whole operations whose record has only their number."""
    if change.type or change.label != WHOLE_OPERATION:
        return None
    return phrases.OPERATION_COUNT.filled(count=str(change.used_by))


def _count_users(change: ReleaseChange) -> Phrase | None:
    if change.used_by <= 1 or _count_operations(change):
        return None
    return phrases.USED_BY.filled(count=str(change.used_by))


def _format_operation_label(change: ReleaseChange) -> str:
    """Turn `GET /pets query limit maximum` into `limit (query, GET /pets)`."""
    request, part = split_label(change.label)
    if change.rule.startswith("bound-"):
        part, _, _ = part.rpartition(" ")  # The values of a bound have its keyword.
    location, _, name = part.partition(" ")
    if name and location in PARAMETER_LOCATIONS:
        return f"{name} ({location}, {request})" if request else f"{name} ({location})"
    start, _, last_word = part.rpartition(" ")
    words = (request, start, _PART_NAMES.get(last_word, last_word))
    return " ".join(filter(None, words))


def word_diff(base: str, revision: str) -> Iterator[TextPart]:
    """Yield the unchanged, removed and added words of two texts. A code span counts as one word."""
    old, new = _split_words(base), _split_words(revision)
    for opcode, start, end, new_start, new_end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if opcode == "equal":
            yield TextPart(text=" ".join(old[start:end]))
            continue
        if start < end:
            yield TextPart(text=" ".join(old[start:end]), state="removed")
        if new_start < new_end:
            yield TextPart(text=" ".join(new[new_start:new_end]), state="added")


def _split_words(text: str) -> list[str]:
    """Split a text at the spaces outside code spans. Masking keeps the positions of all characters."""
    masked = mask_literals(text, find_literals(text, ("code",)))
    return [text[word.start() : word.end()] for word in _WORD.finditer(masked)]
