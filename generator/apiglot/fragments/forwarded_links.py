"""Keep MkDocs from reporting a link to a part of an operation or a type that has moved to a subpage.

The parent page keeps only the anchor of the operation or type. content.js forwards every anchor with that prefix.

So `pets.md#get-pets-query-limit` works if that page has `get-pets`, and one of its subpages has the full anchor.
"""

from collections.abc import Iterable, Mapping

from mkdocs.structure.files import Files
from mkdocs.structure.pages import Page


def accept_forwarded_links(files: Files, parents: Mapping[str, str]) -> None:
    """Exempt the links that reach an anchor on a subpage from MkDocs' validation.

    Args:
        files: The site's files, after their conversion to HTML.
        parents: The `src_uri` of the page that each subpage belongs to. Other pages can have "".
    """
    pages = {file.src_uri: file.page for file in files.documentation_pages() if file.page}
    subpages: dict[str, list[Page]] = {}
    for src_uri, parent in parents.items():
        if parent in pages and src_uri in pages:
            subpages.setdefault(parent, []).append(pages[src_uri])

    for page in pages.values():
        for target, links in (page.links_to_anchors or {}).items():
            if target.src_uri not in subpages:
                continue
            for anchor in list(links):
                if _is_forwarded(anchor, pages[target.src_uri], subpages[target.src_uri]):
                    del links[anchor]


def _is_forwarded(anchor: str, page: Page, subpages: Iterable[Page]) -> bool:
    if not any(anchor.startswith(f"{kept}-") for kept in page.present_anchor_ids or ()):
        return False
    return any(anchor in (subpage.present_anchor_ids or ()) for subpage in subpages)
