"""Select the passages that a change to the model caused, and that no finding of the API diff explains.

No rule compares a license, a badge or a code sample, so only their passages show such an edit. A field whose default
changed has a finding, so its passage is left out, as are the copies of that field and the samples that contain it.
A passage that cannot be traced to a finding is shown.
"""

import posixpath
import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, cached_property
from typing import Literal, NamedTuple

from apiglot.changes.change import Change
from apiglot.changes.pages import PassageChange, PassagePosition, Runs, TextRun, Unexplained, is_from_model, join_runs
from apiglot.changes.rules import TEXT_RULES
from apiglot.commands.comparing.pages.passages import Hunk, Passage, Row
from apiglot.commands.comparing.pages.subjects import Findings, Subject, is_listed, list_subject_names
from apiglot.document import phrases
from apiglot.document.fields.legend import LEGEND_ANCHOR
from apiglot.document.localize import Document
from apiglot.document.nodes import Page, ParametersPage, ResourcePage
from apiglot.document.structure.sitemap import EXAMPLE_ANCHOR
from apiglot.model.api import Definition

_DERIVED_CLASSES = frozenset(
    {
        *("cmd", "command", "needed", "url-encoding", "setup", "scheme-note"),  # Commands and their notes
        *("used", "takers", "names", "paths", "moved"),  # Links to other entries
        *("label", "answers", "panel-title"),  # Headings that come and go with the entries below them
        "notice",  # How much of the page is translated
    }
)
"""The classes of the elements whose text follows from other passages."""
_FOLD_CLASSES = frozenset({"sample", "alternative", "body-fields"})
"""The classes of collapsible lists of entries, whose titles come and go with the entries."""
_CODE_SAMPLES = Row(anchor="", name="code samples", target="")
"""Stands for the author's code samples of an operation, which have no anchor."""
_PROSE_RULES = TEXT_RULES - {"example-changed"}
_WORD = re.compile(r"\w+")

_Verdict = Literal["skip", "edit", "moved", "new", "in new"]
"""`in new` is for a part of a type or operation that is new as a whole."""


class _Entry(NamedTuple):
    """A heading with the text below it, or a row such as a field."""

    anchor: str
    row: Row | None


class _Sides(NamedTuple):
    """The subjects of a page, by anchor."""

    old: Mapping[str, Subject]
    new: Mapping[str, Subject]

    def get(self, anchor: str) -> Subject:
        subject = self.new.get(anchor) or self.old.get(anchor) or Subject("unexplained")
        if subject.status != "edited":
            return subject
        # A field is often edited as it is published, and that finding does not say that readers now see it.
        return subject._replace(status="unexplained" if self.is_on_one_side(anchor) else "explained")

    def is_on_one_side(self, anchor: str) -> bool:
        return (anchor in self.old) != (anchor in self.new)


class LocaleChanges(NamedTuple):
    """The two sides of one locale, and how the model changed their pages."""

    base: Document
    revision: Document
    definitions: Mapping[str, Definition]
    """The types of both models, by name."""
    hunks: Mapping[str, list[Hunk]]
    """By page, without those in partials."""
    passages: Sequence[PassageChange] = ()
    """Only those of partials are read."""


def find_unexplained(pages: LocaleChanges, changes: Sequence[Change]) -> Unexplained:
    """Return what readers see change, although none of the API diff's `changes` says so."""
    unexplained = _Selection(pages, changes, shows_derived=False).select()
    if any(unexplained) or any(map(is_listed, changes)):
        return unexplained
    # Some keys show only in generated samples, such as the root element of an XML body.
    return _Selection(pages, changes, shows_derived=True).select()


