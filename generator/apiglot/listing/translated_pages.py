"""Tell whether a translated copy of a hand-written page is behind its original.

`docs/uk/fees.md` is a copy of `docs/en/fees.md`. Its front matter can record the checksum of the original that was
translated, as in `translated_from: v1a2b3c4d`. If the original now has another checksum, the copy is behind.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from hashlib import sha256
from os.path import realpath
from pathlib import Path
from typing import Any, Literal

from apiglot.config import PSEUDO_LOCALE, ConfigFile
from apiglot.files.ownership.signatures import is_generated_page
from apiglot.i18n.built_in.labels import find_built_in_label
from apiglot.listing.files import Folder, find_lender, is_page, list_locale_files, split_page
from apiglot.record import Record

CHECKSUM_KEY = "translated_from"
_CHECKSUM = re.compile(r"v[0-9a-f]{8}")
"""`v1a2b3c4d`. Without the letter, YAML would read a checksum such as `01234567` as a number."""
_TEXT_KEYS = ("title", "description")
"""The front matter that readers see. A new `redirect_from` or `hide` leaves nothing to translate."""
_STARTING_HOME_PAGE = re.compile(r"# .*\n\n(?P<summary>.*)\n\{ \.summary \}")
"""The body of templates/scaffold/index.md.jinja."""
_STARTING_SUMMARY = "The resources, fields and operations of this API."

TranslationState = Literal["untranslated", "behind", "unknown", "current"]
"""`unknown` is the state of a copy that records no checksum."""


class PageTranslation(Record, frozen=True, kw_only=True):
    """A page of the source language, and how far one language has translated it."""

    src_uri: str
    state: TranslationState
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
    if src_uri != "index.md":
        return False
    body, meta = _parse_page(page)
    match = _STARTING_HOME_PAGE.fullmatch(body)
    if not match or meta.keys() != {"title", "groups"}:
        return False
    # The page is English if the release that wrote it had no labels in its language.
    return match["summary"] in {_STARTING_SUMMARY, find_built_in_label(locale, ("", _STARTING_SUMMARY))}


def list_translated_locales(config: ConfigFile) -> list[str]:
    """Return the locales in which people translate the hand-written pages of the source language."""
    if not config.site:
        return []
    return [code for code in config.locale_codes if code not in {config.source_locale, PSEUDO_LOCALE}]


def list_written_pages(folder: Folder) -> dict[str, bytes]:
    """Return the published pages that Apiglot does not generate, sorted by `src_uri`."""
    pages = {name: folder.read(name) for name in sorted(folder.published) if is_page(name)}
    return {name: page for name, page in pages.items() if not is_generated_page(page)}


def compare_translations(
    root: Path, config: ConfigFile, open_folder: Callable[[str], Folder]
) -> dict[str, list[PageTranslation]]:
    """Return the state of each published original, by locale. Only `page_fallback` has untranslated pages.

    A copy that is a link to its original needs no translator, and neither does a home page that Apiglot wrote.

    Args:
        root: The project.
        config: Its settings.
        open_folder: Returns the folder of a locale.
    """
    copies: dict[str, list[PageTranslation]] = {locale: [] for locale in list_translated_locales(config)}
    if not copies:
        return copies
    docs = root / config.paths.docs
    source = open_folder(config.source_locale)
    originals = list_written_pages(source)
    checksums = {src_uri: compute_checksum(original) for src_uri, original in originals.items()}
    for locale, pages in copies.items():
        own = open_folder(locale)
        borrowed = list_locale_files(own, source if find_lender(config, locale) else None).borrowed
        for src_uri, checksum in checksums.items():
            is_link = realpath(docs / locale / src_uri) == realpath(docs / config.source_locale / src_uri)
            state = "untranslated" if src_uri in borrowed else _judge_copy(own, src_uri, checksum)
            if state is None or is_link:
                continue
            if state != "behind" and is_starting_home_page(src_uri, originals[src_uri], config.source_locale):
                continue
            # This comes last because it reads the language's built-in labels.
            if state == "unknown" and is_starting_home_page(src_uri, own.read(src_uri), locale):
                continue
            pages.append(PageTranslation(src_uri=src_uri, state=state, checksum=checksum))
    return copies


def _judge_copy(own: Folder, src_uri: str, checksum: str) -> TranslationState | None:
    """Return the state of a language's own page, or None if it publishes no translation there."""
    if src_uri not in own.published:
        return None
    recorded = read_checksum(read_front_matter(own.read(src_uri)))
    if not recorded:
        return "unknown"
    return "current" if recorded == checksum else "behind"


def _parse_page(page: bytes) -> tuple[str, dict[str, Any]]:
    """Return the body without trailing white space, and the front matter."""
    body, meta = split_page(b"".join(line.rstrip(b" \t") + b"\n" for line in page.splitlines()))
    return body.strip("\n"), meta
