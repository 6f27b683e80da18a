"""The navigation of users' pages, and the table of contents. test_indexes.py covers generated pages."""

from pathlib import Path

import pytest
from apiglot.site.locale.adapters.navigation import arrange_navigation, nest_contents
from markdown import Markdown
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.nav import Navigation, Section, get_navigation
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import get_toc


def navigation(folder: Path, *pages: tuple[str, str], **index_meta: object) -> Navigation:
    """Arrange MkDocs' automatic navigation of pages, each given as (path, title)."""
    config = MkDocsConfig()
    config.load_dict({"site_name": "Reference", "docs_dir": str(folder), "plugins": []})
    config.validate()
    files = Files([File(uri, str(folder), str(folder / "site"), use_directory_urls=True) for uri, _ in pages])
    nav = get_navigation(files, config)
    for uri, title in pages:
        page = files.src_uris[uri].page
        assert page
        page.markdown, page.meta = "", {"title": title, **(index_meta if page.is_index else {})}
    arrange_navigation(nav, {}, lambda word: {"Home": "Головна", "Guides": "Посібники"}.get(word, word))
    return nav


def titles(items: list[object]) -> list[object]:
    """The navigation as nested lists of titles."""
    found: list[object] = []
    for item in items:
        assert isinstance(item, (Page, Section))
        found.append(item.title)
        if isinstance(item, Section):
            found.append(titles(list(item.children)))
    return found


def test_home_and_reference_come_before_other_pages(tmp_path: Path):
    nav = navigation(tmp_path, ("guides/a.md", "Start"), ("index.md", "Things"), ("reference/index.md", "Reference"))

    assert ["Головна", "Reference", "Посібники", ["Start"]] == titles(nav.items)


def test_group_without_its_own_page_keeps_the_folder_name(tmp_path: Path):
    assert ["Storage", ["Node"]] == titles(navigation(tmp_path, ("reference/storage/node-v1.md", "Node")).items)


def test_previous_and_next_follow_the_new_order(tmp_path: Path):
    nav = navigation(tmp_path, ("reference/b/x-v1.md", "X"), ("reference/a/y-v1.md", "Y"), ("index.md", "Home"))

    assert ["reference/a/y-v1.md", "reference/b/x-v1.md"] == [page.file.src_uri for page in nav.pages[1:]]
    assert nav.pages[1].previous_page == nav.pages[0]
    assert nav.pages[1].next_page == nav.pages[2]
    assert nav.pages[2].next_page is None


def test_breadcrumbs_of_a_kind_are_its_group(tmp_path: Path):
    nav = navigation(tmp_path, ("reference/index.md", "Reference"), ("reference/storage/node-v1.md", "Node"))

    assert ["Storage"] == [item.title for item in nav.pages[1].ancestors]


MANUAL = (("m/index.md", "Manual"), ("m/a.md", "A"), ("m/b.md", "B"), ("m/c.md", "C"), ("m/sub/d.md", "D"))


def test_front_matter_groups_and_orders_a_folder(tmp_path: Path, caplog):
    nav = navigation(tmp_path, *MANUAL, nav_sections={"Start": ["c.md", "./b.md"], "<More>": ["sub/"], "Empty": []})

    assert titles(nav.items) == ["Manual", ["Manual", "Start", ["C", "B"], "&lt;More&gt;", ["Sub", ["D"]], "A"]]
    assert [page.url for page in nav.pages] == ["m/", "m/c/", "m/b/", "m/sub/d/", "m/a/"]
    assert [item.title for item in nav.pages[1].ancestors] == ["Start", "Manual"]
    assert caplog.text == ""


def test_the_home_page_can_put_the_whole_reference_in_a_section(tmp_path: Path):
    pages = (("index.md", "Home"), ("a.md", "A"), ("reference/x.md", "X"), ("reference/y.md", "Y"))

    nav = navigation(tmp_path, *pages, nav_sections={"Start": ["a.md"], "API": ["reference/"]})

    assert titles(nav.items) == ["Головна", "Start", ["A"], "API", ["X", "Y"]]


@pytest.mark.parametrize(
    ("sections", "warning"),
    [
        ({"Start": ["aa.md"]}, "unknown page 'aa.md' in nav_sections; did you mean"),
        ({"Start": ["a.md"], "More": ["a.md"]}, "nav_sections lists 'a.md' twice"),
        ({"Start": "a.md"}, "nav_sections must map titles to lists"),
        (["a.md"], "nav_sections must map titles to lists"),
        (None, "nav_sections must map titles to lists"),
    ],
)
def test_invalid_sections_warn_and_lose_no_page(tmp_path: Path, caplog, sections, warning):
    nav = navigation(tmp_path, *MANUAL, nav_sections=sections)

    assert f"'m/index.md': {warning}" in caplog.text
    assert sorted(page.file.src_uri for page in nav.pages) == sorted(uri for uri, _ in MANUAL)


def test_contents_list_a_type_under_the_one_that_leads_to_it():
    converter = Markdown(extensions=["toc"])
    converter.convert("# pod\n## spec\n## status\n## spec.port\n## condition\n## stray")
    toc = get_toc(converter.toc_tokens)

    nest_contents(toc, {"specport": "spec", "condition": "status", "stray": "gone"})

    assert [("spec", ["port"]), ("status", ["condition"]), ("stray", [])] == [
        (entry.title, [child.title for child in entry.children]) for entry in toc.items[0].children
    ]
