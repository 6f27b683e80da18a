"""A site with Material's usual settings converts only changed pages, and still equals a cold build."""

import shutil

import pytest
from apiglot import Project
from apiglot.site.locale.worker import build_locale
from apiglot.site.records import WorkerNeededError
from mkdocs.structure.pages import Page

from tests.i18n.catalog_guides import create_guides, translate
from tests.i18n.projects import run
from tests.site.projects import contents, new_project, write_files
from tests.support.installed_commands import ROOT

pytestmark = pytest.mark.slow

SETTINGS = """site_name: Lamps
theme: {name: material, custom_dir: overrides}
plugins: [search, apiglot]
validation: {anchors: warn}
markdown_extensions:
  - codehilite
  - pymdownx.snippets: {auto_append: ["terms.txt:2:"]}
  - markdown.extensions.abbr
  - pymdownx.superfences:
      custom_fences: [{name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ""}]
  - pymdownx.emoji:
      emoji_index: !!python/name:material.extensions.emoji.twemoji
      emoji_generator: !!python/name:material.extensions.emoji.to_svg
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: !ENV [SLUG_CASE, lower]}}
"""
TEASER = '{% extends "base.html" %}{% block announce %}{{ page.next_page.content if page.next_page }}{% endblock %}'
FILES = {
    "mkdocs.yml": SETTINGS,
    "overrides/style.css": "",
    "docs/terms.txt": "Keep these sorted.\n*[LED]: Diode\n",
    "docs/en/a.md": "# First\n\nAn LED :material-lamp:.\n\n## Big Lamps\n\n[Next](b.md#second)\n",
    "docs/en/b.md": '# Second\n\n--8<-- "note.txt"\n',
    "docs/en/c.md": "# Third\n\nText.\n",
    "docs/note.txt": "A note.\n",
}


@pytest.fixture
def project(tmp_path):
    Project.create(tmp_path, locales=["en"])
    write_files(tmp_path, FILES)
    return tmp_path


@pytest.fixture
def converted(monkeypatch):
    """The pages that Python-Markdown converts."""
    names, render = [], Page.render

    def record(page, config, files):
        names.append(page.file.src_uri)
        render(page, config, files)

    monkeypatch.setattr(Page, "render", record)
    return names


def assert_equals_cold_build(project, report):
    incremental = contents(project / "site")
    shutil.rmtree(project / ".apiglot/cache")
    assert report.warnings == Project.load(project).build().warnings
    assert incremental == contents(project / "site")


def stamp_pages(project):
    return {page.relative_to(project).as_posix(): page.stat().st_ino for page in project.glob("site/*/**/*.html")}


@pytest.mark.parametrize(
    ("override", "edit", "page"),
    [
        ({"overrides/main.html": TEASER}, {"docs/en/c.md": "# Third\n\nOther text.\n"}, "c.md"),
        ({}, {"docs/en/c.md": "# Renamed\n\nText.\n"}, "c.md"),
        ({}, {"docs/note.txt": "Another note.\n"}, "b.md"),
    ],
    ids=["text that an override shows on another page", "title", "snippet"],
)
def test_only_the_edited_page_is_converted(project, converted, override, edit, page):
    write_files(project, override)
    Project.load(project).build()
    converted.clear()
    write_files(project, edit)

    report = Project.load(project).build()

    assert [page] == converted
    assert_equals_cold_build(project, report)


def test_a_reference_on_the_slow_route_keeps_its_unchanged_pages(project):
    Project.load(project).import_sources(ROOT / "tests/specs/lamp.yaml")
    Project.load(project).build()
    before = stamp_pages(project)
    write_files(project, {"model/overlay/light/lamp-v1.yaml": "texts:\n  Lamp.spec.watts: Up to 60.\n"})

    report = Project.load(project).build()

    kept = {page for page, stamp in stamp_pages(project).items() if stamp == before[page]}
    assert {"site/en/b/index.html", "site/en/reference/light/index.html"} <= kept
    assert "site/en/reference/light/lamp-v1/index.html" not in kept
    assert_equals_cold_build(project, report)


def exclude_link_target(project, _):
    write_files(project, {"mkdocs.yml": f"{SETTINGS}exclude_docs: b.md\n"})


def change_argument(_, monkeypatch):
    monkeypatch.setenv("SLUG_CASE", "none")


