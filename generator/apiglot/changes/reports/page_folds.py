"""Arrange the page diff for the HTML report: by page, with the languages of one change together.

A fold is the collapsible section of one page. A description that changes in English and Ukrainian on one page is one
`PassageEdit` in that fold. A label that changes on 40 pages is one `RepeatedEdit`, to which the 40 folds refer.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable
from typing import NamedTuple

from apiglot.changes.pages import (
    Cause,
    PageChange,
    PageDiff,
    PassageChange,
    PassagePosition,
    TranslationChange,
    sort_causes,
)
from apiglot.changes.reports.page_summary import list_edited_words, sort_pages, sort_translations


class PassageEdit(NamedTuple):
    """The change of one passage, in each language in which it differs."""

    versions: tuple[PassageChange, ...]
    place: PassagePosition
    """The place in the first language."""

    @property
    def locales(self) -> tuple[str, ...]:
        """The languages."""
        return tuple(version.locale for version in self.versions)

    @property
    def causes(self) -> tuple[Cause, ...]:
        """The causes in any language."""
        return sort_causes(cause for version in self.versions for cause in version.causes)

    @property
    def is_back_reference(self) -> bool:
        """Whether only a list such as "Appears in" changed."""
        return all(version.is_back_reference for version in self.versions)


class RepeatedEdit(NamedTuple):
    """The same words changed on several pages, or in a shared partial."""

    edits: tuple[PassageEdit, ...]
    """One for each distinct text."""
    places: tuple[PassagePosition, ...]
    """The first place on each page."""


class PageFold(NamedTuple):
    """A page in each language in which it has the same state."""

    versions: tuple[PageChange, ...]
    edits: tuple[PassageEdit, ...]
    """Those that no other page has."""
    repeated: tuple[int, ...]
    """The positions of the repeated edits that it has too."""
    has_only_back_references: bool = False
    """Whether it changed only in lists such as "Appears in"."""

    @property
    def locales(self) -> tuple[str, ...]:
        """The languages."""
        return tuple(version.locale for version in self.versions)

    @property
    def causes(self) -> tuple[Cause, ...]:
        """The causes in any language."""
        return sort_causes(cause for version in self.versions for cause in version.causes)


def fold_pages(diff: PageDiff) -> tuple[list[PageFold], list[RepeatedEdit]]:
    """Return the pages, and the edits that several of them share, those on the most pages first."""
    edits_by_page, repeated = _separate_repeats(_join_languages(diff.passages))
    repeats_by_page = defaultdict(list)
    for position, repeat in enumerate(repeated):
        for place in repeat.places:
            repeats_by_page[place.src_uri].append(position)
    pages = defaultdict(list)
    for page in sort_pages(sorted(diff.pages, key=lambda page: page.src_uri)):
        pages[page.src_uri, page.state].append(page)
    folds = []
    for (src_uri, state), versions in pages.items():
        if state not in {"changed", "added"}:  # An added page has edits if it is a renamed guide.
            folds.append(PageFold(tuple(versions), edits=(), repeated=()))
            continue
        edits = edits_by_page[src_uri]
        all_edits = edits + [repeated[position].edits[0] for position in repeats_by_page[src_uri]]
        has_only_back_references = bool(all_edits) and all(edit.is_back_reference for edit in all_edits)
        folds.append(PageFold(tuple(versions), tuple(edits), tuple(repeats_by_page[src_uri]), has_only_back_references))
    return folds, repeated


def join_translations(changes: Iterable[TranslationChange]) -> list[list[TranslationChange]]:
    """Return the translations of each message together, in the order of `sort_translations`."""
    messages = defaultdict(list)
    for change in sort_translations(changes):
        messages[change.context, change.english, change.previous_english].append(change)
    return list(messages.values())


def _join_languages(passages: Iterable[PassageChange]) -> list[PassageEdit]:
    """Return an edit for each place. Anchors and the names of partials are the same in every language."""
    seen: Counter[tuple[str, ...]] = Counter()
    versions: defaultdict[object, list[PassageChange]] = defaultdict(list)
    places: dict[object, PassagePosition] = {}
    for passage in passages:
        for place in passage.places:
            position = (place.src_uri, place.anchor, str(place.line), passage.partial)
            # An anchor can have several changed passages. The nth of one language is paired with the nth of the others.
            seen[passage.locale, *position] += 1
            key = (position, seen[passage.locale, *position])
            versions[key].append(passage)
            places.setdefault(key, place)
    return [PassageEdit(tuple(versions[key]), place) for key, place in places.items()]


def _group_by_changed_words(edits: Iterable[PassageEdit]) -> list[list[PassageEdit]]:
    """Group the edits that change the same words, for the same causes, in the same languages."""
    alike = defaultdict(list)
    signatures = {}
    for edit in edits:
        signature = []
        for version in edit.versions:
            # One passage object occurs once for each of its places, so its word diff is cached by identity.
            if id(version) not in signatures:
                words = list_edited_words(version)
                signatures[id(version)] = (version.locale, version.causes, bool(version.partial), words)
            signature.append(signatures[id(version)])
        alike[tuple(signature)].append(edit)
    return list(alike.values())


def _separate_repeats(edits: Iterable[PassageEdit]) -> tuple[defaultdict[str, list[PassageEdit]], list[RepeatedEdit]]:
    """Return the edits that only one page has, by `src_uri`, and those that several pages have."""
    edits_by_page: defaultdict[str, list[PassageEdit]] = defaultdict(list)
    repeated = []
    for group in _group_by_changed_words(edits):
        first_places: dict[str, PassagePosition] = {}
        distinct: dict[object, PassageEdit] = {}
        for edit in group:
            first_places.setdefault(edit.place.src_uri, edit.place)
            passage_ids = tuple(id(version) for version in edit.versions)
            distinct.setdefault(passage_ids, edit)
        if len(first_places) > 1:
            repeated.append(RepeatedEdit(tuple(distinct.values()), tuple(first_places.values())))
        else:
            edits_by_page[group[0].place.src_uri] += group
    return edits_by_page, sorted(repeated, key=lambda repeat: (repeat.edits[0].is_back_reference, -len(repeat.places)))
