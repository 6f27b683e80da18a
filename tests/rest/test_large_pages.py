"""Tags, operations and types that are too large for one page."""

import json
import re

import lxml.html
import polib
import pytest
from apiglot.bundled import bundled_path
from apiglot.document.rest.large_tags import name_operation_pages
from apiglot.document.structure.outline import build_outline

from tests.guest.hosts import HOSTS, run, write_files
from tests.rest.large import CEILING, OPERATIONS, TEXT, describe_kilns, describe_object
from tests.rest.pages import OK, describe_api, json_body, ref, render, text_of
from tests.sources import build

KILNS = "reference/operations/kilns"


def list_pages(document):
    return [page.src_uri for page in build_outline(build.api(build.document(document))).pages]


def list_links(root):
    return [link.get("href") for link in root.iter("a")]


def build_site(apiglot, folder, document):
    """Return the HTML of the English pages by their URL, without the print views."""
    (folder / "api.json").write_text(json.dumps(document))
    result = apiglot("build", folder / "api.json", "--site", folder / "site", "--strict")
    assert result.exit_code == 0, result.output
    root = folder / "site/en"
    paths = (path for path in root.rglob("index.html") if "print" not in path.parts)
    return {path.parent.relative_to(root).as_posix(): path.read_bytes() for path in paths}


def test_only_a_large_tag_gets_a_page_for_each_operation():
    pages = list_pages(describe_kilns())

    assert f"{KILNS}.md" in pages
    assert len([page for page in pages if page.startswith(f"{KILNS}/")]) == OPERATIONS + 2
    assert not [page for page in pages if "/clay/" in page]
    assert not [page for page in list_pages(describe_kilns(3)) if page.startswith(f"{KILNS}/")]


def test_a_tag_that_has_become_a_little_smaller_redirects_its_subpages():
    outline = build_outline(build.api(build.document(describe_kilns(14))))

    assert f"{KILNS}/get-part1.md" not in [page.src_uri for page in outline.pages]
    assert {each.uri: each.target for each in outline.redirects}[f"{KILNS}/get-part1/"] == f"{KILNS}.md"


@pytest.mark.parametrize(("count", "is_split"), [(30, False), (31, True)])
def test_a_tag_is_split_at_the_same_size_as_in_release_0_6(count, is_split):
    operation = {"description": "Hot. " * 1800, "requestBody": json_body({}, example={"heat": 900}), "responses": OK}

    pages = list_pages(describe_api({f"/kilns/{number:03}": {"put": operation} for number in range(count)}))

    assert (f"{KILNS}/put-kilns-000.md" in pages) == is_split


def test_the_code_samples_of_an_author_count_towards_the_size_of_a_tag():
    document = describe_kilns(3)
    code = "".join(f'kiln.set("shelf{n}", {n})\n' for n in range(2000))
    for number in range(3):
        document["paths"][f"/part{number}"]["get"]["x-codeSamples"] = [{"lang": "Python", "source": code}]

    assert f"{KILNS}/get-part1.md" in list_pages(document)


@pytest.mark.slow
def test_the_sidebar_of_a_large_tag_marks_deprecated_operations(apiglot, tmp_path):
    document = describe_kilns()
    document["paths"]["/part3"]["get"]["deprecated"] = True

    page = lxml.html.fromstring(build_site(apiglot, tmp_path, document)[f"{KILNS}/get-part1"])

    (mark,) = page.find_class("md-nav--primary")[0].find_class("deprecated")
    assert text_of(mark.getprevious()) == "Read part 3"


def test_the_index_keeps_the_anchors_of_its_operations():
    index = render(describe_kilns(), "operations/kilns")

    assert index.get_element_by_id("get-part3").get("href") == "kilns/get-part3.md"
    assert index.xpath("//h2/@id") == ["Operations", "Webhooks-and-callbacks"]


