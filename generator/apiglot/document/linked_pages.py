"""Resolve the links by which descriptions refer to the pages that a project's authors wrote, such as guides.

A description can be on several pages and in every language. So a path starts at the folder of the language, whatever
comes before it. All of these name `docs/uk/guides/paging.md` on a Ukrainian page:

    guides/paging.md    /guides/paging/    ../../guides/paging.md    /en/guides/paging    ../docs/en/guides/paging.md

workspace/linked_pages.py then finds the page, and writers/deferred_links.py leaves some URLs to the build.
"""

import posixpath
import re
from collections.abc import Iterable, Iterator
from functools import lru_cache
from urllib.parse import quote, unquote

from apiglot.record import Record
from apiglot.text.commonmark.inline import read_inline
from apiglot.text.inline import page_target

MAY_HAVE_RELATIVE_LINK = re.compile(r"""(?:\]\(|\]:|\b(?:href|src)=)[\s<"']*+(?!https?:|mailto:)""")
"""`](`, `]:`, `href=` or `src=` before a target that is not a web or mail address, as in `[Books](#tag/Books)`."""
_EXTERNAL = re.compile(r"[\w\s+.-]+:|//")
"""The start of `mailto:a@host` or `//host/path`."""
_PAGE_SUFFIX = re.compile(r"\.(?:md|html)$")


class LinkedPages(Record, frozen=True, kw_only=True):
    """The pages that the descriptions of one locale link to."""

    prefixes: tuple[str, ...] = ()
    """The folders that a link may start with, such as `docs/en/` and `en/`."""
    files: dict[str, str] = {}  # noqa: RUF012 - msgspec copies it
    """The path in the docs folder by name: `{"guides/paging": "en/guides/paging.md"}`. The locale may be a fallback."""

    def find_file(self, target: str) -> str:
        """Return the path in the docs folder of the page that a link leads to, or ""."""
        names = iter_link_names(target, self.prefixes)
        return next((self.files[name] for name in names if name in self.files), "")

    def resolve_link(self, target: str) -> str:
        """Return the `page_target` of a link, or "". Its path starts with a slash, unlike that of a generated page."""
        file = self.find_file(target) if self.files else ""
        _, _, anchor = target.partition("#")
        return page_target(f"/{quote(file)}", quote(unquote(anchor), safe="")) if file else ""

    def has_target(self, path: str) -> bool:
        """Return whether the path of a `page_target` is one of these pages."""
        return path.startswith("/") and unquote(path[1:]) in self.files.values()


def iter_link_names(target: str, prefixes: Iterable[str]) -> Iterator[str]:
    """Yield the names of the pages that a link can mean, the most literal first.

    >>> list(iter_link_names("/en/guides/paging/#cursor", ["en/"]))
    ['en/guides/paging', 'guides/paging']
    """
    path = unquote(re.split(r"[#?]", target)[0])
    if not path or _EXTERNAL.match(path):
        return
    # Above the top, `..` has no effect, as in a URL.
    name = _PAGE_SUFFIX.sub("", posixpath.normpath(f"/{path}").strip("/"))
    for prefix in ("", *prefixes):
        rest = name.removeprefix(prefix)
        # Every site has a home page, so `/` or `index.html` in an imported text is no sign that it means this one.
        is_home_url = rest in {"", "index"} and not path.endswith(".md")
        if name.startswith(prefix) and not is_home_url:
            yield rest


def list_page_names(src_uri: str) -> tuple[str, ...]:
    """Return the names of a page: `guides/index.md` has `guides/index` and, like its URL, `guides`."""
    name = src_uri.removesuffix(".md")
    folder, stem = posixpath.split(name)
    return (name, folder) if stem in {"index", "README"} else (name,)


@lru_cache(maxsize=4096)
def list_relative_links(text: str) -> tuple[str, ...]:
    """Return the relative targets of the links and images in a CommonMark text, including those such as `#tag/Pets`."""
    targets = []

    def record(target: str) -> str:
        if not _EXTERNAL.match(target):
            targets.append(target)
        return ""

    if MAY_HAVE_RELATIVE_LINK.search(text):
        read_inline(text, record)
    return tuple(targets)


@lru_cache(maxsize=4)
def list_linked_paths(texts: frozenset[str]) -> tuple[str, ...]:
    """Return the paths that some CommonMark texts link to, sorted and without anchors."""
    targets = (target for text in filter(MAY_HAVE_RELATIVE_LINK.search, texts) for target in list_relative_links(text))
    return tuple(sorted({target.partition("#")[0] for target in targets} - {""}))
