"""Find the pages and passages that differ in one locale, and the step that caused each difference.

It works like `git blame`, with the steps of editions.py as commits: a page is rendered at each step, and a changed
paragraph gets the cause of the steps that added or removed it. A page whose HTML differs, but not its words, is
"restyled".

A partial is the file of a shared parameter. A new translation of `fieldManager` is reported once, with all pages that
include it. A parameter has up to three partials: collapsible (`dryRun.md`), expanded (`open/dryRun.md`) and its first
sentence (`first/dryRun.md`).
"""

import posixpath
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from apiglot.changes.pages import (
    AddedPage,
    AddedPassage,
    Cause,
    PageChange,
    PageState,
    PassageChange,
    PassagePosition,
    Runs,
    is_from_model,
    join_runs,
    sort_causes,
)
from apiglot.commands.comparing.pages.abridging import KindAbridger
from apiglot.commands.comparing.pages.editions import EditionStep, blame_steps
from apiglot.commands.comparing.pages.passages import (
    Hunk,
    Passage,
    find_hunks,
    join_passages,
    split_passages,
    split_versions,
)
from apiglot.commands.comparing.pages.reading import PageReader, list_includes, read_partial
from apiglot.commands.comparing.pages.sites import IncludingPage
from apiglot.document.nodes import Entry, Outline, Page, ResourcePage
from apiglot.document.structure.parameters import OPEN
from apiglot.document.structure.sitemap import folder_uri
from apiglot.document.usage import find_affected_pages
from apiglot.writers.pages.snippets import FIRST, PARTIALS


class _Edit(NamedTuple):
    """A changed passage without its page, so that the same edit on several pages is reported once."""

    before: Runs
    after: Runs
    causes: tuple[Cause, ...]
    partial: str = ""
    """The name of the partial that has the passage, if one does."""
    is_back_reference: bool = False


