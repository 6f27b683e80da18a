# ruff: noqa: ARG002 - MkDocs hands each hook its arguments by name
"""The MkDocs plugin `apiglot`: what a plain build cannot do, added to a build that works without it.

In: MkDocs' own files, navigation and templates. Out: the theme that ships, navigation in reading order with
translated titles, translated words in the theme, language links that lead only to pages that exist, the search, the
state of translation.
"""

from __future__ import annotations

import re
from collections import Counter
from html import escape, unescape
from pathlib import Path
from typing import Any, cast
from urllib.parse import urlsplit

import jinja2
from markupsafe import Markup
from mkdocs.config.base import Config
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import BasePlugin
from mkdocs.structure.files import File, Files
from mkdocs.structure.nav import Navigation
from mkdocs.structure.pages import Page
from mkdocs.utils.templates import TemplateContext

from apiglot.bundled import bundled_path
from apiglot.config import FILE_NAME, load_config
from apiglot.pages.render import COMPILED
from apiglot.site.conversion.page import PageConverter, install_fast_pages
from apiglot.site.coverage import SRC_URI, Notices, Progress, coverage_markdown, drafts, read_progress
from apiglot.site.extras import Extras
from apiglot.site.fields import with_fields
from apiglot.site.navigation import arrange, arrange_contents
from apiglot.site.search import SearchEngine
from apiglot.site.words import Words, language_name, language_tag, ui_words

_EXTENSIONS: dict[str, dict[str, Any]] = {
    "admonition": {},
    "attr_list": {},
    "def_list": {},
    "tables": {},
    "toc": {"permalink": True, "toc_depth": 3},
    "pymdownx.details": {},
    "pymdownx.highlight": {"anchor_linenums": False},
    "pymdownx.snippets": {"check_paths": True, "restrict_base_path": True},
    "pymdownx.superfences": {},
}
"""What the generated pages are written in; settings of MkDocs that one had before Apiglot may lack some."""
_STYLES, _SCRIPT = "assets/reference.css", "assets/reference.js"
_HTML_LANG = re.compile(r'<html lang="[^"]*"')


class NoSettings(Config):
    """The settings of our plugins in mkdocs.yml; there are none."""


class ApiglotPlugin(BasePlugin[NoSettings]):
    """Hooks of one build; the locale is the name of docs_dir."""

    locale: str
    word: Words
    search: SearchEngine
    env: jinja2.Environment
    extras: Extras
    converter: PageConverter
    progress: Progress
    notices: Notices

    def on_config(self, config: MkDocsConfig, /) -> MkDocsConfig:
        """Adds the theme that ships behind the project's own, and reads the words."""
        project = Path(config.config_file_path).parent if config.config_file_path else Path()
        self.locale = Path(config.docs_dir).name
        # The theme puts the name on each page as it is.
        config.site_name = Markup(escape(unescape(config.site_name)))  # noqa: S704 - it is escaped right here
        self.word = ui_words(self.locale, project)
        shipped = str(bundled_path("templates", "theme").resolve())
        own = (str(Path(path).resolve()) for path in config.theme.dirs)
        if shipped not in own:
            config.theme.dirs.insert(1 if config.theme.custom_dir else 0, shipped)
        _complete(config, project, self.word)
        self.search = SearchEngine(config, self.locale, self.word)
        self.extras = Extras(config, self.locale, self.word)
        self.read_progress(config)
        return config

    def refresh(self, config: MkDocsConfig) -> None:
        """Takes what may have changed since the last page of a live preview."""
        self.converter.clear_snippets()
        self.read_progress(config)

    def read_progress(self, config: MkDocsConfig) -> None:
        """Reads how far the translation is."""
        self.progress = read_progress(Path(config.config_file_path or "").parent, self.locale)
        self.notices = Notices(self.progress, self.word, live=bool(config.extra.get("live")))

    def on_files(self, files: Files, /, *, config: MkDocsConfig) -> Files:
        """Adds the page on the state of translation, and a quicker conversion of all pages."""
        for file in [file for file in files if "_partials/" in file.src_uri]:
            files.remove(file)
        # A project may have a page of its own there, or nothing to translate into.
        if self.progress.shares and files.get_file_from_path(SRC_URI) is None:
            files.append(File.generated(config, SRC_URI, content=""))
        # Whatever else extends Markdown has done so by now.
        self.converter = PageConverter(config)
        install_fast_pages(files, config, self.converter)
        return files

    def on_nav(self, nav: Navigation, /, *, config: MkDocsConfig, files: Files) -> Navigation:
        """Keeps the navigation until the titles of its pages are known."""
        self.nav = nav
        self.automatic = config.nav is None
        return nav

    def on_env(self, env: jinja2.Environment, /, *, config: MkDocsConfig, files: Files) -> jinja2.Environment:
        """Arranges the navigation, now that every page has its title, and gives the templates their words."""
        if self.automatic:
            arranged = arrange(self.nav, self._escaped_word)
            self.nav.items, self.nav.pages = arranged.items, arranged.pages
        env.globals["_"] = env.globals["gettext"] = self._escaped_word
        titles = Counter(page.meta.get("title") for page in self.nav.pages if "api_version" in page.meta)
        env.globals["titles_of_several"] = frozenset(title for title, count in titles.items() if count > 1)
        self.env = env
        self.extras.begin(env, self.nav, files)
        # The theme's templates are indented as if nobody had to load the pages.
        env.trim_blocks = env.lstrip_blocks = True
        env.bytecode_cache = COMPILED
        # Each page holds words of the theme as JSON, in which a Cyrillic letter would take six characters.
        env.policies["json.dumps_kwargs"] = {"ensure_ascii": False, "sort_keys": True}
        return env

    def on_page_read_source(self, /, *, page: Page, config: MkDocsConfig) -> str | None:
        """Writes the page on the state of translation; every other page is read from its file."""
        written = page.file.src_uri == SRC_URI and page.file.generated_by
        return coverage_markdown(self.progress, self.word) if written else None

    def on_page_markdown(self, markdown: str, /, *, page: Page, config: MkDocsConfig, files: Files) -> None:
        """Writes the title as the theme wants it, as HTML: it puts it on the page as it is."""
        title = page.meta.get("title")
        if title is not None:
            plain = str(title) if "generated_by" in page.meta else unescape(str(title))
            page.meta["title"] = escape(plain, quote=True)

    def _escaped_word(self, msgid: str, /, **values: object) -> Markup:
        """A word as HTML, which needs no further escape."""
        return Markup(escape(self.word(msgid, **values)))  # noqa: S704 - it is escaped right here

    def on_page_context(
        self, context: TemplateContext, /, *, page: Page, config: MkDocsConfig, nav: Navigation
    ) -> TemplateContext:
        """Arranges the contents of the page, names the locales that lack it for the switcher, lets it be found."""
        arrange_contents(page.toc, page.content or "")
        self.search.add(page)
        cast("dict[str, Any]", context)["locales_without"] = _locales_without(page, config)
        cast("dict[str, Any]", context)["page_links"] = self.extras.links(page)
        return context

    def on_post_page(self, output: str, /, *, page: Page, config: MkDocsConfig) -> str:
        """Names the page's language where the theme speaks another one, what is not translated, and our search."""
        spoken = _in_language(output, language_tag(self.locale))
        placed = self.notices.placed(spoken, page.file.src_uri)
        self.extras.take(placed, page)
        return self.search.with_worker(with_fields(placed, page, self.env, config))

    def on_post_template(self, output_content: str, /, *, template_name: str, config: MkDocsConfig) -> str:
        """Gives the 404 page the search of the others."""
        return self.search.with_worker(output_content) if template_name == "404.html" else output_content

    def on_post_build(self, *, config: MkDocsConfig) -> None:
        """Writes the search index and what stands beside the pages."""
        self.search.write(Path(config.site_dir))
        self.extras.write(config)

    def on_template_context(
        self, context: TemplateContext, /, *, template_name: str, config: MkDocsConfig
    ) -> TemplateContext:
        """Lets the 404 page find its style sheets and the search from any depth."""
        if template_name == "404.html":
            context["base_url"] = f"{urlsplit(config.site_url or '').path.rstrip('/') or f'/{self.locale}'}/"
        return context