class _Selection:
    """Judges each changed entry of one locale."""

    def __init__(self, pages: LocaleChanges, changes: Sequence[Change], *, shows_derived: bool) -> None:
        self._base, self._revision, definitions, hunks, self._passages = pages
        self._shows_derived = shows_derived
        self._findings = Findings(changes, definitions)
        self._find_sides = cache(self._map_subjects)
        reworded = [change for change in changes if change.rule in _PROSE_RULES and is_listed(change)]
        self._old_texts = "\n".join(_join_words(change.base) for change in reworded)
        self._new_texts = "\n".join(_join_words(change.revision) for change in reworded)
        self._changed = {src_uri: self._group_by_entry(src_uri, in_page) for src_uri, in_page in hunks.items()}

    def select(self) -> Unexplained:
        selected: defaultdict[_Verdict, list[PassageChange]] = defaultdict(list)
        for src_uri, entries in self._changed.items():
            moved = []
            for entry, hunk in entries.items():
                verdict = self._judge(src_uri, entry, hunk)
                if verdict == "moved":
                    moved.append(_name_entry(hunk))
                elif verdict != "skip":
                    selected[verdict] += self._describe(src_uri, entry, hunk, is_edit=verdict == "edit")
            if moved:
                names = (TextRun(", ".join(moved)),)
                selected["moved"].append(self._create_passage((), names, PassagePosition(src_uri=src_uri)))
        return Unexplained(
            edits=(*self._select_partials(), *selected["edit"]),
            moves=tuple(selected["moved"]),
            new_descriptions=(*selected["new"], *selected["in new"]),
        )

    def _select_partials(self) -> Iterator[PassageChange]:
        names = {posixpath.basename(partial.name): partial.entry.name for partial in self._revision.outline.partials}
        for passage in self._passages:
            is_shared = passage.partial and is_from_model(passage.causes)
            is_elsewhere = not all(self._lists_parameters(place.src_uri) for place in passage.places)
            if is_shared and is_elsewhere and not self._findings.has_parameter(names.get(passage.partial, "")):
                yield passage

    def _lists_parameters(self, src_uri: str) -> bool:
        """Return whether a page only repeats the parameters that operations show."""
        return any(isinstance(page, ParametersPage) for page in self._list_versions(src_uri))

    def _list_versions(self, src_uri: str) -> list[Page]:
        return [document.page(src_uri) for document in (self._base, self._revision) if document.has_page(src_uri)]

    def _map_subjects(self, src_uri: str) -> _Sides:
        """Return the subjects of a page. A host's page can embed any part of the reference."""
        sides = []
        for document in (self._base, self._revision):
            subjects: dict[str, Subject] = {}
            for page in [document.page(src_uri)] if document.has_page(src_uri) else document.outline.pages:
                subjects |= self._findings.map_subjects(page)
            sides.append(subjects)
        return _Sides(*sides)

    @cached_property
    def _names_on_both_sides(self) -> set[str]:
        return list_subject_names(self._base.outline.pages) & list_subject_names(self._revision.outline.pages)

    def _group_by_entry(self, src_uri: str, hunks: list[Hunk]) -> dict[_Entry, Hunk]:
        """Return the changed passages of each entry, without the derived ones."""
        if self._lists_parameters(src_uri):
            return {}
        pages = self._list_versions(src_uri)
        before: defaultdict[_Entry, list[Passage]] = defaultdict(list)
        after: defaultdict[_Entry, list[Passage]] = defaultdict(list)
        for hunk in hunks:
            for grouped, passages in ((before, hunk.before), (after, hunk.after)):
                for passage in passages:
                    if self._shows_derived or not _is_derived(passage, pages):
                        grouped[_find_entry(passage, self._find_sides(src_uri))].append(passage)
        return {entry: Hunk(before[entry], after[entry]) for entry in (*after, *before)}

    def _judge(self, src_uri: str, entry: _Entry, hunk: Hunk) -> _Verdict:
        sides = self._find_sides(src_uri)
        subject = sides.get(entry.anchor)
        if entry.row == _CODE_SAMPLES:  # No rule compares them, whatever findings their operation has.
            subject = Subject("unexplained", parent=entry.anchor, description="own")
        if subject.status == "derived" and not self._shows_derived:
            return "skip"
        if sides.is_on_one_side(subject.parent):
            return "in new" if self._is_news(subject.parent, sides) and subject.description == "own" else "skip"
        if _has_only_moved(hunk):
            # A paragraph has the anchor of the entry before it, so a new entry makes it seem to move.
            has_moved = hunk.before[0].anchor == hunk.after[0].anchor and subject.status == "unexplained"
            follows_other = _Entry(subject.parent, None) in self._changed[src_uri] or self._lists_change(src_uri, entry)
            return "moved" if has_moved and not follows_other else "skip"
        return self._judge_edit(src_uri, entry, hunk, subject)

    def _judge_edit(self, src_uri: str, entry: _Entry, hunk: Hunk, subject: Subject) -> _Verdict:
        sides = self._find_sides(src_uri)
        if subject.status == "new":
            return "new" if subject.description and entry.anchor not in sides.old else "skip"
        if subject.status == "explained" or self._is_in_explained_head(src_uri, entry, hunk):
            return "skip"
        has_other_page = sides.is_on_one_side(entry.anchor) and subject.name in self._names_on_both_sides
        if has_other_page:
            return "skip" if entry.row else "moved"
        return "skip" if self._lists_change(src_uri, entry) else "edit"

    def _is_news(self, anchor: str, sides: _Sides) -> bool:
        """Return whether a type or operation that a page has on one side is new to readers, and worth describing."""
        subject = sides.new.get(anchor)
        return subject is not None and subject.status != "explained" and subject.name not in self._names_on_both_sides

    def _is_in_explained_head(self, src_uri: str, entry: _Entry, hunk: Hunk) -> bool:
        """Return whether an entry is at the top of a page, and a finding is about the page's kind or type."""
        pages = self._list_versions(src_uri)
        sections = getattr(pages[-1], "sections", ()) if pages else ()
        if entry.anchor or not sections:
            return False
        if entry.row is None and self._find_sides(src_uri).get(sections[0].anchor).status == "explained":
            return True
        has_links = any("://" in join_runs(text) for text in hunk.texts)  # No rule compares further reading.
        return self._findings.has_kind(pages[-1]) and not has_links

    def _lists_change(self, src_uri: str, entry: _Entry) -> bool:
        """Return whether an entry is a row of an index, and what it links to has changed too."""
        path, _, anchor = entry.row.target.partition("#") if entry.row else ("", "", "")
        if not path and anchor in ("", entry.anchor):
            return False
        target = posixpath.normpath(posixpath.join(posixpath.dirname(src_uri), path)) if path else src_uri
        if self._base.has_page(target) != self._revision.has_page(target):
            return True
        return any(anchor in ("", other.anchor) and other != entry for other in self._changed.get(target, ()))

    def _describe(self, src_uri: str, entry: _Entry, hunk: Hunk, *, is_edit: bool) -> list[PassageChange]:
        """Return the passage that shows an entry, or nothing if no news is left in it."""
        first = (hunk.after or hunk.before)[0]
        sides = self._find_sides(src_uri)
        if entry.anchor in sides.old and entry.anchor not in sides.new and not hunk.after:
            # No finding calls it removed, so it may have become internal. A comment must not keep its text public.
            hunk = hunk.select(lambda passage: passage.role in ("heading", "term"))
        elif is_edit:
            hunk = self._drop_reworded(_drop_common(hunk))
        else:
            hunk = Hunk((), _find_description(hunk.after))
        if not (hunk.before or hunk.after):
            return []
        row_name = sides.get(entry.anchor).label or (entry.row.name if entry.row else "")
        label = " > ".join(filter(None, (first.heading, row_name)))
        return [self._create_passage(*hunk.texts, PassagePosition(src_uri=src_uri, anchor=entry.anchor, label=label))]

    def _drop_reworded(self, hunk: Hunk) -> Hunk:
        """Remove paragraphs that a finding on a text has, such as an introduction or the summary of a type."""
        before, after = hunk.select(lambda passage: passage.role != "term")
        is_old_told = all(_join_words(join_runs(passage.runs)) in self._old_texts for passage in before)
        is_new_told = all(_join_words(join_runs(passage.runs)) in self._new_texts for passage in after)
        if not (is_old_told and is_new_told):
            return hunk
        return hunk.select(lambda passage: passage.role == "term")

    def _create_passage(self, before: Runs, after: Runs, place: PassagePosition) -> PassageChange:
        locale = self._revision.locale.folder
        return PassageChange(locale=locale, before=before, after=after, causes=("api",), places=(place,))


