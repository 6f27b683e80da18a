"""Take the unchanged parts of a locale from the published site: all of it, or single pages and print views.

The cache holds digests of the published files. A file is reused if the published one still has its digest.

`PreviousBuild` compares the inputs. If none changed, MkDocs does not run. If a common one such as a setting changed,
no file is reused. Otherwise MkDocs runs, and page_reuse.py spares it the unchanged pages. Whenever MkDocs runs,
conversions.py spares it the conversion of unchanged Markdown.
"""

from collections.abc import Callable
from pathlib import Path

from msgspec.structs import replace

from apiglot.cache import digest, read_entry, write_entry
from apiglot.files.state_folder import CACHE_DIR
from apiglot.output import format_list
from apiglot.record import Record
from apiglot.site.locale.conversions import Conversions
from apiglot.site.locale.inputs import LocaleInputs
from apiglot.site.locale.page_reuse import PageReuse, PublishedFiles, RenderedPages
from apiglot.site.records import BuiltLocale

_NAMED_INPUTS = 3


class _LastBuild(Record, frozen=True, kw_only=True):
    """The inputs and the output of a locale's last build."""

    common: dict[str, str]
    """The digests of the inputs that can affect any page, such as settings."""
    texts: dict[str, str]
    """The digests of pages, snippets and statistics, by path."""
    indexes: str
    """The digest of the encoded indexes."""
    built: BuiltLocale
    files: dict[str, str]
    """The digest of each output file, by its path in the locale's folder."""
    rendered: RenderedPages


class PreviousBuild:
    """The last build of a locale, compared with the inputs of the next one.

    Attributes:
        conversions: Reuses the HTML of each page's Markdown.
        pages: Reuses single pages. None if the theme is not the standard one.
    """

    def __init__(self, project: Path, locale: str, published: Path, inputs: LocaleInputs) -> None:
        """Read the cache. `published` is the locale's folder in the current site."""
        self._project = project
        self._name = f"html-{locale}"
        self._inputs = inputs
        entry = read_entry(project, self._name, _LastBuild)
        self._obstacle = _find_obstacle(entry, inputs, published)
        if self._obstacle:
            entry = None
        self._entry = entry
        """None if nothing can be reused. `_obstacle` then says why."""
        self._published = PublishedFiles(published, entry.files if entry else {})
        rendered = entry.rendered if entry else RenderedPages()
        self.conversions = Conversions(project, locale)
        self.pages = PageReuse(rendered, self._published) if inputs.has_standard_theme else None

    def list_unchanged_texts(self) -> frozenset[str]:
        """Return the paths of the pages and snippets that are as in the last build."""
        if self._entry is None:
            return frozenset()
        same_digests = self._inputs.texts.items() & self._entry.texts.items()
        return frozenset(path for path, _ in same_digests)

    def link_if_unchanged(self, site_dir: Path, load_indexes: Callable[[], bytes]) -> BuiltLocale | None:
        """If no input and no published file has changed, put the files into `site_dir` and return their record."""
        entry = self._entry
        if entry is None or entry.texts != self._inputs.texts or entry.indexes != digest(load_indexes()):
            return None
        if not self._published.are_intact(entry.files):
            return None
        self._published.link(entry.files, site_dir)
        return entry.built

    def explain_rebuild(self) -> str:
        """Return why a finished build rendered pages that had not changed, or "" if it had no need to."""
        if self._obstacle:
            return self._obstacle
        if self.pages is None:
            return "the theme's HTML templates are overridden, so any change can affect every page"
        return self.pages.obstacle

    def replace_with(self, built: BuiltLocale, site_dir: Path, indexes: bytes) -> None:
        """Remember a finished build, and the encoded indexes that it had, for the next one."""
        # A file was saved during the build, which may have read either version.
        if self._inputs.files.were_modified():
            return
        # The next build has to repeat a warning from the conversion of a page, or from its theme.
        warned = {finding.page for finding in built.findings}
        self.conversions.save(warned)
        rendered = self.pages.rendered if self.pages else RenderedPages()
        pages = {uri: page for uri, page in rendered.pages.items() if uri not in warned}
        entry = _LastBuild(
            common=self._inputs.common,
            texts=self._inputs.texts,
            indexes=digest(indexes),
            built=built,
            files=self._published.digest_site(site_dir),
            rendered=replace(rendered, pages=pages),
        )
        write_entry(self._project, self._name, entry)


def _find_obstacle(entry: _LastBuild | None, inputs: LocaleInputs, published: Path) -> str:
    """Return why nothing of the last build can be reused, or ""."""
    if entry is None:
        return f"{CACHE_DIR} has no earlier build by this installation"
    if not published.is_dir():
        return "the previous site is gone"
    names = entry.common.keys() | inputs.common.keys()
    changed = sorted(name for name in names if entry.common.get(name) != inputs.common.get(name))
    return f"{format_list(changed, _NAMED_INPUTS)} changed" if changed else ""
