"""Keep docs/ and the indexes up to date during a live preview, rendering only the pages whose content changed."""

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from urllib.parse import quote

from msgspec.structs import replace

from apiglot.commands.publishing.building import create_indexer
from apiglot.commands.publishing.cache.page_keys import PageKeys
from apiglot.commands.publishing.coverage import plan_progress
from apiglot.commands.publishing.generating import create_writer, plan_docs
from apiglot.commands.publishing.missing_cel import keep_committed_examples
from apiglot.config import FILE_NAME
from apiglot.document.linked_pages import LinkedPages
from apiglot.document.structure.sitemap import folder_uri
from apiglot.errors import ConfigError
from apiglot.files.locking import lock_project, write_project
from apiglot.files.ownership.last_written import ReplacedEdit
from apiglot.files.plan import Plan, plan_files, read_tree, retry_if_changed
from apiglot.files.writing import apply_plan
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.translations import Translations
from apiglot.indexes.records import Indexes
from apiglot.workspace.coverage import read_published_texts
from apiglot.workspace.documents import build_document
from apiglot.workspace.languages import ProjectLanguages
from apiglot.workspace.samples import read_samples
from apiglot.workspace.state import ProjectState

_LOCK_TIMEOUT = 600
"""The seconds to wait for another command. The first file that `sync` writes wakes the preview long before its last."""


class _LocalePages:
    """The rendered pages and indexes of one locale, for one state of the model and the templates."""

    def __init__(self, project: ProjectState, locale: str) -> None:
        self._project = project
        self._locale = locale
        self._translations: Translations | None = None
        self._rendered_keys: dict[str, str] = {}
        """The digest of each page's inputs when it was last rendered."""
        self._up_to_date: set[str] = set()
        """The pages that have been compared with the current translations."""
        self.files: dict[str, str] = {}
        """The Markdown of pages and partials, by path relative to docs/."""
        self.indexes: Indexes = {}

    def update(self, src_uris: list[str]) -> None:
        """Bring the partials and the given pages up to date with the project's catalogs."""
        self._load_translations()
        for src_uri in src_uris:
            if src_uri in self._up_to_date:
                continue
            key = self._keys.compute(src_uri)
            # A page has no key if its inputs are unknown, as with a template override.
            if key and key == self._rendered_keys.get(src_uri):
                self.indexes[src_uri] = self._indexer.refresh_page(src_uri, self.indexes[src_uri])
            else:
                self.files[f"{self._locale}/{src_uri}"] = self._writer.render_page(src_uri)
                self.indexes[src_uri] = self._indexer.index_page(src_uri)
            self._rendered_keys[src_uri] = key
            self._up_to_date.add(src_uri)

    def _load_translations(self) -> None:
        """If the translations are new, create the writer, indexer and page keys for them, and render the partials."""
        document = build_document(self._project, self._locale)
        translations = document.locale.translations
        if self._translations is not None and translations.same_as(self._translations):
            return
        writer = create_writer(self._project, document)
        self.files |= {f"{self._locale}/{path}": text for path, text in writer.render_partials()}
        self._writer = writer
        self._translations = translations
        self._indexer = create_indexer(self._project, document, suggestions=True)
        self._keys = PageKeys(self._project, document)
        self._up_to_date.clear()


