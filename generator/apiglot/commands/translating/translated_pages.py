"""Find the hand-written pages that each language has left to translate or update, for `sync` and `stats`."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache, partial

from apiglot.config import ConfigFile
from apiglot.errors import ConfigError
from apiglot.files.ownership.signatures import is_generated_page
from apiglot.listing.files import Folder, is_page
from apiglot.listing.home_page import HOME_PAGES, is_starter
from apiglot.listing.translated_pages import CHECKSUM_KEY, PageTranslation, compare_translations
from apiglot.output import format_count, format_list
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import is_partial

_PAGES_SHOWN = 3


def compare_own_pages(project: ProjectState) -> Mapping[str, Sequence[PageTranslation]]:
    """Return the state of each hand-written page, by language. It is empty without `page_fallback`."""
    root, config = project.root, project.config
    if not config.page_fallback:
        return {}
    open_folder = cache(partial(read_folder, root, config))
    try:
        if _has_only_starter(config, open_folder):
            return {}  # Most projects end here, and so `sync` does not have to load MkDocs.
        return compare_translations(root, config, open_folder)
    except ConfigError:
        return {}  # Nothing tells which pages are published. `check` and the build report the settings.


def list_untranslated_pages(project: ProjectState) -> dict[str, list[str]]:
    """Return the paths of the originals that each language has not translated."""
    folder = f"{project.config.paths.docs}/{project.config.source_locale}"
    return {
        locale: [f"{folder}/{page.src_uri}" for page in pages if page.state == "untranslated"]
        for locale, pages in compare_own_pages(project).items()
    }


def describe_pending_pages(project: ProjectState) -> Iterator[str]:
    """Yield a line for each language with pages that are known to be behind, and the hints about home pages."""
    config = project.config
    for locale, pages in compare_own_pages(project).items():
        behind = [f"{config.paths.docs}/{locale}/{page.own_uri}" for page in pages if page.state == "behind"]
        if behind:
            count, paths = format_count(len(behind), "page"), format_list(behind, _PAGES_SHOWN)
            yield f"{locale}: {count} behind the original: {paths}; `apiglot check` says what to do"
        for page in pages:
            if page.src_uri in HOME_PAGES:
                yield from _describe_home_page(page, locale, config)


def _describe_home_page(page: PageTranslation, locale: str, config: ConfigFile) -> Iterator[str]:
    own = f"{config.paths.docs}/{locale}/{page.own_uri}"
    original = f"{config.paths.docs}/{config.source_locale}/{page.src_uri}"
    if page.has_starter:
        yield f"{locale}: {own} is still the starter page; translate it, or delete it to show {original}"
    elif page.state == "unknown":
        # It may be a translated starter, which would hide the written page without a notice.
        advice = f"once it translates {original}, add `{page.line}` to its front matter"
        yield f"{locale}: {own} has no checksum; {advice}"


def _has_only_starter(config: ConfigFile, open_folder: Callable[[str], Folder]) -> bool:
    """Return whether the only original is a starter, and no translation records its checksum."""
    source = open_folder(config.source_locale)
    pages = (name for name in source.names if is_page(name) and not is_partial(name))
    written = [name for name in pages if not is_generated_page(source.read(name))]
    if written != ["index.md"] or not is_starter("index.md", source.read("index.md"), config.source_locale):
        return False
    return not any(CHECKSUM_KEY.encode() in open_folder(locale).read("index.md") for locale in config.locale_codes)
