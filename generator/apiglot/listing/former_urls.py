"""The former URLs of a page that a user renamed."""

import os
import posixpath
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING

from mkdocs.exceptions import PluginError

from apiglot.document.structure.sitemap import folder_uri

if TYPE_CHECKING:
    from mkdocs.structure.pages import Page


def read_former_urls(page: Page) -> tuple[str, ...]:
    """Return the URLs of the files in `redirect_from`, which are relative to the page's folder.

    Raises:
        PluginError: An entry is not a Markdown file of the page's locale.
    """
    if page.file.use_directory_urls:
        return resolve_former_urls(page.file.src_uri, page.meta)
    from mkdocs.structure.files import File  # noqa: PLC0415 - only a build needs it

    # Such sites rely on an invalid entry not failing the build, so it only gets a notice.
    paths = filter(_is_page_of_locale, _resolve_entries(page.file.src_uri, page.meta).values())
    return tuple(File(path, None, "", use_directory_urls=False).dest_uri for path in paths)


def report_ignored_entries(page: Page, config_file: str) -> Iterator[str]:
    """Yield a notice for each entry that `read_former_urls` skips. It names the page relative to `config_file`."""
    for name, path in _resolve_entries(page.file.src_uri, page.meta).items():
        if not _is_page_of_locale(path):
            source = page.file.abs_src_path  # A plugin's page can lack one.
            where = os.path.relpath(source, Path(config_file).parent) if source else page.file.src_uri
            yield f"{Path(where).as_posix()}: {_describe_invalid_entry(name)}"


def resolve_former_urls(src_uri: str, meta: Mapping[str, object]) -> tuple[str, ...]:
    """Return the URLs of the files in a page's `redirect_from`, given its path and its front matter.

    Raises:
        PluginError: An entry is not a Markdown file of the page's locale.
    """
    urls = []
    for name, path in _resolve_entries(src_uri, meta).items():
        if not _is_page_of_locale(path):
            raise PluginError(_describe_invalid_entry(name))
        urls.append(folder_uri(path))
    return tuple(urls)


def _resolve_entries(src_uri: str, meta: Mapping[str, object]) -> dict[str, str]:
    """Return each entry of `redirect_from` with its path in the locale's folder."""
    value = meta.get("redirect_from") or []
    names = map(str, value if isinstance(value, list) else [value])
    return {name: posixpath.normpath(posixpath.join(posixpath.dirname(src_uri), name)) for name in names}


def _is_page_of_locale(path: str) -> bool:
    return path.endswith(".md") and not path.startswith(("/", "../")) and "\\" not in path


def _describe_invalid_entry(name: str) -> str:
    return f"`redirect_from` has {name!r}; write the page's former file name in this language, such as old.md"
