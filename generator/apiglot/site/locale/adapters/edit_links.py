"""Point edit buttons at the folder of the language that a page's file is in.

MkDocs takes `edit_uri: edit/main/docs/` for the URL of `docs_dir`, which here is docs/uk. So it links docs/uk/start.md
to edit/main/docs/start.md. A project may correct that itself, in a hook or a template. Links are therefore corrected
as late as possible, and only if they are still the ones that MkDocs made.
"""

import posixpath
import re
from urllib.parse import unquote

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File
from mkdocs.structure.pages import Page

from apiglot.site.locale.config import list_overridden_settings
from apiglot.site.locale.folders import BorrowedFile, SiteFolders

_SETTINGS = frozenset({"repo_url", "edit_uri", "edit_uri_template"})


class EditLinks:
    """The edit links of one build."""

    def __init__(self, folders: SiteFolders, config: MkDocsConfig) -> None:
        self._folders = folders
        self._config = config
        # A language with its own settings may be in another repository, whose docs/ has no folders for languages.
        overridden = list_overridden_settings(folders.root, folders.locale, config)
        self._has_own_settings = not _SETTINGS.isdisjoint(overridden)
        self._corrected: dict[str, str] = {}
        """The path below docs/ of each page whose link was corrected, by `src_uri`."""

    def correct(self, page: Page) -> None:
        """Set the `edit_url` of a page to its real file, unless the project or a plugin has chosen that URL."""
        if not page.edit_url or self._has_own_settings:
            return
        folders, src_uri = self._folders, page.file.src_uri
        language = folders.lender if isinstance(page.file, BorrowedFile) else folders.locale
        path = f"{language}/{src_uri}"
        linked_folder = self._find_linked_folder()
        if linked_folder is None or not (folders.docs / path).is_file():
            return
        if page.edit_url == self._format_url(path, start=folders.locale):
            page.edit_url = self._format_url(path, start=linked_folder)
            self._corrected[src_uri] = path

    def drop_repeated_folder(self, html: str, page: Page) -> str:
        """Return a finished page without `docs/uk/uk/`, where a template or a later hook has also added the folder."""
        path = self._corrected.get(page.file.src_uri)
        if path is None:
            return html
        docs = self._folders.docs.name
        return html.replace(f"{docs}/{self._folders.locale}/{path}", f"{docs}/{path}")

    def _find_linked_folder(self) -> str | None:
        """Return the folder below docs/ that the settings name: "." or a language. None means another place."""
        setting = str(self._config.edit_uri_template or self._config.edit_uri)
        before_path = unquote(setting.partition("{path")[0])
        # `edit/main/docs/`, `edit/main/docs/en/` or `?path=docs/`
        docs, languages = re.escape(self._folders.docs.name), "|".join(self._folders.codes)
        match = re.search(rf"(?:^|[/=#]){docs}/(?:({languages})/)?$", before_path)
        return (match[1] or ".") if match else None

    def _format_url(self, path: str, start: str) -> str | None:
        """Let MkDocs make the URL of a path below docs/, given that the settings name the folder `start`."""
        file = File(path, str(self._folders.docs), self._config.site_dir, self._config.use_directory_urls)
        file.edit_uri = posixpath.relpath(f"/{path}", f"/{start}")
        return Page(None, file, self._config).edit_url
