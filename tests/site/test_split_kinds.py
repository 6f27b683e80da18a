"""A kind keeps its file when it grows into several pages, and the URLs that it had as an index page still work."""

import lxml.html
import pytest

from tests.compat.editing import replace_text
from tests.guest.hosts import find_with_plugins, run
from tests.support.command_line import run_apiglot
from tests.support.pottery import write_large_crd
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

KIND = "reference/pottery/firing-v1"


@pytest.fixture
def project(tmp_path):
    firing = write_large_crd("Firing", branches=("bisque", "glaze", "raku"), description="Heat. " * 80)
    write(tmp_path, {"firing.json": firing})
    run_apiglot("init", ".", "firing.json", "--locales", "en", cwd=tmp_path)
    replace_text(tmp_path / "apiglot.yml", "layout: compact", "layout: full")  # That one shows equal types once.
    run_apiglot("sync", cwd=tmp_path)
    return tmp_path


def link_to(project, file):
    nav = f"nav: [index.md, guide.md, {file}]\n"
    link = f"[A step]({file}#Firing.spec.glaze-step1), [another]({file}#Firing.spec.raku-step1)"
    write(project, {"docs/en/guide.md": f"# Guide\n\n{link}\n", "mkdocs.en.yml": nav})


def test_links_to_the_fields_of_a_split_kind_name_its_usual_file(project):
    link_to(project, f"{KIND}.md")

    run_apiglot("check", cwd=project)
    run_apiglot("build", "--strict", cwd=project)

    assert list((project / "docs/en" / KIND).glob("*.md"))


def test_the_sidebar_has_the_subpages_below_the_kind_and_the_contents_of_the_current_one(project):
    run_apiglot("build", "--strict", cwd=project)

    (sidebar,) = (
        lxml.html.parse(project / "site/en" / KIND / "glaze/index.html").getroot().find_class("md-nav--primary")
    )
    links = [" ".join(link.text_content().split()) for link in sidebar.iter("a")]
    start = links.index("Firing")
    # A phone has no other table of contents.
    assert ["Firing", "spec.bisque", "spec.glaze", "Firing.spec.glaze"] == links[start : start + 4]


def test_check_names_the_file_for_a_link_to_the_index_page(project):
    link_to(project, f"{KIND}/index.md")

    failed = run_apiglot("check", exit_code=None, cwd=project)

    advised = [line for line in failed.output.splitlines() if f"{KIND}.md" in line]
    assert (failed.exit_code, len(advised)) == (1, 3), failed.output
    link_to(project, f"{KIND}.md")
    run_apiglot("check", cwd=project)


@pytest.mark.plugins
@pytest.mark.parametrize(
    ("plugins", "entry"), [(["literate-nav", "section-index"], "API: reference/"), (["awesome-pages"], "...")]
)
def test_a_plugin_that_lists_folders_shows_the_kind_once(project, plugins, entry):
    replace_text(
        project / "mkdocs.yml", "  apiglot: {}\n", "".join(f"  {name}: {{}}\n" for name in ["apiglot", *plugins])
    )
    write(project, {"mkdocs.en.yml": f"nav:\n- index.md\n- {entry}\n"})

    run(project, find_with_plugins("apiglot"), "build", "--strict")

    page = lxml.html.parse(project / "site/en" / KIND / "index.html").getroot()
    [kind] = page.find_class("md-nav--primary")[0].xpath(
        ".//li[starts-with(normalize-space(a | div | label), 'Firing')]"
    )
    assert kind.xpath("nav//a[starts-with(normalize-space(), 'spec.')]")


def test_without_directory_urls_the_index_page_redirects(project):
    write(project, {"mkdocs.en.yml": "use_directory_urls: false\n"})

    run_apiglot("build", "--strict", cwd=project)

    assert 'url=../firing-v1.html"' in (project / "site/en" / KIND / "index.html").read_text()
    assert "Firing.spec" in (project / f"site/en/{KIND}.html").read_text()


@pytest.mark.parametrize(("format_", "index"), [("markdown", "index.md"), ("hugo", "_index.md")])
def test_an_export_keeps_its_index_page(project, format_, index):
    run_apiglot("generate", "--format", format_, "--output", "out", cwd=project)

    assert [f"firing-v1/{index}"] == [
        f"{path.parent.name}/{path.name}" for path in (project / "out").rglob("firing-v1/*index.md")
    ]
    assert not list((project / "out").rglob("firing-v1.md"))
