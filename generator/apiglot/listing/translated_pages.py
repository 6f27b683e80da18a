"""Tell whether a translation of a hand-written page is behind its original.

`docs/uk/fees.md` translates `docs/en/fees.md`. Its front matter can record the checksum of the original that was
translated, as in `translated_from: v1a2b3c4d`. If the original now has another checksum, the translation is behind.
site/locale/translated_pages.py shows that to readers.
"""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from hashlib import sha256
from os.path import realpath
from pathlib import Path
from typing import Any, Literal

from apiglot.config import PSEUDO_LOCALE, ConfigFile
from apiglot.files.ownership.signatures import is_generated_page
from apiglot.listing.files import Folder, find_lender, is_page, list_locale_files, split_page
from apiglot.listing.home_page import HOME_PAGES, can_borrow_home_page, find_home_page, is_starter
from apiglot.record import Record

CHECKSUM_KEY = "translated_from"
_CHECKSUM = re.compile(r"v[0-9a-f]{8}")
"""`v1a2b3c4d`. Without the letter, YAML would read a checksum such as `01234567` as a number."""
_TEXT_KEYS = ("title", "description")
"""The front matter that readers see. A new `redirect_from` or `hide` leaves nothing to translate."""

TranslationState = Literal["untranslated", "behind", "unknown", "current"]
"""`unknown` is the state of a translation that records no checksum."""


class PageTranslation(Record, frozen=True, kw_only=True):
    """A page of the source language, and how far one language has translated it."""

    src_uri: str
    state: TranslationState
    checksum: str
    """That of the original, as it is now."""
    own_uri: str = ""
    """The language's own file, if it has one."""

    @property
    def has_starter(self) -> bool:
        """Whether the language shows a starter in place of this home page."""
        return self.state == "untranslated" and bool(self.own_uri)

    @property
    def line(self) -> str:
        """The line for the front matter of a translation that is up to date."""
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
    """Return the checksum in a translation's front matter, or "" if it has none or some other value."""
    value = str(meta.get(CHECKSUM_KEY)).strip().lower()
    return value if _CHECKSUM.fullmatch(value) else ""


def read_front_matter(page: bytes) -> dict[str, Any]:
    """Return a page's front matter, which is empty if MkDocs cannot read it."""
    return _parse_page(page)[1]


def find_counterpart(src_uri: str, folder: Folder) -> str:
    """Return the name under which another language publishes a page, or "". Only a home page has two names."""
    if src_uri in HOME_PAGES:
        return find_home_page(folder.published)
    return src_uri if src_uri in folder.published else ""


def list_translated_locales(config: ConfigFile) -> list[str]:
    """Return the locales in which people translate the hand-written pages of the source language."""
    if not config.site:
        return []
    return [code for code in config.locale_codes if code not in {config.source_locale, PSEUDO_LOCALE}]


def select_guides(config: ConfigFile, src_uris: Iterable[str]) -> set[str]:
    """Return the pages that `translations.pages` names. A language that borrows one translates it in a PO file."""
    return match_pages(config.translations.pages, src_uris)


def match_pages(patterns: Sequence[str], src_uris: Iterable[str]) -> set[str]:
    """Return the pages that some patterns select, which are like those of `exclude_docs`."""
    if not patterns:
        return set()
    from pathspec import GitIgnoreSpec  # noqa: PLC0415 - slow to load

    selected = set(GitIgnoreSpec.from_lines(patterns).match_files(filter(is_page, src_uris)))
    # As in git, `*.md` outranks a later `!internal/`, which names only a folder. Those pages would reach translators.
    excluded: set[str] = set()
    for pattern in patterns:
        matched = GitIgnoreSpec.from_lines([pattern.removeprefix("!")]).match_files(selected)
        if pattern.startswith("!"):
            excluded.update(matched)
        else:
            excluded.difference_update(matched)
    return selected - excluded


def list_written_pages(folder: Folder) -> dict[str, bytes]:
    """Return the published pages that Apiglot does not generate, sorted by `src_uri`."""
    pages = {name: folder.read(name) for name in sorted(folder.published) if is_page(name)}
    return {name: page for name, page in pages.items() if not is_generated_page(page)}


def compare_translations(
    root: Path, config: ConfigFile, open_folder: Callable[[str], Folder]
) -> dict[str, list[PageTranslation]]:
    """Return the state of each published original, by locale. Only `page_fallback` has untranslated pages.

    A symbolic link to the original needs no translator, and neither does an original that is a starter.

    Args:
        root: The project.
        config: Its settings.
        open_folder: Returns the folder of a locale.
    """
    translations: dict[str, list[PageTranslation]] = {locale: [] for locale in list_translated_locales(config)}
    if not translations:
        return translations
    docs = root / config.paths.docs
    source = open_folder(config.source_locale)
    originals = list_written_pages(source)
    checksums = {src_uri: compute_checksum(original) for src_uri, original in originals.items()}
    for locale, pages in translations.items():
        own = open_folder(locale)
        borrowed = list_locale_files(own, source if find_lender(config, locale) else None).borrowed
        borrowed -= select_guides(config, borrowed)  # Nobody is asked to write a file for these.
        for src_uri, checksum in checksums.items():
            own_uri = find_counterpart(src_uri, own)
            is_link = realpath(docs / locale / own_uri) == realpath(docs / config.source_locale / src_uri)
            if is_link or not (own_uri or src_uri in borrowed):
                continue
            state = _judge_translation(own.read(own_uri), checksum) if own_uri else "untranslated"
            if state != "behind" and is_starter(src_uri, originals[src_uri], config.source_locale):
                continue
            # This comes last because it reads the language's built-in labels.
            if state == "unknown" and is_starter(own_uri, own.read(own_uri), locale):
                if not (config.page_fallback and can_borrow_home_page(own, source, config.source_locale)):
                    continue
                state = "untranslated"
            pages.append(PageTranslation(src_uri=src_uri, state=state, checksum=checksum, own_uri=own_uri))
    return translations


def _judge_translation(translation: bytes, checksum: str) -> TranslationState:
    recorded = read_checksum(read_front_matter(translation))
    if not recorded:
        return "unknown"
    return "current" if recorded == checksum else "behind"


def _parse_page(page: bytes) -> tuple[str, dict[str, Any]]:
    """Return the body without trailing white space, and the front matter."""
    body, meta = split_page(b"".join(line.rstrip(b" \t") + b"\n" for line in page.splitlines()))
    return body.strip("\n"), meta
