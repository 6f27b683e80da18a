"""An export can be read without Apiglot's field tree and styles, in either layout."""

import json
import re
from pathlib import Path

import lxml.html
import pytest
from apiglot import Output, Project
from apiglot.config import By, FormatName
from apiglot.document.structure.splitting import MAX_PAGE_SIZE

from tests.commands.publishing.exports.engines import check_links, read
from tests.support.host_engines import build_sphinx
from tests.support.operator_sources import Schema, crd, firing, glazes, kiln, obj, text, wheel, write_sources
from tests.support.small_sources import write

LAYOUTS = pytest.mark.parametrize("layout", ["full", "compact"])


def export(
    folder: Path, documents: list[Schema], layout: str, form: FormatName = "markdown", by: By = "kind"
) -> dict[str, str]:
    project = Project.from_sources(write_sources(folder / "sources", *documents), settings={"layout": layout})
    project.generate(output=Output(format=form, folder=str(folder / "out"), by=by))
    return {path.relative_to(folder / "out").as_posix(): path.read_text() for path in (folder / "out").rglob("*.md")}


@pytest.mark.parametrize("form", ["markdown", "hugo"])
@pytest.mark.parametrize("name", ["coolingSecondsAfterFiring", "cooling_seconds_after_firing"])
def test_a_name_is_whole_wherever_a_page_has_it(tmp_path: Path, form: FormatName, name: str):
    description = f"{name} delays the door. Set `{name}`, or see [{name}](https://example.org/)."
    spec = obj(description, **{name: obj(description, mode=text() | {"enum": [name]})})

    page = export(tmp_path, [crd("Kiln", spec)], "compact", form)["pottery/kiln-v1.md"]

    assert page.count("cooling") == page.count(name)
    assert re.search(rf"^## spec\.{name}( \{{#.*)?$", page, re.MULTILINE)


@pytest.mark.parametrize("form", ["markdown", "hugo"])
def test_types_and_headings_are_short_and_no_word_is_too_long_to_wrap(tmp_path: Path, form: FormatName):
    pages = export(tmp_path, [firing()], "full", form)
    # Hugo replaces its shortcodes before it reads the HTML.
    trees = [read(re.sub(r"\{\{< ref .*? >\}\}", "", page)) for page in pages.values()]

    labels = {label.text_content() for tree in trees for label in tree.xpath("//td[1]/em/a")}
    unwrapped = "//td//text()[not(ancestor::*[contains(@style, 'overflow-wrap')])]"
    words = [word for tree in trees for run in tree.xpath(unwrapped) for word in run.split()]

    assert {"object", "object array"} <= labels
    assert not any("." in label for label in labels)
    assert max(len(word) for word in words) <= 16
    assert not any(
        "spec.template.spec.affinity" in each.text_content().split()[0] for tree in trees for each in tree.iter("h2")
    )


@LAYOUTS
@pytest.mark.parametrize("spec", ["CoatingSpec", "GlazeSpec"])
def test_both_kinds_have_their_shared_spec_and_the_types_that_only_it_uses(tmp_path: Path, layout: str, spec: str):
    pages = export(tmp_path, [glazes(spec)], layout)

    for file in ("pottery/glaze-v1.md", "pottery/cluster-glaze-v1.md"):
        assert "The colour of the glaze." in pages[file]
        assert "What the bristles are made of." in pages[file]
        assert f'<a href="#{spec}">{spec}</a>' in pages[file]
        assert (layout == "compact") == ("The size of the grit." in pages[file])
    check_links({path: read(text) for path, text in pages.items()})


@pytest.mark.parametrize(("layout", "has_pages"), [("full", True), ("compact", False)])
def test_only_the_full_layout_keeps_the_pages_of_a_shared_spec(tmp_path: Path, layout: str, *, has_pages: bool):
    pages = export(tmp_path, [glazes()], layout, "hugo")

    assert has_pages == any("brush" in path for path in pages)


def test_inline_code_has_no_elements_because_docusaurus_would_make_it_a_block(tmp_path: Path):
    trees = [read(page) for page in export(tmp_path, [firing()], "full").values()]
    spans = [span for tree in trees for span in tree.iter("code")]

    assert not any(len(span) for span in spans)
    assert "overflow-wrap:anywhere" in {span.get("style") for span in spans}


