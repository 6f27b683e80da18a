"""Adapt the ids and links of rendered HTML to the host page that it is embedded in.

If a page embeds Lamp twice, the second copy's `id="Lamp"` becomes `Lamp~2`, and its links to `#Lamp` follow.
"""

import posixpath
import re
from collections.abc import Callable, Mapping
from html import escape, unescape
from urllib.parse import unquote, urljoin

from markdown.extensions.toc import slugify, strip_tags

from apiglot.document.anchors import claim_anchor
from apiglot.document.structure.sitemap import folder_uri

PageUrl = Callable[[str], str]
"""Returns the link to a page of the reference, or "" if the host site lacks that page."""

# Text has its `<` and `>` escaped, so these match only tags from the templates.
_ID = re.compile(r' id="([^"<>]*)"(?=[^<>]*>)')
_HEADING_WITHOUT_ID = re.compile(r'(?P<start><h[1-6](?![^<>]* id=")[^<>]*)>(?P<text>.*?)(?=</h[1-6]>)')
"""`<h1>Lamp</h1>`, without its end tag."""
_LINK = re.compile(r'<a\b(?P<before>[^<>]*?) href="(?P<href>[^"<>]*)"(?P<after>[^<>]*)>(?P<text>.*?)</a>', re.DOTALL)
"""`<a class="again" href="#list">List</a>`, with the other attributes in two groups."""


def claim_ids(html: str, taken: set[str], former_titles: Mapping[str, str]) -> tuple[str, dict[str, str]]:
    """Give each heading an id, and number ids that the host page has. Return the HTML and each id's new value.

    The new values are added to `taken`. A heading in `former_titles`, such as `Chat.jsonld`, keeps the id of its
    former text, `jsonld`.
    """
    fragment_ids = set(map(unescape, _ID.findall(html)))

    def add_id(heading: re.Match[str]) -> str:
        text = unescape(strip_tags(heading["text"]))
        slug = slugify(former_titles.get(text) or text, "-") or "title"
        return f'{heading["start"]} id="{claim_anchor(fragment_ids, slug)}">{heading["text"]}'

    html = _HEADING_WITHOUT_ID.sub(add_id, html)
    new_ids: dict[str, str] = {}
    for old_id in map(unescape, _ID.findall(html)):
        if old_id not in new_ids:
            new_ids[old_id] = claim_anchor(taken, old_id)

    def replace_id(attribute: re.Match[str]) -> str:
        new_id = new_ids[unescape(attribute[1])]
        return f' id="{escape(new_id)}"'

    return _ID.sub(replace_id, html), new_ids


class LinkResolver:
    """Points links at the fragment itself where possible, and otherwise at the reference's pages."""

    def __init__(self, home: str, ids: Mapping[str, str], pages: Mapping[str, str], page_url: PageUrl) -> None:
        """Prepare the links of one fragment.

        Args:
            home: The `src_uri` of the page that the fragment is from.
            ids: The id on the host page for each anchor of the fragment.
            pages: The `src_uri` of each page of the reference, both by its file path and by its URL.
            page_url: Links to such a page.
        """
        self._home = home
        self._ids = ids
        self._pages = pages
        self._page_url = page_url

    def locate(self, src_uri: str, anchor: str) -> str:
        """Return the link to a place in the reference, or "" if the site does not have it."""
        if src_uri == self._home and anchor in self._ids:
            return f"#{self._ids[anchor]}"
        url = self._page_url(src_uri)
        return f"{url}#{anchor}" if url and anchor else url

    def rewrite(self, html: str, src_uri: str) -> str:
        """Rewrite the links in HTML that was rendered for a page. A link without a target becomes text."""

        def replace_link(link: re.Match[str]) -> str:
            path, _, anchor = unescape(link["href"]).partition("#")
            # An external URL, or a fragment that the tree's script reads, such as `#path=spec.tls`.
            if ":" in path or "=" in anchor:
                return link[0]
            # Pages link to Markdown files, and rows of the field tree to directory URLs.
            base = folder_uri(src_uri) if path.endswith("/") else posixpath.dirname(src_uri) + "/"
            target = self._pages.get(urljoin(base, unquote(path))) if path else src_uri
            if target is None:
                return link[0]
            if href := self.locate(target, unquote(anchor)):
                return f'<a{link["before"]} href="{escape(href)}"{link["after"]}>{link["text"]}</a>'
            attributes = link["before"] + link["after"]
            return f"<span{attributes}>{link['text']}</span>" if attributes else link["text"]

        return _LINK.sub(replace_link, html)
