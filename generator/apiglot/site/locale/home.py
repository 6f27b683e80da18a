"""Give the theme the data of the home page."""

from __future__ import annotations

from mkdocs.structure.files import Files

from apiglot.document.sitemap import INDEX
from apiglot.indexes.records import Indexes


def home_variables(indexes: Indexes, files: Files) -> dict[str, object]:
    """Return the theme's variables `reference`, a Home or None, and `page_urls`, by `src_uri`."""
    return {
        "reference": indexes[INDEX].home if INDEX in indexes else None,
        "page_urls": {file.src_uri: file.url for file in files.documentation_pages()},
    }