def edit_appended_lines(project, _):
    write_files(project, {"docs/terms.txt": "Keep these sorted.\n*[LED]: Light-emitting diode\n"})


def delete_link_target(project, _):
    (project / "docs/en/b.md").unlink()


def change_url_style(project, _):
    write_files(project, {"mkdocs.yml": f"{SETTINGS}use_directory_urls: false\n"})


def change_function(project, _):
    write_files(project, {"mkdocs.yml": SETTINGS.replace("material.extensions.emoji.to_svg", "pymdownx.emoji.to_alt")})


@pytest.mark.parametrize(
    "change",
    [edit_appended_lines, exclude_link_target, change_argument, delete_link_target, change_url_style, change_function],
)
@pytest.mark.ci_cases(change=[edit_appended_lines, exclude_link_target, change_argument])
def test_each_input_of_a_conversion_is_in_its_key(project, monkeypatch, change):
    Project.load(project).build()
    before = contents(project / "site")
    change(project, monkeypatch)

    report = Project.load(project).build()

    assert before != contents(project / "site")
    assert_equals_cold_build(project, report)


def test_warnings_about_unchanged_pages_are_repeated(project):
    write_files(project, {"docs/en/a.md": "# First\n\n[Gone](gone.md)\n", "docs/en/b.md": "# B\n\n[C](c.md#third)\n"})
    Project.load(project).build()
    write_files(project, {"docs/en/c.md": "# Third { #moved }\n"})

    assert ["a.md", "b.md"] == [warning.page for warning in Project.load(project).build().warnings]


def test_a_second_strict_build_fails_for_a_page_with_an_apostrophe(project):
    write_files(project, {"docs/en/what's-new.md": "# News\n\n[Gone](gone.md)\n"})

    first, second = (Project.load(project).build(strict=True) for _ in range(2))

    assert not second.published
    assert first.warnings == second.warnings


def test_a_translation_is_refused_and_accepted_again_on_a_cached_page(tmp_path):
    heat, cool = "Keep it below 104 °F.", "Тримайте нижче 40 °C."
    create_guides(tmp_path, {"care.md": f"# Care\n\n{heat}\n", "other.md": "# Other\n"})
    write_files(tmp_path, FILES)

    def build():
        output = run(tmp_path, "build", "--strict", "--locale", "uk")
        page = (tmp_path / "site/uk/guides/care/index.html").read_text("utf-8")
        return cool in page, "the guides refuse 1 translation" in output

    translate(tmp_path, {"Care": "Догляд", heat: cool}, comment="apiglot-ignore: number-different")
    assert (True, False) == build()
    translate(tmp_path, {heat: cool})
    assert (False, True) == build()
    write_files(tmp_path, {"docs/en/guides/other.md": "# Other\n\nText.\n"})
    assert (False, True) == build()


def test_a_large_reference_under_an_override_needs_a_worker_although_it_is_unchanged(tmp_path):
    """The folder's name must not make the guides count as part of the reference."""
    project, text = tmp_path / "reference", f"# Long\n\n<!-- {'word ' * 20_000} -->\n"
    new_project(project, {"reference/long.md": text, "a.md": text, "b.md": text}, ("en",))
    write_files(project, {"mkdocs.en.yml": "theme: {custom_dir: overrides}\n", "overrides/main.html": TEASER})
    build_locale(project, "en", tmp_path / "site", published=tmp_path / "site")
    write_files(project, {"docs/en/a.md": "# Short\n"})

    # The estimate is 0.3 seconds, and 0.1 for each long page that counts.
    with pytest.raises(WorkerNeededError):
        build_locale(project, "en", tmp_path / "next", published=tmp_path / "site", max_seconds=0.35)
    assert build_locale(project, "en", tmp_path / "next", published=tmp_path / "site", max_seconds=0.45).pages


def test_a_smaller_reference_needs_a_worker_if_it_takes_the_slow_route(tmp_path):
    new_project(tmp_path, {"reference/long.md": f"# Long\n\n<!-- {'word ' * 20_000} -->\n"}, ("en",))
    assert build_locale(tmp_path, "en", tmp_path / "fast", max_seconds=0.5).pages
    write_files(tmp_path, {"mkdocs.en.yml": "markdown_extensions: {codehilite: {}}\n"})

    with pytest.raises(WorkerNeededError):
        build_locale(tmp_path, "en", tmp_path / "slow", max_seconds=0.5)
