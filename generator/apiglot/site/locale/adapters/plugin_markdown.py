"""Keep other plugins from evaluating generated text.

The macros plugin, for example, renders each page as a Jinja template. It would take `{#Pod-spec}` for the start of a
comment, and run the `{{ .Name }}` of a description. So such delimiters are masked while plugins handle the Markdown.
Hooks are written for this site's pages, and get them unmasked.

A masked text looks the same when it is rendered, because some plugins publish the Markdown that they see. The
masks are removed from their files at the end of the build.
"""

import re
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import event_priority
from mkdocs.structure.files import Files
from mkdocs.structure.pages import Page

from apiglot.site.files import write_file
from apiglot.site.locale.adapters.plugin_directives import DirectiveEscaping, needs_directive_escaping
from apiglot.site.locale.adapters.plugin_links import correct_computed_links
from apiglot.site.locale.adapters.plugin_order import LAST
from apiglot.site.locale.adapters.private_api import add_unlisted_handlers, surround_plugin_handlers
from apiglot.site.locale.folders import SiteFolders

_DELIMITERS = ("{{", "{%", "{#")
_DELIMITER_OPTIONS = ("_start_string", "opening_tag")
"""The endings of the options that choose other delimiters, such as `j2_variable_start_string`."""
_INVISIBLE = "\N{WORD JOINER}\N{INVISIBLE SEPARATOR}"
"""Splits a delimiter. A description may have one of these characters, but has no use for the pair."""
_ANCHOR = re.compile(r"\{#(?=[^{}\n]*\}$)", re.MULTILINE)
"""The start of `{#Pod-spec .field}` at the end of a heading or term."""
_MASKED_ANCHOR = "{:   #"
"""Another spelling of the same attribute list."""
_SIBLING_LINK = re.compile(r"\]\((?=[^\s()/:#]+\.md[#)])")
"""`](index.md)`. Plugins such as autolinks look up a bare name in the whole site, and may find another page."""
_MASKED_LINK = "](././"
_TEXT_SUFFIXES = {".html", ".md", ".txt", ".xml"}


class PluginMarkdown:
    """Adapts a page's Markdown and title before other plugins get them, and restores them afterwards."""

    def __init__(self, folders: SiteFolders, config: MkDocsConfig) -> None:
        """Register the handlers. All plugins must have been loaded."""
        self._folders = folders
        delimiters = "|".join(map(re.escape, _list_delimiters(config)))
        self._delimiter_start = re.compile(f"(?={delimiters}).")
        self._added_lines: dict[str, set[str]] = {}
        if surround_plugin_handlers(config, "page_markdown", self._mask_page, self._restore_page):
            add_unlisted_handlers(config, SimpleNamespace(on_post_build=_unmask_site))
        if needs_directive_escaping(config, folders.root):
            self._escaping = DirectiveEscaping()
            config["markdown_extensions"].append(self._escaping)
            add_unlisted_handlers(config, SimpleNamespace(on_page_markdown=self._select_escaped_lines))

    def record_added_text(self, page: Page, written: str, completed: str) -> None:
        """Remember the generated lines of a hand-written page, such as the API's overview on the home page."""
        added = set() if completed == written else set(completed.split("\n")) - set(written.split("\n"))
        self._added_lines[page.file.src_uri] = added

    def _mask_page(self, markdown: str, /, *, page: Page, **_: object) -> str:
        self._markdown = markdown
        self._title = self._shown_title = page.meta.get("title")
        if isinstance(self._title, str) and self._delimiter_start.search(self._title):
            if _is_generated(page):
                self._shown_title = self._mask(self._title)
            else:  # It may have been escaped for the theme, but `{{ name('ferry') }}` needs its quotes.
                self._shown_title = self._title.replace("&#x27;", "'").replace("&quot;", '"')
            page.meta["title"] = self._shown_title

        if _is_generated(page):
            return self._mask(markdown)
        added = self._added_lines.get(page.file.src_uri, ())
        return "\n".join(self._mask(line) if line in added else line for line in markdown.split("\n"))

    def _mask(self, text: str) -> str:
        text = _ANCHOR.sub(_MASKED_ANCHOR, text)
        text = _SIBLING_LINK.sub(_MASKED_LINK, text)
        return self._delimiter_start.sub(rf"\g<0>{_INVISIBLE}", text)

    def _restore_page(self, markdown: str, /, *, page: Page, files: Files, **_: object) -> str:
        if self._title and page.meta.get("title") == self._shown_title:
            page.meta["title"] = self._title
        if _is_generated(page) or self._added_lines.get(page.file.src_uri):
            markdown = _unmask(markdown)
        return correct_computed_links(markdown, self._markdown, page.file, files, self._folders)

    @event_priority(LAST)
    def _select_escaped_lines(self, markdown: str, /, *, page: Page, **_: object) -> None:
        if _is_generated(page):
            # Until this event ends, `page.markdown` is the text of the file.
            added_by_hooks = set(markdown.split("\n")) - set(str(page.markdown).split("\n"))
            self._escaping.is_generated = lambda line: line not in added_by_hooks
        else:
            overview = self._added_lines.get(page.file.src_uri, ())
            self._escaping.is_generated = lambda line: line in overview


def _unmask(text: str) -> str:
    return text.replace(_INVISIBLE, "").replace(_MASKED_ANCHOR, "{#").replace(_MASKED_LINK, "](")


@event_priority(LAST)
def _unmask_site(*, config: MkDocsConfig) -> None:
    """Restore the text that a plugin such as llmstxt-md has saved. Code copied from it would otherwise not work."""
    for path in Path(config.site_dir).rglob("*"):
        if path.suffix not in _TEXT_SUFFIXES or not path.is_file():
            continue
        # A user's static file can have any encoding.
        text = path.read_bytes().decode(errors="surrogateescape")
        if (restored := _unmask(text)) != text:
            write_file(path, restored.encode(errors="surrogateescape"))


def _is_generated(page: Page) -> bool:
    return "apiglot" in (page.file.generated_by, page.meta.get("generated_by"))


def _list_delimiters(config: MkDocsConfig) -> Iterator[str]:
    yield from _DELIMITERS
    for name, plugin in config.plugins.items():
        options = {} if name in config.hooks else plugin.config
        for option, value in options.items():
            if str(option).endswith(_DELIMITER_OPTIONS) and value and isinstance(value, str):
                yield value