class LocaleComparison:
    """Compares the pages of one locale that both sides have, given a reader for each step."""

    def __init__(self, steps: Sequence[EditionStep], readers: Sequence[PageReader]) -> None:
        self.readers = readers
        self.model_hunks: defaultdict[str, list[Hunk]] = defaultdict(list)
        """The differences that the model caused in each page, outside its partials. `compare` fills it."""
        self.coverage_notices: set[str] = set()
        """The old and new translation notices of the pages on which they changed. `compare` fills it."""
        self._base = readers[0]
        self._revision = readers[-1]
        self._steps = steps
        self._locale = self._revision.document.locale.folder
        self._pages_by_step = [{page.src_uri for page in step.edition.outline.pages} for step in steps]
        self._old_pages = self._pages_by_step[0]
        self._new_pages = self._pages_by_step[-1]
        self._places: defaultdict[_Edit, list[PassagePosition]] = defaultdict(list)
        """Where each edit appears. The `_record` methods fill it."""
        self._partial_edits: dict[str, _Edit | None] = {}
        """The cache of `_find_partial_edit`."""

    def compare(self, handwritten: Iterable[IncludingPage] = ()) -> tuple[list[PageChange], list[PassageChange]]:
        """Return the changed pages and passages. Of the `handwritten` pages, only the partials are compared.

        Raises:
            RenderError: A template fails.
        """
        pages = []
        for src_uri in sorted(self._find_candidates() & self._old_pages & self._new_pages):
            if change := self._compare_page(src_uri):
                pages.append(change)
        for src_uri in sorted(self._old_pages ^ self._new_pages):
            pages.append(self._describe_added_or_removed(src_uri))
        for page in handwritten:
            if change := self._compare_handwritten(page):
                pages.append(change)

        passages = [
            PassageChange(locale=self._locale, places=tuple(places), **edit._asdict())
            for edit, places in self._places.items()
        ]
        return pages, passages

    def read_added_pages(self, *, abridges: bool) -> Iterator[AddedPage]:
        """Yield the text of each page that only the revision has and, if it `abridges`, a short version of each kind.

        Raises:
            RenderError: A template fails.
        """
        abridger = KindAbridger(self._base.edition.outline)
        for src_uri in sorted(self._new_pages - self._old_pages):
            page = self._revision.document.page(src_uri)
            passages = _read_added(_render_html(self._revision, src_uri, partials={}))
            abridged: tuple[AddedPassage, ...] = ()
            if abridges and isinstance(page, ResourcePage):
                abridged = _read_added(self._revision.render_variant(abridger.abridge(page)))
            yield AddedPage(locale=self._locale, src_uri=src_uri, passages=passages, abridged=abridged)

    def _find_candidates(self) -> set[str]:
        """Return the pages that can differ, without rendering any."""
        if self._base.layout != self._revision.layout:
            return self._new_pages
        return find_affected_pages(self._base.document, self._revision.document, self._revision.edition.usage)

    def _compare_page(self, src_uri: str) -> PageChange | None:
        """Compare a generated page that both sides have, and record its changed passages."""
        base, revision = self._base, self._revision
        new_markdown = revision.render_page(src_uri)
        old_markdown = new_markdown if _has_same_source(base, revision, src_uri) else base.render_page(src_uri)

        # First, the partials that the page includes on both sides.
        includes = list_includes(new_markdown)
        less_used: set[str] = set()
        if old_markdown != new_markdown:
            old_page, new_page = base.document.page(src_uri), revision.document.page(src_uri)
            swapped = _find_swapped_partials(old_page, new_page)
            includes = {path for path in includes & list_includes(old_markdown) if _name_partial(path) not in swapped}
            less_used = {path for path in includes if _list_uses(old_page, path) - _list_uses(new_page, path)}
            includes -= {path for path in less_used if _list_uses(new_page, path) - _list_uses(old_page, path)}
        partial_paths = self._select_common_partials(includes)
        text_causes = self._record_partials(src_uri, partial_paths)
        markup_causes: list[Cause] = []
        for path in partial_paths:
            markup_causes += blame_steps(self._steps, [reader.partials.get(path) for reader in self.readers])

        # Then the rest of the page. Every step gets the same text of those partials, so that they do not differ again.
        # A place that only one side has must show that side's text. For example, a parameter that grows is shortened
        # where it is repeated, and no page ever had its new sentences there. If each side has such a place, the partial
        # is compared as a part of the page.
        partials = {path: (base if path in less_used else revision).partials[path] for path in partial_paths}
        old_expanded = base.expand(old_markdown, partials)
        new_expanded = revision.expand(new_markdown, partials)
        notices = {base.render_notices(src_uri), revision.render_notices(src_uri)}
        has_new_notices = len(notices) > 1
        if has_new_notices:
            self.coverage_notices.update(join_runs(notice.runs) for notice in split_passages("".join(notices)))
        if old_expanded != new_expanded or has_new_notices:
            old_html = base.convert_page(src_uri, old_expanded)
            new_html = revision.convert_page(src_uri, new_expanded)
            html_by_step = [old_html, *self._render_intermediate_steps(src_uri, partials, new_html), new_html]
            text_causes += self._record_passages(src_uri, split_versions(html_by_step))
            markup_causes += blame_steps(self._steps, html_by_step)

        if text_causes:
            return describe_page(revision, src_uri, "changed", sort_causes(text_causes))
        if markup_causes:
            return describe_page(revision, src_uri, "restyled", sort_causes(markup_causes))
        return None

    def _select_common_partials(self, paths: Iterable[str]) -> list[str]:
        """Return the paths that are partials on both sides. Raises RenderError if a partial's template fails."""
        old_partials, new_partials = self._base.partials, self._revision.partials
        return sorted(path for path in paths if path in old_partials and path in new_partials)

    def _compare_handwritten(self, page: IncludingPage) -> PageChange | None:
        src_uri, url = page.location
        causes = sort_causes(self._record_partials(src_uri, self._select_common_partials(page.includes)))
        if not causes:
            return None
        return PageChange(
            locale=self._locale, src_uri=src_uri, url=url, title=page.title, state="changed", causes=causes
        )

    def _render_intermediate_steps(self, src_uri: str, partials: dict[str, str], new_html: str) -> list[str]:
        """Return the HTML of a page at each step between the base and the revision; "" if a step lacks the page."""
        html_by_step: list[str] = []
        # Go backwards, so that a step at which the page is the same keeps the HTML of the next step.
        html = new_html
        for index in reversed(range(1, len(self.readers) - 1)):
            reader = self.readers[index]
            if src_uri not in self._pages_by_step[index]:
                html = ""
            elif not _has_same_html(reader, self.readers[index + 1], src_uri):
                html = _render_html(reader, src_uri, partials)
            html_by_step.insert(0, html)
        return html_by_step

    def _record_passages(self, src_uri: str, versions: Sequence[Sequence[Passage]]) -> list[Cause]:
        """Record the changed passages of a page, given its passages at each step. Return their causes."""
        page_causes: list[Cause] = []
        for hunk, causes in blame_hunks(self._steps, versions):
            first = (hunk.after or hunk.before)[0]
            label = "End of the page" if "template" in causes and _is_footer(hunk, versions) else first.label
            place = PassagePosition(src_uri=src_uri, anchor=first.anchor, label=label)
            edit = _Edit(*hunk.texts, causes, is_back_reference=hunk.is_back_reference)
            self._places[edit].append(place)
            page_causes += causes
            if is_from_model(causes):
                self.model_hunks[src_uri].append(hunk)
        return page_causes

    def _record_partials(self, src_uri: str, paths: Sequence[str]) -> list[Cause]:
        """Record the page under each changed partial that it includes. Return the causes."""
        edits = {path: self._find_partial_edit(path) for path in paths}
        causes: list[Cause] = []
        for path, edit in edits.items():
            if not edit:
                continue
            causes += edit.causes
            # The file with the first sentence repeats the change of the full text, unless its template changed.
            full_text_path = path.replace(f"/{FIRST}/", "/")
            is_first_sentence = full_text_path != path
            is_repeat = is_first_sentence and edits.get(full_text_path) is not None
            if not is_repeat or "template" in edit.causes:
                self._places[edit].append(PassagePosition(src_uri=src_uri, label=edit.partial))
        return causes

    def _find_partial_edit(self, path: str) -> _Edit | None:
        """Return all changed passages of a partial as one edit, or None if its words are the same."""
        if path not in self._partial_edits:
            self._partial_edits[path] = self._find_collapsible_edit(path) or self._compare_partial(path)
        return self._partial_edits[path]

    def _find_collapsible_edit(self, path: str) -> _Edit | None:
        """Given the path `open/dryRun.md`, return the edit of `dryRun.md`. Other paths give None.

        The two files have the same description, unfolded and folded. With one edit for both, the report shows the
        change once and lists all its pages. A template may change only one file, so its edits are not shared.
        """
        collapsible_path = path.replace(f"/{PARTIALS}/{OPEN}/", f"/{PARTIALS}/")
        is_expanded = collapsible_path != path
        if not is_expanded:
            return None
        edit = self._find_partial_edit(collapsible_path)
        return edit if edit and "template" not in edit.causes else None

    def _compare_partial(self, path: str) -> _Edit | None:
        if self._base.partials[path] == self._revision.partials[path]:
            return None
        passages_by_step = [read_partial(reader.partials.get(path, "")) for reader in self.readers]
        hunks = list(find_hunks(passages_by_step[0], passages_by_step[-1]))
        if not hunks:
            return None
        return _Edit(
            before=join_passages([passage for hunk in hunks for passage in hunk.before]),
            after=join_passages([passage for hunk in hunks for passage in hunk.after]),
            causes=blame_steps(self._steps, passages_by_step),
            partial=_name_partial(path),
        )

    def _describe_added_or_removed(self, src_uri: str) -> PageChange:
        causes = blame_steps(self._steps, [src_uri in pages for pages in self._pages_by_step])
        if src_uri in self._new_pages:
            return describe_page(self._revision, src_uri, "added", causes)
        redirect = _find_redirect(self._steps[-1].edition.outline, src_uri)
        return describe_page(self._base, src_uri, "removed", causes, redirect)


