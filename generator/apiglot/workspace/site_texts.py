"""Read the titles in `nav` and the strings in the theme's `custom_dir`, for the commands that update the catalogs.

All other commands take these messages from the catalogs, so an edit of either makes no catalog stale. The recorded
messages also stand in for a file that cannot be read, which keeps its translations out of the archive.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from urllib.parse import quote

from msgspec.structs import replace

from apiglot.bundled import is_built_in_template
from apiglot.config import ConfigFile
from apiglot.errors import ApiglotError
from apiglot.files.plan import read_tree, relative_path
from apiglot.i18n.extraction.messages import TEMPLATE_SUFFIXES, Message, extract_ui_messages
from apiglot.i18n.extraction.site_texts import create_override_key, extract_nav_titles
from apiglot.i18n.extraction.texts import TextPath
from apiglot.i18n.po.entries import NAV_TITLE, MessageKey
from apiglot.listing.settings import UNKNOWN, SiteSettings
from apiglot.workspace.decoding import decode_utf8
from apiglot.workspace.guides.files import HostGuideFiles
from apiglot.workspace.site_settings import SHARED_FILE, read_site_settings

_GETTEXT_CALL = re.compile(rb"(?:\b_|gettext)\s*\(|\{%[-+]?\s*trans\b")
"""`_(`, `ngettext(` or `{% trans`. A file without any is not parsed: it may be for another template engine."""
_EXTENSIONS = "jinja2.ext.do,jinja2.ext.loopcontrols"
"""A hook can add these to the theme's environment."""


class SiteTextReader:
    """Extracts the messages of each locale's MkDocs settings, without MkDocs.

    Attributes:
        problems: The files that could not be read, each with its reason.
    """

    def __init__(self, root: Path, source_locale: str, recorded: Sequence[Message]) -> None:
        self.problems: dict[str, None] = {}
        self._root = root
        self._source_locale = source_locale
        self._recorded = recorded
        self._folders: dict[Path, list[Message]] = {}

    def read(self, locales: Iterable[str]) -> list[Message]:
        """Return the messages, each for those of the `locales` whose site shows it."""
        messages: dict[MessageKey, Message] = {}
        for locale in locales:
            for message in self._read_locale(locale):
                first = messages.get(message.key) or replace(message, locales=())
                paths = dict.fromkeys((*first.paths, *message.paths))
                codes = dict.fromkeys((*(first.locales or ()), locale))
                messages[message.key] = replace(first, paths=tuple(paths), locales=tuple(codes))
        return list(messages.values())

    def read_host_nav(self, config: ConfigFile, locales: Iterable[str]) -> list[Message]:
        """Return the titles in the `nav` of the site that embeds the project."""
        settings = HostGuideFiles(self._root, config).settings
        # Zensical reads `nav` before it runs the Markdown extension, so only the plugin can show these translations.
        if "nav" not in settings.values or "apiglot" not in settings.index_entries("plugins"):
            return []
        titles = extract_nav_titles(settings.values["nav"], self._format_reference(settings.files["nav"]))
        codes = tuple(locales)
        return [replace(title, locales=codes) for title in titles]

    def _read_locale(self, locale: str) -> list[Message]:
        recorded = [message for message in self._recorded if message.concerns(locale)]
        if not (self._root / SHARED_FILE).is_file():
            return recorded
        titles = [message for message in recorded if message.msgctxt == NAV_TITLE]
        strings = [message for message in recorded if message.msgctxt != NAV_TITLE]
        try:
            settings = read_site_settings(self._root, locale)
            return [*self._read_nav(settings, titles), *self._read_theme(settings, locale, strings)]
        except ApiglotError as error:
            self.problems[str(error)] = None
            return recorded

    def _read_nav(self, settings: SiteSettings, recorded: list[Message]) -> Iterable[Message]:
        nav = settings.values.get("nav")
        if nav is UNKNOWN:
            return recorded
        if not nav:
            return ()
        file = settings.files["nav"]
        of_source = read_site_settings(self._root, self._source_locale).files.get("nav")
        if file not in {self._root / SHARED_FILE, of_source}:
            return ()  # A language's own `nav` is in that language.
        return extract_nav_titles(nav, self._format_reference(file))

    def _read_theme(self, settings: SiteSettings, locale: str, recorded: list[Message]) -> list[Message]:
        name = _get_custom_dir(settings)
        if name is UNKNOWN:
            name = _get_custom_dir(read_site_settings(self._root, locale, with_defaults=True))
        if not name:
            return []
        # Only the build knows the folder, or it is a submodule that is not checked out.
        if not isinstance(name, str) or not (self._root / name).is_dir():
            return recorded
        folder = self._root / name
        if folder not in self._folders:
            self._folders[folder] = list(self._read_folder(folder))
        return self._folders[folder]

    def _read_folder(self, folder: Path) -> Iterator[Message]:
        for name, content in read_tree(folder, suffixes=TEMPLATE_SUFFIXES).items():
            if _GETTEXT_CALL.search(content) and not is_built_in_template(f"theme/{name}", content):
                yield from self._read_template(folder / name, content)

    def _read_template(self, file: Path, content: bytes) -> Iterator[Message]:
        where = relative_path(file, self._root)
        path = TextPath(owner=self._format_reference(file))
        try:
            strings = extract_ui_messages([(where, decode_utf8(content, where))], extensions=_EXTENSIONS)
        except ApiglotError as error:
            self.problems[str(error)] = None
            yield from (message for message in self._recorded if path in message.paths)
            return
        for string in strings:
            context, msgid = create_override_key(string.msgid, string.msgctxt)
            if msgid:
                yield replace(string, msgctxt=context, msgid=msgid, paths=(path,), file=path.owner, is_counted=False)

    def _format_reference(self, file: Path) -> str:
        """Return a path for a POT file, in which a space separates references."""
        return quote(relative_path(file, self._root))


def _get_custom_dir(settings: SiteSettings) -> object:
    theme = settings.values.get("theme")
    return theme.get("custom_dir") if isinstance(theme, dict) else None