def test_links_lead_straight_to_the_page_of_an_operation():
    clay = list_links(render(describe_kilns(), "operations/clay"))
    fire = list_links(render(describe_kilns(), "operations/kilns/post-fire"))
    firing = list_links(render(describe_kilns(), "definitions/firing"))

    assert {"kilns/get-part1.md#get-part1", "kilns.md", "kilns/post-fire.md#post-fire"} <= set(clay)
    assert any(link.startswith("post-onDone") for link in fire)
    assert "../operations/kilns/get-part2.md#get-part2" in firing


def test_an_override_for_tags_also_lays_out_the_page_of_an_operation(tmp_path):
    loop = "{% for each in page.operations %}Ours: {{ each.path }}{% endfor %}"
    (tmp_path / "operations.md.j2").write_text("{{ md.front_matter(page.title, page.blocks) }}\n" + loop)

    assert "Ours: /part1" in text_of(render(describe_kilns(), "operations/kilns/get-part1", tmp_path))
    assert render(describe_kilns(), "operations/kilns/get-part1").xpath("//h1/@id") == ["get-part1"]


def test_names_of_pages_are_short_and_distinct_on_any_file_system():
    anchors = ["get-a", "get-A", "get-" + "x" * 300, "get-" + "x" * 301]
    slugs = name_operation_pages(anchors)

    assert len({slug.lower() for slug in slugs.values()}) == len(anchors)
    assert max(map(len, slugs.values())) < 200
    assert name_operation_pages(reversed(anchors)) == slugs


@pytest.mark.slow
def test_an_operation_that_is_too_large_continues_on_further_pages(apiglot, tmp_path):
    options = {f"Option{n}": describe_object(100, prefix=f"option{n}x") for n in range(8)}
    rows = [{"id": number, "name": f"row{number}"} for number in range(5000)]
    operation = {
        "requestBody": json_body({"oneOf": list(map(ref, options))}),
        "responses": {"200": json_body({"type": "array", "items": {}}, example=rows)},
    }

    pages = build_site(apiglot, tmp_path, describe_api({"/kilns": {"post": operation}}, options))

    assert max(map(len, pages.values())) < CEILING
    own = [lxml.html.fromstring(html) for url, html in sorted(pages.items()) if url.startswith(f"{KILNS}/")]
    text = " ".join(map(text_of, own))
    assert len(own) > 1
    assert text.count(TEXT.strip()) == 800
    assert all(f'"{row["name"]}"' in text for row in rows[::100])
    assert "curl" in text_of(own[0])
    (link,) = own[0].xpath("//details[contains(@class, 'moved')]//a[@id='post-kilns-body-option-1-option0x99']")
    assert link.get("href") == "../post-kilns~part-2/#post-kilns-body-option-1-option0x99"


@pytest.mark.slow
def test_titles_of_alternatives_are_translated_on_a_continued_operation(apiglot, project):
    titles = {"Gas kiln": "Газова піч", "Wood kiln": "Дров'яна піч", "Solar kiln": "Сонячна піч"}
    options = [describe_object(2, TEXT * 50) | {"title": title} for title in titles]
    for option in options:
        option["properties"]["reading0"]["example"] = "hot " * 60_000
    operation = {"requestBody": json_body({"oneOf": options}), "responses": OK}
    (project / "api.json").write_text(json.dumps(describe_api({"/kilns": {"post": operation}})))
    assert apiglot("--project", project, "import", project / "api.json", "--update").exit_code == 0
    catalog = polib.pofile(str(project / "locales/uk/LC_MESSAGES/common.po"))
    for english, translation in titles.items():
        catalog.find(english).msgstr = translation
    catalog.save()

    assert apiglot("--project", project, "generate").exit_code == 0

    first, *further = (path.read_text() for path in sorted((project / f"docs/uk/{KILNS}").iterdir()))
    assert any(line.startswith("## ") and "піч" in line for page in further for line in page.splitlines())
    for page in (first, *further):
        assert not [title for title in titles if title in page]