def _complete(config: MkDocsConfig, project: Path, word: Words) -> None:
    """Adds what the pages need and the settings of a site that was there before Apiglot lack.

    What the settings say in English is said in the locale's language where its catalog has it.
    """
    for name, options in _EXTENSIONS.items():
        if name not in config.markdown_extensions:
            config.markdown_extensions.append(name)
            config.mdx_configs.setdefault(name, {**options})
    config.mdx_configs["pymdownx.snippets"].setdefault("base_path", [str(Path(config.docs_dir).parent)])
    if _STYLES not in config.extra_css:
        config.extra_css.append(_STYLES)
    if _SCRIPT not in map(str, config.extra_javascript):
        config.extra_javascript.append(_SCRIPT)
    hidden = {f"/{locale}/" for locale in drafts(project) if locale != Path(config.docs_dir).name}
    languages = switcher(project, config.extra.get("alternate"))
    config.extra["alternate"] = [each for each in languages if each.get("link") not in hidden]
    for palette in config.theme["palette"] if isinstance(config.theme["palette"], list) else ():
        if toggle := palette.get("toggle"):
            toggle["name"] = word(toggle["name"])
    anchors = config.mdx_configs["toc"]
    anchors["permalink_title"] = word(anchors.get("permalink_title", "Link to this section"))


def switcher(project: Path, stated: list[dict[str, str]] | None) -> list[dict[str, str]]:
    """The languages as the theme lists them for its readers: those that mkdocs.yml states, else all of the project.

    A name that apiglot.yml gives a language wins.
    """
    languages = load_config(project).languages if (project / FILE_NAME).is_file() else ()
    if stated is None:
        stated = [
            {"name": language_name(each.code), "link": f"/{each.code}/", "lang": language_tag(each.code)}
            for each in languages
        ]
    names = {f"/{each.code}/": {"name": each.name} for each in languages if each.name}
    return [each | names.get(each.get("link", ""), {}) for each in stated]


def _in_language(html: str, language: str) -> str:
    return _HTML_LANG.sub(f'<html lang="{language}"', html, count=1)


def _locales_without(page: Page, config: MkDocsConfig) -> frozenset[str]:
    if page.file.generated_by:
        return frozenset()
    docs = Path(config.docs_dir).parent
    named = [str(each["link"]).strip("/") for each in config.extra.get("alternate", ())]
    return frozenset(locale for locale in named if not (docs / locale / page.file.src_uri).is_file())
