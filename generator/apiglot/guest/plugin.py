"""The MkDocs plugin in a site that Apiglot does not own. It adds pages, two assets and the directive.

Each added page is a stub: a title and a directive such as `::: apiglot page:lights/lamp-v1`, which extension.py
expands. `on_files` runs in four steps, because other plugins need to see different files.
"""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from hashlib import blake2b
from html import escape
from pathlib import Path
from typing import Any

from mkdocs.config.base import Config, ConfigErrors, ConfigWarnings, ValidationError
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.plugins import BasePlugin, CombinedEvent, event_priority
from mkdocs.structure.files import File, Files, InclusionLevel
from mkdocs.structure.nav import Navigation
from mkdocs.structure.pages import Page

from apiglot.document.structure.sitemap import find_parent
from apiglot.errors import ApiglotError
from apiglot.fragments.forwarded_links import accept_forwarded_links
from apiglot.fragments.originals import move_originals_to_files
from apiglot.fragments.theme_strings import API_REFERENCE
from apiglot.fragments.tree import move_tree_types_to_files
from apiglot.guest.assets import ASSETS, SCRIPT, STYLES, read_assets
from apiglot.guest.extension import ApiglotExtension
from apiglot.guest.guides.translator import HEADING_IDS, HostBuild, HostGuides, TranslatedGuide
from apiglot.guest.hosts import (
    create_page_file,
    exclude_controls_from_search,
    find_layout,
    label_search_entries,
    list_implied_titles,
    list_site_languages,
    site_language,
    site_root,
    uses_static_i18n,
)
from apiglot.guest.navigation import (
    insert_reference,
    iter_untitled_entries,
    place_subpages,
    remove_untitled_entries,
    replace_old_entries,
    unindent_navigation,
)
from apiglot.guest.reference import load_reference
from apiglot.guest.split_kinds import list_split_kinds, render_former_page
from apiglot.guest.stubs import iter_titles, render_stubs
from apiglot.hosting.directive import embeds_page
from apiglot.hosting.settings import is_served, parse_settings
from apiglot.indexes.navigation import find_shared_sections
from apiglot.mkdocs_helpers import get_relative_url
from apiglot.site.files import write_file
from apiglot.site.locale.site_texts import translate_titles
from apiglot.site.themes import OVERWRITTEN_FORK, is_overwritten_fork

_log = logging.getLogger("mkdocs.plugins.apiglot")
# MkDocs runs higher priorities first, and the default is 0.
_FIRST = 101
_BEFORE_OTHER_PLUGINS = 50
_BEFORE_STATIC_I18N = -99
_AFTER_STATIC_I18N = -101
_AFTER_LITERATE_NAV = -102


class _NoOptions(Config):
    """The options are validated by `parse_settings`, which the Markdown extension shares."""


