"""The index tells the browser every page, field and text, each text once; the site has what a query needs."""

import json
from pathlib import Path
from typing import Any

import pytest
from apiglot.bundled import bundled_path
from apiglot.i18n.glossary.terms import parse_glossary
from apiglot.indexes.records import SearchBadge, SearchEntry, SearchPage
from apiglot.indexes.search_files import (
    FIRST_QUERY,
    INDEX,
    SCRIPTS,
    TEXTS,
    THEME_INDEX,
    WORKER,
    build_search_files,
    encode_glossary,
    encode_pages,
)
from apiglot.site.assembly.build import build_site
from apiglot.site.locale.html_index import index_html

from tests.site.projects import new_project, write_files

pytestmark = pytest.mark.slow

COLUMNS = "en,pos,term,stems,forbidden,unless,forms,note\n"
URL = "reference/storage/driver-v1/"
NODE = "reference/storage/node-v1/"


def field(owner: str, name: str, text: str = "") -> SearchEntry:
    return SearchEntry(kind="field", name=name, anchor=f"{owner}-{name}", text=text)


def section(name: str, *fields: SearchEntry, text: str = "") -> SearchEntry:
    return SearchEntry(kind="type", name=name, anchor=name, text=text, children=fields)


def index(*pages: SearchPage) -> dict[str, Any]:
    return encode_pages(pages)[0]


def test_anchors_that_follow_from_names_are_left_out():
    page = SearchPage(url=URL, name="Driver", entries=(section("Driver", field("Driver", "spec")),))

    assert [[URL, "Driver", "", [], (), 0, [[1, "Driver", 0, ["spec"]]]]] == index(page)["pages"]


def test_anchor_that_does_not_follow_from_its_name_is_stored():
    odd = SearchEntry(kind="field", name="a b", anchor="Driver-a~20b")
    page = SearchPage(url=URL, name="Driver", entries=(section("Driver", odd),))

    assert [["a b", "Driver-a~20b"]] == index(page)["pages"][0][6][0][3]


def test_text_stands_once_and_is_numbered_when_it_comes_again():
    page = SearchPage(
        url=URL, name="Driver", text="One.", entries=(section("Driver", field("Driver", "a", "Two."), text="One."),)
    )

    assert {"texts": ["One.", "Two."], "says": [0, 1, 0]} == {name: index(page)[name] for name in ("texts", "says")}


def test_rest_of_the_texts_is_a_file_of_its_own():
    node = SearchPage(url=NODE, name="Node", text="First.", rest="Second.")
    files = build_search_files([node], parse_glossary(COLUMNS))

    assert "Second." not in files[INDEX].decode()
    assert ["Second."] == json.loads(files[TEXTS])["texts"]


def test_the_stamp_of_both_files_follows_the_entries_and_not_their_wording():
    def stamp(names, url=URL, text=""):
        fields = [field("Driver", name, text) for name in names]
        first, second = encode_pages([SearchPage(url=url, name=text, rest=text, entries=(section("Driver", *fields),))])
        assert first["stamp"] == second["stamp"]
        return first["stamp"]

    assert stamp("ab") == stamp("ab", text="Reworded.")
    assert len({stamp("ab"), stamp("a"), stamp("abc"), stamp("ac"), stamp("ba"), stamp("ab", url=NODE)}) == 6


def test_everyday_words_are_downloaded_with_the_texts_and_are_not_terms():
    glossary = parse_glossary("en,pos,term,search_synonyms\ndelete,search,,lösch*;entfern*\n")
    files = build_search_files([SearchPage(url=NODE, name="Node")], glossary)

    assert glossary.terms == ()
    assert json.loads(files[INDEX])["glossary"] == []
    assert json.loads(files[TEXTS])["words"] == {"synonyms": [], "translations": [["delete", "lösch*", "entfern*"]]}


@pytest.mark.parametrize(("api", "is_known"), [("apps/v1", True), ("fleet.example.com/v1", False)])
def test_only_a_built_in_kind_gets_the_words_of_a_kubernetes_concept(api, is_known):
    page = SearchPage(url=NODE, name="DaemonSet", aliases=("daemonsets",), apis=(api,))
    words = json.loads(build_search_files([page], parse_glossary(COLUMNS))[TEXTS])["words"]

    assert any("every node" in row for row in words["synonyms"]) == is_known


def test_field_knows_the_entry_of_its_type_and_its_shape():
    specs = SearchEntry(kind="field", name="specs", anchor="Driver-specs", type=f"{URL}#DriverSpec", shape="[]")
    page = SearchPage(src_uri=URL, name="Driver", entries=(section("Driver", specs), section("DriverSpec")))

    assert [3 * 3 + 1] == index(page)["pages"][0][6][0][4]


