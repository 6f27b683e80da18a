"""The plugin's settings, navigation and errors, in MkDocs builds with a minimal theme."""

import json
import re

import pytest
import yaml
from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.exceptions import Abort

from tests.guest.hosts import CRDS, MATERIAL, find_broken_links, read_page, write_files
from tests.security.documents import crd, openapi
from tests.security.reading import PageReader
from tests.support.pottery import KILN_CRD, write_large_crd

THEME = """<!doctype html><meta charset="utf-8">
<nav>{% for item in nav recursive %}{{ item.title }}{% if item.children %}({{ loop(item.children) }}){% endif %}
{%- if not loop.last %}, {% endif %}{% endfor %}</nav>
<footer>{{ page.next_page.title }}</footer><main>{{ page.content }}</main>"""
FIRING = "reference/pottery/firing-v1"
LIGHTS = "Lamp, Lamp v1beta1, SunsetTimer, Common query parameters"


@pytest.fixture
def build_site(tmp_path):
    def run(options=None, files=None, language="en", **config):
        config = {
            "site_name": "Site",
            "theme": {"name": None, "custom_dir": "theme", "language": language},
            "plugins": [{"apiglot": {"sources": [str(CRDS)]} | (options or {})}],
            "validation": {"anchors": "warn", "omitted_files": "warn"},
        } | config
        pages = {"docs/index.md": "# Home", "docs/faq.md": "# FAQ"} | (files or {})
        write_files(tmp_path, pages | {"theme/main.html": THEME, "mkdocs.yml": yaml.safe_dump(config)})
        loaded = load_config(str(tmp_path / "mkdocs.yml"), strict=True)
        build(loaded)
        run.config = loaded
        return tmp_path / "site"

    return run


@pytest.mark.parametrize(
    ("nav", "expected"),
    [
        (None, f"Home, FAQ, API reference(API groups, {LIGHTS})"),
        (["index.md", {"CRDs": "api/v1/index.md"}, "faq.md"], f"Home, CRDs(CRDs, {LIGHTS}), FAQ"),
        (
            ["index.md", {"More": ["api/v1/index.md", "faq.md"]}],
            f"Home, More(API reference(API groups, {LIGHTS}), FAQ)",
        ),
        (
            ["index.md", "api/v1/lights/lamp-v1.md", "faq.md"],
            f"Home, Lamp, FAQ, API reference(API groups, {LIGHTS.replace('Lamp, ', '')})",
        ),
    ],
)
def test_the_index_page_marks_the_place_in_the_navigation(build_site, nav, expected):
    site = build_site({"path": "api/v1/"}, nav=nav)
    assert expected == read_page(site, "").findtext(".//nav")
    assert read_page(site, "api/v1").findtext(".//footer").startswith("Lamp")
    assert [] == find_broken_links(site)


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        ([{"Our API": "old.md"}], f"Our API(Our API, {LIGHTS})"),
        ([{"Kinds": [{"A": "old.md"}, {"B": "deleted.md"}]}], f"Kinds(API groups, {LIGHTS})"),
        ([{"Old": ["old.md"]}, {"New": "reference/index.md"}], f"New(New, {LIGHTS})"),
    ],
)
def test_the_reference_takes_the_place_of_adopted_pages(build_site, entries, expected):
    files = {"docs/old.md": "# Old", "apiglot-adopted.yaml": "format: 1\npages: {old.md: {}, deleted.md: {}}"}

    site = build_site(files=files, nav=["index.md", *entries, "faq.md"])

    assert f"Home, {expected}, FAQ" == read_page(site, "").findtext(".//nav")


def test_each_of_several_groups_has_a_section(build_site):
    site = build_site({"sources": [str(CRDS), "kiln.json"]}, {"kiln.json": KILN_CRD})

    assert "SunsetTimer), Pottery(Pottery, Kiln" in read_page(site, "").findtext(".//nav")


@pytest.mark.parametrize(("pages", "links"), [(True, ["../reference/lights/sunset-timer-v1/"]), (False, [])])
def test_an_embedded_field_links_to_the_reference_if_the_site_has_it(build_site, pages, links):
    site = build_site({"pages": pages}, {"docs/faq.md": "::: apiglot Lamp.spec.timer"})
    assert links == sorted({href.split("#")[0] for href in read_page(site, "faq").xpath("//dd//a/@href")})
    assert pages == (site / "reference").exists()


@pytest.mark.parametrize(
    ("language", "shown", "heading"),
    [("uk_UA", "uk", "Поля"), ("de", "de", "Felder"), ("zh", "zh-Hans", "字段"), ("zh-TW", "en", "Fields")],
)
def test_labels_follow_the_sites_language_or_fall_back_to_english(build_site, language, shown, heading):
    (fragment,) = read_page(build_site(language=language), "reference/lights/lamp-v1").find_class("apiglot")
    assert (shown, heading) == (fragment.get("lang"), fragment.findtext("h2"))