class Regeneration:
    """Regenerates docs/ for `serve_site`. Its methods raise ApiglotError if a file cannot be read or written."""

    def __init__(
        self,
        project: ProjectState,
        locales: tuple[str, ...],
        refresh: Callable[[], None] = lambda: None,
        report_edits: Callable[[Sequence[ReplacedEdit]], None] = lambda _: None,
    ) -> None:
        """Prepare the preview. `refresh` is called before the project is read again, and may update its files."""
        self._refresh = refresh
        self._report_edits = report_edits
        self._project = project
        self._outline_inputs = _read_outline_inputs(project)
        self._locales = locales
        self._templates: tuple[Mapping[str, bytes], ...] | None = None
        """The template files for which `_pages` was created. None if it must be created anew."""
        self._pages: dict[str, _LocalePages] = {}
        self._linked_pages: list[LinkedPages] = []
        """The linked pages of each locale for which `_pages` was created."""
        self._statistics_are_stale = False
        self._counted_page_texts: tuple[Message, ...] = ()

    def __call__(self) -> tuple[Path, ...]:
        """Update all pages, and return the files that were written or removed."""
        self._reload()
        desired: dict[str, str] = {}
        for pages in self._pages.values():
            pages.update([page.src_uri for page in self._project.outline.pages])
            desired |= pages.files
        self._statistics_are_stale = True
        with write_project(self._project.root, _LOCK_TIMEOUT):
            return retry_if_changed(lambda: self._write(plan_docs(self._project, self._locales, desired)))

    def update_open_pages(self, urls: Mapping[str, str]) -> tuple[Path, ...]:
        """Update one page per locale, given by its URL, and the partials. Return the files that were written.

        Does nothing after a change of the model or the templates, which can add and remove pages.
        """
        self._reload()
        desired: dict[str, str] = {}
        existing: dict[str, bytes] = {}
        with write_project(self._project.root, _LOCK_TIMEOUT):
            for locale, pages in self._pages.items():
                if src_uris := [uri for uri in pages.indexes if quote(folder_uri(uri)) == urls.get(locale)]:
                    before = dict(pages.files)
                    pages.update(src_uris)
                    for path, text in before.items():
                        if pages.files[path] != text and self._is_on_disk(path, text):
                            desired[path] = pages.files[path]
                            existing[path] = text.encode()
            return self._write(replace(plan_files(desired, existing), outputs=tuple(desired)))

    def has_outdated_links(self) -> bool:
        """Return whether a page that a description links to, or its translation, was added or removed."""
        return self._templates is not None and self._find_linked_pages() != self._linked_pages

    def _find_linked_pages(self) -> list[LinkedPages]:
        return [self._project.find_linked_pages(locale) for locale in self._locales]

    def get_indexes(self, locale: str) -> Indexes:
        """Return the indexes of a locale's pages as they were last generated."""
        return self._pages[locale].indexes

    def settle(self) -> bool:
        """Update the translation statistics, and return whether they changed."""
        # A hand-written page can change without a run of `__call__`.
        guide_messages = read_published_texts(self._project)
        if not self._statistics_are_stale and guide_messages == self._counted_page_texts:
            return False
        with write_project(self._project.root, _LOCK_TIMEOUT):
            plan = plan_progress(self._project)
            apply_plan(plan, self._project.root)
        self._statistics_are_stale = False
        self._counted_page_texts = guide_messages
        return bool(plan)

    @property
    def project(self) -> ProjectState:
        """The project from which the pages were last generated."""
        return self._project

    @property
    def _docs(self) -> Path:
        return self._project.root / self._project.config.paths.docs

    def _is_on_disk(self, path: str, text: str) -> bool:
        """Return whether a file is as generated. Others are left to the full plan, which protects users' files."""
        file = self._docs / path
        return file.is_file() and file.read_bytes() == text.encode()

    def _write(self, plan: Plan) -> tuple[Path, ...]:
        plan = keep_committed_examples(self._project, plan)
        self._report_edits(apply_plan(plan, self._project.root, self._project.config.paths.docs))
        written = [file.path for file in (*plan.added, *plan.changed)]
        return tuple(self._docs / path for path in (*written, *plan.removed))

    def _reload(self) -> None:
        """Read the project again, keeping everything that was derived from unchanged files."""
        self._refresh()
        with lock_project(self._project.root, _LOCK_TIMEOUT):
            current = ProjectState(self._project.root)
            inputs = _read_outline_inputs(current)
        if gone := [locale for locale in self._locales if locale not in current.config.locale_codes]:
            raise ConfigError(f"`locales` no longer has {', '.join(gone)}; restart `apiglot serve`", where=FILE_NAME)
        if inputs != self._outline_inputs:
            self._project = current
            self._outline_inputs = inputs
            self._templates = None
        templates = tuple(map(read_tree, self._project.template_folders))
        linked_pages = self._find_linked_pages()
        if self._templates is None or templates != self._templates or linked_pages != self._linked_pages:
            self._templates = templates
            self._linked_pages = linked_pages
            self._pages = {locale: _LocalePages(self._project, locale) for locale in self._locales}
            self._project.languages = ProjectLanguages(self._project)
        self._project.languages.reload_catalogs()


def _read_outline_inputs(project: ProjectState) -> object:
    return (
        project.config,
        project.model_files,
        read_samples(project.root, project.config.examples, project.config.source_root).samples,
    )
