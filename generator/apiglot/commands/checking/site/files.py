"""The files that the build of a locale will find, as far as `check` can tell without running the project's code."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache, cached_property

from apiglot.commands.checking.site.plugins import SitePlugins
from apiglot.commands.publishing.cache.generated import GeneratedFiles
from apiglot.files.plan import read_tree
from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.listing.files import COVERAGE_PAGE
from apiglot.listing.settings import SiteSettings
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import is_partial

CHECK = "link-broken"


class LocaleFiles:
    """The files of one locale, by their path in the docs folder.

    Attributes:
        locale: The locale.
        settings: Its MkDocs settings.
        plugins: The plugins and hooks in those settings.
    """

    def __init__(self, project: ProjectState, generated: GeneratedFiles, locale: str, settings: SiteSettings) -> None:
        self.locale = locale
        self.settings = settings
        self.plugins = SitePlugins(project.root, settings)
        self._project = project
        self._plan_pages = cache(lambda code: generated.plan_pages((code,)))

    @cached_property
    def contents(self) -> Mapping[str, bytes]:
        """The content of each file. Uncommitted pages may be missing or stale on disk, so they are rendered."""
        files = read_tree(self._project.root / self._project.config.paths.docs, self.locale)
        if self._project.config.commit_pages:
            return files
        plan = self._plan_pages(self.locale)
        kept = {path: content for path, content in files.items() if path not in plan.removed}
        return kept | {file.path: file.content for file in (*plan.added, *plan.changed)}

    @cached_property
    def pages(self) -> list[str]:
        """The Markdown files that the build converts."""
        markdown = (path for path in self.contents if path.endswith(".md") and not is_partial(path))
        return [path for path in markdown if self.settings.is_published(path.removeprefix(f"{self.locale}/"))]

    def read_text(self, path: str) -> str:
        """Return the text of a file, or "" if there is none."""
        return self.contents.get(path, b"").decode("utf-8-sig", errors="replace").replace("\r\n", "\n")

    def has_file(self, path: str) -> bool:
        """Return whether the locale has a file, or every build adds it."""
        return path in self.contents or path == f"{self.locale}/{COVERAGE_PAGE}"

    def will_be_generated(self, path: str) -> bool:
        """Return whether a build first writes a file that is not on disk. It can be that of another locale."""
        locale, _, _ = path.partition("/")
        if locale not in self._project.config.locale_codes:
            return False
        # A broken catalog is reported elsewhere. Nothing can be rendered with it, so nothing is known to be missing.
        if self._project.languages.catalogs.errors:
            return True
        return any(file.path == path for file in self._plan_pages(locale).added)

    def will_be_removed(self, path: str) -> bool:
        """Return whether an uncommitted file is a leftover of an earlier build."""
        is_uncommitted = not self._project.config.commit_pages and path.startswith(f"{self.locale}/")
        return is_uncommitted and path in self._plan_pages(self.locale).removed

    def locate(self, path: str) -> str:
        """Return the path of a file in the project."""
        return f"{self._project.config.paths.docs}/{path}"


def report_missing(where: str, line: int, problem: str, fix: str, *, unless: str) -> Finding:
    """Return the finding for a missing file. It is a warning if `unless` names a plugin or hook that may provide it."""
    if unless:
        advice = f"{problem}, unless {unless} provides it; only `apiglot build --strict` can check that"
        return create_finding(CHECK, where, advice, line=line, severity="warning")
    return create_finding(CHECK, where, f"{problem}; {fix}", line=line)
