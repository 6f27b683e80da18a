"""Find where each language publishes the posts, archives and categories of Material's blog.

The URL of an ordinary page follows from its `src_uri`, so it is the same in all languages. That of a post comes from
its date and title: `blog/posts/v2.md` is at `blog/2024/05/01/version-2/` in English, and elsewhere once translated.
"""

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File
from mkdocs.structure.pages import Page

from apiglot.listing.files import is_page
from apiglot.listing.plugins import list_options, locate_blog
from apiglot.site.locale.adapters.private_api import list_blog_paths
from apiglot.site.locale.folders import SiteFolders


class BlogPages:
    """Reads the posts of each language on first use. A "path" is the `src_uri` of an ordinary page with that URL."""

    def __init__(self, folders: SiteFolders, config: MkDocsConfig) -> None:
        self._folders = folders
        self._config = config
        self._paths: dict[str, dict[str, str]] = {}

    def find_path(self, locale: str, src_uri: str) -> str:
        """Return the path of a post in a language. That of any other page is its `src_uri`."""
        return self._list_paths(locale).get(src_uri, src_uri)

    def find_url(self, locale: str, page: Page) -> str | None:
        """Return the URL that a page of this build has in a language, or None if that language's blog lacks it."""
        src_uri = page.file.src_uri
        if locale == self._folders.locale or src_uri not in self._list_paths(self._folders.locale):
            return page.url
        path = self._list_paths(locale).get(src_uri)
        # A language without the plugin publishes a post as an ordinary page.
        if path is None and src_uri in self._folders.listing(locale).own:
            path = src_uri
        return File(path, None, "", page.file.use_directory_urls).url if path else None

    def _list_paths(self, locale: str) -> dict[str, str]:
        if locale not in self._paths:
            self._paths[locale] = {}
            for options in list_options(self._folders.settings(locale), "blog"):
                posts = self._list_posts(locale, prefix=locate_blog(options)[1])
                self._paths[locale] |= list_blog_paths(self._config, options, posts)
        return self._paths[locale]

    def _list_posts(self, locale: str, prefix: str) -> list[File]:
        listing = self._folders.listing(locale)
        source = self._folders.project.source_locale if self._folders.project else locale
        posts = []
        for src_uri in listing.own | listing.borrowed:
            if src_uri.startswith(prefix) and is_page(src_uri):
                folder = self._folders.docs / (locale if src_uri in listing.own else source)
                posts.append(File(src_uri, str(folder), self._config.site_dir, self._config.use_directory_urls))
        return posts