def test_kinds_of_the_same_name_show_their_group(tmp_path: Path):
    documents = [wheel(), wheel("studio.pottery.m.crossplane.io"), kiln()]
    titles = ["Kiln v1", "Wheel v1 (studio.pottery.crossplane.io)", "Wheel v1 (studio.pottery.m.crossplane.io)"]

    page = read(export(tmp_path / "a", documents, "compact", by="all")["reference.md"])
    hugo = export(tmp_path / "b", documents, "compact", "hugo").values()

    assert titles == sorted(each.text_content() for each in page.iter("h2"))
    assert titles == sorted(each.text_content() for each in page.xpath("(//ul)[1]/li/a"))
    assert 1 == sum('title: "Wheel (studio.pottery.m.crossplane.io)"' in each for each in hugo)


@pytest.mark.slow
def test_sphinx_builds_every_export_without_a_warning_and_every_link_arrives(root: Path, tmp_path: Path):
    sources = write_sources(tmp_path / "sources", kiln(), wheel(), glazes())
    write(tmp_path, {".git/HEAD": "", "docs/conf.py": ""})
    projects = {layout: Project.from_sources(sources, settings={"layout": layout}) for layout in ("full", "compact")}
    projects["rest"] = Project.from_sources(root / "tools/example_rest.yaml")
    for name, project in projects.items():
        for by in ("kind", "group", "all"):
            project.generate(output=Output(format="markdown", folder=str(tmp_path / "docs/api" / name / by), by=by))

    site = build_sphinx(tmp_path / "docs")

    pages = {path: lxml.html.parse(path) for path in (site / "api").rglob("*.html")}
    between_pages = 0
    for path, page in pages.items():
        assert not page.xpath("//div[@class='sphinxsidebar']//a[@id]")
        for link in page.xpath("//div[@role='main']//a[not(starts-with(@href, 'http'))]/@href"):
            file, _, anchor = link.partition("#")
            target = pages[(path.parent / file).resolve() if file else path]
            assert not anchor or target.xpath("//*[@id=$id]", id=anchor), (path, link)
            between_pages += bool(file and anchor)
    assert between_pages


@pytest.mark.slow
def test_the_search_of_sphinx_has_whole_names(tmp_path: Path):
    write(tmp_path, {".git/HEAD": "", "docs/conf.py": ""})
    kinds = crd("StonewareKilnController", obj()), crd("Wheel", obj(kiln=text("Names a StonewareKilnController.")))
    project = Project.from_sources(write_sources(tmp_path / "sources", *kinds), settings={"layout": "compact"})
    project.generate(output=Output(format="markdown", folder=str(tmp_path / "docs/api")))

    script = (build_sphinx(tmp_path / "docs") / "searchindex.js").read_text()

    index = json.loads(script.removeprefix("Search.setIndex(").removesuffix(")"))
    assert "StonewareKilnController v1" in index["titles"]
    assert index["docnames"].index("api/pottery/wheel-v1") in index["terms"]["stonewarekilncontrol"]


@pytest.mark.slow
def test_the_smart_quotes_of_sphinx_leave_literals_alone(tmp_path: Path):
    rule, pattern = """self == 'a--b' || self == "..." || self == '`'""", r"^\d\.\\(a\|b)$"
    block = 'kiln fire \\\n  --cone "6|7"'
    description = f"Like the --dry-run flag, in C:\\.kiln:\n\n```\n{block}\n```"
    mode = text(description) | {"pattern": pattern, "x-kubernetes-validations": [{"rule": rule}]}
    spec = obj(description, mode=mode) | {"x-kubernetes-validations": [{"rule": "self.mode != 'x'"}]}
    write(tmp_path, {".git/HEAD": "", "docs/conf.py": ""})
    project = Project.from_sources(write_sources(tmp_path / "sources", crd("Kiln", spec)))
    project.generate(output=Output(format="markdown", folder=str(tmp_path / "docs/api")))

    page = lxml.html.parse(build_sphinx(tmp_path / "docs") / "api/pottery/kiln-v1.html").getroot()

    cell = page.xpath("//td[.//a[@id='Kiln.spec-mode']]/following-sibling::td")[0].text_content()
    for literal in (rule, pattern, block, "--dry-run", "C:\\.kiln"):
        assert literal in cell
    assert "self.mode != 'x'" in page.text_content()
    assert 2 == page.text_content().count(block)


def test_the_legend_explains_the_star_of_a_required_field(tmp_path: Path):
    project = Project.from_sources(write_sources(tmp_path / "sources", kiln()))

    project.generate(output=Output(format="markdown", folder=str(tmp_path / "api")))

    assert "<strong>required</strong> (<strong>&#42;</strong>)" in (tmp_path / "api/index.md").read_text()


