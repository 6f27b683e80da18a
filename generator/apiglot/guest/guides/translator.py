"""Translate the guides of a host, with the code that does so in Apiglot's own site.

The host builds the languages: mkdocs-static-i18n gives each the pages that it lacks, or each has a configuration with
the same `docs_dir`. plugin.py calls this from MkDocs' hooks, and processors.py from Python-Markdown's.
"""

import logging
import os
from collections.abc import Mapping, MutableMapping
from functools import cached_property
from html import escape, unescape
from pathlib import Path
from typing import Any, NamedTuple

from apiglot.commands.checking.guides.refusals import describe_refused_blocks, list_faulty_blocks
from apiglot.commands.publishing.coverage import find_link_pattern
from apiglot.fragments.notices import Notices
from apiglot.fragments.theme_strings import load_ui_translations
from apiglot.hosting.directive import embeds_page
from apiglot.listing.translated_pages import select_guides
from apiglot.output import limit_repeats, sanitize_line
from apiglot.project import Project
from apiglot.site.locale.borrowed_pages import wrap_in_language
from apiglot.site.locale.guides.state import TRANSLATION, GuideState
from apiglot.site.locale.guides.translator import GuideTranslator
from apiglot.workspace.guides.files import split_name

_log = logging.getLogger("mkdocs.plugins.apiglot")
HEADING_IDS = "attr_list"
"""The extension that reads `## Тарифи { #fees }`. A site that lacks it gets it, but not in its source language."""


class HostBuild(NamedTuple):
    """What a site generator tells about the build of one language."""

    markdown_settings: Mapping[str, Any]
    """Has the site's `markdown_extensions` and `mdx_configs`."""
    docs_dir: Path
    layout: str
    """How the name of a file gives its language; see `split_name`."""
    implied_titles: Mapping[str, str]
    """The site's own translations for the title of `!!! note`, by that type."""
    escapes_description: bool
    """Whether the generator or its theme escapes the `description` of the front matter."""
    is_preview: bool


class TranslatedGuide(NamedTuple):
    """A page of the source language, as another language shows it."""

    markdown: str
    state: GuideState | None
    """None if none of its texts is translated."""
    url: str
    """Where its entries can be edited, or ""."""


class HostGuides:
    """Translates the guides of one locale's build.

    Attributes:
        labels: The locale's labels, and the titles of the host's `nav`.
    """

    def __init__(self, project: Project, locale: str, build: HostBuild) -> None:
        """Load the catalogs."""
        self._project = project
        self._build = build
        self.labels = load_ui_translations(locale, project.root)
        self._notices = Notices(locale, self.labels.ui)
        self._catalog = GuideTranslator(
            project.root,
            project.config,
            build.markdown_settings,
            self.labels,
            implied_titles=build.implied_titles,
            link_pattern=find_link_pattern(project),
        )

    def list_refusals(self) -> list[str]:
        """Return the lines that tell a translator why a page does not show her text."""
        if self._build.is_preview:
            faults = list_faulty_blocks(self._project, self.labels.locale)
            lines = limit_repeats(((line, "fault") for line in faults), "`apiglot check` lists them")
        else:
            lines = list(describe_refused_blocks(self._project, None, [self.labels.locale]))
        return [f"apiglot: {sanitize_line(line)}" for line in lines]

    def translate(self, path: str, meta: MutableMapping[str, Any], markdown: str) -> TranslatedGuide | None:
        """Translate a page and its front matter. Return None for a language's own file, or a page that is not named."""
        config = self._project.config
        locale, src_uri = split_name(path, config, self._build.layout)
        if locale != config.source_locale or not select_guides(config, [src_uri]):
            return None
        description = meta.get("description")
        translated = self._catalog.translate(src_uri, meta, markdown)
        if meta.get("description") != description and not self._build.escapes_description:
            meta["description"] = escape(unescape(meta["description"]))
        # Zensical passes the front matter on to Rust, which takes only plain data.
        state = meta.pop(TRANSLATION, None)
        # A page of the reference has its own notice.
        if state is None and embeds_page(markdown.encode()):
            return None
        advice = self._catalog.advise_sync(src_uri)
        if advice and not self._has_originals:
            return None  # The language has a `docs_dir` of its own, and nothing says that this page is an original.
        if advice and self._build.is_preview:
            # A warning would stop the preview of a site with `strict: true`.
            _log.info("apiglot: %s: %s", sanitize_line(path), advice)
        return TranslatedGuide(translated, state, self._catalog.get_url(src_uri))

    @cached_property
    def _has_originals(self) -> bool:
        """Whether the build reads the folder in which `sync` has found the guides."""
        root, docs_dir = self._project.root.resolve(), self._build.docs_dir.resolve()
        files = (Path(os.path.normpath(root / file)) for file in self._project.languages.guide_uris)
        return any(file.is_relative_to(docs_dir) for file in files)

    def add_notice(self, html: str, guide: TranslatedGuide) -> str:
        """Say below the title how much is translated, and give an untranslated page its language."""
        source = self._project.config.source_locale
        if guide.state is None:
            notice = self._notices.describe_untranslated(source, guide.url)
            return wrap_in_language(self._notices.add_page_notice(html, notice, in_host=True), source)
        if guide.state.notice:
            return self._notices.add_page_notice(html, guide.state.notice, in_host=True)
        return html