class GuestPlugin(BasePlugin[_NoOptions]):
    """The hooks of a build with `sources` or `project` in the plugin's options."""

    # The hooks set these as the build goes on. Keys are paths in the host's `docs_dir`.
    _listed_by_hand: set[str]
    """The untitled entries of the `nav` setting, before literate-nav adds to them."""
    _stubs: dict[str, str]
    """The Markdown of each page of the reference."""
    _forwarding: dict[str, str]
    """The Markdown that replaces each adopted page (a page of a previous generator), and forwards links to it."""
    _announced: dict[str, File]
    """The stubs and forwarding pages for which the host has no file."""
    _replaced: dict[str, str]
    """The forwarding pages whose adopted page is still on disk."""
    _split_kinds: list[str]
    """The kinds that have subpages."""
    _parents: dict[str, str]
    """The page that each subpage belongs to."""
    _guides: HostGuides | None
    """Translates the host's guides, if this language has them in a PO file."""
    _translated: dict[str, TranslatedGuide]
    """The pages that it has taken."""

    def load_config(
        self, options: dict[str, Any], config_file_path: str | None = None
    ) -> tuple[ConfigErrors, ConfigWarnings]:
        """Validate the options."""
        try:
            self._options = parse_settings(options)
        except ApiglotError as error:
            raise ValidationError(f"Plugin 'apiglot': {error}") from None
        return super().load_config({}, config_file_path)

    def on_config(self, config: MkDocsConfig, /) -> None:
        """Register the directive, the assets and the paths to watch. mkdocs-static-i18n calls this per language."""
        with _reporting_errors():
            self._reference = load_reference(self._options, site_root(config))
            if is_overwritten_fork(config):
                self._reference.warn_once(OVERWRITTEN_FORK)
            self._settings = self._reference.effective_settings
        self._guide_locale = self._reference.select_guide_locale(site_language(config))
        self._assets = {STYLES, SCRIPT} if self._reference.has_api else set()
        if self._guide_locale:
            self._assets.add(STYLES)
        self._listed_by_hand = set(iter_untitled_entries(config.nav))
        extensions: list[Any] = [item for item in config.markdown_extensions if not isinstance(item, ApiglotExtension)]
        extensions.append(ApiglotExtension(self._settings, self._reference))
        if self._guide_locale and HEADING_IDS not in extensions:
            extensions.append(HEADING_IDS)
        config.markdown_extensions = extensions
        if STYLES in self._assets and STYLES not in config.extra_css:
            # First, so that the site's own styles can override it.
            config.extra_css = [STYLES, *config.extra_css]
        if SCRIPT in self._assets and SCRIPT not in map(str, config.extra_javascript):
            config.extra_javascript = [*config.extra_javascript, SCRIPT]
        config.watch = list(dict.fromkeys([*config.watch, *map(str, self._reference.watch_paths)]))

    def on_pre_build(self, *, config: MkDocsConfig) -> None:
        """Stop for a wrong translation before MkDocs empties `site_dir`, so that the previous site stays."""
        with _reporting_errors():
            for language in () if is_served() else list_site_languages(config):
                if self._settings.pages:
                    self._reference.require_publishable(self._reference.select_renderer(language).locale)
                if locale := self._reference.select_guide_locale(language):
                    self._reference.require_publishable(locale)
            self._translated = {}
            self._guides = self._open_guides(config) if self._guide_locale else None

    def _open_guides(self, config: MkDocsConfig) -> HostGuides:
        build = HostBuild(
            config,
            Path(config.docs_dir),
            find_layout(config),
            list_implied_titles(config),
            escapes_description=False,
            is_preview=is_served(),
        )
        guides = HostGuides(self._reference.project, self._guide_locale, build)
        for line in guides.list_refusals():
            _log.info("%s", line)
        return guides

    @event_priority(_BEFORE_OTHER_PLUGINS)
    def _announce_pages(self, files: Files, /, *, config: MkDocsConfig) -> None:
        """Show the pages to the plugins that list the site's files, such as mkdocs-redirects."""
        with _reporting_errors():
            renderer = self._reference.select_renderer(site_language(config))
            self._document = renderer.document
            self._stubs = render_stubs(self._document, self._settings)
            self._forwarding = renderer.render_forwarding_pages(self._settings)
        self._split_kinds = list_split_kinds(self._document, self._settings)
        self._announced = {}
        for src_uri, content in (self._stubs | self._forwarding).items():
            if files.get_file_from_path(src_uri) is None:
                inclusion = self._choose_inclusion(src_uri, config)
                self._announced[src_uri] = File.generated(config, src_uri, content=content, inclusion=inclusion)
        for file in self._announced.values():
            files.append(file)

    @event_priority(_BEFORE_STATIC_I18N)
    def _withdraw_pages(self, files: Files, /, *, config: MkDocsConfig) -> None:
        """Hide the pages from mkdocs-static-i18n, which rejects pages that have no file on disk."""
        if uses_static_i18n(config):
            for src_uri, file in self._announced.items():
                if files.get_file_from_path(src_uri) is file:
                    files.remove(file)

    @event_priority(_AFTER_STATIC_I18N)
    def _add_files(self, files: Files, /, *, config: MkDocsConfig) -> None:
        """Add the assets, and the pages that are not there yet."""
        for src_uri, content in read_assets().items():
            if src_uri not in self._assets:
                continue
            if copy := files.get_file_from_path(src_uri):
                files.remove(copy)
            files.append(File.generated(config, src_uri, content=content, inclusion=InclusionLevel.INCLUDED))
        self._replaced = {}
        host_pages = (file for file in files.documentation_pages() if file is not self._announced.get(file.src_uri))
        by_destination = {file.dest_uri: file for file in host_pages}
        for src_uri, content in (self._stubs | self._forwarding).items():
            file = files.get_file_from_path(src_uri)
            if file is None:
                file = create_page_file(config, src_uri, content, self._choose_inclusion(src_uri, config))
                files.append(file)
            host_page = by_destination.get(file.dest_uri)
            host_has_same_path = host_page is file
            if host_has_same_path and src_uri in self._forwarding:
                self._replaced[file.src_uri] = content
            elif host_has_same_path and embeds_page(file.content_bytes):
                # The host's page has a `page:` directive itself, and so takes the place of the stub.
                file.inclusion = self._choose_inclusion(src_uri, config)
            elif host_page:
                raise self._explain_collision(host_page, src_uri)

    def _explain_collision(self, host_page: File, src_uri: str) -> PluginError:
        if src_uri in self._forwarding:
            return PluginError(
                f"apiglot: {host_page.src_uri} has the same URL as the adopted page {src_uri}. "
                f"Correct the path under `pages` in {self._reference.project.adoption_name}."
            )
        if embeds_page(host_page.content_bytes):
            return PluginError(f"apiglot: {host_page.src_uri} shows a page that is now {src_uri}. Move it there.")
        return PluginError(
            f"apiglot: {host_page.src_uri} has the same URL as a page of the API reference. "
            "Set the plugin's `path` to another directory."
        )

    @event_priority(_AFTER_LITERATE_NAV)
    def _fold_listed_directory(self, _files: Files, /, *, config: MkDocsConfig) -> None:
        """Reduce literate-nav's listing of the whole reference to the index page, which `on_nav` expands.

        That listing is alphabetical, takes its titles from the names of directories, and has every subpage.
        """
        listed = set(iter_untitled_entries(config.nav)) - self._listed_by_hand
        lists_whole_reference = self._stubs and listed.issuperset(self._stubs)
        if config.nav and lists_whole_reference:
            unwanted = listed & {*self._stubs, *self._forwarding}
            unwanted.discard(f"{self._settings.path}/index.md")
            config.nav = remove_untitled_entries(config.nav, unwanted)

    on_files = CombinedEvent(_announce_pages, _withdraw_pages, _add_files, _fold_listed_directory)

    def on_page_read_source(self, /, *, page: Page, **_: Any) -> str | None:
        """Publish a forwarding page in place of an adopted page that is still on disk."""
        return self._replaced.get(page.file.src_uri)

    @event_priority(_FIRST)
    def on_page_markdown(self, markdown: str, /, *, page: Page, **_: Any) -> str:
        """Translate a page of the host as it is written, before other plugins expand its macros and includes."""
        if not self._guides or page.file.src_uri in self._replaced:
            return markdown
        translated = self._guides.translate(page.file.src_uri, page.meta, markdown)
        # A plugin can write its pages, such as the archive of a blog, in the language of the site.
        if translated is None or (translated.state is None and page.file.generated_by):
            return markdown
        self._translated[page.file.src_uri] = translated
        return translated.markdown

    @event_priority(_BEFORE_STATIC_I18N)
    def _translate_nav(self, nav: Navigation, /, *, files: Files, config: MkDocsConfig) -> None:
        """Translate the titles in `nav`. mkdocs-static-i18n's `nav_translations` then apply to those that remain."""
        if self._guides:
            translate_titles(nav, files, config.nav, self._guides.labels)

    @event_priority(_AFTER_STATIC_I18N)
    def _add_reference_to_nav(self, nav: Navigation, /, *, files: Files, **_: Any) -> None:
        """Add the reference to the navigation."""
        self._parents = {}
        if not self._settings.pages:
            return
        host_uri = self._settings.host_uri
        groups = self._document.groups
        # Most themes repeat the whole navigation on every page, so it omits the many subpages of a tag or a type.
        titles = {}
        unlisted = {}
        for src_uri, title in iter_titles(self._document):
            parent = find_parent(self._document.page(src_uri))
            if parent:
                self._parents[host_uri(src_uri)] = host_uri(parent)
            if parent and host_uri(parent) not in self._split_kinds:
                unlisted[host_uri(src_uri)] = host_uri(parent)
            else:
                titles[host_uri(src_uri)] = title
        index_uri = next(iter(titles))
        replace_old_entries(nav, files, self._forwarding, index_uri)

        # The index lists the kinds of a single group already, so that needs no section.
        if len(groups) == 1:
            group_uri = host_uri(groups[0].src_uri)
            del titles[group_uri]
            unlisted[group_uri] = index_uri
        shared = {host_uri(src_uri): section for src_uri, section in find_shared_sections(groups).items()}
        reference_title = escape(self._document.locale.translations.ui(API_REFERENCE))
        insert_reference(nav, files, reference_title, titles, shared, split_kinds=self._split_kinds)
        place_subpages(files, unlisted)

    on_nav = CombinedEvent(_translate_nav, _add_reference_to_nav)

    def on_env(self, _env: object, /, *, files: Files, config: MkDocsConfig, **_: Any) -> None:
        """Accept the site's links to fields that are now on subpages, and prepare the search index."""
        accept_forwarded_links(files, self._parents)
        exclude_controls_from_search(config)

    def on_page_content(self, html: str, /, *, page: Page, config: MkDocsConfig, **_: Any) -> str:
        """Let the page load its originals and large trees on demand, and keep the search results of languages apart."""
        html = move_originals_to_files(html, partial(_publish_data, "originals", page, config))
        html = move_tree_types_to_files(html, partial(_publish_data, "trees", page, config))
        translated = self._translated.get(page.file.src_uri)
        if self._guides and translated:
            html = self._guides.add_notice(html, translated)
        state = translated.state if translated else None
        if state:
            # MkDocs collects an anchor before the escapes in it, as in `\_\_init\_\_`, are resolved.
            page.present_anchor_ids = {*(page.present_anchor_ids or ()), *state.anchors}
        return label_search_entries(html, config, is_translated=state is not None)

    def on_post_page(self, output: str, /, *, page: Page, config: MkDocsConfig, **_: Any) -> str:
        """Keep a split kind's former URL, and make the largest pages of the reference smaller."""
        if page.file.src_uri in self._split_kinds and not config.use_directory_urls:
            former_file = Path(page.file.abs_dest_path.removesuffix(".html"), "index.html")
            write_file(former_file, render_former_page(page.file.src_uri, site_language(config)))
        return unindent_navigation(output) if page.file.src_uri in self._stubs else output

    def _choose_inclusion(self, src_uri: str, config: MkDocsConfig) -> InclusionLevel:
        """Keep pages out of the navigation until `on_nav`. awesome-nav can only place a page that is included."""
        is_placeholder = src_uri == f"{self._settings.path}/index.md" and "awesome-nav" in config.plugins
        return InclusionLevel.INCLUDED if is_placeholder else InclusionLevel.NOT_IN_NAV


def _publish_data(folder: str, page: Page, config: MkDocsConfig, data: bytes) -> str:
    """Write JSON to a folder of the assets, and return its URL relative to the page."""
    path = f"{ASSETS}/{folder}/{blake2b(data, digest_size=8).hexdigest()}.json"
    write_file(Path(config.site_dir, path), data)
    return get_relative_url(path, page.url)


@contextmanager
def _reporting_errors() -> Iterator[None]:
    try:
        yield
    except ApiglotError as error:
        raise PluginError(f"apiglot: {error}") from error
