"""Each plugin alone does what it does in plain MkDocs, and those that cannot work say so."""

import re
from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from tests.guest.hosts import read_page
from tests.site.plugins.sites import GUIDES, Setup, build, find_lost_reference, read_section, write_project
from tests.site.projects import contents

pytestmark = pytest.mark.plugins

CASES = yaml.safe_load(Path(__file__).with_name("cases.yaml").read_text(encoding="utf-8"))


def read_setup(name):
    case = CASES[name]
    plugins = case.get("plugins", {name: case.get("options", {})})
    return Setup(plugins, case.get("text", ""), case.get("files", {}), case.get("settings", {}))


def find_mismatches(site, case):
    patterns = {f"{guide}/index.html": case.get("guides", "") for guide in GUIDES} | case.get("outputs", {})
    texts = {glob: "".join(path.read_text(encoding="utf-8") for path in site.glob(glob)) for glob in patterns}
    return [glob for glob, pattern in patterns.items() if not re.search(pattern, texts[glob], re.DOTALL)]


@pytest.mark.parametrize("name", CASES)
@pytest.mark.repeats("test_guides_match_plain_mkdocs")
def test_a_plugin_works_as_in_plain_mkdocs(ferry, tmp_path, name):
    plain = write_project(ferry, tmp_path / "plain", read_setup(name), is_plain=True)
    project = write_project(ferry, tmp_path / "project", read_setup(name))

    build(plain, "mkdocs")
    result = build(project)

    assert "NavPluginOrder" not in result.stderr
    for site in (plain / "site", project / "site/en", project / "site/uk"):
        assert [] == find_mismatches(site, CASES[name]), site
    for guide in GUIDES:
        assert read_section(plain / "site", guide) == read_section(project / "site/en", guide)
    assert [] == find_lost_reference(ferry, project)


@pytest.mark.parametrize("name", ["awesome-nav", "awesome-pages", "group", "llmstxt", "print-site", "section-index"])
@pytest.mark.repeats("test_the_position_of_apiglot_changes_no_file")
def test_a_plugin_can_come_before_apiglot(ferry, tmp_path, name):
    setup = read_setup(name)
    first = write_project(ferry, tmp_path / "first", setup)
    last = write_project(ferry, tmp_path / "last", replace(setup, plugins=setup.plugins | {"apiglot": {}}))

    build(first)
    build(last)

    assert contents(first / "site") == contents(last / "site")


READS_DOCS_FOLDER = {
    "include-markdown": Setup({"include-markdown": {}}, text='{% include-markdown "port.css" %}'),
    "minify": Setup(
        {"minify": {"minify_css": True, "cache_safe": True, "css_files": ["port.css"]}},
        settings={"extra_css": ["port.css"]},
    ),
    "table-reader": Setup({"table-reader": {}}, text="{{ read_raw('port.css') }}"),
}


@pytest.mark.parametrize("name", READS_DOCS_FOLDER)
@pytest.mark.ci_cases(name=["minify"])
def test_a_plugin_that_misses_a_borrowed_file_is_named_with_that_file(ferry, tmp_path, name):
    setup = replace(READS_DOCS_FOLDER[name], files={"docs/en/port.css": "p { color: teal; }"})

    result = build(write_project(ferry, tmp_path / "project", setup), check=False)

    assert 3 == result.returncode
    assert re.search(rf"the plugin {name} failed in on_\w+: .*port\.css", result.stderr)


PROTECTED = {"docs/en/partners.md": "---\npassword: a-long-made-up-phrase-71\n---\n# Partners\n"}


@pytest.mark.parametrize(
    ("program", "plugins"),
    [("apiglot", {"encryptcontent": {}}), ("mkdocs", {"group": {"enabled": True, "plugins": ["encryptcontent"]}})],
)
@pytest.mark.ci_cases(program=["apiglot"])
def test_encryptcontent_is_refused(ferry, tmp_path, program, plugins):
    project = write_project(ferry, tmp_path / "project", Setup(plugins, files=PROTECTED))

    result = build(project, program, check=False)

    assert result.returncode
    assert "mkdocs.yml: the plugin encryptcontent is not supported" in result.stderr
    assert {} == contents(project / "site")


@pytest.mark.repeats("test_encryptcontent_is_refused")
def test_encryptcontent_is_accepted_if_it_is_disabled(ferry, tmp_path):
    project = write_project(ferry, tmp_path / "project", Setup({"encryptcontent": {"enabled": False}}))

    assert 0 == build(project, check=False).returncode


@pytest.mark.parametrize("before", ["search", "awesome-pages"])
@pytest.mark.ci_cases(before=["awesome-pages"])
def test_section_index_keeps_the_order_and_titles_of_the_reference(ferry, tmp_path, before):
    setup = Setup({before: {}, "section-index": {}}, files={"docs/en/guide/index.md": "# On board\n"})
    project = write_project(ferry, tmp_path / "project", setup)

    def list_links(root):
        links = read_page(root / "site/uk", "").find_class("md-nav--primary")[0].iter("a")
        return [(link.get("href"), link.text_content().strip()) for link in links]

    build(project)

    assert [*list_links(ferry), ("guide/", "On board")] == list_links(project)


def test_a_plugin_that_saves_markdown_publishes_generated_text_unchanged(ferry, tmp_path):
    project = write_project(ferry, tmp_path / "project", Setup({"llmstxt-md": {}}))

    build(project)

    for name in ("reference/index.md", "reference/operations/tickets.md"):
        written = (project / "docs/uk" / name).read_text(encoding="utf-8").split("---\n", 2)[2]
        assert written.strip() in (project / "site/uk/llms-full.txt").read_text(encoding="utf-8")
    assert "`{{ port }}`" in (project / "site/uk/index.md").read_text(encoding="utf-8")
