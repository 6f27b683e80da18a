"""Turn one recorded change into an entry of "What changed": its sentence, its label and its link.

The record `parameter-added` with the label `GET /pets query limit` becomes "Added the parameter
`limit (query, GET /pets)`", linked to that parameter.
"""

import re
from collections.abc import Iterator
from difflib import SequenceMatcher

from msgspec.structs import replace

from apiglot.changes.labels import Label, parse_label
from apiglot.changes.passages import shorten_entry
from apiglot.changes.reports.excerpts import excerpt_values
from apiglot.changes.rules import get_rule
from apiglot.changes.shared_changes import WHOLE_OPERATION
from apiglot.changes.wording import TYPE_RULES, format_name, is_in_alternative
from apiglot.document import phrases
from apiglot.document.nodes import Badge, ChangeRow, Link, Phrase, TextChange, TextPart, TypeText, TypeWord
from apiglot.document.structure.release_inline_types import InlineTypes
from apiglot.document.structure.release_labels import LEVELS, MARKS, only_documents_requirement
from apiglot.document.structure.release_places import NOWHERE, PagePlace, PagePlaces
from apiglot.document.structure.release_types import ReleaseTypes, quote
from apiglot.document.type_words import join_words
from apiglot.model.api import Api, ReleaseChange
from apiglot.text.literals import find_literals, mask_literals

NOTHING = "—"
"""Shown in place of a missing value."""
_RULES_WITH_STAGES = frozenset({"field-added", "parameter-added", "operation-added"})
_STAGE_BADGES = frozenset({"alpha", "beta", "off-by-default"})
_UNION = re.compile(r" union (\S+) \(.*\)$")
"""Matches the end of `Profile union type (file (File))`, a choice by the field `type`."""
_WORD = re.compile(r"\S+")


class ReleaseEntries:
    """Builds the entries of the page of changes, with links to their `places`."""

    def __init__(self, api: Api, types: ReleaseTypes, places: PagePlaces) -> None:
        self._types = types
        self._inline_types = InlineTypes(api)
        self._places = places
        self._definitions = {definition.name: definition for definition in api.definitions()}
        # The diff names a response's header in lower case, because fingerprints must not depend on its spelling.
        self._headers: dict[str, str] = {}
        for operation in api.operations():
            for response in operation.responses:
                self._headers |= {header.name.lower(): header.name for header in response.headers}

    def build_row(self, change: ReleaseChange, anchor: str, *, is_current: bool) -> ChangeRow:
        """Return the entry of a change that is not to a text. `is_current` says that the pages show its release."""
        sentence = get_rule(change.rule).text(change.variant)
        level = LEVELS.get(change.level)
        if only_documents_requirement(change):
            sentence, level = MARKS[change.rule].msgid, None

        base, revision, suffix = quote(change.base), quote(change.revision), ""
        if change.rule in TYPE_RULES:
            base, revision, own_sentence, suffix = self._types.describe(change)
            sentence = own_sentence or sentence
        elif change.rule == "example-changed":
            base, revision = map(quote, excerpt_values(change.base, change.revision))
        label = self._format_label(change, suffix)
        values = {"label": label, "type": label, "base": base, "revision": revision}
        values = {name: text for name, text in values.items() if "{" + name + "}" in sentence}

        place = self._find_place(change)
        is_named = "label" in values or "type" in values
        # A change of the kind itself needs no link, because the heading has one.
        has_link = (is_named or change.field or parse_label(change.label).request) and not _count_operations(change)
        return ChangeRow(
            anchor=anchor,
            sentence=Phrase(msgid=sentence).filled(**{name: str(text) or NOTHING for name, text in values.items()}),
            level=level,
            link=replace(place.link, text=str(label)) if has_link else None,
            label=label,
            users=_count_users(change),
            spelled=tuple((name, text) for name, text in values.items() if text.words),
            badges=_select_stage(place, is_current=is_current) if change.rule in _RULES_WITH_STAGES else (),
        )

    def build_text_change(self, change: ReleaseChange, anchor: str) -> TextChange:
        """Return the entry of a changed description, title or deprecation warning."""
        place = self._find_place(change)
        sentences = shorten_entry(change)
        label = self._format_label(change)
        return TextChange(
            anchor=anchor,
            link=replace(place.link, text=str(label)),
            label=label,
            parts=tuple(word_diff(sentences.base, sentences.revision)),
            new_blocks=self._places.select_new_blocks(place, change),
        )

    def _find_place(self, change: ReleaseChange) -> PagePlace:
        if self._inline_types.is_of_other_operation(change) or self._is_in_renumbered_alternative(change):
            return NOWHERE  # Another type has the recorded name now.
        place = self._places.find(change)
        # The page of an inline type is headed by its made-up name, which the entry avoids.
        if in_operation := self._inline_types.relabel(change, self._name_schema(change)):
            link = self._places.link_in_operation(change, parse_label(in_operation))
            return place._replace(link=link or place.link)
        return place

    def _is_in_renumbered_alternative(self, change: ReleaseChange) -> bool:
        return self._types.is_renumbered(change) and is_in_alternative(change.type)

    def _format_label(self, change: ReleaseChange, suffix: str = "") -> TypeText:
        """Name the place of a change for readers. A release records the name by which the diff knows it."""
        if operations := _count_operations(change):
            return _spell(operations)
        if not change.type:
            return self._format_part(parse_label(change.label + suffix, change.rule))
        label = self._name_schema(change, suffix)
        if in_operation := self._inline_types.relabel(change, label):
            return self._format_part(parse_label(in_operation))
        return quote(label)

    def _name_schema(self, change: ReleaseChange, suffix: str = "") -> str:
        """Return the path of a changed type or field, with the title of an alternative in place of its number."""
        label = _UNION.sub(r".\1", change.label) + suffix
        owner = None if self._is_in_renumbered_alternative(change) else self._definitions.get(change.type)
        if owner and owner.label and label.startswith(owner.short_name):  # An alternative with a title.
            return owner.label + label.removeprefix(owner.short_name)
        return label if change.kind else format_name(label, change.field)

    def _format_part(self, label: Label) -> TypeText:
        """Turn `GET /pets query limit` into `limit (query, GET /pets)`, and `body` into `Request body`."""
        location = _name_location(label)
        if not label.location:  # A whole operation, or a tag.
            return quote(label.request or label.part)
        if not location:  # The sentence names the authentication or the servers.
            return quote(label.request)
        name = label.name
        if label.code and label.location == "header":
            name = self._headers.get(name, name)
        if name and label.request:
            return _spell(f"{name} (", location, f", {label.request})")
        if name:
            return _spell(f"{name} (", location, ")")
        if label.request:
            return _spell(f"{label.request} (", location, f"){label.suffix}")
        return _spell(location, label.suffix)


