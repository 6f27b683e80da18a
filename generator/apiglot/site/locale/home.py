"""Give the theme the data of the home page, and put the introduction of a REST API on that page."""

import posixpath
import re
from urllib.parse import unquote

from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

from apiglot.document.structure.sitemap import INDEX
from apiglot.fragments.theme_strings import Translator
from apiglot.indexes.records import Home, Indexes
from apiglot.listing.home_page import HOME_PAGES
from apiglot.mkdocs_helpers import get_data
from apiglot.site.languages import DEFAULT_TITLE
from apiglot.site.locale.folders import BorrowedFile
from apiglot.text.literals import find_page_code, mask_literals

INTRODUCTION = "included_overview"
"""A key in the home page's `meta`: the `src_uri` of the overview that the page includes."""
GENERATED_PART = "<!-- kinds -->"
OVERVIEW_START, OVERVIEW_END = "<!-- overview -->", "<!-- /overview -->"
"""On a borrowed home page, these enclose the overview, which is not in the language of the text around it."""
_PLACEHOLDERS = ("The resources, fields and operations of this API.", "Every group of the API, with its kinds.")
"""The sentences that `apiglot init` has written on a home page."""
_TITLE = re.compile(r"\A\s*# (.*)\n")
_INTRODUCTION_START = "<!-- introduction -->"
_PAGE_LINK = re.compile(r"(?<!\\)\]\((?P<target>[^\s():#]+\.md)(?=[#)])")
"""The target in `[Pets](pets.md#get-pets)`, without its anchor."""


def home_variables(indexes: Indexes, files: Files) -> dict[str, object]:
    """Return the theme's variables `reference`, a Home or None, and `page_urls`, by `src_uri`."""
    return {
        "reference": get_home(indexes),
        "page_urls": {file.src_uri: file.url for file in files.documentation_pages()},
    }


def get_home(indexes: Indexes) -> Home | None:
    """Return the data of the home page, or None if the site has no reference."""
    return indexes[INDEX].home if INDEX in indexes else None


def find_release(indexes: Indexes) -> str:
    """Return the API and its release, such as `Kubernetes 1.36`, or "" if the release is unknown."""
    home = get_home(indexes)
    return home.release if home else ""


def states_release(page: Page, indexes: Indexes) -> bool:
    """Return whether a page is the overview of a REST API whose own version is the release."""
    home = get_home(indexes)
    overviews = {api.src_uri for api in home.apis} if home else set()
    is_overview = page.file.src_uri in overviews or INTRODUCTION in page.meta
    version = find_release(indexes).rpartition(" ")[2]
    return is_overview and f"`{version}`" in (page.markdown or "")


def add_introduction(markdown: str, page: Page, indexes: Indexes, files: Files, translate: Translator) -> str:
    """Return a page's Markdown, with the overview of the site's only API if it is a home page with `groups: true`.

    The overview follows the user's own text, and replaces only the words that `apiglot init` wrote. Its path and
    description are recorded in `page.meta`.
    """
    home = get_home(indexes)
    is_home_page = page.is_index and "/" not in page.file.src_uri
    if not is_home_page or not page.meta.get("groups"):
        return markdown
    if not home or not home.introduction:
        return markdown
    overview = files.get_file_from_path(home.introduction)
    if overview is None:
        return markdown
    introduction, meta = get_data(overview.content_string)
    introduction = _rebase_links(introduction, overview, files)
    page.meta[INTRODUCTION] = overview.src_uri
    if meta.get("description"):
        page.meta.setdefault("description", meta["description"])

    own_text, marker, ending = _drop_placeholder(markdown, translate).partition(GENERATED_PART)
    own_text, introduction = _keep_one_title(own_text, introduction, translate)
    if isinstance(page.file, BorrowedFile):
        introduction = f"{OVERVIEW_START}\n\n{introduction}\n\n{OVERVIEW_END}"
    return f"{own_text}\n\n{introduction}\n\n{marker}{ending}"


def _keep_one_title(own_text: str, introduction: str, translate: Translator) -> tuple[str, str]:
    """Return the user's text and the API's introduction. Both can have a main title, but a page has one."""
    title = _TITLE.match(own_text)
    if title and not own_text[title.end() :].strip():
        # The user wrote only a title. It replaces the API's, unless it is the default.
        if title[1].strip() in {DEFAULT_TITLE, translate(DEFAULT_TITLE)}:
            own_text = ""
        else:
            introduction = _TITLE.sub("", introduction)
    elif own_text.strip():
        # After the user's text, the API's title becomes a subheading.
        introduction = _TITLE.sub(rf"## \1\n\n{_INTRODUCTION_START}\n", introduction)
    return own_text, introduction


def split_at_introduction(html: str) -> tuple[str, str]:
    """Return the user's own text at the start of a home page, up to the API's title, and the rest of the page."""
    own_text, _, rest = html.rpartition(_INTRODUCTION_START)
    return own_text, rest


def drop_overview_markers(markdown: str) -> str:
    """Return a page's Markdown without the comments around the overview, which only the HTML needs."""
    for marker in (OVERVIEW_START, OVERVIEW_END):
        markdown = markdown.replace(f"\n\n{marker}\n\n", "\n\n")
    return markdown


def mark_introduced(html: str) -> str:
    """Give a home page the class that moves its sections to the sidebar.

    A `:has()` selector on this element would make the browser restyle a long page at every change inside it.
    """
    return html.replace('<main class="md-main', '<main class="introduced md-main', 1)


def mark_rest_site(html: str, indexes: Indexes) -> str:
    """Give any page of a site with REST operations the class that widens its sidebar to match theirs."""
    home = get_home(indexes)
    return html.replace('<main class="', '<main class="rest ', 1) if home and home.operations else html


def insert_below_title(html: str, addition: str) -> str:
    """Return a page's content with more HTML below its title, or at its start if it has none."""
    title, end_tag, rest = html.partition("</h1>")
    return f"{title}{end_tag}\n{addition}{rest}" if end_tag else f"{addition}\n{html}"


def find_included_overview(files: Files) -> Page | None:
    """Return the overview that the home page includes. The home page must have been read."""
    for name in HOME_PAGES:
        home = files.get_file_from_path(name)
        if not home or not home.page:
            continue
        if overview := files.get_file_from_path(home.page.meta.get(INTRODUCTION, "")):
            return overview.page
    return None


def _drop_placeholder(markdown: str, translate: Translator) -> str:
    for sentence in (*_PLACEHOLDERS, *map(translate, _PLACEHOLDERS)):
        markdown = markdown.replace(f"\n\n{sentence}\n{{ .summary }}", "\n", 1)
    return markdown


def _rebase_links(markdown: str, source: File, files: Files) -> str:
    """Make the links from a page to other pages relative to the top folder."""
    prose = mask_literals(markdown, find_page_code(markdown))

    def rebase(link: re.Match[str]) -> str:
        # The link was masked, so it is part of a code sample.
        if not prose.startswith(link[0], link.start()):
            return link[0]
        target = posixpath.normpath(posixpath.join(posixpath.dirname(source.src_uri), link["target"]))
        return f"]({target}" if files.get_file_from_path(unquote(target)) else link[0]

    return _PAGE_LINK.sub(rebase, markdown)
