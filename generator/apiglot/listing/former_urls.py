"""The former URLs of a page that a user renamed."""

from __future__ import annotations

import posixpath
from collections.abc import Mapping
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
    return resolve_former_urls(page.file.src_uri, page.meta)


def resolve_former_urls(src_uri: str, meta: Mapping[str, object]) -> tuple[str, ...]:
    """Return the URLs of the files in a page's `redirect_from`, given its path and its front matter.

    Raises:
        PluginError: An entry is not a Markdown file of the page's locale.
    """
    value = meta.get("redirect_from") or []
    urls = []
    names = value if isinstance(value, list) else [value]
    for name in names:
        path = posixpath.normpath(posixpath.join(posixpath.dirname(src_uri), str(name)))
        if not path.endswith(".md") or path.startswith(("/", "../")) or "\\" in path:
            raise PluginError(
                f"`redirect_from` has {name!r}; write the page's former file name in this language, such as old.md"
            )
        urls.append(folder_uri(path))
    return tuple(urls)