def _name_location(label: Label) -> Phrase | str:
    """Return the title under which an operation's page has a part. A parameter has OpenAPI's word, such as `query`."""
    if label.is_parameter:
        return label.location
    if label.code:
        title = phrases.RESPONSE_HEADERS if label.location == "header" else phrases.RESPONSE_SAMPLE
        return title.filled(code=label.code)
    titles = {"body": phrases.REQUEST_BODY, "consumes": phrases.REQUEST_BODY, "produces": phrases.RESPONSE}
    return titles.get(label.location, "")


def _spell(*pieces: Phrase | str) -> TypeText:
    """Return a text of names and of phrases, which each language translates."""
    words: list[Link | TypeWord] = []
    for piece in pieces:
        if isinstance(piece, str):
            words.append(Link(text=piece))
        else:
            words.append(TypeWord(phrase=piece, link=Link(text="")))
    return TypeText(parts=join_words(words), words=tuple(words))


def _select_stage(place: PagePlace, *, is_current: bool) -> tuple[Badge, ...]:
    """Return the badges of a new part's stage. Pages have today's, and a beta part may have been added as alpha."""
    badges = tuple(badge for badge in place.badges if badge.id in _STAGE_BADGES)
    is_still_alpha = any(badge.id == "alpha" for badge in badges)
    return badges if is_current or is_still_alpha else ()


def _count_operations(change: ReleaseChange) -> Phrase | None:
    """Return "12 operations" for a change to whole operations whose record has only their number."""
    if change.type or change.label != WHOLE_OPERATION:
        return None
    return phrases.OPERATION_COUNT.filled(count=str(change.used_by))


def _count_users(change: ReleaseChange) -> Phrase | None:
    if change.used_by <= 1 or _count_operations(change):
        return None
    return phrases.USED_BY.filled(count=str(change.used_by))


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
