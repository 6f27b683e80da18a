"""The kinds and links of the home page."""

from collections.abc import Iterator
from pathlib import PurePosixPath

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import Document
from apiglot.document.nodes import GroupPage, KindRow, Page, ReferencePage, TagPage
from apiglot.document.structure.sitemap import folder_uri
from apiglot.document.texts import first_sentence
from apiglot.indexes.field_tree import build_badges
from apiglot.indexes.records import Home, HomeLink
from apiglot.indexes.tree_html import format_badges
from apiglot.text.inline import plain_text


def build_home(root: ReferencePage, document: Document) -> Home:
    """Return the home page's links. Each kind appears once, in its preferred version."""
    kinds = {}
    groups = []
    for group_row in root.groups:
        page = document.page(group_row.src_uri)
        if not isinstance(page, GroupPage):
            continue
        for row in page.kinds:
            kinds[row.src_uri] = _link_kind(row, page.group, document.locale)
        not_featured = tuple(kinds[row.src_uri] for row in page.kinds if row.src_uri not in root.featured)
        anchor = _last_segment(page.src_uri)
        groups.append(
            HomeLink(title=page.title, src_uri=page.src_uri, anchor=anchor, api=page.group, kinds=not_featured)
        )

    apis = tuple(_link_apis(root, document))
    home = Home(
        release=root.release,
        featured=tuple(kinds[src_uri] for src_uri in root.featured),
        groups=tuple(group for group in groups if group.kinds),
        operations=_link_pages(document, *(tag.src_uri for tag in root.tags)),
        others=_link_pages(document, root.changes, root.definitions, root.parameters, root.discovery),
        apis=apis,
    )
    is_one_api = len(apis) == 1 and not (root.groups or home.other_operations)
    return replace(home, introduction=apis[0].src_uri) if is_one_api else home


def _link_apis(root: ReferencePage, document: Document) -> Iterator[HomeLink]:
    """Yield a link to the overview of each REST API, with its tags as `kinds`."""
    listed = (document.page(tag.src_uri) for tag in root.tags)
    pages = [page for page in listed if isinstance(page, TagPage)]
    for overview in pages:
        if overview.template == "overview.md.j2":
            tags = (page.src_uri for page in pages if page.source == overview.source and page is not overview)
            yield replace(_link(overview, document.locale), kinds=_link_pages(document, *tags))


def _link_kind(row: KindRow, group: str, locale: LocaleTranslations) -> HomeLink:
    api_version = f"{group}/{row.versions[0].version}".lstrip("/")
    return replace(_link(row, locale), api=api_version)


def _link_pages(document: Document, *src_uris: str) -> tuple[HomeLink, ...]:
    return tuple(_link(document.page(src_uri), document.locale) for src_uri in src_uris if src_uri)


def _link(target: KindRow | Page, locale: LocaleTranslations) -> HomeLink:
    summary = first_sentence(target.blocks)
    label = f"({locale.phrase(phrases.DRAFT)}) " if summary.state == "draft" else ""
    return HomeLink(
        title=target.title,
        src_uri=target.src_uri,
        anchor=_last_segment(target.src_uri),
        badges=format_badges(build_badges(target.badges, locale)),
        summary=label + plain_text(summary.text),
        lang=summary.lang,
        is_built_in=summary.origin == "built-in",
    )


def _last_segment(src_uri: str) -> str:
    return PurePosixPath(folder_uri(src_uri)).name