@pytest.mark.slow
@pytest.mark.parametrize("shape", ["fields", "alternatives", "inline"])
def test_a_large_page_of_types_gets_subpages(apiglot, tmp_path, shape):
    types = [describe_object(30, TEXT * 3, f"type{n}x") for n in range(14)]
    schema = (
        {"oneOf": types} if shape == "alternatives" else {"properties": {f"f{n}": of for n, of in enumerate(types)}}
    )
    document = describe_api({"/kilns": {"get": {"responses": {"200": json_body(ref("Kiln"))}}}}, {"Kiln": schema})
    if shape == "inline":
        paths = {f"/kilns/{n}": {"put": {"requestBody": json_body(of), "responses": OK}} for n, of in enumerate(types)}
        document = describe_api(paths)

    pages = build_site(apiglot, tmp_path, document)

    assert max(map(len, pages.values())) < CEILING
    definitions = (html for url, html in pages.items() if url.startswith("reference/definitions/"))
    assert sum(html.count(b"29: The reading") for html in definitions) == len(types)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("format_", "index", "link"),
    [("markdown", "kilns.md", "(kilns/get-part3.md#"), ("hugo", "kilns/_index.md", 'ref "get-part3#')],
)
def test_exports_have_the_index_and_its_subpages(apiglot, tmp_path, format_, index, link):
    (tmp_path / "api.json").write_text(json.dumps(describe_kilns()))

    result = apiglot("generate", tmp_path / "api.json", "--format", format_, "--output", tmp_path / "out")

    assert result.exit_code == 0, result.output
    (folder,) = (tmp_path / "out").rglob("operations")
    assert '<a id="get-part3"></a>Read part 3' in (folder / index).read_text()
    assert link in (folder / index).read_text()
    assert "GET /part3" in (folder / "kilns/get-part3.md").read_text()


@pytest.mark.slow
def test_a_host_site_lists_the_tag_and_not_its_operations(tmp_path):
    config = "site_name: Kilns\ntheme: {name: material, font: false}\nplugins: [{apiglot: {sources: [api.json]}}]\n"
    home = f"# Home\n\n[Read]({KILNS}.md#get-part3)\n"
    write_files(tmp_path, {"mkdocs.yml": config, "docs/index.md": home, "api.json": json.dumps(describe_kilns())})

    run(tmp_path, HOSTS["bare"].program, "build", "--strict")

    page = lxml.html.parse(tmp_path / f"site/{KILNS}/get-part3/index.html")
    assert [text_of(each).rstrip("¶") for each in page.xpath("//h1")] == ["Read part 3"]
    assert page.xpath("//article//a[@href='../']/text()") == ["Kilns"]
    assert "Read part 4" not in text_of(page.getroot())


def test_no_style_makes_the_frame_of_a_page_depend_on_its_content():
    """With `:has()` on such an element, the browser restyles the whole page for each button that a script adds."""
    frame = re.compile(r"(?<![\w.-])(?:html|body|main|article|\.md-(?:container|main|content)(?:__inner)?):has\(")
    styles = list(bundled_path("templates/theme/assets").glob("*.css"))

    assert styles
    assert [style.name for style in styles if frame.search(style.read_text(encoding="utf-8"))] == []


@pytest.mark.slow
@pytest.mark.parametrize("is_host", [True, False], ids=["host site", "own site"])
def test_a_link_to_a_field_of_a_moved_operation_stays_valid(apiglot, tmp_path, is_host):
    guide = f"# Guide\n\n[Door]({KILNS}.md#post-fire-body-fields-door) [Lid]({KILNS}.md#post-fire-body-fields-lid)\n"
    (tmp_path / "api.json").write_text(json.dumps(describe_kilns()))
    if is_host:
        config = "site_name: Kilns\nvalidation: {anchors: warn}\nplugins: [{apiglot: {sources: [api.json]}}]\n"
        write_files(tmp_path, {"mkdocs.yml": config, "docs/index.md": guide})
        output = run(tmp_path, HOSTS["bare"].program, "build").stderr
    else:
        assert apiglot("init", tmp_path / "own", tmp_path / "api.json", "--locales", "en").exit_code == 0
        write_files(tmp_path, {"own/docs/en/guide.md": guide})
        output = apiglot("--project", tmp_path / "own", "build").output

    assert "#post-fire-body-fields-lid" in output
    assert "#post-fire-body-fields-door" not in output
