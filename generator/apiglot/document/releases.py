"""What recorded releases changed: the page "What changed", and what they say on the pages of kinds and types.

In: an Api as pages show it, and its Places. Out: a ChangesPage; marks of fields that the newest release touched, facts
about fields that are gone, and for each kind the way to its changes.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from difflib import SequenceMatcher
from itertools import groupby

from msgspec.structs import replace

from apiglot.changes.rules import TEXT_RULES, rule_of
from apiglot.document import phrases
from apiglot.document.anchors import anchor_id, claim_anchor
from apiglot.document.nodes import (
    ChangeGroup,
    ChangeRow,
    ChangesPage,
    Link,
    Phrase,
    ReleaseSection,
    TextChange,
    TextGroup,
    TextPart,
)
from apiglot.document.sitemap import OPERATIONS_ANCHOR, SiteMap
from apiglot.model.api import Api, Release, ReleaseChange
from apiglot.model.types import parse_type

CHANGES = "reference/changes.md"
NOTHING = "—"
"""What stands for a side that states nothing."""
_TYPED = frozenset({"field-added", "field-removed", "type-changed", "body-added", "body-removed"})
"""Rules whose values are types."""
_NEW_KINDS = frozenset({"group-added", "kind-added", "version-added", "version-served"})
_LEVELS = {"error": phrases.CHANGE_BREAKS, "warning": phrases.CHANGE_MAY_BREAK}
_WEIGHTS = (
    phrases.COUNT_BREAKING,
    phrases.COUNT_MAY_BREAK,
    phrases.COUNT_NEW_KINDS,
    phrases.COUNT_NEW_FIELDS,
    phrases.COUNT_OTHERS,
    phrases.COUNT_TEXTS,
)
"""What is counted, in the order of the page."""
_WORD = re.compile(r"`[^`]+`\S*|\S+")
_MOST_RELEASES = 3
"""How many releases the head of a kind names."""


def rank_change(change: ReleaseChange) -> int:
    """The place of a change in `_WEIGHTS`: what breaks clients comes first, a text last."""
    if change.rule in TEXT_RULES:
        return 5
    if change.level in _LEVELS:
        return 0 if change.level == "error" else 1
    return 2 if change.rule in _NEW_KINDS else 3 if change.rule == "field-added" else 4


class Releases:
    """Says what the recorded releases of an API changed."""

    def __init__(self, api: Api, places: SiteMap) -> None:
        self._releases = tuple((release, _anchors(release)) for release in api.releases)
        self._places = places
        self._shared = {each.definitions[0].name: each.group_version for each in api.common}
        self._fields = {(each.name, field.name) for each in api.definitions() for field in each.fields}

    def pages(self) -> Iterator[ChangesPage]:
        """The page of the recorded releases; none where no release is recorded."""
        if self._releases:
            sections = tuple(self._section(*each) for each in self._releases)
            yield ChangesPage(
                src_uri=CHANGES,
                template="changes.md.j2",
                title="What changed",
                label=phrases.CHANGES_TITLE,
                intro=phrases.CHANGES_INTRO,
                releases=sections,
            )

    def of_kind(self, page: str) -> tuple[tuple[Phrase, Link], ...]:
        """The newest releases that changed a kind, by the full name of its type: how much, and where it is told."""
        found = []
        for release, anchors in self._releases:
            number = sum(change.page == page and change.rule not in TEXT_RULES for change in release.changes)
            if number:
                phrase = phrases.CHANGES_IN.filled(count=str(number), release=release.name)
                found.append((phrase, Link(text=release.name, src_uri=CHANGES, anchor=anchors[page])))
        return tuple(found[:_MOST_RELEASES])

    def _section(self, release: Release, anchors: Mapping[str, str]) -> ReleaseSection:
        numbers = [rank_change(change) for change in release.changes]
        texts = [change for change in release.changes if change.rule in TEXT_RULES]
        return ReleaseSection(
            anchor=_release_anchor(release),
            name=release.name,
            base=release.base,
            counts=tuple(
                phrase.filled(count=str(numbers.count(number)))
                for number, phrase in enumerate(_WEIGHTS)
                if number in numbers
            ),
            groups=tuple(
                ChangeGroup(
                    title=self._title(home, members[0]), anchor=anchors[home], rows=tuple(map(self._row, members))
                )
                for home, members in _by_home(release)
            ),
            texts=tuple(
                TextGroup(title=self._title(home, members[0]), changes=tuple(map(self._text, members)))
                for home, members in _grouped(texts)
            ),
        )

    def _title(self, home: str, change: ReleaseChange) -> Link | None:
        """The kind or type, linked while it is there; None for what operations of several kinds share."""
        if not change.page:
            return Link(text=home) if home else None
        link = self._places.link(change.page)
        package, _, name = change.page.rpartition(".")
        text = change.kind or f"{self._shared.get(change.page) or package} {name}"
        return Link(text=text, src_uri=link.src_uri, anchor=link.anchor if link.src_uri else "")

    def _row(self, change: ReleaseChange) -> ChangeRow:
        sentence = rule_of(change.rule).text(change.variant)
        base, revision = change.base, change.revision
        if change.rule in _TYPED:
            base, revision = self._type_words(base), self._type_words(revision)
        values = {"label": change.label, "type": change.type, "base": base, "revision": revision}
        filled = {name: value or NOTHING for name, value in values.items() if f"{{{name}}}" in sentence}
        return ChangeRow(
            sentence=Phrase(msgid=sentence).filled(**filled),
            level=_LEVELS.get(change.level),
            link=self._link(change) if "{label}" in sentence or change.field else None,
            users=phrases.USED_BY.filled(count=str(change.used_by)) if change.used_by > 1 else None,
        )

    def _text(self, change: ReleaseChange) -> TextChange:
        return TextChange(link=self._link(change), parts=tuple(word_diff(change.base, change.revision)))

    def _type_words(self, expression: str) -> str:
        """A type as a reader sees it; what is no type stays as it is."""
        try:
            return str(self._places.type_text(parse_type(expression)))
        except ValueError:
            return expression

    def _link(self, change: ReleaseChange) -> Link:
        """Where the changed thing stands today: its field, else its type, else nowhere."""
        if not change.type:
            return Link(text=change.label)
        if (change.type, change.field) in self._fields:
            return self._places.field_link(change.type, change.field, change.label)
        return replace(self._places.link(change.type), text=change.label)


def _home(change: ReleaseChange) -> str:
    """What a change is told under: its page, or the name of its group; empty for operations that kinds share."""
    return change.page or (change.label if change.rule.startswith("group-") else "")


def _grouped(changes: Iterable[ReleaseChange]) -> list[tuple[str, list[ReleaseChange]]]:
    homes: dict[str, list[ReleaseChange]] = {}
    for change in changes:
        homes.setdefault(_home(change), []).append(change)
    return list(homes.items())


def _by_home(release: Release) -> list[tuple[str, list[ReleaseChange]]]:
    """The changes but for texts by page, the gravest first, there and within each; else in the order of the record."""
    found = _grouped(sorted((change for change in release.changes if change.rule not in TEXT_RULES), key=rank_change))
    order = {home: number for number, (home, _) in enumerate(_grouped(release.changes))}
    return sorted(found, key=lambda item: (rank_change(item[1][0]), order[item[0]]))


def _release_anchor(release: Release) -> str:
    return anchor_id(f"release-{release.name}")


def _anchors(release: Release) -> Mapping[str, str]:
    """Home -> its anchor under a release: `release-1.36-storage.k8s.io-v1-CSIDriver`."""
    taken: set[str] = set()
    return {
        home: claim_anchor(taken, f"{_release_anchor(release)}-{_segment(members[0].kind or home)}")
        for home, members in _by_home(release)
    }


def _segment(home: str) -> str:
    return anchor_id(re.sub("[/ ]", "-", home or OPERATIONS_ANCHOR))


def word_diff(base: str, revision: str) -> Iterator[TextPart]:
    """Two texts as one: what both have, what only the base has, what only the revision has; code is one word."""
    old, new = _WORD.findall(base), _WORD.findall(revision)
    for what, start, end, new_start, new_end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if what == "equal":
            yield TextPart(text=" ".join(old[start:end]))
            continue
        if start < end:
            yield TextPart(text=" ".join(old[start:end]), state="removed")
        if new_start < new_end:
            yield TextPart(text=" ".join(new[new_start:new_end]), state="added")


def find_changed_fields(api: Api) -> Mapping[tuple[str, str], tuple[Phrase, ...]]:
    """(type, field) -> the mark of what the newest release changed on it; texts apart."""
    if not api.releases:
        return {}
    newest = api.releases[0]
    mark = phrases.CHANGED_IN.filled(release=newest.name)
    return {
        (change.type, change.field): (mark,)
        for change in newest.changes
        if change.field and change.rule not in TEXT_RULES and change.rule not in {"field-added", "field-removed"}
    }


def find_removed_fields(api: Api) -> Mapping[str, tuple[Phrase, ...]]:
    """Full name of a type -> what each recorded release took from it."""
    found: dict[str, list[Phrase]] = {}
    for release in api.releases:
        gone = [change for change in release.changes if change.rule == "field-removed"]
        for name, changes in groupby(sorted(gone, key=lambda change: change.type), key=lambda change: change.type):
            fields = tuple(change.field for change in changes)
            found.setdefault(name, []).append(phrases.REMOVED_IN.filled(release=release.name, fields=fields))
    return {name: tuple(phrases) for name, phrases in found.items()}