def list_headings(folder: Path, spec: Schema) -> list[str]:
    page = read(export(folder, [crd("Kiln", spec)], "compact")["pottery/kiln-v1.md"])
    return [each.text_content() for each in page.iter("h2")]


def test_a_compact_page_is_depth_first(tmp_path: Path):
    spec = obj(shelves=obj(clearance=obj(height=text())), vent=obj(mode=text()))

    assert ["Kiln.spec", "spec.shelves", "shelves.clearance", "spec.vent"] == list_headings(tmp_path, spec)[1:5]


@pytest.mark.parametrize(("count", "title"), [(2, "ref0, ref1"), (4, "{name, policy}")])
def test_a_shared_shape_is_not_titled_after_one_of_its_fields(tmp_path: Path, count: int, title: str):
    fields = {f"ref{number}": obj(name=text("The name."), policy=text("The policy.")) for number in range(count)}

    assert title in list_headings(tmp_path, obj(**fields))


def test_a_shape_inside_a_shared_one_is_not_titled_after_one_of_its_parents(tmp_path: Path):
    reference = obj(policy=obj(resolve=text("When.")))

    headings = list_headings(tmp_path, obj(accountRef=reference, recipeRef=reference))

    assert ["Kiln.spec", "accountRef, recipeRef", "policy"] == headings[1:4]


def test_a_compact_page_has_the_spec_and_its_types_before_the_status(tmp_path: Path):
    source = crd("Kiln", obj(vent=obj(mode=text())))
    source["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["status"] = obj(phase=text())

    page = read(export(tmp_path, [source], "compact")["pottery/kiln-v1.md"])

    assert ["Kiln.spec", "spec.vent", "Kiln.status"] == [each.text_content() for each in page.iter("h2")][1:4]


def test_a_page_copies_shared_types_only_up_to_the_size_ceiling(tmp_path: Path):
    source = glazes()
    types, prefix = source["definitions"], "org.example.pottery.v1."
    for parent, name in (("Clay", "Sand"), ("Sand", "Silt")):
        types[prefix + parent]["properties"]["finer"] = {"$ref": f"#/definitions/{prefix}{name}"}
        types[prefix + name] = obj(**{name.lower(): text(f"All about {name}. {'x' * (MAX_PAGE_SIZE // 2)}")})

    pages = export(tmp_path, [source], "compact")

    page = pages["pottery/glaze-v1.md"]
    assert ("All about Sand." in page, "All about Silt." in page) == (True, False)
    assert len(page.encode()) < MAX_PAGE_SIZE
    assert "Silt" in {link.text for link in read(page).xpath("//a[contains(@href, '.md')]")}
    check_links({path: read(text) for path, text in pages.items()})


def test_a_compact_page_explains_its_stars_and_its_group_has_its_real_name(tmp_path: Path):
    pages = export(tmp_path, [crd("Kiln", obj("", ("cone",), cone=text()), "pottery.potteryworks.com")], "compact")

    assert "The field must be set" in pages["pottery/kiln-v1.md"]
    assert "# pottery.potteryworks.com\n" in pages["pottery/index.md"]


def test_the_page_of_a_type_that_other_kinds_use_keeps_its_url(tmp_path: Path):
    assert any("clay" in path for path in export(tmp_path, [glazes()], "compact"))


def test_a_cell_keeps_the_lists_of_a_go_comment_beside_the_values(tmp_path: Path):
    boarding = text('Who may board:\n<ul>\n<li>\nOpen: anyone, as in {"class": "deck"}.\n</li>\n</ul>')
    weather = text("In a storm:\n\n- Stay: wait | no refund.\n- Sail: leave.") | {"enum": ["Stay", "Sail"]}
    choice = {"oneOf": [{"required": ["inline"]}, {"required": ["reference"]}]}
    spec = obj(boarding=boarding, weather=weather, berth=obj(inline=text(), reference=text()) | choice)

    page = read(export(tmp_path, [crd("Ferry", spec)], "compact")["pottery/ferry-v1.md"])

    items = [item.text_content() for item in page.xpath("//td//li")]
    assert ['Open: anyone, as in {"class": "deck"}.', "Stay: wait | no refund.", "Sail: leave."] == items
    assert "Valid values: Stay, Sail" in page.text_content()
    assert "Exactly one of inline, reference must be set" in page.text_content()
