"""Translate a guide while Python-Markdown converts it, for Zensical, which runs no plugin."""

import sys
from functools import lru_cache
from pathlib import Path
from xml.etree.ElementTree import Element

from markdown import Markdown
from markdown.postprocessors import Postprocessor
from markdown.preprocessors import Preprocessor
from markdown.treeprocessors import Treeprocessor

from apiglot.config import FILE_NAME, load_config
from apiglot.errors import ApiglotError, ConfigError
from apiglot.files.stamps import Stamp, stamp_file
from apiglot.guest.embedding import warn_of_unwatched_inputs
from apiglot.guest.guides.translator import HEADING_IDS, HostBuild, HostGuides, TranslatedGuide
from apiglot.guest.hosts import HostPage, find_host_page
from apiglot.guest.reference import load_reference, locate_project
from apiglot.hosting.settings import GuestSettings
from apiglot.listing.files import split_page

_LAST = -10


class TranslateGuide(Preprocessor):
    """Translates a page that `translations.pages` names."""

    def __init__(self, md: Markdown, settings: GuestSettings) -> None:
        super().__init__(md)
        self._settings = settings

    def run(self, lines: list[str]) -> list[str]:
        """Return the translated lines, and arrange for the page's notice."""
        host, markdown = find_host_page(self.md), "\n".join(lines)
        # The archive of Zensical's blog has a path, but no file.
        if not (host.source and host.source.is_file()):
            return lines
        folder = locate_project(host.root, self._settings)
        if not _may_have_guides(folder, stamp_file(folder / FILE_NAME)):
            return lines
        # mkdocstrings converts each docstring with the extensions and the context of its page.
        if split_page(host.source.read_bytes())[0].split() != markdown.split():
            return lines
        try:
            guides = self._open_guides(host)
        except ApiglotError as error:
            raise host.convert_error(error) from None
        translated = guides.translate(host.src_uri, host.meta, markdown) if guides else None
        if guides is None or translated is None:
            return lines
        # Each page has a parser of its own.
        self.md.registerExtensions([HEADING_IDS], {})
        add_notice = _AddNotice(guides, translated)
        self.md.treeprocessors.register(_RegisterLate(self.md, add_notice), "apiglot-notice", _LAST)
        return translated.markdown.split("\n")

    def _open_guides(self, host: HostPage) -> HostGuides | None:
        reference = load_reference(self._settings, host.root)
        locale = reference.select_guide_locale(host.language)
        if not locale:
            return None
        warn_of_unwatched_inputs(reference, host)
        if not host.is_preview:
            reference.require_publishable(locale)
        if locale not in reference.guides:
            build = HostBuild(
                host.markdown_settings, host.docs_dir, host.layout, {}, host.escapes_description, host.is_preview
            )
            reference.guides[locale] = HostGuides(reference.project, locale, build)
            # Zensical prints only the warnings of a logger, and those would fail a strict build of MkDocs.
            for line in reference.guides[locale].list_refusals():
                sys.stderr.write(f"{line}\n")
        return reference.guides[locale]


@lru_cache(maxsize=1)
def _may_have_guides(folder: Path, _stamp: Stamp) -> bool:
    """Spare a project without `translations.pages` the check of all its files for each page."""
    try:
        return bool(load_config(folder).translations.pages)
    except ConfigError:
        return True  # Loading the project reports it.


class _AddNotice(Postprocessor):
    """Adds the notice of a translated page to its HTML."""

    def __init__(self, guides: HostGuides, guide: TranslatedGuide) -> None:
        super().__init__()
        self._guides = guides
        self._guide = guide

    def run(self, text: str) -> str:
        return self._guides.add_notice(text, self._guide)


class _RegisterLate(Treeprocessor):
    """Registers a postprocessor after the `toc` extension has run, which passes each heading through all of them."""

    def __init__(self, md: Markdown, processor: Postprocessor) -> None:
        super().__init__(md)
        self._processor = processor

    def run(self, _root: Element) -> None:
        self.md.postprocessors.register(self._processor, "apiglot-notice", _LAST)
