"""Link each operation to the API console.

Only a site that Apiglot builds has a console, so the links are not part of the Markdown.
"""

import re
from collections.abc import Callable, Mapping
from html import escape, unescape
from urllib.parse import urlencode

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.pages import Page

from apiglot.document import phrases
from apiglot.mkdocs_helpers import get_relative_url
from apiglot.site.locale.downloads import list_downloads
from apiglot.site.records import CONSOLE_PAGE, CONSOLE_TAB

# The start of an operation: `<h2 id="get-pets">List pets</h2><p class="http">GET /pets`.
_HEADING = re.compile(
    r'<h[1-6][^>]* id="(?P<anchor>[^"]*)".*?</h[1-6]>'
    r"(?P<line>"
    r"(?:(?!<h[1-6]).)*?"  # Any notices, but no other heading.
    r'<p class="http".*?(?=</p>)'  # The method and path, up to the end tag.
    r")?",  # A template override can omit that line.
    re.DOTALL,
)


def add_console_links(
    page: Page, requests: Mapping[str, str], config: MkDocsConfig, translate: Callable[[str], str]
) -> str:
    """Return a page's content with a link for each operation that the console has. `requests` is by anchor."""
    offered = {request for download in list_downloads(config) for request in download.requests}
    url = get_relative_url(CONSOLE_PAGE, page.url)
    if config.use_directory_urls:
        url = url.removesuffix("index.html")

    def add_link(heading: re.Match[str]) -> str:
        request = requests.get(unescape(heading["anchor"]))
        if request not in offered:
            return heading[0]
        # The links differ only in their fragment, so the tab does not load again, and keeps the reader's login.
        fragment = urlencode({"operation": request}, safe="/")
        label = escape(translate(phrases.TRY_IT.msgid))
        link = f'<a class="try" href="{url}#{fragment}" target="{CONSOLE_TAB}">{label}</a>'
        return f"{heading[0]} {link}" if heading["line"] else f"{heading[0]}<p>{link}</p>"

    html = page.content or ""
    return _HEADING.sub(add_link, html) if offered else html
