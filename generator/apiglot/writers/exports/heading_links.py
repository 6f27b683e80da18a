"""Links from one Markdown file into another.

MyST, the Markdown of Sphinx, does not see `<a id>`. It accepts a link into another file only if that ends in the slug
of a heading. So such a link leads to the heading above its target, and that heading gets its slug as a second anchor,
for the engines that derive slugs differently.

A heading whose text has changed, as from `jsonld` to `Chat.jsonld`, also keeps its former slug as an anchor.
"""

import html
import re
from collections import defaultdict

_TAG = re.compile(r"<[^<>]*>")
_NOT_IN_SLUG = re.compile(r"[^\w -]")


def derive_slug(markup: str) -> str:
    """Return the id that hosts give to the first heading with some text."""
    text = html.unescape(_TAG.sub("", markup))
    return _NOT_IN_SLUG.sub("", text.lower()).replace(" ", "-")


def _claim_slug(markup: str, taken: set[str]) -> str:
    """Derive the next slug of a file as MyST does: `Lamp v1` gives `lamp-v1`, and `lamp-v1-1` the second time."""
    base = derive_slug(markup)
    slug = base
    number = 0
    while slug in taken:
        number += 1
        slug = f"{base}-{number}"
    taken.add(slug)
    return slug


class HeadingLinks:
    """Collects the headings and links of an export. Files that link or are linked to must be rendered again."""

    def __init__(self) -> None:
        self.files: set[str] = set()
        """The files at either end of a link, and those with a former slug."""
        self._is_resolved = False
        self._slugs: defaultdict[str, set[str]] = defaultdict(set)
        self._headings: dict[tuple[str, str], str] = {}
        """The slug of each heading, by its file and anchor."""
        self._former_slugs: defaultdict[str, set[str]] = defaultdict(set)
        self._former_headings: dict[tuple[str, str], str] = {}
        """The former slug of each heading that has another one now."""
        self._anchors: defaultdict[str, set[str]] = defaultdict(set)
        self._links: set[tuple[str, tuple[str, ...]]] = set()
        """The target file of each link, with the anchors of the headings that would do, the best first."""
        self._targets: dict[tuple[str, str], str] = {}
        """The part of `_headings` that links use, once `resolve` has run."""

    def add_anchor(self, file: str, anchor: str) -> None:
        """Record an id, which no slug may take."""
        self._anchors[file].add(anchor)

    def add_heading(self, file: str, anchor: str, markup: str, former_markup: str) -> str:
        """Record a heading. Return its slug if a link uses that, or else an empty string."""
        if self._is_resolved:
            return self._targets.get((file, anchor), "")
        slug = _claim_slug(markup, self._slugs[file])
        self._headings.setdefault((file, anchor), slug)
        former_slug = _claim_slug(former_markup, self._former_slugs[file])
        if former_slug != slug:
            self._former_headings.setdefault((file, anchor), former_slug)
            self.files.add(file)
        return ""

    def find_former_slug(self, file: str, anchor: str) -> str:
        """Return a heading's former slug, or an empty string if it has none or another element has that id."""
        slug = self._former_headings.get((file, anchor), "")
        return "" if slug in self._slugs[file] or slug in self._anchors[file] else slug

    def has_heading(self, file: str, anchor: str) -> bool:
        """Return whether a heading was recorded. An overridden template may write its own."""
        return (file, anchor) in self._headings

    def link(self, source: str, file: str, anchors: tuple[str, ...]) -> str:
        """Record a link, and return its fragment: the slug of the first of the headings at `anchors` that has one."""
        self._links.add((file, anchors))
        self.files |= {source, file}
        for anchor in anchors:
            if slug := self._targets.get((file, anchor)):
                return slug
        return ""

    def resolve(self) -> None:
        """Choose the heading of each link, after all files have been rendered once."""
        self._is_resolved = True
        for file, anchors in self._links:
            for anchor in anchors:
                slug = self._headings.get((file, anchor))
                # A slug that is already the id of another element would lead there.
                if slug and (slug == anchor or slug not in self._anchors[file]):
                    self._targets[file, anchor] = slug
                    break

    def has_targets(self, file: str) -> bool:
        """Return whether another file links to a heading of this one."""
        return any(target == file for target, _ in self._targets)
