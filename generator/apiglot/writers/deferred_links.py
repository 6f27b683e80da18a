"""Links whose URL only the build knows: those in a partial, and those that lead into another language.

A partial is included from any folder, and MkDocs knows only the files of the language that it builds. So the Markdown
has `<a data-page="en/guides/paging.md#cursor">Paging</a>`, and the plugin adds the `href`. In a build without the
plugin, that is only text, and never a dead link.
"""

import re
from typing import NamedTuple
from urllib.parse import quote, unquote

ATTRIBUTE = "data-page"
START_TAG = rf'<a {ATTRIBUTE}="(?P<page>[\w./~%-]+)(?P<anchor>#[\w.~%-]+)?">'
"""A regular expression. Its groups are percent-encoded."""


class DeferredLink(NamedTuple):
    """The target of such a link."""

    locale: str
    src_uri: str
    anchor: str = ""

    def format(self, label: str) -> str:
        """Return the link around the markup of its label."""
        page = quote(f"{self.locale}/{self.src_uri}")
        return f'<a {ATTRIBUTE}="{page}{self.fragment}">{label}</a>'

    @property
    def fragment(self) -> str:
        """The end of the link's URL: `#cursor`, or ""."""
        return f"#{quote(self.anchor, safe='')}" if self.anchor else ""


def read_deferred_link(start_tag: re.Match[str]) -> DeferredLink:
    """Return the target in a match of `START_TAG`."""
    locale, _, src_uri = unquote(start_tag["page"]).partition("/")
    return DeferredLink(locale, src_uri, unquote(start_tag["anchor"] or "").removeprefix("#"))
