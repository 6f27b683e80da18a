"""Correct the links that a plugin computes from paths on disk, as autolinks and include-markdown do.

In plain MkDocs, all pages are in one folder. Here a link from docs/uk/start.md to the borrowed docs/en/fares.md comes
out as `../en/fares.md`, although MkDocs knows that page as `fares.md`.
"""

import os
import posixpath
import re
from pathlib import Path
from urllib.parse import quote, unquote

from mkdocs.structure.files import File, Files

from apiglot.site.locale.folders import SiteFolders
from apiglot.text.literals import find_page_code, mask_literals

_UPWARD_LINK = re.compile(r"(?:(?<=\]\()|(?<=\]: ))\.\./[^\s()#?]+")
"""The path in `[Fares](../en/fares.md#coins)` or `[fares]: ../en/fares.md`."""


def correct_computed_links(markdown: str, before: str, source: File, files: Files, folders: SiteFolders) -> str:
    """Return a page's Markdown with corrected links. Those that it had `before` the plugins ran stay as they are."""
    added = set(_UPWARD_LINK.findall(markdown)) - set(_UPWARD_LINK.findall(before))
    if not added or not source.abs_src_path:
        return markdown
    folder_on_disk = Path(source.abs_src_path).parent
    languages = [folders.docs / locale for locale in (folders.locale, folders.lender) if locale]
    prose = mask_literals(markdown, find_page_code(markdown))

    def correct(link: re.Match[str]) -> str:
        is_code = not prose.startswith(link[0], link.start())
        if is_code or link[0] not in added:
            return link[0]
        path = Path(os.path.normpath(folder_on_disk / unquote(link[0])))
        for language in filter(path.is_relative_to, languages):
            if target := files.get_file_from_path(str(path.relative_to(language))):
                return quote(posixpath.relpath(f"/{target.src_uri}", posixpath.dirname(f"/{source.src_uri}")))
        return link[0]

    return _UPWARD_LINK.sub(correct, markdown)
