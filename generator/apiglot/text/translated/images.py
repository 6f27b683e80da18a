"""Decide which images a translation may show."""

import re
from collections.abc import Iterable

_HOST = re.compile(r"https?://[A-Za-z0-9.:-]+/", re.IGNORECASE)
_RELATIVE = re.compile(r"(?!//)[\w./%~-]+")


def _find_host(url: str) -> str | None:
    """Return the scheme and host of an address: empty for a relative one, and None if a browser may read another."""
    if host := _HOST.match(url):
        return host[0].lower()
    return "" if _RELATIVE.fullmatch(url) else None


class SourceImages:
    """The images of a source text, and all others on their hosts, such as a screenshot in another language.

    An image from any other host would tell a third party who reads the page.
    """

    def __init__(self, urls: Iterable[str]) -> None:
        self._urls = frozenset(urls)
        self._hosts = set(map(_find_host, self._urls)) - {None}

    def __contains__(self, url: object) -> bool:
        return url in self._urls or (isinstance(url, str) and _find_host(url) in self._hosts)
