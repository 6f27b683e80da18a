"""Show which translated pages are behind their originals: in a notice on each, and on the coverage page."""

from collections.abc import Callable, Iterator
from html import escape
from pathlib import Path

from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from apiglot.fragments.theme_strings import ORIGINAL, PAGE_MOSTLY_ENGLISH, PAGE_UNTRANSLATED
from apiglot.i18n.languages.locale_matching import language_tag
from apiglot.listing.copy_labels import ORIGINAL_CHANGED, STATES
from apiglot.listing.files import is_page, scan_folder
from apiglot.listing.home_page import HOME_PAGES, can_borrow_home_page, is_starter
from apiglot.listing.translated_pages import (
    CHECKSUM_KEY,
    PageTranslation,
    compare_translations,
    compute_checksum,
    find_counterpart,
    list_translated_locales,
    read_checksum,
)
from apiglot.mkdocs_helpers import get_relative_url
from apiglot.site.coverage import LocalePages
from apiglot.site.locale.folders import BorrowedFile, SiteFolders

BEHIND = "behind_original"
"""The key in `page.meta` that marks a page for its notice. The cache and the preview notice a change there."""


def is_behind(page: Page, folders: SiteFolders) -> bool:
    """Return whether a page records an outdated checksum, or is still a starter although its original is written."""
    source = _find_source(folders)
    if not source:
        return False
    src_uri = page.file.src_uri
    recorded = read_checksum(page.meta)
    if not recorded:
        return src_uri in HOME_PAGES and _hides_written_home_page(src_uri, folders)
    folder = folders.folder(source)
    source_uri = find_counterpart(src_uri, folder)
    # During a preview, the original may have been deleted since the folder was listed.
    original = folder.read(source_uri) if source_uri else b""
    is_link = original == folders.folder(folders.locale).read(src_uri)
    return bool(original) and not is_link and compute_checksum(original) != recorded


def _hides_written_home_page(src_uri: str, folders: SiteFolders) -> bool:
    if not folders.lender:
        return False
    own, source = folders.folder(folders.locale), folders.folder(folders.lender)
    return can_borrow_home_page(own, source, folders.lender) and is_starter(src_uri, own.read(src_uri), folders.locale)


def describe_changed_original(
    page: Page, folders: SiteFolders, find_path: Callable[[str, str], str], translate: Callable[[str], str]
) -> str:
    """Return the HTML of the notice for a page that is behind. `find_path` is that of `BlogPages`."""
    notice = escape(translate(ORIGINAL_CHANGED))
    source = _find_source(folders)
    own_url, source_url = (
        File(find_path(locale, page.file.src_uri), None, "", page.file.use_directory_urls).url
        for locale in (folders.locale, source)
    )
    # Another plugin may have made the URL from the translated title. That of the original is then unknown.
    if page.file.url != own_url:
        return notice
    url = get_relative_url(f"{source}/{source_url}", f"{folders.locale}/{page.url}")
    return f'{notice} <a href="{escape(url)}" hreflang="{language_tag(source)}">{escape(translate(ORIGINAL))}</a>'


def choose_untranslated_notice(page: Page) -> str:
    """Return the msgid for untranslated generated text. On a home page, it must agree with the other notice."""
    if isinstance(page.file, BorrowedFile):
        return ""  # The page already says that it is not translated.
    # "Not translated yet" would contradict "since this page was translated".
    return PAGE_MOSTLY_ENGLISH if BEHIND in page.meta else PAGE_UNTRANSLATED


def iter_tracked_originals(folders: SiteFolders) -> Iterator[Path]:
    """Yield the originals on which the notices of `is_behind` can depend."""
    source = _find_source(folders)
    if not source:
        return
    own = folders.folder(folders.locale)
    for name in filter(is_page, own.published):
        if CHECKSUM_KEY.encode() in own.read(name) or (name in HOME_PAGES and _hides_written_home_page(name, folders)):
            yield folders.docs / source / (find_counterpart(name, folders.folder(source)) or name)


def compare_own_pages(folders: SiteFolders) -> dict[str, list[PageTranslation]]:
    """Return the hand-written pages of each language for the coverage page, which has them with `page_fallback`."""
    config = folders.project
    if config is None or not config.page_fallback:
        return {}
    # The folders are listed anew, because the preview builds this page after a file was added to any of them.
    return compare_translations(
        folders.root, config, lambda code: scan_folder(folders.docs / code, folders.settings(code))
    )


def list_own_pages(folders: SiteFolders, files: Files) -> list[LocalePages]:
    """Return the rows of the coverage page. They name only pages of this build, since a plugin may withhold others."""
    built = {file.src_uri for file in files.documentation_pages()}
    if not built.isdisjoint(HOME_PAGES):
        built.update(HOME_PAGES)  # This language can have index.md for an original that is README.md.
    order = list(STATES)
    languages = []
    for locale, translations in compare_own_pages(folders).items():
        pages = [page for page in translations if page.src_uri in built]
        pages.sort(key=lambda page: order.index(page.state))
        if pages:
            languages.append(LocalePages(locale=locale, pages=tuple(pages)))
    return languages


def _find_source(folders: SiteFolders) -> str:
    """Return the language that the pages of this build are translated from, or ""."""
    config = folders.project
    return config.source_locale if config and folders.locale in list_translated_locales(config) else ""