def _find_entry(passage: Passage, sides: _Sides) -> _Entry:
    # The anchor of a page's title changes with its badges. Only that of an operation's own page means something.
    is_below_title = not (passage.heading or passage.section in sides.old or passage.section in sides.new)
    section = "" if is_below_title else passage.section
    if "code-sample" in passage.classes:
        return _Entry(section, _CODE_SAMPLES)
    if passage.row and passage.row.anchor:
        return _Entry(passage.row.anchor, passage.row)
    return _Entry(section, passage.row)


def _is_derived(passage: Passage, pages: list[Page]) -> bool:
    """Return whether Apiglot made a passage from other parts of the model.

    True for a curl command, an "Appears in" list or a generated manifest: when a required field is added, these only
    repeat its finding. False for a description, and for a code sample or a manifest that the author wrote.
    """
    if passage.section == LEGEND_ANCHOR or not _DERIVED_CLASSES.isdisjoint(passage.classes):
        return True
    if passage.section == EXAMPLE_ANCHOR:
        examples = [page.example for page in pages if isinstance(page, ResourcePage) and page.example]
        is_generated = all(phrases.GENERATED_EXAMPLE in example.notes or not example.manifest for example in examples)
        is_skeleton = "more" in passage.classes
        return bool(examples) and (is_generated or is_skeleton)
    is_title = passage.row is None and "code-sample" not in passage.classes
    return is_title and not _FOLD_CLASSES.isdisjoint(passage.classes)


def _find_description(passages: Sequence[Passage]) -> list[Passage]:
    """Return the text of a new entry without its name, and that of an operation without its request and its facts."""
    if any("http" in passage.classes for passage in passages):
        return [passage for passage in passages if passage.classes.isdisjoint(("http", "facts"))]
    return [passage for passage in passages if passage.role not in ("heading", "term")]


def _has_only_moved(hunk: Hunk) -> bool:
    before, after = hunk.texts
    return before == after


def _drop_common(hunk: Hunk) -> Hunk:
    """Remove the passages that both sides have. They differ only in the anchor that precedes them."""
    old, new = (Counter(passage.runs for passage in side) for side in hunk)
    if old == new:  # Their order is the change.
        return hunk
    return hunk.select(lambda passage: old[passage.runs] != new[passage.runs])


def _name_entry(hunk: Hunk) -> str:
    first = (hunk.after or hunk.before)[0]
    return first.runs[0].text.strip() if first.runs else ""


def _join_words(text: str) -> str:
    """Return the words of a text, which its Markdown and its rendering share, each between spaces."""
    return f" {' '.join(_WORD.findall(text))} "