def _is_footer(hunk: Hunk, versions: Sequence[Sequence[Passage]]) -> bool:
    """Return whether a hunk ends its page, and has no heading or row of its own. Only a notice may follow it."""
    passages, page = (hunk.after, versions[-1]) if hunk.after else (hunk.before, versions[0])
    last = next((passage for passage in reversed(page) if "notice" not in passage.classes), None)
    return last in passages and passages[0].role != "heading" and passages[0].row is None


def _read_added(html: str) -> tuple[AddedPassage, ...]:
    return tuple(AddedPassage(one.runs, one.role, one.is_back_reference) for one in split_passages(html))


def _name_partial(path: str) -> str:
    return posixpath.basename(path).removesuffix(".md")


def _find_swapped_partials(old: Page, new: Page) -> set[str]:
    """Return the old and the new partial of each parameter that now includes a different one.

    Two parameters of one name can swap their partials.
    """
    before, after = _map_partials(old), _map_partials(new)
    swapped: set[str] = set()
    for anchor in before.keys() & after.keys():
        if before[anchor] != after[anchor]:
            swapped.update((before[anchor], after[anchor]))
    return swapped


def _map_partials(page: Page) -> dict[str, str]:
    """Return the name of each parameter's partial, by the parameter's anchor."""
    return {entry.anchor: _name_partial(entry.partial) for entry in _iter_parameters(page)}


