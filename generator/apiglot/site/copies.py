"""Tell whether a translated copy of a hand-written page is behind its original.

`docs/uk/fees.md` is a copy of `docs/en/fees.md`. Its front matter can record the checksum of the original that was
translated, as in `translated_from: v1a2b3c4d`. If the original now has another checksum, the copy is behind.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any, Literal

from apiglot.bundled import bundled_path
from apiglot.fragments.theme_strings import load_ui_translations
from apiglot.mkdocs_helpers import get_data
from apiglot.record import Record
from apiglot.site.cache import read_file

CHECKSUM_KEY = "translated_from"
HOME_PAGE = "index.md"
_CHECKSUM = re.compile(r"v[0-9a-f]{8}")
"""`v1a2b3c4d`. Without the letter, YAML would read a checksum such as `01234567` as a number."""
_TEXT_KEYS = ("title", "description")
"""The front matter that readers see. A new `redirect_from` or `hide` leaves nothing to translate."""
_STARTING_HOME_PAGE = re.compile(r"# .*\n\n(?P<summary>.*)\n\{ \.summary \}")
"""The body of templates/scaffold/index.md.jinja."""
_STARTING_SUMMARY = "The resources, fields and operations of this API."

CopyState = Literal["untranslated", "behind", "unknown", "current"]
"""`unknown` is the state of a copy that records no checksum."""


class PageCopy(Record, frozen=True, kw_only=True):
    """A page of the source language, and how far one language has translated it."""

    src_uri: str
    state: CopyState
    checksum: str
    """That of the original, as it is now."""

    @property
    def line(self) -> str:
        """The line for the front matter of a copy that is up to date."""
        return format_checksum_line(self.checksum)


def format_checksum_line(checksum: str) -> str:
    """Return the line of front matter that records a checksum."""
    return f"{CHECKSUM_KEY}: {checksum}"


def compute_checksum(page: bytes) -> str:
    """Return the checksum of a page's title, description and body. Users store it, so it must never change.

    It ignores what editors change on saving: line ends, a byte order mark, and spaces at the end of a line or the file.
    """
    body, meta = _parse_page(page)
    texts = [str(meta.get(key) or "").strip() for key in _TEXT_KEYS]
    digest = sha256("\0".join((*texts, body)).encode(errors="replace"))
    return f"v{digest.hexdigest()[:8]}"


def read_checksum(meta: Mapping[str, Any]) -> str:
    """Return the checksum in a copy's front matter, or "" if it has none or some other value."""
    value = str(meta.get(CHECKSUM_KEY)).strip().lower()
    return value if _CHECKSUM.fullmatch(value) else ""


def read_front_matter(page: bytes) -> dict[str, Any]:
    """Return a page's front matter, which is empty if MkDocs cannot read it."""
    return _parse_page(page)[1]


def is_starting_home_page(src_uri: str, page: bytes, locale: str) -> bool:
    """Return whether a page is the home page that `init` or `sync` wrote, with any title."""
    if src_uri != HOME_PAGE:
        return False
    body, meta = _parse_page(page)
    match = _STARTING_HOME_PAGE.fullmatch(body)
    if not match or meta.keys() != {"title", "groups"}:
        return False
    # The page is English if the release that wrote it had no labels in its language.
    return match["summary"] in {_STARTING_SUMMARY, _translate_starting_summary(locale)}


def compare_copies(
    originals: Mapping[str, Path], copies: Mapping[str, Path], source_locale: str, locale: str
) -> Iterator[PageCopy]:
    """Yield the state of each original in one language, sorted by path.

    A copy that is a link to its original needs no translator, and neither does a home page that Apiglot wrote.

    Args:
        originals: The hand-written pages that the source language publishes, by `src_uri`.
        copies: Those in the folder of `locale`.
        source_locale: The language of the originals.
        locale: The language of the copies.
    """
    for src_uri, file in sorted(originals.items()):
        original = read_file(file) or b""
        state: CopyState = "untranslated"
        checksum = compute_checksum(original)
        if src_uri in copies:
            copy = read_file(copies[src_uri]) or b""
            if copies[src_uri].resolve() == file.resolve() or is_starting_home_page(src_uri, copy, locale):
                continue
            state = _judge(read_checksum(read_front_matter(copy)), checksum)
        if state == "behind" or not is_starting_home_page(src_uri, original, source_locale):
            yield PageCopy(src_uri=src_uri, state=state, checksum=checksum)


def _judge(recorded: str, current: str) -> CopyState:
    if not recorded:
        return "unknown"
    return "current" if recorded == current else "behind"


def _parse_page(page: bytes) -> tuple[str, dict[str, Any]]:
    """Return the body without trailing white space, and the front matter."""
    lines = re.split(r"\r\n|\r|\n", page.decode("utf-8-sig", errors="replace"))
    body, meta = get_data("".join(line.rstrip(" \t") + "\n" for line in lines))
    return body.strip("\n"), meta


@cache
def _translate_starting_summary(locale: str) -> str:
    return load_ui_translations(locale, bundled_path()).ui(_STARTING_SUMMARY)