def test_paths_are_relative_to_the_configuration_and_watched(build_site, tmp_path):
    sample = "{apiVersion: lights.example.org/v1, kind: Lamp, metadata: {name: porch}, spec: {brightness: 5}}"
    files = {"crds/a.yaml": CRDS.read_text(encoding="utf-8"), "samples/lamp.yaml": sample}
    site = build_site({"sources": "crds/*.yaml", "settings": {"examples": ["samples"]}}, files)
    assert "porch" in read_page(site, "reference/lights/lamp-v1").text_content()
    assert [str(tmp_path / "crds"), str(tmp_path / "samples")] == build_site.config.watch
    assert {"crds", "docs", "mkdocs.yml", "samples", "site", "theme"} == {path.name for path in tmp_path.iterdir()}


def test_a_page_with_the_same_directive_replaces_the_generated_one(build_site):
    site = build_site(files={"docs/reference/index.md": "::: apiglot page:index\n\nAsk us."})
    assert "Ask us." in read_page(site, "reference").text_content()
    assert [] == find_broken_links(site)


@pytest.mark.parametrize(
    ("options", "files", "message"),
    [
        (
            {},
            {"docs/faq.md": "---\na: b\n---\n::: apiglot Lmap"},
            "docs/faq.md:4: Lmap: Unknown kind. Did you mean 'Lamp'?",
        ),
        ({}, {"docs/reference.md": "# Mine"}, "reference.md has the same URL"),
        ({}, {"docs/reference/README.md": "# Mine"}, "Set the plugin's `path`"),
        ({"source": "x"}, {}, "did you mean sources?"),
        ({"sources": ["missing"]}, {}, "missing: "),
        ({"sources": []}, {}, "Set either `sources`"),
        ({"project": "."}, {}, "Set either `sources`"),
        ({"sources": None, "project": "docs"}, {}, "docs: No apiglot.yml found"),
        ({"sources": None, "project": "."}, {"apiglot.yml": ""}, "Run `apiglot sync`"),
        ({"path": "../api"}, {}, "inside docs_dir"),
        ({"pages": "never"}, {}, "Invalid option 'pages'"),
        ({"settings": {"hid": []}}, {}, "hide"),
    ],
)
def test_bad_input_stops_the_build_with_advice(build_site, caplog, options, files, message):
    with pytest.raises(Abort):
        build_site(options, files)
    assert message in caplog.text


@pytest.mark.slow
def test_markup_in_a_source_stays_text(build_site):
    site = build_site({"sources": "*.json"}, {"crd.json": json.dumps(crd()), "api.json": json.dumps(openapi())})
    pages = [PageReader(path.read_text(encoding="utf-8")) for path in site.rglob("*.html")]
    assert any("<script" in "".join(page.text) for page in pages)
    assert [] == [script for page in pages for script in page.scripts]
    assert [] == [fault for page in pages for fault in page.faults if not re.match("attribute data-", fault)]
    assert [] == find_broken_links(site)


@pytest.mark.slow
def test_a_split_kind_has_a_section_among_the_kinds(build_site, split_kind):
    site = build_site({"sources": ["crds"]}, split_kind | {"crds/kiln.json": KILN_CRD})

    navigation = read_page(site, "").findtext(".//nav")
    assert re.search(r"API groups, Firing\(Firing, [^()]*spec\.[^()]*\), Kiln", navigation), navigation


@pytest.fixture
def split_kind():
    firing = write_large_crd("Firing", branches=("bisque", "glaze", "raku"), description="Heat. " * 80)
    return {"crds/firing.json": firing}


@pytest.mark.slow
def test_a_split_kind_keeps_its_file_and_the_url_of_its_index_page(build_site, split_kind):
    links = {"docs/faq.md": f"[A]({FIRING}.md#Firing.spec.glaze-step1), [B]({FIRING}.md#Firing.spec.raku-step1)"}

    site = build_site({"sources": ["crds"]}, split_kind | links, use_directory_urls=False)

    assert 'url=../firing-v1.html"' in (site / FIRING / "index.html").read_text()
    assert (site / f"{FIRING}.html").is_file()


@pytest.mark.slow
def test_a_page_in_place_of_the_index_page_works_once_it_is_moved(build_site, split_kind, tmp_path, caplog):
    page = {f"docs/{FIRING}/index.md": "# Firing\n\nAsk us.\n\n::: apiglot page:pottery/firing-v1/index\n"}
    with pytest.raises(Abort):
        build_site({"sources": ["crds"]}, split_kind | page)
    assert f"is now {FIRING}.md. Move it there." in caplog.text

    (tmp_path / f"docs/{FIRING}/index.md").rename(tmp_path / f"docs/{FIRING}.md")
    text = read_page(build_site({"sources": ["crds"]}), FIRING).text_content()

    assert ("Ask us." in text, "spec.glaze" in text) == (True, True)


@pytest.mark.slow
def test_only_a_large_page_of_the_reference_loses_the_indentation_of_its_menus(build_site):
    firing = write_large_crd("Firing", branches=("bisque", "glaze"), description="Heat. " * 160)
    files = {"crds/firing.json": firing, "crds/kiln.json": KILN_CRD}

    site = build_site({"sources": ["crds"]}, files, theme=MATERIAL)

    pages = sorted((path.read_text() for path in site.rglob("index.html")), key=len)
    menus = [page.partition("<nav")[2].partition("<article")[0].rpartition("</nav>")[0] for page in pages]
    assert re.search(r"\n +<li", menus[0])
    assert "<li" in menus[-1]
    assert not re.search(r"\n +<", menus[-1])