def _list_uses(page: Page, path: str) -> set[str]:
    """Return the anchors of the parameters that include a partial: either its first sentence or its whole text."""
    name = _name_partial(path)
    is_shortened = posixpath.basename(posixpath.dirname(path)) == FIRST
    entries = (entry for entry in _iter_parameters(page) if _name_partial(entry.partial) == name)
    return {entry.anchor for entry in entries if bool(entry.whole) == is_shortened}


def _iter_parameters(page: Page) -> Iterator[Entry]:
    for operation in getattr(page, "operations", ()):
        for group in operation.groups:
            yield from group.entries


def _render_html(reader: PageReader, src_uri: str, partials: dict[str, str]) -> str:
    markdown = reader.expand(reader.render_page(src_uri), partials)
    return reader.convert_page(src_uri, markdown)


def _has_same_html(first: PageReader, second: PageReader, src_uri: str) -> bool:
    return (
        _has_same_source(first, second, src_uri)
        and first.partials == second.partials
        and first.render_notices(src_uri) == second.render_notices(src_uri)
    )


def _has_same_source(first: PageReader, second: PageReader, src_uri: str) -> bool:
    """Return whether two steps give a page equal nodes, templates, labels and glossary. Its partials may differ."""
    old, new = first.document, second.document
    return old.outline is new.outline and first.layout == second.layout and old.page(src_uri) == new.page(src_uri)


def blame_hunks(
    steps: Sequence[EditionStep], versions: Sequence[Sequence[Passage]]
) -> Iterator[tuple[Hunk, tuple[Cause, ...]]]:
    """Yield the changed passages of a page with their causes, given its passages at each step."""
    counts = [Counter(passage.key for passage in version) for version in versions]
    page_causes = blame_steps(steps, [[passage.runs for passage in version] for version in versions])
    for hunk in find_hunks(versions[0], versions[-1]):
        causes: list[Cause] = []
        for step, (old_counts, new_counts) in zip(steps[1:], pairwise(counts), strict=True):
            has_removed = any(new_counts[passage.key] < old_counts[passage.key] for passage in hunk.before)
            has_added = any(new_counts[passage.key] > old_counts[passage.key] for passage in hunk.after)
            if has_removed or has_added:
                causes += step.causes
        # A passage that only moved is on the page at every step.
        yield hunk, sort_causes(causes) or page_causes


def describe_page(
    reader: PageReader, src_uri: str, state: PageState, causes: tuple[Cause, ...], redirect: str = ""
) -> PageChange:
    """Return the record of a page. `redirect` is the `src_uri` of the page that replaces a removed one."""
    locale = reader.document.locale.folder
    page = reader.document.page(src_uri)
    gvk = getattr(page, "gvk", None)
    return PageChange(
        locale=locale,
        src_uri=src_uri,
        url=f"{locale}/{folder_uri(src_uri)}",
        title=f"{page.title} {gvk.version}" if gvk else page.title,
        state=state,
        causes=causes,
        redirect=f"{locale}/{folder_uri(redirect)}" if redirect else "",
    )


def _find_redirect(outline: Outline, src_uri: str) -> str:
    """Return the page to which the URL of a former page redirects, or an empty string."""
    return next((redirect.target for redirect in outline.redirects if redirect.uri == folder_uri(src_uri)), "")