def test_mark_names_the_entries_that_have_it():
    marked = SearchEntry(kind="field", name="a", anchor="Driver-a", badges=(SearchBadge(name="alpha", warning=True),))
    page = SearchPage(url=URL, name="Driver", entries=(section("Driver", field("Driver", "b"), marked),))

    assert [["alpha", 1, 3]] == index(page)["marks"]


def test_newest_version_of_a_kind_comes_before_the_older_ones():
    older = SearchPage(url="reference/a/node-v1beta1/", name="Node", older=True)
    files = build_search_files([older, SearchPage(url=NODE, name="Node")], parse_glossary(COLUMNS))

    assert [NODE, older.url] == [page[0] for page in json.loads(files[INDEX])["pages"]]


def test_glossary_gives_the_browser_words_and_forms():
    rows = "pod,noun,под,,,,nom=под;gen=пода,\ndeprecated,adj,застаріле (поле),,,,,\n"

    assert [["pod", "под", "", "пода"], ["deprecated", "застаріле", ""]] == encode_glossary(
        parse_glossary(COLUMNS + rows)
    )


def test_reading_of_a_latin_name_is_its_word():
    columns = COLUMNS.replace("forms", "reading")

    assert [["Pod", "파드", ""]] == encode_glossary(parse_glossary(f"{columns}Pod,kind,,,,,파드,\n"))


def test_browser_knows_what_else_people_say_and_how_words_begin():
    columns = COLUMNS.replace("note", "note,said")
    rows = "object,noun,обʼєкт,обʼєкт,об['’]єкт;річ\\b,,,,предмет\n"

    assert [["object", "обʼєкт", "обєкт|обєкт|річ$"], ["object", "предмет", ""]] == encode_glossary(
        parse_glossary(columns + rows)
    )


def test_scripts_run_under_a_strict_content_policy():
    for name in (WORKER, *SCRIPTS):
        script = (bundled_path("templates", "theme") / name).read_text(encoding="utf-8")

        assert "eval(" not in script
        assert "Function(" not in script
        assert "http" not in script


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The built site of a project with a page that is not to be found."""
    project = new_project(tmp_path_factory.mktemp("search"))
    for locale in project.locales:
        write_files(
            project.project / "docs" / locale,
            {
                "guides/hidden.md": "---\nsearch: {exclude: true}\n---\n\n# Hidden\n",
                "guides/unindexed.md": "---\nrobots: noindex\n---\n\n# Unindexed\n",
            },
        )
    assert build_site(project, strict=True).published
    return project.site_dir


def test_what_the_first_query_transfers_is_there(site: Path):
    listed = json.loads((site / "uk" / FIRST_QUERY).read_text(encoding="utf-8"))

    assert [INDEX, WORKER, *SCRIPTS] == listed
    assert all((site / "uk" / name).is_file() for name in listed)


def test_pages_name_our_worker_and_the_theme_has_nothing_to_load(site: Path):
    page = (site / "uk/reference/storage/node-v1/index.html").read_text(encoding="utf-8")

    assert '"search": "../../../assets/search/worker.js"' in page
    assert [] == json.loads((site / "uk" / THEME_INDEX).read_text(encoding="utf-8"))["docs"]
    assert WORKER in (site / "uk/404.html").read_text(encoding="utf-8")


def test_pages_that_ask_not_to_be_found_are_not(site: Path):
    urls = [page[0] for page in json.loads((site / "en" / INDEX).read_text(encoding="utf-8"))["pages"]]

    assert "guides/start/" in urls
    assert "" in urls
    assert "guides/hidden/" not in urls
    assert "guides/unindexed/" not in urls


def test_older_version_is_marked(site: Path):
    pages = json.loads((site / "en" / INDEX).read_text(encoding="utf-8"))["pages"]

    assert {NODE: 0, "reference/storage/node-v1beta1/": 1} == {page[0]: page[5] for page in pages if page[1] == "Node"}


def test_site_without_the_themes_search_has_none(tmp_path: Path):
    project = new_project(tmp_path, {}, locales=("en",))
    config = project.project / "mkdocs.yml"
    lines = config.read_text(encoding="utf-8").splitlines(keepends=True)
    start = lines.index("  search:\n")
    end = lines.index("  apiglot: {}\n")
    config.write_text("".join(lines[:start] + lines[end:]), encoding="utf-8")

    assert build_site(project, strict=True).published
    assert not (project.site_dir / "en/search").exists()


def test_term_is_named_by_its_code_span_only_if_it_starts_with_one():
    terms = '<dt id="a"><code>size</code> integer</dt><dt id="b"><em>default <code>1</code></em></dt>'
    [heading] = index_html(f'<h2 id="terms">Terms</h2><dl>{terms}</dl>', "").entries

    assert [each.name for each in heading.children] == ["size", "default 1"]
